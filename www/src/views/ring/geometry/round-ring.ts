// The Sandbox's layout of the cluster. Figures fill a flat box instead, and do not load this.

import { MIN_FONT } from '../labels/spots.js';
import { tableHeight } from '../voters/room.js';
import {
  type Arrangement,
  CROWD,
  CROWD_RADIUS,
  clamp,
  FOOTER,
  type Geometry,
  type LayoutPlan,
  layOut,
  lineHeight,
  type Point,
  ringPlaces,
  WIDE,
} from './geometry.js';
import { clearance, layOutIslands } from './islands.js';
import { between } from './walls.js';

/** Where there is room, the drawing is enlarged until its smallest text has 12 px, and further on a large screen. */
const MIN_ZOOM = 12 / MIN_FONT;
const MAX_ZOOM = 1.4;
const TABLE_WIDTH = 308;
/** A tall pentagon leaves its lower corner free, so the table can reach this far below it. */
const TABLE_OVERLAP = 56;
/** This distance from the islands is enough for the partition's label. */
const LABEL_ROOM = 24;
/** With less height than this, the ring is flat and each label has one line. */
const LOW = 215;
const NARROW = 480;
/** In a view of this size, the voter table fits below the ring and between the buttons. */
const LARGE = { width: 660, height: 380 };
/** Its room there is fixed, so that a further row moves no server. A fourth row displaces labels instead. */
const TABLE_ROOM = tableHeight(3);
/** The margin above and below a ring that shares its height with the table. */
const TIGHT_PADDING = 6;
/** The room beside the outermost servers. With many servers, a term that is not beside its server lies on a link. */
const SIDE_MARGIN = { few: 31, many: 52, crowd: 14 };
/** The least room for the ring, before scaling. */
const MIN_WIDTH = 296;
const MIN_HEIGHT = 150;

/** A ring that is as round as the view allows, with the sides of a partition as islands. */
export function layOutRoundRing(plan: LayoutPlan, allowsIslands = true): Geometry {
  const geometry = fitRing(plan);
  const islands = allowsIslands ? layOutIslands(geometry) : [];
  if (islands.length === 0) return geometry;
  // The partition's label goes into the gap between the islands, as near to the middle as it fits.
  const room = (point: Point) => Math.min(LABEL_ROOM, ...islands.map((island) => clearance(island, point)));
  const spots = geometry.walls.flatMap(([from, to]) => [0, 1, 1.3].map((fraction) => between(from, to, fraction)));
  return { ...geometry, islands, label: spots.reduce((best, spot) => (room(spot) > room(best) + 4 ? spot : best)) };
}

/** Divides the view between the ring, the voter table and the buttons. Only the ring is scaled down on a small view. */
function fitRing(plan: LayoutPlan): Geometry {
  const { width, height, hasFooter, groups, below: table = 0 } = plan;
  const hasTableInFooter = table > 0 && plan.staysCentered === true && width >= LARGE.width && height >= LARGE.height;
  const isTableBeside =
    table > 0 && !hasTableInFooter && (width >= (height - table < LOW ? NARROW : 720) || height - table < 4 * FOOTER);
  const beside = isTableBeside ? Math.min(TABLE_WIDTH, width / 2) : 0;
  const reachesCorners = width < WIDE || (height < 400 && (table > 0 || groups.flat().length > 6));
  const footer = hasFooter && (reachesCorners || (table > 0 && !isTableBeside)) ? FOOTER : 0;
  const below = hasTableInFooter ? TABLE_ROOM : footer + (isTableBeside ? 0 : table);
  const wanted = clamp(Math.min(height / 530, width / 760), MIN_ZOOM, MAX_ZOOM);
  const zoom = clamp(Math.min((height - below) / MIN_HEIGHT, (width - beside) / MIN_WIDTH), 0, wanted);
  return layOut({ ...plan, below }, zoom, (ids, scaled) =>
    arrange(ids, scaled, beside && beside * Math.max(1, scaled.width / width), hasTableInFooter),
  );
}

function arrange(ids: readonly number[], plan: LayoutPlan, beside: number, hasTableInFooter: boolean): Arrangement {
  const { width, height, hasLongNames, below = 0 } = plan;
  const count = ids.length;
  const isCrowd = count >= CROWD;
  const areaWidth = width - beside + (beside > 0 && count === 5 && height >= 360 ? TABLE_OVERLAP : 0);
  const areaHeight = height - below;
  const isLow = areaHeight < (areaWidth < NARROW ? 170 : LOW);

  const fitting = Math.min(areaHeight * 0.075, areaWidth * 0.065, 26) * (count <= 5 ? 1 : count <= 7 ? 0.88 : 0.8);
  const radius = isCrowd ? CROWD_RADIUS : Math.max(Math.round(fitting), hasLongNames && !isLow ? 19 : 17);
  const timer = radius < 22 || isCrowd ? 4 : 5;
  const font = radius >= 23 ? 12 : MIN_FONT;
  const lines = isCrowd ? 0 : isLow ? 1 : 2;
  const padding = clamp((areaHeight - 120) / 10, 4, hasTableInFooter ? TIGHT_PADDING : isCrowd ? 12 : 24);
  const spread = clamp(areaHeight - 2 * (radius + timer + padding + lines * lineHeight(font)), 0, count * 72);
  // A low ring, or one with many servers, must be wider to leave room between neighbours.
  const needed = isCrowd ? count * 21 - spread * 0.6 : count * (isLow || count > 6 ? 50 : 44) - spread;
  const margin = isCrowd ? SIDE_MARGIN.crowd : count > 6 ? SIDE_MARGIN.many : SIDE_MARGIN.few;
  const rx = clamp(Math.max(spread * 0.6, needed), 0, areaWidth / 2 - radius - margin);
  const center = { x: areaWidth / 2, y: areaHeight / 2 };
  const places = ringPlaces(ids, center, rx, count > 6 ? spread : Math.min(spread, 2.1 * rx));
  const message = clamp(Math.round(radius * 0.34), 7, 10);
  return {
    width,
    height,
    radius,
    timer,
    message,
    font,
    lines,
    isWide: width >= WIDE,
    places,
    beside,
    hasTableInFooter,
  };
}
