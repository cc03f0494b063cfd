// The path shows no term, index or variable before a step has introduced it.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import { checkedChallenge, encodeMoves } from '../../../course/challenges/index.js';
import { readTask } from '../../../tools/scripts/site/challenge-files.mjs';
import { readCurriculum } from '../../../tools/scripts/site/course.mjs';
import { readLesson } from '../../../tools/scripts/site/lesson-files.mjs';
import { learnPath } from '../../../tools/scripts/site/page.mjs';
import { challengeHash } from '../../app/challenges/address.js';
import type { Lesson } from '../../src/scenario/lessons/lesson.js';
import { useSite } from '../support/harness.js';
import { walkLesson } from './readable-walk.js';

const site = useSite();
const { core } = readCurriculum();
const LAPTOP = { viewport: { width: 1366, height: 660 }, reducedMotion: 'reduce' } as const;

/** The words that a text must have used before the element may look as it does. */
const conceptsIn = (element: Locator): Promise<string[]> =>
  element.evaluate((host) => {
    const concepts = new Set<string>();
    const texts = document.createTreeWalker(host.shadowRoot as ShadowRoot, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const text = texts.currentNode.textContent?.trim() ?? '';
      const parent = texts.currentNode.parentElement;
      if (!text || !parent?.checkVisibility({ visibilityProperty: true }) || parent.closest('.visually-hidden'))
        continue;
      // `checkVisibility` does not notice a hidden group of an SVG.
      if (parent.getBoundingClientRect().width === 0) continue;
      if (/\bT\d|\bterm\b/.test(text) || parent.matches('.entry-term, .entry-box > b')) concepts.add('term');
      if (/\bvoted\b/.test(text)) concepts.add('votes');
      if (/#\d|\bindex\b/.test(text) || parent.matches('th.index')) concepts.add('index');
      for (const [name] of text.matchAll(/\b[a-z]+[A-Z]\w+|AppendEntries|RequestVote|Pre-candidate/g))
        concepts.add(name);
    }
    return [...concepts];
  });

/** The English text of the path up to a step of a lesson's main run, or else to the end of that run. */
function taughtBy(id: string, step?: number): string {
  const lessons = core.slice(0, core.indexOf(id) + 1);
  const stepsOf = (one: string) => (readLesson(one) as Lesson).runs.main?.steps.slice(0, one === id ? step : undefined);
  return lessons.flatMap((one) => stepsOf(one)?.map(({ en }) => en)).join(' ');
}

const missingIn = (taught: string, concepts: string[]) =>
  concepts.filter((concept) => !new RegExp(`\\b${concept}\\b`).test(taught));

for (const [i, id] of core.entries()) {
  test(`the lesson ${id} shows only what has been taught`, {
    tags: ['chromium', ...(i === 1 ? ['quick'] : [])],
  }, async () => {
    const { page } = await site.visit(learnPath(id, 'en'), LAPTOP);
    const early: string[] = [];
    await walkLesson(page, id, async (place) => {
      const [, step] = /^main (\d+)$/.exec(place) ?? [];
      const taught = taughtBy(id, step === undefined ? undefined : Number(step));
      for (const figure of await page.locator('[layout="lesson"]').all())
        early.push(...missingIn(taught, await conceptsIn(figure)).map((concept) => `${place}: ${concept}`));
    });
    expect(early).toEqual([]);
  });

  test(`the task of ${id} shows only what has been taught`, {
    tags: 'chromium',
  }, async () => {
    const { solution, explanation } = checkedChallenge(readTask(id));
    const { page } = await site.visit(`challenges.html${challengeHash(`task-${id}`, encodeMoves(solution))}`, LAPTOP);
    await page.locator('[data-do="show-event"]').click();
    const moment = `The deciding moment: ${explanation.moment?.en ?? ''}`;
    await expect.poll(() => page.locator('.current-goal').textContent()).toContain(moment);
    await page.locator('.entry').first().waitFor({ state: 'attached' });
    await expect
      .poll(async () => missingIn(taughtBy(id), await conceptsIn(page.locator('raft-playground'))))
      .toEqual([]);
  });
}
