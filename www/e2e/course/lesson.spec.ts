// The lesson pages. Every text that is expected comes from the lesson files.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { readCurriculum } from '../../../tools/scripts/site/course.mjs';
import { readLesson } from '../../../tools/scripts/site/lesson-files.mjs';
import { learnPath } from '../../../tools/scripts/site/page.mjs';
import { WORDS } from '../../app/lesson/strings.js';
import type { Scenario } from '../../src/analysis/index.js';
import type { Language } from '../../src/i18n/index.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import {
  type Bilingual,
  type Lesson,
  type LessonRun,
  plainText,
  type Readout,
  versusOf,
} from '../../src/scenario/lessons/lesson.js';
import { faults } from '../support/axe.js';
import { isHint, useSite, type VisitOptions } from '../support/harness.js';

const site = useSite();
const LAPTOP = { width: 1366, height: 660 };
const PHONE = { width: 390, height: 844 };
const FIGURE = 'main > [layout="lesson"]';
const CURRENT = '.run.shown li[aria-current="step"] .step p';
const NEXT = '.controls > .next';
const BACK = '.controls > .back';

const lessonOf = (id: string): Lesson => readLesson(id);
const runOf = (id: string, key = 'main') => lessonOf(id).runs[key] as LessonRun;
const scenarioOf = (id: string): Scenario =>
  JSON.parse(readFileSync(new URL(`../../../scenarios/${id}.json`, import.meta.url), 'utf8'));
const plain = (text: Bilingual | undefined, language: Language = 'en') => plainText(text?.[language] ?? 'no such text');

async function openLesson(id: string, hash = '', options: VisitOptions & { language?: Language } = {}) {
  const { language = 'en', ...rest } = options;
  const visit = await site.visit(learnPath(id, language) + hash, {
    viewport: LAPTOP,
    reducedMotion: 'reduce',
    ...rest,
  });
  await visit.page.locator(`${FIGURE} .story-track`).waitFor({ state: 'attached' });
  return visit;
}

/** The number of the step at which the cluster is, or 0. */
const clusterStep = (page: Page) =>
  page.locator(FIGURE).evaluate(({ cluster, moments, playing }: RaftPlayground) => {
    const at = cluster?.frame().header;
    if (!at || playing) return 0;
    const moment = moments.findLast(({ step, timeMs }) => step === at.step && timeMs === at.timeMs);
    return moment?.number ?? 0;
  });

async function expectStep(page: Page, run: LessonRun, number: number, language: Language = 'en'): Promise<void> {
  await expect.poll(() => page.locator(CURRENT).allTextContents()).toEqual([plain(run.steps[number - 1], language)]);
  await expect.poll(() => clusterStep(page)).toBe(number);
}

/** Those of the selectors whose element is missing, cut off by a scrolling box, or outside the viewport. */
async function outOfView(page: Page, selectors: string[]): Promise<string[]> {
  const share = (node: Element) =>
    new Promise<number>((resolve) =>
      new IntersectionObserver(([entry], observer) => {
        observer.disconnect();
        resolve(entry && entry.boundingClientRect.height > 0 ? entry.intersectionRatio : 0);
      }).observe(node),
    );
  const shares = await Promise.all(selectors.map((selector) => page.locator(selector).evaluate(share)));
  return selectors.filter((_, i) => (shares[i] ?? 0) < 0.98);
}

/** The index of the first step of `second` that Next shows after the end of `first`. */
const firstOwnStep = (first: LessonRun, second: LessonRun, language: Language = 'en') =>
  second.steps.findIndex((step, i) => step[language] !== first.steps[i]?.[language] || i === second.steps.length - 1);

