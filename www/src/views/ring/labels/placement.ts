// Gives each label of the view a spot where it covers no server and no other label.
//
// A label without a free spot displaces less important ones, which move or are left out. From the highest, the importances are:
// `role`, also for the legend of the quorums, which is never left out; `name`, for a highlighted message's name that has no other
// room; `side`, for a card that has no other room on its side of a partition;
// `highlighted`, also for stale reads, quorum badges and the Heal button; `term`, also for long names and the name of a
// partition; `client`; `detail`, for a server's vote, snapshot and state; and `extra`. During playback a label keeps its spot while
// that is free, and what moves is placed last, so other labels stand still.

import type { Geometry, Point } from '../geometry/geometry.js';
import { firstWall } from '../geometry/walls.js';

export interface Size {
  width: number;
  height: number;
}

/** A rectangle around its center. */
export interface Box extends Point, Size {
  /** The lines of text, for a label whose text depends on the spot. */
  lines?: readonly string[];
}

/** One way to place a label. Most labels need one box. */
export type Spot = readonly [Box, ...Box[]];

/** A label that finds no free spot takes one from less important labels, which then move or are left out. */
export const IMPORTANCE = {
  extra: 0,
  detail: 1,
  client: 2,
  term: 3,
  highlighted: 4,
  side: 5,
  name: 6,
  role: 7,
} as const;

export interface Label {
  key: string;
  importance: number;
  /** The candidate spots, best first. A spot that does not apply is `null`, so that the others keep their indexes. */
  spots(placed: Placement): Iterable<Spot | null>;
  /** Further sets of spots. Each is tried only if all earlier spots are blocked, or lie on a wall. */
  fallbacks?: readonly (Pick<Label, 'spots'> & Partial<Pick<Label, 'importance' | 'prefers' | 'isTight' | 'server'>>)[];
  /** Among the free spots, one whose boxes all pass this test is taken first. */
  prefers?: ((box: Box) => boolean) | undefined;
  /** The server that the label is attached to, and may overlap. */
  server?: number;
  /** If true, the label may cover a server's timer ring, or a wall. */
  isTight?: boolean;
  /** If true, a label that was left out during playback stays out, so that it does not flicker. */
  staysOut?: boolean;
}

interface Choice {
  label: Label;
  spot: Spot;
  /** The index of `spot` among the label's spots, or -1 for a fallback. */
  index: number;
}

/** The chosen spot for each label's key, or `null` if the label is left out. */
export type Placement = ReadonlyMap<string, Choice | null>;

export const overlap = (a: Box, b: Box): boolean =>
  2 * Math.abs(a.x - b.x) < a.width + b.width - 0.1 && 2 * Math.abs(a.y - b.y) < a.height + b.height - 0.1;

/** The distance from a point to the nearest point of a box. */
export const distanceTo = (box: Box, { x, y }: Point): number =>
  // `Math.hypot` is much slower, and this runs for thousands of spots.
  Math.sqrt(
    Math.max(0, Math.abs(x - box.x) - box.width / 2) ** 2 + Math.max(0, Math.abs(y - box.y) - box.height / 2) ** 2,
  );

/** It has plain loops, because it runs for thousands of spots. */
function collides(spot: Spot, other: Choice): boolean {
  for (const a of spot) for (const b of other.spot) if (overlap(a, b)) return true;
  return false;
}

/**
 * Places the labels in their order. `controls` are buttons that lie over the view. During playback, `before` is the placement
 * of the last frame, and a label keeps its spot while that is free. Without it the result depends only on the labels.
 */
