import type { Cluster } from '../engine.js';

/** What a panel is at, as plain data that a browser can keep. */
export interface Notes {
  /** Whatever run is shown. */
  always?: unknown;
  /** What means nothing for another run than the one that is shown. */
  ofRun?: unknown;
}

/** A part that can be put away and go on later from where it was. */
export interface Resumable {
  notes(cluster: Cluster): Notes;
  /** Goes on with what was kept, for that run. Throws if it is damaged, and then nothing has changed. */
  resume(notes: Notes, cluster: Cluster): void;
}

/** Where the panels were, until somebody opens them again: their code comes late. */
export class Shelf {
  #notes: Readonly<Record<string, Notes | undefined>> = {};
  #cluster: Cluster | null = null;

  /** Keeps what panels were at while this run was shown. */
  fill(notes: Readonly<Record<string, Notes | undefined>>, cluster: Cluster): void {
    this.#notes = { ...notes };
    this.#cluster = cluster;
  }

  /** Lets a part go on from where it was, if it is known. */
  resume<Part extends Resumable>(name: string, part: Part): Part {
    const notes = this.#notes[name];
    try {
      // A browser keeps more than plain data, such as an object within itself.
      if (notes && this.#cluster) part.resume(JSON.parse(JSON.stringify(notes)), this.#cluster);
    } catch {
      // What is damaged is lost, and nothing else.
    }
    return part;
  }

  /** What all these parts are at now, and those that have not come yet. */
  collect(parts: Readonly<Record<string, Resumable | undefined>>, cluster: Cluster): Record<string, Notes> {
    const isSame = cluster === this.#cluster;
    const all = Object.entries(parts).map(([name, part]): [string, Notes] => {
      const { always, ofRun } = part?.notes(cluster) ?? this.#notes[name] ?? {};
      return [name, part || isSame ? { always, ofRun } : { always }];
    });
    return Object.fromEntries(all);
  }
}
