// Divides the quick unit and browser tests into those that basic-tests.mjs lists, and the others.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { at, target } from '../build/paths.mjs';
import { Missing } from '../build/step.mjs';
import { BASIC_BROWSER_TESTS, BASIC_UNIT_TESTS } from './basic-tests.mjs';
import { QUICK_UNIT_TESTS, vitest } from './web-checks.mjs';

/** @typedef {[file: string, title?: string]} Entry */
/** @typedef {{ name: string, assertionResults: { fullName: string, status: string }[] }} FileResult */

const TITLES = BASIC_BROWSER_TESTS.map(([, title]) => title.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('|');

export const listedUnitTests = () =>
  runListed(
    'unit',
    QUICK_UNIT_TESTS,
    BASIC_UNIT_TESTS.map((file) => [file]),
  );

/** Vitest's `--exclude` does not reach a project, so vitest.config.ts reads this variable. */
export const otherUnitTests = () => vitest('unit', QUICK_UNIT_TESTS, [], { WITHOUT_BASIC_TESTS: '1' });

export const listedBrowserTests = () => runListed('e2e', 'quick', BASIC_BROWSER_TESTS, ['-t', `^(${TITLES})$`]);

export const otherBrowserTests = () => vitest('e2e', 'quick', ['-t', `^(?!(${TITLES})$)`]);

/**
 * @param {string} project
 * @param {string} tags
 * @param {Entry[]} entries
 * @param {string[]} [args]
 */
async function runListed(project, tags, entries, args = []) {
  const report = join(target, `basic-${project}.json`);
  const files = new Set(entries.map(([file]) => `www/${file}`));
  const output = await vitest(project, tags, [...files, ...args, '--reporter=json', `--outputFile.json=${report}`]);
  requireMatches(entries, JSON.parse(readFileSync(report, 'utf8')).testResults);
  return output;
}

/**
 * Vitest ignores a file or a title that does not exist, as long as another one does.
 *
 * @param {Entry[]} entries
 * @param {FileResult[]} results
 */
export function requireMatches(entries, results) {
  const unmatched = entries.filter(([file, title]) => {
    const tests = results.find(({ name }) => name === at('www', file))?.assertionResults ?? [];
    return !tests.some(({ fullName, status }) => status === 'passed' && fullName === (title ?? fullName));
  });
  if (unmatched.length === 0) return;
  const lines = unmatched.map((entry) => `\n  ${entry.join(': ')}`);
  throw new Missing(`These entries of tools/scripts/checks/basic-tests.mjs match no quick test:${lines.join('')}`);
}
