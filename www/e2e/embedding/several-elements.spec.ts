// Several clusters on one page know nothing of each other, and a broken one is never shown as if it were Raft.

import { expect, test } from 'vitest';
import { position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();

test('what is done in one embed of a page leaves the other alone', async () => {
  const { page, problems } = await site.visit('host-page.html');
  const first = await ready(page, '#split-brain');
  const second = await ready(page, '#figure-8');
  const untouched = await position(second);
  await first.evaluate((node: HTMLElementTagNameMap['raft-playground']) => node.step(20));
  await first.locator('.seek').press('ArrowRight');
  await expect.poll(async () => (await position(first)).step).toBe(21);
  await expect.poll(() => position(second)).toEqual(untouched);
  expect(problems).toEqual([]);
});

test('ids are unique across embeds, and one engine serves both', async () => {
  const { page } = await site.visit('host-page.html');
  await ready(page, '#split-brain');
  await ready(page, '#figure-8');
  await page
    .locator('raft-playground')
    .evaluateAll((nodes) => nodes.map((node) => node.setAttribute('controls', 'full')));
  await page.locator('#figure-8 .tools').waitFor();
  const ids = await page.evaluate(() =>
    [...document.querySelectorAll('raft-playground')].flatMap((node) =>
      [...(node.shadowRoot?.querySelectorAll('[id]') ?? [])].map(({ id }) => id),
    ),
  );
  expect(ids.length).toBeGreaterThan(0);
  expect(new Set(ids).size).toBe(ids.length);
  const fetched = await page.evaluate(() =>
    performance.getEntriesByType('resource').flatMap(({ name }) => /raft_wasm_([a-z]+).*\.wasm$/.exec(name)?.[1] ?? []),
  );
  expect(fetched).toEqual(['bg']);
});

test('an element that is moved keeps its cluster, one that is removed gives it up', async () => {
  const { page, problems } = await site.visit('host-page.html');
  const element = await ready(page, '#split-brain');
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => node.step(7));
  await element.evaluate((node) => document.body.append(node));
  await expect.poll(async () => (await position(element)).step).toBe(7);
  const code = await element.evaluate(async (node: HTMLElementTagNameMap['raft-playground']) => {
    const { cluster } = node;
    node.remove();
    await new Promise((resolve) => setTimeout(resolve));
    try {
      cluster?.step();
      return 'still alive';
    } catch (error) {
      return (error as { code: string }).code;
    }
  });
  expect(code).toBe('disposed');
  expect(problems).toEqual([]);
});

test('an element that is removed and added again while its code loads is mounted once', async () => {
  const { page, problems } = await site.visit('host-page.html');
  await ready(page, '#split-brain');
  const seen = await page.evaluate(async () => {
    const node = document.createElement('raft-playground');
    const isReady = new Promise((resolve) => node.addEventListener('ready', resolve, { once: true }));
    document.body.append(node);
    node.remove();
    // By then it has been given up.
    await new Promise<void>((resolve) => queueMicrotask(resolve));
    document.body.append(node);
    await isReady;
    const frames = [...(node.shadowRoot?.querySelectorAll('.playground') ?? [])];
    return frames.map((frame) => frame.checkVisibility({ visibilityProperty: true }));
  });
  expect(seen).toEqual([true]);
  expect(problems).toEqual([]);
});

test('what is asked for right after another run is about that one', async () => {
  const { page, problems } = await site.visit('#servers=5&seed=11', { reducedMotion: 'reduce' });
  const element = await ready(page);
  const asked = (ask: (node: HTMLElementTagNameMap['raft-playground']) => void) =>
    element.evaluate(ask as (node: HTMLElement | SVGElement) => void);
  await asked((node) => {
    node.seek(0);
    node.step(30);
    node.reset();
    node.step(7);
  });
  await expect.poll(async () => (await position(element)).headStep).toBe(7);
  await asked((node) => {
    const cluster = { servers: 3, seed: 5, rules: {} };
    node.load({ version: 1, id: 'own', title: { en: 'Own' }, rule: 'preVote', cluster, script: [] });
    node.step(4);
  });
  await expect.poll(async () => (await position(element)).headStep).toBe(4);
  // The rule is that of what was loaded.
  await asked((node) => {
    node.setAttribute('rule', 'off');
    node.play();
  });
  await expect
    .poll(() => element.evaluate((node) => (node as HTMLElementTagNameMap['raft-playground']).playing))
    .toBe(true);
  const rule = await element.evaluate((node) => {
    const { cluster } = node as HTMLElementTagNameMap['raft-playground'];
    return [cluster?.scenario().id, cluster?.rules().find(({ name }) => name === 'preVote')?.on];
  });
  expect(rule).toEqual(['own', false]);
  // A recording that was made under it is shown as it was saved.
  await asked((node) => {
    node.pause();
    node.cluster?.advance(1_000);
    node.load(node.cluster?.save() ?? '');
  });
  await expect.poll(async () => (await position(element)).step).toBeGreaterThan(4);
  expect(problems).toEqual([]);
});

