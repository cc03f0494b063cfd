// What the chaos of the workshop finds is said in Chinese: every invariant, and everything else that may go wrong.

import { expect, test } from 'vitest';
import { INVARIANT_SECTIONS, INVARIANTS } from '../engine/catalog/names.js';
import { STATEMENTS } from './zh/statements.js';

test('every invariant has its statement, with the section that it comes from', () => {
  INVARIANTS.forEach(([id], at) => {
    expect(STATEMENTS[id], id).toMatch(/\p{Script=Han}/u);
    expect(STATEMENTS[id]?.match(/§\d+(\.\d+)*/g) ?? [], id).toEqual(INVARIANT_SECTIONS[at]);
  });
});
