import type { Cluster } from '../../engine.js';
import type { ScriptStep, Words } from '../../model/index.js';
import {
  type Deed,
  deedsOf,
  inOrder,
  type Mark,
  marksOf,
  read,
  type Saved,
  type Take,
} from '../../state/author-marks.js';
import type { AuthorState } from '../../state/author-state.js';
import type { Moment } from '../../state/undo-stack.js';
import type { Said } from './draft.js';
import { lastRows, type Row } from './steps.js';

/** What a run consists of so far. It is read from the run itself, so nothing that was done can be missed. */
export class Recorder {
  readonly #desk: AuthorState;
  #last: { of: Cluster; saved: Saved } | null = null;

  constructor(desk: AuthorState) {
    this.#desk = desk;
  }

  /** What follows from `end` was taken back. */
  take(cluster: Cluster, end: Moment | null = null): Take {
    return { saved: cluster.pack(), marks: this.#desk.marksOf(cluster), end };
  }

  look(cluster: Cluster, end: Moment | null = null): { rows: Row[]; scriptLines: number } {
    const isLeft = (one: Deed | Mark) => end !== null && ('do' in one ? one.step >= end.step : one.step > end.step);
    const happened = this.#happened(cluster).filter((one) => !isLeft(one));
    const rows = lastRows(
      happened,
      (one, at): Row => ({ at, step: told(one), timeMs: one.timeMs, isFixed: 'do' in one, moves: [] }),
    );
    return { rows, scriptLines: cluster.experiment.script.length };
  }

  /** Says something about the moment that is shown; returns in which row. */
  add(cluster: Cluster, what: Said): number {
    const { branch, step, timeMs } = cluster.frame().header;
    const mark: Mark = { branch, step, timeMs, ...what };
    this.#desk.setMarks(cluster, [...this.#desk.marksOf(cluster), mark]);
    return this.#happened(cluster).indexOf(mark);
  }

  /** The caption that was added last on this branch, and its row. */
  latestCaption(cluster: Cluster): { at: number; caption: Words } | null {
    const happened = this.#happened(cluster);
    const mark = this.#desk.marksOf(cluster).findLast((one) => one.caption && happened.includes(one));
    return mark?.caption ? { at: happened.indexOf(mark), caption: mark.caption } : null;
  }

  /** Changes what was said in a row, or takes it away. */
  change(cluster: Cluster, at: number, what: { caption: Words | null } | { do: 'remove' }): void {
    const row = this.#happened(cluster)[at];
    if (!row || 'do' in row) return;
    const marks = this.#desk.marksOf(cluster).flatMap((mark) => {
      if (mark !== row) return [mark];
      return 'caption' in what && what.caption ? [{ ...mark, caption: what.caption }] : [];
    });
    this.#desk.setMarks(cluster, marks);
  }

  #happened(cluster: Cluster): (Deed | Mark)[] {
    const saved = read(cluster, this.#known(cluster));
    this.#last = { of: cluster, saved };
    return inOrder(deedsOf(saved), marksOf(saved, this.#desk.marksOf(cluster)));
  }

  #known(cluster: Cluster): Saved | undefined {
    return this.#last?.of === cluster ? this.#last.saved : undefined;
  }
}

function told(one: Deed | Mark): ScriptStep {
  if ('do' in one) return { do: one.do };
  const { caption, expect, expectOff } = one;
  return { ...(caption ? { caption } : {}), ...(expect ? { expect } : {}), ...(expectOff ? { expectOff } : {}) };
}
