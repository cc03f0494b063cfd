// The part of a story that a figure's diagram shows. It needs no DOM.

import type { Run } from '../../engine/run.js';
import type { GivenLogs } from '../../scenario/given-logs.js';
import { hasReached, type Position, type Story, startOf } from '../../scenario/presentation/story.js';
import type { Axis } from './axis.js';
import { ClusterState } from './cluster-state.js';
import { History } from './history.js';
import { Links } from './marks/links.js';
import { framing, type Viewport } from './viewport.js';

/** In axis units. In a longer span, single messages could not be told apart. */
const MIN_SPAN = 100;
const MAX_SPAN = 2_000;
/** Keeps the first and the last event away from the edges. */
const MARGIN_PX = 24;

/** An empty history that begins at the given logs, where no link is cut. Its first event has the id `given.events`. */
export function historyAfter(run: Run, { step, timeMs, events }: GivenLogs): History {
  const { servers } = run.at(step).frame();
  const states = servers.map(({ term, role, status }) => ({ term, role, status }));
  return new History(servers.length, events, new ClusterState(states, new Links(servers.length)), timeMs);
}

/**
 * The viewport from the previous caption to the one that `position` is at or leads to. If only heartbeats lie between them, it begins
 * at an earlier caption. `widthPx` is the width without the gutter.
 */
export function captionViewport(
  story: Story,
  position: Position,
  history: History,
  axis: Axis,
  widthPx: number,
): Viewport {
  const placeOf = ({ step, timeMs }: Position) => axis.presentU(step, timeMs);
  const next = story.stops.find((stop) => hasReached(stop, position));
  const to = next ?? story.stops.at(-1);
  const around = framing(placeOf(position), axis.endU, widthPx);
  if (!to || !hasReached(position, startOf(story))) return around;
  const lastBusy = history.steps.findLast(({ step, quiet }) => step <= to.step && !quiet)?.step ?? 0;
  const previous = story.moments.findLast(({ step }) => step < lastBusy);
  const fromU = previous ? Math.max(0, placeOf(previous)) : 0;
  const span = Math.max(MIN_SPAN, placeOf(next ?? position) - fromU);
  if (span > MAX_SPAN) return around;
  const margin = (span * MARGIN_PX) / Math.max(MARGIN_PX, widthPx - 2 * MARGIN_PX);
  return { fromU: fromU - margin, span: span + 2 * margin };
}
