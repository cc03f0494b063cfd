// An address chooses what is shown, and never deletes: every run that the user has acted in stays reachable.

import { readFileSync } from 'node:fs';
import type { BrowserContext, Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faultsIn } from '../support/axe.js';
import { openPanel, position, ready } from '../support/element.js';
import { useSite, watch } from '../support/harness.js';
import { changeStored, keeps } from '../support/kept.js';
import { navigateBy } from '../support/navigate.js';
import { overPlainHttp } from '../support/plain-http.js';
import { saved } from '../support/saving.js';
import { followBarLink } from '../support/site-bar.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
let context: BrowserContext;
let page: Page;
let element: Locator;
let problems: string[];

const THREE = '#servers=3&seed=4&preset=paper';
const DAY_MS = 24 * 3_600_000;

/** Opens the first tab, and waits until it stores its session, unless `script` is there to make storage fail. */
async function start(path = THREE, script?: () => void): Promise<void> {
  context = await site.newContext({ reducedMotion: 'reduce' });
  if (script) await context.addInitScript(script);
  await openTab(path);
  if (!script) await keeps(page);
}

async function openTab(path = '#sandbox'): Promise<void> {
  page = await context.newPage();
  problems = watch(page, new URL(site.url).origin);
  await go(path);
}

async function go(path: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(new URL(path, site.url).href);
  element = await ready(page);
}

/** Closes the tab, and waits until the browser has released its lock. */
async function closeTab(): Promise<void> {
  await page.goto(new URL('raft-playground.js', site.url).href);
  await expect.poll(() => page.evaluate(async () => (await navigator.locks.query()).held?.length)).toBe(0);
  await page.close();
}

async function reopen(path = '#sandbox'): Promise<void> {
  await closeTab();
  await openTab(path);
}

/** Makes one action, and returns the run's hash. */
async function act(value = 'v'): Promise<string> {
  await element.evaluate((node: Element, value) => {
    node.cluster?.advance(400);
    node.cluster?.client('a').put('x', value);
    node.refresh();
  }, value);
  return (await hash()) as string;
}

const advance = (ms: number) =>
  element.evaluate((node: Element, ms) => {
    node.cluster?.advance(ms);
    node.refresh();
  }, ms);
const hash = () => page.evaluate(() => document.querySelector('raft-playground')?.cluster?.traceHash());
const menu = () => page.getByRole('combobox', { name: 'Cluster or experiment' });
const dialog = () => page.getByRole('dialog', { name: 'Recent runs' });
const rows = () => dialog().getByRole('listitem').getByRole('button', { name: / · / });
const offer = () => element.getByText(/^Last run: /);
const runId = async () => {
  await openPanel(element, 'share');
  const link = element.getByRole('link', { name: 'Put this run in a post' });
  await expect.poll(() => link.getAttribute('href')).toMatch(/&run=/);
  const href = await link.getAttribute('href');
  await element.locator('[data-do="closeShare"]').click();
  return /&run=([\w-]+)/.exec(href ?? '')?.[1];
};

async function choose(run: string): Promise<void> {
  const before = await hash();
  await menu().selectOption(run);
  await expect.poll(hash).not.toBe(before);
}

/** The rows of the list, without their ages. */
async function listed(): Promise<string[]> {
  await menu().selectOption({ label: 'Recent runs…' });
  await rows().or(dialog().getByText('There are none yet')).first().waitFor();
  // Firefox 153 crashes when WebDriver reads these rows with `allTextContents`.
  const texts = await Promise.all((await rows().locator('> span').all()).map((row) => row.textContent()));
  await dialog().getByRole('button', { name: 'Close' }).click();
  return texts.map((text) => String(text).replace(/ · [^·]*$/, ''));
}

async function pick(name: RegExp): Promise<void> {
  await menu().selectOption({ label: 'Recent runs…' });
  await rows().filter({ hasText: name }).click();
  await dialog().waitFor({ state: 'hidden' });
}

