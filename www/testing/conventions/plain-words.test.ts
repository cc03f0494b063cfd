// Text that users read, and the titles of tests, have the field's own terms.
// This test rejects the invented ones and names the replacement.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scanFolder, scanSources } from '../scan.js';

const root = new URL('../../../', import.meta.url);

/** Each standard term, and the words and phrases that it replaces. */
const REPLACES: Record<string, string[]> = {
  'check, or consistency checker': ['judge', 'judges', 'judged', 'judging'],
  'health property': ['habit', 'habits'],
  'health violation': ['lapse', 'lapses'],
  'health monitor': ['conduct'],
  'fault rate': ['dial', 'dials'],
  fault: ['harms', 'trouble'],
  'targeted fault': ['schemes'],
  inject: ['strike', 'strikes'],
  'injected bug': ['sabotage', 'sabotaged'],
  'directed test': ['drill', 'drills'],
  action: ['deed', 'deeds'],
  event: ['a happening', 'the happening', 'happenings'],
  marker: ['landmark', 'landmarks'],
  'command, or dispatch': ['wish', 'wishes', 'fulfil', 'fulfils'],
  reconnect: ['mend', 'mends', 'mended'],
  resume: ['thaw', 'thaws', 'thawed'],
  leadership: ['office'],
  epoch: ['reign', 'reigns'],
  incarnation: ['another life', 'earlier life', 'previous life'],
  'canonical form': ['likeness'],
  'no-op': ['blank entry'],
  'in progress': ['under way'],
  'in flight': ['on its way', 'on their way'],
  'worker call': ['errand', 'errands'],
  'batch, or yield': ['portion', 'portions', 'breath'],
  results: ['ledger', 'harvest'],
  'causal lookup': ['hindsight'],
  renderer: ['easel'],
  mount: ['furnish', 'furnishes'],
  hidden: ['backstage'],
  'accept the leader': ['obey', 'obeys'],
  'again, or reset': ['anew'],
};

/** Names in stored data, which documentation has to mention. Each is allowed only as a whole code span. */
const STORED_NAMES = ['dials', 'habit', 'harms', 'lapse', 'mend', 'schemes'];

/** Returns the part of a line that users read. */
type Filter = (line: string) => string;
const everything: Filter = (line) => line;
const startsWith =
  (...prefixes: string[]): Filter =>
  (line) =>
    prefixes.some((prefix) => line.trimStart().startsWith(prefix)) ? line : '';

/** The string literals of a line of Rust that have several words, without their `{placeholders}`. */
const sentences: Filter = (line) =>
  line
    .split('"')
    .filter((part, at) => at % 2 === 1 && part.includes(' '))
    .flatMap((literal) => literal.split('{').map((part) => part.slice(part.indexOf('}') + 1)))
    .join(' ');

/** The files of a folder whose names end in `suffix`, without tests. */
function files(folder: string, suffix: string, recursive = true): string[] {
  const names = scanFolder(new URL(folder, root), new RegExp(`(?<!\\.test)\\${suffix}$`), { recursive });
  return names.map((name) => folder + name);
}

const RUST = ['raft-sim', 'raft-wasm', 'raft-node-wasm'].flatMap((crate) => files(`${crate}/src/`, '.rs'));
/** The sentences that stored traces hash. They cannot change, and users do not see them. */
const FROZEN = 'raft-sim/src/model/wording/frozen.rs';

