// The copy of a post with pictures in place of its blocks, and the links that cannot work in it.

import { textContent } from 'domutils';
import MarkdownIt from 'markdown-it';
import { describe, expect, test } from 'vitest';
import { toSvg } from '../../ui/graphics/write.js';
import { blocksIn } from '../bake/page/blocks.js';
import { all, parseHtml } from '../bake/page/html.js';
import { type PostImage, withPictures } from './post-copy.js';
import { figureLinkWarnings, linksIn } from './post-links.js';

const BLOCK = '```raft\nelect S1\n```';
const NOTE = '[note]: # "Generated"';
const IMAGE = '![Elected.](./a.svg)';
const svgWith = (alternative: string) => toSvg({ width: 1, height: 1, background: '#fff', marks: [] }, alternative);
const ONE: PostImage = { svg: svgWith('Elected.'), url: './a.svg' };
const PAIR: PostImage = { ...ONE, darkUrl: './b.svg' };

const prefixed = (first: string, later = first) => first + BLOCK.replaceAll('\n', `\n${later}`);
const render = (markdown: string) => new MarkdownIt({ html: true }).render(markdown);

function copyOf(post: string, images = [ONE], file = 'a.md'): string {
  const drawn = blocksIn(post, file).blocks.map((block) => ({ block, images }));
  return withPictures(post, drawn, NOTE);
}

describe('a block becomes a paragraph, and all else renders as before', () => {
  const withoutSpace = (html: string) => html.replace(/\s+/g, '');
  // A blank line makes a list loose, which puts its items' text into paragraphs.
  const outline = (html: string) => withoutSpace(html.replace(/<\/?p>/g, ''));

  test.each([
    ['between lines of text', `A\n${BLOCK}\nB`],
    ['after a line of text that looks like a list marker', `Published in\n2014.\n${BLOCK}`],
    ['before a rule', `${BLOCK}\n---\nB`],
    ['before a list that starts at 2', `${BLOCK}\n2. B`],
    ['before indented code', `${BLOCK}\n    B`],
    ['after a table', `| A |\n|---|\n| B |\n${BLOCK}`],
    ['after a list and after a quote', `- A\n${BLOCK}\n> B\n${BLOCK}`],
    ['beside another block', `${BLOCK}\n${BLOCK}`],
    ['in a tight list', `1. A\n${prefixed('   ')}\n2. B`],
    ['at the start of an item', `- A\n${prefixed('- ', '  ')}\n  B\n- C`],
    ['below an empty marker', `-\n${prefixed('  ')}\n- B`],
    ['in a list with tabs', `-\tA\n${prefixed('\t')}\n\tB`],
    ['in a quote', `> A\n${prefixed('> ')}\n> B`],
    ['at the end of a quote', `A\n${prefixed('>')}\nB`],
    ['in a list in a quote', `${prefixed('>10. ', '>     ')}\n>     B`],
    ['in a quote in a list', `${prefixed('- > ', '  > ')}\n  B`],
    ['without a closing fence', '> ~~~raft\n> elect S1\nB'],
  ])('%s', (_, post) => {
    for (const images of [[ONE], [ONE, ONE], [PAIR]]) {
      const html = render(copyOf(post, images));
      const expected = render(post).replace(/<pre><code class="language-raft">.*?<\/pre>/gs, '@'.repeat(images.length));
      expect(outline(html.replace(/<picture>.*?<\/picture>|<img .*?>/g, '@'))).toBe(outline(expected));
      expect(all(parseHtml(html), 'p:has(img)').map(textContent).join('')).toBe('');
    }
  });

  test('a list stays tight if a block is a whole item', () => {
    expect(copyOf(`- A\n${prefixed('- ', '  ')}\n- B`)).toBe(`- A\n- ${NOTE}\n  ${IMAGE}\n- B`);
  });

  test('a block that is indented in a tag does not become code', () => {
    const post = `<details>\n${prefixed('    ')}\n</details>`;
    expect(copyOf(post)).toBe(`<details>\n\n${NOTE}\n${IMAGE}\n\n</details>`);
    expect(copyOf(post, [ONE], 'a.mdx')).toBe(`<details>\n\n    ${NOTE}\n    ${IMAGE}\n\n</details>`);
  });
});

test.each(['\n', '\r\n', '\r'])('the lines around a block keep their bytes, with the line end %j', (newline) => {
  const before = `---${newline}about: |${newline}${prefixed('  ').replaceAll('\n', newline)}${newline}---${newline}A  \n\t${newline}`;
  const after = `${newline} ${newline}~~~md\n${BLOCK}\n~~~\r\n\n  `;
  expect(copyOf(before + BLOCK.replaceAll('\n', newline) + after)).toBe(before + NOTE + newline + IMAGE + after);
});

test('a block between two rules is not front matter', () => {
  expect(copyOf(`---\n\n${BLOCK}\n\n---`)).toBe(`---\n\n${NOTE}\n${IMAGE}\n\n---`);
});

test.each([ONE, PAIR])('the text alternative stays text', (image) => {
  const text = '](x) ![a] <b>"&amp; a|b `c` $d$ *e* _f_ ~~g~~ \\ {{h}} {% i %} [^1] 当选\\';
  const copy = copyOf(BLOCK, [{ ...image, svg: svgWith(`${text}\n\n# j`) }]);
  expect(all(parseHtml(render(copy)), 'img').map(({ attribs }) => attribs.alt)).toEqual([`${text} # j`]);
  expect(copy).not.toMatch(/[{}$|`]/);
});

test('each link to a figure gets a warning at its line', () => {
  const post = [
    '[a](#raft:2), `[b](#raft:3)`, [c](#fn:1), [d](#raft),',
    'and [e](#图:S1#2) [f](other.md#raft:1)',
    '',
    '| [g][later] |\n|---|\n| <a href="#图">h</a> |',
    '',
    '<div>\n<a href="#raft:S2">i</a></div>',
    '',
    '[later]: #raft:1.2s',
  ].join('\n');
  const warnings = figureLinkWarnings(linksIn(post), ['图'], 'a.md');
  expect(warnings.map((one) => one.replace(/ warning: the link to| does nothing.*/g, ''))).toEqual([
    'a.md:1: #raft:2',
    'a.md:2: #图:S1#2',
    'a.md:4: #raft:1.2s',
    'a.md:6: #图',
    'a.md:9: #raft:S2',
  ]);
});
