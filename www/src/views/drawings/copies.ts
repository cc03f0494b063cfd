// The drawing that compares the copies of an entry with the number that a commit needs (§5.3, §5.4.2, §6).

import { html, nothing } from 'lit';
import { lastReset } from '../../analysis/cluster/disks.js';
import { countVoters, isRuleOn, quorumSize } from '../../analysis/cluster/majority.js';
import { readMembership } from '../../analysis/cluster/membership.js';
import { newestServer } from '../../analysis/cluster/newest.js';
import { latestEvents } from '../../analysis/events/latest-events.js';
import {
  appearance,
  type FrameServer,
  type LogEntryView,
  leaderOf,
  ROLE_NAMES,
  type RuleName,
  type ServerView,
  termTint,
} from '../../analysis/index.js';
import { entryHistory, entryIn } from '../../analysis/logs/entry-history.js';
import { type Holding, holding } from '../../analysis/logs/holding.js';
import { isUntrusted, lostCommits } from '../../analysis/logs/lost-commits.js';
import { can, type Run } from '../../engine/run.js';
import { configurationNameAt, namingOf } from '../../scenario/presentation/configuration-names.js';
import styles from './copies.css?inline';
import type { DrawingKind, Pointer, ViewContext } from './drawing.js';
import { entryAt, type Tone, verdict } from './parts.js';
import { termAt } from './term-at.js';

/** The voters of one configuration, by whether they have the entry. */
export interface Count {
  of: 'all' | 'old' | 'new';
  stored: number[];
  /** The voters that have the entry in memory, but not yet on disk. */
  unsynced: number[];
  missing: number[];
  needed: number;
}

export interface CopiesFacts {
  /** The server whose entry and configuration these are. */
  server: number;
  /** The term in which it leads, if it does. */
  leads: number | null;
  index: number;
  term: number;
  /** Absent if only a snapshot has the entry. */
  entry?: Pick<LogEntryView, 'kind' | 'text'>;
  /** The author's name for the entry, if it is a configuration. */
  configurationName?: string;
  counts: Count[];
  /** `committed`: by any server of its cluster. `untrusted`: see `lostCommits`. In the last three cases there are enough copies. */
  verdict: 'committed' | 'untrusted' | 'tooFew' | 'earlierTerm' | 'unacknowledged' | 'notLeader';
  /** Set if the entry is committed, and `server` runs but does not know that. A leader of a later term may have done it. */
  unaware: { newerLeader: number | null } | null;
  /** Set if `server` no longer has the entry. `replacedBy` is the term of the entry that it has at that index. */
  gone: { replacedBy: number | null } | null;
  /** The voters whose copy is in a snapshot. Empty if `server` knows of the commit, which then needs no explaining. */
  inSnapshots: number[];
  /** Why a commit is unsafe. `unknown`: a rule that protects it is off or a property is violated, so the commit guarantees nothing. */
  risk: 'earlierTerm' | 'minority' | 'unknown' | null;
}

const STATES = { no: 'missing', inMemory: 'unsynced', onDisk: 'stored' } as const satisfies Record<Holding, string>;
/** How many changes of the configuration are looked back over. */
const CHANGES = 8;
/** Without any of these, a committed entry can be lost. */
const COMMIT_RULES: readonly RuleName[] = [
  ...(['persistVote', 'persistTerm', 'persistLog', 'majority', 'stepDownOnHigherTerm', 'electionRestriction'] as const),
  ...([
    'consistencyCheck',
    'truncateOnConflict',
    'commitCurrentTermOnly',
    'jointConsensus',
    'noOpBeforeConfig',
  ] as const),
];

const isLeader = (server: FrameServer): boolean =>
  ROLE_NAMES[server.role] === 'leader' && appearance(server) !== 'crashed';

