// Checks the worker's replies, which the learner's code can forge. Each check returns a copy with only the known fields.

import { checkTrial } from '../../../../course/grader/trial.js';
import type { Failure, Problem, Progress, Recording, Report, Text } from '../../../../course/grader/types.js';
import * as is from '../../../src/engine/arguments.js';

const MAX_STEPS = 1_000_000;
const MAX_NOTES = 200;

/** Unlike `is.object`, it leaves unknown fields out, and every check decides whether its field may be missing. */
function fields<T>(shape: { [K in keyof T]-?: is.Check<T[K] | undefined> }): is.Check<T> {
  return (value, path) => {
    const given = is.plain(value, path);
    const checks = Object.entries<is.Check<unknown>>(shape);
    const checked = checks.map(([key, check]) => [key, check(given[key], `${path}.${key}`)]);
    return Object.fromEntries(checked.filter(([, field]) => field !== undefined));
  };
}

const optional =
  <T>(check: is.Check<T>): is.Check<T | undefined> =>
  (value, path) =>
    value === undefined ? value : check(value, path);

const nullable =
  <T>(check: is.Check<T>): is.Check<T | null> =>
  (value, path) =>
    value === null ? value : check(value, path);

/** An id may become a part of a URL. */
const id = <T extends string>(value: unknown, path: string): T =>
  typeof value === 'string' && /^\w[\w.-]{0,99}$/.test(value)
    ? (value as T)
    : is.refuse(path, { type: 'given' }, value);

const count = is.count();
const sentence: is.Check<string> = (value, path) => is.longText(is.MAX_JSON)(value, path).slice(0, 4_000);
const text = fields<Text>({ en: sentence, zh: sentence });
const handler = is.oneOf('constructor', 'onMessage', 'onTimer', 'onPropose', 'onCompact');

const PROBLEM = {
  code: id,
  values: is.plain,
  text,
  hint: optional(text),
  observed: optional(is.list(text, 100)),
  rule: optional(id<NonNullable<Failure['rule']>>),
  lesson: optional(id),
  invariant: optional(id),
  // Only the recorded run shows them.
  facts: () => undefined,
};

const failure = fields<Failure>({
  ...PROBLEM,
  line: nullable(is.count(1)),
  sourceFile: optional(is.longText(200)),
  nearby: optional(
    fields<NonNullable<Failure['nearby']>>({ line: is.count(1), sourceFile: optional(is.longText(200)) }),
  ),
  trigger: optional(text),
  callers: is.list(is.count(1), 1_000),
  call: nullable(count),
  server: nullable(count),
  handler: nullable(handler),
  handlerLine: optional(nullable(is.count(1))),
  trial: (value) => checkTrial(value),
  step: count,
  hash: is.longText(64),
  shrunkFrom: optional(count),
  faultsEndedMs: optional(count),
});

export const checkProgress = fields<Progress>({
  test: id,
  done: count,
  total: count,
  trials: count,
  isShrinking: is.boolean,
});

export const checkReport = fields<Report>({
  passed: is.boolean,
  tests: is.list(fields({ id, status: is.oneOf('passed', 'failed', 'skipped') }), 1_000),
  trials: count,
  failure: nullable(failure),
  notes: is.list(failure, MAX_NOTES),
  incomplete: is.list(fields({ id, reason: text }), 1_000),
});

/** `RecordedRun.parse` checks the run itself. */
export const checkRecording = fields<Recording>({
  run: is.longText(is.MAX_JSON),
  hash: is.longText(64),
  failure: nullable(failure),
  notes: is.list(fields<Problem>(PROBLEM), MAX_NOTES),
  logs: is.list(fields({ step: count, server: count, text: sentence }), MAX_STEPS),
  calls: is.list(fields({ call: count, step: count, server: count, handler }), MAX_STEPS),
});
