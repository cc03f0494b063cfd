// @module-tag basic

import { expect, test } from 'vitest';
import { selectionIn } from '../../store/selection.js';
import { displayIn, readDisplay, withDisplayLink } from './display.js';
import { captionHighlights } from './highlight.js';

test('display data survives a link, beside its other parameters', () => {
  const display = { names: ['Alice', '北京'], labels: ['a & b = #1 + 100%'], highlights: ['', 'Alice#2'] };
  const link = new URL(`${withDisplayLink('#v1:abc', display)}&select=S2`, 'https://example.org').hash;
  expect(link.split('&')[0]).toBe('#v1:abc');
  expect(displayIn(link)).toEqual(display);
  expect(selectionIn(link, 2)).toEqual({ kind: 'server', id: 2 });
  expect(withDisplayLink('#v1:abc', { names: [], highlights: [''] })).toBe('#v1:abc');
});

test('only the damaged part of display data is left out', () => {
  for (const names of [['a', 'a'], ['<b>'], ['two  spaces'], ['1st'], ['x'.repeat(25)], [1], 'Alice'])
    expect(readDisplay({ names, labels: ['x'] })).toEqual({ labels: ['x'] });
  expect([readDisplay(null), displayIn('#v1:abc&display=%7B%22na'), displayIn('#v1:abc')]).toEqual([{}, {}, {}]);
  expect(captionHighlights({ names: ['Bob'], highlights: ['Eve', 'Bob'] })).toEqual([[], [{ kind: 'server', id: 1 }]]);
});
