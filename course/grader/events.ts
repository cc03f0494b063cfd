// Derives the events of a step, and their causes. The learner emits none: they follow from the state before and after a call.

import type { EventData, MessageData } from '../../www/src/engine/catalog/types.js';
import type { GivenEvent } from '../../www/src/scenario/recorded/format.js';
import { firstAdded, firstRemoved, holds, isFromLeader, termAt } from './simulation/log.js';
import type { Link } from './simulation/network.js';
import { isCount, ownFields } from './simulation/validate.js';
import type { Step, World } from './simulation/world.js';
import type { Action, Call, Failure, Message, Packet } from './types.js';

type Kind = keyof EventData;
type Extra = Pick<GivenEvent, 'message' | 'term' | 'index' | 'marker' | 'level'>;

/** What the events of a reply to AppendEntries or InstallSnapshot have besides its summary. */
export interface OwnFields {
  /** The fields that the node sent besides `type` and `term`, as text. */
  fields: string;
  /** The reply has no `matchIndex`, so the summary's index is that of its request. */
  isDerived: boolean;
}

/** A packet's summary, and the event that sent it. */
interface Known {
  data: MessageData;
  own: OwnFields | undefined;
  event: number;
}

const IMPORTANT: Kind[] = [
  'becomeLeader',
  'becomeCandidate',
  'entriesTruncated',
  'snapshotInstalled',
  'acted',
  'crashed',
  'restarted',
];
const DETAIL: Kind[] = ['sent', 'delivered', 'duplicated', 'appendAccepted', 'applied', 'writeDurable'];
const SECTIONS: Partial<Record<Kind, string>> = {
  electionTimeout: '§5.2',
  becomeFollower: '§5.1',
  becomeCandidate: '§5.2',
  becomeLeader: '§5.2',
  voteGranted: '§5.2',
  entriesAppended: '§5.3',
  entriesTruncated: '§5.3',
  commitAdvanced: '§5.3',
  logCompacted: '§7',
  snapshotInstalled: '§7',
};

/** Stage 1 does not require the fields about the log. */
const count = (value: unknown): number => (isCount(value) ? value : 0);
const entriesIn = (message: Message): number =>
  'entries' in message && Array.isArray(message.entries) ? message.entries.length : 0;

/** The index up to which a message speaks about the log, before its entries. */
function indexIn(message: Message): number {
  const { lastLogIndex, prevLogIndex, lastIncludedIndex, matchIndex } = message as Record<string, unknown>;
  return count(lastLogIndex ?? prevLogIndex ?? lastIncludedIndex ?? matchIndex);
}

export class Events {
  /** By packet id. */
  readonly packets = new Map<number, Known>();
  /** The id of the next event. */
  next = 0;
  #list: GivenEvent[] = [];
  #writes: number[] = [];
  /** The links that were cut after the last action. */
  #cut: Link[] = [];

  /** Returns the events since the last call. */
  take(): GivenEvent[] {
    return this.#list.splice(0);
  }

  addStep({ action, fired, call, crashed, added = [], lost }: Step, world: World): void {
    let cause: number | null = null;
    const server = action && 'server' in action ? (action.server as number) : null;
    const forced = fired === 'election' ? 'timeout' : fired === 'heartbeat' ? fired : undefined;
    const acted = action
      ? engineActions(action, world, this.#cut)
      : forced
        ? [{ type: forced, server: call?.server }]
        : [];
    if (action) this.#cut = world.network.links.filter(({ isCut }) => isCut);
    for (const data of acted)
      cause = this.#add('acted', data as EventData['acted'], server, null, { marker: 'action' });
    for (const packet of added)
      this.#send(packet, packet.origin ? 'duplicated' : 'sent', cause, answeredBy(packet, world));
    for (const packet of lost?.packets ?? []) {
      const { data, own, event } = this.#known(packet);
      this.#add('lost', { ...data, ...own, reason: lost?.reason ?? 'cut' }, packet.to, event, { message: packet.id });
    }
    if (call) cause = this.#addCall(call, cause, action?.type === 'restart', world);
    if (crashed && world.stage >= 3) this.#add('crashed', { writes: 0 }, crashed, cause, { marker: 'fault' });
  }

  /** Returns the id of the event. */
  addFailure({ invariant, facts, server }: Failure, name: string | undefined): number {
    const extra: Extra = { marker: 'violation', level: 'violation' };
    const cause = this.next > 0 ? this.next - 1 : null;
    if (invariant && name && facts) return this.#add('violated', { invariant, name, facts }, server, cause, extra);
    return this.#add('violated', { invariant: null }, server, cause, extra);
  }

  #add<K extends Kind>(
    kind: K,
    data: EventData[K],
    server: number | null,
    cause: number | null,
    extra: Extra = {},
  ): number {
    const level = IMPORTANT.includes(kind) ? 'important' : DETAIL.includes(kind) ? 'detail' : 'normal';
    this.#list.push({ kind, data, server, cause, level, section: SECTIONS[kind], ...extra });
    return this.next++;
  }

