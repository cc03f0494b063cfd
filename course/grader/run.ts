// Runs one trial of a compiled program.

import { EndOfTest, ProblemError } from './problem-error.js';
import { recover, stayCalm } from './progress.js';
import { Hash } from './simulation/random.js';
import { type Hooks, World } from './simulation/world.js';
import { locate, type Rerun } from './symptoms/locate.js';
import { triggerOf, withGoroutine } from './symptoms/observations.js';
import { timingOf } from './timing.js';
import type { Failure, Obstacle, Program, ScriptedTest, Trial } from './types.js';

/** What happens after the nodes have started. */
export interface Plan {
  saved?: ScriptedTest['saved'];
  /** Whether every link is held at the start. */
  isHeld?: boolean;
  run(world: World, trial: Trial): void;
}

export const scripted = ({ saved, run }: ScriptedTest): Plan => ({ saved, isHeld: true, run });

export const PLANS: Record<'run' | 'calm' | 'random', Plan> = {
  run: {
    run(world, { actions, endMs }) {
      for (const { atMs, ...action } of actions) {
        world.runTo(atMs);
        world.act(action);
      }
      world.runTo(endMs);
    },
  },
  calm: { run: stayCalm },
  random: {
    run(world, trial) {
      PLANS.run.run(world, trial);
      recover(world);
    },
  },
};

export interface Result {
  world: World;
  error: ProblemError | null;
  /** What has ended a scripted test early. */
  obstacle?: Obstacle | undefined;
}

export function runTrial(program: Program, trial: Trial, plan: Plan, hooks: Hooks = {}): Result {
  const world = new World(program, trial, timingOf(program, trial.stage), hooks);
  try {
    world.start(plan);
    plan.run(world, trial);
    return { world, error: null };
  } catch (error) {
    if (error instanceof ProblemError) return { world, error };
    if (error instanceof EndOfTest) return { world, error: null, obstacle: error.obstacle };
    throw error;
  }
}

export interface Replay {
  hash: string;
  failure: Failure | null;
}

/** V8 keeps 10 frames by default, and those of `ctx` would leave no room for the learner's callers. */
function runWithLongStacks(...args: Parameters<typeof runTrial>): Result {
  const limit: unknown = Reflect.get(Error, 'stackTraceLimit');
  Reflect.set(Error, 'stackTraceLimit', 50);
  try {
    return runTrial(...args);
  } finally {
    Reflect.set(Error, 'stackTraceLimit', limit);
  }
}

/** Runs a trial with its hash, and finds the learner's line of a failure. The hash has nothing that an engine words. */
export function examine(program: Program, trial: Trial, plan: Plan, hooks: Hooks = {}): Replay & Result {
  const digest = new Hash();
  const onStep: Hooks['onStep'] = (step, world) => {
    const { call } = step;
    digest.add([
      world.now,
      step.action,
      call && [call.server, call.handler, call.packet?.id, call.effects, call.after],
    ]);
    hooks.onStep?.(step, world);
  };
  const { world, error } = runWithLongStacks(program, trial, plan, { ...hooks, onStep });
  digest.add(error?.problem.code);
  const hash = String(digest);
  if (!error) return { world, error, hash, failure: null };
  const blame = { call: world.calls.length - 1, ...error.blame };
  const call = world.calls[blame.call];
  const { server = null, handler = null } = call ?? {};
  const rerun: Rerun = (watcher) => {
    const beforeCall: Hooks['beforeCall'] = (number, host) => {
      if (number > blame.call) throw new EndOfTest();
      if (number === blame.call) host.watcher = watcher;
      return false;
    };
    runWithLongStacks(program, trial, plan, { beforeCall });
  };
  const { lines, nearby } =
    error.lines.length === 0 && call ? locate(program, call, blame, rerun) : { lines: error.lines };
  const [line = null, ...callers] = lines;
  const fileOf = (at: number | null) => {
    const sourceFile = at === null ? undefined : program.fileOf?.(at);
    return sourceFile ? { sourceFile } : {};
  };
  const trigger = call && triggerOf(call);
  const failure: Failure = {
    ...(world.endedAtNote ? error.problem : withGoroutine(error.problem, world, line === null ? call : undefined)),
    line,
    ...fileOf(line),
    ...(nearby && { nearby: { line: nearby, ...fileOf(nearby) } }),
    ...(trigger && { trigger }),
    ...(world.faultsEndedMs !== undefined && { faultsEndedMs: world.faultsEndedMs }),
    callers,
    call: blame.call,
    server,
    handler,
    trial,
    step: world.step,
    hash,
  };
  const handlerLine = line === null && handler ? program.handlerLine(handler) : undefined;
  return { world, error, hash, failure: handlerLine === undefined ? failure : { ...failure, handlerLine } };
}
