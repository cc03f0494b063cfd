// `raft.why`, `raft.stepInto` and `raft.diagnose` for a server that each fault of the simulator has left behind.

import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { seedsUpTo, sized } from '../../../testing/sized.js';
import type { SourceAnchor } from '../../analysis/algorithm/anchors.js';
import { sourceOf } from '../../analysis/algorithm/source.js';
import { readScene } from '../../analysis/diagnosis/scene.js';
import { diagnoseServer } from '../../analysis/diagnosis/server.js';
import { attach, type Question, type RaftConsole } from '../../devtools.js';
import { type Action, Cluster, type ClusterConfig } from '../../engine.js';
import { serverFindingInChinese } from '../../i18n/zh/server-findings.js';
import { decisionAt, findVisit } from '../debug-engine/deciding-visit.js';
import { replayStep } from '../debug-engine/prepare-step.js';
import { describeLine } from '../source.js';
import { NO_LINE, NO_STEP } from './answer.js';
import { answerTo } from './question.js';

const info = vi.fn();
beforeEach(() => void vi.spyOn(console, 'info').mockImplementation(info.mockReset()));
afterEach(() => void vi.restoreAllMocks());

/** What `raft.why` prints after the chain, and the event with which the chain ends. */
function ask(raft: RaftConsole, question: Question) {
  const chain = raft.why(question);
  const text: string = info.mock.lastCall?.[1].split('\n').slice(chain.length).join(' ');
  return { text, event: chain.at(-1) };
}

async function expectStopAt(cluster: Cluster, question: Question, line: SourceAnchor): Promise<void> {
  const { event, place } = answerTo(cluster, question);
  const decision = event && decisionAt(cluster, event, place);
  const visit = decision && (await findVisit(await replayStep(cluster.save(), event), decision));
  expect(visit).toMatchObject(sourceOf(line));
}

async function played(text: string): Promise<{ cluster: Cluster; raft: RaftConsole }> {
  const cluster = await openCluster({ script: text.replaceAll('; ', '\n') });
  onTestFinished(() => cluster.dispose());
  cluster.runScript();
  return { cluster, raft: attach(cluster) };
}

/** A settled cluster, in which a fault is planted for `server`. */
interface Stage {
  cluster: Cluster;
  leader: number;
  server: number;
  spare: number;
  act(...actions: Action[]): void;
  /** Proposes an entry, and lets time pass. */
  write(ms?: number): void;
}

interface Plant {
  config?: Partial<ClusterConfig>;
  plant(stage: Stage): void;
  /** The question is about the spare, and not about `server`. */
  isForSpare?: boolean;
  /** The first words of the answer, and further parts. `S#` is the server, and `S@` its leader. */
  says: string[];
  /** The line that decided, or else the kind of the simulator's event or action. `null` if no event did. */
  decided: { line: SourceAnchor } | { event: string } | null;
}

const SETTLED_MS = 200;
const HEARTBEATS_MS = 400;
/** Shorter than any message takes. */
const INSTANT_MS = 2;

/** An action, and then a write. */
const after =
  (action: (stage: Stage) => Action | Action[], ms?: number) =>
  (stage: Stage): void => {
    stage.act(...[action(stage)].flat());
    stage.write(ms);
  };

const entriesTo = ({ cluster, server }: Stage): number =>
  cluster.messages().find(({ to, data }) => to === server && data.entries > 0)?.id ?? -1;

/** The server is down while the leader compacts an entry that it lacks. */
function missCompaction({ act, write, leader, server }: Stage): void {
  act({ type: 'crash', server });
  write(HEARTBEATS_MS);
  write();
  act({ type: 'snapshot', server: leader, keep: 1 });
}