/** Calls `change` with the stores of summaries and of runs. */
function editRecords(change: (summaries: IDBObjectStore, runs: IDBObjectStore, all: never[]) => void): Promise<void> {
  return page.evaluate(`new Promise((resolve) => {
    indexedDB.open('raft-playground-runs').onsuccess = ({ target: { result: db } }) => {
      const writing = db.transaction(['summaries', 'runs'], 'readwrite');
      const summaries = writing.objectStore('summaries');
      summaries.getAll().onsuccess = ({ target }) => (${change})(summaries, writing.objectStore('runs'), target.result);
      writing.oncomplete = () => resolve(db.close());
    };
  })`);
}

test('a run comes back by the top bar, and is offered in a new tab', { tags: 'quick' }, async () => {
  await start();
  const mine = await act();
  await followBarLink(page, 'Challenges');
  await page.waitForURL(/challenges/);
  await followBarLink(page, 'Sandbox');
  await expect.poll(hash).toBe(mine);
  await expect.poll(() => new URL(page.url()).hash).toBe(THREE);
  await expect.poll(() => menu().inputValue()).toBe('servers=3&preset=paper');

  await reopen();
  await expect.poll(() => offer().textContent()).toMatch(/^Last run: 3 servers · 1 action · /);
  await expect(position(element)).resolves.toMatchObject({ step: 0 });
  await element.getByRole('button', { name: 'Continue' }).click();
  await expect.poll(hash).toBe(mine);
  await expect.poll(() => new URL(page.url()).hash).toBe(THREE);
  await expect.poll(() => offer().count()).toBe(0);
  await expect(listed()).resolves.toEqual(['3 servers · 1 action']);
  expect(problems).toEqual([]);
});

test.each(['the default run', 'another cluster', 'a scenario', 'a link'])(
  '%s survives a reload, Back, the top bar, a lesson and a new tab',
  async (kind) => {
    await start({ 'the default run': '#sandbox', 'a scenario': '#scenario=split-brain&rule=off' }[kind]);
    if (kind === 'a link') {
      await act('linked');
      await go((await element.evaluate((node: Element) => node.cluster?.link())) as string);
      await keeps(page);
    }
    const address = page.url();
    const mine = await act();
    const away = async (name: string, url: RegExp) => {
      await followBarLink(page, name);
      await page.waitForURL(url);
    };
    const ways = {
      reload: () => page.reload(),
      back: () => away('Docs', /docs/).then(() => page.goBack()),
      bar: () => away('Docs', /docs/).then(() => followBarLink(page, 'Sandbox')),
      lesson: () => page.goto(`${site.url}learn/figure-8.html`).then(() => followBarLink(page, 'Sandbox')),
      firstPage: () => page.goto(site.url).then(() => followBarLink(page, 'Sandbox')),
      reloadAgain: () => page.reload(),
    };
    for (const [way, travel] of Object.entries(ways)) {
      await travel();
      await expect.poll(() => hash().catch(() => ''), { message: way }).toBe(mine);
      await expect.poll(() => page.url(), { message: way }).toBe(address);
    }
    await reopen();
    await element.getByRole('button', { name: 'Continue' }).click();
    await expect.poll(hash).toBe(mine);
    expect(problems).toEqual([]);
  },
);

test('the link to the Lab returns to the last run, also to one that was opened as index.html', async () => {
  await start(`index.html${THREE}`);
  const mine = await act();
  await page.goto(`${site.url}challenges.html`);
  await followBarLink(page, 'Lab');
  await expect.poll(hash).toBe(mine);
  await expect.poll(() => new URL(page.url()).hash).toBe(`${THREE}&lab`);
  await element.getByRole('tab', { name: 'Diagram', selected: true }).waitFor();
});

test('in a tab without a run, the new address opens the default cluster', async () => {
  await start('#resume');
  expect(new URL(page.url()).hash).toBe('#sandbox');
  await expect.poll(() => menu().inputValue()).toBe('servers=5&preset=paper');
  await expect(listed()).resolves.toEqual([]);
  expect(problems).toEqual([]);
});

