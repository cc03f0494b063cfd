// Reading a page takes work in proportion to its size, and a huge block is refused before the page is parsed.

import { type AnyNode, hasChildren, isText } from 'domhandler';
import { expect, test } from 'vitest';
import { HIGHLIGHTERS } from '../../../testing/highlighters.js';
import { localAddresses, planPage } from './index.js';
import { findFigures } from './page/find.js';
import { parseHtml } from './page/html.js';
import { refuseHugeBlocks } from './page/huge-blocks.js';
import { lostBlocks } from './page/lost-language.js';

const SITE = { folder: 'raft', read: () => undefined };
const fence = (text: string, language = 'raft') => `<pre><code class="language-${language}">${text}</code></pre>`;
const blockOf = (highlighter: string, lines: number) =>
  HIGHLIGHTERS[highlighter]?.(Array(lines).fill('crash S1'), () => '') ?? '';

/** How many characters and children are read to find the page's figures and its lost blocks. */
function readsFor(html: string): number {
  let reads = 0;
  const watch = (node: AnyNode) => {
    if (isText(node)) {
      const { data } = node;
      const get = () => {
        reads += data.length;
        return data;
      };
      Object.defineProperty(node, 'data', { get });
    } else if (hasChildren(node)) {
      node.children.forEach(watch);
      node.children = new Proxy(node.children, {
        get(children, key) {
          reads++;
          return Reflect.get(children, key);
        },
      });
    }
  };
  const document = parseHtml(html);
  watch(document);
  lostBlocks(document, findFigures(document));
  return reads;
}

const PAGES: [string, (size: number) => string][] = [
  ['a listing', (size) => fence('let x = 1;\n'.repeat(size), 'js')],
  ['a listing without a code element', (size) => `<pre>${'<span>let</span> x = <span>1</span>\n'.repeat(size)}</pre>`],
  ['many blocks', (size) => (fence('heal') + fence('let x = 1;', 'js')).repeat(size)],
  ...Object.keys(HIGHLIGHTERS).map((name): (typeof PAGES)[number] => [name, (size) => blockOf(name, size)]),
];

test.each(PAGES)('four times the size takes about four times the work: %s', (_, page) => {
  expect(readsFor(page(200))).toBeLessThan(5 * readsFor(page(50)));
});

test('a block of 8 MB is refused with its line and the limit', async () => {
  const page = Buffer.from(`<p>One\n${fence('heal')}\n${fence('crash S1\n'.repeat(900_000))}`);
  await expect(planPage('index.html', page, SITE)).rejects.toThrow(/line 3 is too long: .* at most 20000 characters/);
});

test('so is a scenario of 8 MB in JSON', () => {
  const json = `{ "script": [${'{ &quot;afterMs&quot;: 1 },\n'.repeat(450_000)}] }`;
  expect(() => refuseHugeBlocks(fence(json))).toThrow(/line 1 is too long: a scenario has at most 4194304 bytes/);
});

test('a long block in a page of ordinary size keeps no other figure from being baked', async () => {
  const page = Buffer.from(fence(`heal${'\n'.repeat(200_000)}heal`) + fence('servers 3\nelect S1'));
  const plan = await planPage('index.html', page, SITE);
  expect(plan?.notes).toMatchObject([{ kind: 'error', message: expect.stringContaining('at most 20000 characters') }]);
  expect(plan?.baked).toHaveLength(1);
});

test.each(['rougeTable', 'hexo', 'marp'])('a huge block is found in the markup of %s', { tags: 'full' }, (name) => {
  expect(() => refuseHugeBlocks(blockOf(name, 200_000))).toThrow('line 1 is too long');
});

test('a listing, JSON and a block that is opted out may be huge', { tags: 'full' }, () => {
  const long = 'a'.repeat(1_100_000);
  for (const html of [fence(long, 'js'), fence(`{ "title": "${long}" }`), `<div data-no-bake>${fence(long)}</div>`])
    expect(() => refuseHugeBlocks(html + fence('heal'))).not.toThrow();
});

const LARGE_PAGES = [
  ['16 MiB', () => `<p>${'word '.repeat(3_400_000)}`],
  ['200000 elements', () => '<p>a'.repeat(200_001)],
] as const;

test.for(LARGE_PAGES)(
  'a page of more than %s is refused if it has a block, and else skipped',
  async ([limit, body]) => {
    await expect(planPage('index.html', Buffer.from(fence('heal') + body()), SITE)).rejects.toThrow(
      `more than ${limit}`,
    );
    const script = '<script src="http://localhost:4173/raft-playground.js"></script>';
    const page = Buffer.from(`<body class="post tag-raft">${script}${fence('elect S1', 'text')}${body()}`);
    expect(await planPage('index.html', page, SITE)).toBeUndefined();
    expect(localAddresses(page)).toEqual([]);
  },
);
