// What survives a reload: the session of a tab, apart from those of other tabs, and only where the page wants it.

import { readFileSync } from 'node:fs';
import type { BrowserContext, Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { releasesWith } from '../../testing/examples.js';
import { drawn, openLayout, openPanel, position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { changeStored, keeps, stored } from '../support/kept.js';
import { withoutRule } from '../support/labs.js';
import { saved } from '../support/saving.js';
import { fromPlaybackMenu, openSpeedSlider } from '../support/transport.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

const STILL = { reducedMotion: 'reduce' } as const;
/** Nothing is kept but what the test itself has kept. */
const ALONE = { ...STILL, alone: true };

async function open(path = '#servers=5&seed=11'): Promise<void> {
  ({ page, problems } = await site.visit(path, ALONE));
  element = await ready(page);
  await keeps(page);
}

/** Goes to another address, as by a link that somebody follows. */
async function follow(address: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(new URL(address, site.url).href);
  element = await ready(page);
  await keeps(page);
}

async function reload(): Promise<void> {
  await page.reload();
  element = await ready(page);
}

/** Lets time pass. */
async function advance(on: Locator, ms: number): Promise<void> {
  await on.evaluate((node: Element, ms) => {
    node.cluster?.advance(ms);
    node.refresh();
  }, ms);
}

test('a reload changes nothing: run, branches, names, moment, selection, tab, speed and breakpoints', {
  tags: 'quick',
}, async () => {
  await open();
  await advance(element, 900);
  await element.evaluate((node: Element) => {
    const { cluster } = node;
    cluster?.seek(30);
    cluster?.crash(4);
    cluster?.advance(200);
    cluster?.seek(20);
    cluster?.crash(5);
    cluster?.advance(50);
    node.refresh();
  });
  await openPanel(element, 'branches');
  await element.locator('[data-do="rename"]').click();
  await page.keyboard.type('two crashes');
  await page.keyboard.press('Enter');
  await openPanel(element, 'breakpoints');
  await element.locator('.breakpoint-form select').first().selectOption('becomeLeader');
  await element.locator('.breakpoint-form [type="submit"]').click();
  await element.locator('.breakpoint [type="checkbox"]').uncheck();
  await openLayout(element, 'sandbox');
  await element.locator('[data-who="3"]').click();
  await openPanel(element, 'breakpoints');
  const speed = () => element.locator('.transport .speed input').inputValue();
  await (await openSpeedSlider(element)).focus();
  await page.keyboard.press('ArrowRight');
  const before = { ...(await position(element)), speed: await speed() };
  await reload();
  await expect.poll(() => element.locator('.notice').textContent()).toContain('was restored');
  await expect.poll(async () => ({ ...(await position(element)), speed: await speed() })).toEqual(before);
  await expect.poll(() => element.locator('[data-panel="breakpoints"]').getAttribute('aria-selected')).toBe('true');
  await element.locator('.breakpoint').waitFor();
  await expect.poll(() => element.locator('.breakpoint [type="checkbox"]').isChecked()).toBe(false);
  await openPanel(element, 'branches');
  await expect.poll(() => element.locator('.panel.branches').textContent()).toContain('two crashes');
  await expect.poll(() => element.evaluate((node: Element) => node.cluster?.branches().length)).toBe(3);
  await openPanel(element, 'inspect');
  await expect.poll(() => element.locator('.inspector h3').first().textContent()).toContain('Server 3');
  // The future of the run is kept as well.
  await element.evaluate((node: Element) => node.cluster?.switchBranch(1));
  await expect.poll(async () => (await position(element)).headStep).toBeGreaterThan(30);
  expect(problems).toEqual([]);
});

test('tabs keep what is theirs, also when one is a copy of another', async () => {
  await open();
  await advance(element, 200);
  const [copy] = await Promise.all([
    page.context().waitForEvent('page'),
    page.evaluate(() => void window.open(location.href)),
  ]);
  await copy.emulateMedia(STILL);
  let other = await ready(copy);
  await keeps(copy);
  await expect.poll(async () => (await position(other)).step).toBe((await position(element)).step);
  await advance(other, 700);
  await advance(element, 100);
  const mine = await position(element);
  const theirs = await position(other);
  expect(theirs.step).toBeGreaterThan(mine.step);
  await expect.poll(async () => (await stored(page)).length).toBe(2);
  await reload();
  await copy.reload();
  other = await ready(copy);
  await expect.poll(() => position(element)).toEqual(mine);
  await expect.poll(() => position(other)).toEqual(theirs);
  expect(problems).toEqual([]);
});

test('a link that is followed wins; what is done after that survives, too', async () => {
  await open();
  await advance(element, 200);
  const link = (await element.evaluate((node: Element) => node.cluster?.link())) as string;
  const linked = await position(element);
  await advance(element, 500);
  await follow(link);
  await expect.poll(() => position(element)).toEqual(linked);
  await advance(element, 300);
  const later = await position(element);
  await reload();
  await expect.poll(() => position(element)).toEqual(later);
  await follow(link);
  await expect.poll(() => position(element)).toEqual(linked);
  expect(problems).toEqual([]);
});

test('another experiment in the address wins over what was kept', async () => {
  await open();
  await advance(element, 200);
  await follow('#servers=3&seed=1');
  await expect.poll(() => position(element)).toMatchObject({ step: 0, roles: [0, 0, 0] });
});

test('the way back from a run of a file survives', async () => {
  await open();
  await advance(element, 200);
  const mine = await position(element);
  await element.evaluate((node: Element) => {
    const dataTransfer = new DataTransfer();
    const scenario = { version: 1, id: 'f', title: { en: 'f' }, cluster: { servers: 3, seed: 4 }, script: [] };
    dataTransfer.items.add(new File([JSON.stringify(scenario)], 'f.json'));
    const drop = new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer });
    node.shadowRoot?.querySelector('.ring-view')?.dispatchEvent(drop);
  });
  await expect.poll(async () => (await position(element)).roles.length).toBe(3);
  await advance(element, 50);
  await reload();
  await expect.poll(async () => (await position(element)).roles).toHaveLength(3);
  await element.locator('[data-do="come-back"]').click();
  await expect.poll(() => position(element)).toEqual(mine);
  expect(problems).toEqual([]);
});

