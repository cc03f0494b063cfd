// Reads what happens in a run, step by step. It compares the states of consecutive steps, so it needs no complete list of events.

import { leaseEndMs } from '../../analysis/clients/read-service.js';
import { mayRetry } from '../../analysis/clients/retries.js';
import { configurationIndexes } from '../../analysis/cluster/configurations.js';
import { emptyChunksIn } from '../../analysis/cluster/empty-chunks.js';
import { readMembership } from '../../analysis/cluster/membership.js';
import { repeatedRepliesIn } from '../../analysis/cluster/repeated-replies.js';
import { type Appearance, appearance, type EventView, isSpare } from '../../analysis/index.js';
import type { MessageData } from '../../engine/catalog/types.js';
import { isRestoring, ROLE } from '../../engine/frame.js';
import type { Run, RunState } from '../../engine/run.js';
import type { Position } from '../../scenario/presentation/story.js';
import { ALL, type ClientItem, ClientTrace } from './client-trace.js';
import { type AppliedDuplicate, appliedDuplicates } from './duplicates.js';
import { ReadMessages } from './read-messages.js';

export interface Server {
  id: number;
  look: Appearance;
  term: number;
  leader: number;
  commitIndex: number;
  lastApplied: number;
  lastIndex: number;
  lastIncludedIndex: number;
  /** The first entry that `keep` has kept beside the snapshot. */
  firstKeptIndex: number | undefined;
  isRestoring: boolean;
  /** See `lostCommits`. */
  hasLostCommit: boolean;
  isSpare: boolean;
  /** It is a learner, and has no other role. */
  isLearner: boolean;
  /** When its lease ends, if it holds one. */
  leaseEndMs: number | null;
  clockRatePermille: number;
}

export interface Message {
  id: number;
  data: MessageData;
  /** Empty if the run did not record it. */
  rpc: object;
  sent: Position;
  /** Undefined while it is in flight. */
  ended?: Position;
  isLost?: boolean;
  /** The network made it by duplicating another message. */
  isCopy?: boolean;
  isEmptyChunk?: boolean;
  /** It is an InstallSnapshotReply that had no news for the leader at any step of its flight. */
  isRepeated?: boolean;
  /** The author or the user dropped, held or waited for it. */
  isPicked?: boolean;
  /** A message that was sent later on the same link arrived first. */
  isOvertaken?: boolean;
  /** The receiver's state before and after the step in which it handled the message. */
  receiver?: [Server, Server];
  /** With its arrival, its receiver has confirmed a read. */
  confirmsRead?: boolean;
  /** It is an AppendEntries that its leader has sent because a read arrived. */
  isForRead?: boolean;
  /** For a ReadIndex or its reply, an earlier one with the same content. */
  repeats?: Message | undefined;
  /** For an AppendEntriesReply, the request that it answers. */
  request?: Message | undefined;
}

/** What has happened to a server in one step. */
export interface Change {
  before: Server;
  after: Server;
  events: EventView[];
  duplicates: AppliedDuplicate[];
}

export type Link = [from: number, to: number];

export type Item = Position &
  (
    | { kind: 'sent' | 'ended'; message: Message }
    | ({ kind: 'server'; isOnArrival: boolean } & Change)
    | { kind: 'network'; cuts: Link[]; servers: number[] }
    | { kind: 'leaseEnd'; server: number }
    | ClientItem
  );

export class Trace {
  readonly items: Item[] = [];
  /** The servers and the cut links at the first step. */
  readonly first: { step: number; servers: Server[]; cuts: Link[] };
  /** The servers that were members at any step so far. */
  readonly members = new Set<number>();
  readonly #run: Run;
  readonly #readMessages = new ReadMessages();
  readonly #inFlight = new Map<number, Message>();
  /** By link: the AppendEntries that have arrived and have no reply yet. */
  readonly #unanswered = new Map<string, Message[]>();
  /** By the id of the event of its arrival. */
  readonly #arrived = new Map<number, Message>();
  readonly #clients: ClientTrace;
  /** The indexes of the configuration entries, up to the step that is read last. */
  #changeIndexes: number[];
  #step: number;
  #servers: Server[];
  #cuts: Link[];
  #events: number;
  #lines: number;
  #mayRetry = false;

