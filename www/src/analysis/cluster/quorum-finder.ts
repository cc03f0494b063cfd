import type { Run } from '../../engine/run.js';
import type { EventView, Frame, Marker } from '../index.js';
import type { Commit, Election, Quorums } from '../ring-facts.js';
import { type Configuration, configurationIndexes, initialConfiguration, isVoter } from './configurations.js';
import { readMembership } from './membership.js';

export interface EventSource {
  events(options: { since: number; limit: number }): EventView[];
}

/** Events are read backwards in batches, up to a limit. */
const BATCH = 250;
const MAX_BATCHES = 80;

/** Finds in the events of a run who elected the last leader, and who stored the last committed entry when it was committed. */
export class QuorumFinder {
  #source: EventSource | null = null;
  #electionKey = '';
  #commitKey = '';
  #found: Quorums = { election: null, commit: null };

  find(source: Run, { header }: Frame, markers: readonly Marker[]): Quorums {
    const elected = markers.findLast(({ kind, step }) => kind === 'leader' && step <= header.step);
    const committed = source.lastDecision();
    const electionKey = `${header.branch} ${elected?.step}`;
    const commitKey = `${header.branch} ${committed?.step}`;
    const isNew = source !== this.#source;
    const reader = new QuorumReader(source, header.events);
    let { election, commit } = this.#found;
    if (isNew || electionKey !== this.#electionKey) election = elected ? reader.readElection(elected) : null;
    if (isNew || commitKey !== this.#commitKey)
      commit = committed && reader.readCommit(committed, configurationAtCommit(source, committed));
    this.#source = source;
    this.#electionKey = electionKey;
    this.#commitKey = commitKey;
    this.#found = { election, commit };
    return this.#found;
  }
}

/**
 * The configuration in which a leader counted the quorum for a commit. The step of the commit may also append a
 * configuration, which counts only if it comes first.
 */
function configurationAtCommit(run: Run, { id, step, server }: EventView): Configuration {
  const indexes = configurationIndexes(run);
  if (indexes.length === 0) return initialConfiguration(run);
  const since = run.at(Math.max(0, step - 1)).frame().header.events;
  const isChanged = run
    .events({ since, limit: id - since })
    .some((event) => event.id < id && event.kind === 'configurationChanged');
  const members = readMembership(run.at(isChanged ? step : Math.max(0, step - 1)), indexes).servers;
  return members[(server ?? 0) - 1]?.configuration ?? initialConfiguration(run);
}

/** Reconstructs a quorum by reading the events backwards from an election or a commit. */
class QuorumReader {
  readonly #source: EventSource;
  readonly #count: number;

  constructor(source: EventSource, count: number) {
    this.#source = source;
    this.#count = count;
  }

  readElection({ step, server, term }: Marker): Election | null {
    if (server === null) return null;
    const servers = new Set<number>();
    let elected: EventView | undefined;
    let foundStart = false;
    for (const event of this.#eventsBackFrom(step)) {
      if (event.server !== server) continue;
      if (!elected) {
        if (event.kind === 'becomeLeader' && event.step === step) elected = event;
      } else if (event.kind === 'becomeCandidate') {
        foundStart = true;
        break;
      } else if (event.kind === 'voteCounted') {
        const { voter, granted, preVote } = event.data;
        if (granted && !preVote) servers.add(voter);
      }
    }
    return elected && foundStart ? { leader: server, term: elected.term ?? term, servers: sorted(servers) } : null;
  }

  readCommit({ step, server, index }: EventView, voters: Configuration): Commit | null {
    if (server === null || index === null) return null;
    const servers = new Set<number>();
    /** The writes of the leader's own disk after it appended the entry, the last one first. */
    const writes: DiskEvent[] = [];
    let committed = false;
    let foundStart = false;
    for (const event of this.#eventsBackFrom(step)) {
      if (event.server !== server) continue;
      if (!committed) {
        committed = event.kind === 'commitAdvanced' && event.step === step && event.index === index;
      } else if (event.kind === 'delivered') {
        const { kind, from, index: upTo, success } = event.data;
        const holds = success === true && (kind === 'AppendEntriesReply' || kind === 'InstallSnapshotReply');
        if (holds && upTo >= index && isVoter(voters, from)) servers.add(from);
      } else if (event.kind === 'writeStarted' || event.kind === 'writeDurable') writes.push(event);
      else if (
        event.kind === 'becomeLeader' ||
        (event.kind === 'entriesAppended' && event.data.first <= index && index <= event.data.last)
      ) {
        foundStart = true;
        break;
      }
    }
    if (!foundStart) return null;
    if (isVoter(voters, server) && isDurable(writes)) servers.add(server);
    return { leader: server, index, servers: sorted(servers) };
  }

  /** The events up to a step, the latest first, and at most `MAX_BATCHES` batches of them. */
  *#eventsBackFrom(step: number): Generator<EventView> {
    let end = this.#firstEventAfter(step);
    for (let batch = 0; batch < MAX_BATCHES && end > 0; batch++) {
      const since = Math.max(0, end - BATCH);
      yield* this.#source.events({ since, limit: end - since }).reverse();
      end = since;
    }
  }

  /** Id of the first event after a step. */
  #firstEventAfter(step: number): number {
    let low = 0;
    let high = this.#count;
    while (low < high) {
      const middle = (low + high) >> 1;
      const event = this.#source.events({ since: middle, limit: 1 })[0];
      if (event && event.step <= step) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

type DiskEvent = Extract<EventView, { kind: 'writeStarted' | 'writeDurable' }>;

/** Whether the earliest of these writes is durable. A disk without latency reports no writes. */
function isDurable(writes: readonly DiskEvent[]): boolean {
  if (writes.length === 0) return true;
  const started = writes.findLast(({ kind }) => kind === 'writeStarted');
  return (
    started !== undefined &&
    writes.some((write) => write.kind === 'writeDurable' && write.data.write >= started.data.write)
  );
}

function sorted(ids: ReadonlySet<number>): number[] {
  return [...ids].sort((a, b) => a - b);
}
