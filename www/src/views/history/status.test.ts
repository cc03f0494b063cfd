import { expect, test } from 'vitest';
import type { HistoryReport, OperationView } from '../../analysis/index.js';
import { history as en } from '../../i18n/en/features/history.js';
import { history as zh } from '../../i18n/zh/features/history.js';
import { Check } from './check.js';

test.each([
  ['holds', []],
  ['exhausted', []],
  ['violated', ['violated']],
])('when a history that is checked as "%s" grows, the verdicts %j are left', async (verdict, left) => {
  const report = { levels: [{ verdict }, { verdict: 'holds' }] } as HistoryReport;
  const operations: OperationView[] = [];
  const check = new Check(() => {});
  const verdicts = () =>
    check.state.status === 'checked' ? check.state.report.levels.map((one) => one.verdict) : null;
  check.start(async () => report, { step: 7, operations });
  await expect.poll(verdicts).toEqual([verdict, 'holds']);
  check.keepIfAbout(operations);
  expect(verdicts()).toEqual([verdict, 'holds']);
  check.keepIfAbout([{ id: 0 } as OperationView]);
  expect(verdicts()).toEqual(left);
});

test('a verdict stays when its operations are read again, and goes when one of them gets its answer', async () => {
  const pending = { id: 0, outcome: null, returnedMs: null, server: 1 } as OperationView;
  const check = new Check(() => {});
  check.start(async () => ({ levels: [{ verdict: 'holds' }] }) as HistoryReport, { step: 7, operations: [pending] });
  await expect.poll(() => check.state.status).toBe('checked');
  check.keepIfAbout([{ ...pending }]);
  expect(check.state).not.toHaveProperty('outdated');
  check.keepIfAbout([{ ...pending, outcome: 'ok', returnedMs: 5 }]);
  expect(check.state).toHaveProperty('outdated', 'holds');
});

test('the sentence about the dots promises no numbers, because a narrow bar has none', () => {
  for (const { dots } of [en, zh]) expect(dots).not.toMatch(/number|编号/);
});
