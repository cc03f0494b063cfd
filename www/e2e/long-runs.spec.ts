// Long and large runs are read, kept and drawn in parts. Nothing is lost of what a reader does between two of them.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { openPanel, position, ready } from './element.js';
import { useSite } from './harness.js';
import { keeps, stored } from './kept.js';
import { saved } from './saving.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

const el = (selector: string) => element.locator(selector);

async function open(): Promise<void> {
  ({ page, problems } = await site.visit('#servers=5&seed=11', { reducedMotion: 'reduce', alone: true }));
  element = await ready(page);
}

/** So many servers, after clients have asked them 200 times a second for so long. */
async function openBusy(servers: number, ms: number): Promise<void> {
  await open();
  await element.evaluate(
    async (node: Element, { servers, ms }) => {
      const opened = new Promise((resolve) => node.addEventListener('ready', resolve, { once: true }));
      const cluster = { servers, seed: 42, load: { requestsPerSecond: 200 } };
      node.load({ version: 1, id: 'busy', title: { en: 'Busy' }, cluster, script: [] });
      await opened;
      node.cluster?.advance(ms);
      node.refresh();
    },
    { servers, ms },
  );
}

const takeNotes = (count: number) =>
  element.evaluate((node: Element, count) => {
    for (let i = 0; i < count; i++) node.cluster?.act({ type: 'note', text: `note ${i}` });
    node.refresh();
  }, count);

/** From now on every slice of work has used up its time at once, however fast the machine is. */
const hurryClock = () =>
  page.evaluate(() => {
    let now = performance.now();
    performance.now = () => {
      now += 10;
      return now;
    };
  });

test('a jump to a mark waits for the markers, and the recording cannot be dragged until they are there', async () => {
  await openBusy(3, 1_000);
  await el('[data-panel="share"]').click();
  await el('[data-do="save-recording"][draggable="true"]').waitFor();
  await hurryClock();
  const { crashed, end, atOnce } = await element.evaluate((node: Element) => {
    const step = () => node.cluster?.frame().header.step;
    const button = node.shadowRoot?.querySelector('[data-do="save-recording"]') as HTMLElement;
    new MutationObserver(() => button.draggable || button.classList.add('held')).observe(button, {
      attributeFilter: ['draggable'],
    });
    for (let i = 0; i < 5_000; i++) node.cluster?.act({ type: 'note', text: 'note' });
    node.cluster?.crash(1);
    const crashed = step();
    node.cluster?.step();
    const end = step();
    node.refresh();
    button.dispatchEvent(new KeyboardEvent('keydown', { key: ',', bubbles: true, composed: true }));
    return { crashed, end, atOnce: step() };
  });
  expect(atOnce).toBe(end);
  await expect.poll(async () => (await position(element)).step).toBe(crashed);
  await expect.poll(() => el('.held[draggable="true"]').count()).toBe(1);
  expect(problems).toEqual([]);
});

test('the latest operations get their points also if the judges are done before the history has been read', async () => {
  await openBusy(3, 8_000);
  await element.evaluate(({ cluster }: Element) => {
    const history = cluster?.history.bind(cluster);
    if (cluster && history) cluster.history = (range) => history({ ...range, since: 0 });
  });
  await el('[data-panel="history"]').click();
  await el('[data-do="judge"]').click();
  await el('.ladder').waitFor();
  await element.evaluate(({ cluster }: Element) => cluster && Reflect.deleteProperty(cluster, 'history'));
  const pointed = () =>
    el('[data-op]:has(.point)').evaluateAll((all) => Math.max(0, ...all.map(({ dataset }) => Number(dataset.op))));
  await expect.poll(pointed).toBeGreaterThan(1_400);
  expect(problems).toEqual([]);
});

