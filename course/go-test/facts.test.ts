import { expect, test } from 'vitest';
import { factsOfLabRun } from './facts.js';

const SECOND = 1_000_000;
const SERVERS = [0, 1, 2];
type Event = { time: number; [field: string]: unknown };

let lastId = 0;
const state = (time: number, server: number, values: object) => ({ type: 'state', time, server, ...values });
const log = (...terms: number[]) => ({ log: { from: 1, entries: terms.map((term) => ({ term })) } });
const seconds = (first: number, last: number) =>
  Array.from({ length: last - first + 1 }, (_, i) => (first + i) * SECOND);

/** Without `ok`, the handler never returns. */
function rpc(time: number, request: object, ok?: boolean): Event[] {
  const id = ++lastId;
  const answer = ok === undefined ? [] : ['reply', 'return'];
  return [
    { type: 'send', time, id, ...request },
    { type: 'deliver', time, id },
    ...answer.map((type) => ({ type, time, id, ok: type === 'return' || ok })),
  ];
}
const append = (time: number, to: number, ok?: boolean, values = {}) =>
  rpc(
    time,
    { kind: 'AppendEntries', from: 0, to, term: 1, prevLogIndex: 0, entries: 1, leaderCommit: 0, ...values },
    ok,
  );
const vote = (time: number, to: number, ok: boolean) =>
  rpc(time, { kind: 'RequestVote', from: 1, to, term: time / SECOND }, ok);

/** S0 leads term 1 and has one entry. The test fails at 10 s. */
function factsOf(events: Event[], { message = 'no agreement', layout = '2021', hasLog = true } = {}) {
  const lines = [
    { type: 'reading', time: 0, log: hasLog, fields: { role: 'state' } },
    ...SERVERS.flatMap((server) => [{ type: 'start', time: 0, server }, state(0, server, { term: 1 })]),
    state(0, 0, { role: 'leader', ...log(1) }),
    ...events,
  ].sort((a, b) => a.time - b.time);
  const trace = lines.map((line) => `${JSON.stringify(line)}\n`).join('');
  return factsOfLabRun(trace, { message, layout, printedAt: 10 * SECOND }).join('\n');
}

const REPLICATED = seconds(1, 10).flatMap((time) => [...append(time, 1, true), ...append(time, 2, true)]);

test('without a leader: since when, who could win and did not stand, and each server', () => {
  const events = [
    ...append(SECOND, 2, true),
    state(SECOND, 2, log(1)),
    { type: 'link', time: 2 * SECOND, from: 0, to: 1, up: false },
    { type: 'link', time: 2 * SECOND, from: 0, to: 2, up: false },
    ...seconds(3, 9).flatMap((time) => vote(time, 2, false)),
    state(9 * SECOND, 1, { term: 9, role: 'candidate' }),
    state(9 * SECOND, 2, { term: 9 }),
  ];
  expect(factsOf(events)).toBe(`S1, S2 had been running and connected since 0.000 s.
None of them had sent AppendEntries or InstallSnapshot in the whole run.
The log of S2 was up to date enough to win, but it had requested no votes since 0.000 s. It refused 7 RequestVotes: check that a refusal does not reset its election timer.
S1 had requested votes in 7 terms since 0.000 s. Its best result was 1 of 3 votes, counting its own.
The servers at 10.000 s:
  S0: leader, term 1, last index 1 (term 1), commitIndex 0, disconnected
  S1: candidate, term 9, last index 0, commitIndex 0
  S2: follower, term 9, last index 1 (term 1), commitIndex 0`);
  expect(factsOf(events, { hasLog: false })).not.toMatch(/log|index/i);
});

test('a server that wins and sends nothing is not called a candidate', () => {
  const facts = factsOf([...vote(2 * SECOND, 2, true), state(2 * SECOND, 1, { term: 2, role: 'candidate' })]);
  expect(facts).toContain('2 of 3 votes, counting its own, which is a majority.');
  expect(facts).toContain('S1: term 2');
});

test('says nothing about elections whose requests it cannot read', () => {
  const facts = factsOf(rpc(9 * SECOND, { kind: 'Other', from: 1, to: 2 }, true));
  expect(facts).toContain('not recognised');
  expect(facts).not.toContain('None of them');
});

test('a leader that commits nothing, with and without a readable log', () => {
  const start = 'By 1.000 s, a majority had acknowledged entry 1, but its';
  expect(factsOf(REPLICATED)).toContain(`${start} commitIndex was 0.\n`);
  expect(factsOf(REPLICATED, { hasLog: false })).toContain(`${start} last AppendEntries had leaderCommit 0.\n`);
  expect(factsOf([...REPLICATED, state(0, 0, log(0))])).toContain('no entry of its own term');
  expect(factsOf(append(9.9 * SECOND, 1, true))).not.toContain('acknowledged');
  const committed = append(9.9 * SECOND, 1, true, { leaderCommit: 1 });
  expect(factsOf(committed, { hasLog: false })).toContain('\nIts last AppendEntries had leaderCommit 1.\n');
});

test('followers that get nothing, block, refuse or do not commit', () => {
  const toS1 = (ok?: boolean, values?: object) => seconds(1, 10).flatMap((time) => append(time, 1, ok, values));
  expect(factsOf(toS1(true))).toContain('It had sent S2 no AppendEntries since 1.000 s.');
  expect(factsOf(toS1())).toContain('A handler of S1 had not returned since 1.000 s.');
  expect(factsOf(toS1(false))).toContain('S1 had refused its last 10 requests with entries, since 1.000 s.');
  expect(factsOf([...toS1(true, { leaderCommit: 1 }), state(0, 0, { commitIndex: 1 })])).toContain(
    'S1 accepted leaderCommit 1 at 1.000 s, but its commitIndex was 0.',
  );
  const committed = SERVERS.map((server) => state(SECOND, server, { commitIndex: 1 }));
  expect(factsOf([...REPLICATED, ...committed])).toContain('What they sent on applyCh is not observed.');
});

test("the tester's shutdown is left out, but a lost majority is not", () => {
  const crashes = SERVERS.map((server) => ({ type: 'crash', time: 10 * SECOND, server }));
  expect(factsOf([...REPLICATED, ...crashes])).toBe(factsOf(REPLICATED));
  expect(factsOf([...REPLICATED, ...crashes.slice(1)])).toMatch(
    /^No majority.*group was S0\..*S2: crashed at 10.000 s/s,
  );
});

test("the tester's race is named only after a restart of that server, in the layout that has it", () => {
  const restart = (time: number) => [...REPLICATED, ...['crash', 'start'].map((type) => ({ type, time, server: 2 }))];
  const failure = { message: 'apply error: server 2 apply out of order 7', layout: '2025' };
  expect(factsOf(restart(9_990_000), failure)).toMatch(
    /^S2 restarted 10.000 ms before the failure.\nA possible cause is a race/,
  );
  expect(factsOf(restart(9_990_000), { ...failure, layout: '2026' })).not.toContain('race');
  expect(factsOf(restart(9_990_000), { ...failure, message: 'server 1 apply out of order 7' })).not.toContain(
    'restarted',
  );
  expect(factsOf(restart(5 * SECOND), failure)).not.toContain('restarted');
});
