// An author's notes on the ring. They are placed last, in the nearest free room, so they cover nothing and move nothing.
//
// A note's line never crosses a wall, a label or a server. A note that no line can reach is listed, after its target's name.

import { KIND_NAMES } from '../../../analysis/index.js';
import { type Annotation, type Highlight, hasMessage, targetsOf } from '../../../scenario/presentation/highlight.js';
import { indexesOf, serversOf, withTarget } from '../../../scenario/presentation/notes.js';
import { calloutMarks, calloutOf, leaderOf, type PlacedCallout } from '../../../ui/graphics/callout.js';
import { box as boxPath, type Mark, n, path } from '../../../ui/graphics/marks.js';
import type { Palette } from '../../../ui/graphics/palette.js';
import { fullHeight, type Geometry, lane, type Point } from '../geometry/geometry.js';
import { between, distance, firstWall } from '../geometry/walls.js';
import type { Flight } from '../messages/flights.js';
import type { LabelContext } from './drawn-label.js';
import { listOf } from './note-lane.js';
import { type Box, distanceTo, overlap, touches } from './placement.js';

type Line = readonly [Point, Point];

/** A note at the centre of its target. */
export interface Anchor extends Point {
  note: Annotation;
  /** How far from the centre its line begins. */
  reach: number;
  /** The way that a message has still to go. */
  ahead?: Line | undefined;
}

/** What a note and its line must keep clear of. */
interface Obstacles {
  boxes: Box[];
  lines: Line[];
}

/** The widths at which a note is tried. */
const WIDTHS = [310, 150, 110, 80];
const GRID_PX = 4;
const CLEARANCE_PX = 3;
const LEADER_PX = { min: 12, max: 130 };
/** What each flaw costs, in pixels of a note's line: a line of text, a link below it, and each pixel to its centre. */
const COST = { textLine: 18, onLink: 40, toCentre: 0.1 };
const ARROW = { gapPx: 4, minPx: 8, barbPx: 7, barbRadians: 0.45 };
const PLATE_RADIUS = 4;

/** The notes whose targets this frame has. The ring has no entries, so a note on some is at their server. */
export function anchorsOf(highlight: Highlight, flights: Flight[], geometry: Geometry): Anchor[] {
  return targetsOf(highlight, 'note').flatMap((note): Anchor[] => {
    if (note.on.kind !== 'messages') {
      const place = geometry.places.get(serversOf(note.on)[0] ?? 0);
      return place ? [{ note, x: place.x, y: place.y, reach: geometry.radius + CLEARANCE_PX }] : [];
    }
    const meant = flights.filter(({ message: { kind, from, to } }) =>
      hasMessage([note.on], KIND_NAMES[kind], from, to),
    );
    const flight = meant.find(({ message }) => message.entries > 0) ?? meant[0];
    if (!flight) return [];
    return [
      { note, x: flight.x, y: flight.y, reach: geometry.message + CLEARANCE_PX, ahead: aheadOf(flight, geometry) },
    ];
  });
}

/** `taken` are the boxes of all other labels and of the messages. `listed` are the notes that have found no spot so far. */
export function placeAnnotations(
  anchors: Anchor[],
  taken: Box[],
  context: LabelContext,
  listed: Anchor[] = [],
): PlacedCallout[] {
  const { geometry, measure, t } = context;
  const named = ({ note }: Anchor) => withTarget(note, t.serverName);
  const list = listOf(listed.map(named), geometry.width, measure);
  const placed = list.callouts.map((one) => ({ ...one, top: one.top + fullHeight(geometry) - list.height }));
  const obstacles: Obstacles = {
    boxes: [...taken, ...placed.map(boxOf)],
    lines: [...geometry.walls, ...anchors.flatMap(({ ahead }) => (ahead ? [ahead] : []))],
  };
  for (const anchor of anchors.filter((one) => !listed.includes(one))) {
    const { on, text } = anchor.note;
    const spot =
      findSpot(`${indexesOf(on)} ${text}`.trim(), anchor, obstacles, context) ??
      // Only a post has a lane. Elsewhere, any free spot is better than the list, which could cover a label.
      (geometry.noteLane ? undefined : findSpot(named(anchor), undefined, obstacles, context));
    if (!spot) return placeAnnotations(anchors, taken, context, [...listed, anchor]);
    obstacles.boxes.push(boxOf(spot.callout));
    if (spot.line) obstacles.lines.push(spot.line);
    placed.push({ ...spot.callout, leader: spot.line ? leaderOf(...spot.line) + arrowOf(anchor.ahead) : '' });
  }
  return placed;
}

