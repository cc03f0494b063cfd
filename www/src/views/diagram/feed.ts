import type { BranchView, EventView, Marker } from '../../analysis/index.js';
import { ClusterState } from './cluster-state.js';
import { History } from './history.js';

/** Events that are kept; a longer run loses its beginning. */
const MOST_EVENTS = 20_000;
/** Events that are kept when that happens. */
export const KEPT_EVENTS = 12_000;

/** Where events come from. */
export interface EventSource {
  events(options: { since: number; limit: number }): EventView[];
}

export interface Position {
  /** Events up to the present moment. */
  count: number;
  servers: number;
  branch: BranchView | undefined;
  /** The markers of the whole branch, which give the state before the first kept event. */
  markers: readonly Marker[];
  /** Makes the empty history, if the first events of the run are left out. */
  begin?: (() => History) | undefined;
}

/** The events of the current branch. Those after the playhead are kept, so seeking back still shows what followed. */
export class EventFeed {
  history = new History(0);
  #source: EventSource | null = null;
  #branch = -1;

  /** Fetches the new events up to a position. `reader` is the same run at that position, if the run is elsewhere. */
  follow(source: EventSource, position: Position, reader = source): void {
    const { count, servers, branch } = position;
    if (source !== this.#source || servers !== this.history.servers) this.#restart(position);
    else if (branch && branch.id !== this.#branch) this.#switchTo(branch, position);
    this.#source = source;
    this.#branch = branch?.id ?? -1;
    const { firstId, events } = this.history;
    if (count < firstId || count - firstId - events.length > KEPT_EVENTS) this.#restart(position);
    else if (events.length > MOST_EVENTS) this.#keep(events.length - KEPT_EVENTS, events.length);
    const since = this.history.firstId + this.history.events.length;
    if (since < count) for (const event of reader.events({ since, limit: count - since })) this.history.add(event);
  }

  /** A child of the known branch shares its events up to the fork. */
  #switchTo({ parent, forkStep }: BranchView, position: Position): void {
    const { events, firstId } = this.history;
    const isChild = parent === this.#branch && firstId <= position.count;
    const shared = isChild ? events.findLastIndex(({ step }) => step <= forkStep) + 1 : 0;
    if (shared === 0) this.#restart(position);
    else if (shared < events.length) this.#keep(0, shared);
  }

  /** Starts again with the latest events. */
  #restart({ count, servers, markers, begin }: Position): void {
    const firstId = Math.max(0, count - KEPT_EVENTS);
    const empty = begin?.();
    if (empty && empty.firstId >= firstId) this.history = empty;
    else
      this.history = new History(
        servers,
        firstId,
        firstId > 0 ? ClusterState.from(markers, firstId, servers) : undefined,
      );
  }

  /** Keeps only a range of the events. */
  #keep(from: number, to: number): void {
    const old = this.history;
    this.history = new History(old.servers, old.firstId + from, old.stateAt(from));
    for (const event of old.events.slice(from, to)) this.history.add(event);
  }
}
