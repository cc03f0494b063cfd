// The built-in experiments, from a fresh page to their end.

import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { raftSim, root } from '../../../tools/scripts/build/paths.mjs';
import { readLesson } from '../../../tools/scripts/site/lesson-files.mjs';
import { plainText } from '../../src/scenario/lessons/lesson.js';
import { scanFolder } from '../../testing/scan.js';
import { holdBack, playToTheEnd, position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();

test('Figure 8 with the rule off: the checker shows a committed entry overwritten', async () => {
  const { page, problems } = await site.visit('#scenario=figure-8');
  const element = await ready(page);
  const rule = element.locator('[data-do="tryRule"]');
  if (await rule.isChecked()) await rule.click();
  await expect.poll(() => element.locator('.modified').isVisible()).toBe(true);

  await playToTheEnd(element);
  await expect.poll(() => element.locator('.violation-card').isVisible()).toBe(true);
  const { violations } = await position(element);
  expect(violations).toBeGreaterThan(0);
  await expect
    .poll(() => element.locator('.violation-card').textContent())
    .toMatch(/Leader Completeness|State Machine Safety/);
  expect(problems).toEqual([]);
});

test('Figure 8 with the rule on: the same schedule ends without a violation', async () => {
  const { page, problems } = await site.visit('#scenario=figure-8');
  const element = await ready(page);
  const rule = element.locator('[data-do="tryRule"]');
  if (!(await rule.isChecked())) await rule.click();
  await page.waitForFunction(() =>
    document
      .querySelector('raft-playground')
      ?.cluster?.rules()
      .every(({ on, name }) => on || name !== 'commitCurrentTermOnly'),
  );

  await playToTheEnd(element);
  await expect.poll(async () => (await position(element)).violations).toBe(0);
  await expect.poll(() => element.locator('.violation-card').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('the rule of an experiment can be switched off in a run that came by a link, and on again', async () => {
  const sender = await site.visit('#scenario=figure-8', { reducedMotion: 'reduce' });
  const link = await (await ready(sender.page)).evaluate(async (node: HTMLElementTagNameMap['raft-playground']) => {
    node.cluster?.runScript();
    return (await node.cluster?.link()) ?? '';
  });
  const { page, problems } = await site.visit(link, { reducedMotion: 'reduce' });
  const element = await ready(page);
  const rule = element.locator('[data-do="tryRule"]');
  const isOn = () =>
    element.evaluate(({ cluster }: HTMLElementTagNameMap['raft-playground']) => {
      const { rule } = cluster?.scenario() ?? {};
      return cluster?.rules().find(({ name }) => name === rule)?.on;
    });
  await expect.poll(async () => [await rule.isChecked(), await isOn()]).toEqual([true, true]);
  for (const on of [false, true]) {
    await rule.click();
    await expect.poll(isOn).toBe(on);
    await expect.poll(() => rule.isChecked()).toBe(on);
  }
  expect(problems).toEqual([]);
});

test('split brain: two leaders in different terms, one of which can commit; all claims hold', async () => {
  const { page, problems } = await site.visit('#scenario=split-brain');
  const element = await ready(page);
  await playToTheEnd(element);
  const results = await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) =>
    node.cluster?.expectations().map(({ result }) => result),
  );
  expect(results?.length).toBeGreaterThan(0);
  expect(new Set(results)).toEqual(new Set(['held']));
  await expect.poll(async () => (await position(element)).violations).toBe(0);
  expect(problems).toEqual([]);
});

test('every experiment and variant, with and without its rule, is the same run in the browser as natively', async () => {
  const folder = new URL('../../../scenarios/', import.meta.url);
  const names = scanFolder(folder, /\.json$/);
  const scenarios = names.map((name) => readFileSync(new URL(name, folder), 'utf8')).filter(isOfRaft);
  const hashes: Record<string, unknown> = JSON.parse(
    readFileSync(new URL('../raft-sim/tests/all/expected-hashes.json', folder), 'utf8'),
  );
  const others = names.filter((name) => !isOfRaft(readFileSync(new URL(name, folder), 'utf8')));
  const expected = Object.fromEntries(
    Object.entries(hashes).filter(([run]) => !others.some((name) => run.startsWith(name.replace('.json', '')))),
  );
  const { page, problems } = await site.visit();
  // As text, because the test runner would rewrite an `import()` in a function.
  const engine = await page.evaluateHandle<typeof import('../../src/engine.js')>(`import('${site.url}engine.js')`);
  const found = await engine.evaluate(async ({ Cluster }, scenarios) => {
    const found: Record<string, unknown> = {};
    for (const json of scenarios) {
      const base = await Cluster.fromScenario(json);
      for (const { name, scenario } of base.runs()) {
        const cluster = await Cluster.fromScenario(scenario);
        cluster.runScript();
        const { step, events } = cluster.frame().header;
        const hashes = { traceHash: cluster.traceHash(), stateHash: cluster.stateHash() };
        found[name] = cluster.problems().length > 0 ? cluster.problems() : { steps: step, events, ...hashes };
        cluster.dispose();
      }
      base.dispose();
    }
    return found;
  }, scenarios);
  expect(found).toEqual(expected);
  expect(problems).toEqual([]);
});

test('figure 8 is the same run by the program that cargo builds', { tags: 'quick' }, async () => {
  const native = await runNatively('figure-8', 'off');
  const { page } = await site.visit('#scenario=figure-8&rule=off');
  const element = await ready(page);
  const inPage = await element.evaluate((node: HTMLElementTagNameMap['raft-playground'], steps) => {
    for (let i = 0; i < steps; i++) node.cluster?.step();
    return { trace: node.cluster?.traceHash(), state: node.cluster?.stateHash() };
  }, native.steps);
  expect(inPage).toEqual({ trace: native.trace, state: native.state });
});

test('an experiment is chosen from the list, also after a reload, and a variant by its name in the address', async () => {
  const { page, problems } = await site.visit();
  await page.selectOption('#experiments', 'scenario=two-f-plus-one');
  const element = await ready(page);
  await page.waitForFunction(
    () => document.querySelector('raft-playground')?.cluster?.scenario().id === 'two-f-plus-one',
  );
  expect(new URL(page.url()).hash).toBe('#scenario=two-f-plus-one');
  // A font that is still on its way when the page goes would count as lost.
  await page.evaluate(() => document.fonts.ready.then(() => undefined));
  // Browsers keep what was chosen in a page, each in its own way.
  await page.reload();
  await expect.poll(() => page.locator('#experiments').inputValue()).toBe('scenario=two-f-plus-one');
  await page.goto(new URL('#scenario=two-f-plus-one&variant=seven', site.url).href);
  await page.waitForFunction(
    () => document.querySelector('raft-playground')?.cluster?.scenario().cluster.servers === 7,
  );
  await expect.poll(async () => (await position(element)).statuses.length).toBe(7);
  expect(problems).toEqual([]);
});

test('an experiment that is chosen while the engine is still loading is the one that is shown', async () => {
  const page = await (await site.newContext()).newPage();
  const release = await holdBack(page, '**/*.wasm');
  const asked = page.waitForRequest('**/*.wasm');
  await page.goto(`${site.url}#sandbox`);
  await asked;
  await page.selectOption('#experiments', 'scenario=two-f-plus-one');
  release();
  const element = await ready(page);
  const id = await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => node.cluster?.scenario().id);
  expect(id).toBe('two-f-plus-one');
});

test('an invalid address shows an error, and still opens a cluster', async () => {
  const { page, problems } = await site.visit('#scenario=figure-8&rule=maybe');
  await expect.poll(() => page.locator('raft-playground .notice').textContent()).toContain('rule must be on or off');
  await expect.poll(() => page.locator('raft-playground .ring [data-server]').count()).toBe(5);
  expect(problems).toEqual([]);
});

/** Whether a scenario is of Raft, not of another design that is there for contrast. */
const isOfRaft = (json: string) => JSON.parse(json).cluster.design === undefined;

/** The same experiment by the program that `cargo` builds; it says how many steps it took and where they led. */
async function runNatively(scenario: string, rule: string): Promise<{ steps: number; trace: string; state: string }> {
  const arguments_ = ['run', `scenarios/${scenario}.json`];
  if (rule === 'off') arguments_.push('--without-rule');
  const { stdout } = await promisify(execFile)(raftSim, arguments_, { cwd: root });
  const [, steps] = /: (\d+) steps/.exec(stdout) ?? [];
  const [, trace, state] = /trace ([0-9a-f]{16}), state ([0-9a-f]{16})/.exec(stdout) ?? [];
  if (!steps || !trace || !state) throw new Error(`raft-sim says something else: ${stdout}`);
  return { steps: Number(steps), trace, state };
}

test.each([
  ['joint-consensus', 'main'],
  ['why-no-op', 'main/off'],
  ['split-brain', 'main/off'],
  ['catch-up-first', 'main'],
])('the Sandbox plays %s %s through every caption of that run, also past a violation', async (id, run) => {
  const rule = run.endsWith('/off') ? '&rule=off' : '';
  const { page, problems } = await site.visit(`#scenario=${id}${rule}`);
  const element = await ready(page);
  const texts: string[] = readLesson(id).runs[run].steps.map(({ en }: { en: string }) => plainText(en));
  const reached = await element.evaluate(
    (node: HTMLElementTagNameMap['raft-playground'], last) =>
      new Promise<number[]>((resolve) => {
        const numbers: number[] = [];
        node.addEventListener('momentchange', (event) => {
          const { number } = (event as CustomEvent).detail;
          if (number > 0) numbers.push(number);
          if (number === last) resolve(numbers);
        });
        node.setAttribute('speed', '0.4');
        node.play();
      }),
    texts.length,
  );
  expect(reached).toEqual(texts.map((_, i) => i + 1));
  await expect.poll(() => element.locator('[part="caption"]').textContent()).toBe(texts.at(-1));
  expect(problems).toEqual([]);
});