const PLANTS: Record<string, Plant> = {
  cut: {
    plant: after(({ leader, server }) => ({ type: 'cut', a: leader, b: server })),
    says: ['The link between leader S@ and S# is cut', 'S# lacks entry 3 of leader S@'],
    decided: { event: 'cut' },
  },
  'cut towards the server': {
    plant: after(({ leader, server }) => ({ type: 'cut', a: leader, b: server, oneWay: true })),
    says: ['The link from leader S@ to S# is cut, so S# gets no entries'],
    decided: { event: 'cut' },
  },
  'cut towards the leader': {
    plant: after(({ leader, server }) => ({ type: 'cut', a: server, b: leader, oneWay: true })),
    says: ['The link from S# to leader S@ is cut', 'S# has all the entries', 'matchIndex that S@ has for S# is 2'],
    decided: { event: 'cut' },
  },
  partition: {
    plant: after(({ cluster, server }) => {
      const others = cluster.frame().servers.flatMap(({ id }) => (id === server ? [] : id));
      return { type: 'partition', groups: [[server], others] };
    }, 1000),
    says: ['The link between leader S@ and S# is cut'],
    decided: { event: 'partition' },
  },
  flap: {
    plant({ cluster, act, write, leader, server }) {
      act({ type: 'flap', a: leader, b: server, upMs: 20, downMs: 500 });
      cluster.advance(30);
      write();
    },
    says: ['The link between leader S@ and S# is flapping'],
    decided: { event: 'flap' },
  },
  'total loss': {
    plant: after(({ leader, server }) => ({ type: 'setLoss', a: leader, b: server, permille: 1000 })),
    says: ['The link between leader S@ and S# loses every message'],
    decided: { event: 'setLoss' },
  },
  'heavy loss': {
    plant: after(({ leader, server }) => ({ type: 'setLoss', a: leader, b: server, permille: 990 }), 60),
    says: ['The link between leader S@ and S# loses 99% of its messages'],
    decided: { event: 'setLoss' },
  },
  'slow link': {
    plant: after(({ leader, server }) => ({ type: 'setLatency', a: leader, b: server, minMs: 90, maxMs: 90 }), 60),
    says: ['A message from leader S@ to S# is still in flight', 'takes up to 90 ms'],
    decided: { line: 'sendEntries' },
  },
  'held link': {
    plant: after(({ leader, server }) => ({ type: 'holdLink', a: leader, b: server })),
    says: ['The link between leader S@ and S# is held'],
    decided: { event: 'holdLink' },
  },
  'manual delivery': {
    plant({ cluster, write }) {
      attach(cluster).manual(true);
      write(30);
    },
    says: ['A message from leader S@ to S# is held until you deliver it'],
    decided: { event: 'holdLink' },
  },
  'held message': {
    plant(stage) {
      stage.write(INSTANT_MS);
      stage.act({ type: 'hold', message: entriesTo(stage) });
    },
    says: ['A message from leader S@ to S# is held until you deliver it'],
    decided: { event: 'hold' },
  },
  'delayed message': {
    plant(stage) {
      stage.write(INSTANT_MS);
      stage.act({ type: 'delay', message: entriesTo(stage), ms: 500 });
      stage.cluster.advance(25);
    },
    says: ['A message from leader S@ to S# is still in flight, and arrives in 4'],
    decided: { line: 'sendEntries' },
  },
  'dropped message': {
    plant(stage) {
      stage.write(INSTANT_MS);
      stage.act({ type: 'drop', message: entriesTo(stage) });
    },
    says: ['A message between leader S@ and S# was dropped', 'next heartbeat'],
    decided: { event: 'lost' },
  },
  crash: {
    plant: after(({ server }) => ({ type: 'crash', server })),
    says: ['S# has crashed', 'S# lacks entry 3'],
    decided: { event: 'crashed' },
  },
  pause: {
    plant: after(({ server }) => ({ type: 'pause', server })),
    says: ['S# is paused'],
    decided: { event: 'pause' },
  },
  wipe: {
    plant: after(({ server }) => ({ type: 'wipe', server })),
    says: ['S# was stopped, and its disk was wiped', 'S# lacks entries 1 to 3'],
    decided: { event: 'wiped' },
  },
  'wipe and restart': {
    plant: after(
      ({ server }) => [
        { type: 'wipe', server },
        { type: 'restart', server },
      ],
      HEARTBEATS_MS,
    ),
    says: ['S# has lost entries that it had acknowledged', 'The disk of S# was wiped at step'],
    decided: { line: 'lostEntries' },
  },
  'unreliable fsync': {
    plant({ cluster, act, write, server }) {
      act({ type: 'setDiskLies', server, on: true });
      write();
      act({ type: 'crash', server, loseUnsynced: true }, { type: 'restart', server });
      cluster.advance(HEARTBEATS_MS);
    },
    says: ['S# has lost entries that it had acknowledged', 'The fsync of S# was unreliable'],
    decided: { line: 'lostEntries' },
  },
  'torn write': {
    plant({ act, write, server }) {
      act({ type: 'setDiskLatency', server, ms: 500 });
      write();
      act({ type: 'tear', server, entries: 0 });
    },
    says: ['S# has crashed', 'S# lacks entry 3'],
    decided: { event: 'crashed' },
  },
  'slow disk': {
    plant: after(({ server }) => ({ type: 'setDiskLatency', server, ms: 3000 })),
    says: ['S# is still writing entry 3 to its disk', 'takes up to 3000 ms for a sync'],
    decided: { line: 'persistLog' },
  },
  'slow disk of a new member': {
    plant({ act, write, spare }) {
      act({ type: 'setDiskLatency', server: spare, ms: 3000 }, { type: 'changeMembership', addLearner: spare });
      write();
    },
    isForSpare: true,
    says: ['S# is still writing its new term to its disk', 'takes up to 3000 ms', 'S# is a learner'],
    decided: { line: 'persistTerm' },
  },
  'slow state machine': {
    plant: after(({ server }) => ({ type: 'setApplyLatency', server, ms: 3000 }), SETTLED_MS),
    says: ['S# has not yet applied the committed entry 3', 'takes 3000 ms to apply an entry'],
    decided: { line: 'followCommit' },
  },
  'blocking snapshot': {
    config: { rules: { copyOnWrite: false }, options: { snapshotMs: 1000 } },
    plant: after(({ server }) => ({ type: 'snapshot', server })),
    says: ['S# is taking a snapshot without copy-on-write'],
    decided: { event: 'snapshotBegun' },
  },
  compaction: {
    plant(stage) {
      const { cluster, leader, server } = stage;
      missCompaction(stage);
      stage.act({ type: 'restart', server });
      while (cluster.frame().progress(leader, server).snapshotTotal === 0) cluster.step();
    },
    says: ['S# needs entry 3, which leader S@ has discarded'],
    decided: { line: 'sendSnapshot' },
  },
  'slow restore': {
    plant(stage) {
      const { cluster, server } = stage;
      missCompaction(stage);
      stage.act({ type: 'setRestoreLatency', server, ms: 3000 }, { type: 'restart', server });
      cluster.advance(HEARTBEATS_MS);
    },
    says: ['S# is restoring the snapshot up to entry 4', 'takes 3000 ms to restore'],
    decided: { line: 'sendSnapshot' },
  },
  removal: {
    plant: after(({ server }) => ({ type: 'changeMembership', remove: server }), 1000),
    says: ['S# was removed from the configuration of S@', 'S# is still a member'],
    decided: { line: 'proposeConfiguration' },
  },
  'removal by joint consensus': {
    plant: after(({ cluster, leader, server }) => {
      const voters = cluster.inspect(leader).configuration.voters.filter((id) => id !== server);
      return { type: 'changeMembership', voters };
    }, HEARTBEATS_MS),
    says: ['S# was removed from the configuration of S@'],
    decided: { line: 'leaveJoint' },
  },
  demotion: {
    plant: after(({ server }) => ({ type: 'changeMembership', demote: server }), HEARTBEATS_MS),
    says: ['S# is a learner', 'only when you promote it', 'S# is up to date'],
    decided: { line: 'proposeConfiguration' },
  },
  'refused promotion': {
    plant({ act, write, leader, spare }) {
      act({ type: 'cut', a: leader, b: spare }, { type: 'changeMembership', addLearner: spare });
      write();
      act({ type: 'changeMembership', addVoter: spare }, { type: 'heal' });
      write(HEARTBEATS_MS);
    },
    isForSpare: true,
    says: ['S# is a learner', 'A request to promote it was refused at step'],
    decided: { line: 'notCaughtUp' },
  },
  'forced recovery': {
    plant({ cluster, act, leader }) {
      act(
        { type: 'force', servers: [leader] },
        { type: 'restart', server: leader },
        { type: 'timeout', server: leader },
      );
      cluster.advance(30);
    },
    says: ['A forced recovery has left S# out of the configuration of S@'],
    decided: { event: 'forced' },
  },
  'forced and not restarted': {
    plant: after(({ server }) => ({ type: 'force', servers: [server] })),
    says: ['S# was stopped for a forced recovery'],
    decided: { event: 'forced' },
  },
  'higher term': {
    config: { rules: { preVote: false } },
    plant: ({ act, server }) => act({ type: 'timeout', server }),
    says: ['S# is in term', 'so it rejects the entries of S@'],
    decided: { line: 'preVote' },
  },
  'early timeout': {
    plant({ cluster, act, server }) {
      act({ type: 'timeout', server });
      cluster.advance(SETTLED_MS);
    },
    says: ['S# did not win its pre-vote', 'assumed that a leader was alive', 'S# is up to date'],
    decided: { line: 'leaderAlive' },
  },
  'clock jump': {
    plant({ cluster, act, server }) {
      act({ type: 'jumpClock', server, ms: 400 });
      cluster.advance(SETTLED_MS);
    },
    says: ['S# did not win its pre-vote', 'The clock of S# jumped by 400 ms'],
    decided: { line: 'leaderAlive' },
  },
  'fast clock': {
    plant({ cluster, act, server }) {
      act({ type: 'setClockRate', server, permille: 8000 });
      cluster.advance(1000);
      // A heartbeat may end a pre-vote before any voter has answered it.
      const since = cluster.frame().header.events;
      while (cluster.lastEvents({ since, kinds: ['voteDenied'], limit: 1 }).length === 0) cluster.step();
    },
    says: ['S# ', 'pre-vote', 'The clock of S# runs at 800%'],
    decided: { line: 'leaderAlive' },
  },
  spare: { plant: ({ write }) => write(), isForSpare: true, says: ['S# is a spare'], decided: null },
  nothing: {
    plant: ({ write }) => write(SETTLED_MS),
    says: ['S# is up to date: it has the whole log of leader S@, up to entry 3. ('],
    decided: { line: 'appendNew' },
  },
};

