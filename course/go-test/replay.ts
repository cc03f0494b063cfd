// Replays a trace, and derives the steps and events of a recorded run from it.

import type { Words } from '../../www/src/analysis/index.js';
import type { EventData } from '../../www/src/engine/catalog/types.js';
import type { GivenEvent } from '../../www/src/scenario/recorded/format.js';
import type { GivenStep } from '../../www/src/scenario/recorded/writer.js';
import type { Move, Packet } from './packets.js';
import { removalSentence, roleSentence } from './sentences.js';
import { Server } from './server.js';
import { type Line, unsigned } from './trace.js';

/** A message can explain a change of state for this long after its delivery. */
const HANDLING_US = 2_000;

/** For a kind of finding, the events of its server that can be its cause. */
const CAUSES: [finding: RegExp, events: (keyof EventData)[]][] = [
  [/entry-removed/, ['entriesTruncated', 'snapshotInstalled', 'logCompacted']],
  [/^(commit-without-majority|conflicting-commit|old-term-commit)$/, ['commitAdvanced']],
  [/not-persisted/, ['restarted']],
  [/^(two-leaders|leader-lacks-entry)$/, ['becomeLeader']],
  [/^(two-votes|unelected-leader)$/, ['sent']],
];

export class Replay {
  readonly #servers: Server[];
  readonly #hasLog: boolean;
  readonly #messagesFrom: number;
  readonly #changed: Set<Server>;
  /** Their next state is what they have restored, and so no event. */
  readonly #starting = new Set<Server>();
  readonly #inFlight = new Set<Packet>();
  readonly #written = new WeakSet<Packet>();
  /** The delivered packets whose handling may not be over. */
  #handled: Packet[] = [];
  /** The latest event of each packet, and each server's latest election or victory. */
  readonly #latest = new Map<Packet | Server, number>();
  /** By server and kind: the latest such event. */
  readonly #lastOfKind = new Map<string, { id: number; time: number; term: GivenEvent['term'] }>();
  readonly #events: GivenEvent[] = [];
  #time = 0;
  #nextEvent = 0;

  /** Messages that end before the time `messagesFrom` are not drawn. */
  constructor(size: number, hasLog: boolean, messagesFrom: number) {
    const snapshotTerms = new Map<number, number>();
    this.#servers = Array.from({ length: size }, (_, i) => new Server(i + 1, snapshotTerms));
    this.#changed = new Set(this.#servers);
    this.#hasLog = hasLog;
    this.#messagesFrom = messagesFrom;
  }

  get hasChanges(): boolean {
    return this.#events.length > 0 || this.#changed.size > 0;
  }

  apply(item: Line | Move): void {
    this.#time = item.time;
    this.#handled = this.#handled.filter(({ ends = 0 }) => item.time - ends <= HANDLING_US);
    if ('packet' in item) this.#move(item);
    else if (item.type === 'link') this.#link(item);
    else if (item.type === 'state') this.#state(item);
    else if (item.type === 'start' || item.type === 'crash') this.#status(item);
  }

  /** Adds the finding as an event, and marks it on the timeline. */
  markFinding(finding: Line<'finding'>): void {
    const server = this.#servers[finding.server ?? -1];
    const about = { server: server?.id ?? null, cause: server && this.#causeOf(finding, server) };
    const sentence = { en: finding.message };
    this.#add('violated', { invariant: null, sentence }, { ...about, marker: 'violation', level: 'violation' });
  }

  #causeOf({ kind, term }: Line<'finding'>, server: Server): number | undefined {
    const ids = (CAUSES.find(([pattern]) => pattern.test(kind))?.[1] ?? []).flatMap((event) => {
      const last = this.#lastOfKind.get(`${server.id} ${event}`);
      if (!last) return [];
      // A restart or an election may have been long before the hook could see its effect.
      if (event === 'becomeLeader') return last.term === term ? last.id : [];
      return event === 'restarted' || this.#time - last.time <= HANDLING_US ? last.id : [];
    });
    return ids.length > 0 ? Math.max(...ids) : this.#handling(server, () => true).cause;
  }

