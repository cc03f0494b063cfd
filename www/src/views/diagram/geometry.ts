import { nameWidth } from '../../ui/graphics/names.js';
import type { Axis } from './axis.js';
import type { Arrow, History } from './history.js';
import { WORLD } from './history.js';
import type { Viewport } from './viewport.js';

/** Where the names of the lanes stand, unless long names need more. */
export const GUTTER = 58;
/** The font size of a server's name, and the room around it. */
export const NAME = { size: 13, margin: 12 };
/** The part of the picture that names may take. */
const MAX_GUTTER = 0.26;
/** Height of the scale above the lanes. */
export const SCALE = 24;
/** The heights of the rows for actions and for partitions. */
const ACTS_HEIGHT = 22;
const CUTS_HEIGHT = 17;
const BOTTOM = 8;
const MIN_LANE_HEIGHT = 24;
const MIN_COMPACT_LANE_HEIGHT = 13;
/** The y of a lane that is not shown. */
const OFF_CANVAS = -1_000;
/** A lost message ends this part of a lane's height before its receiver, so that its cross is on no other server's line. */
const LOST_BEFORE = 0.32;

export interface Point {
  x: number;
  y: number;
}

/** What is in flight now: how far it has come, by message. */
export type Progress = ReadonlyMap<number, number>;

/** The width of the gutter for these names of servers. */
export function gutterFor(names: readonly string[], width: number): number {
  const widest = Math.max(0, ...names.map((name) => nameWidth(name, NAME.size)));
  return Math.ceil(Math.max(GUTTER, Math.min(widest + NAME.margin, width * MAX_GUTTER)));
}

/** Places in a picture of a given size. */
export class Geometry {
  readonly width: number;
  readonly height: number;
  readonly gutter: number;
  readonly laneHeight: number;
  readonly view: Viewport;
  /** Where a place on the axis lies in the picture. */
  readonly x: (u: number) => number;
  /** Pixels of a unit of the axis. */
  readonly scale: number;
  /** Where the lanes of servers begin. */
  readonly lanesTop: number;
  readonly #history: History;
  readonly #axis: Axis;
  /** The y of each lane. */
  readonly #ys: number[];

  /** The lanes fill `height` if that leaves each enough room. Without it they get a height that suits a figure. */
  constructor(
    history: History,
    axis: Axis,
    view: Viewport,
    width: number,
    height?: number,
    compact = false,
    gutter = GUTTER,
  ) {
    const rows = [...history.lanes.keys()].filter((lane) => lane !== WORLD && history.isShown(lane));
    this.gutter = gutter;
    this.width = Math.max(width, gutter + 40);
    this.view = view;
    this.lanesTop = SCALE + ACTS_HEIGHT + (history.cuts.length > 0 ? CUTS_HEIGHT : 0);
    this.laneHeight =
      height === undefined
        ? figureLaneHeight(rows.length)
        : Math.max(
            compact ? MIN_COMPACT_LANE_HEIGHT : MIN_LANE_HEIGHT,
            (height - this.lanesTop - BOTTOM) / rows.length,
          );
    this.height = Math.round(this.lanesTop + rows.length * this.laneHeight + BOTTOM);
    this.#ys = [SCALE + ACTS_HEIGHT / 2];
    for (const [row, lane] of rows.entries()) this.#ys[lane] = this.lanesTop + (row + 0.5) * this.laneHeight;
    this.#history = history;
    this.#axis = axis;
    this.x = (u) => gutter + (u - view.fromU) * this.scale;
    this.scale = (this.width - gutter) / view.span;
  }

  u(x: number): number {
    return this.view.fromU + (x - this.gutter) / this.scale;
  }

  /** Middle of a lane. */
  y(lane: number): number {
    return this.#ys[lane] ?? OFF_CANVAS;
  }

  /** Middle of the bars that say which links are cut. */
  get cutsY(): number {
    return SCALE + ACTS_HEIGHT + CUTS_HEIGHT / 2 - 2;
  }

  eventX(at: number): number {
    return this.x(at < 0 ? 0 : (this.#axis.eventU[at] as number));
  }

  /** A lost message is where it was last seen; everything else is on its lane. */
  event(at: number): Point {
    const history = this.#history;
    const arrow = history.arrows[history.arrowAt[at] as number];
    if (arrow?.fate === 'lost' && arrow.to === at) return this.ends(arrow, 0, NOTHING).end;
    return { x: this.eventX(at), y: this.y(history.lane[at] as number) };
  }

  ends(arrow: Arrow, presentU: number, progress: Progress): { start: Point; end: Point } {
    const start = { x: this.eventX(arrow.from), y: this.y(arrow.fromLane) };
    const y = this.y(arrow.toLane);
    switch (arrow.fate) {
      case 'arrived':
        return { start, end: { x: this.eventX(arrow.to), y } };
      case 'lost': {
        const short = Math.sign(y - start.y) * this.laneHeight * LOST_BEFORE;
        return { start, end: { x: Math.max(this.eventX(arrow.to), start.x), y: y - short } };
      }
      case 'flight': {
        const done = progress.get(arrow.message ?? -1) ?? 0.5;
        return { start, end: { x: Math.max(start.x, this.x(presentU)), y: start.y + (y - start.y) * done } };
      }
    }
  }
}

export const NOTHING: Progress = new Map();

function figureLaneHeight(count: number): number {
  if (count <= 6) return 44;
  return count <= 10 ? 34 : 24;
}