test('an element that comes back begins afresh, one that is given other controls goes on', async () => {
  const { page, problems } = await site.visit('host-page.html');
  const element = await ready(page, '#split-brain');
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => node.step(7));
  await element.evaluate(async (node) => {
    const parent = node.parentNode;
    node.remove();
    await new Promise((resolve) => setTimeout(resolve));
    parent?.prepend(node);
  });
  await ready(page, '#split-brain');
  await expect.poll(async () => (await position(element)).step).toBe(0);
  await expect.poll(() => element.locator('.tools').isVisible()).toBe(false);
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => {
    node.step(3);
    node.setAttribute('controls', 'full');
  });
  await expect.poll(() => element.locator('.tools').isVisible()).toBe(true);
  await element.locator('[data-do="step"]').click();
  await expect.poll(async () => (await position(element)).step).toBe(4);
  expect(problems).toEqual([]);
});

test('a trap in one cluster: the page says so, offers a report and a fresh one, and the other goes on', async () => {
  const { page } = await site.visit('about:blank');
  // The instances are caught as they are made, so that the memory of one can be ruined as a wild write would ruin it.
  await page.addInitScript(() => {
    const Instance = WebAssembly.Instance;
    const made: WebAssembly.Instance[] = [];
    Object.assign(globalThis, { made });
    WebAssembly.Instance = class extends Instance {
      constructor(module: WebAssembly.Module, imports?: WebAssembly.Imports) {
        super(module, imports);
        made.push(this);
      }
    };
  });
  await page.goto(new URL('host-page.html', site.url).href);
  const broken = await ready(page, '#split-brain');
  const healthy = await ready(page, '#figure-8');
  const codes = await broken.evaluate((node: HTMLElementTagNameMap['raft-playground']) => {
    const { made } = globalThis as unknown as { made: WebAssembly.Instance[] };
    const memories = () => made.map(({ exports }) => new Uint8Array((exports.memory as WebAssembly.Memory).buffer));
    // The two figures start in either order. This one's memory is the one that its steps change.
    const before = memories().map((bytes) => bytes.slice());
    node.step(3);
    memories()
      .find((bytes, i) => bytes.some((byte, at) => byte !== before[i]?.[at]))
      ?.fill(0xff);
    const codes: string[] = [];
    node.addEventListener('error', (event) => codes.push((event as unknown as CustomEvent).detail.code));
    node.step();
    return codes;
  });
  expect(codes).toContain('panic');
  await expect.poll(() => broken.locator('.fatal-card').isVisible()).toBe(true);
  await expect.poll(() => broken.locator('svg.ring').isVisible()).toBe(false);
  const report = JSON.parse(await broken.locator('textarea').inputValue()) as { seed: number; recording: unknown[][] };
  expect(report.seed).toEqual(expect.any(Number));
  // The views look at other steps in between.
  const calls = report.recording.map(([method]) => method).filter((method) => method !== 'at');
  expect([calls[0], ...calls.slice(-4)]).toEqual(['fromScenario', 'step', 'step', 'step', 'step']);
  await page.evaluate(() => {
    navigator.clipboard.writeText = async (copied) => void Object.assign(globalThis, { copied });
  });
  await broken.getByRole('button', { name: 'Copy the report' }).click();
  await broken.getByRole('button', { name: 'Copied' }).waitFor();
  await expect(page.evaluate('JSON.parse(copied)')).resolves.toEqual(report);

  await healthy.evaluate((node: HTMLElementTagNameMap['raft-playground']) => node.step(5));
  await expect.poll(async () => (await position(healthy)).step).toBe(5);

  await broken.locator('[data-do="fresh"]').click();
  await ready(page, '#split-brain');
  await expect.poll(() => broken.locator('svg.ring').isVisible()).toBe(true);
  await expect.poll(async () => (await position(broken)).step).toBe(0);
});

test('a scenario that does not exist is explained in words, with the fallback still readable', async () => {
  const { page } = await site.visit('host-page.html');
  const element = await ready(page, '#split-brain');
  await element.evaluate((node) => node.setAttribute('scenario', 'no-such-thing'));
  await expect.poll(() => element.locator('.fatal-card').isVisible()).toBe(true);
  await expect.poll(() => element.locator('.fatal-card').textContent()).toContain('no-such-thing');
  await element.evaluate((node) => node.setAttribute('scenario', 'split-brian'));
  await expect.poll(() => element.locator('.fatal-card').textContent()).toContain('did you mean "split-brain"?');
});

test('a link to a run opens that run', async () => {
  const { page } = await site.visit('#servers=3&seed=5');
  const element = await ready(page);
  const [link, hash] = await element.evaluate(async (node: HTMLElementTagNameMap['raft-playground']) => {
    node.pause();
    node.cluster?.runUntil({ type: 'leader' });
    node.cluster?.crash(1);
    return [await node.cluster?.link(), node.cluster?.stateHash()];
  });
  const { step } = await position(element);
  const other = await site.visit(link);
  const copy = await ready(other.page);
  await copy.evaluate((node: HTMLElementTagNameMap['raft-playground'], to) => {
    node.pause();
    node.seek(to);
  }, step);
  await expect.poll(async () => (await position(copy)).hash).toBe(hash);
  expect(other.problems).toEqual([]);
});
