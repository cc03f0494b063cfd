// Fits the columns of the logs into their room. It is pure arithmetic: columns.ts supplies the priorities and widths.
//
// Indexes give way in the order of their priority, and among equals the oldest goes first. A change of members waits for every
// wider column that nothing asks for. Until the columns fit:
//
// 1. One more index is folded, so that it shows only its term.
// 2. Folded neighbours that look the same in every row are merged into one column.
// 3. Once all but one are folded, one more index is omitted.

import { most, range, sum } from '../lists.js';

export interface Column {
  first: number;
  last: number;
  /** `folded`: it shows only the term, which all its entries in one row share. `omitted`: it shows not even that. */
  kind: 'whole' | 'folded' | 'omitted';
  x: number;
  px: number;
}

/** What keeps an index whole. The lowest priority folds first. */
export const PRIORITY = {
  /** It has only no-ops, entries without text, or snapshots. */
  none: 0,
  command: 1,
  /** An entry conflicts with the newest log, or was overwritten. */
  conflict: 2,
  /** The last command of the longest log. */
  newest: 3,
  /** The caption names its command, or a committed entry was overwritten. */
  named: 4,
  highlighted: 5,
  opened: 6,
};

/** One index, across all logs. */
export interface IndexNeeds {
  index: number;
  priority: number;
  wholePx: number;
  foldedPx: number;
  /** The width at which an overwritten command is whole too, or 0. */
  sharedPx: number;
  /** Neighbours with equal keys can be merged. */
  mergeKey: string;
  /** No log has an entry here any more. */
  isCompacted: boolean;
  changesMembers: boolean;
  /** Some server keeps the entries of its snapshot from here on. It is never omitted, since that snapshot's box ends at it. */
  isFirstKept: boolean;
}

export interface FoldInput {
  /** In ascending order. An index that is missing here is omitted. */
  indexes: IndexNeeds[];
  x: number;
  roomPx: number;
  /** The last index of each log. */
  logEnds: number[];
  /** The last index in each snapshot's box, and the width that the box keeps for its title. */
  snapshots: { last: number; px: number }[];
  /** Compacted indexes up to this one always fold, because the plan never saw their entries. */
  unplannedEnd: number;
  /** The width that the heading of several indexes needs. */
  rangePx(first: number, last: number): number;
  /** The width that an omitted column needs to say where a log ends. */
  logEndPx(index: number): number;
}

/** One attempt to fit. `folded` and `omitted` count indexes in the order in which they give way. */
interface Folding {
  folded: number;
  omitted: number;
  /** The fewest neighbours that are merged. */
  minMerged: number;
}

type Span = Omit<Column, 'x'>;

/** A log of up to this many indexes is seen entry by entry, if it can be. */
const SHORT_LOG = 14;
const MERGE = { never: Infinity, triples: 3, pairs: 2 };
/** Even the longest command leaves room for this many folded columns of this width, or takes half of the room. */
const RESERVED = { columns: 3, px: 20 };
/** What a merged column needs for its "…". */
const ELLIPSIS_PX = 16;
/** The most that a whole column gains from the room that folding has freed. */
const MAX_GAIN_PX = 12;

export function foldColumns(given: FoldInput): Column[] {
  const input = { ...given, indexes: withLimitedWidths(given) };
  const queue = queueOf(input.indexes);
  const ranks = new Map(queue.map(({ index }, rank) => [index, rank]));
  let spans: Span[] = [];
  for (const folding of foldingsOf(queue)) {
    spans = withRoomForSnapshot(arrange(input, ranks, folding), input);
    if (widthOf(spans) <= input.roomPx) break;
  }
  const widened = withSpareRoom(withRoomForOverwritten(spans, input), input);
  return widened.map((span, i) => ({ ...span, x: input.x + widthOf(widened.slice(0, i)) }));
}

export const widthOf = (columns: Span[]): number => sum(columns.map(({ px }) => px));

function withLimitedWidths({ indexes, roomPx }: FoldInput): IndexNeeds[] {
  const maxPx = Math.max(roomPx / 2, roomPx - RESERVED.px * Math.min(RESERVED.columns, indexes.length - 1));
  return indexes.map((needs) => ({ ...needs, wholePx: Math.min(needs.wholePx, maxPx) }));
}

/** The indexes in the order in which they give way. */
function queueOf(indexes: IndexNeeds[]): IndexNeeds[] {
  const queue = indexes.toSorted((a, b) => a.priority - b.priority || a.index - b.index);
  for (const change of queue.filter(({ changesMembers }) => changesMembers)) {
    const lastWider = queue.findLastIndex(
      ({ priority, wholePx, changesMembers }) =>
        !changesMembers && priority < PRIORITY.named && wholePx > change.wholePx,
    );
    const own = queue.indexOf(change);
    if (own < lastWider) queue.splice(lastWider, 0, ...queue.splice(own, 1));
  }
  return queue;
}

