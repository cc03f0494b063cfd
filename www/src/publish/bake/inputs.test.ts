// How the commands read Markdown, and pages in legacy encodings.

import { expect, test } from 'vitest';
import { attributesOf, blocksIn, warningsOf } from './page/blocks.js';
import { canSplice, readPage } from './page/page-source.js';

const BLOCK = '```raft\nelect S1\n> Done.\n```';
const prefixed = (prefix: string) => BLOCK.replace(/^/gm, prefix);

test.each([
  ['front matter', `---\ntitle: A\n---\n${BLOCK}`, 4],
  ['front matter that ends with dots, and a later rule', `---\ntitle: A\n...\n${BLOCK}\n\n---`, 4],
  ['CRLF', `A\n\n${BLOCK}`.replaceAll('\n', '\r\n'), 3],
  ['tildes', BLOCK.replaceAll('`', '~'), 1],
  ['options', BLOCK.replace('raft', 'raft title="A"'), 1],
  ["Pandoc's attributes", BLOCK.replace('raft', '{#a .raft}'), 1],
  ['a list', `1.  A\n\n${prefixed('    ')}`, 3],
  ['a quotation', prefixed('> '), 1],
  ['an admonition', `!!! note\n\n${prefixed('    ')}`, 3],
  ['a component', `A\n\n<Tab>\n${BLOCK}\n</Tab>`, 4],
  ['an indented component', `<Tabs>\n  <Tab>\n${prefixed('    ')}\n  </Tab>\n</Tabs>`, 3],
  ['a component indented with tabs', `<Tabs>\n\t<Tab>\n\n${prefixed('\t\t')}`.replaceAll('\n', '\r\n'), 4],
  ['text around a tag', `A\n<Tab>\n  B\n${prefixed('      ')}`, 4],
  ['a tag of several lines', `<Tab\n  label="A"\n>\n${prefixed('    ')}`, 4],
  ['a list in a component', `<Steps>\n    1. A\n\n${prefixed('       ')}`, 4],
  ['a quotation in a component', `<Tab>\n${prefixed('    > ')}`, 2],
  ['a component in a list', `- A\n  <Tab>\n${prefixed('      ')}`, 3],
  ['a component in a quotation', `> <div>\n${prefixed('> ')}`, 2],
  ['an admonition in a component', `<Tab>\n    :::note\n${prefixed('    ')}\n    :::`, 3],
  ['an example in a component', `<Tab>\n    ~~~md\n${prefixed('    ')}\n    ~~~\n${prefixed('    ')}`, 8],
  ['an indented example', `    ~~~md\n${prefixed('    ')}\n    ~~~\n\n${BLOCK}`, 8],
  ['a quoted tag', `~~~\n{% highlight raft %}\n~~~\nUse \`{% highlight raft %}\`.\n${BLOCK}`, 5],
  ['a quoted example', `~~~md\n${BLOCK}\n~~~\n${BLOCK}`, 7],
  ['a comment', `<!--\n${BLOCK}\n-->\n${BLOCK}`, 7],
])('the block is found in Markdown with %s', (_, markdown, fence) => {
  for (const file of ['a.md', 'a.mdx'])
    expect(blocksIn(markdown, file)).toMatchObject({
      blocks: [{ file, fence, text: 'elect S1\n> Done.' }],
      skipped: [],
    });
});

test('MDX has no indented code', () => {
  expect(blocksIn(`A\n${prefixed('    ')}`, 'a.mdx').blocks).toMatchObject([{ fence: 2 }]);
});

test.each([
  prefixed('    '),
  prefixed('>     '),
  BLOCK.replace('raft', '{raft}'),
  BLOCK.replace('raft', '{code-block} raft'),
  '{% highlight raft linenos %}\nelect S1\n{% endhighlight %}',
  '{{< highlight raft >}}\nelect S1\n{{< /highlight >}}',
  '{% codeblock A lang:raft %}\nelect S1\n{% endcodeblock %}',
  '<pre><code class="language-raft">elect S1</code></pre>',
  '<CodeBlock language="raft">elect S1</CodeBlock>',
])('%j is not read, and a warning says so', (markup) => {
  const warning = 'a.md:6: warning: this raft block is not read';
  expect(blocksIn(`${BLOCK}\n\n${markup}`, 'a.md')).toMatchObject({
    blocks: [{ fence: 1 }],
    skipped: [{ warning: expect.stringContaining(warning) }],
  });
  expect(() => blocksIn(`\n\n\n\n\n${markup}`, 'a.md')).toThrow(warning);
});

test.each([
  ['raft', 0],
  ['raft title="A"', 0],
  ['raft{2}', 0],
  ['RAFT', 1],
  ['{.raft}', 1],
])('the info string %s gets %i warnings', async (info, count) => {
  const { blocks } = blocksIn(BLOCK.replace('raft', info), 'a.md');
  expect((await Promise.all(blocks.map(warningsOf))).flat()).toHaveLength(count);
});

test('a block directly after a tag keeps the lines after a blank one', () => {
  const [block] = blocksIn('<Tab>\n```raft\nelect S1\n\ncrash S1\n```\n</Tab>', 'a.mdx').blocks;
  expect(block?.text).toBe('elect S1\n\ncrash S1');
});

test.each([
  ['a.md', '# A post', 'no raft block'],
  ['a.raft', ' \n', 'no scenario'],
  ['a.html', '<!doctype html>', 'this is HTML'],
])('%s has no figure', (file, text, message) => {
  expect(() => blocksIn(text, file)).toThrow(message);
});

test.each([
  ['> S1 当选', undefined, 'zh'],
  ['> S1 が当選', undefined, 'en'],
  ['lang en\n> S1 当选', undefined, 'en'],
  ['lang en', 'zh-CN', 'zh'],
])('the language of %j with the option %s is %s', (text, lang, expected) => {
  expect(attributesOf({ file: 'a', fence: 0, text }, { lang }).lang).toBe(expected);
});

test.each([
  ['euc-kr', '8c63', '똠'],
  ['gb2312', 'a2e3', '€'],
  ['gbk', '95328236', '𠀀'],
  ['big5', '9def', '嘅'],
  ['koi8-u', 'ae', 'ў'],
  ['iso-8859-16', 'bafe', 'șț'],
  ['latin1', '80', '€'],
])('a page in %s is decoded as a browser does', (charset, hex, text) => {
  const head = `<meta charset="${charset}"><p>`;
  const source = readPage(Buffer.concat([Buffer.from(head), Buffer.from(hex, 'hex'), Buffer.from('</p>')]));
  expect([source.text, canSplice(source)]).toEqual([`${head}${text}</p>`, true]);
});
