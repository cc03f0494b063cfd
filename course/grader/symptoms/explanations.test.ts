// A message says only what happened in its run, and names the line that did it.

import { describe, expect, test } from 'vitest';
import * as grader from '../../../www/src/grader.js';
import { describeFailure } from '../cli/grade-text.mjs';
import { grade } from '../grade.js';
import { replay } from '../replay.js';
import { plantedBug } from '../testing/bugs.js';
import { polling } from '../testing/clocks.js';
import { moduleNode, STATE } from '../testing/modules.js';
import { type Edit, edited, solution } from '../testing/sources.js';
import { calmTrial } from '../tests.js';
import type { Failure, Source, Stage, Trial } from '../types.js';
import { moduleError } from '../wasm/errors.js';

const node = (stage: Stage, ...edits: Edit[]): string => edited(solution(stage), edits);
const failureOf = (source: Source, stage: Stage): Failure =>
  grade(source, { stage, trials: 20 }).failure ?? expect.unreachable();
const lineOf = (source: string, { line }: Failure) => source.split('\n')[(line ?? 0) - 1];
const calmFailure = (source: string, stage: Stage) => replay(source, { ...calmTrial(stage), test: 'calm' }).failure;

/** What the command prints. */
function printed(source: string, report: grader.Report, failure = report.failure ?? expect.unreachable()): string {
  return describeFailure(grader, { name: 'raft.js', source, report, failure, logs: [], saved: null });
}

test('accepting a leader without adopting its term fails at once', () => {
  const source = node(
    1,
    ['onMessage', 'this.currentTerm)', "this.currentTerm && !(this.role === 'follower' && message.entries))"],
    ['onAppendEntries', '===', '>='],
  );
  const { failure, notes } = grade(source, { stage: 1 });
  expect(notes).toEqual([]);
  expect(failure).toMatchObject({ code: 'higherTermIgnored', trial: { test: 'follow-leader' } });
  expect(failure?.text.en).toMatch(/accepted AppendEntries with term 1 from S2, but stayed in term 0.*overwrite/);
});

describe('a cleared vote', () => {
  const leaderClears: Edit = ['becomeLeader', '{', '{ this.votedFor = null; this.persist?.();'];
  const leaderRefuses: Edit = ['onRequestVote', '&& canVote', "&& canVote && this.role !== 'leader'"];

  test.each([
    ['a leader that refuses to vote', node(1, leaderClears, leaderRefuses)],
    [
      'a candidate that has given up',
      node(1, ['followLeader', '{', "{ if (this.role === 'candidate') this.votedFor = null;"]),
    ],
  ])('is a note in %s', (_, source) => {
    const report = grade(source, { stage: 1, trials: 20 });
    expect(report).toMatchObject({ failure: null, notes: [{ code: 'voteChanged' }] });
    expect(report.notes[0]?.text.en).not.toContain('Two servers');
  });

  test.each([
    ['a follower', plantedBug('vote-cleared-by-a-heartbeat'), 1, 'keep-vote'],
    ['a follower that polls', polling(10)(plantedBug('vote-cleared-by-a-heartbeat')), 1, 'keep-vote'],
    ['a leader', node(1, leaderClears), 1, 'keep-vote'],
    ['a restarted leader', node(3, leaderClears, leaderRefuses), 3, 'persist-leader-vote'],
  ] as const)('fails when %s sends a second one', (_, source, stage, id) => {
    const failure = failureOf(source, stage);
    expect(failure).toMatchObject({ code: 'voteChanged', trial: { test: id } });
    expect(failure.text.en).toContain('Two servers');
  });

  test('fails when a candidate counts the vote that it gave away', () => {
    const source = node(1, ['onRequestVote', 'canVote =', "canVote = this.role === 'candidate' ||"]);
    expect(failureOf(source, 1).text.en).toContain('having given its own to S3');
  });
});

