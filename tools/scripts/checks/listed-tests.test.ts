import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { at } from '../build/paths.mjs';
import { BASIC_BROWSER_TESTS } from './basic-tests.mjs';
import { requireMatches } from './listed-tests.mjs';

const RESULTS = [
  { name: at('www/a.ts'), assertionResults: [{ fullName: 'runs', status: 'passed' }] },
  { name: at('www/b.ts'), assertionResults: [{ fullName: 'is slow', status: 'skipped' }] },
];

test('an entry matches a test that has run, by its file or by its title too', () => {
  expect(() => requireMatches([['a.ts'], ['a.ts', 'runs']], RESULTS)).not.toThrow();
});

test.for<[string, string?]>([['gone.ts'], ['b.ts'], ['a.ts', 'run'], ['b.ts', 'runs'], ['b.ts', 'is slow']])(
  'the entry %s %s is a failure',
  (entry) => {
    expect(() => requireMatches([['a.ts'], entry], RESULTS)).toThrow(entry.join(': '));
  },
);

test('no other file has a listed title, since neither command would run that test', () => {
  const specs = readdirSync(at('www/e2e'), { recursive: true }).map((name) => `e2e/${name}`);
  for (const spec of specs.filter((name) => name.endsWith('.spec.ts'))) {
    const code = readFileSync(at('www', spec), 'utf8');
    expect(
      BASIC_BROWSER_TESTS.filter(([file, title]) => file !== spec && code.includes(title)),
      spec,
    ).toEqual([]);
  }
});
