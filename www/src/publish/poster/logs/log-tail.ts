// Asks the figure's own code which columns the logs of a poster have.

import { serverNames } from '../../../i18n/named.js';
import { newestServer } from '../../../model/cluster/newest.js';
import { targetsOf } from '../../../model/figure/highlight.js';
import { cellsOf } from '../../../model/logs/log-cells.js';
import { capacity, extentOf, minCellPx, type Span } from '../../../panels/logs/axis.js';
import { type Columns, type FixedColumns, fitsAllNames, headOf, revealedMarks } from '../../../panels/logs/columns.js';
import { fitPlan, type LogPlan, newsSince, planLogs, rowPxOf, STACKED_ROW_PX } from '../../../panels/logs/plan.js';
import { readLogs } from '../../../panels/logs/read.js';
import { MIN_TAIL, startingAt, tailOf } from '../../../panels/logs/tail.js';
import type { Scene } from '../view.js';
import { historyOf } from './log-content.js';

const plans = new WeakMap<object, LogPlan>();

function planOf({ run, story, t }: Scene): LogPlan {
  const plan = (story && plans.get(story)) ?? planLogs(run, story, t);
  if (story) plans.set(story, plan);
  return plan;
}

/** The layout that the figure keeps for its whole story, if that fits. */
export const fixedColumns = (scene: Scene, width: number): FixedColumns | undefined =>
  scene.logsHeight ? fitPlan(planOf(scene), { width, height: scene.logsHeight }, scene.highlight) : undefined;

/** What a figure's logs of this width have in `indexes`. By default those are the last that fit, before any give way to commands. */
export function figureColumns(scene: Scene, widthPx: number, lines: number, indexes?: Span): Columns | undefined {
  const { run, t, highlight, story } = scene;
  const { servers } = run.frame();
  const reference = newestServer(servers);
  if (!reference) return undefined;
  const head = headOf(serverNames(servers.length, t), widthPx, false);
  const { first, last } = extentOf(servers);
  const count = Math.min(last - first + 1, capacity(widthPx, head.px, minCellPx(last)));
  const span = indexes ?? { first: last - count + 1, count };
  const state = readLogs(
    {
      run,
      t,
      highlight,
      reference,
      history: historyOf(scene).history,
      given: story?.given,
      since: newsSince(story, run.frame().header),
    },
    span,
  );
  return {
    ...span,
    t,
    highlight,
    lines,
    rows: state.rows,
    cells: state.rows.map((row) => cellsOf(row, state.reference, span)),
    roomPx: widthPx - head.px - 1,
    marks: revealedMarks(highlight),
    hasNotes: false,
    compact: true,
    inPost: true,
    stacks: scene.logsHeight !== undefined && rowPxOf(planOf(scene), scene.logsHeight) >= STACKED_ROW_PX,
  };
}

/** The first index that the figure shows, if it leaves out columns for the sake of commands. */
export function tailStart(whole: Columns, isPlayable: boolean): number | undefined {
  const meant = targetsOf(whole.highlight, 'entries');
  if (meant.some(({ first }) => first < whole.first)) return undefined;
  let tail = whole;
  if (!isPlayable || meant.length > 0) tail = tailOf(whole);
  else while (tail.count > MIN_TAIL && !fitsAllNames(tail)) tail = startingAt(tail, tail.first + 1);
  return tail === whole ? undefined : tail.first;
}
