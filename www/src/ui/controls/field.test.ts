import { expect, test } from 'vitest';
import { fieldFor } from './field.js';

test('what can be selected in a field is the whole text or nothing', () => {
  expect(fieldFor('#v1:abc', true)).toEqual({ value: '#v1:abc', placeholder: '' });
  expect(fieldFor('x'.repeat(50_000), true)).toEqual({ value: '', placeholder: `${'x'.repeat(200)}…` });
  expect(fieldFor('x'.repeat(50_000), false).value).toHaveLength(50_000);
});
