import { expect, test } from 'vitest';
import { graphemes } from '../../../util/graphemes.js';
import { leastColumnPx, wrap } from './wrap.js';

const NARROW_PX = 59;

test.each([
  ['x=12', ['x=12']],
  ['no-op', ['no-op']],
  ['learner S6', ['learner ', 'S6']],
  ['remove S2', ['remove ', 'S2']],
  ['Learner S6', ['Learner ', 'S6']],
  ['移除 S2', ['移除 S2']],
  ['C_old,new', ['C_old,', 'new']],
  ['colour=blue', ['colour', '=blue']],
  ['list+=abc', ['list', '+=abc']],
])('%s is whole in the narrowest column', (label, lines) => {
  expect(wrap(label, 3, 2, NARROW_PX)).toEqual(lines);
});

test.each([1, 2] as const)('on %i lines, a label is whole from its least width on', (lineCount) => {
  const label = 'balance:alice=1100';
  const px = leastColumnPx(label, 12, lineCount);
  expect(wrap(label, 12, lineCount, Math.ceil(px)).join('')).toBe(label);
  expect(wrap(label, 12, lineCount, px - 1).join('')).toContain('…');
});

test('a long value loses its middle, and its key stays', () => {
  const [key, value] = wrap(`note=a${'-'.repeat(500)}z`, 1, 2, NARROW_PX);
  expect(key).toBe('note');
  expect(value).toMatch(/^=a-*…-*z$/);
});

test.each(['👨‍👩‍👧‍👦', 'e\u0301', 'ש', '值'])('a cut leaves each %s whole, and is marked', (letter) => {
  for (const lineCount of [1, 2] as const) {
    const letters = graphemes(wrap(`k=${letter.repeat(200)}`, 1, lineCount, NARROW_PX).join(''));
    expect(letters.filter((one) => !['k', '=', letter].includes(one))).toEqual(['…']);
  }
});
