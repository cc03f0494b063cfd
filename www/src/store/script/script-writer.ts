import { bisectLeft, rollup } from 'd3-array';
import type { Action, Scenario } from '../../analysis/index.js';
import { Cluster, RaftError, type ScriptStep } from '../../engine.js';
import {
  type AuthorMark,
  actionsOf,
  inOrder,
  marksOf,
  type RecordedAction,
  readSavedRun,
  type Take,
  timeOf,
} from '../author-marks.js';
import { findDivergence } from './divergence.js';

/** The resolution of simulated time. */
const INSTANT_MS = 0.001;

/** A scenario that was made of a run. */
export interface Written {
  scenario: Scenario;
  /** When the run ended. */
  endMs: number;
  /** From this time on, the scenario's events differ from the run's. `null`: they are the same. */
  divergenceMs: number | null;
}

/**
 * Converts the current branch to a scenario. The user's actions, captions and assertions become timed lines, merged with the
 * original script. No state is copied from the run: replaying the script reproduces it. `cutsScript` leaves out the
 * original lines that the run has not reached.
 */
export async function write({ saved, marks }: Take, { cutsScript = false } = {}): Promise<Written> {
  const cluster = await Cluster.load(saved);
  try {
    const run = readSavedRun(cluster);
    const { headStep, endTimeMs } = cluster.frame().header;
    cluster.seek(headStep);
    const { script: original = [] } = run.scenario;
    const before = cutsScript ? original.slice(0, cluster.scriptPosition()) : original;
    const isPlayedOut = cluster.scriptPosition() >= before.length;
    const { script, delayMs } = lines(cluster, before, actionsOf(run), marksOf(run, marks));
    const atMs = exact(after(endTimeMs, headStep, cluster) + delayMs);
    // Run on to the end of the recording, so that the effects of the last action are shown.
    if (script.length > before.length && isPlayedOut && atMs > (script.at(-1)?.atMs ?? atMs)) script.push({ atMs });
    // Variants and an expected violation belong to the whole script.
    const { variants: _variants, breaks: _breaks, ...cut } = run.scenario;
    const scenario = { ...(before.length < original.length ? cut : run.scenario), script };
    cluster.seek(headStep);
    const divergenceMs = await findDivergence(cluster, scenario, atMs).catch((error: unknown) => {
      // Whoever opens a scenario that the engine refuses reports the error.
      if (error instanceof RaftError) return null;
      throw error;
    });
    return { scenario, endMs: endTimeMs, divergenceMs };
  } finally {
    cluster.dispose();
  }
}

/**
 * An action that is placed a microsecond late has effects that are equally late. So every later line is delayed too, or it
 * could overtake them. `delayMs` is the sum of these delays.
 */
function lines(
  cluster: Cluster,
  before: readonly ScriptStep[],
  actions: readonly RecordedAction[],
  marks: readonly AuthorMark[],
): { script: ScriptStep[]; delayMs: number } {
  const stepsAt = rollup(
    actions,
    (atOnce) => atOnce.map(({ step }) => step),
    ({ timeMs }) => timeMs,
  );
  const script: ScriptStep[] = [];
  const reached = cluster.scriptPosition();
  let done = 0;
  let isInterrupted = false;
  const follow = (upTo: number): void => {
    for (; done < upTo; done++) {
      const line = before[done] as ScriptStep;
      script.push(isInterrupted ? sinceThen(line, () => doneAt(cluster, done)) : line);
      isInterrupted = false;
    }
  };
  let atMs = 0;
  let delayMs = 0;
  let instant = { timeMs: 0, delayMs };
  for (const one of inOrder(actions, marks)) {
    cluster.seek(one.step);
    const what = told(one, cluster);
    follow(cluster.scriptPosition());
    const timeMs = timeOf(one, actions);
    const next = before[done];
    if (next && done < reached && !stepsAt.has(timeMs) && doneAt(cluster, done + 1) === timeMs) {
      // A mark must not delay an original line of the same time, so it waits for what that line waits for.
      const { when, withinMs } = next;
      const trigger = sinceThen(next, () => doneAt(cluster, done)).atMs;
      script.push({ ...(trigger && { atMs: trigger }), ...(when && { when }), ...(withinMs && { withinMs }), ...what });
      isInterrupted = true;
      continue;
    }
    // Lines of the same time do not delay each other.
    if (timeMs !== instant.timeMs) instant = { timeMs, delayMs };
    atMs = Math.max(atMs, exact(momentOf(one, timeMs, stepsAt.get(timeMs) ?? [], cluster) + instant.delayMs));
    if ('do' in one) delayMs = exact(atMs - timeMs);
    script.push({ atMs, ...what });
    isInterrupted = true;
  }
  follow(before.length);
  return { script, delayMs };
}

