// Lays out and draws one step, apart from what moves between steps.

import { isJoint } from '../../model/cluster/configurations.js';
import { isQuorum } from '../../model/cluster/majority.js';
import { reveals } from '../../model/figure/highlight.js';
import { endOf } from '../../model/figure/story.js';
import type { Mark } from '../../ui/graphics/marks.js';
import { drawBelow } from './below.js';
import { type Column, columnsAt, type Logs, readSlots } from './columns.js';
import { GAP, linesOf, pairOf } from './entry-text.js';
import type { Facts, RowsScene, ServerFacts } from './facts.js';
import { type LegendKey, WALL_PAINT } from './legend.js';
import { unique } from './lists.js';
import { notesOf } from './notes.js';
import { Pen, SMALL } from './pen.js';
import { ASIDE_GAP, LINE, type Plan, planRows, type RowsSize, regroup, WALL } from './plan.js';
import { drawAbsent, drawRow, drawShape, voterColumns } from './row.js';
import { type Sample, sampleOf, surveyOf } from './survey.js';
import { wordsOf } from './words.js';

export interface Step {
  scene: RowsScene;
  plan: Plan;
  facts: Facts;
  logs: Logs;
  columns: Column[];
  /** The lines of all entries, from which a shortened one must differ. */
  texts: string[];
  pitch: number;
  wallPx: number;
  /** The middle of a server's row. */
  yOf(id: number): number;
  /** The marks that have been drawn, for the legend. */
  used: Set<LegendKey>;
}

export interface DrawnStep extends Step {
  /** The header, the walls, and the lines below the rows. */
  back: Mark[];
  /** `marks` are around y = 0, and `shape` is around the origin. A server that has not joined has no facts. */
  rows: { id: number; y: number; server: ServerFacts | undefined; marks: Mark[]; shape: Mark[] }[];
}

/** `survey` is that of the author's story. A scene with a reader's moves has another story, or none. */
export function drawStep(scene: RowsScene, size: RowsSize, survey = surveyOf(scene), hasLeft = false): DrawnStep {
  const facts = sampleOf(scene, !scene.isPlaying);
  const isInStory = !hasLeft && scene.story !== null && facts.step <= endOf(scene.story).step;
  const planned = survey.length > 0 ? planOf(scene, survey, size) : undefined;
  const plan =
    planned && isInStory && hasRoomFor(planned, facts)
      ? planned
      : planRows(
          scene,
          [...survey, facts],
          { ...size, height: size.height ?? planned?.height },
          planned?.below.lanes || undefined,
        );
  const orders = planned?.orders ?? plan.orders;
  const before = (hasLeft ? orders.at(-1) : orders.findLast(({ step }) => step <= facts.step)) ?? orders[0];
  const order = regroup(unique([...(before?.order ?? []), ...plan.ids]), facts.sides);
  const sides = facts.sides.toSorted(([a = 0], [b = 0]) => order.indexOf(a) - order.indexOf(b));
  const wallPx = WALL * Math.min(1, plan.walls / Math.max(1, sides.length - 1));
  const pitch = (plan.bottom - plan.top - (sides.length - 1) * wallPx) / order.length;
  const yOf = (id: number) => {
    const side = sides.findIndex((one) => one.includes(id));
    return Math.round(plan.top + (order.indexOf(id) + 0.5) * pitch + (side < 0 ? sides.length - 1 : side) * wallPx);
  };
  const logs = readSlots(scene);
  const columns = columnsAt(plan, facts, logs, scene.opened?.index);
  const lines = [...plan.entries, ...facts.entries].map((entry) => linesOf(entry, plan));
  const texts = unique(lines.flatMap((own) => [...own, own.join(' ')]));
  const step: Step = { scene, plan, facts, logs, columns, texts, pitch, wallPx, yOf, used: new Set() };

  const back = new Pen(plan);
  if (sides.length > 1) drawSides(back, step, sides);
  drawHeader(back, step);
  drawBelow(back, plan, facts);
  const rows = plan.ids.map((id) => {
    const server = facts.servers.find((one) => one.id === id);
    const [pen, shape] = [new Pen(plan), new Pen(plan)];
    if (server) {
      drawRow(pen, step, server);
      drawShape(shape, plan, server);
    } else drawAbsent(pen, plan, id);
    return { id, y: yOf(id), server, marks: pen.marks, shape: shape.marks };
  });
  return { ...step, back: back.marks, rows };
}

