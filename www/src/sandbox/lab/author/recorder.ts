import type { ScriptStep, Words } from '../../../analysis/index.js';
import type { Cluster } from '../../../engine.js';
import {
  type AuthorMark,
  actionsOf,
  inOrder,
  marksOf,
  type RecordedAction,
  readSavedRun,
  type SavedRun,
  type Take,
} from '../../../store/author-marks.js';
import type { AuthorState } from '../../../store/author-state.js';
import type { Annotation } from './draft.js';
import { lastRows, type Row } from './steps.js';

/** The steps of a recording. They are read from the run itself, so no action can be missed. */
export class Recorder {
  readonly #author: AuthorState;
  #last: { of: Cluster; saved: SavedRun } | null = null;

  constructor(author: AuthorState) {
    this.#author = author;
  }

  /** The marks name branches by their ids, so the recording has all of them. */
  take(cluster: Cluster): Take {
    return { saved: cluster.transcript.pack(), marks: this.#author.marksOf(cluster) };
  }

  look(cluster: Cluster): { rows: Row[]; scriptLines: number } {
    const rows = lastRows(
      this.#happened(cluster),
      (one, at): Row => ({
        at,
        step: told(one),
        timeMs: one.timeMs,
        runStep: one.step,
        isFixed: 'do' in one,
        moves: [],
      }),
    );
    return { rows, scriptLines: cluster.experiment.script.length };
  }

  /** Adds a caption or assertion at the current moment, and returns its row. */
  add(cluster: Cluster, what: Annotation): number {
    const { branch, step, timeMs } = cluster.frame().header;
    const mark: AuthorMark = { branch, step, timeMs, ...what };
    this.#author.setMarks(cluster, [...this.#author.marksOf(cluster), mark]);
    return this.#happened(cluster).indexOf(mark);
  }

  /** The caption that was added last on this branch, and its row. */
  latestCaption(cluster: Cluster): { at: number; caption: Words } | null {
    const happened = this.#happened(cluster);
    const mark = this.#author.marksOf(cluster).findLast((one) => one.caption && happened.includes(one));
    return mark?.caption ? { at: happened.indexOf(mark), caption: mark.caption } : null;
  }

  /** Edits or removes the caption or assertion in a row. */
  change(cluster: Cluster, at: number, what: { caption: Words | null } | { do: 'remove' }): void {
    const row = this.#happened(cluster)[at];
    if (!row || 'do' in row) return;
    const marks = this.#author.marksOf(cluster).flatMap((mark) => {
      if (mark !== row) return [mark];
      return 'caption' in what && what.caption ? [{ ...mark, caption: what.caption }] : [];
    });
    this.#author.setMarks(cluster, marks);
  }

  #happened(cluster: Cluster): (RecordedAction | AuthorMark)[] {
    const saved = readSavedRun(cluster, this.#known(cluster));
    this.#last = { of: cluster, saved };
    return inOrder(actionsOf(saved), marksOf(saved, this.#author.marksOf(cluster)));
  }

  #known(cluster: Cluster): SavedRun | undefined {
    return this.#last?.of === cluster ? this.#last.saved : undefined;
  }
}

function told(one: RecordedAction | AuthorMark): ScriptStep {
  if ('do' in one) return { do: one.do };
  const { caption, expect, expectOff } = one;
  return { ...(caption ? { caption } : {}), ...(expect ? { expect } : {}), ...(expectOff ? { expectOff } : {}) };
}
