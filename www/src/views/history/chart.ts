// The chart of the Sandbox and the Lab: a window of a long history on a linear axis, with the painters of `drawing`.
//
// It has three parts, so that the clients can scroll between the leaders and the times. Only what is in view gets marks.

import { bisectLeft, sum } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { OperationView } from '../../analysis/index.js';
import type { PanelStrings } from '../../i18n/index.js';
import { THEME } from '../../ui/graphics/mark-view.js';
import { box, type Mark } from '../../ui/graphics/marks.js';
import type { Leadership, Operation } from './drawing/facts.js';
import type { Fault } from './drawing/labels.js';
import { paintAxis, paintFaultLine, paintFlag, paintUnlabelled } from './drawing/paint/annotations.js';
import { Canvas } from './drawing/paint/canvas.js';
import { paintLeaders } from './drawing/paint/leaders.js';
import { paintBar, paintClientRows, paintDot, paintMissed, paintOpenEnd } from './drawing/paint/operations.js';
import { type Flag, flagsHeight, placeFlags, placeTicks, type Tick } from './drawing/plan/annotations.js';
import { linearAxis } from './drawing/plan/axis.js';
import { type Bar, barOf, type ClientRow, labelBeside } from './drawing/plan/bars.js';
import { type Density, FLAT, gutterFor, HEIGHT, type Layout, type Surroundings, TALL } from './drawing/plan/layout.js';
import { shortenerOf } from './drawing/short-texts.js';
import type { ImportedHistory } from './imported.js';
import { type Clump, draw, type Lane, MIN_WIDTH } from './lanes.js';
import type { Points } from './points.js';
import type { Span } from './window.js';

export const DENSITY: Density = { label: 2, font: 11, padding: 4, stepPx: 0 };
/** With more rows than this, a bar has one line. */
const MAX_TALL_ROWS = 4;
/** The gap below each bar, with room for the number of its dot. */
const ROW_GAP_PX = 11;
/** Rows this far beyond the visible part are drawn, so that a quick scroll shows no gap. */
const OVERSCAN_PX = 80;
/** Faults that are nearer than this are drawn as one. */
const FAULTS_APART_PX = 8;
/** If more faults than this are in view, their lines do not cross the operations. */
const MAX_FAULT_LINES = 12;
/** Between the number of unlabelled faults and the first text. */
const COUNT_GAP_PX = 12;
const TIMES_APART_PX = 140;
/** A narrower bar has no room for the number of its dot. */
const MIN_NUMBERED_PX = 26;
/** An old leader and its successor. The chart keeps room for both, so that it holds still. */
const MIN_LEADER_ROWS = 2;

export interface Scene extends Surroundings {
  t: PanelStrings;
  lanes: readonly Lane[];
  operationOf(view: OperationView): Operation;
  /** `null` if the history has no terms. */
  leaderships: readonly Leadership[] | null;
  faults: readonly Fault[];
  span: Span;
  /** The playhead, and the end of the history. */
  timeMs: number;
  endTimeMs: number;
  /** The part of the clients that is scrolled into view. */
  scroll: { top: number; height: number };
  /** The selected operation. It is never merged into a clump, and neither are those that are `unplaced`. */
  active: number | null;
  unplaced: ReadonlySet<number>;
  points: Points;
  imported: ImportedHistory | undefined;
}

export interface Part {
  height: number;
  marks: Mark[];
}

export interface Chart {
  layout: Layout;
  leaders: Part;
  clients: Part;
  times: Part;
  bars: Bar[];
  clumps: (Clump & { left: number; y: number })[];
}

export function layoutOf(
  scene: Pick<Scene, 'width' | 't' | 'measure' | 'lanes' | 'span' | 'leaderships' | 'imported'>,
): Layout {
  const { width, t, measure, lanes, span, leaderships, imported } = scene;
  const around = { width, t, measure };
  const [left, right] = [
    gutterFor(
      [],
      lanes.map(({ client }) => client),
      around,
    ),
    width - 1,
  ];
  const isTall = !imported && lanes.reduce((sum, { rows }) => sum + rows.length, 0) <= MAX_TALL_ROWS;
  const axis = linearAxis(span.fromMs, span.toMs, left, right);
  return {
    ...around,
    left,
    right,
    axis,
    density: DENSITY,
    shorten: shortenerOf([]),
    barPx: (isTall ? TALL : FLAT).barPx,
    hasTerms: leaderships !== null,
  };
}