/** The attempts, from the one that shows most to the one that shows least. */
function* foldingsOf(queue: IndexNeeds[]): Generator<Folding> {
  const count = queue.length;
  const isShort = count <= SHORT_LOG;
  const ordinary = queue.filter(({ priority }) => priority <= PRIORITY.command).length;
  // A short log gives up its last whole command to show every term, unless that command is asked for.
  const keepsOneWhole = !isShort || most(queue.map(({ priority }) => priority)) >= PRIORITY.named;
  for (const folded of range(0, keepsOneWhole ? count - 1 : count)) {
    if (isShort) yield { folded, omitted: 0, minMerged: MERGE.never };
    yield { folded, omitted: 0, minMerged: MERGE.triples };
    if (folded >= ordinary) yield { folded, omitted: 0, minMerged: MERGE.pairs };
  }
  for (const omitted of range(1, count - 1)) yield { folded: count - 1, omitted, minMerged: MERGE.pairs };
}

/** The columns of one attempt. They cover every index from 1 to the last. */
function arrange(input: FoldInput, ranks: Map<number, number>, { folded, omitted, minMerged }: Folding): Span[] {
  const rankOf = (index: number) => ranks.get(index) ?? 0;
  const kept = new Map(
    input.indexes.flatMap((one) => (rankOf(one.index) < omitted && !one.isFirstKept ? [] : [[one.index, one]])),
  );
  const spans: Span[] = [];
  const nextIndex = () => (spans.at(-1)?.last ?? 0) + 1;
  const omitThrough = (last: number) => {
    if (nextIndex() <= last) spans.push(omittedSpan(input, nextIndex(), last));
  };
  for (const { index: first, mergeKey, isCompacted, wholePx, foldedPx } of kept.values()) {
    if (first < nextIndex()) continue;
    omitThrough(first - 1);
    const isFolded = (index: number) => rankOf(index) < folded || (isCompacted && index <= input.unplannedEnd);
    let count = 0;
    while (kept.get(first + count)?.mergeKey === mergeKey && isFolded(first + count)) count++;
    if (count >= (isCompacted ? MERGE.pairs : minMerged)) {
      const last = first + count - 1;
      spans.push({ first, last, kind: 'folded', px: Math.max(foldedPx + ELLIPSIS_PX, input.rangePx(first, last)) });
    } else if (count > 0) spans.push({ first, last: first, kind: 'folded', px: foldedPx });
    else spans.push({ first, last: first, kind: 'whole', px: wholePx });
  }
  omitThrough(input.indexes.at(-1)?.index ?? 0);
  return spans;
}

function omittedSpan({ logEnds, rangePx, logEndPx }: FoldInput, first: number, last: number): Span {
  const hasLogEnd = logEnds.some((end) => first <= end && end < last);
  const px = Math.ceil(Math.max(rangePx(first, last), hasLogEnd ? logEndPx(last) : 0));
  return { first, last, kind: 'omitted', px };
}

function withRoomForSnapshot(spans: Span[], { snapshots }: FoldInput): Span[] {
  const missingPx = most([
    0,
    ...snapshots.map(({ last, px }) => px - widthOf(spans.filter(({ first }) => first <= last))),
  ]);
  return spans.map((span, i) => (i === 0 ? { ...span, px: span.px + missingPx } : span));
}

/** An overwritten command that nothing asks for takes only room that is left, from left to right. */
function withRoomForOverwritten(spans: Span[], { indexes, roomPx }: FoldInput): Span[] {
  let sparePx = roomPx - widthOf(spans);
  return spans.map((span) => {
    if (span.kind !== 'whole') return span;
    const sharedPx = indexes.find(({ index }) => index === span.first)?.sharedPx ?? 0;
    const gainPx = Math.max(0, Math.min(sharedPx - span.px, sparePx));
    sparePx -= gainPx;
    return { ...span, px: span.px + gainPx };
  });
}

/** After folding, the whole columns share the room that is left. If even the last attempt was too wide, they shrink. */
function withSpareRoom(spans: Span[], { roomPx }: FoldInput): Span[] {
  const whole = spans.filter(({ kind }) => kind === 'whole').length;
  if (whole === spans.length) return spans;
  const gainPx = Math.min(MAX_GAIN_PX, Math.floor((roomPx - widthOf(spans)) / whole));
  return spans.map((span) => (span.kind === 'whole' ? { ...span, px: span.px + gainPx } : span));
}
