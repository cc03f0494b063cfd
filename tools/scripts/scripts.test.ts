// What the npm scripts and the package need before they start. The scripts install all packages themselves.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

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
