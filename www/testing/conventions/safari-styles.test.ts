import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { at } from '../../../tools/scripts/build/paths.mjs';

test('no `text-decoration` has several values, which Safari before 26.2 drops', () => {
  const folder = at('www/src');
  const sheets = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.css'));
  const hasShorthand = (name: string) => /text-decoration: [^;\s]+ \w/.test(readFileSync(at('www/src', name), 'utf8'));
  expect(sheets.length).toBeGreaterThan(20);
  expect(sheets.filter(hasShorthand)).toEqual([]);
});
