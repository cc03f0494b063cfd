import type { Cluster } from '../engine.js';
import type { Marker } from '../model/index.js';

const feeds = new WeakMap<Cluster, MarkerFeed>();

/** All markers of the current branch, from a feed that every caller shares. */
export function markersOf(cluster: Cluster): readonly Marker[] {
  const feed = feeds.get(cluster) ?? new MarkerFeed();
  feeds.set(cluster, feed);
  return feed.read(cluster);
}

/** The markers of the shown branch; only what is new is fetched. Commits, of which there are several for each command, stay in the engine. */
export class MarkerFeed {
  #cluster: Cluster | null = null;
  #branch = -1;
  #headStep = -1;
  #markers: readonly Marker[] = [];
  /** How many of them will never change. */
  #settled = 0;

  /** The same array as before when nothing has come. */
  read(cluster: Cluster): readonly Marker[] {
    const { branch, headStep } = cluster.frame().header;
    const isSame = cluster === this.#cluster && branch === this.#branch && headStep >= this.#headStep;
    if (isSame && headStep === this.#headStep) return this.#markers;
    const known = isSame ? this.#markers : this.#before(cluster, branch);
    // A violation's marker names its invariant only once the run has reached it, so it is fetched again.
    const kept = this.#settled < known.length ? known.slice(0, this.#settled) : known;
    const fresh = cluster.markers({ since: (kept.at(-1)?.id ?? -1) + 1, commits: false });
    this.#cluster = cluster;
    this.#branch = branch;
    this.#headStep = headStep;
    if (isSame && fresh.length === 0 && kept === known) return known;
    const untold = fresh.findIndex(isUntold);
    this.#settled = kept.length + (untold < 0 ? fresh.length : untold);
    this.#markers = [...kept, ...fresh];
    return this.#markers;
  }

  /** What a branch has in common with the one that it has left is known already, whichever of the two was shown. */
  #before(cluster: Cluster, branch: number): readonly Marker[] {
    const pair: (number | null)[] = [branch, this.#branch];
    const branches = cluster === this.#cluster ? cluster.branches() : [];
    const child = branches.find(({ id, parent }) => pair.includes(id) && pair.includes(parent));
    return child ? this.#markers.slice(0, this.#settled).filter(({ step }) => step < child.forkStep) : [];
  }
}

const isUntold = (marker: Marker): boolean => marker.event === 'violated' && marker.data.invariant === null;