describe('the line of a lost entry', () => {
  const withWrite = (write: string) => node(2, ['onAppendEntries', 'let index', `${write} // here\nlet index`]);

  test.each([
    'this.log.length = prevLogIndex;',
    'this.log = this.log.slice(0, prevLogIndex);',
    'this.log.splice(prevLogIndex, this.lastIndex());',
    'const { log } = this;\nwhile (log.length > prevLogIndex) log.pop();',
    "const first = this.log[0];\nif (first) first.command = 'other';",
    'this.log.length = prevLogIndex; structuredClone(this.log);',
  ])('is the write in %j', (write) => {
    const source = withWrite(write);
    expect(lineOf(source, failureOf(source, 2))).toContain('// here');
  });

  test('is unknown after very many writes', { tags: 'full' }, () => {
    const source = withWrite(
      'for (let i = 0; i < 50_000; i++) { this.log.push(0); this.log.pop(); }\nthis.log.length = prevLogIndex;',
    );
    expect(failureOf(source, 2)).toMatchObject({ code: 'truncatedWithoutConflict', line: null });
  });

  test('is only nearby if the log is a getter', () => {
    const source = withWrite('this.log.length = prevLogIndex;')
      .replaceAll('this.log', 'this.entries')
      .replace('class Raft {', '$& get log() { return this.entries; }');
    expect(failureOf(source, 2)).toMatchObject({ line: null, nearby: { line: expect.any(Number) } });
  });
});

describe('a failure of progress names', () => {
  test('the follower that the leader sends nothing', () => {
    const skips = 'if (this.ctx.peers.every((peer) => this.nextIndex[peer] > this.lastIndex() || peer === to)) ';
    const source = node(2, [
      'sendHeartbeats',
      'for (const peer of this.ctx.peers) this.replicateTo(peer)',
      `for (const to of this.ctx.peers) if (this.nextIndex[to] <= this.lastIndex()) this.replicateTo(to); else ${skips} this.replicateTo(to)`,
    ]);
    const { text, hint, observed } = failureOf(source, 2);
    expect(text.en).toMatch(/S2 never applied entry 2.*The leader S1 has sent S2 nothing since \d+ ms/);
    expect(hint?.en).not.toContain('matchIndex');
    expect(observed?.at(-1)?.en).toMatch(/^S4: follower in term \d, last index 0.*cut off by the test/);
  });

  test('the reply whose higher term the leader ignores', () => {
    const source = node(
      2,
      ['followLeader', '{', '{ this.heardMs = this.ctx.now();'],
      [
        'onMessage',
        '{',
        `{ if (message.type.endsWith('Reply') && message.term !== this.currentTerm) return;
        if (message.type === 'RequestVote' && (this.role === 'leader' || this.ctx.now() - this.heardMs < 150)) return;`,
      ],
    );
    const actions = [
      { type: 'timeout', server: 1, atMs: 1 },
      { type: 'timeout', server: 2, atMs: 100 },
    ] as const;
    const { failure } = replay(source, { ...calmTrial(2), test: 'random', actions: [...actions], endMs: 200 });
    expect(failure?.code).toBe('noLeader');
    for (const { text, hint, observed = [] } of [failure as Failure, failureOf(source, 2)]) {
      expect(text.en).toMatch(/a leader in term \d, has ignored a higher term in AppendEntriesReply/);
      expect(hint?.en).toMatch(/^Compare terms/);
      expect(observed.map(({ en }) => en).join()).toMatch(/S1: \w+ in term \d.*S2: .*S3: /);
    }
  });

  test('the request that is refused again and again', () => {
    expect(failureOf(plantedBug('never-backs-up'), 2).text.en).toMatch(
      /Since \d+ ms.*prevLogIndex: 3.* \d+ times, and refused it/,
    );
  });

  test('the follower that does not answer a mismatch', () => {
    const source = node(2, ['onAppendEntries', 'prevLogTerm)) {', 'prevLogTerm)) { return;']);
    const { text, hint, server, rule } = failureOf(source, 2);
    expect(text.en).toMatch(/S2 has received .* and is not answering it/);
    expect(hint?.en).toContain('reply with success: false');
    expect(hint?.zh).toContain('success: false');
    expect({ server, rule }).toEqual({ server: 2, rule: 'consistencyCheck' });
  });

  test('the candidate that asks nobody', () => {
    const source = node(1, ['startElection', 'of this.ctx.peers', 'of []']);
    expect(calmFailure(source, 1)?.hint?.en).toContain('Send RequestVote to every peer');
  });

  test('the votes that arrive after the candidate has given up', () => {
    const source = node(1, ['startElection', 'for (const peer', "this.role = 'follower'; for (const peer"]);
    const failure = calmFailure(source, 1);
    expect(failure?.text.en).toContain('2 arrived when it was no longer a candidate');
    expect(failure?.hint?.en).toContain('what ends its candidacy');
  });

  test('the elections that get no votes', () => {
    const source = node(1, ['onRequestVote', '&& canVote', '&& false']);
    expect(replay(source, { ...calmTrial(1), test: 'calm' }).failure?.text.en).toMatch(
      /has started \d+ elections since.*reached 2 .* vote of 0/,
    );
  });
});