/** The entry `index` of `server`. By default that is the latest leader, or else the most up-to-date log, and its last entry. */
export function copiesFacts(run: Run, at: Pointer): CopiesFacts | null {
  if (!can(run, 'raft')) return null;
  const { servers, header } = run.frame();
  const owner = at.server === null ? (leaderOf(run.frame()) ?? newestServer(servers)) : servers[at.server - 1];
  const index = at.index ?? owner?.lastIndex ?? 0;
  if (!owner || index < Math.max(1, owner.lastIncludedIndex)) return null;
  const current = entryIn(run, owner.id, index);
  const entry = entryAtEvent(run, at.event, index) ?? current;
  const currentTerm = termAt(run, owner.id, index);
  const term = entry?.term ?? currentTerm;
  if (!term) return null;
  // Of the last entry in a snapshot, only the term is known.
  const wanted = entry ?? { index, term };
  const gone = holding(run, owner.id, wanted) === 'no' ? { replacedBy: currentTerm ?? null } : null;
  const history = entryHistory(run);
  const isAfterLoss = isUntrusted(lostCommits(run), owner.id, index);
  const isKnown = !gone && !isAfterLoss && index <= Math.max(owner.commitIndex, owner.lastIncludedIndex);
  const isCommitted = isKnown || (entry !== undefined && history.isCommitted(owner.id, entry));
  const commit = !isKnown && entry ? history.commitOf(owner.id, entry) : undefined;

  const isOff = (rule: RuleName) => !isRuleOn(run, rule);
  // A snapshot usually holds the committed entry of an index. A recorded run need not have the events that say which that is.
  const isPresumed =
    isCommitted || (history.commits.length === 0 && servers.every((other) => other.term <= owner.lastTerm));
  const others = entry?.kind === 'noop' ? inOtherCluster(run, owner.id, index) : [];
  const states = servers.map(({ id }) => STATES[others.includes(id) ? 'no' : holding(run, id, wanted, { isPresumed })]);
  const stateOf = (id: number) => states[id - 1] ?? 'missing';
  const committer = commit?.server ? run.at(Math.max(0, commit.step - 1)).inspect(commit.server) : undefined;
  const configuration = committer?.configuration ?? configurationFor(run, owner.id, index);
  const isStored = (id: number) => stateOf(id) === 'stored';
  const counts = countVoters(configuration, isStored, !isOff('majority')).map(({ of, voters, need }) => {
    const found: Count = { of, stored: [], unsynced: [], missing: [], needed: need };
    for (const id of voters) found[stateOf(id)].push(id);
    return found;
  });
  const leads = isLeader(owner) ? owner.term : null;
  const verdictOf = (): CopiesFacts['verdict'] => {
    if (isAfterLoss) return 'untrusted';
    if (isCommitted) return 'committed';
    if (!counts.every(isReached)) return 'tooFew';
    if (leads === null) return 'notLeader';
    return term < leads && !isOff('commitCurrentTermOnly') ? 'earlierTerm' : 'unacknowledged';
  };
  const riskOf = (): CopiesFacts['risk'] => {
    if (!isCommitted || (header.violations === 0 && !COMMIT_RULES.some(isOff))) return null;
    if (!isKnown) return 'unknown';
    if (isOff('majority') && counts.some(isMinority)) return 'minority';
    const isEarlier = leads !== null && (termAt(run, owner.id, owner.commitIndex) ?? leads) < leads;
    const isLacked = counts.some(({ missing }) => missing.length > 0);
    // Checks the violations to see whether a leader made the commit itself: a new one may have learned of it from its predecessor.
    const hasCommitted = () => run.violations().some(({ invariant }) => invariant === 'I7');
    return isEarlier && isLacked && hasCommitted() ? 'earlierTerm' : 'unknown';
  };
  const isUnaware = isCommitted && !isKnown && appearance(owner) !== 'crashed';
  const newerLeader = committer && committer.currentTerm > owner.term ? committer.id : null;
  const holders = isKnown ? [] : servers.filter(({ id }) => counts.some(({ stored }) => stored.includes(id)));
  const isConfiguration = entry?.kind === 'configuration' && !gone;
  const configurationName = isConfiguration && configurationNameAt(run, owner.id, index, namingOf(run));
  return {
    server: owner.id,
    leads,
    index,
    term,
    ...(entry && { entry: { kind: entry.kind, text: entry.text } }),
    ...(configurationName && { configurationName }),
    counts,
    verdict: verdictOf(),
    unaware: isUnaware ? { newerLeader } : null,
    gone,
    inSnapshots: holders.filter(({ lastIncludedIndex }) => index <= lastIncludedIndex).map(({ id }) => id),
    risk: riskOf(),
  };
}

