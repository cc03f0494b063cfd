import { parseSync } from 'vite';
import { expect, test } from 'vitest';
import { snippet } from './snippets.js';

const EMBEDDING = { site: '/', title: 'A', alt: 'A', linkText: 'Open', poster: 'a.svg', recorded: null, height: 300 };

test.for(['html', 'iframe'] as const)('the %s is also JSX, as MDX needs', (format) => {
  const text = '{"a"} <b>';
  const figure = { attributes: { loop: '' }, script: `elect S1\n> ${text}` };
  const code = snippet(format, { ...EMBEDDING, figure, title: text, alt: text });
  expect(parseSync('post.jsx', `<>${code}</>`).errors).toEqual([]);
  expect(code).not.toContain(' style=');
});

test.for(['html', 'iframe', 'markdown'] as const)('Rocket Loader skips the script of the %s', (format) => {
  const code = snippet(format, { ...EMBEDDING, figure: { attributes: {}, script: 'elect S1' } });
  expect(code.match(/<script \S+/g)).toEqual(['<script data-cfasync="false"']);
});

test('no template language reads a caption in the HTML', () => {
  const script = 'elect S1\n> {{ a }} {% b %} {# c #}';
  expect(snippet('html', { ...EMBEDDING, figure: { attributes: {}, script } })).not.toMatch(/\{[{%#]|#\}/);
});
