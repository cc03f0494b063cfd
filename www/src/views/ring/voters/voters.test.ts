// What is drawn about membership, against the engine.

import { expect, test } from 'vitest';
import { Random } from '../../../../../course/challenges/exercises/random.js';
import { testSample } from '../../../../testing/sample.js';
import { seedsUpTo, sized } from '../../../../testing/sized.js';
import type { Configuration } from '../../../analysis/cluster/configurations.js';
import { hasSeveralJointChanges } from '../../../analysis/cluster/joint-changes.js';
import { readMembership } from '../../../analysis/cluster/membership.js';
import { isSpare } from '../../../analysis/index.js';
import type { Run } from '../../../engine/run.js';
import { Cluster } from '../../../engine.js';
import { en } from '../../../i18n/en/index.js';
import { withNames } from '../../../i18n/named.js';
import { zh } from '../../../i18n/zh/index.js';
import { record } from '../../../scenario/recorded/record.js';
import { RecordedRun } from '../../../scenario/recorded/recorded-run.js';
import { RunWriter } from '../../../scenario/recorded/writer.js';
import { describeServer } from '../../../ui/describe-server.js';
import { THEME } from '../../../ui/graphics/mark-view.js';
import { measure } from '../../../ui/graphics/text.js';
import { describeWindow, type EntryDescription } from '../../shared/logs/labels.js';
import { type VoterRow, voterFacts } from './facts.js';
import { mostRows, rowsIn, voterGroups } from './room.js';
import { drawVoterTable } from './table.js';

const at = <T>(items: readonly T[], index: number) => items[index] as T;
const IDS = [1, 2, 3, 4, 5, 6];

async function randomRun(seed: number): Promise<Cluster> {
  const random = new Random(seed);
  const cluster = await Cluster.create({ servers: 3, spares: 3, seed });
  const some = () => IDS.filter(() => random.chance(0.6));
  for (let i = 0; i < 40; i++) {
    const server = random.pick(IDS);
    const { servers } = cluster.frame();
    const down = servers.find(({ status }) => status !== 0)?.id;
    const members = servers.filter(({ member }) => member !== 0).map(({ id }) => id);
    const group = some();
    const { status, lastApplied, lastIncludedIndex, lastIndex, voters } = at(servers, server - 1);
    const canCompact = status === 0 && voters > 0 && lastApplied === lastIndex && lastApplied > lastIncludedIndex;
    random.pick([
      () => cluster.changeMembership({ addLearner: server }),
      () => cluster.changeMembership({ addLearner: server }),
      () => cluster.changeMembership({ addVoter: server }),
      () => cluster.changeMembership(random.chance(0.5) ? { remove: server } : { demote: server }),
      () =>
        cluster.changeMembership({
          voters: [...new Set([members[0] ?? 1, ...members.filter((id) => group.includes(id))])],
        }),
      () => canCompact && cluster.act({ type: 'snapshot', server }),
      () => (down ? cluster.restart(down) : cluster.crash(server)),
      () =>
        cluster.frame().hasBadLink || group.length % IDS.length === 0
          ? cluster.heal()
          : cluster.act({ type: 'partition', groups: [group, IDS.filter((id) => !group.includes(id))] }),
    ])();
    cluster.advance(random.pick([0, 15, 60, 300]));
  }
  return cluster;
}

function drawn(run: Run) {
  const frame = run.frame();
  const membership = readMembership(run);
  const tableOf = (isAsked: boolean) => voterFacts(run, membership, voterGroups(frame, membership, isAsked));
  return {
    members: membership.servers,
    servers: membership.servers.map((status, i) => describeServer(at(frame.servers, i), status, en)),
    labels: IDS.map((id) => [...describeWindow(run, run.log(id), en)]),
    tables: [tableOf(false), tableOf(true)] as const,
  };
}

const namesOf = (text: string) => text.match(/\d+/g)?.map(Number) ?? [];

