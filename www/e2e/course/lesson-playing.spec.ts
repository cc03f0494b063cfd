// What a lesson shows while a step plays.

import { expect, test } from 'vitest';
import { readCurriculum } from '../../../tools/scripts/site/course.mjs';
import { readLesson } from '../../../tools/scripts/site/lesson-files.mjs';
import { learnPath } from '../../../tools/scripts/site/page.mjs';
import { formatHash } from '../../app/lesson/address.js';
import type { Language } from '../../src/i18n/index.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { type Lesson, plainText } from '../../src/scenario/lessons/lesson.js';
import { useSite } from '../support/harness.js';

const site = useSite();
const LAPTOP = { width: 1366, height: 660 };
const PHONE = { width: 390, height: 664 };
const FIGURE = 'main > [layout="lesson"]';
const NEXT = '.controls > .next';

async function openLesson(id: string, hash = '', viewport = LAPTOP, language: Language = 'en') {
  const visit = await site.visit(learnPath(id, language) + hash, { viewport, reducedMotion: 'no-preference' });
  await visit.page.locator(`${FIGURE} .story-track`).waitFor({ state: 'attached' });
  return visit;
}

/** How a step's text looks, and where its lines are. It runs in the page. */
function lookOf(text: Element) {
  const range = document.createRange();
  range.selectNodeContents(text);
  return {
    color: getComputedStyle(text).color,
    hasDots: getComputedStyle(text, '::after').content !== 'none',
    lines: [...range.getClientRects()].map(({ x, y, width }) => [x, y, width].map(Math.round)),
    isSaid: document.querySelector('.announcer')?.textContent.includes(text.textContent),
  };
}

test.for([
  { id: 'install-snapshot', language: 'en', viewport: LAPTOP },
  { id: 'read-write-quorums', language: 'zh', viewport: PHONE },
] as const)(
  'in $id, Next shows each text as unfinished, and no word moves on arrival',
  { tags: 'quick' },
  async ({ id, language, viewport }) => {
    const { page, problems } = await openLesson(id, '', viewport, language);
    for (const [i, { predict }] of (readLesson(id) as Lesson).runs.main?.steps.entries() ?? []) {
      const text = page.locator('.run.shown .step p').nth(i);
      if (predict) await page.click(NEXT);
      await page.locator(NEXT).evaluate(async (next: HTMLElement, selector) => {
        const figure = document.querySelector(selector) as RaftPlayground;
        const start = figure.cluster?.view().timeMs;
        next.click();
        while (figure.cluster?.view().timeMs === start) await new Promise(requestAnimationFrame);
        figure.pause();
      }, FIGURE);
      const early = await text.evaluate(lookOf);
      expect(early, `step ${i + 1}`).toMatchObject({ hasDots: true, isSaid: false });
      // The first press resumes, and the second skips the playback.
      await page.locator(NEXT).evaluate((next: HTMLElement) => [next.click(), next.click()]);
      await expect
        .poll(() => text.evaluate(lookOf))
        .toEqual({ color: expect.not.stringContaining(early.color), hasDots: false, lines: early.lines, isSaid: true });
    }
    expect(problems).toEqual([]);
  },
);

test('Play shows the coming text, Pause keeps it, and the mark of the last step removes it', async () => {
  const { page, problems } = await openLesson('install-snapshot', '#step=1');
  const coming = page.locator('.run.shown .step p').nth(1);
  const play = page.locator(FIGURE).getByRole('button', { name: 'Play', exact: true });
  await play.evaluate(async (button: HTMLElement) => {
    button.click();
    while (!document.querySelector('main[data-phase="playing"]')) await new Promise(requestAnimationFrame);
    button.click();
  });
  await play.waitFor();
  await coming.waitFor();
  await expect.poll(() => coming.evaluate(lookOf)).toMatchObject({ hasDots: true, isSaid: false });
  await page.locator(FIGURE).getByRole('button', { name: 'Step 1' }).click();
  await coming.waitFor({ state: 'hidden' });
  expect(problems).toEqual([]);
});

test.for(['stale-read', 'read-write-quorums'])(
  'in %s, ten presses of Next at once leave no early text final',
  async (id) => {
    const { page, problems } = await openLesson(id);
    const early = await page.locator(NEXT).evaluate((next: HTMLElement, selector) => {
      const figure = document.querySelector(selector) as RaftPlayground;
      return Array.from({ length: 10 }, () => {
        next.click();
        const { timeMs = 0 } = figure.cluster?.view() ?? {};
        const texts = [...document.querySelectorAll('.run[data-run="main"] .step p')];
        const isFinal = (text: Element) =>
          text.checkVisibility() && getComputedStyle(text, '::after').content === 'none';
        return texts.filter((text, i) => isFinal(text) && (figure.moments[i]?.timeMs ?? 0) > timeMs).length;
      });
    }, FIGURE);
    expect([early, problems]).toEqual([Array(10).fill(0), []]);
  },
);

/** Goes to the step before a question, and returns whether the page shows `text` after each thing that a learner can do there. */
async function showsAnswer({ hash, step, text }: { hash: string; step: number; text: string }) {
  const figure = document.querySelector('main > [layout="lesson"]') as RaftPlayground;
  const next = document.querySelector('.controls > .next') as HTMLElement;
  const frame = () => new Promise(requestAnimationFrame);
  const isShown = () => (document.querySelector('main') as HTMLElement).innerText.includes(text);
  const position = () => [figure.cluster?.view().step, figure.cluster?.view().timeMs].join();
  const open = async () => {
    history.replaceState(null, '', hash);
    dispatchEvent(new HashChangeEvent('hashchange'));
    await figure.goTo(step);
    await frame();
  };
  await open();
  const before = isShown();
  const start = position();
  figure.shadowRoot?.querySelector<HTMLElement>('[data-do="play"]')?.click();
  const { step: lastStep = 0, timeMs = 0 } = figure.moments[step] ?? {};
  const hasArrived = () => {
    const now = figure.cluster?.view();
    return now && now.step >= lastStep && now.timeMs >= timeMs;
  };
  // The page follows playback a frame late. However slow a frame is, a step takes several.
  const FRAMES_IN_MOTION = 10;
  const withPlay = new Set<boolean>();
  for (let moved = 0; moved < FRAMES_IN_MOTION;) {
    await frame();
    if (hasArrived()) break;
    withPlay.add(isShown());
    if (position() !== start) moved++;
  }
  await open();
  // An arrival has skipped the question already.
  const isOpen = document.querySelector(`.run.shown li:nth-child(${step + 1}) .prediction:not([data-answered])`);
  if (isOpen) next.click();
  const whileAsked = isOpen !== null && isShown();
  next.click();
  return { before, withPlay: [...withPlay], whileAsked, afterSkip: isShown() };
}

const QUESTIONS = readCurriculum()
  .chapters.flatMap(({ lessons }) => lessons as string[])
  .flatMap((id) =>
    Object.entries((readLesson(id) as Lesson).runs).flatMap(([run, { steps }]) =>
      steps.flatMap(({ predict, en }, step) =>
        predict ? { id, run, number: step + 1, step, text: plainText(en) } : [],
      ),
    ),
  );

test.for(QUESTIONS)(
  '$id $run hides the text of step $number until its question is skipped',
  async ({ id, run, step, text }) => {
    const hash = formatHash({ run, at: step });
    const { page } = await openLesson(id, hash);
    await expect(page.evaluate(showsAnswer, { hash, step, text })).resolves.toEqual({
      before: false,
      // An empty list would mean that no frame was checked.
      withPlay: [false],
      whileAsked: false,
      afterSkip: true,
    });
  },
);
