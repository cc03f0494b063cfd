import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { stageMove } from '../../moves/staging/staging.js';
import { splitVoteOffer } from './split-vote.js';

test.each([
  [1, [], false],
  [2, [], false],
  [3, [], true],
  [3, [3], false],
  [4, [], true],
  [5, [5], true],
  [5, [4, 5], false],
])('under the leader of %i servers with %j down, a split vote is enabled: %s', async (servers, down, isEnabled) => {
  using run = await Cluster.create({ servers, seed: 1 });
  stageMove(run, { kind: 'elect', server: 1 });
  run.advance(200);
  for (const id of down) run.crash(id);
  expect(splitVoteOffer(run)).toEqual({ move: { kind: 'splitVote', crashesLeader: true }, isEnabled });
  run.crash(1);
  expect(splitVoteOffer(run)).toEqual({ move: { kind: 'splitVote' }, isEnabled });
  expect(stageMove(run, { kind: 'splitVote' }).outcome).toBe(isEnabled ? 'done' : 'noMajority');
});