  /** Returns what has changed since the last call. */
  takeStep(time: number): GivenStep {
    const servers = this.#servers.map((server) => (this.#changed.delete(server) ? server.takeState() : undefined));
    const messages = [...this.#inFlight].map((packet) => {
      const { id, data, rpc, sent, ends } = packet;
      if (this.#written.has(packet)) return [id, {}];
      this.#written.add(packet);
      const arrivesMs = ends === undefined ? null : ends / 1000;
      return [id, { ...data, rpc, sentMs: sent / 1000, arrivesMs, sentEvent: this.#latest.get(packet) }];
    });
    return {
      timeMs: time / 1000,
      state: { servers, messages: Object.fromEntries(messages) },
      events: this.#events.splice(0),
    };
  }

  #add<K extends keyof EventData>(kind: K, data: EventData[K] & { sentence?: Words }, rest: GivenEvent): number {
    this.#lastOfKind.set(`${rest.server} ${kind}`, { id: this.#nextEvent, time: this.#time, term: rest.term });
    this.#events.push({ kind, data, level: rest.marker && rest.marker !== 'commit' ? 'important' : 'normal', ...rest });
    return this.#nextEvent++;
  }

  #drawMove({ type, packet }: Move): void {
    const { id, data, request, loss = 'chance' } = packet;
    const about = { message: id, term: data.term, level: 'detail' } as const;
    if (type === 'sent') {
      const sender = this.#servers[data.from - 1] as Server;
      const origin = request ?? (sender.term === data.term ? sender : packet);
      this.#inFlight.add(packet);
      // The message's term need not be the sender's: a lab may leave it unset, or send after its term has changed.
      const sending = { ...about, term: sender.term, server: data.from, cause: this.#latest.get(origin) };
      this.#latest.set(packet, this.#add(type, data, sending));
      return;
    }
    this.#inFlight.delete(packet);
    const arrival = { ...about, server: data.to, cause: this.#latest.get(packet) };
    this.#latest.set(packet, this.#add(type, type === 'lost' ? { ...data, reason: loss } : data, arrival));
  }

  #move(move: Move): void {
    const { type, packet } = move;
    const { data, request, ends = Infinity } = packet;
    if (ends >= this.#messagesFrom) this.#drawMove(move);
    if (type === 'sent') this.#handled = this.#handled.filter((one) => one !== request);
    if (type !== 'delivered') return;
    this.#handled.push(packet);
    const receiver = this.#servers[data.to - 1] as Server;
    if (data.kind === 'RequestVoteReply' && data.success && request?.data.term === receiver.term) {
      receiver.votes.add(data.from);
      this.#changed.add(receiver);
    }
  }

  #link({ from, to, up }: Line<'link'>): void {
    const server = this.#servers[from];
    if (!server || !this.#servers[to] || from === to) return;
    server.cut[up ? 'delete' : 'add'](to + 1);
    this.#changed.add(server);
    this.#add(up ? 'linkRecovered' : 'linkBroke', { to: to + 1 }, { server: server.id });
  }

  #status(line: Line<'start' | 'crash'>): void {
    const server = this.#servers[line.server];
    const status = line.type === 'start' ? 'up' : 'crashed';
    if (!server || server.status === status) return;
    server.status = status;
    server.role = 'follower';
    this.#changed.add(server);
    this.#starting.add(server);
    this.#latest.delete(server);
    if (status === 'up') this.#add('restarted', {}, { server: server.id, marker: 'fault' });
    else this.#add('crashed', { writes: 0 }, { server: server.id, marker: 'fault' });
  }

  #state(line: Line<'state'>): void {
    const server = this.#servers[line.server];
    if (!server) return;
    const before = { ...server, lastIndex: server.lastIndex };
    server.updateRole(line, this.#servers.length);
    if (this.#hasLog) server.updateLog(line);
    this.#changed.add(server);
    if (this.#starting.delete(server)) return;
    if (server.role !== before.role || server.term !== before.term) this.#roleEvent(server, before.term);
    if (this.#hasLog) this.#logEvents(server, before, line.log ? unsigned(line.log.from) : Infinity);
  }

  /** The messages that the server may be handling. Handlers run concurrently, so only a single one counts as a cause. */
  #handling({ id }: Server, fits: (data: Packet['data']) => boolean) {
    const [packet, second] = this.#handled.filter(({ data }) => data.to === id && fits(data));
    return { data: packet?.data, cause: packet && !second ? this.#latest.get(packet) : undefined };
  }

  #roleEvent(server: Server, termBefore: number): void {
    const { id, role, term } = server;
    const about = { server: id, term };
    const sentence = roleSentence(server.name, role, term);
    if (role === 'candidate') {
      this.#latest.set(server, this.#add('becomeCandidate', { term, sentence }, { ...about, marker: 'election' }));
    } else if (role === 'leader') {
      const vote = this.#handling(server, ({ kind, success }) => kind === 'RequestVoteReply' && !!success);
      const cause = vote.cause ?? this.#latest.get(server);
      this.#latest.set(server, this.#add('becomeLeader', { term, sentence }, { ...about, cause, marker: 'leader' }));
    } else {
      this.#latest.delete(server);
      const { data, cause } = this.#handling(server, (one) => one.term === term);
      const leader = data?.kind === 'AppendEntries' || data?.kind === 'InstallSnapshot' ? data.from : null;
      if (data && term > termBefore)
        this.#add(
          'becomeFollower',
          { term, leader, reason: { type: 'higherTerm', from: data.from } },
          { ...about, cause },
        );
      else
        this.#add(
          'becomeFollower',
          { term, leader, reason: { type: 'leaderHeard' }, ...(!leader && { sentence }) },
          { ...about, cause },
        );
    }
  }

  #logEvents(server: Server, before: Pick<Server, 'lastIndex' | 'commitIndex' | 'snapshotIndex'>, first: number): void {
    const { id, term, role, lastIndex: last, commitIndex, snapshotIndex: index, entries } = server;
    const append = this.#handling(server, ({ kind }) => kind === 'AppendEntries');
    const about = { server: id, term, cause: role === 'leader' ? undefined : append.cause };
    if (index > before.snapshotIndex) {
      const { data, cause } = this.#handling(server, (one) => one.kind === 'InstallSnapshot' && one.index === index);
      if (data || index > before.lastIndex)
        this.#add('snapshotInstalled', { index, keptSuffix: last > index }, { ...about, cause, index });
      else this.#add('logCompacted', { index }, { server: id, term, index });
    } else {
      if (first <= before.lastIndex) {
        const sentence = removalSentence(server.name, first, before.lastIndex, before.commitIndex);
        const removed = { first, last: before.lastIndex, committed: first <= before.commitIndex, sentence };
        this.#add('entriesTruncated', removed, { ...about, index: first, level: 'important' });
      }
      if (first <= last)
        this.#add('entriesAppended', { first, last, term: entries.at(-1)?.term ?? 0 }, { ...about, index: last });
    }
    if (commitIndex <= before.commitIndex) return;
    const { cause } = role === 'leader' ? this.#handling(server, ({ kind }) => kind === 'AppendEntriesReply') : append;
    this.#add(
      'commitAdvanced',
      { from: before.commitIndex, to: commitIndex },
      { ...about, cause, index: commitIndex, marker: 'commit' },
    );
  }
}
