// Texts keep changing in a page that the browser has translated.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { replaceText } from '../support/builder-text.js';
import { ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();
const STILL = { reducedMotion: 'reduce' } as const;

/** A real translator needs a network. Like it, this puts a `font` element in place of each text, now and later. It writes capitals. */
const translate = (page: Page) =>
  page.evaluate(() => {
    const followed = new Set<Node>();
    const visit = (node: Node) => {
      if (node instanceof Text && /\p{L}{2}/u.test(node.data))
        node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.data.toUpperCase() }));
      if (node instanceof Element && node.matches('font, script, style, textarea, svg, [contenteditable]')) return;
      if (node instanceof Element && node.shadowRoot) follow(node.shadowRoot);
      for (const child of [...node.childNodes]) visit(child);
    };
    const follow = (root: Node) => {
      if (!followed.has(root))
        new MutationObserver(() => visit(root)).observe(root, { childList: true, characterData: true, subtree: true });
      followed.add(root);
      visit(root);
    };
    follow(document.body);
  });

test("a figure's caption follows the moves", { tags: 'quick' }, async () => {
  const { page, problems } = await site.visit('', STILL);
  const caption = () => page.locator('[part="caption"]').textContent();
  await page.locator('[data-move="write"]').waitFor();
  await translate(page);
  for (const value of [2, 3]) {
    await page.locator('[data-move="write"]').click();
    await expect.poll(caption).toContain(`WRITE X = ${value}: CONFIRMED`);
  }
  expect(problems).toEqual([]);
});

test("the Sandbox's line follows the actions, in the same live region", async () => {
  const { page } = await site.visit('#servers=5&seed=1', STILL);
  const element = await ready(page);
  await element.evaluate(
    (node: HTMLElementTagNameMap['raft-playground']) => void node.cluster?.runUntil({ type: 'leader' }),
  );
  const line = await element.locator('.narration [role="status"]').elementHandle();
  await translate(page);
  for (const [action, said] of [
    ['partition', 'YOU CUT OFF'],
    ['heal', 'YOU HEALED'],
  ] as const) {
    await element.locator(`.tool-row [data-do="${action}"]`).click();
    await expect.poll(() => line?.textContent()).toContain(said);
  }
});

test('the score of the exercises follows the answers', async () => {
  const { page } = await site.visit('challenges.html#exercises=7&v=2');
  await page.locator('.score').waitFor();
  await translate(page);
  for (const question of [0, 1]) await page.locator('.question').nth(question).getByRole('button').first().click();
  await expect.poll(() => page.locator('.score').textContent()).toMatch(/^2 OF \d+ ANSWERED/);
});

test("the Embed page's error follows the text", async () => {
  const { page } = await site.visit('embed-builder.html');
  await page.locator('.cm-content').waitFor();
  await translate(page);
  for (const word of ['elcet', 'carsh']) {
    await replaceText(page, `${word} S1`);
    await expect.poll(() => page.locator('#problems').textContent()).toContain(word.toUpperCase());
  }
});