test('metrics of a run that stands still are neither pinned nor saved until they tell of all of it', async () => {
  await openBusy(3, 500);
  await el('[data-panel="metrics"]').click();
  const usable = ':is([data-do="pin"], [data-export="csv"]):enabled';
  await expect.poll(() => el(usable).count()).toBe(2);
  const atOnce = await element.evaluate((node: Element, usable) => {
    node.cluster?.advance(500);
    node.refresh();
    return node.shadowRoot?.querySelectorAll(usable).length;
  }, usable);
  expect(atOnce).toBe(0);
  await expect.poll(() => el(usable).count()).toBe(2);
});

test('a figure of 25 logs is the same if they are scrolled meanwhile, and afterwards only those in sight are drawn', async () => {
  await openBusy(25, 800);
  await el('[data-panel="share"]').click();
  const button = el('.share-sheet [data-figure="logs.svg"]');
  const texts = async () => (await saved(button)).bytes.toString().match(/>[^<]+<\/text>/g)?.length;
  const drawn = () => el('.log-view tbody tr:has(.entry)').count();
  const still = await texts();
  await expect.poll(drawn).toBeLessThan(20);
  await hurryClock();
  await el('.log-scroller').evaluate((scroller) => {
    // As soon as its picture is being taken.
    const styleOf = getComputedStyle;
    globalThis.getComputedStyle = (node) => {
      if (node.matches('.log-view tr')) {
        scroller.scrollLeft -= 60;
        scroller.dispatchEvent(new Event('scroll'));
      }
      return styleOf(node);
    };
  });
  expect(await texts()).toBe(still);
  expect(problems).toEqual([]);
});

test('a key in the editor does not take back a change to a long draft that is still on its way there', async () => {
  await open();
  await takeNotes(400);
  await el('[data-panel="author"]').click();
  await el('[data-do="record"]').click();
  await expect.poll(() => el('.author-live').textContent()).toContain('400');
  await el('[data-do="bar-stop"]').click();
  await el('[data-do="edit-json"]').click();
  await el('.cm-content').waitFor();
  await hurryClock();
  await el('[data-step="399"] [data-do="remove"]').evaluate((button: HTMLElement) => {
    const editor = (button.getRootNode() as ShadowRoot).querySelector('.cm-content');
    button.click();
    editor?.dispatchEvent(new InputEvent('beforeinput', { inputType: 'insertText', data: ' ', bubbles: true }));
  });
  const { bytes } = await saved(el('[data-do="save-scenario"]'));
  expect(bytes.toString().match(/"note \d+"/g)).toHaveLength(399);
  expect(problems).toEqual([]);
});

test.each(['takes', 'refuses'])(
  'a large file survives a reload with what was done since, if the database %s files',
  async (does) => {
    await open();
    await keeps(page);
    if (does === 'refuses')
      await page.evaluate(() => {
        const { put } = IDBObjectStore.prototype;
        IDBObjectStore.prototype.put = function (value) {
          if (value.runs.at(-1).recording instanceof Blob) throw new DOMException('no files', 'DataCloneError');
          return put.call(this, value);
        };
      });
    const actions = () => element.evaluate((node: Element) => node.cluster?.branches()[0]?.actions);
    const recording = await element.evaluate(({ cluster }: Element) => {
      for (let i = 0; i < 2_500; i++) cluster?.act({ type: 'note', text: '很长'.repeat(20) });
      return cluster?.save() ?? '';
    });
    await openPanel(element, 'share');
    const give = (text: string) =>
      element
        .locator('.share-sheet input[type="file"]')
        .setInputFiles({ name: 'long.json', mimeType: 'application/json', buffer: Buffer.from(text) });
    await give(recording.slice(0, -1));
    await expect.poll(() => el('.notice').textContent()).toContain('not JSON');
    await give(recording);
    await element.locator('.visit').waitFor();
    await element.locator('.inspector [data-act="crash"]').click();
    await openPanel(element, 'rules');
    await expect.poll(async () => (await stored(page))[0]?.panel).toBe('rules');
    await page.reload();
    element = await ready(page);
    expect(await actions()).toBe(2_501);
    await element.locator('[data-do="reset"]').first().click();
    await expect.poll(actions).toBe(2_500);
    expect(problems).toEqual([]);
  },
);
