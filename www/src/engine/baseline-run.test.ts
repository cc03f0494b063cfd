// @module-tag basic

import { expect, test } from 'vitest';
import { BaselineRun } from './baseline-run.js';
import { ContrastCluster } from './contrast.js';

test('a run with quorums reports the versions and the members of each read and write set', async () => {
  const cluster = await ContrastCluster.fromScenario({
    version: 3,
    id: 'quorums',
    title: { en: 'Quorums' },
    cluster: { servers: 3, seed: 1, design: { type: 'quorum', n: 3, r: 2, w: 2 }, network: { latencyMs: [10, 10] } },
    script: [
      { do: { type: 'cut', a: 1, b: 3 } },
      { do: { type: 'clientWrite', client: 'a', key: 'x', value: 'new', server: 1 } },
      { afterMs: 100, do: { type: 'clientRead', client: 'b', key: 'x', server: 3 } },
    ],
  });
  const run = new BaselineRun(cluster);
  run.advanceTo(200);
  const copy = (server: number) => ({ server, value: 'new', version: 1, writer: 1 });
  const none = (server: number) => ({ server, value: null, version: 0, writer: 0 });
  expect(run.quorums()).toEqual({
    copies: [[['x', copy(1)]], [['x', copy(2)]], []],
    requests: [
      { operation: 0, coordinator: 1, read: [none(1), none(2)], written: [copy(1), copy(2)] },
      { operation: 1, coordinator: 3, read: [none(3), copy(2)], written: [] },
    ],
  });
  expect(run.at(0).quorums()).toEqual({ copies: [[], [], []], requests: [] });
  run.dispose();
});
