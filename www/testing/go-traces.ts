// Scripted traces for the tests of go-test's drawing.

import type { Line, Payload } from '../../course/go-test/trace.js';

export const traceOf = (lines: Line[]): string => lines.map((line) => `${JSON.stringify(line)}\n`).join('');

export const STARTED: Line[] = [
  ...[0, 1, 2].map((server): Line => ({ type: 'start', time: 0, server })),
  { type: 'reading', time: 0, log: true },
];

const log = { from: 1, entries: Array.from({ length: 200 }, (_, i) => ({ term: 1, command: `<img>${i + 1}` })) };

const fields: Payload = [
  ['Term', '1'],
  ['PrevIdx', '13'],
];

/** A delayed AppendEntries makes S1 remove the entries from 14 on. */
export const STALE_APPEND: Line[] = [
  ...STARTED,
  { type: 'state', time: 1_000, server: 0, term: 1, role: 'leader', log },
  { type: 'state', time: 2_000, server: 1, term: 1, log },
  { type: 'send', time: 20_000_000, id: 0, from: 0, to: 1, kind: 'AppendEntries', term: 1, prevLogIndex: 13, fields },
  { type: 'deliver', time: 20_020_000, id: 0 },
  { type: 'state', time: 20_020_000, server: 1, log: { from: 14, entries: null } },
  { type: 'finding', time: 20_020_000, kind: 'entry-removed', server: 1, index: 14, message: 'S1 removed entry 14.' },
];
