// Chooses and draws the views of a poster or a picture.

import { drawingHost } from '../../element/looks/figure-frame.js';
import { can } from '../../engine/run.js';
import { type FigureOptions, type ViewName, viewsIn } from '../../model/figure/figure.js';
import { minimumSize } from '../../panels/stage/geometry/geometry.js';
import type { PictureProblem, Substitute } from '../picture/picture-problems.js';
import { type Block, centred, column, EMPTY, isDrawn } from './blocks.js';
import { drawRequests, requestsOf } from './clients.js';
import { drawDiagram } from './diagram.js';
import { drawReason } from './drawings.js';
import { drawIndexes } from './logs/indexes.js';
import { fixedColumns } from './logs/log-tail.js';
import { drawLogs, extraHeightOfLogs, FIGURE_INSET } from './logs/logs.js';
import { drawRing } from './ring/ring.js';
import { drawSequence, hasSequence } from './sequence.js';
import { statusOf } from './status.js';
import type { Scene } from './view.js';

/** Half of a column of text, or the whole of a phone's screen. */
export const WIDTH = 330;
/** A view that has the figure to itself. */
export const WIDTH_ALONE = 400;
export const GAP = 10;

const STATUS_HEIGHT = 18;
/** No baked figure limits its ring to less. */
const MAX_RING_BESIDE = 460;

const DRAWN_VIEWS: ViewName[] = ['ring', 'logs', 'diagram', 'sequence', 'caption'];

/** It may fill `height`, if that is given. */
type Painter = (width: number, height?: number) => Block;

export interface View extends Block {
  /** Its place in a poster, which has at most two: `ring` is the first and larger one. */
  name: 'ring' | 'logs';
  /** The same view for a narrow figure, where it is below the ring. */
  stacked?: Block | undefined;
}

function contentOf({ run }: Scene, figure: FigureOptions) {
  const views = viewsIn(figure.show).filter((view) => view !== 'caption');
  const hasDiagram = views.includes('diagram') && can(run, 'events');
  const hasHistory = views.includes('history');
  // A figure with only other views gets the ring and the logs in their place.
  const isOther =
    views.length > 0 && !views.includes('ring') && !views.includes('logs') && !hasDiagram && !hasSequence(figure);
  const hasRing = isOther || views.includes('ring');
  const hasEntries = run.frame().servers.some(({ lastIndex }) => lastIndex > 0);
  const hasLogs = (isOther || views.includes('logs')) && (hasEntries || !(hasRing || hasDiagram));
  return { hasRing, hasLogs, hasDiagram, hasHistory, isOther };
}

/** Names each view that only a playing figure has, and what these scenes show in its place. */
export function viewWarnings(scenes: Scene[], figure: FigureOptions): PictureProblem[] {
  const contents = scenes.map((scene) => contentOf(scene, figure)).filter(({ isOther }) => isOther);
  return viewsIn(figure.show)
    .filter((view) => !DRAWN_VIEWS.includes(view))
    .map((view) => {
      const instead: Substitute[] = [];
      if (contents.length > 0) instead.push('ring');
      if (contents.some(({ hasLogs }) => hasLogs)) instead.push('logs');
      if (view === 'history' && scenes.some((scene) => requestsOf(scene, true).length > 0)) instead.push('requests');
      return { kind: 'viewNotDrawn', view, instead };
    });
}

/** What there is to draw. `side` has the logs and the facts that go with them. */
export function paintersOf(
  scene: Scene,
  figure: FigureOptions,
): Record<'ring' | 'side' | 'diagram' | 'sequence', Painter[]> {
  const { run, story } = scene;
  const { show } = figure;
  const { hasRing, hasLogs, hasDiagram, hasHistory } = contentOf(scene, figure);
  const hasBegun = run.frame().header.timeMs > (story?.given?.timeMs ?? 0);
  const side: Painter = (width, height) => {
    const below = [
      hasLogs ? drawIndexes(scene, width) : EMPTY,
      hasLogs || hasHistory ? drawRequests(scene, width, hasHistory) : EMPTY,
      drawingHost(show) ? drawReason(scene, width) : EMPTY,
    ].filter(isDrawn);
    const logsHeight = height && below.reduce((rest, block) => rest - GAP - block.height, height);
    const logs = hasLogs
      ? drawLogs({ ...scene, logsHeight }, width, !hasRing, typeof figure.allow === 'string')
      : EMPTY;
    return centred(column([logs, ...below], GAP), width);
  };
  const ring: Painter = (width) =>
    column([drawRing(scene, width), hasLogs || hasHistory ? EMPTY : drawRequests(scene, width, false)], 4);
  return {
    ring: hasRing ? [ring] : [],
    side: hasLogs || isDrawn(side(WIDTH)) ? [side] : [],
    diagram: hasDiagram && (hasBegun || !(hasRing || hasLogs)) ? [(width) => drawDiagram(scene, width)] : [],
    sequence: hasSequence(figure) ? [(width) => drawSequence(scene, figure, width)] : [],
  };
}

export function viewsOf(scene: Scene, figure: FigureOptions): View[] {
  const { ring, side, diagram } = paintersOf({ ...scene, isPoster: true }, figure);
  const isSplit = figure.compare || (ring.length > 0 && side.length + diagram.length > 0);
  const width = isSplit ? WIDTH : WIDTH_ALONE;
  const draw = (painters: Painter[], room: number, height?: number) =>
    column(
      painters.map((paint) => paint(room, height)),
      GAP,
    );
  // What has the figure's layout is drawn at the figure's width, so that it is not scaled.
  const exact = isSplit ? WIDTH - FIGURE_INSET : width;
  const drawSide = (logsHeight?: number) =>
    draw([...side, ...diagram], fixedColumns({ ...scene, logsHeight }, exact) ? exact : width, logsHeight);
  const [logs = drawSide(), stacked] = heightsOfLogs(scene, figure).map(drawSide);
  const views: View[] = [
    { ...draw(ring, exact), name: 'ring' },
    { ...logs, name: 'logs', stacked },
  ];
  return views.filter(isDrawn);
}

/** What size.ts reserves for the logs: beside the ring, if there is one, and below it. None if they share their view. */
function heightsOfLogs(scene: Scene, figure: FigureOptions): number[] {
  const { hasRing, hasLogs, hasDiagram } = contentOf(scene, figure);
  if (!hasLogs || hasDiagram || figure.compare || !scene.room) return [];
  const { servers, table } = scene.room;
  const own = heightOfRows(servers.length) + heightBelowLogs({ ...scene, inPost: false });
  const ring = Math.min(MAX_RING_BESIDE, minimumSize(servers.length).height + table);
  const status = statusOf(scene, figure).length > 0 ? STATUS_HEIGHT : 0;
  return hasRing ? [Math.max(own, ring) - status, own - (status * own) / (own + ring)] : [own - status];
}

/** The height of a baked figure's logs, with one line for each server. */
export const heightOfRows = (servers: number): number => 30 + Math.min(26 * servers, 50 + 16 * servers);

/** The room that the table of indexes and the clients' requests take, and the logs beyond one line for each server. */
export function heightBelowLogs(scene: Scene): number {
  const blocks = [drawIndexes(scene, WIDTH), drawRequests(scene, WIDTH, false)].filter(isDrawn);
  return Math.ceil(blocks.reduce((sum, { height }) => sum + GAP + height, extraHeightOfLogs(scene, WIDTH)));
}
