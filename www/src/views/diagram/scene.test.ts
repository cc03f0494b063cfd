// Goal: the picture holds what is in view and no more, and the figure in a file stands alone.

import { beforeAll, expect, test } from 'vitest';
import type { Scenario } from '../../analysis/index.js';
import { Cluster } from '../../engine.js';
import { loadStrings, withPanelWords } from '../../i18n/index.js';
import { captioned } from '../../ui/graphics/caption.js';
import { COLOURS, type Palette } from '../../ui/graphics/palette.js';
import { toSvg } from '../../ui/graphics/write.js';
import type { Axis } from './axis.js';
import { cone } from './cone.js';
import { pictureOf } from './figure.js';
import { Geometry, GUTTER } from './geometry.js';
import type { History } from './history.js';
import { eventAt } from './input/hits.js';
import { overlap } from './marks/arrow-labels.js';
import type { Scene, Shape } from './marks/shapes.js';
import type { Picture } from './picture.js';
import { sceneOf } from './scene.js';
import { axisOf, busyRun, historyOf, scenario } from './testing.js';
import { fitted, type Viewport } from './viewport.js';

const en = await withPanelWords(await loadStrings('en'));

const WORDS = { ...en, ...en.diagram };
const PALETTE = Object.fromEntries(COLOURS.map((colour, i) => [colour, `rgb(${i}, 0, 0)`])) as Palette;

let busy: History;
let axis: Axis;
beforeAll(async () => {
  busy = historyOf(await busyRun());
  axis = axisOf(busy);
});

function picture(history: History, its: Axis, view: Viewport = fitted(its.endU), chosen = -1): Picture {
  const light = chosen < 0 ? null : cone(history, chosen);
  const geometry = new Geometry(history, its, view, 900);
  return {
    history,
    axis: its,
    geometry,
    presentU: its.endU,
    endU: its.endU,
    progress: new Map(),
    light,
    chosen,
    hovered: -1,
    words: WORDS,
  };
}

const texts = ({ plot, frame }: Scene) =>
  [...plot, ...frame].flatMap((shape) => (shape.kind === 'label' ? [shape.text] : []));
const numbers = (shapes: readonly Shape[]) =>
  shapes.reduce(
    (count, shape) =>
      count + (shape.kind === 'lines' ? shape.points.length : shape.kind === 'polygons' ? shape.figures.length * 6 : 4),
    0,
  );

test('lanes, terms, elections, crashes, cuts and losses are all in the picture', () => {
  const all = texts(sceneOf(picture(busy, axis)));
  for (const text of ['S1', 'S5', 'a', 'b c', 'T0', 'T1', 'L', 'C', '✕', '✓']) expect(all).toContain(text);
  const lines = sceneOf(picture(busy, axis)).plot.flatMap((shape) => (shape.kind === 'lines' ? [shape] : []));
  const crosses = lines.filter(({ stroke, width }) => stroke === 'danger' && width === 2);
  expect(crosses.length).toBeGreaterThan(0);
  expect(lines.some(({ stroke, width }) => stroke === 'leader' && width === 4.5)).toBe(true);
  expect(lines.some(({ stroke }) => stroke === 'paused')).toBe(true);
});

test('a broken promise is marked', async () => {
  const run = (await scenario('figure-8')).runs().find(({ name }) => name.endsWith('without-rule'));
  const cluster = await Cluster.fromScenario(run?.scenario as Scenario);
  cluster.runScript();
  expect(cluster.violations().length).toBeGreaterThan(0);
  const history = historyOf(cluster);
  expect(texts(sceneOf(picture(history, axisOf(history))))).toContain('!');
});

test('nothing of a mark lies outside of what is shown', () => {
  const scene = sceneOf(picture(busy, axis, { fromU: 300, span: 100 }));
  for (const shape of scene.plot) {
    if (shape.kind !== 'disc' && shape.kind !== 'label') continue;
    expect(shape.x).toBeGreaterThan(-60);
    expect(shape.x).toBeLessThan(scene.width + 60);
  }
});

test('ten thousand events, all in view, are a few thousand lines', async () => {
  const cluster = await Cluster.create({ servers: 5, seed: 1 });
  cluster.advance(25_000);
  const history = historyOf(cluster);
  expect(history.events.length).toBeGreaterThan(9_000);
  const open = axisOf(history, { folding: false });
  const all = numbers(sceneOf(picture(history, open)).plot);
  expect(all).toBeLessThan(60_000);
  expect(numbers(sceneOf(picture(history, open, { fromU: 9_000, span: 200 })).plot)).toBeLessThan(all / 5);
  expect(numbers(sceneOf(picture(history, axisOf(history))).plot)).toBeLessThan(all / 5);
});

test('twenty-five lanes have names and room', async () => {
  const cluster = await Cluster.create({ servers: 25, seed: 1 });
  cluster.advance(600);
  const history = historyOf(cluster);
  const its = axisOf(history);
  const scene = sceneOf(picture(history, its));
  expect(texts(scene)).toEqual(expect.arrayContaining(['S1', 'S25']));
  const { geometry } = picture(history, its);
  expect(geometry.y(25)).toBeLessThan(geometry.height);
  expect(geometry.y(2) - geometry.y(1)).toBeGreaterThanOrEqual(24);
});

test('what is chosen fades the rest', () => {
  const chosen = busy.events.findIndex(({ kind }) => kind === 'voteGranted');
  const lines = sceneOf(picture(busy, axis, fitted(axis.endU), chosen)).plot.flatMap((shape) =>
    shape.kind === 'lines' ? [shape] : [],
  );
  expect(lines.some(({ stroke, width, alpha }) => stroke === 'accent' && width > 1 && alpha === undefined)).toBe(true);
  expect(lines.some(({ stroke, dash }) => stroke === 'paused' && dash?.[0] === 8)).toBe(true);
  expect(lines.some(({ alpha }) => alpha !== undefined && alpha < 0.2)).toBe(true);
});