/** The last two, because a figure also asks for the height that it would need. */
const plans = new WeakMap<Sample[], { inputs: unknown[]; plan: Plan }[]>();

export function planOf(scene: RowsScene, survey: Sample[], size: RowsSize): Plan {
  const { width, height, palette, measure, isPicture } = size;
  const inputs = [width, height, palette, measure, isPicture, scene.moves?.changesMembership];
  const known = plans.get(survey) ?? [];
  const found = known.find((other) => other.inputs.every((one, i) => one === inputs[i]));
  if (found) return found.plan;
  const plan = planRows(scene, survey, size);
  plans.set(survey, [...known.slice(-1), { inputs, plan }]);
  return plan;
}

/** A survey does not read every step, so it can miss something that the drawing must not. */
function hasRoomFor(plan: Plan, { servers, sides, entries, configuration, clients }: Sample): boolean {
  const hasKey = (entry: Sample['entries'][number]) => [undefined, plan.keys[0]].includes(pairOf(entry)?.[0]);
  return (
    servers.every(({ id, lastIndex }) => plan.ids.includes(id) && (plan.hasLog || lastIndex === 0)) &&
    (sides.length < 2 || plan.walls > 0) &&
    (clients.length === 0 || plan.below.lanes > 0) &&
    (!isJoint(configuration) || plan.hasVoters) &&
    (plan.form !== 'value' || entries.every(hasKey))
  );
}

/** A wall between the sides of a partition. A side is shaded if none of its servers could find a quorum there without a restart. */
function drawSides(pen: Pen, { plan, facts, pitch, wallPx, yOf, used }: Step, sides: number[][]): void {
  const { width, t } = plan;
  const isMinority = sides.map((side) => {
    const has = (id: number) =>
      side.includes(id) && facts.servers.some((one) => one.id === id && one.look !== 'crashed');
    return !facts.servers.some(({ id, configuration }) => has(id) && isQuorum(configuration, has, facts.needsMajority));
  });
  for (const [i, side] of sides.entries()) {
    const top = Math.round(Math.min(...side.map(yOf)) - pitch / 2);
    if (isMinority[i]) pen.box(0, top, width, side.length * pitch, 10, { fill: 'muted', fillOpacity: 0.08 });
    if (i === 0) continue;
    const y = top - wallPx / 2;
    if (wallPx < WALL) {
      pen.path(`M4 ${Math.round(y)}h${width - 8}`, WALL_PAINT);
      used.add('wall');
      continue;
    }
    const arrows = (isMinority[i - 1] ? '↑' : '') + (isMinority[i] ? '↓' : '');
    const notePx = pen.text(arrows && `${wordsOf(t).noMajority} ${arrows}`, width - 3, y, { anchor: 'end' });
    const half = Math.round(pen.text(t.cluster.wall, width / 2, y, { fill: 'danger', anchor: 'middle' }) / 2) + 6;
    const rest = width / 2 - half - 4;
    const d = `M${width / 2 - half} ${y}h${-rest}M${width / 2 + half} ${y}h${Math.max(0, Math.floor(rest - notePx))}`;
    pen.path(d, WALL_PAINT);
  }
}

function drawHeader(pen: Pen, step: Step): void {
  const { plan, facts, logs, columns } = step;
  const { logX, logPx, measure } = plan;
  const words = wordsOf(plan.t);
  const y = plan.top - 10;
  for (const { first, last, x, px } of columns) {
    const isBold = [...(logs.slots.get(first)?.values() ?? [])].some(({ isHighlighted }) => isHighlighted);
    const text = first === last ? `${first}` : `${first}–${last}`;
    pen.text(text, x + (px - GAP) / 2, y, { anchor: 'middle', isBold, fill: isBold ? 'accent' : 'muted' });
  }
  const title = plan.form === 'value' ? words.logOf(plan.keys.join()) : words.log;
  if (measure(title, SMALL) > logX - 8) pen.text(title, plan.whoX, y - LINE);
  else if (plan.hasLog) pen.text(title, logX - 8, y, { anchor: 'end' });
  const hasState = facts.servers.some((server) => notesOf(server, facts, plan).some(({ isState }) => isState));
  if (plan.asidePx > 0 && hasState) pen.text(words.applied, logX + logPx + ASIDE_GAP, y);
  const fill = reveals(facts.highlight, 'configuration') ? 'accent' : 'muted';
  for (const { of, x } of voterColumns(step)) pen.text(words.sets[of], x, y, { anchor: 'middle', fill });
}
