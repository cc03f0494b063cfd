// An author's notes stand in a lane below the row that they are about. A lane stays for the whole story.
//
// How a lane's texts wrap depends only on the texts and the width. So the plan knows the lane's height without knowing the columns.

import { type Annotation, type Highlight, targetsOf } from '../../../model/figure/highlight.js';
import { withTarget } from '../../../model/figure/notes.js';
import { type Callout, calloutOf } from '../../../ui/graphics/callout.js';
import type { Sample } from '../facts/survey.js';
import { transferOf } from '../facts/traffic.js';
import { most, sum } from '../lists.js';
import { RIGHT_MARGIN_PX } from './horizontal.js';
import { orderAt, type RowOrder } from './order.js';
import type { View } from './view.js';

/** The notes of one row at one caption. */
interface Lane {
  notes: { note: Annotation; callout: Callout }[];
  /** They stand below each other, because their lines would be hard to follow. */
  isList: boolean;
}

/** From a row's end to its notes, and from them to the next row. */
export const LANE_PX = { above: 6, below: 2 };
export const GAP_PX = 8;
/** The notes begin this far left of the centres of the shapes, which is right of every rail. */
export const INDENT_PX = 18;
/** Wider notes on one log would push each other far from their entries. */
const MAX_SHARED_PX = 130;
/** The limits of notes that stand side by side. */
const SIDE_BY_SIDE = { maxLines: 2, maxNarrowNotes: 3, minPx: 72, stepPx: 6 };

/** By server: the height of its lane. */
export function planLanes(samples: Sample[], orders: RowOrder[], view: View, shapeX: number): Map<number, number> {
  const lanePx = (id: number) =>
    most(
      samples.map(({ highlight, step }) =>
        heightOf(laneOf(notesBelow(id, highlight, orderAt(orders, step)), view, shapeX)),
      ),
    );
  return new Map(orderAt(orders, 0).map((id) => [id, lanePx(id)]));
}

export const notesBelow = (id: number, highlight: Highlight, order: number[]): Annotation[] =>
  targetsOf(highlight, 'note').filter((note) => rowOf(note, order) === id);

/** The row above a note's lane. For a message, that lane is next to its packet, and between its two ends. */
function rowOf({ on }: Annotation, order: number[]): number | undefined {
  if (on.kind !== 'messages') return on.kind === 'server' ? on.id : (on.server ?? undefined);
  const { from, to, hub } = transferOf(on.name, on.from ?? 0, on.to ?? 0);
  const peerAt = order.indexOf(hub === from ? to : from);
  return order[order.indexOf(hub) < peerAt ? peerAt - 1 : peerAt];
}

/** If the notes do not fit side by side, the widest wrap first. */
export function laneOf(notes: Annotation[], { width, isNarrow, measure, t }: View, shapeX: number): Lane {
  const roomPx = width - RIGHT_MARGIN_PX - (shapeX - INDENT_PX);
  const isAlone = notes.length < 2;
  const sharesLog = notes.filter(({ on }) => on.kind === 'entries').length > 1;
  // Servers and messages are all at the lane's start, so a second line from there would run along the first note.
  const isCrowded =
    notes.filter(({ on }) => on.kind !== 'entries').length > 1 ||
    hasOverlappingBrackets(notes) ||
    (isNarrow && notes.length > SIDE_BY_SIDE.maxNarrowNotes);
  for (let px = roomPx; !isCrowded && px >= SIDE_BY_SIDE.minPx; px -= SIDE_BY_SIDE.stepPx) {
    const wrapped = notes.map((note) => {
      const maxPx = sharesLog && note.on.kind === 'entries' ? Math.min(px, MAX_SHARED_PX) : px;
      return { note, callout: calloutOf(note.text, maxPx, measure) };
    });
    if (!isAlone && wrapped.some(({ callout }) => callout.lines.length > SIDE_BY_SIDE.maxLines || callout.breaksWord))
      break;
    if (sum(wrapped.map(({ callout }) => callout.width + GAP_PX)) - GAP_PX <= roomPx)
      return { notes: wrapped, isList: false };
  }
  return {
    notes: notes.map((note) => ({ note, callout: calloutOf(withTarget(note, t.serverName), roomPx, measure) })),
    isList: true,
  };
}

function hasOverlappingBrackets(notes: Annotation[]): boolean {
  const ranges = notes.flatMap(({ on }) => (on.kind === 'entries' ? on : []));
  return ranges.some((a, i) => ranges.slice(i + 1).some((b) => a.first <= b.last && b.first <= a.last));
}

function heightOf({ notes, isList }: Lane): number {
  const heights = notes.map(({ callout }) => callout.height);
  return notes.length > 0 ? LANE_PX.above + (isList ? sum(heights) : most(heights)) + LANE_PX.below : 0;
}