test('starting over forgets a run in which nothing was done', async () => {
  await open();
  await advance(element, 200);
  await element.locator('[data-do="reset"]').click();
  await expect.poll(async () => (await position(element)).step).toBe(0);
  await expect.poll(() => element.locator('.visit').isHidden()).toBe(true);
  await reload();
  await expect.poll(() => position(element)).toMatchObject({ step: 0, headStep: 0 });
});

test('who starts over or chooses another experiment can go back to what they did', async () => {
  await open();
  await advance(element, 200);
  await element.locator('.inspector [data-act="crash"]').click();
  const mine = await position(element);
  const leave = {
    reset: () => element.locator('[data-do="reset"]').click(),
    experiment: () => page.locator('#experiments').selectOption('scenario=split-brain'),
  };
  for (const [how, go] of Object.entries(leave)) {
    await go();
    await expect.poll(async () => (await position(element)).step, { message: how }).toBe(0);
    await expect.poll(() => element.locator('.visit').textContent(), { message: how }).toContain('This is a new run');
    await keeps(page);
    await reload();
    await element.locator('[data-do="come-back"]').click();
    await expect.poll(() => position(element), { message: how }).toEqual(mine);
    await expect.poll(() => element.locator('.visit').isHidden(), { message: how }).toBe(true);
  }
  expect(problems).toEqual([]);
});

test('who goes back from a run in which something was done can return to it', async () => {
  await open();
  await element.locator('.inspector [data-act="crash"]').click();
  const mine = await position(element);
  await element.locator('[data-do="reset"]').click();
  await expect.poll(async () => (await position(element)).step).toBe(0);
  await advance(element, 100);
  await element.locator('.inspector [data-act="crash"]').click();
  const other = await position(element);
  await fromPlaybackMenu(element, 'Back to my run');
  await expect.poll(() => position(element)).toEqual(mine);
  await expect.poll(() => element.locator('.visit').textContent()).toContain('The other run is kept');
  await element.locator('[data-do="come-back"]').click();
  await expect.poll(() => position(element)).toEqual(other);
  expect(problems).toEqual([]);
});

