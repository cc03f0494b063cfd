// A newcomer's first request waits for the first election, and no later one does.

import { expect, onTestFinished, test } from 'vitest';
import { play, runOf, stepOf, storeWith } from '../../../testing/sandbox-store.js';
import { type Action, Cluster } from '../../engine.js';
import { COMMANDS } from '../commands/handlers.js';
import type { Store } from '../store.js';

const WRITE = { type: 'clientWrite', client: 'A', key: 'x', value: '1' } as const;

async function newSandbox(seed = 1): Promise<Store> {
  const store = storeWith(await Cluster.create({ servers: 5, seed }));
  onTestFinished(() => store.dispose());
  return store;
}

function outcomesAfter(store: Store, ...actions: Action[]): (string | null)[] {
  for (const action of actions) COMMANDS.act(store, action);
  play(store, 200);
  return runOf(store)
    .history()
    .map(({ outcome }) => outcome);
}

test.for([1, 2, 3, 4])('with seed %i, a write before the first election is confirmed', async (seed) => {
  expect(outcomesAfter(await newSandbox(seed), WRITE)).toEqual(['ok']);
});

test('Undo takes back the write, and leaves the leader', async () => {
  const store = await newSandbox();
  COMMANDS.act(store, WRITE);
  const step = stepOf(store);
  COMMANDS.undo(store, undefined);
  expect([stepOf(store), runOf(store).history()]).toEqual([step - 1, []]);
  expect(runOf(store).runUntil({ type: 'leader' }, { maxSteps: 0 }).held).toBe(true);
});

test('a write that names a server, or follows another action, is sent at once', async () => {
  expect(outcomesAfter(await newSandbox(), { ...WRITE, server: 1 })).toEqual(['fail']);
  expect(outcomesAfter(await newSandbox(), { type: 'crash', server: 1 }, WRITE)).toEqual(['fail']);
});
