import type { Run } from '../../engine/run.js';
import type { Marker } from '../index.js';

const feeds = new WeakMap<Run, MarkerFeed>();

/** All markers of the current branch, from a feed that every caller shares. */
export function markersOf(run: Run): readonly Marker[] {
  const feed = feeds.get(run) ?? new MarkerFeed();
  feeds.set(run, feed);
  return feed.read(run);
}

/**
 * Caches the markers of the current branch, and fetches only new ones. Commit markers are left out, because each
 * command produces several.
 */
export class MarkerFeed {
  #run: Run | null = null;
  #branch = -1;
  #headStep = -1;
  #markers: readonly Marker[] = [];
  /** How many markers at the start of `#markers` will never change. */
  #finalCount = 0;

  /** Returns the same array if there are no new markers. */
  read(run: Run): readonly Marker[] {
    const { branch, headStep } = run.frame().header;
    const isSame = run === this.#run && branch === this.#branch && headStep >= this.#headStep;
    if (isSame && headStep === this.#headStep) return this.#markers;
    const known = isSame ? this.#markers : this.#markersBeforeFork(run, branch);
    // A violation's marker names its invariant only once the run has reached it, so it is fetched again.
    const kept = this.#finalCount < known.length ? known.slice(0, this.#finalCount) : known;
    const fresh = run.markers({ since: (kept.at(-1)?.id ?? -1) + 1, commits: false });
    this.#run = run;
    this.#branch = branch;
    this.#headStep = headStep;
    if (isSame && fresh.length === 0 && kept === known) return known;
    const firstIncomplete = fresh.findIndex(lacksInvariant);
    this.#finalCount = kept.length + (firstIncomplete < 0 ? fresh.length : firstIncomplete);
    this.#markers = [...kept, ...fresh];
    return this.#markers;
  }

  /**
   * Keeps the markers from before the fork, which parent and child share. Empty unless the switch was between those
   * two.
   */
  #markersBeforeFork(run: Run, branch: number): readonly Marker[] {
    const pair: (number | null)[] = [branch, this.#branch];
    const branches = run === this.#run ? run.branches() : [];
    const child = branches.find(({ id, parent }) => pair.includes(id) && pair.includes(parent));
    return child ? this.#markers.slice(0, this.#finalCount).filter(({ step }) => step < child.forkStep) : [];
  }
}

const lacksInvariant = (marker: Marker): boolean => marker.event === 'violated' && marker.data.invariant === null;
