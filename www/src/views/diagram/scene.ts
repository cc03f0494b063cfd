import { tickStep } from 'd3-array';
import { serverNames } from '../../i18n/named.js';
import { fitted } from '../../ui/graphics/letters.js';
import { fittedNames } from '../../ui/graphics/names.js';
import { NAME, SCALE } from './geometry.js';
import { overlap } from './marks/arrow-labels.js';
import { arrowShapes } from './marks/arrows.js';
import { cutShapes, laneShapes } from './marks/lanes.js';
import { markShapes, ringShapes } from './marks/marks.js';
import type { Label, Scene, Shape } from './marks/shapes.js';
import type { Picture } from './picture.js';

/** Numbers on the scale stand about so far apart, and never much nearer than the width of one. */
const TICKS_APART = 120;
const TICK_WIDTH = 70;

/** The whole picture as shapes; nothing that is out of view is among them. */
export function sceneOf(picture: Picture): Scene {
  const { width, height } = picture.geometry;
  const below = [...cutShapes(picture), ...laneShapes(picture)];
  const marks = markShapes(picture);
  return {
    width,
    height,
    plotLeft: picture.geometry.gutter,
    plot: [
      ...foldShapes(picture),
      ...below,
      ...arrowShapes(picture, [...below, ...marks]),
      ...marks,
      ...futureShapes(picture),
      ...ringShapes(picture),
    ],
    frame: [...nameShapes(picture), ...scaleShapes(picture)],
  };
}

/** A closed fold is a torn strip, an open one only has its edges. */
function foldShapes({ axis, geometry, words }: Picture): Shape[] {
  const shapes: Shape[] = [];
  for (const { fromU, toU, fromMs, toMs, open } of axis.folds) {
    const left = geometry.x(fromU);
    const right = geometry.x(toU);
    if (right < geometry.gutter || left > geometry.width) continue;
    const points = [...zigzag(left, geometry.height), ...zigzag(right, geometry.height)];
    if (!open)
      shapes.push({
        kind: 'box',
        x: left,
        y: SCALE,
        width: right - left,
        height: geometry.height - SCALE,
        fill: 'sunken',
      });
    shapes.push({
      kind: 'lines',
      points,
      stroke: 'line-strong',
      width: 1,
      alpha: open ? 0.5 : 1,
      ...(open ? { dash: [2, 3] } : {}),
    });
    const room = Math.min(right, geometry.width) - Math.max(left, geometry.gutter);
    const text = room > 62 ? words.foldShort(toMs - fromMs) : '⋯';
    const x = (Math.min(right, geometry.width) + Math.max(left, geometry.gutter)) / 2;
    if (room > 10)
      shapes.push({
        kind: 'label',
        x,
        y: geometry.height - 9,
        text,
        size: 10,
        fill: 'muted',
        anchor: 'middle',
        halo: open ? 'surface' : 'sunken',
      });
  }
  return shapes;
}

function zigzag(x: number, height: number): number[] {
  const points: number[] = [];
  for (let y = SCALE, side = -1; y < height; y += 7, side = -side) points.push(x + side * 2, y, x - side * 2, y + 7);
  return points;
}

/** Draws the current time as a line. Future events are dimmed unless they are related to the selected one. */
function futureShapes({ endU, geometry, presentU, light }: Picture): Shape[] {
  const x = geometry.x(presentU);
  const shapes: Shape[] = [];
  const end = geometry.x(endU);
  if (!light && end > x + 1)
    shapes.push({
      kind: 'box',
      x,
      y: SCALE,
      width: end - x + 40,
      height: geometry.height - SCALE,
      fill: 'surface',
      alpha: 0.55,
    });
  shapes.push({ kind: 'lines', points: [x, SCALE - 4, x, geometry.height], stroke: 'accent', width: 1.75 });
  shapes.push({ kind: 'polygons', figures: [[x - 6, SCALE - 10, x + 6, SCALE - 10, x, SCALE - 1]], fill: 'accent' });
  return shapes;
}

function nameShapes({ history, geometry, words }: Picture): Shape[] {
  const shapes: Shape[] = [
    { kind: 'lines', points: [geometry.gutter, SCALE, geometry.gutter, geometry.height], stroke: 'line', width: 1 },
  ];
  const room = geometry.gutter - NAME.margin;
  const servers = fittedNames(serverNames(history.servers, words), NAME.size, room);
  for (const [lane, { kind, name, ordered }] of history.lanes.entries()) {
    if (!history.isShown(lane)) continue;
    const full = kind === 'world' ? words.worldLane : ordered ? name : words.otherClients;
    const plain =
      kind === 'server'
        ? ({ size: NAME.size, bold: true, fill: 'ink' } as const)
        : ({ size: 11, fill: kind === 'client' ? 'accent' : 'muted' } as const);
    const text = (kind === 'server' && servers[lane - 1]) || fitted(full, plain.size, room);
    shapes.push({ kind: 'label', x: geometry.gutter - 7, y: geometry.y(lane), text, anchor: 'end', ...plain });
  }
  return shapes;
}

/** Round times at the top, only where no fold makes them crowd. */
function scaleShapes({ axis, geometry, words, presentU, isFigure }: Picture): Shape[] {
  const shapes: Shape[] = [{ kind: 'lines', points: [0, SCALE, geometry.width, SCALE], stroke: 'line', width: 1 }];
  const { fromU, span } = geometry.view;
  const step = tickStep(0, span, (geometry.width - geometry.gutter) / TICKS_APART);
  const from = axis.toTime(Math.max(0, fromU));
  const to = axis.toTime(fromU + span);
  let lastX = Number.NEGATIVE_INFINITY;
  for (let time = Math.ceil(from / step) * step; time <= to; time += step) {
    const x = geometry.x(axis.toU(time));
    if (x < geometry.gutter || x > geometry.width) continue;
    if (x - lastX < TICK_WIDTH) {
      // In a fold many round times share a place: the next one that counts lies behind it.
      const fold = axis.foldAt(axis.toU(time));
      if (fold && !fold.open) time = Math.max(time, Math.floor(fold.toMs / step) * step);
      continue;
    }
    lastX = x;
    shapes.push({ kind: 'lines', points: [x, SCALE - 4, x, SCALE], stroke: 'line-strong', width: 1 });
    const anchor = x > geometry.width - 34 ? 'end' : x < geometry.gutter + 30 ? 'start' : 'middle';
    const label: Label = { kind: 'label', x, y: SCALE - 13, text: words.tick(time), size: 10, fill: 'muted', anchor };
    const playhead: Label = { ...label, x: geometry.x(presentU), text: '▼', anchor: 'middle' };
    if (!isFigure || !overlap(label, playhead)) shapes.push(label);
  }
  return shapes;
}
