// Runs a trial again from the learner's source: for its hash, or to pause in one of its calls.

import { loadProgram } from './javascript/load.js';
import { ProblemError } from './problem-error.js';
import { examine, PLANS, type Plan, type Replay, type Result, runTrial, scripted } from './run.js';
import { Hash } from './simulation/random.js';
import { adapt } from './styles.js';
import { calmTrial, scriptedTest } from './tests.js';
import { checkTrial } from './trial.js';
import type { Failure, Program, ScriptedTest, Source, Stage, Trial } from './types.js';
import { loadModule } from './wasm/load.js';

export function planOf({ test }: Trial): Plan {
  const script = scriptedTest(test);
  return script ? scripted(script) : PLANS[test as keyof typeof PLANS];
}

/** The program, or why the source cannot be loaded. */
export function compile(source: Source, trial: Trial): Program | Failure {
  try {
    return typeof source === 'string' ? loadProgram(source) : loadModule(source);
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    const hash = new Hash();
    hash.add(error.problem.code);
    return {
      ...error.problem,
      line: error.line,
      callers: [],
      call: null,
      server: null,
      handler: null,
      trial,
      step: 0,
      hash: String(hash),
    };
  }
}

function replayPlan(source: Source, trial: Trial, plan: Plan): Replay {
  const program = compile(source, trial);
  const { hash, failure } =
    'code' in program ? { hash: program.hash, failure: program } : examine(program, trial, plan);
  return { hash, failure };
}

export const replay = (source: Source, trial: Trial): Replay => replayPlan(source, trial, planOf(checkTrial(trial)));

export const scriptTrial = (test: ScriptedTest, stage: Stage): Trial => ({
  ...calmTrial(stage, test.servers),
  test: test.id,
  endMs: 0,
});

/** The runs of a scripted test: the first, and an adapted one after each that ends at an obstacle. */
export function* runAdapting(program: Program, first: Trial): Generator<Result> {
  for (let trial: Trial | undefined = first; trial;) {
    const result: Result = runTrial(program, trial, planOf(trial));
    yield result;
    trial = result.obstacle && adapt(trial, result.obstacle);
  }
}

/** Runs one scripted test, which need not be listed. */
export const runScript = (source: string, test: ScriptedTest, stage: Stage = test.stage): Failure | null =>
  replayPlan(source, scriptTrial(test, stage), scripted(test)).failure;

/**
 * Replays a trial up to a call, and makes that call in the debuggable copy of the source, which pauses in it.
 *
 * The calls before it run in another copy, so that they hit no breakpoint, and the node then adopts the methods of the debuggable
 * one. That cannot work with `#private` members, handlers that are fields, or state outside the node. In these cases the server
 * runs the debuggable copy from its last start.
 *
 * Returns the real milliseconds that the call took, which tell whether a debugger paused in it.
 */
export function replayToCall(source: string, trial: Trial, call: number): number {
  const plan = planOf(checkTrial(trial));
  const quiet = loadProgram(source);
  const { calls } = runTrial(quiet, trial, plan).world;
  const wanted = calls[call];
  if (!wanted) throw new RangeError(`The trial has no call ${call}.`);
  const start = calls.findLastIndex(
    ({ number, server, handler }) => number <= call && server === wanted.server && handler === 'constructor',
  );
  let startMs = 0;
  let tookMs = 0;

  /** Returns what the call did, or `null` if the node could not adopt the program. */
  const run = (program: Program, adopts: boolean, pause: boolean): string | null => {
    let isAdopted = true;
    const { world, error } = runTrial(quiet, trial, plan, {
      beforeCall(number, host, handler) {
        if (number > call) throw new ProblemError({ code: 'replayed', values: {}, text: { en: '', zh: '' } });
        if (number === start && !adopts) host.program = program;
        if (number < call) return false;
        isAdopted = !adopts || host.inherits(handler);
        if (adopts && isAdopted) host.adopt(program);
        startMs = performance.now();
        return pause;
      },
      onStep(step) {
        if (step.call?.number === call) tookMs = performance.now() - startMs;
      },
    });
    const { effects, after } = world.calls[call] ?? {};
    return isAdopted ? JSON.stringify([effects, after, error?.problem.text]) : null;
  };
  const adopts = run(quiet, true, false) === run(quiet, false, false);
  run(loadProgram(source, { debuggable: true }), adopts, true);
  return tookMs;
}
