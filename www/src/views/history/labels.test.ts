import { expect, test } from 'vitest';
import type { OperationView } from '../../analysis/index.js';
import { brief } from './labels.js';

test.for([
  ['put', 'e = ""'],
  ['get', 'e → ""'],
  ['append', 'e += ""'],
  ['cas', 'e: "" ⇒ ""'],
] as const)('a %s shows an empty value as ""', ([kind, text]) => {
  expect(brief({ kind, key: 'e', value: '', expected: '', matched: null, outcome: 'ok' } as OperationView)).toBe(text);
});
