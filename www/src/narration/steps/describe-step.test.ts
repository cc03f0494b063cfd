import { expect, onTestFinished, test } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { openCluster } from '../../../testing/open-cluster.js';
import { testSample } from '../../../testing/sample.js';
import { eventsOfStep, isVisibleStep } from '../../analysis/events/step-events.js';
import { leaderOf } from '../../analysis/index.js';
import { RULE_NAMES } from '../../engine/catalog/names.js';
import type { EventData } from '../../engine/catalog/types.js';
import { type Action, Cluster, type EventView, STATUS } from '../../engine.js';
import { en } from '../../i18n/en/index.js';
import { withNames } from '../../i18n/named.js';
import { zh } from '../../i18n/zh/index.js';
import { displayOf } from '../../scenario/presentation/display.js';
import { describeStep } from './describe-step.js';

async function sentencesOf(text: string, names?: string[]): Promise<string> {
  const cluster = await openCluster({ text });
  onTestFinished(() => cluster.dispose());
  cluster.runScript();
  const t = withNames(en, () => ({ ...displayOf(cluster), ...(names && { names }) }));
  return Array.from({ length: cluster.frame().header.step }, (_, i) => describeStep(cluster, i + 1, t)).join('\n');
}

test('an election and a write can be followed from the sentences', async () => {
  const all = await sentencesOf('servers 5\nelect S1\nwrite x = 1');
  expect(all).toContain('S2 votes for S1 in term 1: S1’s log is at least as up to date.');
  expect(all).toContain('S1 has enough votes and leads term 1. It appends a no-op as entry 1.');
  expect(all).toContain('S1 commits entry 2 and answers the client: it knows of copies on 3 of 5 voters.');
});

test('a rule that is off is not given as a reason', async () => {
  expect(await sentencesOf('rule election-restriction off\nelect S1')).toMatch(/votes for S1 in term 1\./);
});

test('servers have their names, and values stay as written unless they are long', async () => {
  const all = await sentencesOf(`servers 3\nelect S1\nwrite x = S2\nwrite y = ${'a'.repeat(40)}\nread y`, [
    'oslo',
    'rome',
    'bern',
  ]);
  expect(all).toContain('oslo appends x=S2 as entry 2');
  expect(all).toContain('gets y = aaaaaa…aaaaaa');
  expect(all).not.toMatch(/S[13]|a{15}|Oslo/);
});

function randomAction(cluster: Cluster, random: Random): Action {
  const frame = cluster.frame();
  const server = random.between(1, 5);
  const leader = leaderOf(frame);
  const down = frame.servers.find(({ status }) => status === STATUS.crashed);
  const others = [1, 2, 3, 4, 5, 6].filter((id) => id !== server);
  const write: Action = { type: 'clientWrite', client: `c${frame.header.step}`, key: 'x', value: 'v' };
  return random.pick<Action>([
    write,
    write,
    { type: 'clientRead', client: `c${frame.header.step}`, key: 'x' },
    down ? { type: 'restart', server: down.id } : { type: 'crash', server },
    frame.hasBadLink ? { type: 'heal' } : { type: 'partition', groups: [[server], others] },
    leader && leader.lastApplied > leader.lastIncludedIndex ? { type: 'snapshot', server: leader.id } : write,
    { type: 'changeMembership', addLearner: server },
    { type: 'changeMembership', voters: others.slice(0, random.between(3, 4)) },
    { type: 'setDiskLatency', server, ms: 5 },
  ]);
}

/** A pattern whose first group is a server, the event that this server must have had, and the other groups from its data. */
const claim = <K extends keyof EventData>(pattern: RegExp, kind: K, values: (data: EventData[K]) => unknown[]) => ({
  pattern,
  numbersIn: (events: EventView[]) =>
    events.filter((one) => one.kind === kind).map(({ server, data }) => [server, ...values(data as EventData[K])]),
});

const CLAIMS = [
  claim(/^S(\d) .*leads term (\d+)/, 'becomeLeader', ({ term }) => [term]),
  claim(/^S(\d) .*starts term (\d+)/, 'becomeCandidate', ({ term }) => [term]),
  claim(/^S(\d) .*votes? for S(\d) in term (\d+)/, 'voteGranted', ({ candidate, term }) => [candidate, term]),
  claim(/^S(\d) .*refuses S(\d)’s \S*vote request/, 'voteDenied', ({ candidate }) => [candidate]),
  claim(/^S(\d) .*appends .*?entr\w+ (?:\d+–)?(\d+)/, 'entriesAppended', ({ last }) => [last]),
  claim(/^S(\d) commits entr\w+ (?:\d+–)?(\d+)/, 'commitAdvanced', ({ to }) => [to]),
  claim(/^S(\d) .*that entry (\d+) is committed/, 'commitAdvanced', ({ to }) => [to]),
  claim(/^S(\d) .*its log from entry (\d+)/, 'entriesTruncated', ({ first }) => [first]),
  claim(/^S(\d) .*rejects S(\d).* entry (\d+)/, 'appendRejected', (data) => [data.leader, data.prevLogIndex]),
  claim(/^S(\d) hears that S(\d) has .*entry (\d+)/, 'delivered', ({ from, index }) => [from, index]),
  claim(/^S(\d) .*installs .*\D(\d+)\.$/, 'snapshotInstalled', ({ index }) => [index]),
  claim(/^S(\d) crashes/, 'crashed', () => []),
];

