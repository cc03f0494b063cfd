// The report of `grade` in words.

import { readFileSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { hasRun } from './grade-limited.mjs';

/** @import { Failure, Recording, Report, Source, Stage, TestInfo } from '../../../www/src/grader.js' */
/** @typedef {typeof import('../../../www/src/grader.js')} Grader */

/** The last lines of console output that are shown. */
const MAX_LOGS = 20;

/** @type {(count: number, noun: string) => string} */
const plural = (count, noun) => `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;

/** @type {(stage: Stage, report: Report) => string} */
export function describePass(stage, { tests, trials, incomplete }) {
  const caveat = incomplete.length > 0 ? ` ${incomplete.length} of the tests could not finish.` : '';
  return trials === 0
    ? `Stage ${stage}: ${plural(tests.length - 1, 'test')} passed. No trial with random faults was run.${caveat}`
    : `Stage ${stage} passed: ${plural(tests.length, 'test')}, and no failure in ${plural(trials, 'trial')}.${caveat}`;
}

/**
 * The tests that could not finish, under their reasons.
 *
 * @type {(tests: TestInfo[], report: Report) => string[]}
 */
export function describeIncomplete(tests, { incomplete }) {
  if (incomplete.length === 0) return [];
  const lines = [...new Set(incomplete.map(({ reason }) => reason.en))].flatMap((text) => [
    text,
    ...incomplete
      .filter(({ reason }) => reason.en === text)
      .map(({ id }) => `  incomplete: ${tests.find((test) => test.id === id)?.title.en}`),
  ]);
  return [[`${plural(incomplete.length, 'test')} could not finish, so a bug may be hidden.`, ...lines].join('\n')];
}

/**
 * One paragraph for each note, but for the one that `--strict` has made the failure.
 *
 * @type {(name: string, report: Report) => string[]}
 */
export function describeNotes(name, { notes, failure }) {
  const listed = notes.filter((note) => note.hash !== failure?.hash);
  if (listed.length === 0) return [];
  return [
    `${plural(listed.length, 'note')}: ${failure ? 'not what the paper does, and possibly a cause of the failure' : 'safe, but not what the paper does'}. With --strict, the first one fails and is written to a file.`,
    ...listed.map((note) => `${placeOf(name, note)}: note: ${note.text.en}${whereabouts(name, note)}`),
  ];
}

/**
 * @param {Grader} grader
 * @param {{ name: string, source: Source, report: Report, failure: Failure, logs: Recording['logs'], saved: string | null }} result
 * @returns {string}
 */
export function describeFailure(grader, { name, source, report, failure, logs, saved }) {
  const { trial, line, nearby, callers, text, observed = [], trigger, hint, rule, lesson, handler, server } = failure;
  const failed = report.tests.findIndex(({ status }) => status === 'failed');
  const test = grader.testsOf(trial.stage)[failed];
  const lines = (typeof source === 'string' ? source : sourceOf(nearby ?? failure))?.split(/\r\n?|[\n\u2028\u2029]/);
  /** @type {(number: number) => string} */
  const quote = (number) => `  ${number} | ${(lines?.[number - 1] ?? '').trim().slice(0, 200)}`;
  // The checks run in every test, so the broken rule need not be the one that the test is about.
  const otherRule = rule && test?.rule && rule !== test.rule ? grader.describeRule(rule).en : undefined;
  const paragraphs = [
    [
      test
        ? `Stage ${trial.stage} failed at test ${failed + 1} of ${report.tests.length}: ${otherRule ?? test.title.en}`
        : `Stage ${trial.stage} failed: the file could not be loaded.`,
      otherRule && `Found during another rule's test: ${test?.title.en}`,
    ],
    [
      `${placeOf(name, failure)}: ${text.en}`,
      line !== null && lines && quote(line),
      callers.length > 0 && 'Called from:',
      ...callers.map(quote),
      nearby && `The exact line is not known. Nearby, in the same call: ${placeOf(name, nearby)}`,
      nearby && lines && quote(nearby.line),
    ],
    [observed.length > 0 && 'Seen in this run:', ...observed.map(({ en }) => `  ${en}`)],
    [
      trial.note === failure.code && 'This is a note. It fails only with --strict.',
      hint && `Hint:   ${hint.en}`,
      handler && `Call:   ${handler} of S${server}; the run ends at step ${failure.step}`,
      trigger && `Input:  ${trigger.en}`,
      rule && `Rule:   ${grader.describeRule(rule).en}`,
      lesson && `Lesson: learn/${lesson}.html on the site`,
    ],
    test?.group === 'random' ? describeTrial(grader, failure) : [],
    describeConsole(logs),
    [
      saved &&
        `Wrote ${saved}. To watch${typeof source === 'string' ? ' and debug' : ''} this run, choose Open on the site's Build page.`,
    ],
  ];
  return paragraphs
    .map((paragraph) => paragraph.filter(Boolean).join('\n'))
    .filter(Boolean)
    .join('\n\n');
}

/** @type {(name: string, place: Pick<Failure, 'line' | 'sourceFile'>) => string} */
const placeOf = (name, { line, sourceFile = name }) => (line === null ? name : `${sourceFile}:${line}`);

/**
 * Where to look for a note that has no line.
 *
 * @type {(name: string, note: Failure) => string}
 */
const whereabouts = (name, { line, trigger, nearby }) =>
  (line === null && trigger ? `\n  Input:  ${trigger.en}` : '') +
  (nearby ? `\n  Nearby: ${placeOf(name, nearby)}` : '');

/**
 * The text of the file that a module names. A module may name any path, so only source code in the current folder is read.
 *
 * @type {(place: { sourceFile?: string }) => string | undefined}
 */
function sourceOf({ sourceFile = '' }) {
  if (isAbsolute(sourceFile) || sourceFile.includes('..') || !/\.(rs|go)$/.test(sourceFile)) return undefined;
  try {
    return readFileSync(sourceFile, 'utf8');
  } catch {
    return undefined;
  }
}

/** @type {(grader: Grader, failure: Failure) => string[]} */
function describeTrial(grader, failure) {
  const { trial, shrunkFrom = 0, faultsEndedMs } = failure;
  const { stage, seed, servers, actions } = trial;
  const repeat = `To run only this trial, add --seed ${seed} --trials 1.`;
  if (!hasRun(failure)) return [repeat];
  const reduced = shrunkFrom > actions.length ? `, reduced from ${shrunkFrom}` : '';
  const lastCommand = stage > 1 ? '; the leader, once there is one, gets a new command' : '';
  /** @type {(atMs: number, text: string) => string} */
  const row = (atMs, text) => `${String(Math.round(atMs)).padStart(6)} ms  ${text}`;
  return [
    `On ${servers} servers, with ${plural(actions.length, 'action')}${reduced}${actions.length > 0 ? ':' : '.'}`,
    ...actions.map((action) => row(action.atMs, grader.describeAction(action).en)),
    ...(actions.length > 0 && faultsEndedMs !== undefined
      ? [row(faultsEndedMs, `the faults end: all links heal, and crashed servers restart${lastCommand}`)]
      : []),
    repeat,
  ];
}

/** @type {(logs: Recording['logs']) => string[]} */
function describeConsole(logs) {
  if (logs.length === 0) return [];
  return [
    `Console output of this run${logs.length > MAX_LOGS ? `, the last ${MAX_LOGS} lines` : ''}:`,
    ...logs.slice(-MAX_LOGS).map(({ step, server, text }) => `  step ${step}, S${server}: ${text}`),
  ];
}
