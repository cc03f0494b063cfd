// Reads the logs at one step, and folds the columns that have no room.

import type { Run } from '../../engine/run.js';
import { newestServer } from '../../model/cluster/newest.js';
import { hasEntry, targetsOf } from '../../model/figure/highlight.js';
import type { FrameServer } from '../../model/index.js';
import { type Cell, cellsOf, type Reference } from '../../model/logs/log-cells.js';
import { LogHistory } from '../../ui/logs/log-history.js';
import { readLogs } from '../../ui/logs/read.js';
import { contextAt, isNamedIn, labelsInPost } from '../../ui/logs/step-context.js';
import { type EntryText, foldedPx, GAP, oneLinePx, wholePx } from './entry-text.js';
import type { Facts, RowsScene } from './facts.js';
import { most, range, sum, unique } from './lists.js';
import { SMALL } from './pen.js';
import type { Plan } from './plan.js';
import { RECENT_ENTRIES } from './survey.js';
import { wordsOf } from './words.js';

/** One index of one server's log. */
export interface Slot {
  cell: Cell;
  entry: EntryText | undefined;
  /** The entry that was overwritten here. */
  struck: EntryText | undefined;
  isHighlighted: boolean;
  /** The caption has its command. */
  isNamed: boolean;
}

export interface Logs {
  /** By index, in ascending order, and by server. Of a long log, only some indexes are read. */
  slots: Map<number, Map<number, Slot>>;
  reference: Reference;
  /** Given logs are filled where every future leader has them. */
  showsSafe: boolean;
}

export interface Column {
  first: number;
  last: number;
  /** `folded`: only the term, which all its entries in one row share. `omitted`: not even that. */
  kind: 'whole' | 'folded' | 'omitted';
  x: number;
  px: number;
}

const histories = new WeakMap<Run, { of: unknown; history: LogHistory }>();

/** Reads the latest entries, the highlighted and the opened ones, and the end of each log. */
export function readSlots({ run, story, highlight, t, opened }: RowsScene): Logs {
  const { header, servers } = run.frame();
  const context = contextAt(story, header, highlight, t);
  const { given, caption } = context;
  const known = histories.get(run);
  const history = known && known.of === given ? known.history : new LogHistory(run, given?.events);
  histories.set(run, { of: given, history });
  history.update();
  const ends = servers.map(({ lastIndex }) => lastIndex);
  const end = most(ends);
  const cutEnd = Math.min(end + RECENT_ENTRIES, most(history.truncations.map(({ data }) => data.last)));
  const last = Math.max(1, end, cutEnd);
  const meant = targetsOf(highlight, 'entries').flatMap((one) => range(one.first, Math.min(one.last, one.first + 31)));
  const indexes = unique([...range(end - RECENT_ENTRIES + 1, last), ...ends, ...meant, opened?.index ?? 0])
    .filter((index) => index >= 1 && index <= last)
    .sort((a, b) => a - b);
  const source = { ...context, run, history, reference: newestServer(servers) as FrameServer };
  const logs: Logs = { slots: new Map(), reference: { id: 1, look: 'follower' }, showsSafe: false };
  for (const first of indexes.filter((index, i) => indexes[i - 1] !== index - 1)) {
    let count = 1;
    while (indexes.includes(first + count)) count++;
    const { rows, reference, safeIndex } = readLogs(source, { first, count });
    Object.assign(logs, { reference, showsSafe: safeIndex !== undefined });
    for (const index of range(first, first + count - 1)) {
      const slots = rows.map((row): [number, Slot] => {
        const cell = cellsOf(row, reference, { first: index, count: 1 })[0] as Cell;
        const own = cell.kind === 'entry' ? cell.entry : undefined;
        const entry = own && { ...own, text: labelsInPost(own, row.labels.get(index), given)[0] ?? '' };
        const lost = cell.overwritten;
        const struck = lost && { ...lost.entry, text: labelsInPost(lost.entry, lost.labels, given)[0] ?? '' };
        const isHighlighted = hasEntry(highlight, row.id, index, index);
        const isNamed = [own, struck].some((one) => one && isNamedIn(caption, one));
        return [row.id, { cell, entry, struck, isHighlighted, isNamed }];
      });
      if (index <= end || slots.some(([, { struck }]) => struck)) logs.slots.set(index, new Map(slots));
    }
  }
  return logs;
}

const SHORT_LOG = 14;

/** What keeps a column whole. The lowest folds first. */
const WORTH = { none: 0, command: 1, unusual: 2, newest: 3, named: 4, highlighted: 5, opened: 6 };

