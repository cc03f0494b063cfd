import { type DefaultTreeAdapterTypes, parseFragment } from 'parse5';
import { parseSync } from 'vite';
import { expect, test } from 'vitest';
import { BLOGS, type BlogId, sourceOf, stepsFor } from './blogs.js';
import { forNextFile, parseAddress } from './file-address.js';

const FILE = { name: 'fig.html', title: 'A figure', height: 400 };

const src = (id: BlogId, typed: string) => sourceOf(BLOGS[id], FILE.name, parseAddress(typed, FILE.name));
const steps = (id: BlogId, typed: string, file = FILE) => stepsFor(BLOGS[id], file, parseAddress(typed, file.name));
const pasted = (id: BlogId, typed: string, file = FILE) => steps(id, typed, file).at(-1)?.code ?? '';

test.for([
  ...['blog', '/blog', 'blog/', ' /blog/ ', '//blog//', '\\blog\\', './blog', '../blog', 'a/../blog'],
  ...['https://example.org/blog', 'HTTPS:/example.org/blog/?ref=a#top', 'example.org/blog', 'localhost:4000/blog/'],
])('%j is the path /blog/', (typed) => expect(src('hexo', typed)).toBe('/blog/raft/fig.html'));

test.for([
  ['/', '/raft/fig.html'],
  ['example.org', '/raft/fig.html'],
  ['/example.org', '/example.org/raft/fig.html'],
  ['v1.2', '/v1.2/raft/fig.html'],
  ['raft', '/raft/raft/fig.html'],
  ['fig', '/fig/raft/fig.html'],
  ['博客/my notes', '/博客/my%20notes/raft/fig.html'],
  ['my%20notes/100%/c#', '/my%20notes/100%25/c%23/raft/fig.html'],
  ['other.html', '/other.html'],
  ['figures/other.html', '/figures/other.html'],
  ['https://me:secret@example.org/a.html?v={{2}}', 'https://example.org/a.html?v=%7B%7B2%7D%7D'],
] as const)('with %j, a generator loads %s', ([typed, expected]) => expect(src('astro', typed)).toBe(expected));

test.for([
  ['https://example.org/a/fig.html', 'https://example.org/a/fig.html'],
  ['example.org/a/fig.html/', 'https://example.org/a/fig.html'],
  ['//example.org/a', 'https://example.org/a/fig.html'],
  ['https://example.org', 'https://example.org/fig.html'],
  ['https://example.org/a/fig', 'https://example.org/a/fig'],
  ['/blog/', null],
  ['', null],
] as const)('with %j, a file on another host is at %s', ([typed, expected]) =>
  expect(src('elsewhere', typed)).toBe(expected),
);

test.for(['javascript:alert(1)', 'data:text/html,a', 'file:///a.html', 'C:\\blog', 'https://', 'https://{{a}}/'])(
  '%j is no address',
  (typed) => expect(parseAddress(typed, FILE.name)).toEqual({ kind: 'invalid' }),
);

test('without a path, Hugo and Jekyll add their own, and plain HTML needs none', () => {
  expect(pasted('hugo', '')).toBe('{{< raft src="raft/fig.html" title="A figure" height="400" >}}');
  expect(pasted('jekyll', '')).toContain(`src="{{ '/raft/fig.html' | relative_url }}"`);
  expect(pasted('html', '')).toContain('src="raft/fig.html"');
  expect(pasted('mkdocs', '')).toContain('src="/raft/fig.html"');
  expect(pasted('elsewhere', '')).toBe('');
});

test("the steps name the generator's folder only if the address leads there", () => {
  const first = (typed: string) => steps('hexo', typed)[0]?.text.en;
  expect(first('https://example.org/blog/raft/fig.html')).toContain('`source/raft/`');
  expect(first('https://example.org/a.html')).toContain('`https://example.org/a.html`');
});

test("a file's address is not reused for the next file", () => {
  expect(forNextFile('example.org/a/old.html?v=1/2', 'old.html', 'new.html')).toBe('https://example.org/a/new.html');
  expect(forNextFile('https://example.org/old', 'old.html', 'new.html')).toBe('https://example.org/new.html');
  expect(forNextFile('example.org/renamed.html', 'old.html', 'old.html')).toBe('example.org/renamed.html');
  expect(forNextFile('blog', 'old.html', 'new.html')).toBe('blog');
});

const SYNTAX = `"'><b> & $& {{ a }} {% b %} {# c #} \`d\` {{{`;

test.for(Object.keys(BLOGS).filter((id) => id !== 'hugo') as BlogId[])('a path and a title stay text in %s', (id) => {
  const title = `${SYNTAX}\n\nnext`;
  const code = pasted(id, id === 'elsewhere' ? `https://example.org/${encodeURIComponent(SYNTAX)}` : SYNTAX, {
    ...FILE,
    title,
  });
  expect(code.replace('style={{height:400}}', '')).not.toMatch(/\{[{%#]|#\}|\n/);
  expect(parseSync('post.jsx', code).errors).toEqual([]);
  const [frame, ...others] = parseFragment(code).childNodes as DefaultTreeAdapterTypes.Element[];
  const attributes = Object.fromEntries(frame?.attrs.map(({ name, value }) => [name, value]) ?? []);
  expect(others).toEqual([]);
  expect(attributes.title).toBe(title);
  expect(decodeURIComponent(attributes.src ?? '')).toContain(`/${SYNTAX}/`);
});

test('a path and a title stay text in the shortcode of Hugo', () => {
  expect(pasted('hugo', '" >}}', { ...FILE, title: '"a"\n`b` \\' })).toBe(
    '{{< raft src="/%22%20%3E%7D%7D/raft/fig.html" title=`"a" \'b\' \\` height="400" >}}',
  );
});

test.for(Object.keys(BLOGS) as BlogId[])("in %s, the frame's height is also a style", (id) => {
  const special: Partial<Record<BlogId, string>> = {
    hugo: 'style="height:{{ .Get "height" }}px"',
    docusaurus: 'style={{height:400}}',
  };
  const frame = steps(id, 'https://example.org/fig.html').find(({ code }) => code?.startsWith('<iframe'));
  expect(frame?.code).toContain(special[id] ?? 'style="height:400px"');
});
