import { signal } from '@preact/signals-core';
import type { Scenario } from '../analysis/index.js';
import type { Run } from '../engine/run.js';
import type { AuthorMark } from './author-marks.js';
import type { Embedding } from './commands/author-command.js';

/** The author's state as plain data, for the session. */
export interface AuthorNotes {
  draft: Scenario | null;
  /** The editor's text, if the user has typed it. */
  text: string | null;
  isRecording: boolean;
}

/** The author's work. It outlives the panel. `isRecording` and the marks are signals, because two views show them. */
export class AuthorState implements AuthorNotes {
  draft: Scenario | null = null;
  text: string | null = null;
  embedding: Embedding = { from: 'link', controls: 'mini' };
  /** Earlier drafts, the latest one last. */
  past: (Scenario | null)[] = [];
  /** Counts the calls of `replaceDraft`, so that the panel notices a draft that it did not make. */
  replacements = 0;
  readonly #isRecording = signal(false);
  readonly #marks = new WeakMap<Run, AuthorMark[]>();
  readonly #marksRevision = signal(0);

  get isRecording(): boolean {
    return this.#isRecording.value;
  }

  set isRecording(value: boolean) {
    this.#isRecording.value = value;
  }

  /** The captions and assertions that were added to a run. */
  marksOf(run: Run): AuthorMark[] {
    void this.#marksRevision.value;
    return this.#marks.get(run) ?? [];
  }

  setMarks(run: Run, marks: AuthorMark[]): void {
    this.#marks.set(run, marks);
    this.#marksRevision.value = this.#marksRevision.peek() + 1;
  }

  replaceDraft(draft: Scenario | null, text: string | null): void {
    if (this.draft) this.past.push(this.draft);
    this.draft = draft;
    this.text = text;
    this.replacements++;
  }

  notes(): AuthorNotes {
    const { draft, text, isRecording } = this;
    return { draft, text, isRecording };
  }
}
