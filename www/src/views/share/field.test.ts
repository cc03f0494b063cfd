import { expect, test } from 'vitest';
import { fieldFor } from './field.js';

test('what can be selected in a field is the whole text or nothing', () => {
  expect(fieldFor('#v1:abc')).toEqual({ value: '#v1:abc', placeholder: '' });
  expect(fieldFor('x'.repeat(50_000))).toEqual({ value: '', placeholder: `${'x'.repeat(200)}…` });
});