export function placeLabels(
  labels: readonly Label[],
  geometry: Geometry,
  controls: readonly Box[],
  before?: Placement,
): Placement {
  const placed = new Map<string, Choice | null>();
  const taken = new Set<Choice>();

  /** The cost is 0 for a free spot, grows with the importance of the labels to displace, and is infinite if the spot is blocked. */
  function costOf(label: Label, spot: Spot): number {
    for (const other of taken)
      if (other.label.importance >= label.importance && collides(spot, other)) return Number.POSITIVE_INFINITY;
    const isBlocked = (box: Box) =>
      controls.some((control) => overlap(box, control)) || !isClearOnStage(box, label, geometry);
    if (spot.some(isBlocked)) return Number.POSITIVE_INFINITY;
    let cost = 0;
    if (
      geometry.hasClearWalls &&
      label.key !== 'wall' &&
      !label.isTight &&
      spot.some((box) => touches(geometry.walls, box, 2))
    ) {
      if (label.importance === IMPORTANCE.extra || label.fallbacks) return Number.POSITIVE_INFINITY;
      // It lies on a wall only if it would otherwise be left out.
      cost = label.importance + 1;
    }
    let displaced = 0;
    for (const other of taken) {
      if (!collides(spot, other)) continue;
      cost = Math.max(cost, other.label.importance + 1);
      displaced++;
    }
    // A card is large, so it also matters how many labels it displaces.
    return label.fallbacks ? cost + displaced / 100 : cost;
  }

  function keep({ index }: Choice, label: Label): Choice | null {
    if (index < 0) return null;
    let i = 0;
    for (const spot of label.spots(placed)) {
      if (i++ === index) return spot && costOf(label, spot) === 0 ? { label, spot, index } : null;
    }
    return null;
  }

  function choose(label: Label): Choice | null {
    let best: Choice | null = null;
    let least = Number.POSITIVE_INFINITY;
    let index = -1;
    for (const spot of label.spots(placed)) {
      index++;
      // Only a preferred spot can beat a free one.
      if (!spot || (least <= 0.5 && label.prefers && !spot.every(label.prefers))) continue;
      let cost = costOf(label, spot);
      if (cost < least && label.prefers && !spot.every(label.prefers)) cost += 0.5;
      // A role is never left out.
      if (cost < least || (!best && label.importance === IMPORTANCE.role)) {
        best = { label, spot, index };
        least = cost;
      }
      if (cost === 0) break;
    }
    const [next, ...fallbacks] = label.fallbacks ?? [];
    if (best || !next) return best;
    const other = choose({ ...label, ...next, fallbacks });
    return other && { ...other, index: -1 };
  }

  function put(label: Label): void {
    const last = before?.get(label.key);
    const choice = last === null && label.staysOut ? null : (last && keep(last, label)) || choose(label);
    placed.set(label.key, choice);
    if (!choice) return;
    const isBelow = (other: Choice) => other.label.importance < choice.label.importance && collides(choice.spot, other);
    const displaced = label.importance === IMPORTANCE.extra ? [] : [...taken].filter(isBelow);
    for (const other of displaced) {
      taken.delete(other);
      placed.delete(other.label.key);
    }
    taken.add(choice);
    for (const other of displaced) put(labels.find(({ key }) => key === other.label.key) ?? other.label);
  }

  for (const label of labels) put(label);
  return placed;
}

/** Whether one of these lines crosses the box, which is taken to be `margin` larger on each side. */
export function touches(lines: Geometry['walls'], { x, y, width, height }: Box, margin: number): boolean {
  const corner = (i: number) => ({
    x: x + (i & 2 ? 1 : -1) * (width / 2 + margin),
    y: y + ((i + 1) & 2 ? 1 : -1) * (height / 2 + margin),
  });
  return lines.length > 0 && [0, 1, 2, 3].some((i) => firstWall(lines, corner(i), corner(i + 1)) < 1);
}

/** Whether a box is in the view and clear of the servers. */
function isClearOnStage(
  box: Box,
  { server, isTight }: Label,
  { width, height, places, radius, timer }: Geometry,
): boolean {
  const [x, y] = [box.width / 2 - 0.1, box.height / 2 - 0.1];
  if (box.x < x || box.y < y || box.x > width - x || box.y > height - y) return false;
  // The corners of a leader's or a candidate's shape reach beyond the radius.
  const reach = isTight ? radius * 1.08 : radius + timer;
  for (const [id, center] of places) if (id !== server && distanceTo(box, center) < reach) return false;
  return true;
}