function told(one: RecordedAction | AuthorMark, cluster: Cluster): ScriptStep {
  if ('do' in one) return { do: addressed(one.do, cluster) };
  const { caption, expect, expectOff } = one;
  return { ...(expect ? { expect } : {}), ...(expectOff ? { expectOff } : {}), ...(caption ? { caption } : {}) };
}

/** A message id is valid only in an identical run. Kind and link are readable and survive edits. */
function addressed(action: Action, cluster: Cluster): Action {
  if (!('message' in action) || typeof action.message !== 'number') return action;
  const all = cluster.messages({ payloads: false });
  const meant = all.find(({ id }) => id === action.message);
  if (!meant) return action;
  const { kind, from, to } = meant;
  const alike = all.filter((other) => other.kind === kind && other.from === from && other.to === to);
  const ids = alike.map(({ id }) => id);
  const pick = Math.min(...ids) === meant.id ? 'oldest' : Math.max(...ids) === meant.id ? 'newest' : null;
  return pick ? { ...action, message: { kind, from, to, pick } } : action;
}

/** After an insertion, converts a relative delay to an absolute time, so that the line keeps its timing. */
function sinceThen({ afterMs, ...line }: ScriptStep, since: () => number): ScriptStep {
  if (afterMs === undefined) return line;
  return { ...line, atMs: Math.max(line.atMs ?? 0, exact(since() + afterMs)) };
}

/** The time at which the first `count` lines had run, found by binary search over the run's steps. */
function doneAt(cluster: Cluster, count: number): number {
  if (count === 0) return 0;
  let low = 0;
  let high = cluster.frame().header.headStep;
  while (low < high) {
    const middle = (low + high) >> 1;
    cluster.seek(middle);
    if (cluster.scriptPosition() >= count) high = middle;
    else low = middle + 1;
  }
  cluster.seek(low);
  return cluster.frame().header.timeMs;
}

/**
 * The time of a line. A line runs before any other event of the same time, so an action taken exactly at a step is placed
 * one microsecond later, unless more events of that time followed it. `atOnce` lists the steps of all actions at this time,
 * in order.
 */
function momentOf(
  one: RecordedAction | AuthorMark,
  timeMs: number,
  atOnce: readonly number[],
  cluster: Cluster,
): number {
  const { step } = one;
  const before = bisectLeft(atOnce, step);
  const isMoreToCome = 'do' in one && cluster.stepAt(timeMs) > step + atOnce.length - before;
  return isMoreToCome ? exact(timeMs) : after(timeMs, step - before, cluster);
}

/** The earliest time from `timeMs` on at which a line runs after `steps` steps. */
export function after(timeMs: number, steps: number, cluster: Cluster): number {
  const isAtStep = timeMs > 0 && cluster.stepAt(Math.max(0, timeMs - INSTANT_MS)) < steps;
  return exact(isAtStep ? timeMs + INSTANT_MS : timeMs);
}

/** Times are whole microseconds. */
function exact(ms: number): number {
  return Math.round(ms * 1_000) / 1_000;
}
