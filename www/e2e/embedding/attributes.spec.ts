// What authors write into the element's attributes and files, and what their pages hear of a mistake.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { playToTheEnd } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();

const SCRIPT = '<script type="module" src="raft-playground.js"></script>';
const LISTENERS = `<script>
  heard = [];
  onerror = (message) => void heard.push('window: ' + message);
  document.addEventListener('error', ({ detail }) => heard.push(detail.message));
  document.addEventListener('ready', () => heard.push('ready'));
</script>`;
const STORY = 'servers 3\nelect S1\n> One.\ncrash S1\nelect S2\n> Two.';
const FILE = `show rows caption\nstart 2\nallow write\nbutton "Bring back S1": restart S1\n${STORY}`;

async function post(body: string, { lang = 'en', head = SCRIPT } = {}): Promise<Page> {
  const { page } = await site.visit('about:blank');
  const html = `<!doctype html><html lang="${lang}"><meta charset="utf-8"><link rel="icon" href="data:,">${LISTENERS}${head}<main>${body}</main>`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html', body: html }));
  await page.route('**/story.raft', (route) => route.fulfill({ body: FILE }));
  await page.goto(`${site.url}post.html`);
  return page;
}

const element = (attributes: string) => `<raft-playground ${attributes}></raft-playground>`;
const figure = (page: Page) => page.locator('raft-playground');
const heard = (page: Page) => page.evaluate<string[]>('heard');
const caption = (page: Page) => page.locator('[part~="caption"]').textContent();
const heights = (page: Page) => figure(page).evaluateAll((all: HTMLElement[]) => all.map((one) => one.offsetHeight));

test('"false" is no attribute and letter case is ignored, before and after the script has run', async () => {
  const pairs = [
    ['controls="false"', ''],
    ['controls="None"', 'controls="none"'],
    ['controls="true"', 'controls="full"'],
    ['allow="false" compare="False"', ''],
    ['allow="true"', 'allow'],
  ];
  const body = pairs.flat().map((attributes) => element(`servers="3" end="1s" loading="eager" ${attributes}`));
  const page = await post(body.join(''), { head: '<link rel="stylesheet" href="raft-playground.css">' });
  const reserved = await heights(page);
  expect(reserved.filter((_, at) => at % 2 === 0)).toEqual(reserved.filter((_, at) => at % 2 === 1));
  await page.addScriptTag({ type: 'module', url: 'raft-playground.js' });
  await expect.poll(() => heard(page)).toEqual(body.map(() => 'ready'));
  await expect.poll(() => heights(page)).toEqual(reserved);
});

test('"false" overrides an option line', async () => {
  const page = await post(element('source="autoplay&#10;loop&#10;elect S1" autoplay="false" loading="eager"'));
  await expect.poll(() => heard(page)).toContain('ready');
  await expect.poll(() => figure(page).getAttribute('loop')).toBe('');
  await expect.poll(() => figure(page).getAttribute('autoplay')).toBeNull();
});

test.each([
  ['controls', 'non', 'none'],
  ['layout', 'sandbx', 'sandbox'],
  ['tab', 'metric', 'metrics'],
  ['theme', 'drak', 'dark'],
  ['loading', 'eagre', 'eager'],
])('%s="%s" is an error that suggests "%s", which then opens the run', async (name, typed, meant) => {
  const page = await post(element(`servers="3" ${name}="${typed}"`));
  await expect.poll(() => page.getByRole('alert').textContent()).toContain(`did you mean "${meant}"?`);
  await figure(page).evaluate((node, pair) => node.setAttribute(pair.name, pair.meant), { name, meant });
  await expect.poll(() => heard(page)).toEqual([expect.stringContaining(`${name} cannot be "${typed}"`), 'ready']);
});

test('an unknown value is explained in Chinese, and reaches the document but not the window', async () => {
  const page = await post(element('servers="3" controls="0"'), { lang: 'zh-Hant-TW' });
  await expect.poll(() => page.getByRole('alert').textContent()).toContain('controls 不能是 "0"');
  await expect.poll(() => heard(page)).toEqual(['controls cannot be "0" (it takes none, full)']);
});