test('what was done can still be taken back after a reload, and done again', async () => {
  await open();
  await advance(element, 100);
  const before = await position(element);
  await element.locator('.inspector [data-act="crash"]').click();
  const after = await position(element);
  await keeps(page);
  await reload();
  await element.locator('[data-server="2"]').focus();
  await page.keyboard.press('ControlOrMeta+z');
  await expect.poll(() => position(element)).toMatchObject({ step: before.step });
  await page.keyboard.press('ControlOrMeta+Shift+z');
  await expect.poll(() => position(element)).toEqual(after);
  expect(problems).toEqual([]);
});

test('a run survives that lies under servers of another design while the page is loaded again', async () => {
  await open('#scenario=split-brain');
  await advance(element, 200);
  await element.locator('.inspector [data-act="crash"]').click();
  const mine = await position(element);
  await page.locator('#experiments').selectOption('scenario=write-all');
  const both = () =>
    page.waitForFunction(() => {
      const raft = document.querySelector('raft-playground');
      const other = document.querySelector('raft-contrast');
      return raft?.cluster != null && other?.cluster != null;
    });
  await both();
  for (let times = 0; times < 2; times++) {
    await page.reload();
    await both();
    await expect.poll(() => element.isVisible()).toBe(false);
    await expect.poll(() => position(element)).toEqual(mine);
  }
  await page.locator('#experiments').selectOption('scenario=split-brain');
  await element.waitFor();
  await expect.poll(() => position(element)).toEqual(mine);
  expect(problems).toEqual([]);
});

test('when a part of the page does not come, what was kept waits until it does', async () => {
  await open();
  await advance(element, 200);
  const before = await position(element);
  await page.route(/assets\/session-restore-/, (route) => route.abort());
  await page.reload();
  await element.locator('.fatal [data-do="fresh"]').waitFor();
  await expect.poll(() => text('.fatal')).toContain('a part of this page could not be loaded');
  await page.unroute(/assets\/session-restore-/);
  await Promise.all([page.waitForEvent('load'), element.locator('.fatal [data-do="fresh"]').click()]);
  await ready(page);
  await expect.poll(() => position(element)).toEqual(before);
});

// Only Chromium can be told to do so while a page is open.
test.runIf(browserName === 'chromium')('where a browser drops its storage, the run is kept again', async () => {
  await open();
  await advance(element, 200);
  const { origin } = new URL(site.url);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Storage.clearDataForOrigin', { origin, storageTypes: 'indexeddb' });
  await expect.poll(() => stored(page)).toEqual([]);
  await expect.poll(async () => (await stored(page)).length).toBe(1);
  const before = await position(element);
  await reload();
  await expect.poll(() => position(element)).toEqual(before);
  expect(problems).toEqual([]);
});

test('the form of a selected link is shown again after a reload', async () => {
  await open();
  await element.locator('[data-link="1 2"]').focus();
  await page.keyboard.press('l');
  await element.locator('.link-form').waitFor();
  await reload();
  await element.locator('.link-form').waitFor();
  expect(problems).toEqual([]);
});

test('another language goes on with the same session', async () => {
  await open();
  await page.locator('#language').selectOption('zh');
  await expect.poll(() => element.locator('[data-do="share"]').textContent()).toBe('分享');
  await advance(element, 200);
  const before = await position(element);
  await reload();
  await expect.poll(() => position(element)).toEqual(before);
  expect(problems).toEqual([]);
});

/** Opens a panel and waits for what it begins with. */
async function show(panel: string, first: string): Promise<void> {
  await openPanel(element, panel);
  await element.locator(first).first().waitFor();
}

const text = (selector: string) => element.locator(selector).first().textContent();

