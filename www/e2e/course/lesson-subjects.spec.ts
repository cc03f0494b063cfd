// On a phone, the picture has the thing that a step's text or question names.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { useSite } from '../support/harness.js';

const site = useSite();

async function open(
  path: string,
  reducedMotion: 'reduce' | 'no-preference' = 'reduce',
): Promise<{ page: Page; figure: Locator }> {
  const { page } = await site.visit(`learn/${path}`, { viewport: { width: 390, height: 664 }, reducedMotion });
  const figure = page.locator('main > [layout="lesson"]');
  await figure.locator('.moment[aria-current="step"]').waitFor({ state: 'attached' });
  return { page, figure };
}

const cellsWith = (cells: Locator, hasText: string): Promise<(string | undefined)[]> =>
  cells.filter({ hasText, visible: true }).evaluateAll((all) => all.map((cell) => cell.dataset.at));

test('an unfinished write shows the read of 2 and the later read of 1', async () => {
  const { figure } = await open('read-write-quorums.html#variant=unfinished-write&step=3');
  const history = figure.locator('.view[data-view="history"]');
  for (const result of [/→ ?2/, /→ ?1/]) await history.getByText(result).filter({ visible: true }).first().waitFor();
});

test.for(['reduce', 'no-preference'] as const)('with motion "%s", the no-op covers no vote', async (motion) => {
  const { figure } = await open('first-election.html#step=4', motion);
  await expect
    .poll(() => figure.locator('[data-message] .label:not(.left-out)').allTextContents())
    .toEqual(Array(4).fill('+1'));
  const overlaps = () =>
    figure.locator('[data-message] .shape').evaluateAll((shapes) => {
      const boxes = shapes.map((shape) => shape.getBoundingClientRect());
      const meet = (a: DOMRect, b: DOMRect) =>
        Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top) > 2;
      return boxes.map((a) => boxes.some((b) => a !== b && meet(a, b)));
    });
  await expect.poll(overlaps).toEqual(Array(6).fill(false));
});

test('the question about x = 1 shows who has it, and Back shows the partition again', async () => {
  const { page, figure } = await open('quorum-overlap.html#step=3');
  await page.locator('.controls > .next').click();
  await expect.poll(() => cellsWith(figure.locator('.log-cell'), 'x=1')).toEqual(['1:2:2', '2:2:2', '3:2:2']);
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await figure.locator('[data-server="1"]').waitFor();
});

test.for([2, 4])('at step %i of a lost majority, both copies of x = 2 are struck through', async (step) => {
  const { figure } = await open(`majority-lost.html#step=${step}`);
  const lost = figure.locator('.log-cell:has(.destroyed .struck)');
  await expect.poll(() => cellsWith(lost, 'x=2')).toEqual(['1:3:3', '2:3:3']);
  await expect.poll(() => cellsWith(lost, 'x=1')).toEqual(['1:2:2', '2:2:2']);
});

test("a lost majority says what etcd's flag does, and links its guide", async () => {
  const { page } = await open('majority-lost.html#step=takeaway');
  await page.locator('.takeaway a[href^="https://etcd.io/"]').waitFor();
  await expect
    .poll(() => page.locator('.step p', { hasText: '--force-new-cluster' }).textContent())
    .toMatch(/replaces the membership.*discourages/);
});

test.for([
  ['normal-operation.html#step=3', 'ring', /dashed/],
  ['joint-consensus.html#step=2', 'logs', /partition/],
  ['figure-8.html#step=4', 'logs', /cut off/],
] as const)('%s shows the view %s, and does not speak of what only the other has', async ([path, view, unseen]) => {
  const { page, figure } = await open(path);
  await figure
    .locator(view === 'ring' ? '[data-server="1"]' : '.log-cell')
    .first()
    .waitFor();
  await expect.poll(() => page.locator('[aria-current="step"] .step > p').textContent()).not.toMatch(unseen);
});

