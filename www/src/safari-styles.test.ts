import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('no `text-decoration` has several values, which Safari before 26.2 drops', () => {
  const folder = new URL('.', import.meta.url);
  const sheets = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.css'));
  const hasShorthand = (name: string) =>
    /text-decoration: [^;\s]+ \w/.test(readFileSync(new URL(name, folder), 'utf8'));
  expect(sheets.filter(hasShorthand)).toEqual([]);
});