  #known({ id }: Packet): Known {
    return this.packets.get(id) as Known;
  }

  /** `request` is what the packet answers. A reply need not say up to where the logs match, but its request does. */
  #send({ id, from, to, message }: Packet, kind: 'sent' | 'duplicated', cause: number | null, request?: Message): void {
    const {
      type,
      term,
      voteGranted,
      matchIndex,
      success = type === 'InstallSnapshotReply' ? true : voteGranted,
    } = message as Message & Record<string, unknown>;
    const answers = request && type === `${request.type}Reply` && type !== 'RequestVoteReply';
    const index =
      answers && !isCount(matchIndex) ? Math.min(indexIn(request) + entriesIn(request), 0xffff_ffff) : indexIn(message);
    const isAccepted =
      typeof success === 'boolean' ? success : type === 'AppendEntriesReply' ? term === request?.term : null;
    const data = { kind: type, from, to, term, index, entries: entriesIn(message), success: isAccepted };
    const isOwn = type === 'AppendEntriesReply' || type === 'InstallSnapshotReply';
    const own = isOwn ? { fields: ownFields(message), isDerived: !!isAccepted && !isCount(matchIndex) } : undefined;
    this.packets.set(id, {
      data,
      own,
      event: this.#add(kind, { ...data, ...own }, from, cause, { message: id, term }),
    });
  }

  /** Returns the event that started the call. */
  #addCall(call: Call, acted: number | null, isRestart: boolean, { stage, timing }: World): number | null {
    const { server, packet, before, after } = call;
    const timesOut = timing.hasElectionTimer ? call.timer === 'election' : after.currentTerm > before.currentTerm;
    const request = packet?.message;
    const term = after.currentTerm;
    let trigger = acted;
    if (packet) {
      const { data, own, event } = this.#known(packet);
      trigger = this.#add('delivered', { ...data, ...own }, server, event, { message: packet.id, term: data.term });
    } else if (isRestart) trigger = this.#add('restarted', {}, server, acted, { marker: 'fault' });
    else if (call.timer !== null && timesOut && before.role !== 'leader')
      trigger = this.#add('electionTimeout', {}, server, acted);
    const add = <K extends Kind>(kind: K, data: EventData[K], extra?: Extra, cause = trigger) =>
      this.#add(kind, data, server, cause, { term, ...extra });

    // What is sent after a change of role is caused by that change.
    let sender = trigger;
    if (request?.type === 'RequestVoteReply' && before.role === 'candidate' && request.term === before.currentTerm)
      sender = add('voteCounted', { voter: packet?.from ?? 0, granted: request.voteGranted, preVote: false });
    if (after.role !== before.role || term !== before.currentTerm) {
      if (after.role === 'candidate') sender = add('becomeCandidate', { term }, { marker: 'election' });
      else if (after.role === 'leader') sender = add('becomeLeader', { term }, { marker: 'leader' }, sender);
      else if (packet) {
        const leader = isFromLeader(call) ? packet.from : null;
        const reason =
          term > before.currentTerm
            ? ({ type: 'higherTerm', from: packet.from } as const)
            : ({ type: 'leaderHeard' } as const);
        add('becomeFollower', { term, leader, reason });
      }
    }

    const removed = firstRemoved(before, after);
    const first = firstAdded(before, after);
    const { index } = after.snapshot;
    if (index !== before.snapshot.index) {
      if (packet) add('snapshotInstalled', { index, keptSuffix: after.log.length > 0 }, { index });
      else add('logCompacted', { index }, { index });
    } else if (removed !== undefined)
      add(
        'entriesTruncated',
        { first: removed, last: before.lastIndex, committed: removed <= before.commitIndex },
        { index: removed },
      );
    if (first <= after.lastIndex)
      sender = add(
        'entriesAppended',
        { first, last: after.lastIndex, term: after.lastTerm },
        { index: after.lastIndex },
        sender,
      );
    const to = after.commitIndex;
    const committed =
      to > before.commitIndex
        ? add('commitAdvanced', { from: before.commitIndex, to }, { index: to, marker: 'commit' })
        : trigger;

    const lastApply = call.effects.findLast(({ type }) => type === 'apply');
    for (const effect of call.effects) {
      if (effect.type === 'send') {
        const answered = effect.packet.to === packet?.from ? request : undefined;
        const decision = answered && decisionOf(call, answered, effect.packet, stage >= 2);
        this.#send(effect.packet, 'sent', decision ? add(decision[0], decision[1]) : sender, answered);
      } else if (effect.type === 'persist') {
        this.#writes[server] = (this.#writes[server] ?? 0) + 1;
        add('writeDurable', { write: this.#writes[server] });
      } else if (effect.type === 'restore' && effect.index > 0)
        add('restored', { index: effect.index }, { index: effect.index });
      else if (effect.type === 'apply' && effect === lastApply)
        add('applied', { index: effect.index }, { index: effect.index }, committed);
    }
    return trigger;
  }
}