/** Where each lane begins, and at the end of the list where the last one ends. */
export function tops(lanes: readonly Lane[], { barPx }: Layout): number[] {
  const starts = [ROW_GAP_PX - 3];
  for (const { rows } of lanes) starts.push((starts.at(-1) as number) + rows.length * (barPx + ROW_GAP_PX));
  return starts;
}

export function chartOf(scene: Scene): Chart {
  const layout = layoutOf(scene);
  const canvases = [0, 1, 2].map(() => new Canvas(layout, { step: Infinity, timeMs: scene.endTimeMs }, [], THEME));
  const [above, middle, below] = canvases as [Canvas, Canvas, Canvas];
  const { flags, unlabelled } = flagsInView(scene.faults, above);

  const leadersTop = scene.imported ? 0 : flagsHeight(1) + 1;
  const rows = leaderRows(scene, layout, leadersTop);
  const leadersPx = leadersTop + rows.length * (HEIGHT.leader + FLAT.leader);
  paintLeaders(above, rows);
  for (const flag of flags) paintFlag(above, flag, leadersTop, leadersPx);
  paintUnlabelled(above, unlabelled, 0);

  const starts = tops(scene.lanes, layout);
  const height = starts.at(-1) as number;
  const { clients, clumps } = placeClients(scene, layout, starts, middle);
  const bars = clients.flatMap((client) => client.bars);
  paintClientRows(middle, clients);
  for (const bar of bars) paintOpenEnd(middle, bar);
  paintMissed(middle, bars);
  if (flags.length <= MAX_FAULT_LINES) for (const flag of flags) paintFaultLine(middle, flag, 0, height);
  for (const bar of bars) paintBar(middle, bar);
  for (const clump of clumps) paintClump(middle, clump, clump.fromMs > scene.timeMs);
  for (const bar of bars) paintPoint(middle, bar, scene.points);

  paintAxis(below, ticksOf(scene, layout), 0);
  return {
    ...{ layout, bars, clumps },
    leaders: { height: leadersPx, marks: above.marks },
    clients: { height, marks: middle.marks },
    times: { height: HEIGHT.axis - 2, marks: below.marks },
  };
}

/** The faults in view, and the number of those without a text. Faults of one time share a text, because no zoom separates them. */
function flagsInView(faults: readonly Fault[], canvas: Canvas): { flags: Flag[]; unlabelled: number } {
  const { layout, words } = canvas;
  const { axis, left, right } = layout;
  const inView = faults.filter(({ at }) => axis.includes(at));
  const groups: (Fault & { count: number })[] = [];
  for (const fault of inView) {
    const last = groups.at(-1);
    if (!last || axis.x(fault.at) - axis.x(last.at) >= FAULTS_APART_PX) groups.push({ ...fault, count: 1 });
    else if (last.at.timeMs === fault.at.timeMs) {
      const [text, isRepair] = [last.text + words.comma + fault.text, last.isRepair && fault.isRepair];
      if (canvas.px(text) <= (right - left) / 2)
        groups[groups.length - 1] = { at: last.at, text, isRepair, count: last.count + 1 };
    }
  }
  const placeFrom = (start: number) => {
    const flags = placeFlags(groups, 1, layout, start);
    return { flags, unlabelled: inView.length - sum(groups, ({ count }, i) => (flags[i]?.px ? count : 0)) };
  };
  const placed = placeFrom(0);
  return placed.unlabelled === 0 ? placed : placeFrom(canvas.px(words.unlabelled(inView.length)) + COUNT_GAP_PX);
}

/**
 * Assigns each leadership to the first free row. Leaderships share rows, because a long run has more leaders than the chart has room
 * for.
 */
function leaderRows({ leaderships, span }: Scene, { axis }: Layout, top: number) {
  if (!leaderships) return [];
  const rows: Leadership[][] = Array.from({ length: MIN_LEADER_ROWS }, () => []);
  const isFreeAt = (timeMs: number) => (row: Leadership[]) =>
    row.length === 0 || (row.at(-1)?.to?.timeMs ?? Infinity) <= timeMs;
  for (const one of leaderships) {
    const row = rows.find(isFreeAt(one.from.timeMs));
    if (row) row.push(one);
    else rows.push([one]);
  }
  const isInView = ({ from, to }: Leadership) => from.timeMs <= span.toMs && (!to || axis.x(to) - axis.x(from) >= 1);
  return rows.map((row, i) => ({
    y: top + i * (HEIGHT.leader + FLAT.leader),
    height: HEIGHT.leader,
    leaderships: row.filter(isInView),
  }));
}