/** Each outcome has its facts, the takeaway of its run, and a picture of the deciding step that stays clear of the text. */
async function expectOutcomes(page: Page, runs: LessonRun[], language: Language = 'en'): Promise<void> {
  await expect
    .poll(() => page.locator('.outcome .conclusion').allTextContents())
    .toEqual(runs.map(({ takeaway }) => plain(takeaway, language)));
  const pictures = () =>
    page.locator('.picture > *').evaluateAll((stills: RaftPlayground[]) =>
      stills.map((still) => ({
        step: still.moments.findLast(({ timeMs }) => timeMs === still.cluster?.view().timeMs)?.number,
        fits: still.offsetHeight <= (still.parentElement?.offsetHeight ?? 0),
      })),
    );
  await expect.poll(pictures).toEqual(runs[0]?.compare?.steps.map((step) => ({ step, fits: true })));
  await expect.poll(() => page.locator('.outcome .facts:not(:empty)').count()).toBe(2);
}

const finishedLessons = async (page: Page) =>
  JSON.parse((await page.evaluate(() => localStorage.getItem('raft-playground:finished-lessons'))) ?? '[]');

test('a lesson steps on and back, asks first, runs without its rule, and takes a learner back', {
  tags: ['basic', 'quick'],
}, async () => {
  const run = runOf('stale-read');
  const off = runOf('stale-read', 'main/off');
  const asked = run.steps.findIndex(({ predict }) => predict);
  const predict = run.steps[asked]?.predict;
  const { page, problems } = await openLesson('stale-read', `#step=${asked - 1}`, { reducedMotion: 'no-preference' });
  await expectStep(page, run, asked - 1);
  await page.click(NEXT);
  await expectStep(page, run, asked);

  await page.click(NEXT);
  const reason = page.locator('.shown .reason');
  const wrong = page.getByRole('button', { name: plain(predict?.options.find(({ correct }) => !correct)) });
  await wrong.waitFor();
  await expect.poll(() => reason.isVisible()).toBe(false);
  await wrong.click();
  await expect.poll(() => reason.innerText()).toBe(`${WORDS.en.incorrect} ${plain(predict?.reason)}`);
  await expect.poll(() => page.locator(`${NEXT}:focus`).count()).toBe(1);
  // The second press skips the playback.
  await page.locator(NEXT).evaluate((next: HTMLElement) => [next.click(), next.click()]);
  await expectStep(page, run, asked + 1);
  await expect.poll(() => reason.isVisible()).toBe(true);
  await expect
    .poll(() =>
      page
        .getByRole('status')
        .filter({ hasText: plain(run.steps[asked]) })
        .count(),
    )
    .toBe(1);
  await page.click(BACK);
  await expectStep(page, run, asked);

  await page.click('.rule [data-rule="off"]');
  await page.locator(`${FIGURE} .modified`).waitFor();
  await page
    .locator(FIGURE)
    .getByRole('button', { name: `Step ${off.steps.length}` })
    .click();
  await expectStep(page, off, off.steps.length);
  await page.locator('.shown .violation').waitFor();
  expect(new URL(page.url()).hash).toBe(`#rule=off&step=${off.steps.length}`);

  await page.locator(`${FIGURE} [part~="node"]`).first().click();
  await page.getByRole('menuitem', { name: 'Crash' }).first().click();
  await page.click('.left-story button');
  await expectStep(page, off, off.steps.length);
  await expect.poll(() => page.locator(`${FIGURE} .server.crashed`).count()).toBe(0);
  await expect.poll(() => page.isVisible('.left-story')).toBe(false);
  expect(problems).toEqual([]);
});

