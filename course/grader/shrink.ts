// Reduces a failing random trial to few actions and short waits, with the same kind of failure.

import { recover } from './progress.js';
import { PLANS, type Plan, runTrial } from './run.js';
import type { Program, TimedAction, Trial } from './types.js';

/** The work is bounded by calls instead of time, so that every machine finds the same result. */
const MAX_CALLS = 300_000;

/** A run that makes no progress is long. Most candidates can be told apart much sooner. */
const IMPATIENT: Plan = {
  run(world, trial) {
    PLANS.run.run(world, trial);
    recover(world, 2_000);
  },
};

/** Returns the trial itself if it does not fail with `code`. */
export function shrink(program: Program, failing: Trial, code: string): Trial {
  const quick = reduce(program, failing, code, IMPATIENT);
  const isValid = quick !== failing && runTrial(program, quick, PLANS.random).error?.problem.code === code;
  return isValid ? quick : reduce(program, failing, code, PLANS.random);
}

function reduce(program: Program, failing: Trial, code: string, plan: Plan): Trial {
  let budget = MAX_CALLS;
  let best = failing;
  let performed: TimedAction[] = [];

  /** Keeps the change if the trial still fails in the same way. */
  const attempt = (change: Partial<Trial>): boolean => {
    if (budget <= 0) return false;
    const trial = { ...best, ...change };
    const { world, error } = runTrial(program, trial, plan);
    budget -= world.calls.length;
    if (error?.problem.code !== code || (trial.note === code && !world.endedAtNote)) return false;
    const endMs = Math.min(trial.endMs, Math.ceil(world.now));
    best = { ...trial, endMs, actions: trial.actions.filter(({ atMs }) => atMs <= world.now) };
    performed = world.performed.slice(0, world.performed.findLastIndex(({ atMs }) => atMs <= endMs) + 1);
    return true;
  };

  /** Removes `count` actions from position `at`, and moves all that follows earlier. */
  const without = (at: number, count: number, earlierMs: number): Partial<Trial> => ({
    actions: best.actions.flatMap((action, i) =>
      i < at ? [action] : i < at + count ? [] : [{ ...action, atMs: action.atMs - earlierMs }],
    ),
    endMs: best.endMs - earlierMs,
  });
  const timeOf = (at: number): number => (at < 0 ? 0 : (best.actions[at]?.atMs ?? best.endMs));

  const removeActions = () => {
    for (let size = best.actions.length; size >= 1; size = size > 4 ? Math.ceil(size / 2) : size - 1)
      for (let at = 0; at < best.actions.length;) {
        const spanMs = timeOf(at + size) - timeOf(at);
        if (!attempt(without(at, size, 0)) && !(spanMs > 0 && attempt(without(at, size, spanMs))))
          at += size > 3 ? size : 1;
      }
  };

  const shortenWaits = () => {
    for (let at = 0; at <= best.actions.length; at++) {
      const waitMs = () => timeOf(at) - timeOf(at - 1);
      // Whole heartbeat intervals keep an action in step with the heartbeats.
      for (const byMs of [waitMs(), 800, 400, 200, 100, 50])
        while (byMs > 0 && byMs <= waitMs() && attempt(without(at, 0, byMs)));
    }
  };

  /** Names servers by number. That reads better, and frees each action from who happens to lead. */
  const nameServers = () => attempt({}) && attempt({ actions: performed.slice(0, best.actions.length) });

  if (!attempt({})) return failing;
  for (let count = Infinity; best.actions.length < count;) {
    count = best.actions.length;
    removeActions();
    shortenWaits();
  }
  budget = Math.max(budget, MAX_CALLS / 20);
  nameServers();
  removeActions();
  return best;
}
