// The Sandbox by clicks alone: membership, snapshots, presets and given logs; and that it fits the viewport.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { faults } from '../support/axe.js';
import { clickControl, openRequestForm, ready } from '../support/element.js';
import { useSite, type VisitOptions } from '../support/harness.js';
import { stored } from '../support/kept.js';
import { followBarLink } from '../support/site-bar.js';

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

const LAPTOP = { width: 1366, height: 660 };

async function open(path: string, options: VisitOptions = {}): Promise<void> {
  ({ page, problems } = await site.visit(path, { viewport: LAPTOP, reducedMotion: 'reduce', ...options }));
  element = await ready(page);
}

/** Three servers with a leader, playing in real time. */
async function openPlaying(): Promise<void> {
  await open('#servers=3&seed=1&preset=paper');
  await element.evaluate((node) => node.setAttribute('speed', '1'));
  await click('[data-do="play"]');
  await expect.poll(leaders).toHaveLength(1);
}

const click = (selector: string) => clickControl(element, selector);
const servers = () =>
  element.evaluate((node: RaftPlayground) => node.cluster?.frame().servers.map((one) => ({ ...one })) ?? []);
const leaders = async () =>
  (await servers()).filter(({ role, status }) => role === 3 && status === 0).map(({ id }) => id);
const voters = async () => (await servers()).filter(({ member }) => member & 1).map(({ id }) => id);
const logOf = (server: number) => element.locator(`[data-at^="${server}:"] .entry-text`).allTextContents();

/** Selects a server by its row in the logs, and presses one of the inspector's buttons. */
async function actOn(server: number, action: string): Promise<void> {
  await click(`[data-who="${server}"]`);
  await click(`.inspector [data-act="${action}"]`);
}

test('a server is added as a learner, is promoted, and votes', async () => {
  await openPlaying();
  await expect.poll(() => element.locator('[data-who]').count()).toBe(3);
  await click('[data-do="addServer"]');
  await expect.poll(() => logOf(4)).toEqual(['no-op', 'learner S4', 'voter S4']);
  await expect.poll(() => element.locator('[part="title"]').textContent()).toBe('4 servers');
  await expect.poll(() => element.locator('.joining').count()).toBe(0);
  await expect.poll(() => element.locator('.notice').textContent()).toBe('');
  // Three of four voters are a majority, so the next leader needs the vote of S4 or is S4.
  const [first = 0] = await leaders();
  await actOn(first, 'crash');
  await expect.poll(leaders).toHaveLength(1);
  await expect.poll(async () => (await servers())[3]?.votedFor).toBe((await leaders())[0]);
  expect(problems).toEqual([]);
});

test('the request form has visible labels and leaves the stage uncovered', async () => {
  await open('#servers=5&seed=1&preset=paper');
  await openRequestForm(element);
  await element.locator('[name="operation"]').selectOption('get');
  await expect
    .poll(() => element.locator('.write label > span:not(.visually-hidden)').allTextContents())
    .toEqual(['Client', 'Operation', 'Kind of read', 'Key', 'Send to']);
  const [form, stage] = await Promise.all(
    ['.tool-sheet', '[data-slot="ring"]'].map((part) => element.locator(part).boundingBox()),
  );
  expect(Number(form?.x) + Number(form?.width)).toBeLessThanOrEqual(Number(stage?.x));
});

test('the address chooses the layout, whichever the restored session had', async () => {
  await open('#sandbox');
  const layout = () => element.locator('.playground').getAttribute('data-layout');
  for (const [index, name] of ['lab', 'sandbox'].entries()) {
    // A run with one more action tells a restored session from a new one.
    const since = await element.evaluate((node: RaftPlayground) => {
      node.pause();
      node.cluster?.client('a').put('x', '1');
      node.refresh();
      return Date.now();
    });
    await expect.poll(async () => (await stored(page)).some(({ at }) => at >= since)).toBe(true);
    const home = page.url().split('#')[0];
    await page.goto(new URL('learn/glossary.html', home).href);
    await page.goto(`${home}#${name}`);
    element = await ready(page);
    await expect.poll(() => element.evaluate((node: RaftPlayground) => node.cluster?.history().length)).toBe(index + 1);
    await expect.poll(layout).toBe(name);
    expect(new URL(page.url()).hash).toBe(`#${name}`);
  }
});

