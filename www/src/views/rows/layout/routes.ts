// Routes the traffic through the gutter. It is pure geometry: facts/traffic.ts selects what is shown.
//
// Each hub, which is a leader or a candidate, has its own depth in the gutter, so its messages form one tree.
// Cut and highlighted links run further inside.

import type { Flight, PacketLook, Traffic, Transfer } from '../facts/traffic.js';
import { groupsOf, range } from '../lists.js';
import { type Gutter, type Point, type Rail, railOf } from './rail.js';

export interface Routes {
  highlightedLinks: Rail[];
  cuts: { rail: Rail; isOneWay: boolean }[];
  votes: Rail[];
  preVotes: Rail[];
  flights: RoutedFlight[];
  losses: { rail: Rail; cross: Point }[];
  packets: Packet[];
}

export interface RoutedFlight extends Flight {
  rail: Rail;
}

/** The dot of a message in flight. */
export interface Packet {
  id: number;
  look: PacketLook;
  x: number;
  y: number;
}

/** The rail of a single link, and how much further from their rows it pushes the packets. */
const LINK = { depthPx: 9, insetPx: 9, clearancePx: 8 };
/** The depths of the hubs' rails. The outermost keeps `marginPx` from the gutter's left edge. */
const DEPTH = { minPx: 10, minBesideLinksPx: 19, maxPx: 46, marginPx: 9 };
/** How far a packet rests from its peer, and from the packet before it. */
const PACKET_SPACING_PX = 13;
/** Two packets that are closer than this cover each other's signs. */
const MIN_PACKET_DISTANCE_PX = 10;
/** A moving packet stays this far from the ends of its rail. */
const END_MARGIN_PX = 3;

export function routeTraffic(traffic: Traffic, gutter: Gutter): Routes {
  const hasLinks = traffic.cuts.length + traffic.highlightedLinks.length > 0;
  const clearancePx = hasLinks ? LINK.clearancePx : 0;
  const route = (transfer: Transfer) => railOf(gutter, transfer, depthOf(transfer.hub, traffic.hubs, gutter, hasLinks));
  const routeVotes = (votes: Transfer[]) => votes.map(route).filter(({ endsAtWall }) => !endsAtWall);
  const flights = traffic.flights.map((flight) => ({ ...flight, rail: route(flight) }));
  return {
    highlightedLinks: traffic.highlightedLinks.map((link) => railOf(gutter, link, LINK.depthPx, LINK.insetPx)),
    cuts: traffic.cuts.map((cut) => ({ rail: railOf(gutter, cut, LINK.depthPx, LINK.insetPx), isOneWay: !cut.isBoth })),
    votes: routeVotes(traffic.votes.filter(({ isPreVote }) => !isPreVote)),
    preVotes: routeVotes(traffic.votes.filter(({ isPreVote }) => isPreVote)),
    flights,
    losses: traffic.losses.map((loss) => {
      const rail = route(loss);
      const distance = rail.endsAtWall ? rail.length : nearPeer(loss, rail, clearancePx + PACKET_SPACING_PX);
      return { rail, cross: rail.at(distance) };
    }),
    packets: placePackets(flights, clearancePx),
  };
}

/** How far the outermost rail reaches into a gutter of this width. */
export const outerDepthOf = (gutterPx: number): number => Math.min(gutterPx - DEPTH.marginPx, DEPTH.maxPx);

/** The hubs on one side of a partition share the outer half of the gutter, and the first is outermost. */
function depthOf(hub: number, hubs: number[], { px, rows }: Gutter, hasLinks: boolean): number {
  const sideOf = (id: number) => rows.sides.find((side) => side.includes(id));
  const neighbours = hubs.filter((id) => sideOf(id) === sideOf(hub));
  const outer = outerDepthOf(px);
  const inner = Math.max(hasLinks ? DEPTH.minBesideLinksPx : DEPTH.minPx, outer / 2);
  return outer - ((outer - inner) * neighbours.indexOf(hub)) / Math.max(1, neighbours.length - 1);
}

/** The packets between a hub and one peer queue up at the peer. Each skips the places that other packets have taken. */
function placePackets(flights: RoutedFlight[], clearancePx: number): Packet[] {
  const taken: Point[] = [];
  return groupsOf(flights, (flight) => `${flight.hub} ${peerOf(flight)}`).flatMap((branch) =>
    queueOf(branch).map((flight, place) => {
      const places = range(place, place + taken.length).map((one) => restingDistance(flight, one, clearancePx));
      const isFree = (distance: number) => !flight.look.sign || isClearOf(taken, flight.rail.at(distance));
      const restAt = places.find(isFree) ?? restingDistance(flight, place, clearancePx);
      if (flight.look.sign) taken.push(flight.rail.at(restAt));
      const [x, y] = flight.rail.at(currentDistance(flight, restAt));
      return { id: flight.id, look: flight.look, x, y };
    }),
  );
}

/** The flights of a branch that get a packet, the resting ones first. Of those, the latest stands for all of its kind. */
function queueOf(branch: RoutedFlight[]): RoutedFlight[] {
  const isResting = ({ progress }: Flight) => progress === null;
  return groupsOf(branch.toReversed(), (flight) => (isResting(flight) ? flight.look.name : flight.id))
    .map(([flight]) => flight)
    .sort((a, b) => Number(isResting(b)) - Number(isResting(a)));
}

/** How far from its sender a packet rests, at this place in its queue. */
const restingDistance = (flight: RoutedFlight, place: number, clearancePx: number): number =>
  nearPeer(flight, flight.rail, Math.min(flight.rail.length, clearancePx + PACKET_SPACING_PX * (place + 1)));

/** A caption stops a message halfway through its flight, so that is when the packet passes its place of rest. */
function currentDistance({ progress, rail }: RoutedFlight, restAt: number): number {
  if (progress === null) return restAt;
  const fromHalfway = 2 * progress - 1;
  return restAt + fromHalfway * ((fromHalfway < 0 ? restAt : rail.length - restAt) - END_MARGIN_PX);
}

const isClearOf = (others: Point[], [x, y]: Point): boolean =>
  others.every(([otherX, otherY]) => Math.hypot(x - otherX, y - otherY) >= MIN_PACKET_DISTANCE_PX);

const peerOf = ({ from, to, hub }: Transfer): number => (hub === to ? from : to);

/** The distance from the sender of the point that is `px` from the peer. */
const nearPeer = ({ to, hub }: Transfer, { length }: Rail, px: number): number => (hub === to ? px : length - px);
