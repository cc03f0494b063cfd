// @module-tag basic

import { expect, test } from 'vitest';
import { countVoters, isQuorum, quorumSize, weakestCount } from './majority.js';

const JOINT = { votersOutgoing: [1, 2, 3], voters: [3, 4, 5] };
const among = (ids: number[]) => (id: number) => ids.includes(id);

test('a quorum is more than half, or without the rule half and at least one', () => {
  expect([1, 2, 3, 4, 5].map((voters) => quorumSize(voters))).toEqual([1, 2, 2, 3, 3]);
  expect([1, 2, 3, 4, 5].map((voters) => quorumSize(voters, false))).toEqual([1, 1, 1, 2, 2]);
});

test('a joint configuration needs both majorities', () => {
  expect(countVoters(JOINT, among([1, 2, 3]))).toMatchObject([
    { of: 'old', have: 3, need: 2 },
    { of: 'new', have: 1, need: 2 },
  ]);
  expect(isQuorum(JOINT, among([1, 2, 3]))).toBe(false);
  expect(isQuorum(JOINT, among([2, 3, 4]))).toBe(true);
  expect(weakestCount(JOINT, among([4, 5])).of).toBe('old');
  expect(weakestCount(JOINT, among([3])).of).toBe('new');
});

test('a configuration without voters decides nothing', () => {
  expect(isQuorum({ voters: [], votersOutgoing: [] }, () => true)).toBe(false);
});
