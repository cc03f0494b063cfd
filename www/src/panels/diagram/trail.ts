import type { BranchView, EventView, Marker } from '../../model/index.js';
import { History } from './history.js';
import { Standing } from './standing.js';

/** Events that are kept; a longer run loses its beginning. */
const MOST_EVENTS = 20_000;
/** Events that are kept when that happens. */
export const KEPT_EVENTS = 12_000;
/** Events that are fetched at once: a fraction of a frame's time. */
const CHUNK = 400;

/** Events that move into another history at once, which takes about as long. */
const MOVED = 2_000;

/** Where events come from. */
export interface EventSource {
  events(options: { since: number; limit: number }): EventView[];
}

export interface Position {
  /** Events up to the present moment. */
  count: number;
  servers: number;
  branch: BranchView | undefined;
  /** Of the whole branch: what is not kept is known from them. */
  markers: readonly Marker[];
}

/**
 * The events of the current branch as they become known. Those after the present are kept: a recorded stretch stays as it is,
 * and one who goes back still sees what came of it.
 */
export class Trail {
  history = new History(0);
  #source: EventSource | null = null;
  #branch = -1;
  #heir: Heir | null = null;

  /** Takes in some events that are new. `true`: there are more. */
  follow(source: EventSource, position: Position): boolean {
    const { count, servers, branch } = position;
    if (source !== this.#source || servers !== this.history.servers) this.#begin(position);
    else if (branch && branch.id !== this.#branch) this.#turn(branch, position);
    this.#source = source;
    this.#branch = branch?.id ?? -1;
    if (!this.#handOver()) return true;
    const { firstId, events } = this.history;
    const isFarAway = count < firstId || count - firstId - events.length > KEPT_EVENTS;
    if (isFarAway) this.#begin(position);
    else if (events.length > MOST_EVENTS) this.#forget(events.length - KEPT_EVENTS);
    if (this.#heir) return true;
    const since = this.history.firstId + this.history.events.length;
    if (since >= count) return false;
    const limit = Math.min(CHUNK, count - since);
    for (const event of source.events({ since, limit })) this.history.add(event);
    return since + limit < count;
  }

  /** A branch that leaves the one that is known shares its beginning. */
  #turn({ parent, forkStep }: BranchView, position: Position): void {
    const { events, firstId, servers } = this.history;
    const isShared = !this.#heir && parent === this.#branch && firstId <= position.count;
    const shared = isShared ? events.filter(({ step }) => step <= forkStep) : [];
    if (shared.length === 0) this.#begin(position);
    else if (shared.length < events.length) {
      // What came of the other branch is not to be seen any longer.
      this.history = new History(servers, firstId, this.history.standingAt(0));
      this.#heir = { history: this.history, events: shared };
    }
  }

  /** Begins with the latest part of a run that is new. */
  #begin({ count, servers, markers }: Position): void {
    const firstId = count > KEPT_EVENTS ? count - KEPT_EVENTS : 0;
    this.history = new History(servers, firstId, firstId > 0 ? Standing.from(markers, firstId, servers) : undefined);
    this.#heir = null;
  }

  /** Goes on without the first events. */
  #forget(many: number): void {
    const { events, firstId, servers } = this.history;
    const history = new History(servers, firstId + many, this.history.standingAt(many));
    this.#heir = { history, events: events.slice(many) };
  }

  /** Gives an heir its next events. Returns whether none waits for more. */
  #handOver(): boolean {
    if (!this.#heir) return true;
    const { history, events } = this.#heir;
    const moved = history.events.length;
    for (const event of events.slice(moved, moved + MOVED)) history.add(event);
    if (history.events.length < events.length) return false;
    [this.history, this.#heir] = [history, null];
    return true;
  }
}

/** A history that is still being given these events of the one before it. */
interface Heir {
  history: History;
  events: readonly EventView[];
}