/** What users read: the files, and which of their lines. */
const SOURCES: [what: string, paths: string[], filter: Filter][] = [
  ['the source of raft-core', [...files('raft-core/src/', '.rs'), ...files('raft-core/doc/', '.rs')], everything],
  ['rustdoc', RUST, startsWith('///', '//!')],
  ['error messages, events and the command line', RUST.filter((path) => path !== FROZEN), sentences],
  [
    'the type declarations',
    [
      ...files('www/src/', '.ts', false),
      ...['www/src/debugger/', 'www/src/engine/'].flatMap((folder) => files(folder, '.ts')),
      ...[
        'analysis/events/breakpoints',
        'analysis/index',
        '../../course/grader/interface',
        '../../course/grader/types',
        'store/breakpoints/breakpoints',
        'store/breakpoints/list',
        'store/breakpoints/match',
      ].map((module) => `www/src/${module}.ts`),
    ],
    startsWith('/**', '* '),
  ],
  ['the schemas', files('schemas/', '.json'), startsWith('"description"')],
  [
    'the manual',
    ['README.md', 'raft-sim/README.md', ...files('raft-core/', '.md', false), ...files('docs/', '.md')].filter(
      // These pages have the stored names in their types. The sources of their prose are checked above.
      (path) => !path.startsWith('docs/generated/'),
    ),
    everything,
  ],
];

/** This page lists the stored names beside the standard ones. */
const GLOSSARY = 'docs/reference/compatibility.md';

/** The words of a line in lowercase, with a space on both sides of each. Identifiers are split into their words. */
function words(line: string): string {
  let result = ' ';
  let isAfterLowercase = false;
  for (const character of line) {
    const lowercase = character.toLowerCase();
    const isLetter = lowercase !== character.toUpperCase();
    if (isLetter ? isAfterLowercase && character !== lowercase : !result.endsWith(' ')) result += ' ';
    if (isLetter) result += lowercase;
    isAfterLowercase = isLetter && character === lowercase;
  }
  return `${result} `;
}

/** One message for each invented word in a line. */
function findings(line: string): string[] {
  if (line === '') return [];
  const text = words(STORED_NAMES.reduce((rest, name) => rest.replaceAll(`\`${name}\``, ''), line));
  return Object.entries(REPLACES).flatMap(([standard, invented]) =>
    invented.filter((word) => text.includes(` ${word} `)).map((word) => `instead of "${word}", write: ${standard}`),
  );
}

test.each(SOURCES)('%s: no invented words', (_, paths, filter) => {
  expect(paths).not.toEqual([]);
  const found = paths
    .filter((path) => path !== GLOSSARY)
    .flatMap((path) =>
      readFileSync(new URL(path, root), 'utf8')
        .split('\n')
        .flatMap((line, at) => findings(filter(line)).map((finding) => `${path}:${at + 1}: ${finding}`)),
    );
  expect(found).toEqual([]);
});

/** The first argument of `test(` or `describe(`, also after modifiers such as `.each(…)`. */
const TITLE = /(?:(?<![.\w])(?:test|describe)(?:\.\w+)*|\))\(\s*(['"`])((?:\\.|(?!\1)[^\\\n])*)\1,/g;

const titlesIn = (source: string): string[] => [...source.matchAll(TITLE)].map(([, , title = '']) => title);

test('test titles: no invented words', () => {
  const found = scanSources(/\.(test|spec)\.ts$/).flatMap((path) =>
    titlesIn(readFileSync(new URL(path, root), 'utf8')).flatMap((title) =>
      findings(title).map((finding) => `${path}: "${title}": ${finding}`),
    ),
  );
  expect(found).toEqual([]);
});

test('titles are found after modifiers and line breaks', () => {
  const source = 'describe("a", () => test.each([f(1)])(\n`b %s`, () => /x/.test("c", 1)))';
  expect(titlesIn(source)).toEqual(['a', 'b %s']);
});

test('invented words are found in prose and in identifiers, but not inside other words', () => {
  expect(findings('/// The Judge looks at it.')).toEqual(['instead of "judge", write: check, or consistency checker']);
  expect(findings('fn with_dials(rates: FaultDials)')).toEqual(['instead of "dials", write: fault rate']);
  expect(findings('a transfer under  way')).toEqual(['instead of "under way", write: in progress']);
  expect(findings('Call `mend(a, b)`.')).toEqual(['instead of "mend", write: reconnect']);
  expect(findings('The dialog recommends it once time has elapsed; the action is `mend`.')).toEqual([]);
});