testSample(seedsUpTo(sized({ ci: 4, full: 15 })))(
  'with random changes of membership and seed %i, every label, word and count agrees with the engine',
  async (seed) => {
    using cluster = await randomRun(seed);
    const recorded = RecordedRun.parse(record(cluster, { allEvents: false, details: false }));
    const labels = new Map<string, EntryDescription>();
    let rows = 0;
    cluster.seek(0);
    for (let step = 0; step <= recorded.frame().header.headStep; step++) {
      if (step > 0) cluster.step();
      recorded.seek(step);
      const shown = drawn(cluster);
      expect(JSON.stringify(drawn(recorded), withoutEngineFields)).toBe(JSON.stringify(shown, withoutEngineFields));
      const views = IDS.map((id) => cluster.inspect(id));
      const frame = cluster.frame();

      for (const [i, id] of IDS.entries()) {
        for (const [index, description] of at(shown.labels, i)) {
          const window = cluster.log(id, index, 1);
          // Without a script, nothing foretells a second joint change. From then on, "C_old,new" would be ambiguous.
          const key = `${index} ${at(window.entries, 0).term} ${hasSeveralJointChanges(cluster)}`;
          if (!labels.has(key)) labels.set(key, description);
          expect(description).toEqual(labels.get(key));
          if (at(window.entries, 0).kind === 'configuration')
            expect(describeWindow(cluster, window, en).get(index)).toEqual(description);
        }
        if (isSpare(at(frame.servers, i))) continue;
        const { voters, votersOutgoing, learners } = at(views, i).configuration;
        const words = [at(shown.servers, i).role, ...at(shown.servers, i).notes].join(' ');
        // The members that a majority of some server's voters have in their own configurations.
        const lacksIt = (other: number) => {
          const own = at(views, other - 1).configuration;
          return ![...own.voters, ...own.votersOutgoing, ...own.learners].includes(id);
        };
        const isRemoved = /removed/.test(words);
        if (isRemoved || /not a member/.test(words))
          expect(IDS.some((other) => at(views, other - 1).configuration.voters.length > 0 && lacksIt(other))).toBe(
            true,
          );
        else if ([...voters, ...votersOutgoing].includes(id)) expect(words).not.toMatch(/earner|member/);
        else if (learners.includes(id)) expect(words).toMatch(/earner/);
        // A leader that has committed its whole log knows who is removed.
        const settled = views.find(
          ({ role, status, commitIndex, currentTerm }, position) =>
            role === 'leader' &&
            status === 'up' &&
            commitIndex === at(frame.servers, position).lastIndex &&
            frame.servers.every(({ lastTerm }) => lastTerm <= currentTerm),
        );
        const entries = settled ? cluster.log(settled.id).entries : [];
        const wasMember =
          id <= 3 || entries.some(({ kind, text }) => kind === 'configuration' && namesOf(text).includes(id));
        if (settled && !lacksIt(settled.id)) expect(isRemoved).toBe(false);
        if (settled && lacksIt(settled.id) && wasMember && !learners.includes(id)) expect(isRemoved).toBe(true);
      }

      for (const row of shown.tables.flatMap(({ groups }) => groups.flat())) {
        const owner = at(views, at(row.owners, 0) - 1);
        const voters = row.of === 'old' ? owner.configuration.votersOutgoing : owner.configuration.voters;
        const reaches = (id: number) =>
          at(views, id - 1).status === 'up' &&
          at(views, id - 1).currentTerm <= owner.currentTerm &&
          !frame.cut(owner.id, id) &&
          !frame.cut(id, owner.id);
        const hasVoted = (id: number) => at(frame.servers, owner.id - 1).votesGranted & (1 << (id - 1));
        const counted = owner.role === 'follower' ? [] : voters.filter(owner.role === 'leader' ? reaches : hasVoted);
        expect(row).toMatchObject({ voters, counted, needed: Math.floor(voters.length / 2) + 1 });
      }
      const [usual, asked] = shown.tables;
      const active = views.filter(({ role, status }) => role !== 'follower' && status === 'up');
      const sets = new Set(
        active.map(({ configuration }) => `${configuration.voters} ${configuration.votersOutgoing}`),
      );
      if (sets.size > 1 || active.some(({ configuration }) => configuration.joint))
        expect(usual.groups).toHaveLength(sets.size);
      expect(asked.heading.kind).not.toBe('disjoint');
      // A candidate with enough votes in every row would have won.
      for (const group of asked.groups.filter(([row]) => row?.counts === 'votes'))
        expect(group.every(({ counted, needed }) => counted.length >= needed)).toBe(false);
      rows = Math.max(rows, rowsIn(voterGroups(frame, readMembership(cluster), false)));
    }
    expect(Math.min(mostRows(recorded, null, false), 4)).toBe(Math.min(rows, 4));
    expect([...labels.values()].filter(({ spoken }) => spoken.includes('voters')).length).toBeGreaterThan(1);
  },
);

/** The engine's view of a configuration has further fields, in another order. */
const withoutEngineFields = (key: string, value: Configuration) =>
  key === 'configuration' ? [value.voters, value.votersOutgoing, value.learners] : value;