async function settled(seed: number, config: Plant['config']): Promise<Stage> {
  const servers = seed % 2 === 1 ? 3 : 5;
  const cluster = await Cluster.create({ servers, spares: 1, seed, ...config });
  onTestFinished(() => cluster.dispose());
  cluster.runUntil({ type: 'leader' });
  const leader = attach(cluster).leader() as number;
  const write = (ms = 100): void => {
    cluster.propose(leader, 'x=1');
    cluster.advance(ms);
  };
  write(SETTLED_MS);
  const act = (...actions: Action[]): void => {
    for (const action of actions) cluster.act(action);
  };
  return { cluster, leader, server: ((leader + (seed % (servers - 1))) % servers) + 1, spare: servers + 1, act, write };
}

describe.for(seedsUpTo(sized({ ci: 2, full: 12 })))('seed %i', (seed) => {
  test.for(Object.entries(PLANTS))(
    'the answer names the planted cause: %s',
    async ([, { config, plant, isForSpare, says, decided }]) => {
      const stage = await settled(seed, config);
      const { cluster, leader } = stage;
      const server = isForSpare ? stage.spare : stage.server;
      plant(stage);
      const hash = cluster.stateHash();
      const { text, event } = ask(attach(cluster), { server });
      const [first = '', ...parts] = says.map((part) =>
        part.replaceAll('S#', `S${server}`).replaceAll('S@', `S${leader}`),
      );
      expect(text.slice(0, first.length), text).toBe(first);
      for (const part of parts) expect(text).toContain(part);

      if (decided && 'line' in decided) {
        expect(text).toContain(describeLine(sourceOf(decided.line)));
        // The debug engine is slow, and its stop does not depend on the seed.
        if (seed === 1) await expectStopAt(cluster, { server }, decided.line);
      } else {
        expect(text).toContain(decided ? NO_LINE : NO_STEP);
        const [view] = event ? cluster.events({ since: event.id, limit: 1 }) : [];
        expect(view?.kind === 'acted' ? view.data.type : view?.kind).toBe(decided?.event);
      }
      for (const finding of diagnoseServer(readScene(cluster, server), server))
        expect(serverFindingInChinese(finding)).toMatch(/^(?!.*(undefined|NaN)).*\p{Script=Han}.*。$/u);
      expect(cluster.stateHash()).toBe(hash);
    },
  );
});

