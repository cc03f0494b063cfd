// @module-tag basic

import { expect, test } from 'vitest';
import type { LogEntryView } from '../../analysis/index.js';
import { cellsOf, type LogRow } from './log-cells.js';

/** A server whose log has these terms, behind a snapshot. */
function row(
  id: number,
  terms: number[],
  more: Partial<LogRow> & { snapshot?: [index: number, term: number] } = {},
): LogRow {
  const [lastIncludedIndex, lastIncludedTerm] = more.snapshot ?? [0, 0];
  const firstIndex = lastIncludedIndex + 1;
  const entries = terms.map(
    (term, i): LogEntryView => ({ index: firstIndex + i, term, kind: 'command', text: `x=${i}` }),
  );
  const lastIndex = lastIncludedIndex + terms.length;
  return {
    id,
    look: 'follower',
    commitIndex: 0,
    lastApplied: 0,
    durableIndex: lastIndex,
    lastIndex,
    progress: null,
    firstConflict: null,
    labels: new Map(),
    committed: new Set(),
    superseded: new Set(),
    overwritten: new Map(),
    log: {
      server: id,
      lastIncludedIndex,
      lastIncludedTerm,
      firstIndex,
      lastIndex,
      entries,
      lastDiscardedIndex: lastIncludedIndex,
      isRestoring: false,
      retained: [],
    },
    ...more,
  };
}

const conflicts = (one: LogRow, reference: LogRow, count = 8) =>
  cellsOf(one, reference, { first: 1, count }).map((cell) =>
    cell.kind === 'entry' ? (cell.conflict?.kind ?? '=') : cell.kind,
  );

test('an entry of another term than the reference’s is in conflict, one behind its end is extra', () => {
  const reference = row(1, [1, 1, 3]);
  expect(conflicts(row(2, [1, 2, 2, 2]), reference, 5)).toEqual(['=', 'differs', 'differs', 'extra', 'empty']);
  expect(conflicts(reference, reference, 3)).toEqual(['=', '=', '=']);
});

test('of the entries that the reference log has compacted, the last is compared, and those that are superseded conflict', () => {
  const reference = row(1, [4], { snapshot: [3, 2] });
  expect(conflicts(row(2, [9, 9, 9, 4]), reference, 4)).toEqual(['=', '=', 'differs', '=']);
  expect(conflicts(row(2, [1, 1], { superseded: new Set([2]) }), reference, 2)).toEqual(['=', 'superseded']);
});

test('the visible part of a snapshot is one cell', () => {
  const server = row(1, [5, 5], { snapshot: [6, 4] });
  const cells = cellsOf(server, server, { first: 4, count: 6 });
  expect(cells.map(({ kind, first, last }) => [kind, first, last])).toEqual([
    ['snapshot', 4, 6],
    ['entry', 7, 7],
    ['entry', 8, 8],
    ['empty', 9, 9],
  ]);
  expect(cellsOf(server, server, { first: 1, count: 3 })).toMatchObject([{ kind: 'snapshot', first: 1, last: 3 }]);
});

test('marks are placed at their indexes, also past the end of the log and within a snapshot', () => {
  const server = row(2, [1, 1], {
    snapshot: [3, 1],
    commitIndex: 4,
    lastApplied: 3,
    durableIndex: 5,
    progress: { matchIndex: 5, nextIndex: 6 },
  });
  expect(cellsOf(server, server, { first: 1, count: 6 }).map(({ marks }) => marks)).toEqual([
    ['applied'],
    ['commit'],
    ['durable', 'match'],
    ['next'],
  ]);
});

test('an entry says whether it is committed, known to be, applied and on disk', () => {
  const server = row(2, [1, 1, 1], { committed: new Set([1, 2]), commitIndex: 1, lastApplied: 1, durableIndex: 2 });
  expect(
    cellsOf(server, server, { first: 1, count: 3 }).map(
      (cell) => cell.kind === 'entry' && [cell.committed, cell.known, cell.applied, cell.durable],
    ),
  ).toEqual([
    [true, true, true, true],
    [true, false, false, true],
    [false, false, false, false],
  ]);
});