describe('while only a server with an outdated log starts elections', () => {
  const byId: Edit = ['resetElectionTimer', 'MIN_ELECTION_MS + ', '100 + 200 * this.ctx.id + 0.1 * '];
  const trial: Trial = {
    ...calmTrial(2),
    test: 'random',
    actions: [
      { type: 'partition', servers: [1], atMs: 0 },
      { type: 'propose', server: 2, command: 'a', atMs: 700 },
    ],
    endMs: 1_000,
  };
  const postponing = node(2, byId, [
    'enterTerm',
    "this.role = 'follower';",
    "this.role = 'follower'; this.resetElectionTimer();",
  ]);

  test('the failure names those that could win, and what restarts their timers', () => {
    const { text, hint, server } = replay(postponing, trial).failure ?? expect.unreachable();
    expect(text.en).toMatch(/Only S2 or S3 could win.*timers have not fired since \d+ ms.*when it refused S1 its vote/);
    expect(text.zh).toMatch(/只有 S2、S3 能够当选.*定时器一直没有触发/);
    expect(hint?.en).toMatch(/^Restart the election timer only when/);
    expect(server).not.toBe(1);
  });

  test('timers that fire in vain are not said to be restarted', () => {
    const source = node(2, byId, [
      'startElection',
      '{',
      '{ if (this.log.length > 0) return this.resetElectionTimer();',
    ]);
    const { text, hint } = replay(source, trial).failure ?? expect.unreachable();
    expect(text.en).toMatch(/Only S2 or S3 could win.*they have started no election since/);
    expect(hint?.en).toContain('right to refuse');
  });

  test('the actions end with the end of the faults', () => {
    const failure = replay(postponing, trial).failure ?? expect.unreachable();
    const tests = grader.testsOf(2).map(({ id }) => ({ id, status: id === 'random' ? 'failed' : 'passed' }) as const);
    expect(printed(postponing, { passed: false, tests, trials: 0, failure, notes: [], incomplete: [] })).toMatch(
      /700 ms {2}propose "a" at S2\n +1000 ms {2}the faults end: all links heal/,
    );
  });
});

test('a failure before the end of the faults does not list it', () => {
  const source = node(1, ['onTimer', '{', "{ if (this.currentTerm > 0) throw new Error('late');"]);
  const actions: Trial['actions'] = [{ type: 'partition', servers: [1], atMs: 0 }];
  const { failure } = replay(source, { ...calmTrial(1), test: 'random', actions });
  expect(failure?.code).toBe('exception');
  expect(failure).not.toHaveProperty('faultsEndedMs');
});

describe('the heading', () => {
  test("is the broken rule if a check fires in another rule's test", () => {
    const source = edited(plantedBug('always-truncates'), [
      [
        'becomeLeader',
        'this.sendHeartbeats();',
        'this.log.push({ term: this.currentTerm, command: null }); this.sendHeartbeats();',
      ],
    ]);
    const report = grade(source, { stage: 2, trials: 0 });
    const [heading, below] = printed(source, report).split('\n');
    const test = grader.testsOf(2).find(({ id }) => id === report.failure?.trial.test);
    expect(heading).toMatch(/^Stage 2 failed at test \d+ of \d+: Cut the log off at the first entry that conflicts/);
    expect(below).toBe(`Found during another rule's test: ${test?.title.en}`);
  });

  test('is the test if its own rule is broken', () => {
    const source = plantedBug('always-truncates');
    const title = grader.testsOf(2).find(({ id }) => id === 'keep-matching-entries')?.title.en;
    expect(printed(source, grade(source, { stage: 2, trials: 0 }))).toContain(`: ${title}\n\n`);
  });
});

