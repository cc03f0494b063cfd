import { expect, test } from 'vitest';
import { type FoldInput, foldColumns, type IndexNeeds, PRIORITY } from './fold.js';

/** Commands that need 60 px whole and 20 px folded. `changes` is by index. */
const logOf = (count: number, changes: Record<number, Partial<IndexNeeds>> = {}): IndexNeeds[] =>
  Array.from({ length: count }, (_, i) => ({
    index: i + 1,
    priority: PRIORITY.command,
    wholePx: 60,
    foldedPx: 20,
    sharedPx: 0,
    mergeKey: 'term 1',
    isCompacted: false,
    changesMembers: false,
    isFirstKept: false,
    ...changes[i + 1],
  }));

const fold = (indexes: IndexNeeds[], roomPx: number, rest: Partial<FoldInput> = {}) =>
  foldColumns({
    indexes,
    roomPx,
    x: 100,
    logEnds: [],
    snapshots: [],
    unplannedEnd: 0,
    rangePx: () => 30,
    logEndPx: () => 40,
    ...rest,
  });

const highlighted = { priority: PRIORITY.highlighted };
const unmergeable = (log: IndexNeeds[]) => log.map((one) => ({ ...one, mergeKey: `term ${one.index}` }));

// A whole column is written as 1, a folded one as (1), and an omitted one as [1].
test.for<[string, IndexNeeds[], number, string]>([
  ['an empty log has no columns', [], 100, ''],
  ['a log that fits stays whole', logOf(3), 180, '1 2 3'],
  ['the oldest index folds first', logOf(3), 179, '(1) 2 3'],
  ['a no-op folds before a command', logOf(3, { 2: { priority: PRIORITY.none } }), 179, '1 (2) 3'],
  ['a highlighted index folds last', logOf(3, { 1: highlighted }), 100, '1 (2) (3)'],
  ['three folded neighbours merge before a fourth folds', logOf(5), 160, '(1-3) 4 5'],
  ['neighbours that differ do not merge', unmergeable(logOf(5)), 160, '(1) (2) (3) (4) 5'],
  ['a short log shows every term before one command', unmergeable(logOf(5)), 100, '(1) (2) (3) (4) (5)'],
  ['terms are omitted to keep a highlighted command', unmergeable(logOf(6, { 6: highlighted })), 110, '[1-4] (5) 6'],
  ['a long log merges as soon as it can', logOf(15), 780, '(1-3) 4 5 6 7 8 9 10 11 12 13 14 15'],
  [
    'a change of members outlasts wider commands',
    logOf(3, { 1: { changesMembers: true, wholePx: 50 } }),
    130,
    '1 (2) 3',
  ],
  [
    'a change of members gives way to a highlight',
    logOf(2, { 1: { changesMembers: true, wholePx: 50 }, 2: highlighted }),
    100,
    '(1) 2',
  ],
  [
    'the first kept entry is never omitted',
    unmergeable(logOf(6, { 2: { isFirstKept: true }, 6: highlighted })),
    140,
    '[1] (2) [3-5] 6',
  ],
  ['indexes that were not read are omitted', logOf(9).slice(7), 500, '[1-7] 8 9'],
])('%s', ([, indexes, roomPx, expected]) => {
  const columns = fold(indexes, roomPx);
  const texts = columns.map(({ first, last, kind }) => {
    const span = first === last ? `${first}` : `${first}-${last}`;
    return { whole: span, folded: `(${span})`, omitted: `[${span}]` }[kind];
  });
  expect(texts.join(' ')).toBe(expected);
  expect(columns.filter(({ x, px }) => x < 100 || x + px > 100 + roomPx)).toEqual([]);
});

const compacted = { isCompacted: true, mergeKey: 'snapshot' };

test.for<[string, IndexNeeds[], number, Partial<FoldInput>, number[]]>([
  ['whole columns share what folding has freed', logOf(3), 150, {}, [20, 65, 65]],
  ['an overwritten command takes the room that is left', logOf(2, { 1: { sharedPx: 100 } }), 130, {}, [70, 60]],
  ['a long command leaves room for a term', logOf(2, { 2: { wholePx: 280 } }), 120, {}, [20, 100]],
  ['an omitted column has room for the end of a log', logOf(9).slice(8), 100, { logEnds: [4, 9] }, [40, 60]],
  [
    'a snapshot folds, and keeps room for its title',
    logOf(3, { 1: compacted, 2: compacted }),
    500,
    { snapshots: [{ last: 2, px: 62 }], unplannedEnd: 2 },
    [62, 72],
  ],
])('%s', ([, indexes, roomPx, rest, widths]) => {
  expect(fold(indexes, roomPx, rest).map(({ px }) => px)).toEqual(widths);
});
