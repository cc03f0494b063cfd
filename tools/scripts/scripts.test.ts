// What the npm scripts and the package need before they start. The scripts install all packages themselves.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { satisfies } from './build/prerequisites.mjs';

const ROOT = new URL('../../', import.meta.url);

/** The packages that a module needs before its first line runs. */
function packagesOf(module: URL, seen = new Set<string>()): string[] {
  if (seen.has(module.href)) return [];
  seen.add(module.href);
  const imports = [...readFileSync(module, 'utf8').matchAll(/^(?:import|export) (?:[^;'=(]*from )?'([^']+)';/gm)];
  return imports.flatMap(([, name = '']) => {
    if (name.startsWith('.')) return packagesOf(new URL(name, module), seen);
    return name.startsWith('node:') ? [] : [`${name} in ${module.href.slice(ROOT.href.length)}`];
  });
}

test.each(['start', 'test', 'nightly', 'test-dist', 'build', 'dev', 'bench', 'format', 'prepare'])(
  'tools/scripts/%s.mjs starts in a fresh clone',
  (name) => {
    expect(packagesOf(new URL(`tools/scripts/${name}.mjs`, ROOT))).toEqual([]);
  },
);

test('the check sees a package behind another module', () => {
  expect(packagesOf(new URL('tools/scripts/site/course.mjs', ROOT))).toContain(
    'yaml in tools/scripts/site/lesson-files.mjs',
  );
});

const manifest = (folder: string) => JSON.parse(readFileSync(new URL(`${folder}package.json`, ROOT), 'utf8'));

// The package needs `process.getBuiltinModule`, which is in 20.16 and 22.3 but not in between.
test.each([
  ['20.18.3', false, false],
  ['20.19.0', true, true],
  ['21.7.3', false, false],
  ['22.2.0', false, false],
  ['22.3.0', true, false],
  ['22.12.0', true, true],
  ['24.0.0', true, true],
])('Node %s runs the package: %s, and builds it: %s', (version, runs, builds) => {
  const { engines, devEngines } = manifest('');
  expect([satisfies(version, engines.node), satisfies(version, devEngines.runtime.version)]).toEqual([runs, builds]);
});

test('the build needs the Node that Vite needs', () => {
  expect(manifest('').devEngines.runtime.version).toBe(manifest('node_modules/vite/').engines.node);
});
