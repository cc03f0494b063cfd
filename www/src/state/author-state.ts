import type { Cluster } from '../engine.js';
import type { Embedding } from '../model/author-command.js';
import type { Scenario } from '../model/index.js';
import type { Mark } from './author-marks.js';

/** What an author is at, as plain data. */
export interface AuthorNotes {
  draft: Scenario | null;
  /** What the editor says, if somebody has typed it. */
  text: string | null;
  isRecording: boolean;
}

/** Where an author's work lies while the panel comes and goes. */
export class AuthorState implements AuthorNotes {
  draft: Scenario | null = null;
  text: string | null = null;
  isRecording = false;
  embedding: Embedding = { from: 'link', controls: 'mini' };
  /** Earlier states of the draft, the latest one last. */
  past: (Scenario | null)[] = [];
  readonly #marks = new WeakMap<Cluster, Mark[]>();

  /** What was said about the moments of a run. */
  marksOf(cluster: Cluster): Mark[] {
    return this.#marks.get(cluster) ?? [];
  }

  setMarks(cluster: Cluster, marks: Mark[]): void {
    this.#marks.set(cluster, marks);
  }

  notes(): AuthorNotes {
    const { draft, text, isRecording } = this;
    return { draft, text, isRecording };
  }
}
