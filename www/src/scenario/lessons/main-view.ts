// Which view of a lesson a highlight belongs to, and so which view a step is about.

import type { ViewName } from '../presentation/figure.js';
import type { Detail, Highlight, Target } from '../presentation/highlight.js';

/** The views that a step can be about. */
export const MAIN_VIEWS = ['ring', 'logs', 'diagram', 'history', 'metrics'] as const satisfies ViewName[];
export type MainView = (typeof MAIN_VIEWS)[number];

const DETAILS_IN_LOGS: readonly Detail[] = ['progress', 'durable', 'commit', 'snapshot', 'destroyed'];

/** The view that holds a target. `drawingHost` is the view that has the drawings. */
export function viewOf(target: Target, drawingHost: MainView): MainView {
  if (target.kind === 'drawing') return drawingHost;
  if (target.kind === 'chart') return 'metrics';
  const isInLogs = target.kind === 'entries' || (target.kind === 'detail' && DETAILS_IN_LOGS.includes(target.name));
  return isInLogs ? 'logs' : 'ring';
}

/** The one view that shows all of a highlight, or else the cluster. */
export function mainViewOf(highlight: Highlight, drawingHost: MainView): MainView {
  const views = highlight.map((target) => viewOf(target, drawingHost));
  // The logs mark a server too.
  const isAboutLogs = highlight.every(({ kind }, i) => kind === 'server' || views[i] === 'logs');
  if (isAboutLogs && views.includes('logs')) return 'logs';
  return new Set(views).size === 1 ? (views[0] as MainView) : 'ring';
}