  /** It begins with the state after `step`. */
  constructor(run: Run, step: number) {
    const state = run.at(step);
    const { events } = state.frame().header;
    this.#run = run;
    this.#step = step;
    this.#events = events;
    this.#lines = state.linesCarriedOut();
    this.#clients = new ClientTrace(state);
    this.#changeIndexes = configurationIndexes(state);
    this.#servers = this.#serversOf(state);
    this.#cuts = cutsOf(state, this.#servers);
    this.first = { step, servers: this.#servers, cuts: this.#cuts };
    for (const { id, data, rpc, sentMs } of state.messages()) {
      const isCopy = state.lastEvents({ message: id, kinds: ['duplicated'] }).some(({ message }) => message === id);
      this.#inFlight.set(id, { id, data, rpc, isCopy, sent: { step, timeMs: sentMs } });
    }
    this.#markRoutine(state);
  }

  /** The last step that has been read. */
  get step(): number {
    return this.#step;
  }

  readTo(step: number): this {
    if (this.#step >= step) return this;
    this.#mayRetry = mayRetry(this.#run);
    this.#changeIndexes = configurationIndexes(this.#run.at(step));
    while (this.#step < step) this.#read(this.#run.at(++this.#step));
    return this;
  }

  #read(state: RunState): void {
    const { step, timeMs, events: count } = state.frame().header;
    const events = state.events({ since: this.#events, limit: ALL });
    // Takes the time of the step's first event, because the last step of a run is read at the run's end, which may be later.
    const at = { step, timeMs: events[0]?.timeMs ?? timeMs };
    const servers = this.#serversOf(state);
    const { sent, ended } = this.#readTraffic(state, events, at);
    const cuts = cutsOf(state, servers);
    const duplicates = servers.map(({ id, lastApplied }, i) => {
      const since = this.#servers[i]?.lastApplied ?? 0;
      return this.#mayRetry && lastApplied > since ? appliedDuplicates(state, id, since) : [];
    });
    const { requests, responses, asked } = this.#clients.read({ state, events, at });
    this.#endLeases(servers, at);

    for (const message of ended) if (!message.isLost) this.#arrive(message, servers, events);
    for (const message of sent) if (message.data.kind === 'AppendEntriesReply') this.#pair(message);
    const confirmed = events.find((event) => event.kind === 'readsConfirmed')?.data.reads ?? 0;
    this.#readMessages.mark({ sent, ended, asked, confirmed });
    this.items.push(...ended.map((message) => ({ ...at, kind: 'ended' as const, message })), ...requests);
    if (String(cuts) !== String(this.#cuts))
      this.items.push({ ...at, kind: 'network', cuts, servers: servers.flatMap((one) => (one.isSpare ? [] : one.id)) });
    for (const [i, after] of servers.entries()) {
      const before = this.#servers[i] as Server;
      const own = events.filter(({ server, kind }) => server === after.id && NOTED.includes(kind));
      const isOnArrival = ended.some(({ data, isLost }) => !isLost && data.to === after.id);
      const applied = duplicates[i] ?? [];
      if (own.length === 0 && applied.length === 0 && !differs(before, after)) continue;
      // Another implementation may change its state some steps after a message has arrived.
      const [handled] = events.flatMap(
        ({ server, cause }) => (server === after.id && this.#arrived.get(cause ?? -1)) || [],
      );
      if (handled) handled.receiver = [before, after];
      this.items.push({
        ...at,
        kind: 'server',
        before,
        after,
        events: own,
        duplicates: applied,
        isOnArrival: isOnArrival || Boolean(handled),
      });
    }
    this.items.push(...sent.map((message) => ({ ...at, kind: 'sent' as const, message })), ...responses);
    this.#events = count;
    this.#servers = servers;
    this.#cuts = cuts;
  }

  /** A lease runs out between two steps, so its end stands before all that the later step brings. */
  #endLeases(servers: Server[], { step, timeMs }: Position): void {
    this.#servers = this.#servers.map((before, i) => {
      const after = servers[i] as Server;
      if (before.leaseEndMs === null) return before;
      // A leadership transfer or a jump of the clock ends it early. That a former leader has no lease needs no note.
      const isCutShort = after.leaseEndMs === null && after.look === 'leader' && after.term === before.term;
      if (before.leaseEndMs > timeMs && !isCutShort) return before;
      this.items.push({ step, timeMs: Math.min(timeMs, before.leaseEndMs), kind: 'leaseEnd', server: before.id });
      return { ...before, leaseEndMs: null };
    });
  }

  #serversOf(state: RunState): Server[] {
    const membership = readMembership(state, this.#changeIndexes);
    return state.frame().servers.map((server) => {
      const { id, term, leader, commitIndex, lastApplied, lastIndex, lastIncludedIndex, clockRatePermille } = server;
      if (!isSpare(server)) this.members.add(id);
      const look = appearance(server);
      const isLearner = look === 'follower' && membership.servers[id - 1]?.member === 'learner';
      return {
        id,
        look,
        term,
        leader,
        commitIndex,
        lastApplied,
        lastIndex,
        lastIncludedIndex,
        firstKeptIndex: server.keepsEntries ? server.firstRetainedIndex : undefined,
        isRestoring: isRestoring(server),
        hasLostCommit: membership.servers[id - 1]?.hasLostCommit === true,
        isSpare: isSpare(server),
        isLearner,
        leaseEndMs: server.role === ROLE.leader ? leaseEndMs(state, id) : null,
        clockRatePermille,
      };
    });
  }

  #readTraffic(state: RunState, events: EventView[], at: Position): Record<'sent' | 'ended', Message[]> {
    const now = new Map(state.messages().map((message) => [message.id, message]));
    const fresh = new Map<number, Message>();
    // A message that ends in the step in which it is sent is known only from its events.
    for (const { kind, message: id, data } of events)
      if ((kind === 'sent' || kind === 'lost') && id !== null && !this.#inFlight.has(id))
        fresh.set(id, { id, data, rpc: {}, sent: at });
    for (const [id, { data, rpc }] of now) if (!this.#inFlight.has(id)) fresh.set(id, { id, data, rpc, sent: at });
    for (const [id, message] of fresh) {
      message.isCopy = events.some((event) => event.kind === 'duplicated' && event.message === id);
      this.#inFlight.set(id, message);
    }
    // Collects the script's new waits. `wait for heartbeat` and similar lines stop when their messages are halfway, which identifies those.
    const lines = state.linesCarriedOut();
    const stops = state.experiment.script?.slice(this.#lines, lines).filter((line) => !line.do && !line.caption) ?? [];
    this.#lines = lines;

    const ended: Message[] = [];
    for (const [id, message] of this.#inFlight) {
      const { held, arrivesMs } = now.get(id) ?? {};
      const halfwayMs = (message.sent.timeMs + (arrivesMs ?? Number.NaN)) / 2;
      if (held || stops.some(({ atMs }) => Math.abs(halfwayMs - (atMs ?? -1)) < 0.01)) message.isPicked = true;
      if (now.has(id)) continue;
      const loss = events.find((event) => event.kind === 'lost' && event.message === id);
      if (loss?.kind === 'lost' && loss.data.reason === 'dropped') message.isPicked = true;
      ended.push(Object.assign(message, { ended: at, isLost: loss !== undefined }));
      this.#inFlight.delete(id);
    }
    this.#markRoutine(state);
    return { sent: [...fresh.values()], ended };
  }

  /** Marks the empty chunks and repeated replies in flight. A reply no longer counts as repeated if the one that it repeats is lost. */
  #markRoutine(state: RunState): void {
    const [emptyChunks, repeated] = [emptyChunksIn(state), repeatedRepliesIn(state)];
    for (const [id, message] of this.#inFlight) {
      message.isEmptyChunk = emptyChunks.has(id);
      message.isRepeated = message.isRepeated !== false && repeated.has(id);
    }
  }

  #arrive(message: Message, servers: Server[], events: EventView[]): void {
    const { kind, from, to } = message.data;
    message.receiver = [this.#servers[to - 1] as Server, servers[to - 1] as Server];
    const arrival = events.find(({ kind, data }) => kind === 'delivered' && data.from === from && data.to === to);
    if (arrival) this.#arrived.set(arrival.id, message);
    message.confirmsRead = events.some((event) => event.kind === 'readsConfirmed' && event.server === to);
    for (const other of this.#inFlight.values())
      if (other.data.from === from && other.data.to === to && other.sent.timeMs < message.sent.timeMs)
        other.isOvertaken = true;
    const link = `${from}>${to}`;
    if (kind === 'AppendEntries') this.#unanswered.set(link, [...(this.#unanswered.get(link) ?? []), message]);
  }

  /** Finds the request that a reply answers. A follower with a slow disk replies some steps after the request has arrived. */
  #pair(reply: Message): void {
    const { from, to, index, success } = reply.data;
    const waiting = this.#unanswered.get(`${to}>${from}`) ?? [];
    const at = success ? waiting.findLastIndex(({ data }) => data.index + data.entries === index) : -1;
    [reply.request] = waiting.splice(at, 1);
  }
}

/** The events that a note tells, and that the state does not show. */
const NOTED: readonly EventView['kind'][] = ['electionTimeout', 'entriesTruncated', 'wiped', 'forced'];

export const hasGainedLease = (before: Server, after: Server): boolean =>
  before.leaseEndMs === null && after.leaseEndMs !== null;

const differs = (a: Server, b: Server): boolean =>
  hasGainedLease(a, b) ||
  a.clockRatePermille !== b.clockRatePermille ||
  a.look !== b.look ||
  a.isLearner !== b.isLearner ||
  a.term !== b.term ||
  a.commitIndex !== b.commitIndex ||
  a.isRestoring !== b.isRestoring ||
  a.lastIncludedIndex !== b.lastIncludedIndex;

function cutsOf(state: RunState, servers: Server[]): Link[] {
  const frame = state.frame();
  const ids = servers.flatMap((server) => (server.isSpare ? [] : server.id));
  return ids.flatMap((from) => ids.filter((to) => to !== from && frame.cut(from, to)).map((to): Link => [from, to]));
}
