import { expect, test } from 'vitest';
import type { RecordedAction } from '../../src/engine/formats/transcript.js';
import { Cluster } from '../../src/engine.js';
import { reconnection } from '../../src/moves/reconnection.js';
import { countActions, describeRun, factsOf, type Summary } from './summary.js';

const actions = (...texts: string[]): RecordedAction[] =>
  texts.map((text) => ({ step: 0, timeMs: 0, do: { type: 'note', text } }));
const [BEGIN, END] = ['raft-move:begin elect 2', 'raft-move:end elect 2 done'];

test.each([
  [['a', 'b'], 2],
  [['a', BEGIN, 'b', 'c', END, 'd'], 3],
  [[BEGIN, 'a', BEGIN, 'b', END], 2],
  [[END, 'a'], 1],
])('%j are %i actions', (texts, count) => {
  expect(countActions(actions(...texts), 5)).toBe(count);
});

test('a change of membership is one action, however many requests it takes', () => {
  const requests = [{ addLearner: 6 }, { addVoter: 6 }, { remove: 6 }].map(
    (change): RecordedAction => ({ step: 0, timeMs: 0, do: { type: 'changeMembership', ...change } }),
  );
  expect(countActions([...actions('raft-move:add 6'), ...requests], 6)).toBe(2);
});

test('a row names a scenario by its title, and a cluster by its size', () => {
  const summary: Summary = {
    key: 'k',
    at: Date.now(),
    title: null,
    servers: 3,
    actions: 12,
    hasDraft: false,
  };
  expect(describeRun(summary, 'en').slice(0, -1)).toEqual(['3 servers', '12 actions']);
  const titled = { ...summary, title: { en: 'Figure 8' }, actions: 0, hasDraft: true };
  expect(describeRun(titled, 'zh').slice(0, -1)).toEqual(['Figure 8', '含草稿']);
});

test('a forced recovery does not hide the servers that it left out, and Reconnect is one action', async () => {
  const cluster = await Cluster.create({ servers: 4, spares: 2, seed: 1 });
  cluster.advance(1_000);
  cluster.force([1, 2]);
  for (const action of reconnection(3, 6)) cluster.act(action);
  for (const server of [1, 2]) cluster.restart(server);
  for (const server of [3, 4]) cluster.crash(server);
  cluster.advance(1_000);
  expect(factsOf(cluster)).toMatchObject({ servers: 4, actions: 6 });
  cluster.dispose();
});
