// Places an author's notes in their lanes, and finds what each points at.

import type { Annotation } from '../../../model/figure/highlight.js';
import type { Callout } from '../../../ui/graphics/callout.js';
import { most, sum } from '../lists.js';
import { CELL_GAP_PX } from './cells.js';
import { RIGHT_MARGIN_PX } from './horizontal.js';
import { GAP_PX, INDENT_PX, LANE_PX, laneOf, notesBelow } from './note-lanes.js';
import { orderAt } from './order.js';
import type { Routes } from './routes.js';
import type { StepLayout } from './step.js';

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

/** How far right of a server or a message its note begins. */
const SLANT_PX = 14;
const REACH_PX = { shape: 16, packet: 8 };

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
