// Draws one server's log, or its ballots in a story without entries.

import { quorumSize } from '../../model/cluster/majority.js';
import { reveals } from '../../model/figure/highlight.js';
import { abridged } from '../../ui/graphics/abridge.js';
import { hatchLines } from '../../ui/graphics/hatching.js';
import { type Column, type Slot, widthOf } from './columns.js';
import { type EntryText, fontOf, GAP, linesOf, pairOf, tabPx } from './entry-text.js';
import type { ServerFacts } from './facts.js';
import { range, unique } from './lists.js';
import { edgeOf, type Pen, SMALL, tintOf } from './pen.js';
import type { Step } from './step.js';
import { wordsOf } from './words.js';

export interface Area {
  x: number;
  y: number;
  width: number;
  height: number;
}

const DASH = [3, 4];

/** `y` is the middle of the log. */
export function drawLog(pen: Pen, step: Step, server: ServerFacts, y: number): void {
  const { plan, facts, logs, columns, scene, used } = step;
  const { logX, logPx, cellPx, measure } = plan;
  const { id, lastIndex, lastIncludedIndex } = server;
  const words = wordsOf(plan.t);
  const areaOf = (x: number, px: number): Area => ({ x, y: y - cellPx / 2, width: px - GAP, height: cellPx });
  const isDestroyed = server.look === 'crashed' && reveals(facts.highlight, 'destroyed');
  let end = logX;
  if (lastIncludedIndex > 0) {
    const covered = columns.filter(({ first }) => first <= lastIncludedIndex);
    // Omitted entries after the snapshot keep a part of their column.
    end += widthOf(covered) - (Number(covered.at(-1)?.last) > lastIncludedIndex ? 18 : 0);
    const area = areaOf(logX, end - logX);
    fill(pen, area, { fill: 'term-0' });
    const titles = [`${words.snapshot} 1–${lastIncludedIndex}`, words.snapshot, `≤ ${lastIncludedIndex}`];
    const title = titles.find((one) => measure(one, SMALL) <= area.width - 4) ?? '…';
    pen.text(title, logX + area.width / 2, y, { anchor: 'middle', fill: 'ink' });
    if (reveals(facts.highlight, 'snapshot')) outline(pen, area);
  }
  for (const column of columns) {
    const { first, last, kind, x, px } = column;
    const slot = logs.slots.get(last)?.get(id);
    if (kind === 'omitted' && Math.max(first, lastIncludedIndex + 1) <= Math.min(last, lastIndex)) {
      const area = areaOf(Math.max(x, end), x + px - Math.max(x, end));
      fill(pen, area, { stroke: 'line' });
      const text = lastIndex < last && area.x === x ? words.endsAt(lastIndex) : '…';
      pen.text(text, area.x + area.width / 2, y, { anchor: 'middle' });
      used.add('folded');
      end = x + px;
    } else if (kind !== 'omitted' && slot && (slot.entry || slot.struck)) {
      drawSlot(pen, step, slot, column, areaOf(x, px), isDestroyed);
      if (slot.isHighlighted || (scene.opened?.server === id && scene.opened.index === last))
        outline(pen, areaOf(x, px), slot.cell.kind === 'entry' && slot.cell.committed);
      end = x + px;
    }
    if (slot?.cell.marks.includes('commit')) {
      const isMeant = reveals(facts.highlight, 'commit');
      const paint = { stroke: isMeant ? 'accent' : 'ink', strokeWidth: isMeant ? 3 : 2 } as const;
      pen.path(`M${x + px - GAP / 2} ${y - cellPx / 2 + 1}v${cellPx - 2}`, paint);
      used.add('commit');
    }
  }
  if (end === logX) end += Math.ceil(pen.text(words.empty, logX, y));
  // A dotted line leads the eye to the columns on the right.
  const rest = logX + logPx - end - 10;
  if (!plan.isTiered && plan.asidePx + plan.setsPx > 0 && rest > 16)
    pen.path(`M${end + 6} ${y + 0.5}h${rest}`, { stroke: 'line-strong', strokeOpacity: 0.5, dash: [0.5, 4.5] });
}

const fill = (pen: Pen, { x, y, width, height }: Area, paint: Parameters<Pen['path']>[1], inset = 0): void =>
  pen.box(x + inset, y + inset, width - 2 * inset, height - 2 * inset, height < 16 ? 3 : 6, paint);

/** It covers the edge of a cell, and keeps its dashes. */
const outline = (pen: Pen, area: Area, isSolid = true): void =>
  fill(pen, area, { stroke: 'accent', strokeWidth: 2, dash: isSolid ? [] : DASH }, 0.5);

