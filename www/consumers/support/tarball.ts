// Packs the built package once for all tests.

import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { run } from '../../../tools/scripts/build/run.mjs';

declare module 'vitest' {
  interface ProvidedContext {
    /** A temporary folder outside the repository. */
    scratch: string;
    tarball: string;
  }
}

export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const scratch = await mkdtemp(join(tmpdir(), 'raft-consumers-'));
  await run('npm', ['pack', '--ignore-scripts', '--pack-destination', scratch]);
  project.provide('scratch', scratch);
  project.provide('tarball', join(scratch, ...(await readdir(scratch))));
  return () => rm(scratch, { recursive: true, force: true });
}