/** The entry that an event's server had at the time. Another may have replaced it since. */
function entryAtEvent(run: Run, id: number | undefined, index: number): LogEntryView | undefined {
  const [event] = id === undefined ? [] : run.events({ since: id, limit: 1 });
  return event?.server && event.id === id ? entryHistory(run).entryAt(event.step, event.server, index) : undefined;
}

/** The servers whose entry at `index` comes from another cluster than that of `server`. Its no-op may look the same. */
function inOtherCluster(run: Run, server: number, index: number): number[] {
  const force = lastReset(run, { kind: 'forced' });
  if (force?.kind !== 'forced' || index <= force.data.index) return [];
  const peers = readMembership(run).servers[server - 1]?.peers;
  const { servers } = run.frame();
  const followed = [server, servers[server - 1]?.leader || server];
  return servers.flatMap(({ id, leader }) => (!peers || peers.includes(id) || followed.includes(leader) ? [] : id));
}

const isReached = ({ stored, needed }: Count): boolean => stored.length >= needed;

const isMinority = ({ stored, unsynced, missing }: Count): boolean =>
  stored.length + unsynced.length < quorumSize(stored.length + unsynced.length + missing.length);

/** The configuration that counts the copies: the current one, unless the entry was committed before that was appended. */
function configurationFor(run: Run, server: number, index: number): ServerView['configuration'] {
  let { configuration } = run.inspect(server);
  for (const change of latestEvents(run, { server, kinds: ['configurationChanged'], limit: CHANGES })) {
    if (change.kind !== 'configurationChanged' || change.data.index <= index || change.step === 0) break;
    if (run.at(change.step).inspect(server).commitIndex < index) break;
    ({ configuration } = run.at(change.step - 1).inspect(server));
  }
  return configuration;
}

const en = {
  title: (index: number) => `Copies of entry ${index}`,
  owner: (name: string, leads: number | null) => (leads ? `on ${name}, leader of term ${leads}` : `on ${name}`),
  formerOwner: (name: string) => `formerly on ${name}`,
  entry: (term: number, owner: string) => `The entry of term ${term} ${owner}.`,
  remark: (index: number, term: number, counts: string[], outcome: string) =>
    `Entry ${index} of term ${term} has ${counts.join(' and ')}. ${outcome}`,
  among: (of: Count['of'], names: string[], needed: number) =>
    `${names.length} ${names.length === 1 ? 'copy' : 'copies'}${of === 'all' ? '' : ` among the ${of} voters`} (${names.length > 0 ? `${names.join(', ')}; ` : ''}${needed} needed)`,
  configuration: 'configuration',
  of: { all: '', old: 'old', new: 'new' },
  count: (have: number, needed: number) => `${have} ${have === 1 ? 'copy' : 'copies'}, ${needed} needed`,
  shortCount: (have: number, needed: number) => `has\u00a0${have}, needs\u00a0${needed}`,
  holders: (of: Count['of'], count: string, names: string[]) =>
    `${of === 'all' ? '' : `In the ${of} configuration: `}${count}${names.length > 0 ? ` (${names.join(', ')})` : ''}.`,
  unsynced: (names: string[]) => `Not yet on disk: ${names.join(', ')}`,
  inSnapshots: (names: string[]) => `In a snapshot: ${names.join(', ')}`,
  committed: () => 'Committed',
  untrusted: (name: string) => `${name} lost a committed entry`,
  unaware: (name: string) => `Committed; ${name} does not know yet`,
  byNewerLeader: (leader: string) => `Committed by a newer leader, ${leader}`,
  overwritten: (term: number) => `Overwritten by an entry of term ${term}`,
  removed: (name: string) => `No longer in the log of ${name}`,
  committedButGone: (name: string) => `Committed, but ${name} no longer has it`,
  unsafe: { earlierTerm: 'Unsafe commit: from an earlier term', minority: 'Unsafe commit: no majority' },
  tooFew: () => 'Too few copies',
  tooFewJoint: 'Both majorities are needed',
  earlierTerm: () => 'Not committed: from an earlier term',
  unacknowledged: (name: string) => `Enough copies; ${name} awaits the replies`,
  notLeader: (name: string) => `Enough copies; not known to ${name} as committed`,
};

