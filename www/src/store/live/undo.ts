// The commands Undo and Redo.

import { type Strings, withAllWords } from '../../i18n/index.js';
import { loadModule } from '../failure.js';
import type { Context } from '../playback-commands.js';
import { isInSandbox } from '../queries/sandbox.js';
import type { Change } from '../runs/undo-stack.js';
import { moveToNarrate } from './move-list.js';

export function undo(context: Context): void {
  const { store, run } = context;
  const change = store.state.undo.undo(run, store.liveStore.branches);
  store.liveStore.say((t) => (change ? t.undone : t.nothingToUndo));
  if (!change) return;
  resumeStoredGoal(context, change);
  const leftAt = stepThatLeftStory(context);
  moveStory(context, change, leftAt !== undefined && leftAt < change.step ? leftAt : undefined);
  // The sentence below the cluster names the action, unless a caption or the Lab takes its place.
  if (!isInSandbox(store) || store.playback?.caption) void store.report(nameUndone(context));
}

export function redo(context: Context): void {
  const { store, run } = context;
  const change = store.state.undo.redo(run, store.liveStore.branches);
  store.liveStore.say((t) => (change ? t.redone : t.nothingToRedo));
  if (!change) return;
  resumeStoredGoal(context, change);
  moveStory(context, change, store.playback?.known?.leftAt ?? change.step);
  store.state.arrival.land();
  // The sentence below the cluster may be about an earlier action, as after a dropped message.
  const isNarrated = (moveToNarrate(run)?.step ?? -1) >= change.step;
  if (!isInSandbox(store) || store.playback?.caption || !isNarrated) void store.report(nameRedone(context, change));
}

/** The notice that names the undone action, or an empty text if the run has moved on. */
async function nameUndone({ store, run }: Context): Promise<string> {
  const { narrateTakenBack } = await loadModule(import('../../narration/moves/taken-back.js'));
  const t = await new Promise<Strings>((resolve) => withAllWords(store.t, resolve));
  const said = store.run === run && narrateTakenBack(run, store.state.undo.takenBack, t);
  return said ? `${t.undone} ${said.move}` : '';
}

/** The notice that names the redone action, or an empty text if the run has moved on. */
async function nameRedone({ store, run }: Context, { step }: Change): Promise<string> {
  const { branch } = run.frame().header;
  const { describeRedone } = await loadModule(import('../../narration/moves/taken-back.js'));
  const t = await new Promise<Strings>((resolve) => withAllWords(store.t, resolve));
  const said = store.run === run && run.frame().header.branch === branch && describeRedone(run, step, t);
  return said ? `${t.redone} ${said}` : '';
}

/** The number of steps before the user's first action in the scenario's story. */
function stepThatLeftStory({ store, run }: Context): number | undefined {
  const story = store.playback?.known;
  return story ? (story.leftAt ?? run.actions(story.branch, 0, 1)[0]?.step) : undefined;
}

/** Moves the scenario's story to the current branch, if that has replaced the story's own. */
function moveStory({ store: { playback }, run }: Context, { replaced }: Change, leftAt: number | undefined): void {
  if (!playback?.known || playback.known.branch !== replaced) return;
  playback.known = { ...playback.known, branch: run.frame().header.branch, leftAt };
}

/** After Undo or Redo of an action that an earlier release has stored, restores the membership change that was stored with it. */
function resumeStoredGoal({ store, run }: Context, { goal }: Change): void {
  if (goal === undefined || JSON.stringify(goal) === JSON.stringify(store.goal)) return;
  const { branch, step } = run.frame().header;
  store.set({ goals: [...store.state.goals, { branch, step, goal }] });
}
