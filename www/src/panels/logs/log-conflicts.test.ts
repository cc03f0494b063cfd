import { describe, expect, test } from 'vitest';
import { atLessonStep } from '../../../testing/lesson-step.js';
import { type FrameServer, MEMBER, ROLE, STATUS } from '../../engine.js';
import { type Comparable, firstConflict, hasLogMatching, referenceOf } from './log-conflicts.js';

/** Servers in the order of their ids, which run, follow and vote unless said otherwise. */
const servers = (...all: Partial<FrameServer>[]) =>
  all.map(
    (own, i) => ({ id: i + 1, status: STATUS.up, role: ROLE.follower, member: MEMBER.voter, ...own }) as FrameServer,
  );

describe('the logs are compared', () => {
  const long = { lastTerm: 2, lastIndex: 9 };
  const recent = { lastTerm: 3, lastIndex: 4 };

  test('with that of the leader of the highest term, whatever the others have', () => {
    const leader = { role: ROLE.leader, lastTerm: 1, lastIndex: 1 };
    expect(referenceOf(servers(long, { ...leader, term: 4 }, { ...leader, term: 5 }, recent))?.id).toBe(3);
  });

  test('while nobody leads, with the one that would win an election (§5.4.1)', () => {
    expect(referenceOf(servers(long, recent))?.id).toBe(2);
    expect(referenceOf(servers(recent, long, { ...recent, lastIndex: 5 }))?.id).toBe(3);
    expect(referenceOf(servers(long, recent, recent))?.id).toBe(2);
  });

  test('with that of a server that can be elected: it runs and votes', () => {
    const crashed = { ...recent, status: STATUS.crashed, role: ROLE.leader };
    const learner = { ...recent, member: MEMBER.learner };
    const outgoing = { ...long, member: MEMBER.outgoingVoter };
    expect(referenceOf(servers(crashed, learner, { ...recent, member: 0 }, outgoing, long, long))?.id).toBe(4);
    // Half of C_new is down, so no server can be elected.
    expect(referenceOf(servers(crashed, learner, { ...recent, member: 0 }, outgoing, long))?.id).toBe(1);
  });

  test('with that of a crashed voter if no majority runs, because a minority may lack committed entries', () => {
    const down = { status: STATUS.crashed };
    expect(referenceOf(servers(long, { ...recent, ...down }, { ...long, ...down }))?.id).toBe(2);
  });

  test('with the most up-to-date one of all if none runs', () => {
    const down = { status: STATUS.crashed, member: 0 };
    expect(referenceOf(servers({ ...long, ...down }, { ...recent, ...down }))?.id).toBe(2);
  });
});

function log(terms: number[], first = 1): Comparable & { asked: number } {
  const own = {
    asked: 0,
    first,
    last: first + terms.length - 1,
    termAt: (index: number) => {
      own.asked += 1;
      return terms[index - first];
    },
  };
  return own;
}

test('the first entry that is not in the leader’s log is found wherever it is', () => {
  const leader = log(Array.from({ length: 40 }, (_, i) => 1 + Math.floor(i / 10)));
  for (let at = 1; at <= 40; at++) {
    const follower = log(Array.from({ length: 40 }, (_, i) => (i + 1 < at ? 1 + Math.floor(i / 10) : 9)));
    expect(firstConflict(leader, follower, 0, true)).toBe(at);
    expect(firstConflict(leader, follower, 0, false)).toBe(at);
  }
});

test('a shorter log that agrees has none, a longer one begins to differ behind the leader’s end', () => {
  const leader = log([1, 1, 2]);
  expect(firstConflict(leader, log([1, 1]), 0, true)).toBeNull();
  expect(firstConflict(leader, log([]), 0, true)).toBeNull();
  expect(firstConflict(leader, log([1, 1, 2, 2, 2]), 0, true)).toBe(4);
  expect(firstConflict(leader, log([1, 1, 2, 2, 2]), 3, true)).toBe(4);
});

test('what either has compacted is not compared', () => {
  expect(firstConflict(log([3, 3], 5), log([9, 9, 9, 9, 3, 3]), 0, true)).toBeNull();
  expect(firstConflict(log([3, 3], 5), log([4, 4], 7), 0, true)).toBe(7);
  // Nothing is left of a longer log but its snapshot.
  expect(firstConflict(log([3, 3], 1), log([], 21), 0, true)).toBeNull();
});

test('of 100,000 entries few are asked for', () => {
  const leader = log(Array.from({ length: 100_000 }, () => 2));
  const follower = log(Array.from({ length: 100_000 }, (_, i) => (i < 54_321 ? 2 : 1)));
  expect(firstConflict(leader, follower, 0, true)).toBe(54_322);
  expect(follower.asked).toBeLessThan(20);
});

test('without the property that logs match, an early difference is found though the ends agree', () => {
  expect(firstConflict(log([1, 2, 3]), log([1, 9, 3]), 3, false)).toBe(2);
});

test.each([
  ['preVote', true],
  ['checkQuorum', true],
  ['readIndex', true],
  ['consistencyCheck', false],
  ['persistVote', false],
] as const)('without %s, Log Matching can be relied on: %s', async (rule, expected) => {
  const run = await atLessonStep({ scenario: 'first-election' }, 1);
  run.act({ type: 'setRule', rule, on: false });
  expect(hasLogMatching(run)).toBe(expected);
});
