import { parseSync } from 'vite';
import { expect, test } from 'vitest';
import { snippet } from './snippets.js';

test.for(['html', 'iframe'] as const)('the %s is also JSX, as MDX needs', (format) => {
  const text = '{"a"} <b>';
  const figure = { attributes: { loop: '' }, script: `elect S1\n> ${text}` };
  const code = snippet(format, {
    figure,
    site: '/',
    title: text,
    alt: text,
    linkText: 'Open',
    poster: 'a.svg',
    recorded: null,
    height: 300,
  });
  expect(parseSync('post.jsx', `<>${code}</>`).errors).toEqual([]);
  expect(code).not.toContain(' style=');
});
