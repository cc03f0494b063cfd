// Drags with a finger on the charts of the Lab. Those on the stage are in cluster.spec.ts and path.spec.ts.

import { expect, test } from 'vitest';
import { drawn, openPanel, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { slide, tap } from '../support/pointing.js';
import { middleOf, PHONE } from '../support/stage-moves.js';

const site = useSite();

async function openChart(panel: string, selector: string, height = 750) {
  const { page } = await site.visit('#scenario=stale-read', { ...PHONE, viewport: { width: 390, height } });
  const element = await ready(page);
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => void node.cluster?.runScript());
  await openPanel(element, panel);
  const chart = element.locator(selector);
  await chart.evaluate((node) => node.scrollIntoView({ block: 'center' }));
  await drawn(page);
  return { page, element, chart, ...(await middleOf(chart)) };
}

const CHARTS = [
  ['diagram', '.diagram-canvas'],
  ['history', '.history-main .time-axis'],
] as const;

test.for([...CHARTS, ['diagram', '.diagram-overview']] as const)(
  'the tap after a fast drag counts: %s, %s',
  { tags: 'chromium' },
  async ([panel, selector]) => {
    const { page, element, x, y } = await openChart(panel, selector);
    await slide(
      page,
      [90, 0, -90].map((by) => ({ x: x + by, y })),
    );
    const tab = element.locator('[data-panel="metrics"]');
    await tap(tab);
    await expect.poll(() => tab.getAttribute('aria-selected')).toBe('true');
  },
);

test.for(CHARTS)('a vertical drag on the %s still scrolls', { tags: 'chromium' }, async ([panel, selector]) => {
  const { page, chart, x, y } = await openChart(panel, selector, 400);
  await slide(page, [
    { x, y },
    { x, y: y + 150 },
  ]);
  await expect.poll(async () => (await middleOf(chart)).y).toBeGreaterThan(y + 20);
});