/** The box of an entry, with a tab of the width `tab` for its term. */
export function drawCell(pen: Pen, area: Area, term: number, isCommitted: boolean, isConflict: boolean, tab = 0): void {
  const { x, y, height } = area;
  const tabPath = `M${x + tab} ${y}h${6 - tab}a6 6 0 0 0 -6 6v${height - 12}a6 6 0 0 0 6 6h${tab - 6}z`;
  if (isCommitted) fill(pen, area, { fill: tintOf(term) });
  else if (tab === 0 && term > 0) fill(pen, area, { fill: tintOf(term), fillOpacity: 0.5 });
  if (isConflict) pen.path(hatchLines(area), { stroke: 'danger', strokeOpacity: tab > 0 ? 0.22 : 0.4 });
  if (tab > 0) pen.path(tabPath, isCommitted ? { fill: edgeOf(term), fillOpacity: 0.18 } : { fill: tintOf(term) });
  if (isConflict || !isCommitted)
    fill(pen, area, { stroke: isConflict ? 'danger' : 'line-strong', dash: isCommitted ? [] : DASH }, 0.5);
}

function drawSlot(pen: Pen, step: Step, slot: Slot, column: Column, area: Area, isDestroyed: boolean): void {
  const { plan, used, texts } = step;
  const { cell } = slot;
  const [entry, struck] = isDestroyed ? [undefined, slot.entry ?? slot.struck] : [slot.entry, slot.struck];
  const isMerged = column.first < column.last;
  const hasText = column.kind === 'whole' && Boolean(entry?.text || struck?.text) && area.width > 32;
  const tab = entry && (hasText || isMerged) ? tabPx(entry.term, plan) : 0;
  const [x, y, room] = [area.x + (area.width + tab) / 2, area.y + area.height / 2, area.width - tab - 4];
  const lift = area.height < 30 ? 5.75 : 6.5;
  const fits = (size: number) => (text: string) => plan.measure(text, size) <= room;
  /** Where two commands share a cell, a key is given up before its value. */
  const oneLine = (own: EntryText) => {
    const [line, value] = [linesOf(own, plan).join(' '), pairOf(own)?.[1]];
    const forms = value && plan.form !== 'value' ? [line, own.text, `… = ${value}`, `…=${value}`] : [line];
    return forms.find(fits(SMALL)) ?? abridged(line, fits(SMALL), texts);
  };

  if (entry && cell.kind === 'entry') {
    drawCell(pen, area, entry.term, cell.committed, cell.conflict !== null, tab);
    used.add('term').add(cell.conflict ? 'conflict' : cell.committed ? 'committed' : 'pending');
    const lower = struck ? y + lift : y;
    pen.text(String(entry.term), tab ? area.x + tab / 2 : x, tab ? y : lower, { anchor: 'middle', fill: 'ink' });
    if (isMerged) pen.text('…', x, lower, { anchor: 'middle' });
    else if (entry.text && !hasText && !struck)
      pen.path(`M${x - 3} ${y + area.height / 4 + 2}h.1m2.9 0h.1m2.9 0h.1`, { stroke: 'muted', strokeWidth: 1.4 });
    const lines = !hasText ? [] : struck ? ['', oneLine(entry)] : linesOf(entry, plan);
    for (const [i, line] of lines.entries()) {
      const isUpper = i < lines.length - 1;
      const size = isUpper || struck ? SMALL : fontOf(entry, lines.length, plan);
      const lineY = isUpper ? y - lift : y + i * lift;
      const fill = isUpper || entry.kind === 'noop' ? 'muted' : 'ink';
      pen.text(abridged(line, fits(size), texts), x, lineY, { anchor: 'middle', size, fill });
    }
  } else fill(pen, area, { stroke: 'line' }, 0.5);

  if (!struck) return;
  const was = isDestroyed ? 'destroyed' : (cell.overwritten?.was ?? 'uncommitted');
  const text = hasText && struck.text ? oneLine(struck) : String(struck.term);
  pen.struck(text, x, entry ? y - lift : y, was === 'uncommitted' ? 'muted' : 'danger');
  used.add(was === 'committed' ? 'wasCommitted' : was);
}

/** One box for each voter, and a bar after as many as it takes to win. */
export function drawBallots(pen: Pen, { plan, facts, used }: Step, server: ServerFacts, y: number): void {
  const { logX, logPx, initials, measure } = plan;
  const count = server.configuration.voters.length;
  const needed = quorumSize(count, facts.needsMajority);
  const px = Math.min(38, Math.floor((logPx - 6) / count));
  const height = Math.min(28, plan.cellPx);
  const { colour } = server.description;
  const votes = unique([...server.votes.filter((id) => id === server.id), ...server.votes]);
  for (const i of range(0, count - 1)) {
    const area = { x: logX + i * px + (i < needed ? 0 : 6), y: y - height / 2, width: px - GAP, height };
    const name = initials[Number(votes[i]) - 1];
    fill(pen, area, name ? { fill: colour, fillOpacity: 0.14 } : { stroke: 'line-strong', dash: [2, 3] }, 0.5);
    if (name && measure(name, SMALL, true) < area.width)
      pen.text(name, area.x + area.width / 2, y, { anchor: 'middle', isBold: true, fill: colour });
  }
  pen.path(`M${logX + needed * px + 1.5} ${y - height / 2}v${height}`, { stroke: 'ink', strokeWidth: 2 });
  used.add('needed');
}
