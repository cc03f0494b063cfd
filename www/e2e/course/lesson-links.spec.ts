// The links in the text of a lesson.

import { expect, test } from 'vitest';
import { learnPath } from '../../../tools/scripts/site/page.mjs';
import { useSite } from '../support/harness.js';

const site = useSite();

test.each([
  ['raft-vs-paxos', 'https://arxiv.org/abs/2004.05074'],
  ['raft-and-cap', 'https://doi.org/10.1145/564585.564601'],
])('the takeaway of %s links its source in both languages', async (id, url) => {
  for (const language of ['en', 'zh'] as const) {
    const { page } = await site.visit(learnPath(id, language), { javaScriptEnabled: false, returning: false });
    await page.locator(`.takeaway a[href^="${url}"]`).first().waitFor();
    await expect.poll(() => page.innerText('main')).not.toContain('](');
  }
});

test.each(['en', 'zh'] as const)('in %s, a step on CAP leads to asynchronous replication', async (language) => {
  const { page } = await site.visit(`${learnPath('raft-and-cap', language)}#step=4`, { reducedMotion: 'reduce' });
  await page.locator('[aria-current="step"] a[href="async-primary.html"]').click();
  await expect.poll(() => page.url()).toBe(site.url + learnPath('async-primary', language));
});

test.each(['en', 'zh'] as const)(
  'in %s, the last step of Figure 8 leads to the lesson on its other ending',
  async (language) => {
    const { page } = await site.visit(`${learnPath('figure-8', language)}#step=7`, { reducedMotion: 'reduce' });
    await page
      .locator('[aria-current="step"]')
      .getByRole('link', { name: /8 \(e\)/ })
      .click();
    await expect.poll(() => page.url()).toBe(site.url + learnPath('figure-8-e', language));
  },
);
