import { bisectLeft, rollup } from 'd3-array';
import { Cluster, type Frame, type ScriptStep } from '../../engine.js';
import type { Action, Scenario } from '../../model/index.js';
import {
  actionsOf,
  inOrder,
  type Mark,
  marksOf,
  type RecordedAction,
  readSavedRun,
  type Take,
  timeOf,
} from '../../state/author-marks.js';

/** The resolution of simulated time. */
const INSTANT_MS = 0.001;

/** A scenario that was made of a run, and how that run ended. */
export interface Written {
  scenario: Scenario;
  ending: Ending;
}

/** The state of the servers at a moment, for comparing a replay with its original. */
export interface Ending {
  timeMs: number;
  servers: string;
}

/**
 * Converts the current branch to a scenario. The user's actions, captions and assertions become timed lines, merged with the
 * original script. No state is copied from the run: replaying the script reproduces it.
 */
export async function write({ saved, marks, end }: Take): Promise<Written> {
  const cluster = await Cluster.load(saved);
  try {
    if (end) {
      cluster.switchBranch(end.branch, end.step);
      cluster.fork();
    }
    const run = readSavedRun(cluster);
    const { headStep, endTimeMs } = cluster.frame().header;
    cluster.seek(headStep);
    const ending = { timeMs: endTimeMs, servers: serversOf(cluster.frame()) };
    const { script: before = [] } = run.scenario;
    const isPlayedOut = cluster.scriptPosition() >= before.length;
    const script = lines(cluster, before, actionsOf(run), marksOf(run, marks));
    // Run on to the end of the recording, so that the effects of the last action are shown.
    if (script.length > before.length && isPlayedOut) {
      const atMs = after(endTimeMs, headStep, cluster);
      if (atMs > (script.at(-1)?.atMs ?? atMs)) script.push({ atMs });
    }
    return { scenario: { ...run.scenario, script }, ending };
  } finally {
    cluster.dispose();
  }
}

/** Status, role, term, log and commit of each server. */
export function serversOf({ servers }: Frame): string {
  return servers
    .map(({ status, role, term, lastIndex, commitIndex }) => [status, role, term, lastIndex, commitIndex].join(' '))
    .join(', ');
}

function lines(
  cluster: Cluster,
  before: readonly ScriptStep[],
  actions: readonly RecordedAction[],
  marks: readonly Mark[],
): ScriptStep[] {
  const stepsAt = rollup(
    actions,
    (atOnce) => atOnce.map(({ step }) => step),
    ({ timeMs }) => timeMs,
  );
  const script: ScriptStep[] = [];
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
  for (const one of inOrder(actions, marks)) {
    cluster.seek(one.step);
    const what = told(one, cluster);
    follow(cluster.scriptPosition());
    const timeMs = timeOf(one, actions);
    atMs = Math.max(atMs, momentOf(one, timeMs, stepsAt.get(timeMs) ?? [], cluster));
    script.push({ atMs, ...what });
    isInterrupted = true;
  }
  follow(before.length);
  return script;
}

function told(one: RecordedAction | Mark, cluster: Cluster): ScriptStep {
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
function momentOf(one: RecordedAction | Mark, timeMs: number, atOnce: readonly number[], cluster: Cluster): number {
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
