// What pages show and request while their scripts are on the way.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faultsIn } from '../support/axe.js';
import { drawn, holdBack, ready } from '../support/element.js';
import { useSite, type VisitOptions } from '../support/harness.js';
import { slide, tap } from '../support/pointing.js';
import { middleOf } from '../support/stage-moves.js';
import { bakePost, startStaticHost } from '../support/static-host.js';

const site = useSite();
const block = (options: string) =>
  `<pre><code class="language-raft">servers 5\n${options}\nelect S1\nwrite x = 1\n&gt; S1 leads.</code></pre>`;

/** Opens a page of the site while the files that match `pattern` are held back. */
async function openWithout(pattern: string, path: string, options: VisitOptions = {}) {
  const { page, problems } = await site.visit('icon.svg', { alone: true, reducedMotion: 'reduce', ...options });
  const release = await holdBack(page, pattern);
  await page.goto(new URL(path, site.url).href, { waitUntil: 'commit' });
  return { page, problems, release };
}

const noteOf = (page: Page) => page.locator('.loading-note span span:visible').allTextContents();
/** Skips the time after which a note gives up. */
const waitLong = (page: Page) =>
  page.evaluate(() => {
    for (const animation of document.getAnimations()) animation.finish();
  });

test.for([
  ['#sandbox', '**/assets/*.js', 'en-US', 'Loading the simulator…'],
  ['#sandbox', '**/assets/*.js', 'zh-CN', '正在加载模拟器…'],
  ['#sandbox', '**/*.wasm', 'en-US', 'Loading the simulator…'],
  ['embed-builder.html', '**/assets/*.js', 'en-US', 'Loading the simulator…'],
  ['embed-builder.html', '**/*.wasm', 'en-US', 'Loading the simulator…'],
] as const)('%s says that it is loading while it lacks %s, in %s', async ([path, pattern, locale, note]) => {
  const { page, release } = await openWithout(pattern, path, { locale });
  await expect.poll(() => noteOf(page)).toEqual([note]);
  release();
  await ready(page);
  await expect.poll(() => noteOf(page)).toEqual([]);
});

test('the Sandbox stops saying that it is loading if its scripts or its engine never arrive', async () => {
  const { page } = await openWithout('**/assets/*.js', '#sandbox');
  await expect.poll(() => noteOf(page)).toHaveLength(1);
  await waitLong(page);
  await expect.poll(() => noteOf(page)).toEqual([expect.stringContaining('has not loaded')]);

  const other = await site.visit('icon.svg', { alone: true });
  await other.page.route('**/*.wasm', (route) => route.abort());
  await other.page.goto(`${site.url}#sandbox`);
  await other.page.getByRole('button', { name: 'Try again' }).waitFor();
  await expect.poll(() => noteOf(other.page)).toEqual([]);
});

test.for([
  ['**/*.wasm', 'reduce'],
  ['**/*.wasm', 'no-preference'],
  ['**/assets/*.js', 'reduce'],
] as const)(
  'a lesson without %s says that it is loading, and a press of Start leads to step 1 (motion: %s)',
  async ([pattern, reducedMotion]) => {
    const { page, release } = await openWithout(pattern, 'learn/first-election.html', { reducedMotion });
    await expect.poll(() => noteOf(page)).toEqual(['Loading the simulator…']);
    if (pattern.endsWith('wasm')) await page.locator('main[data-phase]').waitFor();
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    release();
    await page.waitForURL(/#step=1$/);
    await expect.poll(() => noteOf(page)).toEqual([]);
  },
);

test('a challenge that cannot be opened stops saying that it is loading', async () => {
  const { page } = await site.visit('challenges.html#challenge=no-such-puzzle', { alone: true });
  await page.locator('.fatal:not([hidden])').waitFor();
  await expect.poll(() => page.getByText('Loading…').isVisible()).toBe(false);
});

/** The scripts that a page names itself. They are the second round of requests, after the page. */
const namedScripts = (html: string, url: string) =>
  [...html.matchAll(/<(?:script|link)[^>]* (?:src|href)="([^"]+\.js)"/g)].map(
    ([, path = '']) => new URL(path, url).href,
  );

