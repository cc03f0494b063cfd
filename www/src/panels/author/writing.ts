import { bisectLeft, rollup } from 'd3-array';
import { Cluster, type Frame, type ScriptStep } from '../../engine.js';
import type { Action, Scenario } from '../../model/index.js';
import { type Deed, deedsOf, inOrder, type Mark, marksOf, read, type Take, timeOf } from '../../state/author-marks.js';

/** The shortest time there is. */
const INSTANT_MS = 0.001;

/** A scenario that was made of a run, and how that run ended. */
export interface Written {
  scenario: Scenario;
  ending: Ending;
}

/** What the servers are like at a moment, to be compared. */
export interface Ending {
  timeMs: number;
  servers: string;
}

/**
 * The branch that is shown as a scenario: whatever was done by hand is a line with its time, between the lines of the script
 * that was running, and so is what was said about it. Nothing else is taken from the run: played from its start, it happens
 * again.
 */
export async function write({ saved, marks, end }: Take): Promise<Written> {
  const cluster = await Cluster.load(saved);
  try {
    if (end) {
      cluster.switchBranch(end.branch, end.step);
      cluster.fork();
    }
    const run = read(cluster);
    const { headStep, endTimeMs } = cluster.frame().header;
    cluster.seek(headStep);
    const ending = { timeMs: endTimeMs, servers: serversOf(cluster.frame()) };
    const { script: before = [] } = run.scenario;
    const isPlayedOut = cluster.scriptPosition() >= before.length;
    const script = lines(cluster, before, deedsOf(run), marksOf(run, marks));
    // Whatever comes of the last thing that was done is worth waiting for.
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
  deeds: readonly Deed[],
  marks: readonly Mark[],
): ScriptStep[] {
  const stepsAt = rollup(
    deeds,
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
  for (const one of inOrder(deeds, marks)) {
    cluster.seek(one.step);
    const what = told(one, cluster);
    follow(cluster.scriptPosition());
    const timeMs = timeOf(one, deeds);
    atMs = Math.max(atMs, momentOf(one, timeMs, stepsAt.get(timeMs) ?? [], cluster));
    script.push({ atMs, ...what });
    isInterrupted = true;
  }
  follow(before.length);
  return script;
}

function told(one: Deed | Mark, cluster: Cluster): ScriptStep {
  if ('do' in one) return { do: addressed(one.do, cluster) };
  const { caption, expect, expectOff } = one;
  return { ...(expect ? { expect } : {}), ...(expectOff ? { expectOff } : {}), ...(caption ? { caption } : {}) };
}

/** A message goes by its number only as long as it is the same run; by kind and link it can be told to a person as well. */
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

/** A line that follows one that was put in waits from the end of the line that it followed before. */
function sinceThen({ afterMs, ...line }: ScriptStep, since: () => number): ScriptStep {
  if (afterMs === undefined) return line;
  return { ...line, atMs: Math.max(line.atMs ?? 0, exact(since() + afterMs)) };
}

/** When the first lines of the script, so many, were done. Not a bisection of d3: there is no list, only a run to jump in. */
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
 * The time of a line. A line comes before everything else that is due at its time. What was done at the very moment of
 * a step, as by somebody who goes step by step, is done an instant after it; if more was still to come at that moment, then
 * right before it. `atOnce` are the steps of all that was done at this time, in order.
 */
function momentOf(one: Deed | Mark, timeMs: number, atOnce: readonly number[], cluster: Cluster): number {
  const { step } = one;
  const before = bisectLeft(atOnce, step);
  const isMoreToCome = 'do' in one && cluster.stepAt(timeMs) > step + atOnce.length - before;
  return isMoreToCome ? exact(timeMs) : after(timeMs, step - before, cluster);
}

/** A moment by which so many steps are done, also those that happen at that very moment. */
export function after(timeMs: number, steps: number, cluster: Cluster): number {
  const isAtStep = timeMs > 0 && cluster.stepAt(Math.max(0, timeMs - INSTANT_MS)) < steps;
  return exact(isAtStep ? timeMs + INSTANT_MS : timeMs);
}

/** Times are whole microseconds. */
function exact(ms: number): number {
  return Math.round(ms * 1_000) / 1_000;
}
