// Runs the tests of a stage in order, collects the notes, and stops at the first failure.

import { problem } from './problems.js';
import { recover } from './progress.js';
import { compile, planOf, runAdapting, scriptTrial } from './replay.js';
import { examine, type Plan, type Result, runTrial } from './run.js';
import { shrink } from './shrink.js';
import { attack, randomTrial } from './simulation/adversary.js';
import { isCount } from './simulation/validate.js';
import { REASONS } from './styles.js';
import { CALM, calmTrial, RANDOM, scriptedTest, testsOf } from './tests.js';
import { between, demand } from './trial.js';
import type { Failure, GradeOptions, Program, Report, Source, Trial } from './types.js';

export const ATTACK: Plan = {
  run(world, trial) {
    attack(world, trial);
    recover(world);
  },
};

/** The failure of a trial, which must be the same in two runs. `hasFailed` says that an earlier run of it failed. */
function confirm(program: Program, trial: Trial, hasFailed: boolean): Failure | null {
  const first = examine(program, trial, planOf(trial));
  const second = examine(program, trial, planOf(trial));
  const { hash, failure, world } = first;
  if (hash === second.hash && (failure || !hasFailed)) return failure;
  return {
    ...problem('notDeterministic', {}),
    line: null,
    callers: [],
    call: null,
    server: null,
    handler: null,
    trial,
    step: world.step,
    hash,
  };
}

/**
 * Runs the tests of a stage on the text of a JavaScript file, **with the caller's rights**, or on the bytes of a WebAssembly module,
 * and stops at the first failure.
 * Throws a `TypeError` for a wrong option. Whatever is wrong with the source is the report's `failure`.
 */
export function grade(source: Source, options: GradeOptions): Report {
  const { stage, trials = 1_000, seed = 1, firstSeeds = [], strict = false, onProgress } = options;
  demand('source', source, (value) => typeof value === 'string' || value instanceof Uint8Array);
  demand('stage', stage, between(1, 4));
  demand('trials', trials, isCount);
  demand('seed', seed, isCount);
  demand('firstSeeds', firstSeeds, (value) => Array.isArray(value) && value.every(isCount));
  demand('strict', strict, (value) => typeof value === 'boolean');
  const tests = testsOf(stage);
  let done = 0;
  let passedTrials = 0;
  const tell = (isShrinking = false) =>
    onProgress?.({ test: tests[done]?.id ?? RANDOM.id, done, total: tests.length, trials: passedTrials, isShrinking });

  const notes: Failure[] = [];
  const incomplete: Report['incomplete'] = [];

  /** Collects the new notes of a run, and returns its failure. */
  const verdictOf = (program: Program, { world, error }: Result): Failure | null => {
    const { trial } = world;
    const locate = (failing: Trial, code: string): Failure => {
      // In a module, each attempt to shrink an endless loop would take a good part of a second.
      const isSlow = code === 'endlessLoop' && typeof source !== 'string';
      if (trial.test !== RANDOM.id || isSlow) return confirm(program, failing, true) as Failure;
      const failure = confirm(program, shrink(program, failing, code), true) as Failure;
      return { ...failure, shrunkFrom: trial.actions.length };
    };
    for (const code of world.notes.keys()) {
      if (notes.some((note) => note.code === code)) continue;
      const note = locate({ ...trial, note: code }, code);
      if (note.code !== code) return note;
      notes.push(note);
      if (strict) return note;
    }
    if (error && trial.test === RANDOM.id) tell(true);
    return error && locate(trial, error.problem.code);
  };

  const runRandom = (program: Program): Failure | null => {
    const first = new Set(firstSeeds);
    const runSeed = (one: number): Failure | null => {
      const failure = verdictOf(program, runTrial(program, randomTrial(stage, one), ATTACK));
      if (failure) return failure;
      passedTrials++;
      tell();
      return null;
    };
    let failure: Failure | null = null;
    for (const one of first) failure ??= runSeed(one);
    for (let i = 0; !failure && passedTrials < trials; i++)
      if (!first.has((seed + i) >>> 0)) failure = runSeed((seed + i) >>> 0);
    return failure;
  };

  const runCalm = (program: Program, servers: number): Failure | null => {
    const trial = { ...calmTrial(stage, servers), test: CALM.id, endMs: 0 };
    return verdictOf(program, runTrial(program, trial, planOf(trial))) ?? confirm(program, trial, false);
  };

  const runTest = (program: Program, id: string): Failure | null => {
    if (id === RANDOM.id) return runRandom(program);
    const script = scriptedTest(id);
    if (!script) return runCalm(program, 3) ?? runCalm(program, 5);
    let obstacle: Result['obstacle'];
    for (const result of runAdapting(program, scriptTrial(script, stage))) {
      const failure = verdictOf(program, result);
      if (failure) return failure;
      obstacle = result.obstacle;
    }
    if (obstacle) incomplete.push({ id, reason: { ...REASONS[obstacle] } });
    return null;
  };

  const program = compile(source, calmTrial(stage));
  let failure = 'code' in program ? program : null;
  for (const { id } of tests) {
    if ('code' in program) break;
    tell();
    failure = runTest(program, id);
    if (failure) break;
    done++;
  }
  const status = (i: number) => (i < done ? 'passed' : i === done && !('code' in program) ? 'failed' : 'skipped');
  return {
    passed: !failure,
    tests: tests.map(({ id }, i) => ({ id, status: status(i) })),
    trials: passedTrials,
    failure,
    notes,
    incomplete,
  };
}
