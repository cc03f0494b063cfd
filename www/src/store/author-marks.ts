import type { Condition, Scenario, Words } from '../analysis/index.js';
import { ancestry, type Fork } from '../engine/ancestry.js';
import { MAX_LINES } from '../engine/argument-checks.js';
import type { Packed, RecordedAction } from '../engine/formats/transcript.js';
import type { Cluster } from '../engine.js';

/** The parts of a run from which a script is written. */
export interface SavedRun {
  scenario: Scenario;
  branches: (Fork & { actions: RecordedAction[] })[];
  current: number;
}

export type { RecordedAction };

/** A caption or assertion at a moment of a run. */
export interface AuthorMark {
  branch: number;
  step: number;
  timeMs: number;
  caption?: Words;
  expect?: Condition;
  /** An assertion for the variant with the scenario's rule off. */
  expectOff?: Condition;
}

/** A recording: the saved run and the author's marks. */
export interface Take {
  saved: Packed;
  marks: readonly AuthorMark[];
}

/** Whether the current branch or an ancestor has more actions than a script can hold. */
export function isTooLong(cluster: Cluster): boolean {
  const branches = cluster.branches();
  return ancestry(branches, cluster.frame().header.branch).some(({ branch, upTo }) => {
    const [beyond] = cluster.actions(branch, MAX_LINES, 1);
    return beyond !== undefined && beyond.step < upTo;
  });
}

/** Reads a run's branches and their actions, at most as many as a script can hold. Actions in `known` are reused. */
export function readSavedRun(cluster: Cluster, known?: SavedRun): SavedRun {
  const branches = cluster.branches().map(({ id, parent, forkStep }) => {
    const before = known?.branches[id]?.actions ?? [];
    const fresh = cluster.actions(id, before.length, MAX_LINES - before.length);
    return { parent, forkStep, actions: before.concat(fresh) };
  });
  return { scenario: cluster.experiment, branches, current: cluster.frame().header.branch };
}

/** The user's actions on the current branch and its ancestors, in order. */
export function actionsOf({ branches, current }: SavedRun): RecordedAction[] {
  return ancestry(branches, current).flatMap(({ branch, upTo }) =>
    (branches[branch]?.actions ?? []).filter(({ step }) => step < upTo),
  );
}

export const hasActions = (run: Cluster): boolean => actionsOf(readSavedRun(run)).length > 0;

/** The marks on the current branch and its ancestors, up to each fork. */
export function marksOf({ branches, current }: SavedRun, marks: readonly AuthorMark[]): AuthorMark[] {
  const way = ancestry(branches, current);
  return marks.filter((mark) => way.some(({ branch, upTo }) => branch === mark.branch && mark.step <= upTo));
}

/** Merges actions and marks by step. At the same step, marks come first. */
export function inOrder(
  actions: readonly RecordedAction[],
  marks: readonly AuthorMark[],
): (RecordedAction | AuthorMark)[] {
  return [...marks, ...actions].sort(
    (a, b) => a.step - b.step || Number('do' in a) - Number('do' in b) || a.timeMs - b.timeMs,
  );
}

/** The time of an action or mark. A mark is never later than an action of the same step. */
export function timeOf(one: RecordedAction | AuthorMark, actions: readonly RecordedAction[]): number {
  const later = 'do' in one ? [] : actions.filter(({ step }) => step === one.step);
  return Math.min(one.timeMs, ...later.map(({ timeMs }) => timeMs));
}
