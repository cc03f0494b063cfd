import { describe, expect, test } from 'vitest';
import { grade } from '../grade.js';
import { record } from '../record.js';
import { replay, runScript } from '../replay.js';
import { edited, solution } from '../testing/sources.js';
import { calmTrial } from '../tests.js';
import type { Cluster, Stage, TimedAction } from '../types.js';

/** A node that only has a timer. Its line 5 runs when the timer fires. */
const node = (onTimer: string, modifier = '') => `export default class Raft {
  constructor(ctx) { Object.assign(this, { ctx, role: 'follower', currentTerm: 0, votedFor: null, log: [], commitIndex: 0 }); ctx.setTimer('election', 150); }
  onMessage() {}
  ${modifier} onTimer() { const { ctx } = this; ctx.setTimer('election', 150);
    ${onTimer}
  }
}`;
const REFUSAL = "{ type: 'RequestVoteReply', term: 0, voteGranted: false }";

function script(source: string, stage: Stage, run: (cluster: Cluster) => void) {
  return runScript(source, { id: 'test', group: 'rule', title: { en: '', zh: '' }, stage, servers: 3, run });
}

describe('bad code gets a message with its line', () => {
  test.each([
    ['null.x;', 'exception', 'S1, a follower, threw an exception in onTimer("election"). TypeError'],
    ["this.role = 'Leader';", 'malformed', 'this.role is "Leader"'],
    ['this.currentTerm = undefined + 1;', 'malformed', 'this.currentTerm is NaN'],
    ['this.votedFor = 4;', 'malformed', 'this.votedFor is 4'],
    ['this.log.push({ term: 1 });', 'malformed', 'this.log[0] is {"term":1}'],
    [`ctx.send(ctx.id, ${REFUSAL});`, 'malformed', 'ctx.send: to is 1'],
    ["ctx.send(2, { type: 'Vote', term: 0 });", 'malformed', 'message.type is "Vote"'],
    ["ctx.send(2, { type: 'RequestVote', term: 0 });", 'malformed', 'RequestVote.lastLogIndex is undefined'],
    [`const m = ${REFUSAL}; m.self = m; ctx.send(2, m);`, 'malformed', 'a value that JSON can hold'],
    ['try { ctx.send(2, null); } catch {}', 'malformed', 'message is null'],
    ["ctx.setTimer('election');", 'malformed', 'ctx.setTimer: ms is undefined'],
    ['ctx.persist({ currentTerm: 0, votedFor: null });', 'malformed', 'state.log is undefined'],
    [`for (;;) ctx.send(2, ${REFUSAL});`, 'effectStorm', 'more than 2000 times'],
    ['this.log.push({ term: 1, command: null });', 'followerAppends', 'Only a leader'],
    ['try { for (;;); } catch {}', 'endlessLoop', 'loop'],
  ])('%s', (line, code, text) => {
    const { failure } = record(node(line), calmTrial(4));
    expect(failure).toMatchObject({ code, line: 5, server: 1, handler: 'onTimer', call: 3, step: 4 });
    expect(failure?.text.en).toContain(text);
    expect(failure?.text.zh).toMatch(/\p{Script=Han}/u);
  });

  test.each([
    'null.x;',
    "this.role = 'Leader';",
    'ctx.persist({ ...this, log: [null] });',
    "ctx.send(2, { type: 'RequestVoteReply', term: 7, voteGranted: false });",
  ])('the callers of %s', (line) => {
    const helpers = ['a = () => b()', 'b = () => c()', 'c = () => d()', 'd = () => e()', `e = () => { ${line} }`];
    const { failure } = replay(node(`const ${helpers.join(',\n')};\na();`), calmTrial(4));
    expect(failure).toMatchObject({ line: 9, callers: [8, 7, 6, 5, 10] });
  });

  test.each([
    ['this.log.length = 2;', /has a hole.*snapshot\.index/],
    ['this.log.push({ term: 0, command: null });', /no placeholder/],
  ])('the hint for %s', (line, hint) => {
    expect(replay(node(line), calmTrial(4)).failure?.hint?.en).toMatch(hint);
  });

  test('a snapshot that is sent again at each reply', () => {
    const source = edited(solution(4), [
      ['onInstallSnapshotReply', 'this.recordMatch(from, reply.matchIndex)', 'this.replicateTo(from)'],
    ]);
    const { failure } = grade(source, { stage: 4, trials: 0 });
    expect(failure).toMatchObject({
      code: 'messageStorm',
      hint: { en: expect.stringContaining('InstallSnapshotReply') },
    });
  });

  test('a handler that returns a promise', () => {
    expect(replay(node('return { then() {} };'), calmTrial(1)).failure?.code).toBe('asyncHandler');
  });

  test('a missing handler', () => {
    const actions: TimedAction[] = [{ type: 'propose', server: 1, command: 'a', atMs: 0 }];
    expect(replay(node(''), { ...calmTrial(2), actions }).failure?.text.en).toBe('Your class has no method onPropose.');
  });

  test('a timer that lets no time pass', () => {
    expect(replay(node("ctx.setTimer('election', 0);"), calmTrial(1)).failure?.code).toBe('timerStorm');
  });

  test('messages that multiply', () => {
    const flood = `for (const peer of this.ctx.peers) this.ctx.send(peer, ${REFUSAL});`;
    const source = node(flood).replace('onMessage() {}', `onMessage() { ${flood} }`);
    expect(replay(source, calmTrial(1)).failure).toMatchObject({ code: 'messageStorm', line: 3 });
  });

  test('a second run that differs', () => {
    const source = solution(1).replace('this.ctx.random()', '(this.ctx.random() + (Object.drift += 1e-7)) % 1');
    Object.assign(Object, { drift: 0 });
    try {
      expect(grade(source, { stage: 1, trials: 0 }).failure?.code).toBe('notDeterministic');
    } finally {
      Reflect.deleteProperty(Object, 'drift');
    }
  });
});

