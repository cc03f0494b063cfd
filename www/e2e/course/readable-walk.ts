// Visits every step of a lesson, or the opening of a puzzle, and collects what cannot be read there.

import type { Page } from 'playwright-core';
import { readLesson } from '../../../tools/scripts/site/lesson-files.mjs';
import { formatHash, type Place } from '../../app/lesson/address.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import type { Lesson } from '../../src/scenario/lessons/lesson.js';
import { WAIT_MS } from '../../testing/time-limits.js';
import { unreadable } from './readable.js';
import { type Needs, offScreen } from './readable-step.js';

/** Called at each place once the page is at rest, for example to take a screenshot. */
export type OnPlace = (name: string) => Promise<unknown>;

export async function problemsAtRest(page: Page): Promise<string[]> {
  const deadline = Date.now() + WAIT_MS;
  while (Date.now() < deadline) {
    const problems = await page.evaluate(unreadable);
    if (problems) return problems;
  }
  throw new Error(`${page.url()} does not come to rest`);
}

/** The start of the main run, the steps and the takeaway of each run, each comparison, and the sliders. */
export function placesOf({ runs, explore }: Lesson): Place[] {
  const places = Object.entries(runs).flatMap(([run, { steps, compare }]): Place[] => [
    // A question before the first step is asked at the start.
    ...(run !== 'main' && steps[0]?.predict ? [{ run, at: 0 }] : []),
    ...steps.map((_, i) => ({ run, at: i + 1 })),
    { run, at: 'takeaway' },
    ...(compare ? [{ run, at: 'outcomes' } as const] : []),
  ]);
  return [{ run: 'main', at: 0 }, ...places, ...(explore ? [{ run: 'main', at: 'explore' } as const] : [])];
}

function needsAt({ runs }: Lesson, { run, at }: Place): Needs {
  if (at === 'outcomes') return { text: '.outcomes :is(.lead, .conclusion)', targets: [] };
  if (at === 'explore') return { text: '.exploration label', targets: [] };
  if (at === 0) return { text: 'main .question', targets: [], isOpening: true };
  const { highlight } = runs[run]?.steps.at(at === 'takeaway' ? -1 : at - 1) ?? {};
  const text = at === 'takeaway' ? '.takeaway p' : `li:nth-child(${at}) .step p`;
  return { text: `.run[data-run="${run}"] ${text}`, targets: highlight?.match(/[^\s,]+/g) ?? [] };
}

/** Opens each marked tab, measures its view, and returns to the main view. */
async function problemsBehindTabs(page: Page, needs: Needs): Promise<string[]> {
  const figure = page.locator('main > [layout="lesson"]');
  const open = (view: unknown) => figure.locator(`[data-tab="${view}"]`).dispatchEvent('click');
  const marked = await figure.locator('[data-marked]:visible').evaluateAll((tabs) => tabs.map((it) => it.dataset.tab));
  if (marked.length === 0) return [];
  const main = await figure.getAttribute('main-view');
  const found: string[] = [];
  for (const view of marked) {
    await open(view);
    await figure.locator(`.view[data-view="${view}"]`).waitFor();
    found.push(...(await problemsAt(page, needs)).map((problem) => `behind the tab ${view}, ${problem}`));
  }
  await open(main);
  return found;
}

/** The pages on which a wait has run out. Their test has failed, so it does not wait at each further place. */
const failed = new WeakSet<Page>();

/** A page is also at rest while it downloads a drawing, so this waits for the problems to go. */
async function problemsAt(page: Page, needs: Needs): Promise<string[]> {
  const deadline = Date.now() + (failed.has(page) ? 0 : WAIT_MS);
  for (;;) {
    const problems = [...(await problemsAtRest(page)), ...(await page.evaluate(offScreen, needs))];
    if (problems.length === 0) return problems;
    if (Date.now() < deadline) continue;
    failed.add(page);
    return problems;
  }
}

async function goTo(page: Page, place: Place): Promise<void> {
  await page.evaluate(async (hash) => {
    history.replaceState(null, '', location.pathname + location.search + hash);
    dispatchEvent(new HashChangeEvent('hashchange'));
  }, formatHash(place));
  await page.waitForFunction(({ run, at }) => {
    const facts = [...document.querySelectorAll('.outcome .facts')];
    if (at === 'outcomes') return facts.length > 0 && facts.every(({ textContent }) => textContent);
    if (at === 'explore') return [...document.querySelectorAll('.exploration dd')].some((it) => it.textContent !== '–');
    const figure = document.querySelector('main > [layout="lesson"]') as RaftPlayground;
    const steps = document.querySelectorAll(`.run[data-run="${run}"] ol > li`).length;
    const moment = at === 0 ? { step: 0, timeMs: 0 } : figure.moments[(at === 'takeaway' ? steps : Number(at)) - 1];
    const header = figure.cluster?.view();
    return (
      !figure.playing &&
      header &&
      moment &&
      (at === 0 || header.step === moment.step) &&
      header.timeMs === moment.timeMs
    );
  }, place);
}

/** Presses Next if that asks a question, and measures the question. Then gives the longest wrong answer, and measures the reason. */
async function problemsOfQuestion(page: Page, { run, at }: Place, onPlace?: OnPlace): Promise<string[]> {
  if (typeof at !== 'number') return [];
  const prediction = `.run[data-run="${run}"] li:nth-child(${at + 1}) .prediction`;
  const question = `${prediction}:not([data-answered])`;
  if ((await page.locator(question).count()) === 0) return [];
  await page.locator('.controls > .next').dispatchEvent('click');
  await page.locator(question).waitFor();
  const problems = await problemsAt(page, { text: `${question} .asked`, targets: [] });
  await onPlace?.(`${run} question ${at + 1}`);
  await page.locator(`${question} .options button:not([data-correct])`).evaluateAll((options: HTMLElement[]) => {
    options.toSorted((a, b) => b.textContent.length - a.textContent.length)[0]?.click();
  });
  const ofReason = await problemsAt(page, { text: `${prediction} .reason`, targets: [] });
  await onPlace?.(`${run} reason ${at + 1}`);
  return [
    ...problems.map((problem) => `at the question, ${problem}`),
    ...ofReason.map((problem) => `at the reason, ${problem}`),
  ];
}

/** The page has the lesson open, with reduced motion. */
export async function walkLesson(page: Page, id: string, onPlace?: OnPlace): Promise<string[]> {
  await page.locator('main > [layout="lesson"] .view').first().waitFor({ state: 'attached' });
  const found: string[] = [];
  const lesson = readLesson(id);
  for (const place of placesOf(lesson)) {
    await goTo(page, place);
    const name = `${place.run} ${place.at}`;
    const needs = needsAt(lesson, place);
    const problems = await problemsAt(page, needs);
    await onPlace?.(name);
    // A takeaway has the views of the last step.
    if (place.at !== 'takeaway') problems.push(...(await problemsBehindTabs(page, needs)));
    problems.push(...(await problemsOfQuestion(page, place, onPlace)));
    found.push(...problems.map((problem) => `${name}: ${problem}`));
  }
  return found;
}

/** The page has the puzzle open. */
export async function walkPuzzle(page: Page, onPlace?: OnPlace): Promise<string[]> {
  await page.locator('[data-server="1"]').first().waitFor();
  const found = await problemsAtRest(page);
  await onPlace?.('opening');
  return found;
}
