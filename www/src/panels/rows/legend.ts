// The legend: the marks that are in view on the left, and the messages in flight on the right.

import { reveals } from '../../model/figure/highlight.js';
import { clientsShown } from './below.js';
import { groupsOf, sum } from './lists.js';
import { drawCell } from './log.js';
import { type Paint, type Pen, SMALL } from './pen.js';
import { LEGEND, LEGEND_LINE } from './plan.js';
import { drawPacket, type Traffic } from './rails.js';
import type { Step } from './step.js';
import { wordsOf } from './words.js';

/** In the order in which they get room. */
const KEYS = [
  'term',
  'wall',
  'acknowledged',
  'wasCommitted',
  'destroyed',
  'uncommitted',
  'conflict',
  'pending',
  'needed',
  'committed',
  'commit',
  'folded',
  'timer',
] as const;
export type LegendKey = (typeof KEYS)[number];
/** These stand first, so that they stay in place while the others come and go. */
const STEADY: LegendKey[] = ['term', 'committed', 'commit'];

type Item = [text: string, sample: (x: number, y: number) => void];

const SAMPLE = 19;

/** Returns its number of lines. Only a picture has more than one. */
export function drawLegend(pen: Pen, step: Step, traffic: Traffic): number {
  const { plan, used, facts } = step;
  const { width, measure, isNarrow, isPicture } = plan;
  const gap = isNarrow ? 7 : 14;
  const pxOf = ([text]: Item) => SAMPLE + Math.ceil(measure(text, SMALL)) + gap;
  const marks = markItems(pen, step);
  const hasTimer = facts.servers.some(({ look }) => !['leader', 'crashed', 'paused'].includes(look));
  const rank = (key: LegendKey) => (key === 'commit' && reveals(facts.highlight, key) ? 0.5 : KEYS.indexOf(key));
  const keys = KEYS.filter((key) => used.has(key) || (key === 'timer' && hasTimer)).sort((a, b) => rank(a) - rank(b));
  const shown = clientsShown(plan, facts);
  const hidden = facts.clientNames.filter((name) => !shown.includes(name)).length;
  const more: Item[] = hidden > 0 ? [[wordsOf(plan.t).moreClients(hidden), (x, y) => pen.text('…', x + 2, y)]] : [];

  const fitting = (items: Item[], px: number) =>
    items.filter((_, i) => isPicture || sum(items.slice(0, i + 1).map(pxOf)) <= px);
  const room = width + gap - 4 - sum(more.map(pxOf));
  // Between captions, the messages have a fixed part of the line.
  const reserved = 112 + gap;
  const right = fitting(trafficItems(pen, step, traffic), traffic.isAtRest ? room - pxOf(marks.term) : reserved);
  const wanted = keys.map((key) => marks[key]);
  const kept = fitting(wanted, room - (traffic.isAtRest ? sum(right.map(pxOf)) : reserved));
  const left = [...new Set([...STEADY.map((key) => marks[key]), ...kept])].filter((item) => kept.includes(item));

  let [x, line] = [2, 0];
  for (const item of [...more, ...left, ...right]) {
    if (item === right[0] && !isPicture) x = Math.max(x, width + gap - 2 - sum(right.map(pxOf)));
    if (x + pxOf(item) - gap > width) [x, line] = [2, line + 1];
    const y = plan.bottom + 4 + plan.below.height + LEGEND / 2 + 1 + line * LEGEND_LINE;
    item[1](x, y);
    pen.text(item[0], x + SAMPLE, y);
    x += pxOf(item);
  }
  return line + 1;
}

function markItems(pen: Pen, { plan: { t }, logs, scene, facts }: Step): Record<LegendKey, Item> {
  const words = wordsOf(t);
  const { key, postKey } = t.logs;
  const cell = (isCommitted: boolean, isConflict: boolean) => (x: number, y: number) =>
    drawCell(pen, { x, y: y - 6, width: 15, height: 12 }, 0, isCommitted, isConflict);
  const struck = (fill: 'muted' | 'danger') => (x: number, y: number) => pen.struck('ab', x + 7.5, y, fill);
  const bar = (stroke: 'ink' | 'accent') => (x: number, y: number) =>
    pen.path(`M${x + 12} ${y - 5}v10`, { stroke, strokeWidth: 2 });
  const term = (x: number, y: number) => {
    drawCell(pen, { x: x + 2, y: y - 7, width: 13, height: 14 }, 1, true, false);
    pen.text('1', x + 8.5, y, { anchor: 'middle', fill: 'ink' });
  };
  return {
    term: [postKey.term, term],
    wall: [t.cluster.wall, (x, y) => pen.path(`M${x} ${y}h15`, WALL_PAINT)],
    acknowledged: [key.wasAcknowledged, struck('danger')],
    wasCommitted: [key.wasCommitted, struck('danger')],
    destroyed: [words.destroyed, struck('danger')],
    uncommitted: [key.overwritten, struck('muted')],
    conflict: [key.conflict, cell(false, true)],
    pending: [scene.story?.given ? postKey.given : key.pending, cell(false, false)],
    needed: [words.needed, bar('ink')],
    committed: [logs.showsSafe ? words.safe : key.committed, cell(true, false)],
    commit: [postKey.commitShort, bar(reveals(facts.highlight, 'commit') ? 'accent' : 'ink')],
    folded: [words.folded, (x, y) => pen.text('…', x + 2, y)],
    timer: [words.timer, (x, y) => pen.arc(x + 9, y, 5, 0.75, { ...TIMER_PAINT, stroke: 'follower' })],
  };
}

export const WALL_PAINT: Paint = { stroke: 'danger', strokeWidth: 1.5, dash: [5, 5] };
export const TIMER_PAINT: Paint = { strokeWidth: 1.75, strokeOpacity: 0.5 };

function trafficItems(pen: Pen, { plan }: Step, { packets, hasLoss, hasVotes, isAtRest }: Traffic): Item[] {
  const words = wordsOf(plan.t);
  const loud = packets.filter(({ sign }) => sign).sort((a, b) => Number(b.isHighlighted) - Number(a.isHighlighted));
  const kinds = groupsOf(loud.length > 0 ? loud : packets, ({ name }) => name);
  const items = kinds.map(([packet]): Item => {
    const text = plan.isNarrow || kinds.length > 1 || !isAtRest ? packet.name : words.inFlight(packet.name);
    return [text, (x, y) => drawPacket(pen, { ...packet, isHighlighted: false }, x + 8, y)];
  });
  const arrow = (x: number, y: number) => {
    pen.path(`M${x} ${y}h8`, { stroke: 'candidate', strokeWidth: 1.5, strokeOpacity: 0.5 });
    pen.arrowhead(x + 15, y, { fill: 'candidate', fillOpacity: 0.5 });
  };
  if (hasLoss) items.unshift([words.lost, (x, y) => pen.cross(x + 9, y)]);
  return hasVotes ? [...items, [words.counted, arrow]] : items;
}