test.for(['the first page', 'the article', 'a baked post'])(
  '%s requests the engine by the fourth round',
  { tags: 'chromium' },
  async (name) => {
    const host = await startStaticHost();
    const path = name === 'the article' ? 'five-minutes.html' : '';
    const url = name === 'a baked post' ? await bakePost(host, block('allow')) : host.url + path;
    const second = namedScripts(await (await fetch(url)).text(), url);
    const page = await (await site.newContext({ reducedMotion: 'reduce' })).newPage();
    const third: (() => Promise<void>)[] = [];
    let isThirdOver = false;
    // What is requested after the third round is never answered.
    await page.route(/\.(js|json|gz|wasm)$/, (route) => {
      if (second.includes(route.request().url())) return route.continue();
      if (!isThirdOver) third.push(() => route.continue());
    });
    await Promise.all([page.waitForRequest(/\/play-/), page.goto(url)]);
    await drawn(page);
    isThirdOver = true;
    await Promise.all([page.waitForRequest(/\.wasm$/), ...third.map((answer) => answer())]);
    await expect.poll(() => page.locator('.takes-taps [data-server]').count()).toBeGreaterThan(0);
  },
);

test('the Sandbox requests its engine before its modules have arrived, and only once', async () => {
  const host = await startStaticHost({ 'Cache-Control': 'no-store' });
  const { page, release } = await openWithout('**/assets/*.js', `${host.url}#sandbox`);
  const downloads = () => host.requests.filter((path) => path === 'raft_wasm_bg.wasm');
  await expect.poll(downloads).toHaveLength(1);
  release();
  await ready(page);
  expect(downloads()).toHaveLength(1);
});

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true };
const LAPTOP = { viewport: { width: 1366, height: 660 } };
const SCRIPTS = '**/assets/*.js';
/** The chunks that only a playable figure needs. */
const MOVES = '**/assets/play-*.js';
const LONG_TEXT = '<p style="height: 3000px">More text.</p>';

const target = (page: Page, id: number) => page.locator(`[data-tap="${id}"]:visible`);
const captionOf = (page: Page) => page.locator('[part="caption"]').textContent();
/** What the poster says about a tap. */
const signOf = (page: Page) =>
  page.locator('.raft-poster:visible').evaluate((poster) => getComputedStyle(poster, '::before').content);

const press = (page: Page, id: number) => tap(target(page, id));

/** Opens the first page or a baked post on a phone, while the files that match `pattern` are held back. */
async function openPoster(name: string, pattern = SCRIPTS) {
  const path = name === 'a baked post' ? await bakePost(await startStaticHost(), block('allow') + LONG_TEXT) : '';
  const opened = await openWithout(pattern, path, PHONE);
  if (pattern !== SCRIPTS) await opened.page.locator('raft-playground:defined:visible').waitFor();
  await target(opened.page, 1).waitFor();
  return opened;
}

/** Writes in the figure, which has five running servers if no tap has reached it. */
async function expectNoCrash(page: Page): Promise<void> {
  await page.locator('[data-move="write"]').click();
  await expect.poll(() => captionOf(page)).toContain('5 of 5 servers have a copy');
}