/** Each note has a plate, so that no link runs through it. */
export const annotationMarks = (notes: PlacedCallout[], palette: Palette): Mark[] =>
  notes.flatMap((note) => [
    path(boxPath(note.left, note.top, note.width, note.height, PLATE_RADIUS), { fill: palette.surface }),
    ...calloutMarks(note, palette),
  ]);

/** The cheapest free spot for a text. With an `anchor`, a line must reach it from there. Without one, low spots are cheap. */
function findSpot(
  text: string,
  anchor: Anchor | undefined,
  { boxes, lines }: Obstacles,
  { geometry, measure }: LabelContext,
): { callout: PlacedCallout; line: Line | undefined } | undefined {
  const { places, walls, width } = geometry;
  const height = fullHeight(geometry);
  const reach = geometry.radius + geometry.timer;
  const servers = [...places.values()].map(({ x, y }) => ({ x, y, width: 2 * reach, height: 2 * reach }));
  const links = geometry.groups.flatMap((side) =>
    side.flatMap((a, i) => side.slice(i + 1).map((b) => [places.get(a), places.get(b)] as [Point, Point])),
  );
  const isFree = (box: Box) =>
    !boxes.some((other) => overlap(box, other)) &&
    servers.every((one) => distanceTo(box, one) >= reach) &&
    !touches(lines, box, 2);
  const isClear = (from: Anchor, line: Line, box: Box) =>
    firstWall(walls, from, box) >= 1 &&
    firstWall(lines, ...line) >= 1 &&
    ![...boxes, ...servers].some((other) => distanceTo(other, from) > 0 && touches([line], other, 1));

  let best: ReturnType<typeof findSpot>;
  let least = Number.POSITIVE_INFINITY;
  for (const callout of WIDTHS.map((px) => calloutOf(text, px, measure)).filter(({ breaksWord }) => !breaksWord))
    for (let top = height - callout.height; top >= 0; top -= GRID_PX)
      for (let left = 0; left <= width - callout.width; left += GRID_PX) {
        const box = boxOf({ left, top, width: callout.width, height: callout.height });
        const tie = anchor && tieOf(anchor, box);
        if (tie && (tie.px < LEADER_PX.min || tie.px > LEADER_PX.max)) continue;
        const distancePx = tie ? tie.px + COST.toCentre * distance(anchor, box) : height - top + COST.toCentre * left;
        let cost = COST.textLine * callout.lines.length + distancePx;
        if (cost >= least || !isFree(box) || (tie && !isClear(anchor, tie.line, box))) continue;
        if (touches(links, box, 0)) cost += COST.onLink;
        if (cost >= least) continue;
        least = cost;
        best = { callout: { ...callout, left, top, align: tie?.align ?? 'start', leader: '' }, line: tie?.line };
      }
  return best;
}

/** The line from a target to the side of a note that faces it. */
function tieOf(
  anchor: Anchor,
  { x, y, width, height }: Box,
): { line: Line; px: number; align: PlacedCallout['align'] } {
  const [halfWidth, halfHeight] = [width / 2 - CLEARANCE_PX, height / 2 - CLEARANCE_PX];
  const side = Math.abs(anchor.x - x) > halfWidth ? Math.sign(anchor.x - x) : 0;
  const to = side
    ? { x: x + side * halfWidth, y }
    : { x: (x + anchor.x) / 2, y: y + Math.sign(anchor.y - y) * halfHeight };
  const px = distance(anchor, to);
  return {
    line: [between(anchor, to, anchor.reach / px), to],
    px: px - anchor.reach,
    align: side < 0 ? 'start' : side > 0 ? 'end' : 'middle',
  };
}

const boxOf = ({ left, top, width, height }: Record<'left' | 'top' | 'width' | 'height', number>): Box => ({
  x: left + width / 2,
  y: top + height / 2,
  width: width + 2 * CLEARANCE_PX,
  height: height + 2 * CLEARANCE_PX,
});

function aheadOf(flight: Flight, geometry: Geometry): Line | undefined {
  const { end } = lane(geometry, flight.message.from, flight.message.to);
  const [gap, length] = [geometry.message + ARROW.gapPx, distance(flight, end)];
  return length > gap + ARROW.minPx ? [between(flight, end, gap / length), end] : undefined;
}

function arrowOf(ahead: Line | undefined): string {
  if (!ahead) return '';
  const [from, to] = ahead;
  const angle = Math.atan2(from.y - to.y, from.x - to.x);
  const barb = (turn: number) => ({
    x: to.x + ARROW.barbPx * Math.cos(angle + turn),
    y: to.y + ARROW.barbPx * Math.sin(angle + turn),
  });
  return pathOf([from, to]) + pathOf([barb(-ARROW.barbRadians), to, barb(ARROW.barbRadians)]);
}

const pathOf = (points: readonly Point[]): string => `M${points.map(({ x, y }) => `${n(x)} ${n(y)}`).join('L')}`;