test('#sandbox opens five servers as it did, and the earlier runs stay listed', async () => {
  await start();
  const three = await act();
  await choose('servers=7&preset=paper');
  await act();
  await go('#sandbox');
  await expect(position(element)).resolves.toMatchObject({ step: 0 });
  await expect.poll(() => menu().inputValue()).toBe('servers=5&preset=paper');
  await expect(listed()).resolves.toEqual(['7 servers · 1 action', '3 servers · 1 action']);
  await pick(/^\s*3 servers/);
  await expect.poll(hash).toBe(three);
});

test('a run that is put in a post comes back by the top bar', async () => {
  await start();
  const mine = await act();
  await openPanel(element, 'share');
  await element.getByRole('link', { name: 'Put this run in a post' }).click();
  await page.waitForURL(/embed-builder/);
  await followBarLink(page, 'Sandbox');
  await page.waitForURL((url) => url.hash === THREE);
  await expect.poll(hash).toBe(mine);
});

test("Undo, branches, a reload and the list keep a run's id, and Start over changes it", async () => {
  await start();
  await act();
  const id = await runId();
  await element.locator('.inspector [data-act="crash"]').click();
  await page.keyboard.press('ControlOrMeta+z');
  await act('on a branch');
  await page.reload();
  await ready(page);
  await expect(runId()).resolves.toBe(id);
  const link = await element.evaluate((node: Element) => node.cluster?.link());
  await reopen();
  await element.getByRole('button', { name: 'Continue' }).click();
  await expect.poll(runId).toBe(id);

  await reopen(`${link}&run=${id}`);
  expect(new URL(page.url()).hash).toBe(link);
  await expect(runId()).resolves.toBe(id);
  await element.getByRole('button', { name: 'Start over' }).click();
  await expect.poll(runId).not.toBe(id);
});

test('of eight runs, all stay stored, and untouched runs evict none', async () => {
  await start('#servers=2&seed=1');
  const hashes = [await act()];
  for (let servers = 3; servers <= 9; servers++) {
    await page.evaluate((servers) => location.assign(`#servers=${servers}&seed=1`), servers);
    await expect.poll(async () => (await position(element)).roles.length).toBe(servers);
    hashes.push(await act());
  }
  const link = await element.evaluate((node: Element) => node.cluster?.link());
  for (const untouched of ['#sandbox', '#scenario=figure-8', link as string]) await go(untouched);
  await expect(listed()).resolves.toEqual([9, 8, 7, 6, 5, 4, 3, 2].map((servers) => `${servers} servers · 1 action`));
  await pick(/^\s*3 servers/);
  await expect.poll(hash).toBe(hashes[1]);
  expect(problems).toEqual([]);
});

test('after Back to my run, the address and the menu name the run that is shown', async () => {
  await start();
  const mine = await act();
  await choose('scenario=split-brain');
  await element.getByRole('button', { name: 'Back to my run' }).click();
  await expect.poll(() => new URL(page.url()).hash).toBe(THREE);
  await expect.poll(() => menu().inputValue()).toBe('servers=3&preset=paper');
  await expect.poll(() => page.getByRole('link', { name: 'Lesson', exact: true }).isVisible()).toBe(false);
  await page.reload();
  await expect.poll(hash).toBe(mine);
  await choose('scenario=split-brain');
  expect(problems).toEqual([]);
});

test("a file's run is listed with its title as text, and the menu does not name another run for it", async () => {
  const title = '<img src=x onerror="globalThis.hostile=1">';
  await start('#servers=3&preset=paper');
  await element.evaluate((node: Element, title) => {
    const dataTransfer = new DataTransfer();
    const scenario = { version: 1, id: 'f', title: { en: title }, cluster: { servers: 4, seed: 4 }, script: [] };
    dataTransfer.items.add(new File([JSON.stringify(scenario)], 'f.json'));
    const drop = new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer });
    node.shadowRoot?.querySelector('.ring-view')?.dispatchEvent(drop);
  }, title);
  await expect.poll(() => menu().inputValue()).toBe('');
  const mine = await act();
  await choose('servers=3&preset=paper');
  await expect(listed()).resolves.toEqual([`${title} · 1 action`]);
  await reopen();
  await expect.poll(() => offer().textContent()).toContain(title);
  await pick(/img/);
  await expect.poll(hash).toBe(mine);
  await expect(page.evaluate('globalThis.hostile')).resolves.toBeUndefined();
});

