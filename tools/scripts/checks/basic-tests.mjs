// What `npm test` runs: enough to show that the protocol and the three uses work on this machine.
// A test belongs to it by the tag `basic`. `npm run test:ci` runs the others.

import { readFileSync } from 'node:fs';
import { listFolder } from '../build/folders.mjs';
import { at } from '../build/paths.mjs';
import { QUICK_UNIT_TESTS, vitest } from './web-checks.mjs';

/** Its quick tests, its doc tests and its build without `std`. The tagged tests run the simulator as wasm. */
export const BASIC_CRATE = 'raft-core';

const FOLDERS = ['www', 'course', 'tools/scripts'];
const TAG = /@module-tag basic\b|\btags: (\[[^\]]*)?'basic'/;

/** Vitest would import every test file to find a tag, which takes longer than these tests. */
const taggedFiles = () =>
  FOLDERS.flatMap((folder) => listFolder(at(folder), { recursive: true }).map((name) => at(folder, name))).filter(
    (file) => /\.(test|spec)\.ts$/.test(file) && TAG.test(readFileSync(file, 'utf8')),
  );

export const basicUnitTests = () => vitest('unit', `basic and ${QUICK_UNIT_TESTS}`, taggedFiles());

export const otherUnitTests = () => vitest('unit', `not basic and ${QUICK_UNIT_TESTS}`);

export const basicBrowserTests = () => vitest('e2e', 'basic and quick', taggedFiles());

export const otherBrowserTests = () => vitest('e2e', 'not basic and quick');
