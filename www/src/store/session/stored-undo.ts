// Reads the undo stack of a stored run. Releases up to 0.1.17 stored it as `trail`, and their Undo only moved the run back.

import type { MembershipGoal } from '../../analysis/membership-request.js';
import { ancestry, type Fork } from '../../engine/ancestry.js';
import * as is from '../../engine/arguments.js';
import { type Cluster, MAX_SERVERS } from '../../engine.js';
import type { BranchBook } from '../runs/branches.js';
import { type BranchStep, type Done, MAX_UNDO, type UndoNotes, type Undone, UndoStack } from '../runs/undo-stack.js';
import type { StoredRun } from './session.js';
import { count, objectWith, orNull, validOr } from './stored-shapes.js';

/** An action in a `trail`. */
interface TrailAction {
  before: BranchStep;
  branch: number;
  goal?: MembershipGoal | null;
  /** Its Undo went on in a new branch. */
  setsGoal?: boolean;
}

interface Trail {
  done: TrailAction[];
  /** `after` is where the run was when the action was undone. */
  undone: (TrailAction & { after: BranchStep; goalAfter?: MembershipGoal | null })[];
}

export const goal = orNull(objectWith<MembershipGoal>({ voters: is.list(count, MAX_SERVERS), joint: is.boolean }));
const moment = objectWith<BranchStep>({ branch: count, step: count });
const done = objectWith<Done>({ branch: count, step: count, copy: count, goal }, ['branch', 'step']);
const undone = objectWith<Undone>({ from: moment, to: count, isCopy: is.boolean, goal }, ['from', 'to', 'isCopy']);
const undoNotes = objectWith<UndoNotes>({ done: is.list(done, 2 * MAX_UNDO), undone: is.list(undone) });
const action = { before: moment, branch: count, goal };
const trail = objectWith<Trail>({
  done: is.list(objectWith(action, ['before', 'branch']), MAX_UNDO),
  undone: is.list(objectWith({ ...action, after: moment, goalAfter: goal }, ['before', 'branch', 'after']), MAX_UNDO),
});

const trailIn = (stored: StoredRun): Trail => validOr(trail, stored.trail, { done: [], undone: [] });

/** The actions in the undo stack of a stored run, which has these branches. */
export function storedActions(stored: StoredRun, branches: readonly Fork[]): Done[] {
  if (stored.undo) return validOr(undoNotes, stored.undo, undefined)?.done ?? [];
  const old = trailIn(stored);
  return [...old.done, ...old.undone.toReversed()].map(({ before, branch, goal }) => ({
    // A trail may name a later branch that has inherited the action.
    branch: ancestry(branches, branch).find(({ upTo }) => before.step < upTo)?.branch ?? branch,
    step: before.step,
    opensBranch: branch !== before.branch,
    ...(goal !== undefined && { goal }),
  }));
}

/** The undo stack of a stored run, which has been opened as `cluster`. */
export function restoreUndo(stored: StoredRun, cluster: Cluster, book: BranchBook): UndoStack {
  const stack = stored.undo
    ? new UndoStack(validOr(undoNotes, stored.undo, undefined))
    : fromTrail(stored, cluster, book);
  const takenBack = validOr(count, stored.takenBack, undefined);
  if (takenBack !== undefined) stack.markTakenBack(cluster, takenBack);
  return stack;
}

/** An undone action that playback would repeat is undone again, by today's rule. One with a branch of its own stays there. */
function fromTrail(stored: StoredRun, cluster: Cluster, book: BranchBook): UndoStack {
  const notes: UndoNotes = { done: storedActions(stored, cluster.branches()), undone: [] };
  const stack = new UndoStack(notes);
  const old = trailIn(stored).undone;
  const { branch, step } = cluster.frame().header;
  const listedFor = (id: number) => book.list(cluster).find((one) => book.originalOf(cluster, one.id) === id);
  for (const [at, { after, goalAfter, ...action }] of old.entries()) {
    const own = listedFor(action.branch);
    if (!own) continue;
    if (action.branch === action.before.branch && !action.setsGoal && action.before.step < own.headStep) {
      cluster.switchBranch(own.id, after.branch === action.branch ? Math.min(after.step, own.headStep) : own.headStep);
      if (!stack.undo(cluster, book)) continue;
    } else {
      const to = listedFor(old[at + 1]?.after.branch ?? branch)?.id ?? branch;
      notes.undone.push({ from: { ...after, branch: listedFor(after.branch)?.id ?? after.branch }, to, isCopy: false });
    }
    if (goalAfter !== undefined) Object.assign(notes.undone.at(-1) as Undone, { goal: goalAfter });
  }
  const shown = listedFor(branch);
  const now = cluster.frame().header;
  if (shown && (shown.id !== now.branch || step !== now.step))
    cluster.switchBranch(shown.id, Math.min(step, shown.headStep));
  return stack;
}