test.for([
  { language: 'en', viewport: LAPTOP },
  { language: 'zh', viewport: LAPTOP },
  { language: 'en', viewport: PHONE },
  { language: 'zh', viewport: PHONE },
] as const)(
  'the core path can be walked by keyboard in $language at $viewport.width px',
  async ({ language, viewport }) => {
    const { core } = readCurriculum();
    const { page, problems } = await openLesson(core[0] as string, '', { language, viewport });
    page.on('console', (message) => isHint(message) || problems.push(`${message.type()}: ${message.text()}`));
    const views = viewport === LAPTOP ? ['[data-view="ring"]', '[data-view="logs"]'] : ['.view-grid'];
    const together = [CURRENT, ...views.map((view) => `${FIGURE} ${view}`), NEXT];
    // axe is slow, so it sees each language at one size.
    const checkAxe = async (id: string) => {
      if ((language === 'en') === (viewport === LAPTOP)) expect.soft(await faults(page), id).toEqual([]);
    };
    const walk = async (name: string, run: LessonRun, from: number) => {
      for (const [i, { predict }] of [...run.steps.entries()].slice(from)) {
        if (predict) {
          await page.keyboard.press('ArrowRight');
          const question = '.shown [data-state="predict"] .prediction';
          expect.soft(await outOfView(page, [question]), `${name}, before step ${i + 1}`).toEqual([]);
          await checkAxe(name);
          // The options are the last controls before Back and Next, except for the way to the outcomes.
          await page.locator(`.skip-ahead:visible, .controls > .timeline:visible, ${BACK}`).first().focus();
          for (const key of ['Shift+Tab', 'Enter']) await page.keyboard.press(key);
          await expect.poll(() => page.innerText(`${question} .reason`)).toContain(plain(predict.reason, language));
          await page.keyboard.press('Enter');
        } else await page.keyboard.press('ArrowRight');
        await expectStep(page, run, i + 1, language);
        await expect.poll(() => outOfView(page, together), { message: `${name}, step ${i + 1}` }).toEqual([]);
      }
    };
    for (const id of core) {
      const run = runOf(id);
      const versus = versusOf(lessonOf(id), 'main');
      await page.goto(site.url + learnPath(id, language));
      await page.locator(`${FIGURE} [part~="node"]`).first().waitFor();
      await expect
        .poll(() =>
          page
            .getByRole('heading', { level: 1 })
            .filter({ hasText: scenarioOf(id).title[language] ?? id })
            .count(),
        )
        .toBe(1);
      await walk(id, run, 0);
      if (versus) {
        const second = runOf(id, versus);
        await walk(`${id} ${versus}`, second, firstOwnStep(run, second, language));
        await page.keyboard.press('ArrowRight');
        await expectOutcomes(page, [run, second], language);
        const inView =
          viewport === LAPTOP
            ? ['.summaries + * .picture', '.outcome:last-child .picture', NEXT]
            : ['.summaries', NEXT];
        expect.soft(await outOfView(page, inView), id).toEqual([]);
      } else {
        await page.keyboard.press('ArrowRight');
        await expect.poll(() => page.innerText('.shown .takeaway p')).toBe(plain(run.takeaway, language));
        expect.soft(await outOfView(page, ['.shown .takeaway p']), id).toEqual([]);
      }
      await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight)).toBe(viewport.height);
      await checkAxe(id);
      await page.keyboard.press('ArrowRight');
      await page.waitForURL(`${site.url}challenges.html#challenge=task-${id}`);
    }
    await expect.poll(() => finishedLessons(page)).toEqual(core);
    expect(problems).toEqual([]);
  },
);

