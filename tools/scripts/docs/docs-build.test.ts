// What the build of the manual refuses, and how it writes pictures and forwarding pages.

import { describe, expect, test } from 'vitest';
import { forwardingPage } from './layout.mjs';
import { checkLinks } from './links.mjs';
import { createMarkdown } from './markdown.mjs';
import { checkMovedHeadings, releasedHeadings } from './moved-headings.mjs';
import { listedPages } from './pages.mjs';

const INDEX = '## Guide\n- [A](guide/a.md): one.\n## Reference\n### Formats\n- [B](reference/b.md): two.\n';
const FILES = ['docs/README.md', 'docs/guide/a.md', 'docs/reference/b.md'];
const PAGES = listedPages(INDEX, FILES);
const markdown = createMarkdown(PAGES);

describe('pages', () => {
  test('have flat addresses', () => {
    expect(PAGES.map(({ file, part, group }) => [file, part, group])).toEqual([
      ['index.html', '', ''],
      ['a.html', 'Guide', ''],
      ['b.html', 'Reference', 'Formats'],
    ]);
  });

  test.for([
    [
      '- [A](reference/a.md): x',
      'reference/a.md',
      'two pages are named a.html: docs/guide/a.md and docs/reference/a.md',
    ],
    ['', 'course/A.md', 'two pages are named a.html: docs/guide/a.md and docs/course/A.md'],
    ['', 'guide/index.md', 'two pages are named index.html'],
    ['', 'guide/c.md', 'does not list docs/guide/c.md'],
    ['- [C](guide/c.md): x', 'guide/c.md', 'under "Reference", which is not its folder'],
    ['- [D](reference/d.md): x', 'reference/c.md', 'lists docs/reference/d.md, which does not exist'],
  ] as const)('the build refuses the line %j with the file %s', ([line, file, message]) => {
    expect(() => listedPages(INDEX + line, [...FILES, `docs/${file}`])).toThrow(message);
  });
});

describe('links', () => {
  const check = (text: string) =>
    checkLinks(
      new Map([
        ['docs/guide/a.md', markdown.render(`# One\n\n${text}`, {})],
        ['docs/reference/b.md', markdown.render('# Two', {})],
      ]),
    );
  const onSite = (text: string) => markdown.render(text, { entry: PAGES[1] });

  test.for([
    ['[x](b.md)', 'docs/guide/b.md, which does not exist'],
    ['[x](#two)', 'docs/guide/a.md#two, which is no heading'],
    ['[x](../reference/b.md#one)', 'docs/reference/b.md#one, which is no heading'],
    ['[x](../../README.md#gone)', 'README.md#gone, which is no heading'],
    ['![x](../images/gone.png)', 'docs/images/gone.png, which does not exist'],
    ['<img src="gone.png">', 'docs/guide/gone.png, which does not exist'],
    ['<picture><source srcset="gone.png"></picture>', 'docs/guide/gone.png, which does not exist'],
  ] as const)('the build refuses %s', ([text, message]) => {
    expect(() => check(text)).toThrow(`docs/guide/a.md links to ${message}`);
  });

  test.for([
    ['[x](#one)', 'href="#one"'],
    ['[x](../reference/b.md#two)', 'href="b.html#two"'],
    ['![x](../images/sandbox.png)', 'src="images/sandbox.png"'],
    ['<img width="5" src="../images/sandbox.png">', 'src="images/sandbox.png"'],
    ['See <img src="../images/sandbox.png">.', 'src="images/sandbox.png"'],
    ['<picture>\n<source srcset="../images/sandbox.png">\n</picture>', 'srcset="images/sandbox.png"'],
    ['`<img src="yours.png">`', 'yours.png'],
  ] as const)('on the site, %j has %s', ([text, html]) => {
    expect(() => check(text)).not.toThrow();
    expect(onSite(text)).toContain(html);
  });

  test.for(['![x](../../www/public/social.png)', '<img src="../../www/public/social.png">'])(
    'the build refuses %s, which it would not copy',
    (text) => expect(() => onSite(text)).toThrow('file in docs/'),
  );
});

describe('moved headings', () => {
  const headings = new Map([
    ['a.html', new Set(['one'])],
    ['b.html', new Set(['two'])],
  ]);
  const released = new Map([
    ['a.html', new Set(['one', 'old'])],
    ['merged.html', new Set(['three'])],
  ]);
  const merged = { '': 'b.html', three: 'b.html#two' };
  const table = { 'a.html': { old: '#one', older: 'b.html#two' }, 'merged.html': merged };

  test('a table that forwards every released address is accepted', () => {
    expect(() => checkMovedHeadings(table, headings, released)).not.toThrow();
  });

  test.for([
    [{ 'a.html': { old: 'b.html#gone' } }, 'a.html#old leads to b.html#gone, which is no heading'],
    [{ 'a.html': { old: '#two' } }, 'a.html#old leads to #two, which is no heading'],
    [{ 'a.html': { old: 'c.html#two' } }, 'a.html#old leads to c.html#two, which is no heading'],
    [{ 'a.html': { old: 'merged.html#three' } }, 'a.html#old leads to merged.html#three, which is no heading'],
    [{ 'a.html': { one: 'b.html#two' } }, 'a.html#one is still a heading'],
    [{ 'b.html': { '': 'a.html' } }, 'b.html is still a page'],
    [{ 'c.html': { old: 'b.html#two' } }, 'c.html is not a page'],
    [{ 'c.html': { '': 'd.html' } }, 'c.html# leads to d.html'],
    [{ 'a.html': {} }, 'the released heading a.html#old has no address'],
    [{ 'merged.html': { '': 'b.html' } }, 'the released heading merged.html#three has no address'],
  ] as const)('the build refuses %j', ([rows, message]) => {
    expect(() => checkMovedHeadings({ ...table, ...rows }, headings, released)).toThrow(message);
  });

  test('the build refuses a released page without an address', () => {
    const { 'merged.html': _, ...rest } = table;
    expect(() => checkMovedHeadings(rest, headings, released)).toThrow('the released page merged.html has no address');
  });

  test('the released headings are those of all releases, by the name of their page', () => {
    const all = releasedHeadings();
    expect([...(all.get('index.html') ?? [])]).toEqual(expect.arrayContaining(['tutorials', 'start']));
    expect(all.get('sweeps.html')).toContain('fault-rates');
    expect(all.has('readme.html')).toBe(false);
  });

  test('a merged page has a link to its successor, and one for each former heading', () => {
    const html = forwardingPage('merged.html', PAGES, merged);
    expect(html).toContain('<a id="successor" href="b.html">B</a>');
    expect(html.match(/<a class="moved"[^>]*>/g)).toEqual(['<a class="moved" id="three" href="b.html#two">']);
  });
});
