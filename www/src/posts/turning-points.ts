// Chooses the milestones of a run that a post tells, and the step at which each is told.

import type { Run } from '../engine/run.js';
import { type Milestone, Milestones } from '../model/milestones/index.js';

const LEADERSHIP = ['elected', 'steppedDown', 'splitVote', 'electionLost'] as const;
const OTHERS = ['committed', 'overwritten', 'lost', 'snapshotInstalled', 'violation'] as const;
/** Between two moves, leadership may change without end. Of more milestones than this, the first and the last are told. */
const MAX_OF_A_KIND = 6;

export type TurningPoint = Milestone<(typeof LEADERSHIP)[number] | (typeof OTHERS)[number]>;

/** The turning points up to the step at which the run is when this is created. */
export class TurningPoints {
  readonly #leadership: TurningPoint[];
  readonly #others: TurningPoint[][];
  readonly #calls: Milestone<'called'>[];
  readonly #answers: Milestone<'answered'>[];

  constructor(run: Run, ignoredClient: string) {
    const milestones = new Milestones(run);
    this.#calls = milestones.of('called');
    this.#answers = milestones.of('answered');
    const unanswered = new Set(this.#answers.flatMap(({ call, answer }) => (answer === 'unanswered' ? call : [])));
    // The answer to a write already tells of its commit.
    const isNews = (one: TurningPoint): boolean =>
      !('call' in one) || (one.call.client !== ignoredClient && (one.type !== 'committed' || unanswered.has(one.call)));
    this.#others = OTHERS.map((type) => milestones.of(type).filter(isNews));
    this.#leadership = withoutRepeatedLosses(LEADERSHIP.flatMap((type) => milestones.of(type)));
  }

  /** Those after the step `start`, up to `end`, in order. */
  between(start: number, end: number): TurningPoint[] {
    return [this.#leadership, ...this.#others]
      .map((all) => all.filter(({ step }) => start < step && step <= end))
      .flatMap((all) => (all.length > MAX_OF_A_KIND ? [...all.slice(0, MAX_OF_A_KIND - 2), ...all.slice(-2)] : all))
      .sort((a, b) => a.step - b.step);
  }

  /** The step of the answer to the request that a client made at a step. */
  answerStep(client: string, step: number): number | undefined {
    const call = this.#calls.find((one) => one.step === step && one.call.client === client)?.call;
    return this.#answers.find((one) => one.call === call && one.step >= step)?.step;
  }
}

/** Keeps one lost election for each reason and leader, and none that is told as a split vote or as a rival's win. */
function withoutRepeatedLosses(points: TurningPoint[]): TurningPoint[] {
  const reasons = new Set<string>();
  return points
    .map(atLastReply)
    .sort((a, b) => a.step - b.step)
    .filter((point) => {
      if (point.type === 'elected') reasons.clear();
      if (point.type !== 'electionLost') return true;
      const reason = point.refusers.length > 0 ? point.why : 'unanswered';
      const isNew = reason !== 'alreadyVoted' && !reasons.has(reason);
      reasons.add(reason);
      return isNew;
    });
}

/** A refused candidate gives up only at its next timeout. With hindsight, the last reply decided its election. */
function atLastReply(point: TurningPoint): TurningPoint {
  const isDecided = point.type === 'splitVote' || (point.type === 'electionLost' && point.why === 'logBehind');
  return isDecided ? { ...point, step: point.lastReplyStep ?? point.step } : point;
}
