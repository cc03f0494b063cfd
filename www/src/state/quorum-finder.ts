import type { EventView, Frame, Marker } from '../model/index.js';
import type { Commit, Election, Quorums } from '../model/stage-facts.js';

/** Where events come from. */
export interface EventSource {
  events(options: { since: number; limit: number }): EventView[];
}

/** Events are read in pieces of this size, backwards, and not without end. */
const PIECE = 250;
const MAX_PIECES = 80;

/**
 * Finds in the events of a run who elected the last leader and who held the last committed entry when it was committed.
 *
 * The run tells in which step that was; only the few events before it are read.
 */
export class QuorumFinder {
  #source: EventSource | null = null;
  #markers: readonly Marker[] = [];
  #elections: Marker[] = [];
  readonly #election = new Search<Election>();
  readonly #commit = new Search<Commit>();

  /** There is more to be read: until then it is told what was found before. */
  get isBehind(): boolean {
    return this.#election.isUnderWay || this.#commit.isUnderWay;
  }

  /** Reads at most so many pieces of the events for each of the two. */
  find(
    source: EventSource & { lastDecision(): EventView | null },
    { header, servers }: Frame,
    markers: readonly Marker[],
    pieces = Number.POSITIVE_INFINITY,
  ): Quorums {
    if (source !== this.#source || markers !== this.#markers) this.#meet(source, markers);
    const election = this.#elections.findLast(({ step }) => step <= header.step);
    const commit = source.lastDecision() ?? undefined;
    const reader = new Reader(source, header.events);
    // Learners acknowledge entries too, but nobody counts them.
    const learners = () => new Set(servers.filter(({ member }) => member === LEARNER).map(({ id }) => id));
    const { branch } = header;
    return {
      election: this.#election.look(branch, election?.step, pieces, () => election && reader.election(election)),
      commit: this.#commit.look(branch, commit?.step, pieces, () => commit && reader.commit(commit, learners())),
    };
  }

  #meet(source: EventSource, markers: readonly Marker[]): void {
    if (source !== this.#source) {
      this.#election.forget();
      this.#commit.forget();
    }
    this.#source = source;
    this.#markers = markers;
    this.#elections = markers.filter(({ kind }) => kind === 'leader');
  }
}

const LEARNER = 4;

/** Something that is read for piece by piece; it yields after each. */
type Reading<T> = Generator<undefined, T | null>;

/** What belongs to the latest marker of a kind, and the way to it. */
class Search<T> {
  #branch = -1;
  #step: number | undefined;
  #value: T | null = null;
  #reading: Reading<T> | null = null;

  get isUnderWay(): boolean {
    return this.#reading !== null;
  }

  forget(): void {
    this.#branch = -1;
    this.#value = null;
    this.#reading = null;
  }

  /** `step`: where the marker is. What has been begun is brought to its end before something newer is looked for. */
  look(branch: number, step: number | undefined, pieces: number, begin: () => Reading<T> | undefined): T | null {
    const isOther = branch !== this.#branch || step !== this.#step;
    // Of another branch, or after the present moment, there is nothing to be read.
    const isLost = branch !== this.#branch || (step ?? -1) < (this.#step ?? -1);
    if (isOther && (isLost || !this.#reading)) {
      this.#branch = branch;
      this.#step = step;
      this.#reading = begin() ?? null;
      if (isLost || !this.#reading) this.#value = null;
    }
    for (let piece = 0; piece < pieces && this.#reading; piece++) {
      const { done, value } = this.#reading.next();
      if (!done) continue;
      this.#reading = null;
      this.#value = value;
    }
    return this.#value;
  }
}

/** Reads backwards from something that happened. */
class Reader {
  readonly #source: EventSource;
  readonly #count: number;

  constructor(source: EventSource, count: number) {
    this.#source = source;
    this.#count = count;
  }

  *election({ step, server, term }: Marker): Reading<Election> {
    if (server === null) return null;
    const servers = new Set<number>();
    let elected: EventView | undefined;
    let isWhole = false;
    for (const event of this.#backwards(step)) {
      if (event === null) yield;
      if (event?.server !== server) continue;
      if (!elected) {
        if (event.kind === 'becomeLeader' && event.step === step) elected = event;
      } else if (event.kind === 'becomeCandidate') {
        isWhole = true;
        break;
      } else if (event.kind === 'voteCounted') {
        const { voter, granted, preVote } = event.data;
        if (granted && !preVote) servers.add(voter);
      }
    }
    return elected && isWhole ? { leader: server, term: elected.term ?? term, servers: sorted(servers) } : null;
  }

  *commit({ step, server, index }: EventView, learners: ReadonlySet<number>): Reading<Commit> {
    if (server === null || index === null) return null;
    const servers = new Set<number>();
    /** The writes of the leader's own disk after it appended the entry, the last one first. */
    const writes: DiskEvent[] = [];
    let committed = false;
    let isWhole = false;
    // A leader that its entry removes does not count itself, and steps down at once.
    let leaves = false;
    for (const event of this.#backwards(step)) {
      if (event === null) yield;
      if (event?.server !== server) continue;
      if (!committed) {
        leaves ||= event.kind === 'becomeFollower' && event.step === step && event.data.reason.type === 'notAVoter';
        committed = event.kind === 'commitAdvanced' && event.step === step && event.index === index;
      } else if (event.kind === 'delivered') {
        const { kind, from, index: upTo, success } = event.data;
        const holds = success === true && (kind === 'AppendEntriesReply' || kind === 'InstallSnapshotReply');
        if (holds && upTo >= index && !learners.has(from)) servers.add(from);
      } else if (event.kind === 'writeStarted' || event.kind === 'writeDurable') writes.push(event);
      else if (
        event.kind === 'becomeLeader' ||
        (event.kind === 'entriesAppended' && event.data.first <= index && index <= event.data.last)
      ) {
        isWhole = true;
        break;
      }
    }
    if (!isWhole) return null;
    if (!leaves && isDurable(writes)) servers.add(server);
    return { leader: server, index, servers: sorted(servers) };
  }

  /** All events up to those of a step, the last one first, and `null` after each piece. */
  *#backwards(step: number): Generator<EventView | null> {
    let end = this.#endOf(step);
    for (let piece = 0; piece < MAX_PIECES && end > 0; piece++) {
      const since = Math.max(0, end - PIECE);
      yield* this.#source.events({ since, limit: end - since }).reverse();
      yield null;
      end = since;
    }
  }

  /** Id of the first event after a step. A bisection of d3 would need all events in a list, and they stay in the engine. */
  #endOf(step: number): number {
    let [low, high] = [0, this.#count];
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

/** Whether the first of these writes is done; a disk that takes no time tells of none. */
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