/** The request that the original of a copied reply answered. */
function answeredBy({ origin, to }: Packet, { calls }: World): Message | undefined {
  const request = origin && calls[origin.call]?.packet;
  return request?.from === to ? request.message : undefined;
}

/** The decision that a reply reports. A refusal for which Raft has no reason gets no event. */
function decisionOf(
  { before, after }: Call,
  request: Message,
  { to, message }: Packet,
  hasLog: boolean,
): [Kind, EventData[Kind]] | undefined {
  const isStale = request.term < before.currentTerm;
  if (request.type === 'RequestVote' && message.type === 'RequestVoteReply') {
    const vote = { candidate: to, term: request.term, preVote: false };
    if (message.voteGranted) return ['voteGranted', vote];
    const myTerm = before.lastTerm;
    const myIndex = before.lastIndex;
    const theirTerm = count(request.lastLogTerm);
    const theirIndex = count(request.lastLogIndex);
    if (isStale) return ['voteDenied', { ...vote, reason: { type: 'staleTerm', currentTerm: before.currentTerm } }];
    if (after.votedFor !== null && after.votedFor !== to)
      return ['voteDenied', { ...vote, reason: { type: 'alreadyVoted', votedFor: after.votedFor } }];
    if (myTerm > theirTerm || (myTerm === theirTerm && myIndex > theirIndex))
      return ['voteDenied', { ...vote, reason: { type: 'logBehind', myTerm, myIndex, theirTerm, theirIndex } }];
  }
  if (request.type !== 'AppendEntries' || message.type !== 'AppendEntriesReply') return undefined;
  if (isStale && !message.success) return ['messageIgnored', { from: to, kind: request.type, reason: 'staleTerm' }];
  if (!hasLog) return undefined;
  const { prevLogIndex, prevLogTerm } = request;
  if (message.success) return ['appendAccepted', { leader: to, matchIndex: prevLogIndex + request.entries.length }];
  if (holds(before, prevLogIndex, prevLogTerm)) return undefined;
  const conflictTerm = termAt(before, prevLogIndex) ?? null;
  const conflictIndex =
    conflictTerm === null
      ? before.lastIndex + 1
      : before.snapshot.index + 1 + before.log.findIndex(({ term }) => term === conflictTerm);
  return ['appendRejected', { leader: to, prevLogIndex, prevLogTerm, conflictIndex, conflictTerm }];
}

/** An action as the engine's actions, which the page can word. Copies, losses and a delayed crash have events of their own. */
function engineActions(action: Action, { stage, hosts, network }: World, wereCut: Link[]): object[] {
  const ids = hosts.map(({ id }) => id);
  switch (action.type) {
    case 'compact':
      return [{ type: 'snapshot', server: action.server }];
    case 'crash':
    case 'restart':
      if (stage < 3) return [{ type: action.type === 'crash' ? 'pause' : 'resume', server: action.server }];
      return 'afterEffects' in action ? [] : [action];
    case 'partition': {
      const groups = [true, false].map((isIn) => ids.filter((id) => action.servers.includes(id) === isIn));
      // The engine's partition keeps earlier cuts.
      const reconnected = wereCut
        .filter(({ isCut }) => !isCut)
        .map(({ from, to }) => ({ type: 'mend', a: from, b: to, oneWay: true }));
      return groups.some((group) => group.length === 0) ? reconnected : [...reconnected, { type: 'partition', groups }];
    }
    case 'cut':
    case 'hold':
    case 'release': {
      const { from, to } = action;
      const type = action.type === 'cut' ? 'cut' : `${action.type}Link`;
      if (from === undefined && to === undefined) return [{ type }];
      const links = network.links.filter(
        (link) => link.from !== link.to && (from ?? link.from) === link.from && (to ?? link.to) === link.to,
      );
      return links.map((link) => ({ type, a: link.from, b: link.to, oneWay: true }));
    }
    case 'delay':
      return network.flights
        .filter(({ arrivesMs }) => arrivesMs < Infinity)
        .map(({ packet: { from, to, message } }) => ({
          type: 'delay',
          message: { from, to, kind: message.type },
          ms: action.afterMs,
        }));
    case 'duplicate':
    case 'drop':
      return [];
    default:
      return [action];
  }
}
