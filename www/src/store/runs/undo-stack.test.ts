// After Undo, the branch that is shown goes on without its last action. Only Redo brings that back.
// @module-tag basic

import { expect, test } from 'vitest';
import { openSandbox, play, reload, runOf, stepOf } from '../../../testing/sandbox-store.js';
import { type Action, STATUS } from '../../engine.js';
import { COMMANDS } from '../commands/handlers.js';
import type { Store } from '../store.js';

const crash = (store: Store, server: number) => COMMANDS.act(store, { type: 'crash', server });
const undo = (store: Store) => COMMANDS.undo(store, undefined);
const redo = (store: Store) => COMMANDS.redo(store, undefined);
const menu = (store: Store) => store.liveStore.branches.list(runOf(store));
const names = (store: Store) => menu(store).map(({ name, current }) => (current ? `[${name}]` : name));
const crashed = (store: Store) =>
  runOf(store)
    .frame()
    .servers.flatMap(({ id, status }) => (status === STATUS.crashed ? id : []));

test('every action can be undone and redone', async () => {
  const store = await openSandbox();
  for (const server of [1, 2]) {
    crash(store, server);
    play(store, 100);
  }
  const end = runOf(store).stateHash();
  const after = (command: typeof undo) => {
    command(store);
    return crashed(store);
  };
  expect([undo, undo, undo, redo, redo, redo].map(after)).toEqual([[1], [], [], [1], [1, 2], [1, 2]]);
  expect(runOf(store).stateHash()).toBe(end);
  expect(names(store)).toEqual(['[main]']);
});

test.each<Action>([
  { type: 'crash', server: 2 },
  { type: 'clientWrite', client: 'A', key: 'x', value: '1' },
  { type: 'snapshot', server: 2 },
  { type: 'changeMembership', addLearner: 6 },
])('after Undo, the run goes on as if $type had never happened', async (action) => {
  const [store, untouched] = [await openSandbox(), await openSandbox()];
  COMMANDS.act(store, action);
  play(store, 100);
  undo(store);
  for (const one of [store, untouched]) runOf(one).advanceTo(2_000);
  expect(runOf(store).traceHash()).toBe(runOf(untouched).traceHash());
  expect(JSON.parse(runOf(store).save())).toEqual(JSON.parse(runOf(untouched).save()));
  expect(names(store)).toEqual(['[main]']);
});

test('after Rewind, playback repeats the action', async () => {
  const store = await openSandbox();
  const before = stepOf(store);
  crash(store, 2);
  COMMANDS.rewind(store, before);
  expect(crashed(store)).toEqual([]);
  play(store, 100);
  expect(crashed(store)).toEqual([2]);
});

test('a new action after an Undo ends Redo, and opens no branch', async () => {
  const store = await openSandbox();
  crash(store, 1);
  undo(store);
  crash(store, 2);
  redo(store);
  expect([crashed(store), names(store)]).toEqual([[2], ['[main]']]);
});

test('Undo takes back the last action of the branch that is shown, and the action that began a branch takes it along', async () => {
  const store = await openSandbox();
  const before = stepOf(store);
  crash(store, 1);
  COMMANDS.seekStep(store, before);
  crash(store, 2);
  COMMANDS.branch(store, 0);
  undo(store);
  expect([crashed(store), names(store)]).toEqual([[], ['[main]', 'branch 1']]);
  COMMANDS.branch(store, 1);
  expect(crashed(store)).toEqual([2]);
  undo(store);
  expect([crashed(store), names(store)]).toEqual([[], ['[main]']]);
  redo(store);
  expect([crashed(store), names(store)]).toEqual([[2], ['main', '[branch 1]']]);
});

test('Undo of an action in the past returns to the branch that was shown, though its parent has that step too', async () => {
  const store = await openSandbox();
  const before = stepOf(store);
  crash(store, 1);
  COMMANDS.seekStep(store, before);
  crash(store, 2);
  COMMANDS.seekStep(store, before - 1);
  crash(store, 3);
  undo(store);
  expect(names(store)).toEqual(['main', '[branch 1]']);
});

test('a reload keeps what was undone for Redo, and out of the menu', async () => {
  let store = await openSandbox();
  crash(store, 1);
  undo(store);
  store = await reload(store);
  play(store, 100);
  expect([crashed(store), names(store)]).toEqual([[], ['[main]']]);
  redo(store);
  expect([crashed(store), names(store)]).toEqual([[1], ['[main]']]);
});

test('Undo and Redo of one action use up no branches of the engine', async () => {
  const store = await openSandbox();
  crash(store, 1);
  for (let i = 0; i < 5; i++) for (const command of [undo, redo]) command(store);
  expect(runOf(store).branches()).toHaveLength(2);
});

test('a refused action is not added to the undo stack', async () => {
  const store = await openSandbox();
  const { undo: stack } = store.state;
  expect(() => stack.act(runOf(store), () => runOf(store).crash(99))).toThrow();
  expect(stack.isEmpty).toBe(true);
});

test('an action that was undone in a session of 0.1.17 stays undone, and can be redone', async () => {
  let store = await openSandbox();
  const before = { branch: 0, step: stepOf(store) };
  crash(store, 1);
  play(store, 100);
  const trail = { done: [], undone: [{ before, branch: 0, after: { branch: 0, step: stepOf(store) } }] };
  COMMANDS.seekStep(store, before.step);
  store = await reload(store, ({ runs }) => Object.assign(runs[0] ?? {}, { undo: undefined, trail }));
  play(store, 100);
  expect([crashed(store), names(store)]).toEqual([[], ['[main]']]);
  redo(store);
  expect(crashed(store)).toEqual([1]);
});

test('Undo and Redo return the membership change that a session of 0.1.15 has stored', async () => {
  let store = await openSandbox();
  const [one, both] = [[6], [6, 7]].map((voters) => ({ voters, joint: false }));
  const at = (step: number) => ({ branch: 0, step });
  const trail = {
    done: [{ before: at(10), branch: 0, goal: null, setsGoal: true }],
    undone: [{ before: at(20), after: at(30), branch: 0, goal: one, goalAfter: both, setsGoal: true }],
  };
  COMMANDS.seekStep(store, 20);
  store = await reload(store, ({ runs }) => Object.assign(runs[0] ?? {}, { undo: undefined, trail }));
  const goalAfter = (command: typeof undo) => {
    command(store);
    return store.goal;
  };
  expect([redo, undo, undo].map(goalAfter)).toEqual([both, one, null]);
});
