// Packs and installs the built package once for all tests.

import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { run } from '../../../tools/scripts/build/run.mjs';

declare module 'vitest' {
  interface ProvidedContext {
    /** A temporary folder outside the repository. */
    scratch: string;
    tarball: string;
    /** A project in which only the tarball is installed. Tests work on copies of it. */
    installed: string;
  }
}

export const MANIFEST = '{ "private": true, "type": "module" }';
export const INSTALL = ['install', '--ignore-scripts', '--prefer-offline', '--no-audit'];

export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const scratch = await mkdtemp(join(tmpdir(), 'raft-consumers-'));
  await run('npm', ['pack', '--ignore-scripts', '--pack-destination', scratch]);
  const tarball = join(scratch, ...(await readdir(scratch)));
  const installed = join(scratch, 'installed');
  await mkdir(installed);
  await writeFile(join(installed, 'package.json'), MANIFEST);
  await run('npm', [...INSTALL, tarball], { cwd: installed });
  project.provide('scratch', scratch);
  project.provide('tarball', tarball);
  project.provide('installed', installed);
  return () => rm(scratch, { recursive: true, force: true });
}