test('a finished sweep survives with what was typed, its failures and what they were shrunk to', async () => {
  await open();
  await withoutRule(element, 'truncateOnConflict');
  await show('chaos', '[data-do="start-chaos"]');
  await element.locator('.panel.chaos [name="style"]').selectOption('late-messages');
  await element.locator('.panel.chaos [name="count"]').fill('3');
  await element.locator('[data-do="start-chaos"]').click();
  await element.locator('.panel.chaos .lab-verdict').waitFor();
  await element.locator('tr[data-seed="0"] [data-do="shrink"]').click();
  await element.locator('.found [data-do="open-found"]').waitFor();
  // What is typed later does not change what was found.
  await element.locator('.panel.chaos [name="count"]').fill('7 or so');
  const found = async () => [
    await text('.panel.chaos .lab-verdict'),
    await text('.panel.chaos .lab-table'),
    await text('.panel.chaos .found'),
    await element.locator('.panel.chaos [name="count"]').inputValue(),
    await element.locator('.panel.chaos [name="style"]').inputValue(),
  ];
  const before = await found();
  await reload();
  await element.locator('.found [data-do="open-found"]').waitFor();
  await expect.poll(found).toEqual(before);
  await element.locator('.found [data-do="open-found"]').click();
  await element.locator('[data-do="come-back"]').waitFor();
  expect(problems).toEqual([]);
});

test('a sweep and a search that were in progress are cancelled where they were', async () => {
  await open();
  await show('chaos', '[data-do="start-chaos"]');
  await element.locator('.panel.chaos [name="count"]').fill('1000000');
  await element.locator('[data-do="start-chaos"]').click();
  await element.locator('.panel.chaos progress[value]').waitFor();
  await show('explorer', '[data-do="start-explorer"]');
  await element.locator('.panel.explorer [name="timeouts"]').fill('5');
  await element.locator('[data-do="start-explorer"]').click();
  await element.locator('.search-facts').waitFor();
  await reload();
  await expect.poll(() => text('.panel.explorer .lab-verdict')).toMatch(/Cancelled after [\d,]+ states?/);
  await expect.poll(() => element.locator('.panel.explorer [name="timeouts"]').inputValue()).toBe('5');
  await show('chaos', '.panel.chaos .lab-verdict');
  await expect.poll(() => text('.panel.chaos .lab-verdict')).toMatch(/Cancelled after [1-9][\d,]* of 1,000,000 trials/);
  await expect.poll(() => element.locator('[data-do="start-chaos"]').getAttribute('aria-disabled')).toBe('false');
  expect(problems).toEqual([]);
});

test('a counterexample survives reloads, even while its panel is hidden', async () => {
  await open();
  await withoutRule(element, 'majority');
  await show('explorer', '[data-do="start-explorer"]');
  await element.locator('.panel.explorer [name="servers"]').fill('4');
  await element.locator('.panel.explorer [name="proposals"]').fill('0');
  await element.locator('.panel.explorer [name="promise"]').selectOption('I1');
  await element.locator('[data-do="start-explorer"]').click();
  await element.locator('.panel.explorer .found').waitFor();
  const found = () => text('.panel.explorer .found');
  const before = await found();
  await openPanel(element, 'inspect');
  await reload();
  await reload();
  await show('explorer', '.panel.explorer .found');
  await expect.poll(found).toBe(before);
  expect(problems).toEqual([]);
});

test('pinned metrics, their window and what lies under the run survive', async () => {
  await open();
  await advance(element, 800);
  await show('metrics', '.plot');
  await element.locator('[data-do="pin"]').click();
  await element.locator('[name="window"]').selectOption('50');
  await element.locator('[name="overlay"]').selectOption({ index: 1 });
  const note = await text('.overlay-note');
  await element.locator('[data-do="as-table"]').click();
  await reload();
  await element.locator('[data-do="as-table"][aria-pressed="true"]').waitFor();
  await element.locator('[data-do="as-plots"]').click();
  await element.locator('.plot .line.other').first().waitFor({ state: 'attached' });
  await expect.poll(() => text('.overlay-note')).toBe(note);
  await expect.poll(() => element.locator('[name="window"]').inputValue()).toBe('50');
  expect(problems).toEqual([]);
});

