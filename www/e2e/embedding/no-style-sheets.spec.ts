// The elements in a DOM without constructed style sheets, such as jsdom.

import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { useSite } from '../support/harness.js';

const site = useSite();

test.each([
  ['raft-playground', 'figure-8'],
  ['raft-contrast', 'write-all'],
])('without replaceSync, <%s> keeps its fallback content and throws nothing', async (tag, scenario) => {
  const { page, problems } = await site.visit('learn/glossary.html');
  await page.evaluate(`delete CSSStyleSheet.prototype.replaceSync; import('../${tag}.js').then(() => {})`);
  const answers = page.evaluate(
    ({ tag, scenario }) => {
      const element = document.createElement(tag) as RaftPlayground;
      element.setAttribute('scenario', scenario);
      element.append('The fallback');
      document.body.append(element);
      return Promise.all([element.goTo(1), element.load('{}')]);
    },
    { tag, scenario },
  );
  await expect(answers).resolves.toEqual([false, false]);
  await expect.poll(() => page.locator(tag).innerText()).toBe('The fallback');
  await page.locator(tag).evaluate((element) => element.remove());
  expect(problems).toEqual([]);
});
