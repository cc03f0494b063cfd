import { expect, test } from 'vitest';
import { closestName, nearestName } from './spelling.js';

const NAMES = ['to', 'heal', 'partition', 'go-test', 'lang'];

test.for([
  ['Partiton', 'partition'],
  ['hael', 'heal'],
  ['ot', 'to'],
  ['part', undefined],
  ['deploy', undefined],
])('"%s" is a misspelling of %s', ([typed = '', meant]) => {
  expect(closestName(typed, NAMES)).toBe(meant);
});

test.for([
  ['hael', 'heal'],
  ['part', 'partition'],
  ['test', 'go-test'],
  ['language', 'lang'],
  ['pa', undefined],
  ['tomorrow', undefined],
])('the name nearest to "%s" is %s', ([typed = '', meant]) => {
  expect(nearestName(typed, NAMES)).toBe(meant);
});
