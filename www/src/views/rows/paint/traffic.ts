// Paints the gutter: links, votes, the rails of messages, losses, and the packets on top.

import { n } from '../../../ui/graphics/marks.js';
import type { Colour } from '../../../ui/graphics/palette.js';
import type { PacketLook, Sign } from '../facts/traffic.js';
import type { Rail } from '../layout/rail.js';
import type { Routes } from '../layout/routes.js';
import { groupsOf } from '../lists.js';
import type { Canvas, Paint } from './canvas.js';

export const RAIL_STROKE_PX = 1.5;
/** A rail is faint, and has no arrowhead, if its message is routine or its link is cut. */
export const RAIL_OPACITY = { message: 0.9, vote: 0.5, faint: 0.16 };
/** The cross at a wall stays visible on a faint rail. */
const MIN_CROSS_OPACITY = 0.4;
/** How far an arrowhead's tip reaches beyond its rail. */
const TIP_PX = { message: 2, cut: 4 };
const PACKET_RADIUS = { routine: 2.5, signed: 6.5, highlight: 8 };

/** Paths from the centre of a packet. */
const SIGN_PATHS: Record<Sign, string> = {
  yes: 'm-2.6 0l1.9 2l3.3 -4',
  no: 'm-2 -2l4 4m0 -4l-4 4',
  entries: 'm-2.5 0h5m-2.5 -2.5v5',
  heartbeat: 'h.1',
  snapshot: 'm-2.5 -1.5h5m-5 3h5',
  timeoutNow: 'm0 -3v3.2m0 2.6v.1',
  question: 'm-1.7 -1.7a1.8 1.6 0 1 1 1.7 1.9m0 2.6v.1',
};

export function paintTraffic(canvas: Canvas, routes: Routes): void {
  for (const { d } of routes.highlightedLinks)
    canvas.path(d, { stroke: 'accent', strokeWidth: 4, strokeOpacity: 0.35 });
  for (const { rail, isOneWay } of routes.cuts) {
    const [x, y] = rail.at(rail.length);
    canvas.path(rail.d, { stroke: 'danger', strokeWidth: 1.3, dash: [3, 4] });
    if (isOneWay) canvas.arrowhead(x + TIP_PX.cut, y, { fill: 'danger' });
  }
  paintRails(canvas, routes.votes, 'candidate', RAIL_OPACITY.vote);
  paintRails(canvas, routes.preVotes, 'precandidate', RAIL_OPACITY.vote);
  // Refusals lie below the other rails, so that a shared stretch is not red.
  const flights = routes.flights.toSorted((a, b) => Number(b.look.sign === 'no') - Number(a.look.sign === 'no'));
  for (const group of groupsOf(flights, ({ look, isOnCutLink }) => `${look.colour} ${!look.sign} ${isOnCutLink}`)) {
    const [{ look, isOnCutLink }] = group;
    const rails = group.map(({ rail }) => rail);
    paintRails(canvas, rails, look.colour, look.sign && !isOnCutLink ? RAIL_OPACITY.message : RAIL_OPACITY.faint);
  }
  for (const { rail, cross } of routes.losses) {
    canvas.path(rail.d, { stroke: 'line-strong', strokeOpacity: 0.5 });
    canvas.cross(...cross);
  }
  for (const { look, x, y } of routes.packets) paintPacket(canvas, look, x, y);
}

export function paintPacket(canvas: Canvas, look: PacketLook, x: number, y: number): void {
  const { colour, sign, isHighlighted, isHollow } = look;
  if (isHighlighted) canvas.dot(x, y, PACKET_RADIUS.highlight, { stroke: 'accent', strokeWidth: 1.5 });
  if (sign) {
    const paint: Paint = isHollow ? { fill: 'surface', stroke: colour } : { fill: colour, stroke: 'surface' };
    canvas.dot(x, y, PACKET_RADIUS.signed, paint);
    canvas.path(`M${n(x)} ${n(y)}${SIGN_PATHS[sign]}`, { stroke: isHollow ? colour : 'on-role', strokeWidth: 1.3 });
  } else canvas.dot(x, y, PACKET_RADIUS.routine, { fill: colour, fillOpacity: 0.45 });
}

/** Rails of one colour are one path, so that shared stretches are no darker than the rest. */
function paintRails(canvas: Canvas, rails: Rail[], colour: Colour, opacity: number): void {
  const distinct = groupsOf(rails, ({ d }) => d).map(([rail]) => rail);
  canvas.path(distinct.map(({ d }) => d).join(''), {
    stroke: colour,
    strokeWidth: RAIL_STROKE_PX,
    strokeOpacity: opacity,
  });
  for (const [{ at, length, endsAtWall }] of groupsOf(distinct, (rail) => String(rail.at(rail.length)))) {
    const [x, y] = at(length);
    if (endsAtWall) canvas.cross(x, y, Math.max(MIN_CROSS_OPACITY, opacity));
    else if (opacity > RAIL_OPACITY.faint)
      canvas.arrowhead(x + TIP_PX.message, y, { fill: colour, fillOpacity: opacity });
  }
}
