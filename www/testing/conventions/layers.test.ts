// The parts of www/src import each other in one direction. docs/front-end.md describes them.

import { readdirSync, readFileSync } from 'node:fs';
import { posix, sep } from 'node:path';
import { expect, test } from 'vitest';

/** Each part may import those before it. An entry point belongs to the folder of its name, or else comes last. */
const LAYERS = [
  'generated',
  'util',
  'catalog',
  'player',
  'engine',
  'node',
  'worker',
  'workshop',
  'model',
  'exercises',
  'text-form',
  'recorded',
  'go-lab',
  'i18n',
  'moves',
  'narration',
  'grader',
  'state',
  'posts',
  'devtools',
  'challenge',
  'ui',
  'panels',
  'lessons',
  'shell',
  'element',
  'record-figure',
  'markdown',
  'bake',
];
/** The released `Cluster.export()` loads the workshop. */
const EXCEPTIONS = ['engine/cluster.ts → workshop.js'];

const ROOT = new URL('../../src/', import.meta.url);
const partOf = (path: string) => path.split(/[/.]/)[0] ?? '';
const rankOf = (path: string) => (LAYERS.includes(partOf(path)) ? LAYERS.indexOf(partOf(path)) : LAYERS.length);

const files = readdirSync(ROOT, { recursive: true, encoding: 'utf8' })
  .map((file) => file.replaceAll(sep, '/'))
  .filter((file) => file.endsWith('.ts') && !/\.test\.ts$|(^|\/)(testing|generated)\b/.test(file));

/** Imports of values and of types, re-exports and `import()`, without those of files outside the folder. */
const imports = files.flatMap((file) =>
  [...readFileSync(new URL(file, ROOT), 'utf8').matchAll(/\b(?:from|import)\s*\(?\s*['`](\.[^'`]+)/g)]
    .map(([, path = '']) => ({ file, target: posix.join(posix.dirname(file), path) }))
    .filter(({ target }) => !target.startsWith('..')),
);
const named = (found: typeof imports) => [...new Set(found.map(({ file, target }) => `${file} → ${target}`))];

test('every folder has a place among the layers', () => {
  expect(files.filter((file) => file.includes('/') && !LAYERS.includes(partOf(file)))).toEqual([]);
});

test('no part imports a later one', () => {
  expect(named(imports.filter(({ file, target }) => rankOf(target) > rankOf(file)))).toEqual(EXCEPTIONS);
});

test('no panel imports another', () => {
  const panelOf = (path: string) => /^panels\/([^/]+)\//.exec(path)?.[1];
  const between = imports.filter(({ file, target }) => panelOf(file) && panelOf(target));
  expect(between.length).toBeGreaterThan(100);
  expect(named(between.filter(({ file, target }) => panelOf(file) !== panelOf(target)))).toEqual([]);
});
