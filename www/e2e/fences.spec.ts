// Fenced `raft` blocks, as site generators emit them, become figures. Every page here has the site's CSP and Trusted Types policy.

import { readFileSync } from 'node:fs';
import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import { POLICY } from '../../scripts/lib/policy.mjs';
import { useSite, type Visit } from './harness.js';

type Figure = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
const STORY =
  /```raft\n([^`]+)```/.exec(readFileSync(new URL('../../docs/text-form.md', import.meta.url), 'utf8'))?.[1] ?? '';

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
const fence = (text: string): string => `<pre><code class="language-raft">${escaped(text)}</code></pre>`;
const caption = (figure: Locator) => figure.locator('.caption').first().textContent();

async function post(body: string, lang = 'en'): Promise<Visit> {
  const visit = await site.visit('host-page.html', { viewport: { width: 720, height: 1400 } });
  const url = `${site.url}post.html`;
  await visit.page.route(url, (route) =>
    route.fulfill({
      contentType: 'text/html; charset=utf-8',
      headers: { 'content-security-policy': POLICY },
      body: `<!doctype html><html lang="${lang}"><link rel="icon" href="icon.svg"><script type="module" src="raft-playground.js"></script><main>${body}</main>`,
    }),
  );
  await visit.page.goto(url);
  return visit;
}

test('a ten-line block plays an election, a partition and a write, with captions', async () => {
  const { page, problems } = await post(fence(STORY));
  const figure = page.locator('raft-playground');
  const captions = [...STORY.matchAll(/^> (.+)$/gm)].map(([, text]) => text);
  expect(captions).toHaveLength(3);
  for (const [index, text] of captions.slice(0, 2).entries()) {
    await figure.evaluate((node: Figure, moment) => node.goTo(moment), index + 1);
    await expect.poll(() => caption(figure)).toContain(text);
  }
  await figure.evaluate((node: Figure) => node.play());
  await expect.poll(() => caption(figure), { timeout: 60_000 }).toContain(captions[2]);
  expect(await figure.evaluate((node: Figure) => node.cluster?.state(1))).toEqual({ x: '2' });
  expect(await page.locator('pre').isVisible()).toBe(false);
  expect(problems).toEqual([]);
});

test.each([
  ['en', 'line 2: there is no command "elcet"; did you mean "elect"?'],
  ['zh', '第 2 行：没有 "elcet" 这条命令；是否想写 "elect"？'],
])('a bad line shows its message in %s, keeps the block, and leaves another figure running', async (lang, message) => {
  const { page } = await post(fence('servers 3\nelcet S1') + fence('autoplay\nelect S2\n> Elected'), lang);
  const [bad, good] = [page.locator('raft-playground').first(), page.locator('raft-playground').last()];
  await bad.getByText(message).first().waitFor();
  expect(await bad.locator('pre').isVisible()).toBe(true);
  await expect.poll(() => caption(good), { timeout: 60_000 }).toContain('Elected');
});

test('markup in a caption or a title stays text', { tags: 'quick' }, async () => {
  const markup = '<img src=x onerror=alert(1)> &amp; </script><b>粗</b>';
  const { page, problems } = await post(fence(`title ${markup}\nelect S1\n> ${markup}\nstart 1`));
  const figure = page.locator('raft-playground');
  await expect.poll(() => caption(figure)).toContain(markup);
  expect(await figure.locator('img[src=x], b:text("粗")').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('a block may hold JSON, or name a built-in scenario', async () => {
  const json = '{\n  "cluster": { "servers": 3 },\n  "script": [{ "caption": "Three followers" }]\n}';
  const { page, problems } = await post(fence(json) + fence('scenario figure-8\nshow logs\nrule off'));
  const scenarios = () =>
    page.locator('raft-playground').evaluateAll((nodes: Figure[]) => nodes.map((node) => node.cluster?.experiment));
  await expect
    .poll(scenarios)
    .toMatchObject([
      { script: [{ caption: { en: 'Three followers' } }] },
      { id: 'figure-8', cluster: { rules: { commitCurrentTermOnly: false } } },
    ]);
  expect(problems).toEqual([]);
});

test('the blocks of common generators are replaced with their boxes, and other blocks are left alone', async () => {
  const lines = ['show logs', '', 'elect S1'];
  const each = (wrap: (line: string) => string, between = '') => lines.map(wrap).join(between);
  const text = lines.join('\n');
  const spans = each((line) => `<span class="line"><span>${line}</span></span>`, '\n');
  const blocks = {
    commonMark: fence(text),
    rouge: `<div class="language-raft highlighter-rouge"><div class="highlight"><pre class="highlight"><code>${text}</code></pre></div></div>`,
    chroma: `<div class="highlight"><pre class="chroma"><code data-lang="raft">${each((line) => `<span class="line"><span class="ln">1</span><span class="cl">${line}\n</span></span>`)}</code></pre></div>`,
    pandoc: `<pre class="raft"><code>${text}</code></pre>`,
    mkDocs: `<div class="language-raft highlight"><pre><span></span><button>Copy</button><code>${text}</code></pre></div>`,
    docusaurus: `<div class="language-raft theme-code-block"><div><pre class="prism-code language-raft"><code>${each((line) => `<span class="token-line"><span>${line || '\n'}</span><br></span>`)}</code></pre><button>Copy</button></div></div>`,
    shiki: `<pre class="astro-code" data-language="raft"><code>${spans}</code></pre>`,
    expressiveCode: `<div class="expressive-code"><figure><pre data-language="raft"><code>${each((line) => `<div class="ec-line"><div class="code">${line || '\n'}</div></div>`)}</code></pre></figure></div>`,
    vitePress: `<div class="language-raft"><button class="copy"></button><span class="lang">raft</span><pre class="shiki"><code>${spans}</code></pre></div>`,
  };
  const other = '<pre><code class="language-js">raft()</code></pre>';
  const { page, problems } = await post(Object.values(blocks).join('') + other);
  await page.locator('raft-playground').first().waitFor();
  // As a client-side router does after a navigation. A string, because Vitest rewrites `import()`.
  await page.evaluate(`import('./raft-playground.js').then((module) => {
    document.querySelector('main').append(document.querySelector('pre').cloneNode(true));
    module.renderFences(document);
  })`);
  const found = await page
    .locator('main > *')
    .evaluateAll((nodes) =>
      nodes.map((node) => [node.getAttribute('show'), node.querySelector(':scope > template')?.textContent?.trim()]),
    );
  const figure = ['logs', text];
  expect(found).toEqual([...Object.keys(blocks).map(() => figure), [null, undefined], figure]);
  expect(problems).toEqual([]);
});
