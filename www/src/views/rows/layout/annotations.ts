// An author's notes stand in a lane below the row that they are about. A lane stays for the whole story.
//
// How a lane's texts wrap depends only on the texts and the width. So the plan knows the lane's height without knowing the columns.

import { type Annotation, type Highlight, targetsOf } from '../../../scenario/presentation/highlight.js';
import { withTarget } from '../../../scenario/presentation/notes.js';
import { type Callout, calloutOf } from '../../../ui/graphics/callout.js';
import type { Sample } from '../facts/survey.js';
import { transferOf } from '../facts/traffic.js';
import { most, sum } from '../lists.js';
import { CELL_GAP_PX } from './cells.js';
import { RIGHT_MARGIN_PX } from './horizontal.js';
import { orderAt, type RowOrder } from './order.js';
import type { Routes } from './routes.js';
import type { StepLayout } from './step.js';
import type { View } from './view.js';

/** What a note points at: from `left` to `right`, with its nearest edge at `y`. */
export interface Anchor {
  left: number;
  right: number;
  y: number;
}

export interface PlacedAnnotation {
  callout: Callout;
  anchor: Anchor;
  left: number;
  top: number;
  /** Where its line ends: at the text's start, or at its upper or lower edge. A listed note names its target, and has no line. */
  tie: 'start' | 'edge' | 'listed';
}

/** The notes of one row at one caption. */
interface Lane {
  notes: { note: Annotation; callout: Callout }[];
  /** They stand below each other, because their lines would be hard to follow. */
  isList: boolean;
}

/** From a row's end to its notes, and from them to the next row. */
const LANE_PX = { above: 6, below: 2 };
const GAP_PX = 8;
/** The notes begin this far left of the centres of the shapes, which is right of every rail. */
const INDENT_PX = 18;
/** Wider notes on one log would push each other far from their entries. */
const MAX_SHARED_PX = 130;
/** The limits of notes that stand side by side. */
const SIDE_BY_SIDE = { maxLines: 2, maxNarrowNotes: 3, minPx: 72, stepPx: 6 };
/** How far right of a server or a message its note begins. */
const SLANT_PX = 14;
const REACH_PX = { shape: 16, packet: 8 };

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

export function placeAnnotations(layout: StepLayout, routes: Routes): PlacedAnnotation[] {
  const { plan, facts, rows } = layout;
  const { shapeX } = plan.horizontal;
  return plan.content.ids.flatMap((id) => {
    if (!plan.vertical.lanes.get(id)) return [];
    const { notes, isList } = laneOf(
      notesBelow(id, facts.highlight, orderAt(plan.orders, facts.step)),
      plan.view,
      shapeX,
    );
    const left = shapeX - INDENT_PX;
    const top = Math.round(rows.yOf(id) + rows.pitch / 2 + LANE_PX.above);
    const listed = notes.flatMap(({ note, callout }, i): PlacedAnnotation[] => {
      const anchor = anchorOf(note, id, top, layout, routes);
      const abovePx = isList ? sum(notes.slice(0, i).map((one) => one.callout.height)) : 0;
      return anchor ? [{ callout, anchor, left, top: top + abovePx, tie: 'listed' }] : [];
    });
    return isList ? listed : sideBySide(listed, left, plan.view.width - RIGHT_MARGIN_PX);
  });
}

const notesBelow = (id: number, highlight: Highlight, order: number[]): Annotation[] =>
  targetsOf(highlight, 'note').filter((note) => rowOf(note, order) === id);

/** The row above a note's lane. For a message, that lane is next to its packet, and between its two ends. */
function rowOf({ on }: Annotation, order: number[]): number | undefined {
  if (on.kind !== 'messages') return on.kind === 'server' ? on.id : (on.server ?? undefined);
  const { from, to, hub } = transferOf(on.name, on.from ?? 0, on.to ?? 0);
  const peerAt = order.indexOf(hub === from ? to : from);
  return order[order.indexOf(hub) < peerAt ? peerAt - 1 : peerAt];
}

/** If the notes do not fit side by side, the widest wrap first. */
function laneOf(notes: Annotation[], { width, isNarrow, measure, t }: View, shapeX: number): Lane {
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

/** Each note is centred below its anchor, and gives way to its neighbours in their order, so no two lines cross. */
function sideBySide(notes: PlacedAnnotation[], start: number, end: number): PlacedAnnotation[] {
  const isPoint = ({ anchor }: PlacedAnnotation) => anchor.left === anchor.right;
  const middleOf = ({ anchor }: PlacedAnnotation) => (anchor.left + anchor.right) / 2;
  const placed = notes
    .map((one) => ({ ...one, left: middleOf(one) + (isPoint(one) ? SLANT_PX : -one.callout.width / 2) }))
    .sort((a, b) => middleOf(a) - middleOf(b));
  // Two notes on entries whose texts would overlap share the way out.
  for (const [i, one] of placed.entries()) {
    const next = placed[i + 1];
    if (next && !isPoint(one)) one.left -= Math.max(0, one.left + one.callout.width + GAP_PX - next.left) / 2;
  }
  let edge = start;
  for (const one of placed) {
    one.left = Math.max(one.left, edge);
    edge = one.left + one.callout.width + GAP_PX;
  }
  edge = end;
  for (const one of placed.toReversed()) {
    one.left = Math.floor(Math.min(one.left, edge - one.callout.width));
    edge = one.left - GAP_PX;
  }
  return placed.map((one) => ({ ...one, tie: isPoint(one) && one.left > one.anchor.left ? 'start' : 'edge' }));
}

/** Undefined if this step lacks the target, as when a message has arrived. */
function anchorOf(
  note: Annotation,
  id: number,
  laneTop: number,
  { plan, rows, columns }: StepLayout,
  routes: Routes,
): Anchor | undefined {
  const { on } = note;
  const y = rows.yOf(id);
  const point = (x: number, at: number): Anchor => ({ left: x, right: x, y: at });
  if (on.kind === 'server') return point(plan.horizontal.shapeX, y + REACH_PX.shape);
  if (on.kind === 'messages') {
    // A packet stands for all messages of its look on its route. Entries matter more than a heartbeat.
    const meant = routes.flights.filter(({ notes }) => notes?.includes(note));
    const flight = meant.find(({ cargo }) => cargo) ?? meant[0];
    const alike = routes.flights.filter(
      ({ from, to, look }) => from === on.from && to === on.to && look.name === flight?.look.name,
    );
    const packet = routes.packets.find((one) => alike.some((it) => it.id === one.id));
    return packet && point(packet.x, packet.y + (packet.y > laneTop ? -1 : 1) * REACH_PX.packet);
  }
  const own = columns.filter(({ first, last }) => first <= on.last && on.first <= last);
  const { logY, cellPx } = plan.vertical;
  return (
    own[0] && { left: own[0].x, right: most(own.map(({ x, px }) => x + px - CELL_GAP_PX)), y: y + logY + cellPx / 2 }
  );
}