test('the question about the joint configuration shows the partition that it names', async () => {
  const { page, figure } = await open('joint-consensus.html#step=2');
  await page.locator('.controls > .next').click();
  await page.locator('.asked', { hasText: 'has cut off S4 and S5' }).waitFor();
  await figure.locator('.wall').waitFor();
});

test('the table of five keys is whole, and the charts end at the question', async () => {
  const { page, figure } = await open('snapshot-is-the-table.html#step=1');
  for (const key of ['a', 'b', 'c', 'd', 'x'])
    await figure
      .locator('.ring-view text', { hasText: new RegExp(`\\b${key}\\s=`) })
      .first()
      .waitFor();
  for (let presses = 0; presses < 2; presses++) await page.locator('.controls > .next').click();
  await page.locator('main[data-phase="predict"]').waitFor();
  const pastPlayhead = () =>
    figure.locator('[data-chart="snapshotBytes"] > svg').evaluate((chart) => {
      const rightOf = (selector: string) => chart.querySelector(selector)?.getBoundingClientRect().right ?? Number.NaN;
      return rightOf('path.line') - rightOf('.playhead');
    });
  await expect.poll(pastPlayhead).toBeLessThan(2);
});

test('the chart has the empty table of the restarted server, and not the table that it rebuilds next', async () => {
  const { figure } = await open('snapshot-is-the-table.html#variant=log-only&step=3');
  await figure.locator('[data-tab="metrics"]').click();
  await expect
    .poll(() => figure.locator('[data-chart="stateBytes"] .plot-legend b').allTextContents())
    .toEqual(['18', '18', '0']);
});

test('the verdict on a history waits until the question about it is answered', async () => {
  const { page, figure } = await open('linearizable-or-not.html#variant=overlap&step=1');
  const verdict = () => figure.locator('.check-status').textContent();
  await expect.poll(verdict).toContain('Linearizable');
  for (let presses = 0; presses < 2; presses++) await page.locator('.controls > .next').click();
  await page.locator('main[data-phase="predict"]').waitFor();
  await expect.poll(verdict).toBe('');
  await page.getByRole('button', { name: 'Yes, the operations overlap' }).click();
  await expect.poll(verdict).toContain('Linearizable');
});

test('a value in a comparison stays on one line, however narrow its column is', async () => {
  const { page } = await site.visit('learn/zh/executed-twice.html#step=outcomes', {
    viewport: { width: 390, height: 664 },
  });
  const topsOfSigns = await page.locator('.summaries .facts', { hasText: '€€' }).evaluate((facts: HTMLElement) => {
    facts.style.inlineSize = '0';
    const value = facts.lastElementChild?.firstChild ?? (facts.lastChild as Node);
    const range = new Range();
    range.selectNodeContents(value);
    range.setStart(value, value.textContent?.indexOf('€€') ?? 0);
    return [...range.getClientRects()].map(({ top }) => top);
  });
  expect(topsOfSigns).toHaveLength(1);
});

test.for([
  ['snapshot-carries-config.html#step=3', '.compacted:has-text("voters S1")'],
  ['snapshot-carries-config.html#step=5', '.compacted:has-text("voters S1")'],
  ['snapshot-carries-sessions.html#step=5', ':text("entry 4: skipped")'],
  ['read-before-no-op.html#rule=off&step=1', '.log-cell:has-text("x=1")'],
  ['executed-twice.html#step=2', '.log-state:has-text("x = €")'],
  ['executed-twice.html#step=4', '.log-state:has-text("x = €")'],
  ['snapshot-carries-sessions.html#rule=off&step=4', '.log-state:has-text("S3: x = €€")'],
  ['compaction.html#step=5', '.view[data-view="logs"]'],
  ['copy-on-write.html#step=5', '.log-cell:has-text("x=2")'],
])('%s shows %s', async ([path = '', selector = '']) => {
  const { figure } = await open(path);
  await expect.poll(() => figure.locator(selector).filter({ visible: true }).count()).toBeGreaterThan(0);
});
