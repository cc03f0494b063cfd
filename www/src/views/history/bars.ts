import { bisectLeft, bisector, groups, sort } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { line } from 'd3-shape';
import { nothing, svg, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { OperationView } from '../../analysis/index.js';
import type { PanelStrings } from '../../i18n/index.js';
import type { ImportedHistory } from './imported.js';
import { brief, labelPx, shorten } from './labels.js';
import { type Bar, byEnd, type Clump, draw, type Lane, type Placed } from './lanes.js';
import type { Points } from './points.js';
import type { Span } from './window.js';

/** A retry or a redirect. */
export interface Tick {
  timeMs: number;
  client: string;
  kind: 'resent' | 'redirected';
}

const ROW = 28;
const MIN_ROW = 15;
const BAR = 22;
const LANE_GAP = 10;
/** Drawn beyond the visible part, so that a quick scroll shows no gap. */
const OVERSCAN = 80;

/** The heights of a row of operations, of a bar, and of the gap between two lanes. */
export interface Sizes {
  row: number;
  bar: number;
  gap: number;
}

export const FULL_SIZES: Sizes = { row: ROW, bar: BAR, gap: LANE_GAP };

/** The largest sizes at which the lanes fit a height. */
export function sizesFor(lanes: readonly Lane[], height: number): Sizes {
  if ((tops(lanes, FULL_SIZES).at(-1) as number) <= height) return FULL_SIZES;
  const count = lanes.reduce((sum, { rows }) => sum + Math.max(1, rows.length), 0);
  const row = Math.max(MIN_ROW, Math.min(ROW, Math.floor((height - 2) / count)));
  return { row, bar: Math.min(BAR, row - 3), gap: 0 };
}

/** What is drawn of all lanes. */
export interface Scene {
  sizes: Sizes;
  /** Linearization points have their numbers. In a figure those would cover the labels. */
  isNumbered: boolean;
  /** A label that does not fit its bar stands beside it. */
  labelsBeside: boolean;
  lanes: readonly Lane[];
  ticks: ReadonlyMap<string, readonly Tick[]>;
  span: Span;
  /** The width of the plot, without the client names. */
  width: number;
  gutter: number;
  /** The id of the plot's clip path. */
  clip: string;
  /** The part of the lanes that is scrolled into view. */
  top: number;
  height: number;
  /** The operation that has the focus or was chosen. */
  active: number | null;
  points: Points;
  unplaced: ReadonlySet<number>;
  timeMs: number;
  imported: ImportedHistory | undefined;
}

/** Where each lane begins, and at the end of the list where the last one ends. */
export function tops(lanes: readonly Lane[], { row, gap }: Sizes): number[] {
  const starts = [Math.max(2, gap / 2)];
  for (const { rows } of lanes) starts.push((starts.at(-1) as number) + Math.max(1, rows.length) * row + gap);
  return starts;
}

export function bars(scene: Scene, t: PanelStrings): TemplateResult {
  const starts = tops(scene.lanes, scene.sizes);
  const { sizes } = scene;
  const whole = new Set(scene.active === null ? scene.unplaced : [scene.active, ...scene.unplaced]);
  const first = Math.max(0, bisectLeft(starts, scene.top - OVERSCAN) - 1);
  const shown: number[] = [];
  for (let i = first; i < scene.lanes.length && (starts[i] as number) < scene.top + scene.height + OVERSCAN; i++)
    shown.push(i);
  const past = scaleLinear([scene.span.fromMs, scene.span.toMs], [0, scene.width])(scene.timeMs);
  // The tab stop is the selected operation if it is in view, otherwise the first visible one.
  const drawn = shown.map((i) => (scene.lanes[i] as Lane).rows.map((row) => draw(row, scene.span, scene.width, whole)));
  const all = drawn.flat(2).filter((item): item is Bar => item.kind === 'bar');
  const entry = all.some(({ placed }) => placed.op.id === scene.active) ? scene.active : (all[0]?.placed.op.id ?? null);
  return svg`${shown.map((i, at) => {
    const lane = scene.lanes[i] as Lane;
    const top = starts[i] as number;
    return svg`
      <line class="lane-line" x1="0" x2=${scene.gutter + scene.width} y1=${top - (sizes.gap || 3) / 2} y2=${top - (sizes.gap || 3) / 2}></line>
      <text class="lane-name" x="2" y=${top + baseline(sizes)}>${shorten(lane.client, scene.gutter - 6)}<title>${lane.client}</title></text>
      <g transform="translate(${scene.gutter} ${top})" clip-path="url(#${scene.clip})">
        ${(drawn[at] ?? []).map((items, row) => {
          const labels = labelsOf(items, scene, t);
          return svg`<g transform="translate(0 ${row * sizes.row})">${repeat(
            items,
            (item) => (item.kind === 'bar' ? item.placed.op.id : `c${item.fromMs}`),
            (item, k) =>
              item.kind === 'bar' ? bar(item, labels[k] as Label, scene, past, entry, t) : clump(item, sizes, past, t),
          )}</g>`;
        })}
        ${ticksOf(scene, lane.client, t)}
      </g>`;
  })}`;
}

const baseline = ({ bar }: Sizes): number => bar / 2 + 4;

interface Label {
  text: string;
  x: number;
  side: '' | 'beside' | 'beside before';
  /** Where the sign of its outcome stands; `null` if it has none, or there is no room. */
  markX: number | null;
  /** Where the bar, its label and its sign end. */
  end: number;
}

/** The width of the sign of an outcome. */
const MARK = 12;

/** The labels of the bars of a row. No two overlap. */
export function labelsOf(
  items: readonly (Bar | Clump)[],
  scene: Pick<Scene, 'width' | 'labelsBeside' | 'imported'>,
  t: PanelStrings,
): (Label | null)[] {
  let from = 0;
  return items.map((item, at) => {
    const to = Math.min(items[at + 1]?.x ?? scene.width, scene.width);
    const label = item.kind === 'bar' ? labelOf(item, { from, to }, scene, t) : null;
    from = Math.max(from, label?.end ?? item.x + item.width);
    return label;
  });
}

/** A label stands inside its bar, or in the free space after it or before it. */
function labelOf(
  { placed: { op }, x, width }: Bar,
  free: { from: number; to: number },
  scene: Pick<Scene, 'width' | 'labelsBeside' | 'imported'>,
  t: PanelStrings,
): Label {
  const text = scene.imported?.label(op) ?? (t.isLabel(op.key, op.value) ? op.key : brief(op).replaceAll(' ', ''));
  const left = Math.max(free.from, x);
  const right = Math.max(left, Math.min(x + width, scene.width));
  const isMarkInside = right - left > MARK;
  const hasMark = op.outcome !== 'ok' && (isMarkInside || right + MARK <= free.to);
  const markX = hasMark ? (isMarkInside ? right - MARK + 1 : right + 1) : null;
  const end = hasMark && !isMarkInside ? right + MARK : right;
  const inside = right - left - 8 - (hasMark ? MARK : 0);
  const before = left - free.from - 5;
  const after = free.to - end - 5;
  const fits = (room: number) => shorten(text, room) === text;
  if (scene.labelsBeside && !fits(inside)) {
    if (!fits(after) && fits(before)) return { text, x: left - 3, side: 'beside before', markX, end };
    const part = shorten(text, after);
    if (after > inside && part) return { text: part, x: end + 3, side: 'beside', markX, end: end + 3 + labelPx(part) };
  }
  return { text: shorten(text, inside), x: left + 5, side: '', markX, end };
}

function bar(
  item: Bar,
  label: Label,
  scene: Scene,
  past: number,
  entry: number | null,
  t: PanelStrings,
): TemplateResult {
  const { row, bar: height } = scene.sizes;
  const y = baseline(scene.sizes);
  const { placed, x, width, tail } = item;
  const { op } = placed;
  const outcome = outcomeOf(op);
  const right = x + width;
  const classes = [
    'op',
    op.kind === 'get' || op.kind === 'sync' ? 'read' : 'write',
    outcome,
    x > past ? 'future' : '',
    op.id === scene.active ? 'active' : '',
    scene.unplaced.has(op.id) ? 'unplaced' : '',
  ];
  const mark = label.markX === null ? '' : outcome === 'fail' ? '✕' : outcome === 'unknown' ? '?' : '…';
  const number = scene.isNumbered && width >= NUMBERED ? scene.points.get(op.id)?.number : undefined;
  const location = scene.imported?.locations[op.id];
  const when = location ? t.history.file.location(location) : t.history.called(op.calledMs);
  // The name of a button includes its visible text, for users of voice control.
  const visible = [label.text, mark, number].filter(Boolean).join(' ');
  const name = t.history.operationLabel(op.client, wordsOf(op, t), t.history.outcome[outcome], when);
  return svg`<g class=${classes.join(' ')} data-op=${op.id} role="button" tabindex=${op.id === entry ? 0 : -1}
      aria-label=${visible ? `${name}, ${visible}` : name}>
    <rect class="hit" x=${x - 2} y="-1" width=${width + 4} height=${row - 2}></rect>
    ${tail === null ? nothing : svg`<line class="tail" x1=${right} x2=${tail} y1=${height / 2} y2=${height / 2}></line>`}
    <rect class="bar" x=${x} y="0" width=${width} height=${height} rx="3"></rect>
    ${outcome === 'unknown' || outcome === 'pending' ? svg`<line class="open-end" x1=${right} x2=${right} y1="1" y2=${height - 1}></line>` : nothing}
    <text class="label ${label.side}" x=${label.x} y=${y}>${label.text}</text>
    ${mark ? svg`<text class="mark" x=${label.markX} y=${y}>${mark}</text>` : nothing}
    ${pointOf(item, number, scene)}
  </g>`;
}

/** Bars narrower than this have no room for the number of their point. */
const NUMBERED = 26;

function pointOf(
  { placed }: Bar,
  number: number | undefined,
  { points, span, width, sizes }: Scene,
): TemplateResult | typeof nothing {
  const point = points.get(placed.op.id);
  if (!point) return nothing;
  const x = scaleLinear([span.fromMs, span.toMs], [0, width])(point.timeMs);
  return svg`<g class="point" transform="translate(${x} ${sizes.bar - 1})"><circle r="3.4"></circle>${
    number === undefined ? nothing : svg`<text x="5" y="4">${number}</text>`
  }</g>`;
}

function clump(
  { x, width, count, unsuccessful, fromMs, toMs }: Clump,
  sizes: Sizes,
  past: number,
  t: PanelStrings,
): TemplateResult {
  const text = t.history.clump(count, unsuccessful);
  const room = Math.min(width, x + width);
  const hasMark = unsuccessful > 0 && room >= MARK;
  return svg`<g class="clump ${unsuccessful > 0 ? 'has-unsuccessful' : ''} ${x > past ? 'future' : ''}" data-from=${fromMs} data-to=${toMs}>
    <title>${text}</title>
    <rect x=${x} y="2" width=${width} height=${sizes.bar - 4} rx="2"></rect>
    ${width > 30 ? svg`<text x=${Math.max(0, x) + 4} y=${baseline(sizes)}>${shorten(`${count} ×`, room - 4 - (hasMark ? MARK : 0))}</text>` : nothing}
    ${hasMark ? svg`<text class="mark" x=${x + width - 10} y=${baseline(sizes)}>✕</text>` : nothing}
  </g>`;
}

/** Ticks closer than this many pixels are drawn as one. */
const TICKS_APART = 3;
const byTime = bisector<Tick, number>(({ timeMs }) => timeMs);

function ticksOf({ ticks, span, width }: Scene, client: string, t: PanelStrings): TemplateResult[] {
  const x = scaleLinear([span.fromMs, span.toMs], [0, width]);
  const mine = ticks.get(client) ?? [];
  const drawn: TemplateResult[] = [];
  let last = Number.NEGATIVE_INFINITY;
  for (let i = byTime.left(mine, span.fromMs); i < mine.length; i++) {
    const { timeMs, kind } = mine[i] as Tick;
    if (timeMs > span.toMs) break;
    const at = x(timeMs);
    if (at - last < TICKS_APART) continue;
    last = at;
    drawn.push(
      svg`<path class="tick-mark ${kind}" d=${kind === 'resent' ? 'M0 -3V4' : 'M-3 -3H3L0 2z'} transform="translate(${at} 0)"><title>${t.history.tick[kind]}</title></path>`,
    );
  }
  return drawn;
}

export function outcomeOf({ outcome }: OperationView): NonNullable<OperationView['outcome']> | 'pending' {
  return outcome ?? 'pending';
}

export function wordsOf(op: OperationView, t: PanelStrings): string {
  const kind = t.history.kind[op.kind];
  const mode = op.mode && op.mode !== 'readIndex' ? ` (${t.history.mode[op.mode]})` : '';
  return op.kind === 'sync' ? kind : `${kind}${mode} ${brief(op, t.isLabel(op.key, op.value))}`;
}

/** The path through the visible linearization points, in order. `null` if there are too many to be legible. */
export function orderPath(scene: Scene): string | null {
  if (scene.points.size === 0) return null;
  const starts = tops(scene.lanes, scene.sizes);
  const x = scaleLinear([scene.span.fromMs, scene.span.toMs], [0, scene.width]);
  const seen: { key: string | null; number: number; x: number; y: number }[] = [];
  for (const { all, rows } of scene.lanes) {
    if (rows.length === 0) continue;
    const from = Math.max(0, byEnd.left(all, scene.span.fromMs) - 1);
    for (let i = from; i < all.length; i++) {
      const { op, lane, row } = all[i] as Placed;
      if (op.calledMs > scene.span.toMs) break;
      const point = scene.points.get(op.id);
      if (!point) continue;
      if (seen.length >= MAX_PATH) return null;
      seen.push({
        ...point,
        x: x(point.timeMs),
        y: (starts[lane] as number) + row * scene.sizes.row + scene.sizes.bar - 1,
      });
    }
  }
  const path = line<(typeof seen)[number]>(
    (stop) => stop.x,
    (stop) => stop.y,
  );
  return groups(seen, ({ key }) => key)
    .map(([, stops]) => path(sort(stops, ({ number }) => number)))
    .join('');
}

const MAX_PATH = 60;