test('Next leads through the run without the rule to both outcomes, and Back returns', async () => {
  const run = runOf('stale-read');
  const off = runOf('stale-read', 'main/off');
  const from = firstOwnStep(run, off);
  const { page, problems } = await openLesson('stale-read', `#step=${run.steps.length}`);
  await expectStep(page, run, run.steps.length);
  await expect.poll(() => page.textContent(NEXT)).toBe(WORDS.en.toRuleOff);
  const goOnTo = async (number: number) => {
    if (await page.locator(`.run[data-run="main/off"] li:nth-child(${number}):not([data-read]) .prediction`).count())
      await page.click(NEXT);
    await page.click(NEXT);
    await expectStep(page, off, number);
  };
  await goOnTo(from + 1);
  await expect.poll(() => page.innerText('.shown .second-run')).toContain(WORDS.en.secondRun(from));
  await page.click(BACK);
  await expectStep(page, run, run.steps.length);

  for (let number = from + 1; number <= off.steps.length; number++) await goOnTo(number);
  await expect.poll(() => finishedLessons(page)).toEqual([]);
  await page.click(NEXT);
  await expectOutcomes(page, [run, off]);
  await expect
    .poll(() => page.locator('.outcome .safety b').allTextContents())
    .toEqual([WORDS.en.noViolation, WORDS.en.violation]);
  expect(new URL(page.url()).hash).toBe('#rule=off&step=outcomes');
  await expect.poll(() => finishedLessons(page)).toEqual(['stale-read']);
  await page.click(BACK);
  await expectStep(page, off, off.steps.length);
  await expect.poll(() => page.locator('.outcome').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('a comparison shows the failed write beside the committed one, and speed is not called safety', async () => {
  const { page } = await site.visit(`${learnPath('single-point-of-failure', 'en')}#step=outcomes`, { viewport: PHONE });
  const facts = () => page.locator('.summaries .facts').allInnerTexts();
  await expect.poll(facts).toEqual(['0 of 1 running · Write x = 2 failed', '2 of 3 running · Write x = 2 committed']);
  await expect.poll(() => outOfView(page, ['.summaries', NEXT])).toEqual([]);
  await expect.poll(() => page.textContent(NEXT)).toBe(WORDS.en.toTask);

  await page.goto(`${site.url}${learnPath('runaway-leader', 'en')}#step=outcomes`);
  await expect.poll(facts).toHaveLength(2);
  await expect.poll(() => page.innerText('.outcomes')).not.toMatch(/Safety/);
  await page.goto(`${site.url}${learnPath('runaway-leader', 'en')}#rule=off&step=2`);
  await expect.poll(() => page.innerText('.shown .violation b')).toBe(WORDS.en.checkerReports);
});

test('on a phone the last Next shows both verdicts with the takeaway, and each picture has one view', async () => {
  const run = runOf('figure-8');
  const off = runOf('figure-8', 'main/off');
  const { page } = await site.visit(`${learnPath('figure-8', 'en')}#rule=off&step=${off.steps.length}`, {
    viewport: { width: 390, height: 664 },
  });
  await expectStep(page, off, off.steps.length);
  await page.click(NEXT);
  await expect
    .poll(() => page.locator('.summaries .safety').allInnerTexts())
    .toEqual([WORDS.en.noViolation, WORDS.en.violation]);
  await expect.poll(() => page.innerText('.summaries .lead')).toBe(plain(run.takeaway));
  await expect.poll(() => outOfView(page, ['.summaries', NEXT])).toEqual([]);
  const views = page.locator('.picture .view:visible');
  await expect.poll(() => views.evaluateAll((all) => all.map(({ dataset }) => dataset.view))).toEqual(['logs', 'logs']);
  const lost = (side: number) => page.locator('.picture').nth(side).locator('.overwritten.alarming').count();
  await expect.poll(() => lost(1)).toBeGreaterThan(0);
  await expect.poll(() => lost(0)).toBe(0);
});

test('a learner can skip to the outcomes of a run and its variant, also for another design', async () => {
  const runs = [runOf('read-write-quorums'), runOf('read-write-quorums', 'r1-w1')];
  const { page, problems } = await openLesson('read-write-quorums', '#step=99');
  await expect.poll(() => page.textContent(NEXT)).toBe(WORDS.en.toVariant);
  await page.getByRole('button', { name: WORDS.en.skipToOutcomes }).click();
  await expectOutcomes(page, runs);
  await page.reload();
  await expectOutcomes(page, runs);
  await page.click('.invitations [data-variant]');
  await expect.poll(() => page.getAttribute('.run.shown', 'data-run')).toBe('two-writers');
  expect(problems).toEqual([]);
});

test('Next reaches the counterexample to R + W > N, and the chips appear after the first run', async () => {
  const { page, problems } = await openLesson('read-write-quorums');
  const places: string[] = [];
  const withChips: string[] = [];
  while ((await page.textContent(NEXT)) !== WORDS.en.toTask) {
    await page.click(NEXT);
    await page.locator('main:not([data-phase="playing"])').waitFor();
    const { hash } = new URL(page.url());
    places.push(hash);
    if (await page.isVisible('.chips')) withChips.push(hash);
  }
  expect(withChips).toEqual(places.slice(places.indexOf('#step=4')));
  expect(places.slice(-5)).toEqual([
    '#variant=r1-w1&step=outcomes',
    ...[1, 2, 3, 'takeaway'].map((step) => `#variant=unfinished-write&step=${step}`),
  ]);
  await expect.poll(() => page.innerText('.shown .takeaway p')).toContain('R + W > N is not enough');
  // A finished lesson offers them at once.
  await page.goto(site.url + learnPath('read-write-quorums', 'en'));
  await page.locator('.chips').waitFor();
  expect(problems).toEqual([]);
});

test('the ZooKeeper lesson ends with a client that missed its own write, at one moment on both sides', async () => {
  const { page } = await site.visit(`${learnPath('zookeeper-sessions', 'en')}#step=outcomes`, { viewport: LAPTOP });
  await expect
    .poll(() => page.locator('.outcome .facts').allInnerTexts())
    .toEqual(['Client one wrote 5, and its read is waiting', 'Client one missed its own write: it wrote 5 and read 4']);
  await expect.poll(() => page.locator('.outcome h2 small').allInnerTexts()).toEqual(['Step 4', 'Step 4']);
});

test('a violated property is stated once', async () => {
  const once = 'Election Safety is violated: two leaders were elected in one term.';
  const { page } = await openLesson('forget-the-vote', '#rule=off&step=99');
  await expect.poll(() => page.innerText('.shown .violation')).toBe(once);
  await page.click(NEXT);
  await expect.poll(() => page.innerText('.outcome .violation')).toBe(once);
});

test('an ending offers the next puzzle once', async () => {
  const { page } = await openLesson('split-vote', '#step=outcomes');
  const next = await page.getAttribute('.onward', 'href');
  expect(next).toContain('challenges.html');
  await expect.poll(() => page.locator(`.ending a[href="${next}"]`).count()).toBe(1);
});

test('a main run without a rule leads on to the variant that has one', async () => {
  const { page, problems } = await openLesson('case-partial-partition', '#step=takeaway');
  await expect.poll(() => page.textContent(NEXT)).toBe(WORDS.en.toVariant);
  await page.click(NEXT);
  await expectStep(page, runOf('case-partial-partition', 'five-servers'), 1);
  expect(problems).toEqual([]);
});

test.for([
  { id: 'stale-read', hash: '#step=takeaway', key: 'main' },
  { id: 'stale-read', hash: '#rule=off&step=takeaway', key: 'main/off' },
  { id: 'first-election', hash: '#step=outcomes', key: 'main' },
])('$id at $hash shows the takeaway of its run, and adds to the stored progress', async ({ id, hash, key }) => {
  const { page, problems } = await openLesson(id);
  await page.evaluate((hash) => {
    localStorage.setItem('raft-playground:finished-lessons', '["figure-8"]');
    location.hash = hash;
  }, hash);
  await page.locator('.shown .takeaway').waitFor();
  await expect.poll(() => page.innerText('.shown .takeaway p')).toBe(plain(runOf(id, key).takeaway));
  await expect.poll(() => finishedLessons(page)).toEqual(['figure-8', id]);
  expect(problems).toEqual([]);
});

test('the timeline, the list of steps and the arrow keys keep the text and the cluster together', async () => {
  const run = runOf('stale-read');
  const { page } = await openLesson('stale-read', '#step=1', { reducedMotion: 'no-preference' });
  await page.locator(FIGURE).getByRole('button', { name: 'Play' }).click();
  await page.locator('.shown li:nth-child(2)[data-read]').waitFor();
  await page.click('.shown li:first-child .step button');
  await expectStep(page, run, 1);
  await page.locator(FIGURE).getByRole('button', { name: 'Step 3' }).click();
  await expectStep(page, run, 3);
  await page.keyboard.press('ArrowLeft');
  await expectStep(page, run, 2);
});

test('a chip opens a variant, and the other language opens at the same step of it', async () => {
  const [variant] = scenarioOf('joint-consensus').variants ?? [];
  const run = runOf('joint-consensus', variant?.id);
  const { page, problems } = await openLesson('joint-consensus', '#step=99');
  await page.click('.shown li:first-child .step button');
  await page
    .locator('.chips')
    .getByRole('button', { name: variant?.title.en as string })
    .click();
  await expectStep(page, run, 1);
  await expect.poll(() => page.getAttribute(FIGURE, 'variant')).toBe(variant?.id);
  await page.selectOption('#language', 'zh');
  await page.waitForURL(`${site.url}learn/zh/joint-consensus.html#variant=${variant?.id}&step=1`);
  await expectStep(page, run, 1, 'zh');
  expect(problems).toEqual([]);
});

test('an address with an unknown variant or step opens the nearest place', async () => {
  const run = runOf('stale-read');
  const { page, problems } = await openLesson('stale-read', '#variant=none&step=99');
  await expectStep(page, run, run.steps.length);
  expect(problems).toEqual([]);
});

test('a takeaway links its citation to the paper', async () => {
  const { page } = await openLesson('stale-read', '#step=takeaway');
  await expect
    .poll(() => page.getAttribute('.shown .takeaway .citation', 'href'))
    .toBe('https://raft.github.io/raft.pdf');
});

test('an address with `start` and `end` opens that step in the Sandbox', async () => {
  const { page, problems } = await site.visit('index.html#scenario=stale-read&start=3&end=3');
  await page.locator('[controls] [part~="caption"]', { hasText: plain(runOf('stale-read').steps[2]) }).waitFor();
  expect(problems).toEqual([]);
});

test('without JavaScript the whole lesson can be read', async () => {
  const { runs } = lessonOf('figure-8');
  const context = await site.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  for (const language of ['en', 'zh'] as const) {
    await page.goto(site.url + learnPath('figure-8', language));
    const shown = await page.innerText('main');
    const texts = Object.values(runs).flatMap(({ steps, takeaway }) => [
      ...steps.flatMap(({ predict, ...step }) => (predict ? [step, predict, predict.reason] : [step])),
      takeaway,
    ]);
    for (const text of [scenarioOf('figure-8').question as Bilingual, ...texts])
      expect(shown).toContain(plain(text, language));
    await expect.poll(() => page.title()).toContain(scenarioOf('figure-8').title[language]);
    await expect.poll(() => page.locator('link[rel="alternate"][hreflang]').count()).toBeGreaterThanOrEqual(2);
    await expect.poll(() => page.isVisible('a[rel="next"]')).toBe(true);
  }
  await context.close();
});

test('if the engine cannot be downloaded, the lesson is shown as text', async () => {
  const { page } = await site.visit('about:blank', { alone: true });
  await page.route('**/*.wasm', (route) => route.abort());
  await page.goto(site.url + learnPath('stale-read', 'en'));
  await page.getByText(WORDS.en.cannotRun).waitFor();
  await expect.poll(() => page.innerText('main')).toContain(plain(runOf('stale-read', 'main/off').takeaway));
});

/** Moves the slider that sets a value whose JSON pointer ends like this. */
const slide = (page: Page, pointer: string, value: number) =>
  page.fill(`.slider input[data-set$="${pointer}"]`, String(value));
const readout = (page: Page, name: Readout) =>
  expect.poll(async () => Number.parseFloat((await page.innerText(`[data-readout="${name}"]`)).replaceAll(',', '')));

test('sliders: disk latency caps the throughput only without group commit', async () => {
  const { page, problems } = await openLesson('fsync-ceiling', '#step=99');
  await page.click('.shown li:first-child .step button');
  await page.click(BACK);
  await page.click('.chips [data-explore]');
  await readout(page, 'throughput').toBeGreaterThan(300);
  await page.click('.rule [data-rule="off"]');
  await readout(page, 'throughput').toBeLessThanOrEqual(100);
  await slide(page, '/disk/latencyMs', 50);
  await readout(page, 'throughput').toBeLessThanOrEqual(20);
  await page.click('.rule [data-rule="on"]');
  await readout(page, 'throughput').toBeGreaterThan(300);
  await expect.poll(() => page.inputValue('.slider input[data-set$="/disk/latencyMs"]')).toBe('50');
  await expect.poll(() => faults(page)).toEqual([]);

  await page.getByRole('button', { name: WORDS.en.backToStory }).click();
  await page.click(NEXT);
  await expectStep(page, runOf('fsync-ceiling'), 1);
  expect(problems).toEqual([]);
});

test('sliders: narrow timeouts cost elections, long ones cost downtime, and short ones are refused', async () => {
  const { page, problems } = await openLesson('timeout-bounds', '#step=explore');
  await readout(page, 'elections').toBeLessThan(5);
  await slide(page, '/electionTimeoutMs/0', 2000);
  await expect.poll(() => page.inputValue('.slider input[data-set$="/electionTimeoutMs/0"]')).toBe('300');
  await readout(page, 'elections').toBeGreaterThan(10);
  await slide(page, '/electionTimeoutMs/1', 2000);
  await slide(page, '/electionTimeoutMs/0', 1000);
  await readout(page, 'elections').toBeLessThan(5);
  await readout(page, 'downtime').toBeGreaterThan(900);

  await slide(page, '/electionTimeoutMs/0', 50);
  await page.getByText(WORDS.en.timeoutTooShort('50')).waitFor();
  await page.getByRole('button', { name: WORDS.en.backToStory }).click();
  await page.click(NEXT);
  await expectStep(page, runOf('timeout-bounds'), 1);
  expect(problems).toEqual([]);
});

test('sliders: a clock that drifts beyond the margin makes a lease read stale', async () => {
  const { page, problems } = await openLesson('lease-and-clock', '#step=explore');
  await readout(page, 'staleReads').toBe(0);
  const values = () => page.locator('.slider .value').allTextContents();
  await expect.poll(values).toEqual(['25%', '25%']);
  await slide(page, '/permille', 670);
  await readout(page, 'staleReads').toBe(1);
  await slide(page, '/leaseDriftPermille', 670);
  await readout(page, 'staleReads').toBe(0);
  await expect.poll(values).toEqual(['67%', '67%']);
  await slide(page, '/leaseDriftPermille', 500);
  await readout(page, 'staleReads').toBe(1);
  await page.click('.sandbox');
  await page.waitForURL(/\/#v1:/);
  await page.locator('[controls] .violation-card').waitFor();
  expect(problems).toEqual([]);
});

test('sliders: small quorums read stale values, and R and W stay within N', async () => {
  const { page, problems } = await openLesson('read-write-quorums', '#step=explore');
  await readout(page, 'staleReads').toBe(0);
  await slide(page, '/r', 1);
  await slide(page, '/w', 1);
  await readout(page, 'staleReads').toBeGreaterThan(0);
  await slide(page, '/n', 3);
  await slide(page, '/w', 5);
  await expect.poll(() => page.inputValue('.slider input[data-set$="/w"]')).toBe('3');
  await readout(page, 'staleReads').toBe(0);
  expect(problems).toEqual([]);
});

test('the first lesson draws no terms, no-ops or dashed entries, and the second one adds the last two', async () => {
  const untaught = async (id: string, hash: string, run: LessonRun) => {
    const { page } = await openLesson(id, `#${hash}step=3`);
    await expectStep(page, run, 3);
    const entries = page.locator(`${FIGURE} .entry:not(.blank)`);
    await entries.first().waitFor();
    return {
      terms: (await page.locator(`${FIGURE} :is(.pill.term, .entry-term):visible`).count()) > 0,
      noOp: (await entries.allTextContents()).join().includes('no-op'),
      dashed: await entries.evaluateAll((all) => all.some((one) => getComputedStyle(one).borderStyle === 'dashed')),
    };
  };
  const first = 'single-point-of-failure';
  const second = 'normal-operation';
  await expect(untaught(first, 'variant=three-servers&', runOf(first, 'three-servers'))).resolves.toEqual({
    terms: false,
    noOp: false,
    dashed: false,
  });
  await expect(untaught(second, '', runOf(second))).resolves.toEqual({ terms: false, noOp: true, dashed: true });
});

test('on a phone the violation is whole, and the logs show what was lost', async () => {
  const last = runOf('figure-8', 'main/off').steps.length;
  const { page } = await openLesson('figure-8', `#rule=off&step=${last}`, { viewport: PHONE });
  await page.locator(`${FIGURE} .overwritten[data-was="committed"]`).first().waitFor();
  const badge = page.locator(`${FIGURE} .violated`);
  await expect.poll(() => badge.evaluate((node) => node.scrollWidth - node.clientWidth)).toBe(0);
  await page.getByRole('button', { name: 'Cluster' }).click();
  await page.locator(`${FIGURE} .ring-legend summary`).click();
  await expect.poll(() => outOfView(page, [`${FIGURE} .legend-list`])).toEqual([]);
});

test('on a phone empty logs take no room', async () => {
  const { page } = await openLesson('split-vote', '', { viewport: PHONE });
  const heightOf = async (selector: string) => (await page.locator(`${FIGURE} ${selector}`).boundingBox())?.height ?? 0;
  await expect.poll(() => heightOf('[data-view="logs"]')).toBe(0);
  await expect.poll(() => heightOf('[data-view="ring"]')).toBeGreaterThan((await heightOf('.view-grid')) - 10);
});

test('the names of messages that pass each other do not overlap', async () => {
  for (const reducedMotion of ['reduce', 'no-preference'] as const) {
    const { page } = await openLesson('read-write-quorums', '#variant=two-writers&step=2', { reducedMotion });
    const tags = page.locator(`${FIGURE} .name-tag`, { hasText: 'Store' });
    await expect.poll(() => page.locator(FIGURE).evaluate(({ playing }: RaftPlayground) => playing)).toBe(false);
    await expect.poll(() => tags.count()).toBe(4);
    const boxes = await tags.evaluateAll((nodes) => nodes.map((node) => node.getBoundingClientRect().toJSON()));
    const overlaps = boxes.filter((a) =>
      boxes.some((b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom),
    );
    expect(overlaps, reducedMotion).toEqual([]);
  }
});

test('Enter on Next moves the focus to the options of a question, and an answer moves it back', async () => {
  const run = runOf('stale-read');
  const asked = run.steps.findIndex(({ predict }) => predict);
  const { page } = await openLesson('stale-read', `#step=${asked}`);
  await expectStep(page, run, asked);
  await page.locator(NEXT).press('Enter');
  await page.locator('.options button:first-child:focus').waitFor();
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
  await page.locator('.shown .options button:nth-child(2)[data-chosen]').waitFor();
  await page.keyboard.press('Enter');
  await expectStep(page, run, asked + 1);
});
