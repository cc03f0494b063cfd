import { expect, test } from 'vitest';
import { at } from '../../tools/scripts/build/paths.mjs';
import { scanFolder, scanSources } from './scan.js';

test('a scan that finds no files fails', () => {
  expect(() => scanFolder(at('scenarios'), /\.cobol$/)).toThrow(/no file in .*scenarios matches/);
  expect(() => scanSources(/\.cobol$/)).toThrow(/no file in .* matches/);
});

test('a scan of the sources reaches the course and the site, but no generated file', () => {
  const paths = scanSources(/\.ts$/);
  expect(paths).toEqual(expect.arrayContaining(['course/grader/types.ts', 'www/app/site.ts', 'www/src/engine.ts']));
  expect(paths.filter((path) => path.startsWith('www/src/generated/'))).toEqual([]);
});