test('a staging move counts as one action', async () => {
  await start();
  await page.waitForFunction(() => 'elect' in (document.querySelector('raft-playground') ?? {}));
  await page.evaluate('raft.elect(2)');
  await expect.poll(listed).toEqual(['3 servers · 1 action']);
});

test("opening an open tab's run copies it, and neither overwrites the other", async () => {
  await start();
  const shared = await act();
  await expect(listed()).resolves.toHaveLength(1);
  const first = { page, element };
  await openTab();
  await pick(/1 action/);
  await expect.poll(hash).toBe(shared);
  await expect(listed()).resolves.toEqual(['3 servers · 1 action']);
  await act('second');
  const second = await act('second again');
  await page.goto('about:blank');
  ({ page, element } = first);
  const mine = await act('first');
  await reopen();
  await expect(listed()).resolves.toEqual(['3 servers · 2 actions', '3 servers · 3 actions']);
  await pick(/3 actions/);
  await expect.poll(hash).toBe(second);
  await pick(/2 actions/);
  await expect.poll(hash).toBe(mine);
});

async function startOverPlainHttp(path = THREE, pages = {}): Promise<string> {
  const plain = await overPlainHttp({ reducedMotion: 'reduce' }, pages);
  context = plain.context;
  await context.addInitScript(() =>
    addEventListener('pageshow', ({ persisted }) => persisted && sessionStorage.setItem(location.pathname, 'restored')),
  );
  await openTab(plain.url + path);
  await keeps(page);
  await expect(page.evaluate(() => 'locks' in navigator)).resolves.toBe(false);
  return plain.url;
}

/** Goes back to a page that is in the back/forward cache. */
async function restore(steps: number, path: string): Promise<void> {
  await navigateBy(page, `history.go(-${steps})`);
  await expect.poll(() => page.evaluate((path) => sessionStorage.getItem(path), path)).toBe('restored');
}

async function actInDuplicates(): Promise<void> {
  await act();
  await expect(listed()).resolves.toHaveLength(1);
  await page.reload();
  await ready(page);
  const first = { page, element };
  [page] = await Promise.all([context.waitForEvent('page'), page.evaluate(() => void window.open(location.href))]);
  element = await ready(page);
  await act('copy');
  const copy = { page, hash: await act('copy again') };
  await followBarLink(page, 'Challenges');
  await page.waitForURL(/challenges/);
  ({ page, element } = first);
  const mine = await act('original');
  await page.reload();
  await expect.poll(hash).toBe(mine);
  page = copy.page;
  await followBarLink(page, 'Sandbox');
  await expect.poll(hash).toBe(copy.hash);
  await expect.poll(async () => (await listed()).sort()).toEqual(['3 servers · 2 actions', '3 servers · 3 actions']);
}

test('a duplicated tab keeps a run and a session of its own', () => start().then(actInDuplicates));

test('a duplicated tab keeps a run and a session of its own without locks', { tags: 'chromium' }, () =>
  startOverPlainHttp().then(actInDuplicates),
);

test('a page that Back restores gives way to the newer run', { tags: ['quick', 'chromium'] }, async () => {
  await startOverPlainHttp();
  await act();
  await followBarLink(page, 'Challenges');
  await page.waitForURL(/challenges/);
  await followBarLink(page, 'Sandbox');
  element = await ready(page);
  await act('second');
  const newest = await act('third');
  await restore(1, '/challenges.html');
  await restore(1, '/');
  await expect.poll(hash).toBe(newest);
  await expect(listed()).resolves.toEqual(['3 servers · 3 actions']);
});