test('a click finds the event that is drawn there', () => {
  const shown = picture(busy, axis, { fromU: 250, span: 120 });
  const [first, last] = axis.range(260, 360);
  let found = 0;
  for (let at = first; at < last; at++) {
    const { x, y } = shown.geometry.event(at);
    const hit = eventAt(shown, x, y);
    expect(hit).toBeGreaterThanOrEqual(0);
    const away = Math.hypot(shown.geometry.event(hit).x - x, shown.geometry.event(hit).y - y);
    expect(away).toBeLessThan(13);
    if (hit === at) found++;
  }
  expect(found).toBeGreaterThan(0);
  expect(eventAt(shown, GUTTER + 1, shown.geometry.height - 1)).toBe(-1);
});

/** A figure as it is saved. */
function svgOf(scene: Scene, title: string, modified: string, font = 'Inter'): string {
  const drawing = captioned(pictureOf(scene, PALETTE, font), { title, modified }, { ...PALETTE, font }, () => 100);
  return toSvg(drawing, title);
}

test('a figure has its own colours, a title, and a mark when it is not Raft', async () => {
  const history = historyOf(await scenario('figure-8'));
  const scene = sceneOf(picture(history, axisOf(history)));
  const figure = svgOf(scene, 'Figure 8', 'Modified Raft: 1 rule off');
  expect(figure).toContain('<title>Figure 8</title>');
  expect(figure).toContain('Modified Raft: 1 rule off');
  expect(figure).not.toMatch(/var\(|class=|style=|NaN|undefined|Infinity/);
  expect(svgOf(scene, 'Figure 8', '')).not.toContain('Modified');
});

test('what moves with time is cut off where the names of the lanes begin, in the figure, too', () => {
  const scene = sceneOf(picture(busy, axis));
  const { marks } = pictureOf(scene, PALETTE, 'Inter');
  expect(marks.filter(({ clip }) => clip !== null)).toHaveLength(scene.plot.length);
  expect(marks[0]?.clip).toEqual([scene.plotLeft, 0, scene.width - scene.plotLeft, scene.height]);
});

test('foreign words in a figure stay words', () => {
  const evil = '</text><script>alert(1)</script>&"\u0000';
  const figure = svgOf(sceneOf(picture(busy, axis)), evil, evil, '"Inter", x');
  expect(figure).not.toContain('<script');
  expect(figure).not.toContain('\u0000');
});

test('times on the scale are round, and never touch one another, not even in a fold', async () => {
  const cluster = await Cluster.create({ servers: 3, seed: 3 });
  cluster.advance(3_000);
  const history = historyOf(cluster);
  for (const [span, step] of [
    [40, 5],
    [300, 50],
    [600, 100],
  ] as const) {
    const { frame } = sceneOf(picture(history, axisOf(history), { fromU: 0, span }));
    const times = frame.flatMap((shape) => (shape.kind === 'label' && shape.text.endsWith(' ms') ? [shape] : []));
    expect(times.length).toBeGreaterThan(1);
    for (const [i, { x, text }] of times.entries()) {
      expect(Number(text.replace(/[, ms]/g, '')) % step).toBe(0);
      if (i > 0) expect(x - (times[i - 1]?.x ?? 0)).toBeGreaterThanOrEqual(70);
    }
  }
});

test('a broadcast is named once, and no label of a message covers another label', async () => {
  using cluster = await Cluster.create({ servers: 5, seed: 3, rules: { preVote: false } });
  cluster.runUntil({ type: 'leader' });
  cluster.advance(100);
  const history = historyOf(cluster);
  const labels = sceneOf(picture(history, axisOf(history))).plot.filter((shape) => shape.kind === 'label');
  const candidacies = history.events.filter(({ kind }) => kind === 'becomeCandidate').length;
  expect(labels.filter(({ text }) => text === 'RequestVote')).toHaveLength(candidacies);
  for (const label of labels.filter(({ text }) => /^(RequestVote|\+\d+)$/.test(text)))
    expect(labels.filter((other) => other !== label && overlap(label, other))).toEqual([]);
});

test('a lost message ends between the lane of its receiver and the one before it', () => {
  const { geometry } = picture(busy, axis);
  const lost = busy.arrows.filter(({ fate, fromLane, toLane }) => fate === 'lost' && Math.abs(fromLane - toLane) > 1);
  expect(lost).not.toEqual([]);
  for (const arrow of lost) {
    const { start, end } = geometry.ends(arrow, axis.endU, new Map());
    const y = geometry.y(arrow.toLane);
    expect(((y - end.y) * Math.sign(y - start.y)) / geometry.laneHeight).toBeCloseTo(1 / 3, 1);
  }
});

test('a wipe has a mark of its own, and the lane goes on in term 0', async () => {
  const cluster = await Cluster.create({ servers: 3, seed: 1 });
  cluster.timeout(1);
  cluster.advance(100);
  cluster.partition([[2], [1, 3]]);
  cluster.wipe(2);
  cluster.advance(20);
  cluster.restart(2);
  cluster.advance(100);
  const history = historyOf(cluster);
  expect(texts(sceneOf(picture(history, axisOf(history))))).toContain('Wiped');
  expect([...history.stretches.values()].map((lane) => lane.at(-1)?.term)).toEqual([1, 0, 1]);
  cluster.dispose();
});
