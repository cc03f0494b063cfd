// The package as npm builds it from the last commit. This compiles the Rust code for release, which takes minutes.

import { cp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { root, target } from '../../tools/scripts/build/paths.mjs';
import { ask } from '../../tools/scripts/build/run.mjs';
import { expectFiguresToPlay, serve, visit } from './support/browser.js';
import { Project } from './support/project.js';

/**
 * Kept between runs, for the build tools that cargo compiles. The repository's own folder would not help: the clone's path is among
 * the compiler's flags for wasm, so each of the two builds would replace what the other has compiled.
 */
const CARGO_TARGET_DIR = join(target, 'git-install');

test('`npm install` of a git URL builds a working package', { tags: 'nightly' }, async () => {
  const project = await Project.create('page');
  // npm 12 needs this setting, and npm 11.12 fails with it.
  if (Number.parseInt(ask('npm', ['--version']) ?? '', 10) >= 12)
    await writeFile(project.at('.npmrc'), 'allow-git=root\n');
  await project.run('npm', ['install', '--no-audit', `git+${pathToFileURL(root)}`], {
    CARGO_TARGET_DIR,
  });

  const code = "await import('./main.js'); console.log((await useLibrary()).verdict)";
  await expect(project.run(process.execPath, ['--input-type=module', '--eval', code])).resolves.toBe('violated\n');

  await project.tool('raft-playground', 'copy', 'public');
  await cp(project.at('index.html'), project.at('public/index.html'));
  await cp(project.at('public/raft-playground.js'), project.at('public/main.js'));
  const { page, problems } = await visit(await serve(project.at('public')));
  await expectFiguresToPlay(page);
  expect(problems).toEqual([]);
});