test.each([
  ['en', 'this figure names no run'],
  ['zh', '没有指定要运行的内容'],
])('a figure whose child script was stripped says so in %s, and can still be given a run', async (lang, sentence) => {
  const page = await post(element('show="ring caption"'), { lang });
  await expect.poll(() => page.getByRole('alert').textContent()).toContain(sentence);
  await expect(figure(page).evaluate((node: RaftPlayground, text) => node.load(text), STORY)).resolves.toBe(true);
  await expect.poll(() => heard(page)).toEqual(['ready']);
});

async function expectOptionsOfFile(page: Page): Promise<void> {
  await expect.poll(() => caption(page)).toContain('Two.');
  await page.locator('[data-view="rows"] [part~="node"]').first().waitFor();
  await page.getByRole('button', { name: 'Write' }).waitFor();
  await page.getByRole('button', { name: 'Bring back S1' }).click();
  const status = () => figure(page).evaluate((node: RaftPlayground) => node.cluster?.view().servers[0]?.status);
  await expect.poll(status).toBe('up');
}

test('the option lines and buttons of a file in `src` apply', async () => {
  const page = await post(element('src="story.raft"'));
  await expectOptionsOfFile(page);
  await expect(heard(page)).resolves.toEqual(['ready']);
});

test('the option lines and buttons of a text from `load()` apply, until another run replaces it', async () => {
  const page = await post(element('servers="5"'));
  await expect.poll(() => heard(page)).toEqual(['ready']);
  await expect(figure(page).evaluate((node: RaftPlayground, text) => node.load(text), FILE)).resolves.toBe(true);
  await expectOptionsOfFile(page);
  await figure(page).evaluate((node) => node.setAttribute('servers', '4'));
  await expect.poll(() => page.locator('[data-view="ring"] [part~="node"]').count()).toBe(4);
  await expect(heard(page)).resolves.toEqual(['ready', 'ready', 'ready']);
});

test('the option lines of a file apply in embed.html, and after a failed download', async () => {
  const { page } = await site.visit('about:blank');
  await page.route('**/story.raft', (route) => route.fulfill({ body: FILE }));
  await page.goto(`${site.url}embed.html#src=story.raft`);
  await expectOptionsOfFile(page);

  const other = await post('');
  await other.route('**/story.raft', (route) => route.abort(), { times: 1 });
  await other.locator('main').evaluate((main, html) => main.setHTMLUnsafe(html), element('src="story.raft"'));
  await other.getByRole('button', { name: 'Try again' }).click();
  await expectOptionsOfFile(other);
});

test('attributes override the option lines of a file, and the Sandbox opens it too', async () => {
  const page = await post(element('src="story.raft" start="1" show="ring caption"'));
  await expect.poll(() => caption(page)).toContain('One.');
  await page.locator('[data-view="ring"] [part~="node"]').first().waitFor();
  const sandbox = await post(element('src="story.raft" controls="full"'));
  await expect.poll(() => heard(sandbox)).toEqual(['ready']);
});

test('a JSON script that stops shows the step that has failed', async () => {
  const json = JSON.stringify({ cluster: { servers: 3 }, script: [{ do: { type: 'restart', server: 2 } }] });
  const page = await post(element(`source='${json}'`), { lang: 'zh' });
  await expect.poll(() => page.getByRole('alert').textContent()).toContain('script[0]：S2 未宕机');
});

test('Play stops at the last caption, although a server goes on to campaign', async () => {
  const page = await post(element('source="servers 3\nelect S1\n> One.\ntimeout S3 nowait\n> Last."'));
  await expect.poll(() => heard(page)).toEqual(['ready']);
  await playToTheEnd(figure(page));
  await expect.poll(() => caption(page)).toBe('Last.');
  const stepsAfter = figure(page).evaluate(
    ({ cluster, moments }: RaftPlayground) => Number(cluster?.frame().header.step) - Number(moments.at(-1)?.step),
  );
  await expect(stepsAfter).resolves.toBe(0);
});

test('an element that names the former tab `author` opens at Inspect', async () => {
  const page = await post(element('controls="full" layout="lab" tab="author" servers="3"'));
  await page.getByRole('tab', { name: 'Inspect', selected: true }).waitFor();
  await expect.poll(() => heard(page)).toEqual(['ready']);
});