function placeClients(scene: Scene, layout: Layout, starts: readonly number[], { now }: Canvas) {
  const { lanes, span, scroll, active, unplaced } = scene;
  const { left, right, barPx } = layout;
  const whole = new Set(active === null ? unplaced : [active, ...unplaced]);
  const first = Math.max(0, bisectLeft(starts, scroll.top - OVERSCAN_PX) - 1);
  const end = bisectLeft(starts, scroll.top + scroll.height + OVERSCAN_PX);
  const clumps: Chart['clumps'] = [];
  const drawn = lanes.slice(first, end).map(({ rows }) => rows.map((row) => draw(row, span, right - left, whole)));
  // Only the bars in view must differ, because a history can have very many operations.
  layout.shorten = shortenerOf(drawn.flat(2).flatMap((item) => (item.kind === 'clump' ? [] : item.placed.op)));
  const clients = lanes.slice(first, end).map(({ client, rows }, i): ClientRow => {
    const top = starts[first + i] as number;
    const bars = (drawn[i] ?? []).flatMap((items, index) => {
      const y = top + index * (barPx + ROW_GAP_PX);
      let start = left;
      return items.flatMap((item, at) => {
        const limit = Math.min(right, left + (items[at + 1]?.x ?? Infinity));
        if (item.kind === 'clump') {
          const [from, to] = [Math.max(left, left + item.x), Math.min(limit - 1, left + item.x + item.width)];
          if (to > from) clumps.push({ ...item, y, left: from, width: to - from });
          start = to;
          return [];
        }
        const { op, endMs } = item.placed;
        const bar = barOf(scene.operationOf(op), y, now, layout, endMs < span.fromMs ? 0 : MIN_WIDTH);
        bar.limit = limit;
        bar.alarm ??= unplaced.has(op.id) ? 'danger' : null;
        bar.isFuture = op.calledMs > scene.timeMs;
        start = labelBeside(bar, start, layout);
        return bar;
      });
    });
    return { name: client, y: top, height: rows.length * (barPx + ROW_GAP_PX) - ROW_GAP_PX, bars };
  });
  return { clients, clumps };
}

/** A clump says how many operations it holds. It has a sign if any of them failed or has an unknown outcome. */
function paintClump(
  canvas: Canvas,
  { left, y, width, count, unsuccessful }: Chart['clumps'][number],
  isFuture: boolean,
): void {
  const { barPx } = canvas.layout;
  const fill = unsuccessful > 0 ? 'precandidate' : 'muted';
  canvas.path(box(left, y + 2, width, barPx - 4, 3), { fill, fillOpacity: isFuture ? 0.12 : 0.25 });
  const texts = unsuccessful > 0 ? [`${count}× ✕`, '✕'] : [`${count}×`];
  const text = texts.find((one) => canvas.px(one) + 4 <= width) ?? '';
  canvas.text(text, left + width / 2, y + barPx / 2, { fill: 'ink', anchor: 'middle' });
}

function paintPoint(canvas: Canvas, bar: Bar, points: Points): void {
  const { axis, barPx } = canvas.layout;
  const point = points.get(bar.operation.view.id);
  const at = point && { step: 0, timeMs: point.timeMs };
  if (!at || !axis.includes(at)) return;
  // A write without an answer can take effect during a later operation of its row, which its dot would seem to belong to.
  if (bar.operation.view.outcome !== 'ok' && axis.x(at) > Math.max(bar.right, bar.limit - 1)) return;
  paintDot(canvas, axis.x(at), bar);
  const [number, x, y] = [String(point.number), axis.x(at) + 5, bar.y + barPx + 6];
  if (bar.right - bar.left >= MIN_NUMBERED_PX && x + canvas.px(number) <= bar.limit)
    canvas.text(number, x, y, { size: 9, fill: 'ink' });
}

/** Round times. A file has its own clock, or the positions of its events. */
function ticksOf({ span, imported, width, t }: Scene, layout: Layout): Tick[] {
  const fileTime = (time: number) => (imported?.hasClock ? String(time) : t.history.file.event(time));
  const offset = imported?.fileTime(0) ?? 0;
  const times = scaleLinear([span.fromMs + offset, span.toMs + offset], [0, 1]).ticks(
    Math.max(2, width / TIMES_APART_PX),
  );
  const wanted = times
    .filter((time) => !imported || Number.isInteger(time))
    .map((time) => ({
      at: { step: 0, timeMs: time - offset },
      text: imported ? fileTime(time) : t.diagram.tick(time),
      top: 0,
      place: 'close' as const,
    }));
  return placeTicks(wanted, 0, layout);
}