test('a wiped follower lacks an entry for the same reason, and at the same line', async () => {
  const { cluster, raft } = await played('servers 3; elect S1; write x = 1; wipe S3; restart S3 nowait; wait 2s');
  const reason = ask(raft, { server: 3 }).text;
  for (const question of ['S3', raft.servers()[2], { server: 's3' }] as Question[])
    expect(ask(raft, question).text).toBe(reason);
  expect(ask(raft, { entry: 2, server: 3 }).text).toBe(`S3 does not have entry 2 of term 1. ${reason}`);
  await expectStopAt(cluster, { entry: 2, server: 3 }, 'lostEntries');
  await expect(raft.stepInto({ server: 3 })).resolves.toMatchObject({ event: { kind: 'refused', server: 1 } });
  expect(ask(raft, { entry: 2, server: 2 }).text).toMatch(
    /^S2 has entry 2 of term 1 in its log\. \(\S*replication\.rs/,
  );
  expect(ask(raft, 'leader').text).toMatch(/^S1 is the leader of term 1\./);
});

test('a wiped follower is not given up if the leader has to send it a snapshot', async () => {
  const { raft } = await played('servers 3; elect S1; wipe S3; write x = 1; write x = 2; snapshot S1 keep 1');
  raft.restart(3);
  while (!raft.last('restored')) {
    expect(ask(raft, { server: 3 }).text).not.toContain('has lost entries');
    raft.step();
  }
  raft.run(SETTLED_MS);
  expect(ask(raft, { server: 3 }).text).toMatch(/^S3 is up to date/);
});

test('what a server holds, and what its leader knows of that, are told apart', async () => {
  const { raft } = await played('servers 3; elect S1');
  raft.cluster?.cut(3, 1, { oneWay: true });
  raft.write('x', 1);
  raft.run(100);
  expect(ask(raft, { entry: 2, server: 3 }).text).toMatch(
    /^S3 has entry 2 of term 1 in its log\. Leader S1 has no acknowledgement of it\. The link from S3 to leader S1 is cut/,
  );
});

test('an old leader lacks the entries of the new one, which will not send the old entry to anyone', async () => {
  const { raft } = await played('servers 3; elect S1; isolate S1; write x = 1 to S1; elect S2; write x = 2');
  const { text } = ask(raft, { entry: 2, server: 1 });
  expect(text).toMatch(
    /^S1 does not have entry 2 of term 2: its entry 2 is another, of term 1\. The link between leader S2/,
  );
  expect(text).toContain('S1 still acts as the leader of term 1');
  expect(ask(raft, { entry: 2, term: 1, server: 3 }).text).toContain('Leader S2 does not have it either.');
});

test('a server with a shorter log would not win, and then does not', async () => {
  const { cluster, raft } = await played(
    'servers 3; elect S1; crash S3; write x = 1; crash S1 nowait; restart S3 nowait',
  );
  expect(ask(raft, { server: 3 }).text).toContain(
    'S3 would not win an election. It gets no vote from S1 (crashed). S2 has a more up-to-date log.',
  );
  raft.timeout(3);
  raft.run(50);
  expect(ask(raft, { server: 3 }).text).toContain('S2 refused, because its log was more up to date.');
  await expectStopAt(cluster, { server: 3 }, 'voteLog');
});

test('a follower whose log conflicts is probed', async () => {
  const { cluster, raft } = await played('logs 1 3 3 3 | 1 2 2 2 2 | 1 3 3 3; elect S1');
  raft.seek(cluster.events().find(({ kind }) => kind === 'nextIndexMovedBack')?.step ?? 0);
  const { text } = ask(raft, { server: 2 });
  expect(text).toMatch(/^S2 has rejected an AppendEntries.* Its own entries 2 to 5 are not in the log of S1\./);
  await expectStopAt(cluster, { server: 2 }, 'backUp');
});

test('a first learner is no spare, although no step has added it', async () => {
  using cluster = await Cluster.create({ servers: 3, learners: 1, seed: 4 });
  const raft = attach(cluster);
  expect(ask(raft, { server: 4 }).text).toBe(`S4 is a learner, so it does not count towards a majority. (${NO_STEP})`);
  raft.run(1000);
  expect(ask(raft, { server: 4 }).text).toMatch(/^S4 is a learner.* S4 is up to date/);
});

test('a forced recovery commits the entries that it keeps', async () => {
  const { raft } = await played('servers 3; elect S1; isolate S1; write x = 1; force S1; restart S1; elect S1');
  for (const question of [{ entry: 2 }, { entry: 2, term: 1 }])
    expect(ask(raft, question).text).toMatch(
      /^Entry 2 of term 1 is committed: the forced recovery at step \d+ took it/,
    );
  expect(ask(raft, { entry: 2, server: 1 }).text).toMatch(/^S1 has entry 2 of term 1 in its snapshot\./);
});

test.for(['crash', 'isolate'] as const)(
  'a wiped follower blocks the cluster after a %s of the other',
  async (fault) => {
    const { cluster, raft } = await played('servers 3; elect S1; write x = 1; wipe S3; restart S3 nowait; wait 2s');
    expect(raft.diagnose().isBlocked).toBe(false);
    raft[fault](2);
    expect(raft.diagnose().findings.filter(({ blocks }) => blocks)).toMatchObject([{ kind: 'lostEntries', server: 3 }]);
    raft.write('x', 2);
    raft.run(10_000);
    expect(cluster.inspect(1)).toMatchObject({ currentTerm: 1, commitIndex: 2 });
    expect(raft.diagnose().isBlocked).toBe(true);
  },
);

test('candidates behind a partition do not unblock a leader that needs a wiped follower', async () => {
  const { cluster, raft } = await played(
    'servers 5; rule pre-vote off; elect S1; write x = 1; partition S1 S2 S3 | S4 S5; wipe S3; restart S3 nowait; wait 2s',
  );
  expect(raft.diagnose().findings.filter(({ blocks }) => blocks)).toMatchObject([{ kind: 'lostEntries', server: 3 }]);
  raft.write('x', 2);
  raft.run(5_000);
  expect(cluster.inspect(1)).toMatchObject({ role: 'leader', commitIndex: 2 });
  raft.heal();
  expect(raft.diagnose().isBlocked).toBe(false);
});

test.for([
  [3, 'wait 1ms', null],
  [2, 'wait 1ms', null],
  [4, 'crash S3', null],
  [3, 'crash S3', 'S3 (crashed)'],
  [3, 'isolate S3', 'S3 (unreachable)'],
  [3, 'wipe S3; restart S3 nowait', 'S3 (lost its entries)'],
  [4, 'crash S3; add S5 as learner nowait', 'S2 (lost its entries), S3 (crashed)'],
] as const)(
  'of %i servers, after %s, a wiped follower is to be removed only if that works',
  async ([servers, fault, lacks]) => {
    const { cluster, raft } = await played(
      `servers ${servers}; elect S1; write x = 1; wipe S2; restart S2 nowait; wait 1s; ${fault}; wait 100ms`,
    );
    const advice = lacks
      ? `S2 must be replaced, but its removal needs a majority too: missing ${lacks}.`
      : 'Remove S2,';
    expect(ask(raft, { server: 2 }).text).toContain(advice);
    expect(raft.diagnose().findings.filter(({ text }) => text.startsWith('S2 has lost'))).toMatchObject([
      { text: expect.stringContaining(advice) },
    ]);
    cluster.act({ type: 'changeMembership', server: 1, remove: 2 });
    cluster.advance(SETTLED_MS);
    const { configuration, commitIndex } = cluster.inspect(1);
    expect(!configuration.voters.includes(2) && commitIndex === cluster.log(1).lastIndex).toBe(lacks === null);
  },
);

test('an answer names a paused leader, and a removed server that still acts as leader', async () => {
  const paused = await played('servers 3; elect S1; write x = 1; pause S1');
  expect(ask(paused.raft, { server: 2 }).text).toMatch(
    /^No running server leads\..* S1, the leader of term 1, is paused\./,
  );
  const removed = await played('servers 3; elect S1; isolate S1; elect S2; remove S1');
  expect(ask(removed.raft, { server: 1 }).text).toMatch(/^S1 was removed.* S1 still acts as the leader of term 1/);
});

test('a learner that campaigns does not know that it was demoted', async () => {
  const { raft } = await played('servers 3; elect S1; isolate S3; demote S3; crash S1; heal; timeout S3');
  expect(ask(raft, { server: 3 }).text).toMatch(/^S3 is a learner.* S3 is still a voter\..* S3 is a candidate/);
});

test('a held vote request is not called a held link', async () => {
  const { raft } = await played('servers 2; timeout S1 nowait; hold RequestVote to S2');
  expect(ask(raft, { server: 1 }).text).toContain('S1 waits for S2 (messages held).');
});

test('an entry that the leader has compacted is told from another at its index', async () => {
  const { raft } = await played('servers 3; elect S1; isolate S1; write x = 1; elect S2; write x = 2; snapshot S2');
  expect(ask(raft, { entry: 2, server: 1 }).text).toMatch(/^S1 does not have entry 2 of leader S2: its entry 2 is/);
});

test('a wrong question about a server is an error that names the cause', async () => {
  using cluster = await Cluster.create({ servers: 3, spares: 1, seed: 4 });
  const raft = attach(cluster);
  const errors: [unknown, RegExp][] = [
    [{ server: 9 }, /no server S?9/],
    ['S9', /no server S?9/],
    [{ server: 0 }, /server must be/],
    [{ server: undefined }, /server must be/],
    [{ server: '3' }, /a name such as 'S1'/],
    [{ server: 'leader' }, /no running server is leader/],
    [{ server: 3, term: 1 }, /entry must be/],
    [{ server: 3, entyr: 1 }, /did you mean entry/],
    [{ server: 3, entry: 9 }, /no server has entry 9/],
  ];
  for (const [question, message] of errors) {
    expect(() => raft.why(question as Question)).toThrow(message);
    await expect(raft.stepInto(question as Question)).rejects.toThrow(message);
  }
  await expect(raft.stepInto({ server: 4 })).rejects.toThrow('none to repeat: S4 is a spare');
  expect(() => Reflect.apply(raft.diagnose, raft, [3])).toThrow('raft.why({ server: 3 })');
});

test('diagnose prints what blocks the cluster, and returns it as plain data', async () => {
  const { raft } = await played('servers 3; elect S1; write x = 1');
  expect(raft.diagnose()).toMatchObject({ isBlocked: false, findings: [{ kind: 'idle', leader: 1, blocks: false }] });
  raft.crash(3);
  expect(raft.diagnose()).toMatchObject({
    isBlocked: false,
    findings: [{ kind: 'idle' }, { kind: 'stopped', server: 3 }],
  });
  raft.crash(2);
  const diagnosis = raft.diagnose();
  expect(diagnosis).toMatchObject({
    isBlocked: true,
    findings: [{ kind: 'noQuorum', have: 1, need: 2, blocks: true }],
  });
  expect(JSON.parse(JSON.stringify(diagnosis))).toEqual(diagnosis);
  expect(info.mock.lastCall?.[1]).toBe(
    'The cluster is stuck until you act.\n- No majority: have 1, need 2, missing S2 (crashed), S3 (crashed).',
  );
});