test("another site's stale page is not reloaded, and does not save", { tags: ['quick', 'chromium'] }, async () => {
  const html = `<script type="module" src="raft-playground.js"></script><raft-playground controls keep servers="3"></raft-playground>`;
  const url = await startOverPlainHttp('post.html', { 'post.html': html });
  const old = await act();
  await page.goto(`${url}challenges.html`);
  await page.goto(`${url}post.html`);
  await expect.poll(hash).toBe(old);
  const newest = await act('later');
  await restore(2, '/post.html');
  await expect(hash()).resolves.toBe(old);
  await navigateBy(page, 'location.reload()');
  await expect.poll(hash).toBe(newest);
});

test('acting and leaving at once keeps the action, and returning adds no row', async () => {
  await start();
  for (const row of ['3 servers · 1 action', '3 servers · 2 actions']) {
    await element.evaluate((node: Element) => {
      node.cluster?.client('a').put('x', 'last');
      location.assign('challenges.html');
    });
    await page.waitForURL(/challenges/);
    const left = page;
    await openTab();
    await expect.poll(listed).toEqual([row]);
    page = left;
    await go('#resume');
    await page.reload();
    await ready(page);
    await expect(listed()).resolves.toEqual([row]);
  }
});

test("leaving stores a listed run's new position", async () => {
  await start();
  await act();
  await expect(listed()).resolves.toHaveLength(1);
  await advance(300);
  const later = await hash();
  await reopen();
  await pick(/1 action/);
  await expect.poll(hash).toBe(later);
});

test('a row of an open list opens its run after another tab has continued it', async () => {
  await start();
  await act();
  await expect(listed()).resolves.toHaveLength(1);
  const first = { page, element };
  await openTab();
  const second = page;
  await menu().selectOption({ label: 'Recent runs…' });
  await rows().waitFor();
  ({ page, element } = first);
  const newest = await act('later');
  await expect(listed()).resolves.toEqual(['3 servers · 2 actions']);
  page = second;
  await rows().click();
  await expect.poll(hash).toBe(newest);
});

test('after Clear list in another tab, only a new action lists a run again', async () => {
  await start();
  await act();
  await expect(listed()).resolves.toHaveLength(1);
  const first = { page, element };
  await openTab();
  await menu().selectOption({ label: 'Recent runs…' });
  await dialog().getByRole('button', { name: 'Clear list' }).click();
  await dialog().getByRole('button', { name: 'Delete all' }).click();
  await dialog().getByText('There are none yet').waitFor();
  ({ page, element } = first);
  await advance(300);
  await go('#resume');
  await expect(listed()).resolves.toEqual([]);
  await act();
  await expect(listed()).resolves.toEqual(['3 servers · 2 actions']);
});

test('after Edit this run, Undo takes back the last action of the post, though the run has gone on', async () => {
  const status = () => element.evaluate((node: Element) => node.cluster?.inspect(1).status);
  await start();
  await advance(400);
  await element.getByRole('button', { name: 'Write', exact: true }).click();
  await element.locator('.inspector [data-act="crash"]').click();
  await expect.poll(status).not.toBe('up');
  await openPanel(element, 'share');
  await element.getByRole('link', { name: 'Put this run in a post' }).click();
  const edit = await page.getByRole('link', { name: 'Edit this run' }).getAttribute('href');
  await go('#resume');
  await element.getByRole('button', { name: 'Write', exact: true }).click();
  await reopen(String(edit));
  await expect
    .poll(() => page.evaluate("document.querySelector('#playground').debugTarget.store().state.undo.notes().done"))
    .toHaveLength(2);
  await element.getByRole('button', { name: 'Undo' }).click();
  await expect.poll(status).toBe('up');
});

test('the list can be cleared, and a run returns to it only with its next action', async () => {
  await start();
  await act();
  await choose('servers=7&preset=paper');
  await act();
  await menu().selectOption({ label: 'Recent runs…' });
  await rows().first().waitFor();
  await expect(faultsIn(dialog())).resolves.toEqual([]);
  await dialog().getByRole('button', { name: 'Clear list' }).click();
  await dialog().getByRole('button', { name: 'Delete all' }).click();
  await dialog().getByText('There are none yet').waitFor();
  await page.reload();
  await ready(page);
  await expect(listed()).resolves.toEqual([]);
  await act();
  await expect(listed()).resolves.toEqual(['7 servers · 2 actions']);
});

