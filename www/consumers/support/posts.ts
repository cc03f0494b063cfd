// What must work in a post that a site generator has built.

import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import type { Visit } from '../../e2e/support/harness.js';

/** How a reader leaves the post and returns to it. */
export interface RoundTrip {
  away(): Promise<unknown>;
  back(): Promise<unknown>;
}

/**
 * The post has `count` figures, which play, also after navigating away and back, and nothing goes wrong on the way.
 * By default the reader follows a link named "Away" to a page without figures, and returns with the browser's Back button.
 */
export async function expectPostToPlay(
  { page, problems }: Visit,
  count: number,
  { away, back }: RoundTrip = {
    away: () => page.getByRole('link', { name: 'Away', exact: true }).filter({ visible: true }).first().click(),
    back: () => page.goBack(),
  },
): Promise<void> {
  const figures = page.locator('raft-playground').filter({ visible: true });
  const expectFigures = async (count: number) => {
    await expect.poll(() => figures.count()).toBe(count);
    for (const figure of await figures.all()) await play(figure);
  };
  await expectFigures(count);
  await away();
  await expectFigures(0);
  await back();
  await expectFigures(count);
  expect(problems).toEqual([]);
}

/** Presses Play and waits for the run to advance. It does not ask for `cluster`, which a recorded figure lacks. */
async function play(figure: Locator): Promise<void> {
  await figure.evaluate((element) => element.scrollIntoView({ block: 'center' }));
  await figure.locator('[part~="node"]').first().waitFor();
  const progress = await figure.evaluateHandle((element: HTMLElementTagNameMap['raft-playground']) => {
    const progress = { step: Number.POSITIVE_INFINITY, hasAdvanced: false };
    element.addEventListener('step', (event) => {
      const { step } = (event as CustomEvent<{ step: number }>).detail;
      progress.hasAdvanced ||= step > progress.step;
      progress.step = step;
    });
    return progress;
  });
  await figure.locator('[data-do="play"]').click();
  await figure.page().waitForFunction(({ hasAdvanced }) => hasAdvanced, progress);
  await figure.evaluate((element: HTMLElementTagNameMap['raft-playground']) => element.pause());
}
