// A seeded random visitor makes work and moves around the site. Then it closes all tabs, and must find everything in a new one.
// Each edit adds a unique mark, such as `value_3`, which a model records. The nightly walks with even seeds use plain http.
// CI runs one walk of ten steps, and a nightly walk has 30. A failure lists them. To add a kind of step, edit steps.ts.

import { expect, onTestFailed, test } from 'vitest';
import { useSite } from '../support/harness.js';
import { overPlainHttp } from '../support/plain-http.js';
import { markLeaving } from './pages.js';
import { findWork } from './search.js';
import { chooseStep, MOVING_STEPS, STEPS, type Step } from './steps.js';
import { Visitor } from './visitor.js';

const site = useSite();

const OPTIONS = { viewport: { width: 1366, height: 660 }, reducedMotion: 'reduce' } as const;

/** `plan` has, for each step, those that the visitor chooses from. */
async function walk(seed: number, plan: Step[][], isPlainHttp = false): Promise<void> {
  const { context, url } = isPlainHttp
    ? await overPlainHttp(OPTIONS)
    : { context: await site.newContext(OPTIONS), url: site.url };
  await context.addInitScript(() => location.host && localStorage.setItem('raft-playground-tour', 'over'));
  await context.addInitScript(markLeaving);
  const visitor = new Visitor(context, url, seed);
  const log: string[] = [];
  onTestFailed(({ task }) => {
    const [error] = task.result?.errors ?? [];
    if (error) error.message += `\n${[...log, ...visitor.problems].join('\n')}`;
  });

  await visitor.openTab('./#sandbox');
  for (const [index, steps] of plan.entries()) {
    const step = await chooseStep(visitor, steps);
    log.push(`${index + 1}. ${step.name}`);
    const detail = String((await step.take(visitor)) ?? '').slice(0, 100);
    log.push(`${log.pop()}${detail && ` (${detail})`} → ${visitor.page.url().slice(url.length).slice(0, 50)}`);
  }

  log.push('close all tabs, and search in a new one');
  while (visitor.tabs.length > 0) await visitor.closeTab();
  await visitor.openTab('./');
  const found = await findWork(visitor.page);
  expect(visitor.model.pieces).not.toEqual([]);
  expect(visitor.model.lost(found), 'lost work').toEqual([]);
  expect(visitor.problems).toEqual([]);
}

test('a short walk loses nothing', { tags: ['quick', 'chromium'] }, async () => {
  const work = [
    "choose a run in the title's menu, and write",
    'put the run in a post, and edit a caption',
    'edit the Embed text',
    'make a move in a challenge',
  ];
  await walk(
    0,
    work.flatMap((name) => [STEPS.filter((step) => step.name === name), MOVING_STEPS]),
  );
});

for (let seed = 1; seed <= 10; seed++) {
  const isPlainHttp = seed % 2 === 0;
  test(
    `the walk with seed ${seed} loses nothing${isPlainHttp ? ' over plain http' : ''}`,
    { tags: ['nightly', 'chromium'] },
    () => walk(seed, Array(30).fill(STEPS), isPlainHttp),
  );
}
