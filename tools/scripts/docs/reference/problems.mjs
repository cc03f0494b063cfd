// The reference of the grader's codes, from their doc comments, their messages and the list of tests.

import { readFileSync } from 'node:fs';
import { runnerImport } from 'vite';
import { at } from '../../build/paths.mjs';
import { inline, table } from './table.mjs';

const FOLDER = 'course/grader';
/** The files in `problems/`, in the order of the stages. */
const SUBJECTS = ['interface', 'elections', 'logs', 'commits', 'persistence', 'snapshots', 'progress'];

/** @type {<T>(path: string) => Promise<T>} */
const load = async (path) =>
  /** @type {never} */ ((await runnerImport(at(FOLDER, path), { logLevel: 'error' })).module);

/** @returns {Promise<string>} */
export async function problemsReference() {
  /** @type {typeof import('../../../../course/grader/problems.js')} */
  const { CODES } = await load('problems.ts');
  /** @type {typeof import('../../../../course/grader/tests.js')} */
  const { scriptedTest, testsOf } = await load('tests.ts');
  /** @type {typeof import('../../../../course/grader/javascript/errors.js')} */
  const { SOURCE_CODES, SourceError } = await load('javascript/errors.ts');
  /** @type {typeof import('../../../../course/grader/wasm/errors.js')} */
  const { MODULE_CODES, moduleError } = await load('wasm/errors.ts');

  const subjects = SUBJECTS.map(subject).join('\n\n');
  const missing = CODES.filter((code) => !subjects.includes(`\n| \`${code}\` |`));
  if (missing.length > 0)
    throw new Error(`these codes need a doc comment in ${FOLDER}/problems: ${missing.join(', ')}`);
  const tests = testsOf(4).flatMap(({ id }) => scriptedTest(id) ?? []);
  return [
    subjects,
    '## Scripted tests',
    table(
      ['Code', 'Stage', 'Test'],
      tests.map(({ id, stage, title }) => [`\`${id}\``, String(stage), inline(title.en)]),
    ),
    '## JavaScript files',
    table(
      ['Code', 'Message'],
      SOURCE_CODES.map((code) => [`\`${code}\``, inline(new SourceError(code, '`…`').message)]),
    ),
    'The command also reports [`memoryTooLarge` and `processExit`](build.md#running-out-of-memory).',
    '## WebAssembly modules',
    table(
      ['Code', 'Message'],
      MODULE_CODES.map((code) => [`\`${code}\``, inline(moduleError(code, '`…`', '`…`').message)]),
    ),
  ].join('\n\n');
}

/** @type {(name: string) => string} */
function subject(name) {
  const source = readFileSync(at(FOLDER, 'problems', `${name}.ts`), 'utf8');
  const rows = [...source.matchAll(/^ {2}\/\*\*(.*?)\*\/\s+(\w+): \((.*?)^ {2}\}\),/gms)].map(
    ([, comment = '', code, body = '']) => {
      // Only a note has a cost, and only a failure a consequence.
      const level = !/^ {4}cost:/m.test(body) ? 'failure' : /^ {4}consequence:/m.test(body) ? 'either' : 'note';
      return [`\`${code}\``, level, inline(comment.replace(/^ +\* /gm, '').trim())];
    },
  );
  return `## ${/^\/\/ (.*)\./.exec(source)?.[1]}\n\n${table(['Code', 'Level', 'Meaning'], rows)}`;
}