const zh: typeof en = {
  title: (index) => `条目 ${index} 的副本数`,
  owner: (name, leads) => (leads ? `在任期 ${leads} 的 Leader ${name} 上` : `在 ${name} 上`),
  formerOwner: (name) => `曾在 ${name} 上`,
  entry: (term, owner) => `该条目属于任期 ${term}，${owner}。`,
  remark: (index, term, counts, outcome) => `任期 ${term} 的条目 ${index} ${counts.join('，')}。${outcome}`,
  among: (of, names, needed) =>
    `${{ all: '', old: '在旧配置中', new: '在新配置中' }[of]}有 ${names.length} 份（${names.length > 0 ? `${names.join('、')}；` : ''}需要 ${needed} 份）`,
  configuration: '成员配置',
  of: { all: '', old: '旧', new: '新' },
  count: (have, needed) => `已有 ${have} 份，需要 ${needed} 份`,
  shortCount: (have, needed) => `有\u00a0${have}\u00a0份，需\u00a0${needed}\u00a0份`,
  holders: (of, count, names) =>
    `${{ all: '', old: '旧配置：', new: '新配置：' }[of]}${count}${names.length > 0 ? `（${names.join('、')}）` : ''}。`,
  unsynced: (names) => `尚未落盘：${names.join('、')}`,
  inSnapshots: (names) => `在快照中：${names.join('、')}`,
  committed: () => '已提交',
  untrusted: (name) => `${name} 丢失了已提交条目`,
  unaware: (name) => `已提交，但 ${name} 还不知道`,
  byNewerLeader: (leader) => `已由新 Leader ${leader} 提交`,
  overwritten: (term) => `已被任期 ${term} 的条目覆盖`,
  removed: (name) => `已不在 ${name} 的日志中`,
  committedButGone: (name) => `已提交，但 ${name} 上的副本已丢失`,
  unsafe: { earlierTerm: '不安全的提交：条目属于之前的任期', minority: '不安全的提交：未达到多数派' },
  tooFew: () => '副本不够',
  tooFewJoint: '新旧配置都要达到多数派',
  earlierTerm: () => '暂不提交：条目属于之前的任期',
  unacknowledged: (name) => `副本够了，${name} 还在等响应`,
  notLeader: (name) => `副本够了，但 ${name} 不知道是否已提交`,
};

const TONES: Record<CopiesFacts['verdict'], Tone> = {
  committed: 'ok',
  untrusted: 'bad',
  tooFew: 'warn',
  earlierTerm: 'warn',
  unacknowledged: 'plain',
  notLeader: 'plain',
};

function outcomeOf(facts: CopiesFacts, w: typeof en, nameOf: (id: number) => string): [string, Tone] {
  const { verdict, risk, counts, gone, unaware } = facts;
  const name = nameOf(facts.server);
  if (gone && verdict === 'committed') return [w.committedButGone(name), 'warn'];
  if (gone) return [gone.replacedBy ? w.overwritten(gone.replacedBy) : w.removed(name), 'warn'];
  if (unaware)
    return [
      unaware.newerLeader ? w.byNewerLeader(nameOf(unaware.newerLeader)) : w.unaware(name),
      risk ? 'plain' : 'ok',
    ];
  if (risk) return risk === 'unknown' ? [w.committed(), 'plain'] : [w.unsafe[risk], 'bad'];
  return [counts.length > 1 && verdict === 'tooFew' ? w.tooFewJoint : w[verdict](name), TONES[verdict]];
}

