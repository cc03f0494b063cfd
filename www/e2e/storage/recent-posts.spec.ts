// The Embed page keeps its texts and posts, wherever the user goes.

import type { BrowserContext, Page } from 'playwright-core';
import { beforeEach, describe, expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { faults } from '../support/axe.js';
import { replaceText } from '../support/builder-text.js';
import { ready } from '../support/element.js';
import { useSite, type Visit, watch } from '../support/harness.js';
import { navigateBy } from '../support/navigate.js';
import { overPlainHttp } from '../support/plain-http.js';
import { saved } from '../support/saving.js';

const site = useSite();

const EMBED = 'embed-builder.html';
const SANDBOX = '#servers=3&seed=5';
const STILL = { reducedMotion: 'reduce' } as const;
const MINE = 'Mine <img src=x> & "yours"';
const TEXT = `servers 3\nelect S2\n> ${MINE}`;

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const textOf = async (page: Page) => (await page.locator('.cm-line').allTextContents()).join('\n');
const title = (page: Page) => page.getByRole('textbox', { name: /^Title/ });
const captions = (page: Page) => page.getByRole('textbox', { name: /^Caption / });
const offer = (page: Page) => button(page, /^Continue your last post: /);
const list = (page: Page) => page.getByRole('dialog', { name: 'Recent' });
const warning = (page: Page) => page.getByText('Your work is not being kept');
const settled = (page: Page) => page.locator('.result[data-status="ready"]').waitFor();
const newTab = async (path = EMBED) => (await visit(path)).page;

/** The tabs of a test share their storage. In Firefox, those of `site.visit` do not. */
let context: BrowserContext;
beforeEach(async () => {
  context = await site.newContext(STILL);
});

async function visit(path = EMBED): Promise<Visit> {
  const page = await context.newPage();
  const problems = watch(page, new URL(site.url).origin);
  await page.goto(new URL(path, site.url).href);
  return { page, problems };
}

async function follow(page: Page, name: string, address: RegExp): Promise<void> {
  await page.locator('.site-bar').getByRole('link', { name, exact: true }).click();
  await page.waitForURL(address);
}

async function titles(page: Page): Promise<string[]> {
  await button(page, 'Recent').click();
  await list(page).locator('footer').waitFor();
  const all = await list(page).locator('li span').allTextContents();
  await page.keyboard.press('Escape');
  return all;
}

async function choose(page: Page, name: string): Promise<void> {
  await button(page, 'Recent').click();
  await list(page).getByRole('button', { name }).click();
}

/** Crashes a server in the Sandbox, and puts the run in a post. */
async function crashAndPost(page: Page, server: number): Promise<void> {
  const element = await ready(page);
  await element.evaluate(({ cluster }: RaftPlayground, id) => {
    cluster?.advance(1000);
    cluster?.crash(id);
    cluster?.advance(1000);
  }, server);
  await follow(page, 'Embed', /embed-builder/);
  await expect.poll(() => captions(page).count()).toBeGreaterThan(1);
  await settled(page);
}

async function withText(text = TEXT): Promise<Page> {
  const page = await newTab();
  await replaceText(page, text);
  return page;
}

async function withPost(): Promise<Page> {
  const page = await newTab(SANDBOX);
  await crashAndPost(page, 1);
  await title(page).fill(MINE);
  await captions(page).first().fill('Calm.');
  return page;
}

const expectText = (page: Page, text = TEXT) => expect.poll(() => textOf(page)).toBe(text);

async function expectPost(page: Page): Promise<void> {
  await expect.poll(() => title(page).inputValue()).toBe(MINE);
  await expect.poll(() => captions(page).first().inputValue()).toBe('Calm.');
}

describe.for([
  { kind: 'text', make: withText, expectShown: expectText },
  { kind: 'post', make: withPost, expectShown: expectPost },
])('a $kind', ({ kind, make, expectShown }) => {
  /** The bare address shows this tab's last work. */
  const returnByBar = (page: Page) => follow(page, 'Embed', /embed-builder/);

  const ways: Record<string, (page: Page) => Promise<unknown>> = {
    'a reload': (page) => page.reload(),
    Back: async (page) => {
      await follow(page, 'Docs', /docs/);
      await page.goBack();
    },
    'the top bar': async (page) => {
      await follow(page, 'Docs', /docs/);
      await returnByBar(page);
    },
    'a lesson': async (page) => {
      await page.goto(`${site.url}learn/first-election.html`);
      await returnByBar(page);
    },
    'another address': async (page) => {
      await page.goto(`${site.url}${EMBED}#script=elect+S3`);
      await expectText(page, 'elect S3');
      await choose(page, MINE);
    },
  };

  test.for(Object.keys(ways))('returns after %s, and is listed once', async (way) => {
    const page = await make();
    await ways[way]?.(page);
    await expectShown(page);
    await expect(titles(page)).resolves.toEqual([MINE]);
  });

  test('that another tab has cleared is stored again only by an edit', async () => {
    const page = await make();
    await choose(await newTab(), 'Clear list');
    await follow(page, 'Docs', /docs/);
    await page.goBack();
    await expectShown(page);
    await expect(titles(page)).resolves.toEqual([]);
    if (kind === 'post') await title(page).fill('Later');
    else await replaceText(page, `${TEXT}\ntitle Later`);
    await expect(titles(page)).resolves.toEqual(['Later']);
  });

  test('is offered in a new tab, which starts fresh', async () => {
    await (await make()).close();
    const { page, problems } = await visit();
    await expect.poll(() => textOf(page)).toContain('S1 wins the election.');
    await button(page, `Continue your last post: ${MINE} · just now`).click();
    await expectShown(page);
    await offer(page).waitFor({ state: 'detached' });
    if (kind === 'post') await title(page).fill('Later');
    else await replaceText(page, `${TEXT}\ntitle Later`);
    await expect(titles(page)).resolves.toEqual(['Later']);
    expect(problems).toEqual([]);
  });
});

test('of a text and a post, the top bar returns to the one that was shown last', async () => {
  const page = await withText();
  await page.goto(site.url + SANDBOX);
  await crashAndPost(page, 1);
  await title(page).fill(MINE);
  await captions(page).first().fill('Calm.');
  await follow(page, 'Docs', /docs/);
  await follow(page, 'Embed', /embed-builder/);
  await expectPost(page);
  await page.getByRole('radio', { name: 'Text' }).check();
  await follow(page, 'Docs', /docs/);
  await follow(page, 'Embed', /embed-builder/);
  await expectText(page);
});

test('Edit this run keeps the edits, also in a new tab', { tags: 'quick' }, async () => {
  await (await withPost()).close();
  const { page, problems } = await visit();
  await offer(page).click();
  await page.getByRole('link', { name: 'Edit this run' }).click();
  await page.waitForURL((url) => !url.pathname.includes(EMBED));
  await crashAndPost(page, 2);
  await expectPost(page);
  const texts = await captions(page).evaluateAll((all: HTMLTextAreaElement[]) => all.map(({ value }) => value));
  expect(texts.join()).toMatch(/S1 crashes\..*S2 crashes\./);
  await expect(titles(page)).resolves.toEqual([MINE]);
  expect(problems).toEqual([]);
});

test('after Start over a post is clean, and the first stays reachable', async () => {
  const page = await withPost();
  await page.goBack();
  const element = await ready(page);
  await element.getByRole('button', { name: 'Start over' }).click();
  await expect.poll(() => element.evaluate(({ cluster }: RaftPlayground) => cluster?.inspect(1).status)).toBe('up');
  await crashAndPost(page, 2);
  await expect.poll(() => title(page).inputValue()).toBe('');
  await expect.poll(() => page.getByText('no longer fit').count()).toBe(0);
  await expect.poll(() => captions(page).first().inputValue()).not.toBe('Calm.');
  await choose(page, MINE);
  await expectPost(page);
});

test("a file lacks the run's id, opens beside the work, and its run can be edited", async () => {
  const page = await withPost();
  await settled(page);
  const { bytes } = await saved(button(page, 'Download as one HTML file'));
  const id = new URLSearchParams(new URL(page.url()).hash).get('run');
  expect(id).toBeTruthy();
  expect(String(bytes)).not.toContain(id);
  await page.keyboard.press('Escape');
  await title(page).fill('Later');
  await page.locator('[type="file"]').setInputFiles({ name: 'a.html', mimeType: 'text/html', buffer: bytes });
  await expectPost(page);
  await expect(titles(page)).resolves.toEqual(['Later']);
  await page.getByRole('link', { name: 'Edit this run' }).click();
  await page.waitForURL((url) => !url.pathname.includes(EMBED));
  await crashAndPost(page, 2);
  await expectPost(page);
  await expect(titles(page)).resolves.toEqual([MINE, 'Later']);
  await title(page).fill('Later');
  await button(page, 'Recent').click();
  await expect.poll(() => list(page).locator('li small').first().textContent()).toContain('“S2 crashes.');
});

test('examples and untouched runs are not stored, and replace no text', async () => {
  const page = await withText();
  await button(page, 'Split vote').click();
  await button(page, 'Failover').click();
  await page.reload();
  await expect(titles(page)).resolves.toEqual([MINE]);
  await replaceText(page, '> Second');
  await page.goto(`${site.url}${EMBED}${SANDBOX}&captions=auto&run=untouched`);
  await page.waitForURL(/until=/);
  await expect(titles(page)).resolves.toEqual(['Second', MINE]);
  await choose(page, MINE);
  await expectText(page);
});

test('a text stays in the list when it is pasted over, or deleted with Backspace', async () => {
  const page = await withText();
  await replaceText(page, '> Second');
  for (const _ of '> Second') await page.keyboard.press('Backspace');
  await expectText(page, '');
  await expect(titles(page)).resolves.toEqual(['Second', MINE]);
  await choose(page, MINE);
  await expectText(page);
});

test('an edit is kept if the page is left at once', async () => {
  const page = await withPost();
  await title(page).evaluate((field: HTMLInputElement) => {
    field.value = 'Last';
    field.dispatchEvent(new Event('input', { bubbles: true }));
    location.assign('docs/index.html');
  });
  await page.waitForURL(/docs/);
  const other = await newTab();
  await expect(titles(other)).resolves.toEqual(['Last']);
});

test('a page that Back has restored does not overwrite later edits', { tags: 'chromium' }, async () => {
  const plain = await overPlainHttp(STILL);
  const [first, second] = [await plain.context.newPage(), await plain.context.newPage()];
  await first.goto(plain.url + EMBED);
  await replaceText(first, TEXT);
  await follow(first, 'Docs', /docs/);
  await second.goto(plain.url + EMBED);
  await offer(second).click();
  await expectText(second);
  await replaceText(second, `${TEXT}\ntitle Second`);
  // The headless shell has no back/forward cache, and loads the page again.
  await navigateBy(first, 'history.back()');
  await expectText(first);
  await expect(titles(first)).resolves.toEqual(['Second']);
  await replaceText(first, `${TEXT}\ntitle First`);
  await expect(titles(first)).resolves.toEqual(['First', 'Second']);
});

test('two tabs never overwrite each other', async () => {
  const first = await withText();
  const second = await newTab();
  await offer(second).click();
  await expectText(second);
  await replaceText(second, '> Second');
  await expect(titles(second)).resolves.toEqual(['Second', MINE]);
  await replaceText(first, '> First');
  await expect.poll(() => titles(first)).toEqual(['First', MINE, 'Second']);
});

test('a tab that was away gets its text back, although another has edited it', async () => {
  const first = await withText();
  await follow(first, 'Docs', /docs/);
  const second = await newTab();
  await offer(second).click();
  await expectText(second);
  await replaceText(second, '> Second');
  await follow(first, 'Embed', /embed-builder/);
  await expectText(first);
  await expect(titles(first)).resolves.toEqual(['Second', MINE]);
});

test.for(['full', 'blocked'])('if storage is %s, the page works and says so once', async (how) => {
  const { page, problems } = await site.visit('about:blank', { ...STILL, alone: true });
  await page.addInitScript((isFull) => {
    const fail = () => {
      throw new DOMException('no', isFull ? 'QuotaExceededError' : 'SecurityError');
    };
    if (isFull) Storage.prototype.setItem = fail;
    else for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(globalThis, name, { get: fail });
  }, how === 'full');
  await page.goto(`${site.url}${EMBED}`);
  await settled(page);
  await expect.poll(() => warning(page).count()).toBe(0);
  for (const text of ['> First', TEXT]) await replaceText(page, text);
  await page.locator('[part="caption"]', { hasText: MINE }).waitFor();
  await expect.poll(() => warning(page).count()).toBe(1);
  const { bytes } = await saved(button(page, 'Save as a file'));
  expect(String(bytes)).toBe(TEXT);
  await expect(titles(page)).resolves.toEqual([]);
  expect(problems).toEqual([]);
});

test('old texts stay, the list shows the rest on request, and one can be deleted alone', async () => {
  const page = await newTab();
  await page.evaluate(() => {
    for (let at = 1; at <= 30; at++) {
      const item = { version: 1, kind: 'text', content: `> Text ${at}`, at };
      localStorage.setItem(`raft-playground-embed-recent ${at}`, JSON.stringify(item));
    }
  });
  await page.reload();
  await replaceText(page, TEXT);
  await button(page, 'Recent').click();
  await list(page).getByRole('listitem').filter({ hasText: 'Text 30' }).getByRole('button', { name: 'Delete' }).click();
  await list(page).getByRole('button', { name: 'Show 10 more' }).click();
  const older = Array.from({ length: 29 }, (_, i) => `Text ${29 - i}`);
  await expect.poll(() => list(page).locator('li span').allTextContents()).toEqual([MINE, ...older]);
  await list(page).getByRole('listitem').last().getByRole('button').first().click();
  await expectText(page, '> Text 1');
});

test('a damaged record is reported when it is chosen, and the list can be cleared', async () => {
  const { page, problems } = await visit();
  await replaceText(page, TEXT);
  await page.evaluate(() => {
    localStorage.setItem('raft-playground-embed-recent cut', '{"version":1,"kind":"te');
    const post = { version: 1, kind: 'post', content: '#v1:AAAA&title=Bad+link', at: Date.now() };
    localStorage.setItem('raft-playground-embed-recent link', JSON.stringify(post));
  });
  await choose(page, 'Bad link');
  await page.locator('#problems .error').waitFor();
  await choose(page, 'Unreadable item');
  await list(page).getByText('This item is damaged').waitFor();
  await expect.poll(() => faults(page)).toEqual([]);
  await list(page).getByRole('button', { name: MINE }).click();
  await expectText(page);

  await choose(page, 'Clear list');
  await list(page).getByRole('button', { name: 'Undo' }).click();
  await list(page).getByRole('button', { name: MINE }).waitFor();
  await list(page).getByRole('button', { name: 'Clear list' }).click();
  await page.reload();
  await expectText(page);
  await expect(titles(page)).resolves.toEqual([]);
  expect(problems.filter((problem) => problem.startsWith('exception'))).toEqual([]);
});

test('the text and the post that 0.1.9 left in a tab open, and the run keeps its edits', async () => {
  const page = await newTab(SANDBOX);
  const link = await (await ready(page)).evaluate(({ cluster }: RaftPlayground) => {
    cluster?.advance(1000);
    cluster?.crash(1);
    return cluster?.link();
  });
  const post = `${link}&${new URLSearchParams({ title: MINE, caption: '0ms Calm.' })}`;
  await page.evaluate((hash) => {
    sessionStorage.setItem('raft-playground-embed-run', hash);
    sessionStorage.setItem('raft-playground-embed-draft', JSON.stringify({ address: '', text: '> Old' }));
  }, post);
  await crashAndPost(page, 2);
  await expectPost(page);
  await page.getByRole('radio', { name: 'Text' }).check();
  await expectText(page, '> Old');
  await expect(titles(page)).resolves.toEqual([MINE, 'Old']);
  await choose(await newTab(), 'Clear list');
  await page.reload();
  await expect(titles(page)).resolves.toEqual([]);
});

test('Current run still has the post after a text was typed, and the Sandbox visited', async () => {
  const page = await withPost();
  await page.getByRole('radio', { name: 'Text', exact: true }).check();
  await replaceText(page, 'elect S3');
  await follow(page, 'Sandbox', /#(?!script)/);
  await ready(page);
  await page.goto(`${site.url}${EMBED}`);
  await expectText(page, 'elect S3');
  await page.getByRole('radio', { name: 'Current run' }).check();
  await expectPost(page);
  await page.getByRole('radio', { name: 'Text', exact: true }).check();
  await expectText(page, 'elect S3');
  await expect(titles(page)).resolves.toHaveLength(2);
});