describe('a commit without a majority', () => {
  const median = (sort: string, at: string) =>
    node(2, [
      'advanceCommitIndex',
      '{',
      `{ const all = [this.lastIndex(), ...Object.values(this.matchIndex)].sort(${sort});
      if (this.termAt(all[Math.floor(${at} / 2)]) === this.currentTerm) this.commitUpTo(all[Math.floor(${at} / 2)]);
      return;`,
    ]);

  test.each([
    ['of an even number of servers', median('(a, b) => a - b', 'all.length')],
    ['of indexes sorted as text', median('', '(all.length - 1)')],
  ])('gives the facts for a wrong median %s', { tags: 'full' }, (_, source) => {
    const { code, text, hint, values } = grade(source, { stage: 2, trials: 100 }).failure ?? expect.unreachable();
    expect(code).toBe('commitMinority');
    expect(text.en).toMatch(/raised commitIndex to \d+.*Acknowledged in this term: S\d (nothing|up to index \d+), /);
    expect(hint?.en).toContain('the highest index that a majority stores');
    expect(hint?.en).not.toContain('nextIndex');
    expect(values.acknowledged).toHaveLength(Number(values.servers) - 1);
  });

  test('counts no acknowledgement of an earlier term', () => {
    const { text } = failureOf(plantedBug('old-acknowledgement-counted'), 2);
    expect(text.en).toContain('in this term: S2 nothing, S3 nothing, S4 up to index 3, S5 nothing.');
    expect(text.zh).toContain('S2 未确认任何条目，S3 未确认任何条目，S4 确认到索引 3');
  });
});

test('a leader that removes an entry without sending any is not told about splice', () => {
  const source = node(2, [
    'onAppendEntriesReply',
    'if (reply.success) {',
    'if (reply.success) { this.log.pop(); return;',
  ]);
  const { code, hint } = failureOf(source, 2);
  expect(code).toBe('leaderRemoves');
  expect(hint?.en).not.toContain('splice');
});

test('a loop that sleeps for a whole timeout is not said to keep its timer when it votes', () => {
  const sleep = "const ms = 150 + Math.floor(300 * this.ctx.random()); this.ctx.setTimer('loop', ms);";
  const source = node(
    1,
    ['constructor', 'this.ctx = ctx;', `this.ctx = ctx; ${sleep}`],
    ['resetElectionTimer', '{', '{ this.heardMs = this.ctx.now(); return;'],
    [
      'onTimer',
      '{',
      `{ if (name === 'loop') { ${sleep}
      if (this.role !== 'leader' && this.ctx.now() - this.heardMs > ms) this.startElection(); }`,
    ],
  );
  expect(grade(source, { stage: 1, trials: 0 })).toMatchObject({ failure: null, notes: [] });
});

test('a skipped no-op is not said to make state machines differ', () => {
  const source = node(
    2,
    [
      'becomeLeader',
      'this.sendHeartbeats();',
      'this.log.push({ term: this.currentTerm, command: null }); this.sendHeartbeats();',
    ],
    ['commitUpTo', 'this.ctx.apply', 'if (this.entryAt(this.lastApplied).command !== null) this.ctx.apply'],
  );
  const { text } = failureOf(source, 2);
  expect(text.en).toContain('skipped only no-op entries');
  expect(text.en).not.toContain('differ');
});

describe('in a module', () => {
  const endingWith = (fields: object) => moduleNode(({ emit }) => `${emit({ ...STATE, ...fields })} (return)`);

  test('a wrong field names the input and a nearby line', () => {
    expect(failureOf(endingWith({ role: 'leader', currentTerm: 1 }), 1)).toMatchObject({
      code: 'noMajority',
      line: null,
      nearby: { sourceFile: 'node.rs', line: 7 },
      trigger: { en: expect.stringContaining('the timer "election"') },
    });
  });

  test('a goroutine that outlives its call is named', () => {
    const { text, hint } = failureOf(endingWith({ goroutine: 'node.go:9' }), 1);
    expect(text.en).toContain('a goroutine (node.go:9) that outlived the call');
    expect(hint?.en).toContain('without the go statement');
  });

  test('a deadlock has a hint about locks', () => {
    expect(moduleError('panic', 'all goroutines are asleep - deadlock!').problem.hint?.en).toContain('mutex');
  });
});