test('a joint change goes from three voters to five', { tags: ['basic', 'quick'] }, async () => {
  await openPlaying();
  await click('[data-sheet="membership"]');
  for (const id of [4, 5]) await element.locator(`[name="voter"][value="${id}"]`).check();
  await click('[data-do="changeVoters"]');
  await expect.poll(async () => (await logOf(5)).slice(-2)).toEqual(['C_old,new', 'C_new']);
  await expect.poll(voters).toEqual([1, 2, 3, 4, 5]);
  expect(problems).toEqual([]);
});

test('after a snapshot, a new server gets InstallSnapshot', { tags: ['basic', 'quick'] }, async () => {
  await openPlaying();
  const [leader = 0] = await leaders();
  for (let i = 0; i < 3; i++) await click('[data-do="write"]');
  await expect.poll(async () => (await servers())[leader - 1]?.lastApplied).toBeGreaterThanOrEqual(4);
  await click('[data-do="snapshot"]');
  await expect.poll(() => logOf(leader)).toContainEqual(expect.stringMatching(/^snapshot (through |≤)\d/));
  await click('[data-do="addServer"]');
  const installed = () =>
    element.evaluate((node: RaftPlayground) => node.cluster?.lastEvents({ kinds: ['snapshotInstalled'] })[0]?.server);
  await expect.poll(installed).toBe(4);
  expect(problems).toEqual([]);
});

test('with Paper Raft a leader that is cut off stays leader; with Production it steps down', async () => {
  await openPlaying();
  const [first = 0] = await leaders();
  await click('[data-sheet="network"]');
  await click('.tool-sheet [data-act="partition"]');
  await element
    .locator('.picker input')
    .nth(first - 1)
    .check();
  await click('[data-act="cut-partition"]');
  await expect.poll(leaders).toHaveLength(2);
  await click('[data-preset="production"]');
  await expect.poll(leaders).not.toContain(first);
  await expect.poll(() => element.locator('[data-preset="production"]').getAttribute('aria-pressed')).toBe('true');
  await expect.poll(() => element.locator('.modified').count()).toBe(0);
});

test('auto traffic writes and reads, and the sliders change the network and the timeouts', async () => {
  await openPlaying();
  await click('[data-do="traffic"]');
  const answered = () =>
    element.evaluate((node: RaftPlayground) =>
      node.cluster?.history().flatMap(({ kind, outcome }) => (outcome === 'ok' ? kind : [])),
    );
  await expect.poll(answered).toEqual(expect.arrayContaining(['put', 'get']));
  await click('[data-sheet="network"]');
  await element.locator('[name="latency"]').fill('40');
  await element.locator('[name="loss"]').fill('10');
  await expect
    .poll(() => element.locator('.slider').allInnerTexts())
    .toMatchObject([/40–80 ms/, /10%/, /150–300 ms/].map((text) => expect.stringMatching(text)));
  await element.locator('[name="timeout"]').fill('400');
  const options = () => element.evaluate((node: RaftPlayground) => node.cluster?.experiment.cluster);
  await expect.poll(options).toMatchObject({ options: { electionTimeoutMs: [400, 800] }, rules: { preVote: false } });
  await click('[data-do="come-back"]');
  await expect.poll(answered).toContain('put');
  expect(problems).toEqual([]);
});

test('five logs are entered, analyzed, and their history is opened', { tags: 'quick' }, async () => {
  await open('#sandbox');
  await click('[data-sheet="logs"]');
  const analyze = async (text: string) => {
    await element.locator('.given-logs textarea').fill(text);
    await click('[data-do="analyzeLogs"]');
  };
  const result = () => element.locator('.logs-analysis').innerText();
  await analyze('S1: 1\nS2: <b>');
  await expect.poll(result).toContain('line 2: "<b>" is not a term');
  await analyze('Logs:\nS1: 1\nS2: 1');
  await expect.poll(result).toMatch(/Read 2 servers.*Skipped the title on line 1: Logs:/s);
  await analyze('S1: 1\nS2: 1\ncrashed: 1');
  await expect.poll(result).toContain('line 3: "crashed: 1" is not named like the other servers');
  await expect.poll(() => faults(page)).toEqual([]);
  await analyze('S1: 1 1 3\nS2: 1 2 3\nS3: 1');
  await expect.poll(result).toContain('Impossible by Log Matching');
  await analyze('S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3');
  await expect.poll(result).toContain('S5 can win, with 4 votes');
  await expect.poll(() => faults(page)).toEqual([]);
  await click('[data-do="openHistory"]');
  const terms = () =>
    Promise.all(
      [1, 2, 3, 4, 5].map(async (id) =>
        (await element.locator(`[data-at^="${id}:"] .entry-term`).allTextContents()).join(' '),
      ),
    );
  await expect.poll(terms).toEqual(['1 2 4', '1 2', '1 2', '1', '1 3']);
  expect(problems).toEqual([]);
});