for (const name of ['the first page', 'a baked post']) {
  for (const pattern of [SCRIPTS, MOVES]) {
    const tags = name === 'the first page' && pattern === SCRIPTS ? ['quick'] : [];
    test(`in ${name} without ${pattern}, the last tap says that it waits, and then crashes its server`, {
      tags,
    }, async () => {
      const { page, release, problems } = await openPoster(name, pattern);
      await expect(signOf(page)).resolves.toBe('none');
      for (const id of [4, 2]) await press(page, id);
      await expect.poll(() => signOf(page)).toContain('Loading the simulator');
      release();
      await expect.poll(() => captionOf(page)).toMatch(/^You crashed S2\..* 4 of 5 servers/);
      expect(problems.filter((problem) => !problem.startsWith('foreign'))).toEqual([]);
    });
  }

  test(`in ${name}, a tap is dropped if the reader has scrolled away from its server`, async () => {
    const { page, release } = await openPoster(name, MOVES);
    await press(page, 2);
    await page.evaluate(() => scrollTo(0, 1500));
    await drawn(page);
    release();
    await page.locator('[data-move="write"]').waitFor({ state: 'attached' });
    await expectNoCrash(page);
  });

  test(`in ${name}, neither a scroll that starts on a server nor the Tab key crashes one`, {
    tags: 'chromium',
  }, async () => {
    const { page, release } = await openPoster(name);
    const { x, y } = await middleOf(target(page, 3));
    await slide(page, [
      { x, y },
      { x, y: y - 40 },
    ]);
    for (let i = 0; i < 25; i++) {
      await page.keyboard.press('Tab');
      await expect.poll(() => page.locator('.raft-poster :focus').count()).toBe(0);
    }
    await page.evaluate(() => scrollTo(0, 0));
    release();
    await expectNoCrash(page);
  });

  test(`if the scripts of ${name} never arrive, the picture stays and stops saying that it is loading`, async () => {
    const { page } = await openPoster(name);
    await press(page, 2);
    await expect.poll(() => signOf(page)).toContain('Loading the simulator');
    await waitLong(page);
    await expect.poll(() => signOf(page)).toContain('has not loaded');
    await expect.poll(() => target(page, 2).isVisible()).toBe(true);
  });
}

test('a tap on a figure that has failed to load does not say that it is loading', async () => {
  const { page } = await site.visit('icon.svg', { alone: true, ...PHONE });
  await page.route(MOVES, (route) => route.abort());
  await page.goto(site.url);
  await page.getByText('This figure could not be loaded').waitFor();
  await press(page, 2);
  await expect(signOf(page)).resolves.toBe('none');
});

test("a poster's targets add nothing for a screen reader", { tags: 'chromium' }, async () => {
  const { page } = await openPoster('the first page', MOVES);
  await expect(faultsIn(page.locator('.raft-poster:visible'))).resolves.toEqual([]);
  const devtools = await page.context().newCDPSession(page);
  const exposed = async () =>
    (await devtools.send('Accessibility.getFullAXTree')).nodes.filter(({ ignored }) => !ignored).length;
  const withTargets = await exposed();
  await page.locator('[data-tap]').evaluateAll((targets) => {
    for (const one of targets) one.remove();
  });
  await expect.poll(exposed).toBe(withTargets);
});

test.for([
  ['en-US', LAPTOP, 'S1 is the leader'],
  ['zh-CN', PHONE, 'S1 是 Leader'],
] as const)('in %s, the figure of the first page takes the place of its picture', async ([locale, device, text]) => {
  const { page, release } = await openWithout(SCRIPTS, '', { locale, ...device });
  await expect.poll(() => page.locator('.raft-caption:visible').textContent()).toContain(text);
  const places = (selector: string) =>
    page
      .locator(selector)
      .evaluateAll((nodes) =>
        nodes
          .map((node) => node.getBoundingClientRect())
          .flatMap(({ x, y, width, height }) => [x + width / 2, y + height / 2]),
      );
  const around = () => places('.hero :is(.live, .why, .sandbox):visible');
  const [before, servers] = [await around(), await places('[data-tap]:visible')];
  release();
  await page.locator('[data-server="5"]').waitFor();
  await expect.poll(around).toEqual(before);
  const shifts = async () => (await places('[data-server] .halo')).map((at, i) => Math.abs(at - Number(servers[i])));
  await expect.poll(async () => Math.max(...(await shifts()))).toBeLessThan(8);
});

test("an address of the Sandbox never shows the first page's picture", async () => {
  const { page } = await openWithout(SCRIPTS, '#servers=3');
  await expect.poll(() => noteOf(page)).toHaveLength(1);
  await expect.poll(() => page.locator('.raft-poster:visible').count()).toBe(0);
});
