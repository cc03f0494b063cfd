// A membership change goes on only where the user's request lies in the past.

import { expect, test } from 'vitest';
import { Cluster, MEMBER } from '../../engine.js';
import { en } from '../../i18n/en/index.js';
import { COMMANDS } from '../commands.js';
import { NO_MARKUP } from '../host.js';
import { buildSession, type Session } from '../session/session.js';
import { restore } from '../session/session-restore.js';
import { Store } from '../store.js';
import { runViewOf } from '../ui-state.js';
import { Workbench } from '../workbench.js';

const FIVE = [1, 2, 3, 4, 5];
const REPLACED = [1, 2, 3, 6, 7];
const host = {
  scheduler: { now: () => 0, request: () => 0, cancel() {} },
  markup: NO_MARKUP,
  notify() {},
  announce() {},
};

function newStore(): Store {
  const store = new Store(en, host, {});
  store.loader.createWorkbench(Workbench);
  return store;
}

/** Five voters and three spares. A leader has committed its first entry. */
async function open(): Promise<Store> {
  const store = newStore();
  const run = await Cluster.create({ servers: 5, spares: 3, seed: 1 });
  run.advance(600);
  store.open(run);
  return store;
}

const runOf = (store: Store) => store.cluster as Cluster;
const stepOf = (store: Store) => runOf(store).frame().header.step;

/** Plays, and returns the members by then. */
function play(store: Store, ms = 1_000) {
  for (let passed = 0; passed < ms; passed += 5) {
    runOf(store).advance(5);
    store.workbench.operate();
  }
  const { servers } = runOf(store).frame();
  const those = (flag: number) => servers.filter(({ member }) => member & flag).map(({ id }) => id);
  return { voters: those(MEMBER.voter), learners: those(MEMBER.learner) };
}

function branchAt(store: Store, step: number): void {
  COMMANDS.seekStep(store, step);
  COMMANDS.act(store, { type: 'clientWrite', client: 'A', key: 'x', value: '1' });
}

async function reload(store: Store, change: (session: Session) => void = () => {}): Promise<Store> {
  const shown = { run: runOf(store), source: {}, view: runViewOf(store.state), replacedBy: 'other' as const };
  const session = structuredClone(buildSession(store, {}, shown).session);
  change(session);
  const again = newStore();
  const restored = await restore(session, again);
  if (restored) again.open(restored.shown.run, restored.shown.view);
  return again;
}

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

test('a finished change does not remove a later server after a reload and Undo', async () => {
  let store = await open();
  replace(store);
  play(store, 10);
  COMMANDS.act(store, { type: 'clientWrite', client: 'A', key: 'x', value: '1' });
  play(store);
  COMMANDS.addServer(store, undefined);
  const { voters } = play(store);
  expect(voters).toHaveLength(REPLACED.length + 1);
  store = await reload(store);
  COMMANDS.undo(store, undefined);
  COMMANDS.undo(store, undefined);
  expect(play(store, 3_000).voters).toEqual(voters);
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

test('a session without the history, as 0.1.14 stored it, resumes its change at Undo', async () => {
  let store = await open();
  COMMANDS.addServer(store, undefined);
  COMMANDS.act(store, { type: 'clientWrite', client: 'A', key: 'x', value: '1' });
  store = await reload(store, ({ runs }) => delete runs[0]?.goals);
  expect(store.goal).toBeNull();
  COMMANDS.undo(store, undefined);
  expect(play(store)).toEqual({ voters: [...FIVE, 6], learners: [] });
});
