// A membership change goes on only where the user's request lies in the past.

import { expect, test } from 'vitest';
import {
  followLink,
  openSandbox as open,
  play,
  reload,
  runOf,
  stepOf,
  storeWith,
} from '../../../testing/sandbox-store.js';
import { leaderOf } from '../../analysis/index.js';
import { goalNote } from '../../analysis/membership-request.js';
import { Cluster } from '../../engine.js';
import { COMMANDS } from '../commands/handlers.js';
import { NO_MARKUP } from '../page-services.js';
import type { Store } from '../store.js';
import { SURFACES } from '../surface.js';

const FIVE = [1, 2, 3, 4, 5];
const REPLACED = [1, 2, 3, 6, 7];
const UNCHANGED = { voters: FIVE, learners: [] };

function branchAt(store: Store, step: number): void {
  COMMANDS.seekStep(store, step);
  COMMANDS.act(store, { type: 'clientWrite', client: 'A', key: 'x', value: '1' });
}

const add = (store: Store) => COMMANDS.addServer(store, undefined);
const undo = (store: Store) => COMMANDS.undo(store, undefined);
const remove = (store: Store, server: number) => COMMANDS.act(store, { type: 'changeMembership', remove: server });
const crashLeader = (store: Store) =>
  COMMANDS.act(store, { type: 'crash', server: leaderOf(runOf(store).frame())?.id ?? 0 });
const replace = (store: Store) => COMMANDS.membership(store, { voters: REPLACED, joint: true });

test('a branch from before the request does not get the server, and the first branch still does', async () => {
  const store = await open();
  const before = stepOf(store);
  COMMANDS.addServer(store, undefined);
  play(store, 10);
  branchAt(store, before);
  expect(store.goal).toBeNull();
  expect(play(store)).toEqual({ voters: FIVE, learners: [] });
  COMMANDS.membership(store, { voters: [1, 2, 3, 4], joint: true });
  COMMANDS.branch(store, 0);
  expect(play(store)).toEqual({ voters: [...FIVE, 6], learners: [] });
  COMMANDS.branch(store, 1);
  expect(play(store)).toEqual({ voters: [1, 2, 3, 4], learners: [] });
});

test('a branch between two requests gets only the first server', async () => {
  const store = await open();
  COMMANDS.addServer(store, undefined);
  play(store, 10);
  const between = stepOf(store);
  play(store, 10);
  COMMANDS.addServer(store, undefined);
  expect(play(store).voters).toEqual([...FIVE, 6, 7]);
  branchAt(store, between);
  expect(play(store)).toEqual({ voters: [...FIVE, 6], learners: [] });
});

test('at any step of a change, a branch and a reload finish it, and Undo takes it back', async () => {
  for (let ms = 0; ms <= 300; ms += 25) {
    let store = await open();
    replace(store);
    play(store, ms);
    const step = stepOf(store);
    store = await reload(store);
    expect(play(store), `reloaded after ${ms} ms`).toEqual({ voters: REPLACED, learners: [] });
    branchAt(store, step);
    expect(play(store), `branched after ${ms} ms`).toEqual({ voters: REPLACED, learners: [] });
    COMMANDS.undo(store, undefined);
    COMMANDS.undo(store, undefined);
    expect(play(store), `undone after ${ms} ms`).toEqual({ voters: FIVE, learners: [] });
    store.dispose();
  }
});

test('after a reload, two Undos leave a finished change, and not the later server', async () => {
  let store = await open();
  replace(store);
  play(store, 10);
  COMMANDS.act(store, { type: 'clientWrite', client: 'A', key: 'x', value: '1' });
  play(store);
  COMMANDS.addServer(store, undefined);
  expect(play(store).voters).toHaveLength(REPLACED.length + 1);
  store = await reload(store);
  COMMANDS.undo(store, undefined);
  COMMANDS.undo(store, undefined);
  expect(play(store, 3_000).voters).toEqual(REPLACED);
});

test('a learner stays after Stop, and can then be promoted or removed', async () => {
  const store = await open();
  COMMANDS.addServer(store, undefined);
  COMMANDS.membership(store, null);
  expect(play(store)).toEqual({ voters: FIVE, learners: [6] });
  COMMANDS.act(store, { type: 'changeMembership', remove: 6 });
  expect(play(store)).toEqual({ voters: FIVE, learners: [] });
  COMMANDS.undo(store, undefined);
  COMMANDS.act(store, { type: 'changeMembership', addVoter: 6 });
  expect(play(store)).toEqual({ voters: [...FIVE, 6], learners: [] });
});

test('Rewind on the second of two presses leaves its server out', async () => {
  const store = await open();
  add(store);
  const between = stepOf(store);
  add(store);
  expect(play(store).voters).toEqual([...FIVE, 6, 7]);
  branchAt(store, between);
  expect(play(store)).toEqual({ voters: [...FIVE, 6], learners: [] });
});

test('without a leader, Rewind takes a press back', async () => {
  const store = await open();
  crashLeader(store);
  const before = stepOf(store);
  add(store);
  expect(play(store).voters).toEqual([...FIVE, 6]);
  branchAt(store, before);
  expect(play(store)).toEqual(UNCHANGED);
});