/** The words of the drawing, which a poster has too. */
export function copiesText(facts: CopiesFacts, { t, language }: ViewContext) {
  const w = { en, zh }[language];
  const name = t.serverName(facts.server);
  const [outcome, tone] = outcomeOf(facts, w, t.serverName);
  const compacted = facts.inSnapshots.map((id) => t.serverName(id));
  const unsynced = [...new Set(facts.counts.flatMap((count) => count.unsynced))].map((id) => t.serverName(id));
  const totalOf = (count: Count): string =>
    count.of === 'all'
      ? w.count(count.stored.length, count.needed)
      : `${w.shortCount(count.stored.length, count.needed)}\u00a0${isReached(count) ? '✓' : '✗'}`;
  return {
    w,
    totalOf,
    owner: facts.gone ? w.formerOwner(name) : w.owner(name, facts.leads),
    outcome,
    tone,
    note: unsynced.length > 0 ? w.unsynced(unsynced) : compacted.length > 0 ? w.inSnapshots(compacted) : '',
  };
}

export const drawing: DrawingKind<CopiesFacts> = {
  facts: copiesFacts,
  pointer(run, focus) {
    if (focus.kind === 'entry') return { server: focus.server, index: focus.index };
    if (focus.kind === 'event') {
      const { id: event, kind, data, server } = focus.event;
      if (kind === 'commitAdvanced') return { server, index: data.to, event };
      if (kind === 'commitBlocked') return { server, index: data.reason.index, event };
      return kind === 'entriesAppended' ? { server, index: data.last, event } : null;
    }
    if (focus.kind === 'message') {
      const message = run.messages({ payloads: false }).find(({ id }) => id === focus.id);
      if (!message) return null;
      const { kind, from, to, index, entries, success } = message.data;
      const event = message.sentEvent;
      if (kind === 'AppendEntries' && entries > 0) return { server: from, index: index + entries, event };
      return kind === 'AppendEntriesReply' && success ? { server: to, index, event } : null;
    }
    const server = focus.kind === 'server' ? run.frame().servers[focus.id - 1] : undefined;
    if (!server || !isLeader(server)) return null;
    return { server: server.id, index: Math.min(server.commitIndex + 1, server.lastIndex) };
  },
  view(facts, context) {
    const { t } = context;
    const { w, owner, outcome, tone, note, totalOf } = copiesText(facts, context);
    const { index, term, entry, counts, configurationName = w.configuration } = facts;
    const command = entry && { noop: t.logs.noop, command: entry.text, configuration: configurationName }[entry.kind];
    const names = (ids: number[]) => ids.map((id) => t.serverName(id));
    const isJoint = counts.length > 1;
    const row = (count: Count) => {
      const { of, needed } = count;
      const copies = (['stored', 'unsynced', 'missing'] as const).flatMap((state) =>
        names(count[state]).map((holder) => html`<span class="copy ${state}">${holder}</span>`),
      );
      const slots = html`<div class="line slots ${termTint(term)}">${copies.toSpliced(needed, 0, html`<span class="needed"></span>`)}</div>`;
      if (!isJoint) return html`<div class="line counted">${slots}<b class="count">${totalOf(count)}</b></div>`;
      return html`<div class="line"><b>${w.of[of]}</b>${slots}<span class="count">${totalOf(count)}</span></div>`;
    };
    const holders = counts.map(({ of, stored, needed }) =>
      w.holders(of, w.count(stored.length, needed), names(stored)),
    );
    const among = counts.map(({ of, stored, needed }) => w.among(of, names(stored), needed));
    return {
      title: w.title(index),
      remark: w.remark(index, term, among, outcome),
      text: [w.entry(term, owner), ...holders, outcome, note].join(' ').trim(),
      body: html`
        <div class="line ${context.namesEntries ? 'entry-line' : 'ornament'}">${entryAt(context, term, index, command)}<span class="note">${owner}</span></div>
        <div class="stack">${counts.map(row)}${note ? html`<span class="note">${note}</span>` : nothing}</div>
        ${verdict(outcome, tone)}`,
    };
  },
  styles,
};
