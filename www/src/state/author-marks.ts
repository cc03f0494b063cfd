import { MAX_LINES } from '../engine/shapes.js';
import type { Packed, RecordedAction } from '../engine/transcript.js';
import type { Cluster } from '../engine.js';
import type { Condition, Scenario, Words } from '../model/index.js';
import type { Moment } from './undo-stack.js';

interface Fork {
  parent: number | null;
  forkStep: number;
}

/** A run, as far as it is read here. */
export interface Saved {
  scenario: Scenario;
  branches: (Fork & { actions: Deed[] })[];
  current: number;
}

export type Deed = RecordedAction;

/** What the author says about a moment of a run. */
export interface Mark {
  branch: number;
  step: number;
  timeMs: number;
  caption?: Words;
  expect?: Condition;
  /** The same in a run without the rule that the experiment is about. */
  expectOff?: Condition;
}

/** A run that is recorded: what the engine knows of it, and what the author has said meanwhile. */
export interface Take {
  saved: Packed;
  marks: readonly Mark[];
  /** What follows from there was taken back, if anything was. */
  end?: Moment | null;
}

/** Whether more was done by hand on one of the branches that lead here than a script can tell. */
export function isTooLong(cluster: Cluster): boolean {
  const branches = cluster.branches();
  return wayTo(branches, cluster.frame().header.branch).some(({ branch, upTo }) => {
    const [beyond] = cluster.actions(branch, MAX_LINES, 1);
    return beyond !== undefined && beyond.step < upTo;
  });
}

/** The branches and actions of a run, up to the length of a script. Actions in `known` are not fetched again. */
export function read(cluster: Cluster, known?: Saved): Saved {
  const branches = cluster.branches().map(({ id, parent, forkStep }) => {
    const before = known?.branches[id]?.actions ?? [];
    const fresh = cluster.actions(id, before.length, MAX_LINES - before.length);
    return { parent, forkStep, actions: before.concat(fresh) };
  });
  return { scenario: cluster.experiment, branches, current: cluster.frame().header.branch };
}

/** What was done by hand on the way to the end of the branch that is shown, in order. */
export function deedsOf({ branches, current }: Saved): Deed[] {
  return wayTo(branches, current).flatMap(({ branch, upTo }) =>
    (branches[branch]?.actions ?? []).filter(({ step }) => step < upTo),
  );
}

/** What was said about that way. What was said about a course that was left is not part of it. */
export function marksOf({ branches, current }: Saved, marks: readonly Mark[]): Mark[] {
  const way = wayTo(branches, current);
  return marks.filter((mark) => way.some(({ branch, upTo }) => branch === mark.branch && mark.step <= upTo));
}

/** In the order in which it happened on the way: whoever says something about a moment has not acted in it yet. */
export function inOrder(deeds: readonly Deed[], marks: readonly Mark[]): (Deed | Mark)[] {
  return [...marks, ...deeds].sort(
    (a, b) => a.step - b.step || Number('do' in a) - Number('do' in b) || a.timeMs - b.timeMs,
  );
}

/** When something happened. What was said about a moment that was left, to act earlier, was said before that. */
export function timeOf(one: Deed | Mark, deeds: readonly Deed[]): number {
  const later = 'do' in one ? [] : deeds.filter(({ step }) => step === one.step);
  return Math.min(one.timeMs, ...later.map(({ timeMs }) => timeMs));
}

/** The branches that lead there, the first one first, and the step at which each was left. */
function wayTo(branches: readonly Fork[], current: number): { branch: number; upTo: number }[] {
  const way: { branch: number; upTo: number }[] = [];
  let upTo = Number.POSITIVE_INFINITY;
  for (let at: number | null = current; at !== null; ) {
    way.unshift({ branch: at, upTo });
    const { parent = null, forkStep = 0 }: Partial<Fork> = branches[at] ?? {};
    upTo = Math.min(upTo, forkStep);
    at = parent;
  }
  return way;
}