test('a recorded run that gives only `member` and `joint` is drawn by them', () => {
  const writer = new RunWriter({ id: 'own', title: { en: 'Own' }, cluster: { servers: 4 } });
  const servers = [{ role: 'leader' as const, member: 3 }, { member: 2 }, { member: 1 }, { member: 4 }];
  writer.add({ timeMs: 0, state: { joint: true, servers } });
  const run = RecordedRun.parse(writer.text({}));
  const membership = readMembership(run);
  expect(membership.servers.map(({ member }) => member)).toEqual(['both', 'old', 'new', 'learner']);
  const { groups } = voterFacts(run, membership, voterGroups(run.frame(), membership, false));
  expect(groups.flat().map(({ voters }) => voters)).toEqual([
    [1, 2],
    [1, 3],
  ]);
});

test.each([
  ['ids', [], en],
  ['long names', Array.from({ length: 9 }, (_, i) => `eu-central-availability${i}`), en],
  ['Chinese names', [...'一二三四五六七八九'].map((digit) => `北京数据中心第${digit}号节点`), zh],
])('with %s, nine servers and three configurations, no text of the table overlaps another', (_, names, strings) => {
  const t = withNames(strings, () => ({ names }));
  const all = [1, 2, 3, 4, 5, 6, 7, 8, 9];
  const row = (owner: number, counts: VoterRow['counts'], of: VoterRow['of'], voters: number[]) => ({
    owners: [owner],
    counts,
    of,
    voters,
    counted: voters.slice(1),
    needed: 3,
  });
  const groups = [
    [row(1, 'reach', 'old', all.slice(0, 5)), row(1, 'reach', 'new', all.slice(4))],
    [row(2, 'votes', 'all', all.slice(0, 5))],
    [row(9, 'votes', 'all', all.slice(4))],
    [row(8, 'votes', 'all', all)],
  ];
  for (const room of [294, 330, 440]) {
    const facts = { heading: { kind: 'joint' as const, server: 1 }, groups, needsMajority: true };
    const { marks, width, alternative } = drawVoterTable(facts, room, { t, palette: THEME, measure, servers: 9 });
    const boxes = marks.flatMap((mark) => {
      if (mark.kind !== 'text') return [];
      const size = measure(mark.text, mark.size, mark.weight === '600');
      const left = mark.x - size * { start: 0, middle: 0.5, end: 1 }[mark.anchor];
      return { ...mark, left, right: left + size };
    });
    expect(width).toBeLessThanOrEqual(room);
    expect(boxes.filter(({ left, right, size }) => left < 0 || right > width || size < 11)).toEqual([]);
    expect(
      boxes.filter((a) => boxes.some((b) => a !== b && a.y === b.y && a.left < b.right && b.left < a.right)),
    ).toEqual([]);
    expect(at(boxes, 0).text).toMatch(/1 configuration|另有 1 个配置/);
    expect(alternative).toContain(t.serverName(8));
  }
});

test.for([
  ['reach', /reachable/, en],
  ['reach', /可达/, zh],
  ['votes', /\bvotes\b/, en],
  ['votes', /得票/, zh],
] as const)('at every width, a count of %s says %s', ([counts, word, t]) => {
  const row = (of: VoterRow['of'], voters: number[]) => ({
    owners: [1],
    counts,
    of,
    voters,
    counted: voters,
    needed: 3,
  });
  const groups = [[row('old', [1, 2, 3, 4, 5]), row('new', [1, 2, 3, 6, 7])]];
  const facts = { heading: { kind: 'joint' as const, server: 1 }, groups, needsMajority: true };
  for (let room = 160; room <= 600; room += 5) {
    const { marks } = drawVoterTable(facts, room, { t, palette: THEME, measure, servers: 7 });
    expect(marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : [])).join(' '), `${room} px`).toMatch(word);
  }
});

test('a line separates the heading from the label of the counts', () => {
  const voters = [1, 2, 3, 6, 7, 8];
  const groups = [[{ owners: [6], counts: 'reach' as const, of: 'all' as const, voters, counted: voters, needed: 4 }]];
  const facts = { heading: { kind: 'plain' as const, server: 6 }, groups, needsMajority: true };
  const { marks } = drawVoterTable(facts, 310, { t: en, palette: THEME, measure, servers: 8 });
  expect(marks.slice(1, 4)).toMatchObject([
    { text: 'S6 needs a majority of the voters' },
    { kind: 'path', d: expect.stringMatching(/^M[\d.]+ 1V\d+$/) },
    { text: 'reachable' },
  ]);
});

test('a leader reaches nobody over links that lose every message', async () => {
  using cluster = await Cluster.create({ servers: 3, spares: 3, seed: 1 });
  cluster.advance(1_000);
  const counted = () => drawn(cluster).tables[1].groups[0]?.[0]?.counted;
  expect(counted()).toHaveLength(3);
  cluster.act({ type: 'setLoss', permille: 1000 });
  expect(counted()).toHaveLength(1);
});