test('of 1,000 old runs none is deleted, the newest are shown first, and one can be deleted alone', async () => {
  await start();
  const mine = await act();
  await expect(listed()).resolves.toHaveLength(1);
  await editRecords((summaries, runs, [one]: { key: string }[]) => {
    const reading = runs.get(String(one?.key));
    reading.onsuccess = () => {
      for (let days = 2; days <= 1_000; days++) {
        summaries.put({ ...one, key: `old ${days}`, actions: days, at: Date.now() - days * 24 * 3_600_000 });
        runs.put(reading.result, `old ${days}`);
      }
    };
  });
  await reopen('#servers=7&seed=1');
  await act();
  await menu().selectOption({ label: 'Recent runs…' });
  await dialog().getByRole('button', { name: 'Show 981 more' }).waitFor();
  await expect.poll(() => rows().count()).toBe(20);
  const third = dialog().getByRole('listitem').nth(2);
  await expect.poll(() => third.textContent()).toContain('3 servers · 2 actions');
  await third.getByRole('button', { name: 'Delete' }).click();
  await dialog().getByRole('button', { name: 'Delete run' }).click();
  await dialog().getByRole('button', { name: 'Show 980 more' }).click();
  await expect.poll(() => third.textContent()).toContain('3 servers · 3 actions');
  await dialog().getByText('1,000 actions').click();
  await expect.poll(hash).toBe(mine);
  expect(problems).toEqual([]);
});

test('a damaged record is reported when it is chosen, and costs no other', async () => {
  await start();
  const mine = await act();
  await choose('servers=7&preset=paper');
  await act();
  await reopen();
  await offer().waitFor();
  await editRecords((summaries, runs, all: { key: string; servers: number }[]) => {
    const summary = all.find(({ servers }) => servers === 7);
    runs.put({ recording: '{"version":1,', source: {} }, summary?.key);
    summaries.put({ ...summary, title: 5, actions: 'many' });
  });
  await menu().selectOption({ label: 'Recent runs…' });
  await rows().filter({ hasText: '7 servers' }).click();
  await dialog().getByRole('alert').filter({ hasText: 'This run is damaged' }).waitFor();
  await rows().filter({ hasText: '3 servers' }).click();
  await expect.poll(hash).toBe(mine);
  expect(problems).toEqual([]);
});

const FAILURES = {
  blocked: () => {
    IDBFactory.prototype.open = () => {
      throw new DOMException('forbidden', 'SecurityError');
    };
  },
  full: () => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  },
  silent: () => {
    IDBFactory.prototype.open = () => Object.setPrototypeOf(new EventTarget(), IDBOpenDBRequest.prototype);
  },
};

const warning = () => element.getByRole('alert').filter({ hasText: 'Your work is not being kept' });

test.each(Object.entries(FAILURES))('if storage is %s, a warning stays until it is dismissed', async (_, failure) => {
  const writeAndSave = async () => {
    await element.getByRole('button', { name: 'Write', exact: true }).click();
    // Opening the list writes the run first, and shows its result after that has failed.
    await menu().selectOption({ label: 'Recent runs…' });
    await dialog()
      .getByText(/There are none yet|are not available/)
      .waitFor();
    await dialog().getByRole('button', { name: 'Close' }).click();
  };
  await start(THREE, failure);
  await act();
  await warning().waitFor();
  await writeAndSave();
  const { bytes } = await saved(warning().getByRole('button', { name: 'Save as a file' }));
  expect(JSON.parse(String(bytes)).branches[0].actions).toHaveLength(2);
  await warning().getByRole('button', { name: 'Dismiss' }).click();
  await writeAndSave();
  await expect.poll(() => warning().count()).toBe(0);
  expect(problems).toEqual([]);
});

