import { pause } from '../engine/pause.js';
import type { Cluster } from '../engine.js';
import type { Marker } from '../model/index.js';

/** Fetched at a time, until it has taken so long: a page that opens a long run has other things to do, too. */
const PORTION = 250;
const ENOUGH_MS = 8;

const feeds = new WeakMap<Cluster, MarkerFeed>();

/** The feed that all share who ask about this run. */
export function feedOf(cluster: Cluster): MarkerFeed {
  const feed = feeds.get(cluster) ?? new MarkerFeed();
  feeds.set(cluster, feed);
  return feed;
}

/** All markers of the shown branch, at once. Of a run that is shown, they are known already. */
export function markersOf(cluster: Cluster): readonly Marker[] {
  const feed = feedOf(cluster);
  for (;;) {
    const markers = feed.read(cluster);
    if (!feed.isBehind) return markers;
  }
}

/** Fetches what is missing of them a portion at a time, so that `markersOf` need not. */
export async function fetchMarkers(cluster: Cluster): Promise<void> {
  const feed = feedOf(cluster);
  for (feed.read(cluster); feed.isBehind; feed.read(cluster)) await pause();
}

/** The markers of the shown branch; only what is new is fetched. Commits, of which there are several for each command, stay in the engine. */
export class MarkerFeed {
  #cluster: Cluster | null = null;
  #branch = -1;
  #headStep = -1;
  #markers: readonly Marker[] = [];
  /** How many of them will never change. */
  #settled = 0;
  /** There are more: the next reading brings them. */
  isBehind = false;

  /** The same array as before when nothing has come. */
  read(cluster: Cluster): readonly Marker[] {
    const { branch, headStep } = cluster.frame().header;
    const isSame = cluster === this.#cluster && branch === this.#branch && headStep >= this.#headStep;
    if (isSame && headStep === this.#headStep && !this.isBehind) return this.#markers;
    const known = isSame ? this.#markers : this.#before(cluster, branch);
    // A violation that was recorded before the moment that is looked at knew it is told then.
    const kept = this.#settled < known.length ? known.slice(0, this.#settled) : known;
    const fresh = this.#fetch(cluster, (kept.at(-1)?.id ?? -1) + 1);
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

  #fetch(cluster: Cluster, first: number): Marker[] {
    const began = performance.now();
    const fresh: Marker[] = [];
    do {
      const since = (fresh.at(-1)?.id ?? first - 1) + 1;
      const portion = cluster.markers({ since, commits: false, limit: PORTION });
      fresh.push(...portion);
      this.isBehind = portion.length === PORTION;
    } while (this.isBehind && performance.now() - began < ENOUGH_MS);
    return fresh;
  }
}

const isUntold = (marker: Marker): boolean => marker.event === 'violated' && marker.data.invariant === null;