test('a second Undo does not bring the press back, and Redo does', async () => {
  const store = await open();
  crashLeader(store);
  add(store);
  undo(store);
  undo(store);
  expect(play(store)).toEqual(UNCHANGED);
  COMMANDS.redo(store, undefined);
  expect(play(store)).toEqual(UNCHANGED);
  COMMANDS.redo(store, undefined);
  expect(play(store).voters).toEqual([...FIVE, 6]);
});

test('Remove takes a joining server out of the change, at any step and also if the leader refuses it', async () => {
  const outcomes = new Set<string>();
  for (let ms = 0; ; ms += 5) {
    const store = await open();
    add(store);
    add(store);
    const first = stepOf(store);
    if (play(store, ms).voters.includes(6)) break;
    const step = stepOf(store);
    expect(play(store).voters).toEqual([...FIVE, 6, 7]);
    COMMANDS.seekStep(store, ms === 0 ? first : step);
    remove(store, 6);
    const { voters, learners } = play(store);
    expect(voters, `after ${ms} ms`).toEqual([...FIVE, 7]);
    outcomes.add(`${learners}`);
    store.dispose();
  }
  expect(outcomes).toEqual(new Set(['6', '']));
});

test('a finished change stays finished when the console removes or adds a server', async () => {
  const store = await open();
  replace(store);
  play(store);
  runOf(store).changeMembership({ remove: 6 });
  expect(store.goal).toBeNull();
  expect(play(store).voters).toEqual([1, 2, 3, 7]);
  runOf(store).changeMembership({ addLearner: 8 });
  play(store);
  runOf(store).changeMembership({ addVoter: 8 });
  expect(play(store).voters).toEqual([1, 2, 3, 7, 8]);
});

test('a request that is lost with its leader is made again', async () => {
  const store = await open();
  const leader = leaderOf(runOf(store).frame())?.id ?? 0;
  const others = FIVE.filter((id) => id !== leader);
  COMMANDS.act(store, { type: 'partition', groups: [[leader], [...others, 6, 7, 8]] });
  COMMANDS.membership(store, { voters: others.slice(1), joint: true });
  play(store, 10);
  crashLeader(store);
  expect(play(store, 2_000).voters).toEqual(others.slice(1));
});

test('a link goes on with the change in a Sandbox, and not in a figure', async () => {
  for (const name of ['embedded', 'post'] as const) {
    const store = await open();
    add(store);
    const opened = await followLink(store, { ...NO_MARKUP, surface: () => SURFACES[name] });
    expect(play(opened).voters).toEqual(name === 'post' ? FIVE : [...FIVE, 6]);
  }
});

test.each([
  'add',
  'add 0',
  'add 9',
  'add 6 6',
  'add 6 ',
  'add 06',
  'add S6',
  'voters',
  'voters 1 2 99',
  'stop 6',
  'join 6',
])('the note "raft-move:%s" neither starts nor stops a change', async (words) => {
  const store = await open();
  const note = () => runOf(store).act({ type: 'note', text: `raft-move:${words}` });
  note();
  expect(store.goal).toBeNull();
  add(store);
  note();
  expect(play(store)).toEqual({ voters: [...FIVE, 6], learners: [] });
});

test('a script’s note starts no change, and the same note of the user does', async () => {
  const scenario = runOf(await open()).scenario();
  scenario.script = [{ atMs: 500, do: goalNote({ voters: [6], joint: false }) }];
  const store = storeWith(await Cluster.fromScenario(scenario));
  expect(play(store, 2_000)).toEqual(UNCHANGED);
  expect(runOf(store).linesCarriedOut()).toBe(1);
  add(store);
  expect(play(store).voters).toEqual([...FIVE, 6]);
});

/** Add server and then Write, as releases up to 0.1.15 stored them: without a note. */
async function storedAddition(hasHistory: boolean): Promise<Store> {
  const store = await open();
  const [run, start, goal] = [runOf(store), stepOf(store), { voters: [6], joint: false }];
  run.changeMembership({ addLearner: 6 });
  run.client('A').put('x', '1');
  const done = [
    { before: { branch: 0, step: start }, branch: 0, goal: null, setsGoal: true },
    { before: { branch: 0, step: start + 1 }, branch: 0, goal },
  ];
  const goals = hasHistory ? [{ branch: 0, step: start + 1, goal }] : undefined;
  return reload(store, ({ runs }) =>
    Object.assign(runs[0] ?? {}, { undo: undefined, trail: { done, undone: [] }, goals }),
  );
}

test('a session of 0.1.14 resumes its change at Undo', async () => {
  const store = await storedAddition(false);
  expect(store.goal).toBeNull();
  undo(store);
  expect(play(store)).toEqual({ voters: [...FIVE, 6], learners: [] });
});

test('a session of 0.1.15 goes on with its change, which a later Remove does not revive and Undo takes back', async () => {
  const store = await reload(await storedAddition(true));
  expect(play(store)).toEqual({ voters: [...FIVE, 6], learners: [] });
  remove(store, 6);
  expect(play(store)).toEqual(UNCHANGED);
  for (let i = 0; i < 3; i++) undo(store);
  expect(play(store)).toEqual(UNCHANGED);
});

test('Stop ends the change of a session of 0.1.15', async () => {
  const store = await storedAddition(true);
  COMMANDS.membership(store, null);
  expect(play(store)).toEqual({ voters: FIVE, learners: [6] });
});