/** Folds the least wanted columns until the logs fit, merges like neighbours, and at last omits them. */
export function columnsAt(plan: Plan, { servers }: Facts, { slots }: Logs, opened?: number): Column[] {
  const { measure, logPx } = plan;
  const end = most(servers.map(({ lastIndex }) => lastIndex));
  const indexes = [...slots].map(([index, byServer]) => {
    const own = [...byServer.values()];
    const entries = own.flatMap(({ entry, struck }) => [entry ?? [], struck ?? []].flat());
    const folded = foldedPx({ index, term: most(entries.map(({ term }) => term)) }, plan);
    const shared = own.some(({ struck }) => struck) ? most(entries.map((entry) => oneLinePx(entry, plan))) : 0;
    const isMeant = index === opened || own.some((slot) => slot.isNamed || slot.isHighlighted || isLoss(slot));
    const whole = most([
      folded,
      isMeant ? shared : 0,
      plan.columns.get(index) ?? 0,
      ...entries.map((entry) => wholePx(entry, plan)),
    ]);
    const worth = index === opened ? WORTH.opened : worthOf(own, index === end);
    return { index, folded, whole, shared, worth, look: own.map(lookOf).join(), isCompacted: entries.length === 0 };
  });
  const queue = indexes.toSorted((a, b) => a.worth - b.worth || a.index - b.index);
  const rank = new Map(queue.map(({ index }, i) => [index, i]));
  const rangePx = (first: number, last: number) => Math.ceil(measure(`${first}–${last}`, SMALL, true)) + GAP + 2;
  const snapshots = servers.flatMap(({ lastIncludedIndex }) => lastIncludedIndex || []);
  // Entries that were compacted before the plan saw them have no columns to keep.
  const unplanned = most(
    indexes.map(({ index, isCompacted }) => (isCompacted && !plan.columns.has(index) ? index : 0)),
  );

  function arrange(folded: number, minRun: number, omitted = 0): Column[] {
    const columns: Column[] = [];
    const omitUpTo = (last: number) => {
      const first = (columns.at(-1)?.last ?? 0) + 1;
      const endsHere = servers.some(({ lastIndex }) => first <= lastIndex && lastIndex < last);
      const px = Math.max(rangePx(first, last), endsHere ? measure(wordsOf(plan.t).endsAt(last), SMALL) + 9 : 0);
      if (first <= last) columns.push({ first, last, kind: 'omitted', x: 0, px: Math.ceil(px) });
    };
    const kept = indexes.filter(({ index }) => Number(rank.get(index)) >= omitted);
    for (const [i, { index, look, whole, folded: px, isCompacted }] of kept.entries()) {
      if (index <= (columns.at(-1)?.last ?? 0)) continue;
      omitUpTo(index - 1);
      const isFolded = (at: number) => (isCompacted && at <= unplanned) || Number(rank.get(at)) < folded;
      let count = 0;
      while (kept[i + count]?.index === index + count && kept[i + count]?.look === look && isFolded(index + count))
        count++;
      const last = count >= (isCompacted ? 2 : minRun) ? index + count - 1 : index;
      const width = count === 0 ? whole : last > index ? Math.max(px + 16, rangePx(index, last)) : px;
      columns.push({ first: index, last, kind: count === 0 ? 'whole' : 'folded', x: 0, px: width });
    }
    omitUpTo(indexes.at(-1)?.index ?? 0);
    // The shortest snapshot keeps room for its name.
    const covered = columns.filter(({ first }) => first <= Math.min(...snapshots));
    if (columns[0] && snapshots.length > 0) columns[0].px += Math.max(0, 62 - widthOf(covered));
    return columns;
  }

  function* choices(): Generator<Column[]> {
    const all = queue.length;
    const spare = queue.filter(({ worth }) => worth <= WORTH.command).length;
    // Without a command to show, a short log is better seen entry by entry.
    const keepsOne = Number(queue.at(-1)?.worth) >= WORTH.named || all > SHORT_LOG;
    for (const folded of range(0, keepsOne ? all - 1 : all)) {
      yield arrange(folded, all > SHORT_LOG ? 3 : Infinity);
      yield arrange(folded, 3);
      if (folded >= spare) yield arrange(folded, 2);
    }
    for (const omitted of range(1, all - 1)) yield arrange(all - 1, 2, omitted);
  }

  // Even the longest command leaves room for some terms.
  for (const one of indexes)
    one.whole = Math.min(one.whole, Math.max(logPx / 2, logPx - 20 * Math.min(3, slots.size - 1)));
  let columns: Column[] = [];
  for (columns of choices()) if (widthOf(columns) <= logPx) break;
  const whole = columns.filter(({ kind }) => kind === 'whole');
  // Any other overwritten command takes only room that is left.
  for (const column of whole) {
    const wanted = Number(indexes.find(({ index }) => index === column.first)?.shared) - column.px;
    column.px += Math.max(0, Math.min(wanted, logPx - widthOf(columns)));
  }
  const slack = Math.floor((logPx - widthOf(columns)) / whole.length);
  if (whole.length < columns.length) for (const column of whole) column.px += Math.min(12, slack);
  return columns.map((column, i) => ({ ...column, x: plan.logX + widthOf(columns.slice(0, i)) }));
}

export const widthOf = (columns: Column[]): number => sum(columns.map(({ px }) => px));

/** A committed entry was overwritten here. */
const isLoss = ({ cell }: Slot): boolean => (cell.overwritten?.was ?? 'uncommitted') !== 'uncommitted';

function worthOf(slots: Slot[], isNewest: boolean): number {
  if (slots.some(({ isHighlighted }) => isHighlighted)) return WORTH.highlighted;
  if (slots.some((slot) => slot.isNamed || isLoss(slot))) return WORTH.named;
  const hasCommand = slots.some(({ entry }) => entry?.text && entry.kind !== 'noop');
  if (isNewest && hasCommand) return WORTH.newest;
  if (slots.some(({ cell, struck }) => struck || (cell.kind === 'entry' && cell.conflict))) return WORTH.unusual;
  return hasCommand ? WORTH.command : WORTH.none;
}

/** Equal for cells that can be drawn as one. */
function lookOf({ cell, struck, isHighlighted }: Slot): string {
  const own = cell.kind === 'entry' ? [cell.entry.term, cell.committed, cell.known, !cell.conflict] : cell.kind;
  return `${own} ${struck?.term} ${cell.overwritten?.was} ${isHighlighted}`;
}
