// Pages that were written for a release do what they did there. Programs for Node are in testing/releases/released-examples.test.ts.

import type { Locator, Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { example } from '../../testing/examples.js';
import { position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

type Playground = HTMLElementTagNameMap['raft-playground'];
type Contrast = HTMLElementTagNameMap['raft-contrast'];

const site = useSite();
const QUICK = { tags: 'quick' };
const SCRIPT = '<script type="module" src="raft-playground.js"></script>';

/** Serves a page beside the site's files. Examples that name the folder `raft/` find them too. */
async function publish(markup: string, files: Record<string, string> = {}) {
  const { page, problems } = await site.visit('about:blank', { reducedMotion: 'no-preference' });
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
    ${markup.replace(/(src|href)="\/?raft\//g, '$1="')}`;
  await page.route(`${site.url}post.html`, (route) => route.fulfill({ contentType: 'text/html', body }));
  for (const [name, text] of Object.entries(files))
    await page.route(site.url + name, (route) => route.fulfill({ body: text }));
  await page.goto(`${site.url}post.html`);
  return { page, problems };
}

/** Plays at full speed until playback stops by itself. */
async function playOn(element: Locator) {
  await element.evaluate(async (node: Playground) => {
    node.setAttribute('speed', '1000');
    node.play();
    while (node.playing) await new Promise(requestAnimationFrame);
  });
  return position(element);
}

/** At each caption: the leader of the latest term, and the value of `x` in its state machine. */
const storyOf = (element: Locator) =>
  element.evaluate((node: Playground) =>
    node.moments.map(({ number }) => {
      node.goTo(number);
      const leaders = node.cluster
        ?.view()
        .servers.filter(({ role, status }) => role === 'leader' && status !== 'crashed');
      const id = leaders?.sort((a, b) => b.currentTerm - a.currentTerm)[0]?.id;
      return id ? `S${id} ${node.cluster?.state(id).x ?? '-'}` : 'none';
    }),
  );

const fence = (text: string) => `<pre><code class="language-raft">${text.replaceAll('>', '&gt;')}</code></pre>`;

async function nth(page: Page, index: number): Promise<Locator> {
  const element = page.locator('raft-playground').nth(index);
  await element.scrollIntoViewIfNeeded();
  await expect.poll(() => element.evaluate((node: Playground) => node.cluster !== null)).toBe(true);
  return element;
}

describe('172bb09', () => {
  test('an action at `ready` is on branch 0, and the moments stay reachable', QUICK, async () => {
    const [markup, script] = [1, 2].map((number) => example('172bb09', 'docs/element.md', number));
    const { page, problems } = await publish(`${markup}<script type="module">${script}</script>`);
    const element = await ready(page);
    await expect.poll(() => position(element)).toMatchObject({ branch: 0, headStep: 1, statuses: [1, 0, 0, 0, 0] });
    const found = await element.evaluate((node: Playground) => {
      const before = [node.cluster?.branches().length, node.cluster?.actions(0).length];
      node.goTo(2);
      return { before, moment: node.moments[1]?.step, status: node.cluster?.inspect(1).status };
    });
    expect(found.before).toEqual([1, 1]);
    expect(found.status).not.toBe('crashed');
    await expect.poll(() => position(element)).toMatchObject({ branch: 1, step: found.moment });
    expect(problems).toEqual([]);
  });

  test.each([
    ["the README's application", example('172bb09', 'README.md', 1).replace('controls', 'rule="off" $&')],
    [
      "the article's figure",
      `${SCRIPT}<raft-playground scenario="figure-8" rule="off" controls="mini"></raft-playground>`,
    ],
  ])('%s stops at its violation, and then plays on', QUICK, async (_, markup) => {
    const { page, problems } = await publish(markup);
    const element = await ready(page);
    await expect.poll(async () => (await position(element)).headStep).toBe(0);
    const { step } = await playOn(element);
    const violation = await element.evaluate(({ cluster }: Playground) =>
      cluster?.violations().find(({ invariant }) => invariant === cluster.experiment.breaks),
    );
    expect(violation?.step).toBe(step);
    await element.evaluate((node: Playground) => node.play());
    await expect.poll(async () => (await position(element)).step).toBeGreaterThan(step);
    expect(problems).toEqual([]);
  });

  test('a figure plays on after its script', QUICK, async () => {
    const script = [{ caption: { en: 'Watch the election.' } }];
    const scenario = { version: 1, id: 'x', title: { en: 'x' }, cluster: { servers: 3, seed: 1 }, script };
    const files = { 'my-experiment.json': JSON.stringify(scenario) };
    const { page, problems } = await publish(example('172bb09', 'docs/authoring.md', 1), files);
    const element = await ready(page);
    const moments = await element.evaluate((node: Playground) => node.moments.map(({ text }) => text));
    expect(moments).toEqual(['Watch the election.']);
    await element.evaluate((node: Playground) => {
      node.setAttribute('speed', '1');
      node.play();
    });
    await expect.poll(async () => (await position(element)).roles).toContain(3);
    await expect.poll(() => element.evaluate((node: Playground) => node.playing)).toBe(true);
    await expect.poll(() => element.locator('[part="caption"]').textContent()).toBe('Watch the election.');
    expect(problems).toEqual([]);
  });

  test(
    '`seek`, `playTo` and the timeline reach what has not been played, and `play()` never rewinds',
    QUICK,
    async () => {
      const { page, problems } = await publish(example('172bb09', 'docs/element.md', 1));
      const element = await ready(page);
      const steps = await element.evaluate((node: Playground) => node.moments.map(({ step }) => step));
      await element.evaluate((node: Playground) => node.seek(7));
      await expect.poll(() => position(element)).toMatchObject({ step: 7, headStep: 7 });
      await element.evaluate(async (node: Playground) => {
        node.setAttribute('speed', '1');
        node.playTo(2);
        while (node.playing) await new Promise(requestAnimationFrame);
      });
      await expect.poll(async () => (await position(element)).step).toBe(steps[1]);
      await element.locator('input.seek').fill('100');
      await expect.poll(async () => (await position(element)).step).toBe(steps.at(-1));

      const end = await playOn(element);
      const next = await element.evaluate(async (node: Playground) => {
        node.play();
        await new Promise(requestAnimationFrame);
        node.pause();
        return node.cluster?.view().timeMs;
      });
      expect(next).toBeGreaterThanOrEqual(end.timeMs);
      await element.locator('input.seek').fill('100');
      await expect.poll(async () => (await position(element)).timeMs).toBeGreaterThanOrEqual(end.timeMs - 0.01);
      expect(problems).toEqual([]);
    },
  );

  test('<raft-contrast> starts at step 0, and its cluster acts and saves', QUICK, async () => {
    const { page, problems } = await publish(example('172bb09', 'docs/workshop.md', 2));
    await page.waitForFunction(() => document.querySelector('raft-contrast')?.cluster);
    const found = await page.locator('raft-contrast').evaluate((node: Contrast) => {
      const start = node.cluster?.view().step;
      node.cluster?.act({ type: 'crash', server: 2 });
      node.cluster?.advanceTo(2_000, 10_000);
      node.refresh();
      const { branches } = JSON.parse(node.cluster?.save() ?? '');
      const operations = node.cluster?.history(0, 100).length ?? 0;
      return { start, branches: branches.length, timeMs: node.cluster?.view().timeMs, hasHistory: operations > 0 };
    });
    expect(found).toEqual({ start: 0, branches: 1, timeMs: 2_000, hasHistory: true });
    expect(problems).toEqual([]);
  });
});

describe('4b4f5f8', () => {
  const embedding = (...numbers: number[]) => example('4b4f5f8', 'docs/embedding.md', ...numbers);

  test('a figure is run ahead, stops at its end, rewinds there, and forks for an action', QUICK, async () => {
    const { page, problems } = await publish(example('4b4f5f8', 'README.md', 1));
    const element = await ready(page);
    const { step, headStep } = await position(element);
    expect([step, headStep > 100]).toEqual([0, true]);
    await expect(playOn(element)).resolves.toMatchObject({ step: headStep });
    await element.evaluate((node: Playground) => {
      node.play();
      node.pause();
      node.cluster?.crash(1);
    });
    await expect.poll(() => position(element)).toMatchObject({ branch: 1, step: 1 });
    expect(problems).toEqual([]);
  });

  test('scenarios in place and fenced blocks tell the same stories, and prose moves them', QUICK, async () => {
    const fences = [embedding(5), example('4b4f5f8', 'docs/README.md', 1), example('4b4f5f8', 'docs/text-form.md', 1)];
    const compared = example('4b4f5f8', 'docs/text-form.md', 2);
    const { page, problems } = await publish(SCRIPT + embedding(2, 3, 4) + [...fences, compared].map(fence).join(''));
    const stories = [
      ['S1 1', 'S2 1'],
      ['none', 'S1 -'],
      ['S1 1'],
      ['S1 -', 'S1 1', expect.stringMatching(/^S[23] /)],
      ['S1 -', 'S1 -', 'S3 2'],
    ];
    for (const [index, story] of stories.entries())
      await expect(nth(page, index).then(storyOf)).resolves.toEqual(story);
    await expect.poll(async () => (await nth(page, 5)).locator('.log-view').count()).toBe(2);

    const crash = await nth(page, 0);
    await crash.evaluate((node: Playground) => node.goTo(1));
    await page.getByText('the crash').click();
    await expect.poll(async () => (await position(crash)).statuses).toEqual([1, 0, 0]);
    expect(problems).toEqual([]);
  });

  test('the text form plays as a story in any element', QUICK, async () => {
    const files = { 'my-scenario.json': example('4b4f5f8', 'docs/README.md', 1) };
    const { page } = await publish(SCRIPT + example('4b4f5f8', 'docs/authoring.md', 2), files);
    const element = await ready(page);
    const { headStep } = await position(element);
    expect(headStep).toBeGreaterThan(0);
    await expect(playOn(element)).resolves.toMatchObject({ step: headStep });
  });

  test('a script crashes a server of a free cluster, and gets its console API', QUICK, async () => {
    const debug = `<script type="module">${example('4b4f5f8', 'docs/devtools.md', 5)}</script>`;
    const { page, problems } = await publish(example('4b4f5f8', 'docs/element.md', 1) + debug);
    const element = await ready(page);
    await expect.poll(() => position(element)).toMatchObject({ branch: 0, statuses: [1, 0, 0] });
    await page.waitForFunction('globalThis.raft?.cluster === document.querySelector("raft-playground").cluster');
    expect(problems).toEqual([]);
  });

  test("the Sandbox's console stops at the next leader, and explains it", QUICK, async () => {
    const { page, problems } = await site.visit();
    const element = await ready(page);
    await page.waitForFunction(() => 'breakOn' in (Reflect.get(globalThis, 'raft') ?? {}));
    const run = (code: string) => page.evaluate(`(async () => { ${code} })()`);
    await element.evaluate((node) => node.setAttribute('speed', '1'));
    await run(example('4b4f5f8', 'docs/devtools.md', 1));
    await page.waitForFunction(() => !document.querySelector('raft-playground')?.playing);
    const [won, causes] = (await run(
      `${example('4b4f5f8', 'docs/devtools.md', 2)} return [won.step, raft.why(won).length];`,
    )) as number[];
    await expect.poll(async () => (await position(element)).step).toBe(won);
    expect(causes).toBeGreaterThan(2);
    expect(problems).toEqual([]);
  });

  test('an iframe opens at its moment, and takes the height of its figure', QUICK, async () => {
    const { page, problems } = await publish(embedding(6));
    const element = page.frameLocator('iframe').locator('raft-playground');
    const isAtMoment = (node: Playground) =>
      node.cluster !== null && node.cluster.view().step === node.moments[1]?.step;
    await expect.poll(() => element.evaluate(isAtMoment)).toBe(true);
    const height = async (locator: Locator) => Math.round((await locator.boundingBox())?.height ?? 0);
    await expect.poll(async () => (await height(page.locator('iframe'))) - (await height(element))).toBe(0);
    expect(problems).toEqual([]);
  });
});