test('a run of another design says that it is not kept, once the user has acted in it', async () => {
  context = await site.newContext({ reducedMotion: 'reduce' });
  page = await context.newPage();
  await page.goto(`${site.url}#scenario=write-all`);
  element = await ready(page, 'raft-contrast');
  await element.locator('[data-server="2"]').click();
  await expect.poll(() => warning().count()).toBe(0);
  await element.getByRole('menuitem', { name: 'Crash', exact: true }).click();
  await expect.poll(() => warning().textContent()).toContain('only runs of Raft are stored');
});

test('if the code of the list cannot be downloaded, the page says that work is not kept', async () => {
  context = await site.newContext({ reducedMotion: 'reduce' });
  await context.route(/assets\/sandbox-runs-/, (route) => route.abort());
  await openTab(THREE);
  await element.getByRole('button', { name: 'Write', exact: true }).click();
  await expect.poll(() => warning().textContent()).toContain('a part of this page could not be loaded');
});

test('in a new tab, storing starts when storage answers late', async () => {
  await start(THREE, () => {
    if (localStorage.getItem('has answered')) return;
    const { open } = IDBFactory.prototype;
    const waiting: (() => void)[] = [];
    IDBFactory.prototype.open = function (this: IDBFactory, ...args) {
      const standIn = Object.setPrototypeOf(new EventTarget(), IDBOpenDBRequest.prototype);
      waiting.push(() => {
        const request = open.apply(this, args);
        for (const name of ['result', 'transaction'] as const)
          Object.defineProperty(standIn, name, { get: () => request[name] });
        for (const type of ['upgradeneeded', 'success'])
          request.addEventListener(type, () => standIn.dispatchEvent(new Event(type)));
      });
      return standIn;
    };
    const answer = () => {
      localStorage.setItem('has answered', 'yes');
      IDBFactory.prototype.open = open;
      for (const resume of waiting) resume();
    };
    Object.assign(globalThis, { answer });
  });
  const mine = await act();
  await warning().waitFor();
  await page.evaluate('answer()');
  await warning().waitFor({ state: 'detached' });
  await keeps(page);
  await page.reload();
  await expect.poll(hash).toBe(mine);
  await reopen();
  await expect(listed()).resolves.toEqual(['3 servers · 1 action']);
});

test.each(['a closed tab', 'this tab'])(
  'a session that an earlier release stored in %s is imported once',
  async (tab) => {
    const { session, traceHash } = JSON.parse(
      readFileSync(new URL('../../fixtures/53a2d8c0/session.json', import.meta.url), 'utf8'),
    );
    await start();
    await page.goto(`${site.url}raft-playground.js`);
    await changeStored(page, { ...session, at: Date.now() - DAY_MS });
    await page.evaluate(
      () => new Promise((done) => Object.assign(indexedDB.deleteDatabase('raft-playground-runs'), { onsuccess: done })),
    );
    // This address does not restore the session, and in the same tab it overwrites it.
    await (tab === 'this tab' ? go(THREE) : reopen(THREE));
    await expect
      .poll(() => offer().textContent())
      .toMatch(/^Last run: 5 servers · 2 actions · (yesterday|2 days|24 hours)/);
    await pick(/5 servers/);
    await expect.poll(hash).toBe(traceHash);
    await reopen();
    await expect(listed()).resolves.toEqual(['5 servers · 2 actions']);
    await expect(page.evaluate(() => indexedDB.databases())).resolves.toContainEqual({
      name: 'raft-playground',
      version: 1,
    });
  },
);

test('an element with keep on another page has no list', async () => {
  context = await site.newContext();
  const html = `<script type="module" src="raft-playground.js"></script><raft-playground controls keep page-nav servers="3"></raft-playground>`;
  await context.route(`${site.url}other.html`, (route) => route.fulfill({ contentType: 'text/html', body: html }));
  await openTab('other.html');
  const mine = await act();
  await keeps(page);
  await page.reload();
  await expect.poll(hash).toBe(mine);
  await expect(page.evaluate(() => indexedDB.databases())).resolves.toEqual([{ name: 'raft-playground', version: 1 }]);
  const scripts = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  expect(scripts.filter((name) => name.includes('sandbox-runs'))).toEqual([]);
});
