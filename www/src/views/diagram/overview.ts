import type { TermStart } from '../../analysis/events/terms.js';
import { type EventView, termTint } from '../../analysis/index.js';
import type { Axis } from './axis.js';
import type { History } from './history.js';
import type { Colour, Scene, Shape } from './marks/shapes.js';
import type { Viewport } from './viewport.js';

export const OVERVIEW_HEIGHT = 34;
const MARKS: Record<string, [colour: Colour, top: number]> = {
  becomeLeader: ['leader', 9],
  becomeCandidate: ['candidate', 17],
  crashed: ['danger', 13],
  violated: ['danger', 4],
  acted: ['muted', 19],
};

export interface OverviewState {
  history: History;
  axis: Axis;
  view: Viewport;
  presentU: number;
  width: number;
  /** A range that is being drawn. */
  brush: readonly [number, number] | null;
  /** In the application, where the bands begin. Otherwise the events tell that. */
  memberTerms?: readonly TermStart[] | undefined;
}

/** The whole run in one strip, with the part that is shown as a window in it. */
export class Overview {
  #run: Shape[] = [];
  #axis: Axis | null = null;
  #width = 0;

  scene({ history, axis, view, presentU, width, brush, memberTerms }: OverviewState): Scene {
    if (axis !== this.#axis || width !== this.#width) this.#run = runShapes(history, axis, width, memberTerms);
    this.#axis = axis;
    this.#width = width;
    const x = scaleOf(axis, width);
    const points = [x(presentU), 0, x(presentU), OVERVIEW_HEIGHT];
    const [from, to] = brush ? [Math.min(...brush), Math.max(...brush)] : [view.fromU, view.fromU + view.span];
    const left = Math.max(1, x(from));
    const window = { kind: 'box', x: left, y: 1, radius: 3, height: OVERVIEW_HEIGHT - 2 } as const;
    const size = Math.max(4, Math.min(width - 1, x(to)) - left);
    const plot: Shape[] = [
      ...this.#run,
      { kind: 'lines', points, stroke: 'accent', width: 1.5 },
      { ...window, width: size, fill: 'accent', alpha: brush ? 0.3 : 0.12 },
      { ...window, width: size, stroke: 'accent', strokeWidth: 1.75 },
    ];
    return { width, height: OVERVIEW_HEIGHT, plotLeft: 0, plot, frame: [] };
  }
}

const scaleOf =
  ({ endU }: Axis, width: number) =>
  (u: number): number =>
    (u * width) / Math.max(endU, 1);

/** The terms, folds and major events, which do not depend on the viewport. */
function runShapes(
  history: History,
  axis: Axis,
  width: number,
  starts: readonly TermStart[] = campaigns(history),
): Shape[] {
  const x = scaleOf(axis, width);
  const shapes: Shape[] = [{ kind: 'box', x: 0, y: 0, width, height: OVERVIEW_HEIGHT, fill: 'sunken' }];
  for (const { term, from, to } of bands(history, axis, starts)) {
    const tint = termTint(term);
    shapes.push({ kind: 'box', x: x(from), y: 22, width: Math.max(1, x(to) - x(from)), height: 9, fill: tint });
    const stroke: Colour = `${tint}-edge`;
    shapes.push({ kind: 'lines', points: [x(from), 22, x(from), 31], stroke, width: 1 });
  }
  for (const { fromU, toU, open } of axis.folds) {
    const middle = x((fromU + toU) / 2);
    const points = [middle, 24, middle, 30];
    if (!open) shapes.push({ kind: 'lines', points, stroke: 'line-strong', width: 2, dash: [2, 2] });
  }
  const lines = new Map<string, number[]>();
  // Not by `entries`, which makes a pair for each of fifty thousand.
  for (let at = 0; at < history.events.length; at++) {
    const { kind } = history.events[at] as EventView;
    if (!(kind in MARKS)) continue;
    const points = lines.get(kind) ?? [];
    lines.set(kind, points);
    const here = Math.round(x(axis.eventU[at] as number));
    if (points.at(-2) !== here) points.push(here, MARKS[kind]?.[1] as number, here, 22);
  }
  for (const [kind, points] of lines) {
    shapes.push({ kind: 'lines', points, stroke: MARKS[kind]?.[0] as Colour, width: 1.5 });
  }
  return shapes;
}

function campaigns({ events }: History): TermStart[] {
  const starts: TermStart[] = [];
  for (const { id, timeMs, kind, term } of events)
    if ((kind === 'becomeCandidate' || kind === 'becomeLeader') && term !== null) starts.push({ id, timeMs, term });
  return starts;
}

/** The stretch of each term, as far as the events have been read. */
function bands(
  { events, firstId }: History,
  axis: Axis,
  starts: readonly TermStart[],
): { term: number; from: number; to: number }[] {
  const spans = [{ term: firstId === 0 ? 0 : -1, from: 0, to: axis.endU }];
  for (const { id, term } of starts) {
    const last = spans.at(-1);
    if (!last || term <= last.term || id >= firstId + events.length) continue;
    last.to = axis.eventU[id - firstId] ?? 0;
    spans.push({ term, from: last.to, to: axis.endU });
  }
  return spans.filter(({ term, to }) => term >= 0 && to > 0);
}