test('two branches that were side by side are so again; another run knows nothing of it', async () => {
  await open();
  await advance(element, 900);
  await element.evaluate((node: Element) => {
    node.cluster?.seek(20);
    node.cluster?.crash(5);
    node.cluster?.advance(50);
    node.refresh();
  });
  await show('branches', '[name="compare"]');
  await element.locator('[name="compare"]').selectOption('0');
  await element.locator('.compared').waitFor();
  const compared = await text('.comparison');
  await reload();
  await element.locator('.compared').waitFor();
  await expect.poll(() => text('.comparison')).toBe(compared);
  await openPanel(element, 'inspect');
  await reload();
  await element.locator('[data-do="reset"]').click();
  await expect.poll(async () => (await position(element)).step).toBe(0);
  await element.evaluate((node: Element) => {
    node.cluster?.advance(900);
    node.cluster?.seek(20);
    node.cluster?.crash(4);
    node.refresh();
  });
  await show('branches', '[name="compare"]');
  await expect.poll(() => element.locator('.compared').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('the result of the consistency check and the time window of the history are restored', async () => {
  await open('#scenario=consistency-ladder');
  await element.evaluate((node: Element) => {
    node.cluster?.runScript();
    node.cluster?.advance(1_000);
    node.refresh();
  });
  await show('history', '[data-do="check-history"]');
  await element.locator('[data-do="check-history"]').click();
  await expect.poll(() => element.locator('.rung').count()).toBe(6);
  await element.locator('.history-bar [data-do="zoom-in"]').click();
  await element.locator('.history-bar [data-do="zoom-in"]').click();
  await drawn(page);
  const seen = async () => [await text('.ladder'), await text('.time-axis')];
  const before = await seen();
  await reload();
  await expect.poll(() => element.locator('.rung').count()).toBe(6);
  await drawn(page);
  await expect.poll(seen).toEqual(before);
  expect(problems).toEqual([]);
});

test('the space-time diagram shows the same part of the run', async () => {
  await open();
  await advance(element, 2_000);
  await show('diagram', '.diagram-stage');
  const painted = async () => {
    await element.locator('.diagram-stage').waitFor();
    await page.evaluate(() => document.fonts.ready.then(() => undefined));
    await drawn(page);
    return element.locator('.diagram-canvas').evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
  };
  const following = await painted();
  await element.locator('[data-do="fit"]').click();
  await element.locator('[data-do="zoom-in"]').click();
  // An event is chosen, and what led to it is lit.
  await element.locator('.diagram-stage').press('ArrowRight');
  await element.locator('[data-do="zoom-in"]').click();
  const before = await painted();
  const told = await element.locator('.diagram-detail').textContent();
  expect(before).not.toBe(following);
  await reload();
  await expect.poll(painted).toBe(before);
  await expect.poll(() => element.locator('[name="follow"]').isChecked()).toBe(false);
  await expect.poll(() => element.locator('.diagram-detail').textContent()).toBe(told);
  expect(problems).toEqual([]);
});

test('a run that is too long to be kept says so while it is shown, and all else survives', async () => {
  await open();
  await element.evaluate((node: Element) => {
    // Nothing makes a recording longer than what is written into it.
    const note = { type: 'note', text: 'x'.repeat(8_000) } as const;
    for (let i = 0; i < 2_100; i++) node.cluster?.act(note);
    node.refresh();
  });
  const notice = () => text('.notice');
  const warning = element.getByRole('alert').filter({ hasText: 'this run is too long for browser storage' });
  await warning.getByRole('button', { name: 'Save as a file' }).waitFor();
  const since = await page.evaluate(() => Date.now());
  await element.locator('.inspector [data-act="crash"]').click();
  await expect.poll(async () => (await stored(page)).some(({ at }) => at >= since)).toBe(true);
  await expect.poll(() => warning.count()).toBe(1);
  await show('chaos', '[data-do="start-chaos"]');
  await element.locator('.panel.chaos [name="count"]').fill('42');
  await (await openSpeedSlider(element)).focus();
  await page.keyboard.press('ArrowRight');
  const speed = await element.locator('.transport .speed input').inputValue();
  await reload();
  await expect.poll(notice).toContain('has restarted');
  await expect.poll(() => position(element)).toMatchObject({ step: 0, headStep: 0 });
  await expect.poll(() => element.locator('.panel.chaos [name="count"]').inputValue()).toBe('42');
  await expect.poll(() => element.locator('.transport .speed input').inputValue()).toBe(speed);
  expect(problems).toEqual([]);
});

test('whatever is damaged in a session is lost alone, and one of an earlier version opens', async () => {
  await open();
  await advance(element, 200);
  await show('chaos', '[data-do="start-chaos"]');
  const before = await position(element);
  const damaged = { always: { form: null, sweep: { status: 'ended', failures: [null] } }, ofRun: [['x']] };
  const names = ['chaos', 'explorer', 'metrics', 'branches', 'diagram', 'history'];
  const nonsense = { breakpoints: [{ when: 3 }], author: 7, speed: 'x', panel: 'nowhere' };
  const earlier = { panels: undefined, author: undefined };
  for (const change of [{ ...nonsense, panels: Object.fromEntries(names.map((name) => [name, damaged])) }, earlier]) {
    await reloadWith(change);
    await expect.poll(() => position(element)).toEqual(before);
    for (const name of names) await openPanel(element, name);
    await show('chaos', '[data-do="start-chaos"]');
    await show('history', '.history-bar');
  }
  await reloadWith({ runs: null });
  await expect.poll(() => position(element)).toMatchObject({ step: 0 });
  expect(problems).toEqual([]);
});

test('a session that 172bb09 stored opens with its runs, branches and draft', { tags: 'quick' }, async () => {
  const fixture = new URL('../../fixtures/172bb09/session.json', import.meta.url);
  const { session, traceHashes } = JSON.parse(readFileSync(fixture, 'utf8'));
  const traceHash = () => element.evaluate((node: Element) => node.cluster?.traceHash());
  // An address of that release names no layout, so the session chooses the tab.
  await open('#servers=5');
  await reloadWith(session);
  await expect.poll(traceHash).toBe(traceHashes[1]);
  // The draft is a recorded crash of S2.
  await page.getByRole('combobox', { name: 'Cluster or experiment' }).selectOption({ label: 'Recent runs…' });
  const { bytes } = await saved(page.getByRole('button', { name: 'Save the draft' }));
  expect(String(bytes)).toContain('{ "type": "crash", "server": 2 }');
  await page.keyboard.press('Escape');
  await element.locator('[data-do="come-back"]').click();
  await expect.poll(traceHash).toBe(traceHashes[0]);
  await expect
    .poll(() => element.locator('[data-do="branch"] option').allTextContents())
    .toEqual(['main', 'one crash']);
  expect(problems).toEqual([]);
});

/** The first release of each set of fields that a session's runs have had. CI leaves out the others. */
const WITH_NEW_FIELDS = ['4b4f5f8', '3c1017a', 'd17e570c', '9632b105', 'e4ed7c4e'];

for (const release of releasesWith('session.json').slice(1))
  test(`a session that ${release} stored opens with its branches`, {
    tags: WITH_NEW_FIELDS.includes(release) ? ['quick'] : [],
  }, async () => {
    const fixture = new URL(`../../fixtures/${release}/session.json`, import.meta.url);
    const { session, traceHash } = JSON.parse(readFileSync(fixture, 'utf8'));
    // A session is restored only at the address at which it was stored.
    await open(release === 'd829e1a7' ? '#servers=5&seed=12' : '#sandbox');
    await reloadWith(session);
    const found = await element.evaluate((node: Element) => ({
      traceHash: node.cluster?.traceHash(),
      branches: node.cluster?.branches().length,
    }));
    expect(found).toEqual({ traceHash, branches: 2 });
    expect(problems).toEqual([]);
  });

/** Loads the page again with something else in its session. */
async function reloadWith(change: object): Promise<void> {
  await keeps(page);
  const url = page.url();
  // Where no playground is, nobody writes over it.
  const empty = new URL('empty', site.url).href;
  await page.route(empty, (route) =>
    route.fulfill({ contentType: 'text/html', body: '<link rel="icon" href="data:,">' }),
  );
  await page.goto(empty);
  await changeStored(page, change);
  await page.goto(url);
  element = await ready(page);
}

test('without storage everything works, and nothing is said', async () => {
  const context: BrowserContext = await site.newContext(STILL);
  await context.addInitScript(() => {
    const forbidden = {
      get: () => {
        throw new DOMException('forbidden', 'SecurityError');
      },
    };
    Object.defineProperty(globalThis, 'sessionStorage', forbidden);
    Object.defineProperty(globalThis, 'indexedDB', forbidden);
  });
  page = await context.newPage();
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  await page.goto(new URL('#servers=5&seed=11', site.url).href);
  element = await ready(page);
  await advance(element, 200);
  await reload();
  await expect.poll(() => position(element)).toMatchObject({ step: 0 });
  expect(errors).toEqual([]);
});

test.each(['open', 'read'])(
  'if storage does not answer a request to %s, the page says so and keeps the run',
  async (stalled) => {
    await open();
    await advance(element, 900);
    const before = await position(element);
    await page.addInitScript((stalled) => {
      if (sessionStorage.getItem('has stalled')) return;
      sessionStorage.setItem('has stalled', 'yes');
      const unanswered = () => Object.setPrototypeOf(new EventTarget(), IDBOpenDBRequest.prototype);
      if (stalled === 'open') IDBFactory.prototype.open = unanswered;
      else IDBObjectStore.prototype.get = unanswered;
    }, stalled);
    await reload();
    await element.getByRole('status').filter({ hasText: 'Your last run could not be restored' }).waitFor();
    await expect.poll(() => position(element)).toMatchObject({ step: 0 });
    await advance(element, 200);
    await reload();
    await expect.poll(() => position(element)).toEqual(before);
    expect(problems).toEqual([]);
  },
);

test("old sessions are dropped, unless they hold the only copy of the user's work", async () => {
  await open();
  await page.evaluate(
    () =>
      new Promise((resolve) => {
        const asked = indexedDB.open('raft-playground');
        asked.onsuccess = () => {
          const change = asked.result.transaction('sessions', 'readwrite');
          const put = (key: string, at: number, rest = {}) => change.objectStore('sessions').put({ key, at, ...rest });
          const recording = JSON.stringify({ branches: [{ actions: [{}] }] });
          for (let i = 0; i < 20; i++) put(`new ${i}`, Date.now() - i);
          put('old and empty', 1);
          put('old and listed', 2, { runs: [{ recording, recent: { isSaved: true } }] });
          put('old with an action', 3, { runs: [{ recording, recent: {} }] });
          put('old with a draft', 4, { author: { text: 'servers 3' } });
          put('old and untouched', 5, { runs: [{ recording: JSON.stringify({ branches: [{ actions: [] }] }) }] });
          change.oncomplete = () => {
            asked.result.close();
            resolve(null);
          };
        };
      }),
  );
  await reload();
  await expect
    .poll(async () => (await stored(page)).flatMap(({ key }) => (key.startsWith('old') ? key : [])))
    .toEqual(['old with a draft', 'old with an action']);
  await expect(stored(page)).resolves.toHaveLength(23);
});

test('an article keeps nothing', async () => {
  ({ page } = await site.visit('host-page.html', ALONE));
  element = await ready(page, '#split-brain');
  await advance(element, 200);
  await page.waitForLoadState('networkidle');
  await expect.poll(() => page.evaluate(() => indexedDB.databases())).toEqual([]);
  await expect.poll(() => page.evaluate(() => sessionStorage.length)).toBe(0);
});