/** Checks a sentence against the events of its step, and returns the patterns that it matches. */
function checkClaims(sentence: string, events: EventView[]): RegExp[] {
  return CLAIMS.flatMap(({ pattern, numbersIn }) => {
    const said = pattern.exec(sentence)?.slice(1).map(Number);
    if (said) expect(numbersIn(events), sentence).toContainEqual(said);
    return said ? [pattern] : [];
  });
}

test('every claim matches a sentence, so that a new wording cannot switch its check off', async () => {
  const unmatched = new Set(CLAIMS.map(({ pattern }) => pattern));
  const text = 'servers 3\nelect S1\ncrash S3\nwrite x = 1\nwrite x = 2\nsnapshot S1\nrestart S3\nwait 1s';
  for (const source of [{ scenario: 'figure-7' }, { scenario: 'figure-8' }, { text }]) {
    using cluster = await openCluster(source);
    cluster.runScript();
    const last = cluster.frame().header.step;
    for (let step = 1; step <= last; step++)
      for (const pattern of checkClaims(describeStep(cluster, step, en), eventsOfStep(cluster, step)))
        unmatched.delete(pattern);
  }
  expect([...unmatched]).toEqual([]);
});

/** For each server, the votes of its campaign and the indexes acknowledged to it as leader, from the events alone. */
class Support {
  readonly #known = new Map<number | null, Map<number, number>>();

  note(events: EventView[]): void {
    if (events.some(({ kind }) => kind === 'messageIgnored')) return;
    for (const { kind, data, server } of events) {
      if (/^become(PreCandidate|Candidate|Leader)$/.test(kind)) this.#known.set(server, new Map());
      const known = this.#known.get(server);
      if (kind === 'voteCounted' && data.granted) known?.set(data.voter, 1);
      if (kind === 'delivered' && data.success && /^(Append|Install)/.test(data.kind))
        known?.set(data.from, Math.max(data.index, known.get(data.from) ?? 0));
    }
  }

  /** The votes, or with `index` the copies, as `2 of 3` for each set of voters. */
  counts(cluster: Cluster, server: number, index?: number): string[] {
    const { configuration, durable } = cluster.inspect(server);
    const known = new Map(this.#known.get(server));
    if (index) known.set(server, durable.lastIndex);
    return [configuration.votersOutgoing, configuration.voters]
      .filter((set) => set.length > 0)
      .map((set) => `${set.filter((id) => (known.get(id) ?? 0) >= (index ?? 1)).length} of ${set.length}`);
  }
}

const numbersOf = (sentence: string) => new Set(sentence.match(/\d+/g));

testSample([null, ...RULE_NAMES].map((rule, seed) => ({ rule, seed })))(
  'every sentence of a random run agrees with its events (seed $seed, without $rule)',
  async ({ rule, seed }) => {
    const cluster = await Cluster.create({ servers: 4, spares: 2, seed, rules: rule ? { [rule]: false } : {} });
    onTestFinished(() => cluster.dispose());
    const [random, support] = [new Random(seed), new Support()];
    let checked = 0;
    for (let step = 1; step <= 500; step++) {
      const since = cluster.frame().header.events;
      if (step > 40 && random.chance(0.08)) cluster.act(randomAction(cluster, random));
      else cluster.step();
      const events = cluster.events({ since, limit: 1_000 });
      support.note(events);
      const sentence = describeStep(cluster, step, en);
      expect(sentence).not.toMatch(/undefined|null|NaN|S0|^\.?$/);
      if (isVisibleStep(cluster, step)) expect(sentence).not.toContain('Nothing changes');
      else expect(events.filter(({ kind }) => !kind.startsWith('electionTimeout'))).toEqual([]);
      expect(numbersOf(describeStep(cluster, step, zh)), sentence).toEqual(numbersOf(sentence));
      checkClaims(sentence, events);
      const counts = sentence.match(/\d of \d(?= (voters|old|new))/g);
      if (!counts) continue;
      const index = Number(/entr\w+ (?:\d+–)?(\d+)/.exec(sentence)?.[1]) || undefined;
      expect(counts, sentence).toEqual(support.counts(cluster, Number(sentence[1]), index));
      const isMajority = counts.every((count) => 2 * Number(count[0]) > Number(count.at(-1)));
      if (rule !== 'majority') expect(isMajority, sentence).toBe(/^S\d commits/.test(sentence));
      checked++;
    }
    // Without random timeouts, there may never be a leader.
    if (rule !== 'randomisedTimeout') expect(checked).toBeGreaterThan(0);
  },
);