/** The servers, log rows and transport controls that the viewport or a scrolling parent clips. */
const clipped = (): Promise<string[]> =>
  element.evaluate((node) => {
    const parts = node.shadowRoot?.querySelectorAll('[part~="node"], [data-who], .transport [data-do="play"], .seek');
    return [...(parts ?? [])].flatMap((part) => {
      const box = part.getBoundingClientRect();
      const frames = [part.closest('.logs'), part.closest('.main')].map((frame) => frame?.getBoundingClientRect());
      const isInside = [...frames, new DOMRect(0, 0, innerWidth, innerHeight)].every(
        (frame) =>
          !frame ||
          (box.top >= frame.top - 1 &&
            box.bottom <= frame.bottom + 1 &&
            box.left >= frame.left - 1 &&
            box.right <= frame.right + 1),
      );
      return isInside ? [] : [part.outerHTML.slice(0, 80)];
    });
  });

for (const [viewport, sizes] of [
  [LAPTOP, [3, 5, 9]],
  [{ width: 1920, height: 1080 }, [3, 5, 9]],
  [{ width: 390, height: 844 }, [5]],
] as const)
  test(`servers, logs and transport fit ${viewport.width} × ${viewport.height}, and a violation moves nothing`, async () => {
    await open('#sandbox', { viewport });
    for (const count of sizes) {
      await element.evaluate((node: RaftPlayground, servers) => {
        node.load({
          version: 1,
          id: 'fit',
          title: { en: 'Fit' },
          cluster: { servers, seed: 1, rules: { majority: false } },
          script: [],
        });
      }, count);
      await expect.poll(() => element.locator('[data-who]').count()).toBe(count);
      await expect.poll(() => element.getByRole('heading', { level: 2 }).first().textContent()).toBe('Fit');
      const stage = await element.locator('.ring-view').boundingBox();
      await element.evaluate(({ cluster }: RaftPlayground) => {
        // Without the majority rule, each side elects a leader in the same term.
        const ids = cluster?.frame().servers.map(({ id }) => id) ?? [];
        cluster?.partition([ids.filter((id) => id % 2 === 0), ids.filter((id) => id % 2 === 1)]);
        for (const server of [1, 2]) cluster?.timeout(server);
        cluster?.runUntil({ type: 'violation' }, { maxSteps: 1_000 });
      });
      await element.locator('.violation-card').waitFor();
      await expect.poll(() => element.locator('.ring-view').boundingBox()).toEqual(stage);
      await expect.poll(clipped, { message: `${count} servers` }).toEqual([]);
      await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight)).toBe(viewport.height);
    }
  });

test('the address follows the run, the rule and the layout, and Back returns', { tags: 'quick' }, async () => {
  await open('#sandbox');
  const hash = () => new URL(page.url()).hash;
  const shown = () =>
    element.evaluate((node: RaftPlayground) => {
      const layout = node.shadowRoot?.querySelector<HTMLElement>('.playground')?.dataset.layout;
      const isOn = node.cluster?.rules().find(({ name }) => name === 'readIndex')?.on;
      return [node.cluster?.experiment.id, isOn, layout];
    });
  await page.locator('#experiments').selectOption('scenario=stale-read');
  await click('[data-do="tryRule"]');
  await expect.poll(hash).toBe('#scenario=stale-read&rule=off');
  await followBarLink(page, 'Lab');
  await click('[data-panel="metrics"]');
  await expect.poll(hash).toBe('#scenario=stale-read&rule=off&lab/metrics');
  await page.goBack();
  await expect.poll(shown).toEqual(['stale-read', false, 'sandbox']);
  await page.goBack();
  await expect.poll(shown).toEqual(['stale-read', true, 'sandbox']);
  await page.evaluate(() => location.assign('#nonsense'));
  await page.locator('#unknown').waitFor();
  await expect.poll(shown).toEqual(['stale-read', true, 'sandbox']);
  expect(problems).toEqual([]);
});