test('a stage does not read the fields of later stages', () => {
  expect(
    replay(node('this.log = 7; this.commitIndex = -1; ctx.persist(); ctx.apply();'), calmTrial(1)).failure,
  ).toBeNull();
});

test('a message is copied as JSON when it is sent', () => {
  const source = node(
    `const m = { ...${REFUSAL}, list: [{ a: 1 }], no: undefined, nan: NaN }; ctx.send(2, m); m.list[0].a = 2;`,
  );
  const failure = script(source, 1, (cluster) => {
    const { message } = cluster.fire(1, 'election')?.sent[0] ?? {};
    expect(message).toStrictEqual({
      type: 'RequestVoteReply',
      term: 0,
      voteGranted: false,
      list: [{ a: 1 }],
      nan: null,
    });
  });
  expect(failure).toBeNull();
});

test.each([
  [0, 0, []],
  [1, 1, []],
  [2, 1, [2]],
])('a crash after %i effects keeps only those', (afterEffects, term, receivers) => {
  const failure = script(solution(3), 3, (cluster) => {
    cluster.act({ type: 'crash', server: 1, afterEffects });
    cluster.fire(1, 'election');
    expect(cluster.server(1).isUp).toBe(false);
    expect(cluster.inFlight().map(({ to }) => to)).toEqual(receivers);
    expect(cluster.act({ type: 'restart', server: 1 })?.after).toMatchObject({ role: 'follower', currentTerm: term });
  });
  expect(failure).toBeNull();
});

test('before stage 3, a crash keeps the memory of the node', () => {
  const failure = script(solution(2), 2, (cluster) => {
    cluster.fire(1, 'election');
    cluster.act({ type: 'crash', server: 1 });
    expect(cluster.fire(1, 'election')).toBeUndefined();
    cluster.act({ type: 'restart', server: 1 });
    expect(cluster.fire(1, 'election')?.after.currentTerm).toBe(2);
  });
  expect(failure).toBeNull();
});
