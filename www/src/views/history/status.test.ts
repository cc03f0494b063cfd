import { expect, test } from 'vitest';
import type { HistoryReport, OperationView } from '../../analysis/index.js';
import { history as en } from '../../i18n/en/features/history.js';
import { history as zh } from '../../i18n/zh/features/history.js';
import { isAllowed } from './status.js';

const read = (mode: string) => [{ id: 0, kind: 'get', mode }] as OperationView[];
const report = (sequential: string) =>
  ({
    levels: ['violated', sequential].map((verdict) => ({ verdict, operations: [0], prefix: [] })),
  }) as unknown as HistoryReport;

test.each([
  ['session', 'holds', true],
  ['session', 'violated', false],
  ['local', 'holds', false],
  ['readIndex', 'holds', false],
])('a stale %s read where sequential consistency %s is allowed: %s', (mode, sequential, expected) => {
  expect(isAllowed(read(mode), report(sequential))).toBe(expected);
});

test('the sentence about the dots promises no numbers, because a narrow bar has none', () => {
  for (const { dots } of [en, zh]) expect(dots).not.toMatch(/number|编号/);
});
