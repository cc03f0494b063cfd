// The user's actions on the current branch, each with its outcome in the narrator's words. Only the recording is needed.

import { checkOf } from '../../analysis/clients/history-check.js';
import { milestonesAround } from '../../analysis/milestones/index.js';
import type { Cluster } from '../../engine.js';
import type { Strings } from '../../i18n/index.js';
import { lastStepOf, type PostMove, withRefusal } from '../../moves/recorded-moves.js';
import type { Narration } from '../../narration/moves/narrate.js';
import { narratePastMove } from '../../narration/moves/past-move.js';
import { describeStep } from '../../narration/steps/describe-step.js';
import { movesUntil, scriptedSteps } from '../../store/live/move-list.js';

/** An outcome is read at most this many steps after its action, so that its cost does not grow with the run. */
const MAX_STEPS = 1_000;

type Text = Pick<Narration, 'move' | 'result' | 'isProblem'>;

export interface ActionRow {
  move: PostMove;
  /** The text for a run that ends at `step`. It is final once later steps can no longer change it, though a new `check` can. */
  told?: Text & { step: number; isFinal: boolean; check: unknown };
}

export class ActionFeed {
  readonly run: Cluster;
  #rows: ActionRow[] = [];
  /** Those that the script has not made. The script's moves only end the outcome of the one before. */
  #userRows: ActionRow[] = [];
  #branch = -1;
  #moves: readonly PostMove[] = [];

  constructor(run: Cluster) {
    this.run = run;
  }

  /** Newest first, including those after the current step. A row has no text until `tell` is called. */
  rows(): readonly ActionRow[] {
    const { branch, headStep } = this.run.frame().header;
    const moves = movesUntil(this.run, headStep);
    if (moves === this.#moves) return this.#userRows;
    const known = new Map(branch === this.#branch ? this.#rows.map((row) => [JSON.stringify(row.move), row]) : []);
    const rows: ActionRow[] = moves.toReversed().map((move) => known.get(JSON.stringify(move)) ?? { move });
    // A text may count the rows after it, so it is outdated when some of them are joined.
    if (!isEndOf(rows, this.#rows)) for (const { told } of rows) if (told) told.isFinal = false;
    this.#rows = rows;
    this.#branch = branch;
    this.#moves = moves;
    const scripted = scriptedSteps(this.run);
    this.#userRows = rows.filter(({ move }) => !scripted.has(move.step));
    return this.#userRows;
  }

  /** Brings the text of a row up to date. This replays a part of the run, so call it only for rows in view. */
  tell(row: ActionRow, t: Strings): void {
    const { headStep } = this.run.frame().header;
    const check = checkOf(this.run);
    if (row.told?.check === check && (row.told?.isFinal || row.told?.step === headStep)) return;
    const { run } = this;
    const { move } = row;
    const later = this.#rows.slice(0, this.#rows.indexOf(row)).map((one) => one.move);
    const limit = lastStepOf(move) + MAX_STEPS;
    const next = Math.min(later.at(-1)?.step ?? limit, limit);
    const answers = next < Math.min(limit, headStep) ? answerSteps(run, move, Math.min(limit, headStep)) : [];
    // Just before the next action, or at a later answer. A request that still waits is not described with later facts.
    const end = Math.max(next, ...answers.map((step) => step ?? next));
    const isFinal = (answers.includes(undefined) ? limit : end) < headStep;
    const step = Math.min(end, headStep);
    const overlapping = later.filter((one) => one.step < step);
    row.told = { ...textOf(run, step, move, overlapping, t), step: headStep, isFinal, check };
  }
}

const isEndOf = (rows: readonly ActionRow[], end: readonly ActionRow[]): boolean =>
  end.every((row, i) => row === rows[rows.length - end.length + i]);

/** The step at which each request of a move has ended, or `undefined` if it still waits at `lastStep`. */
function answerSteps(run: Cluster, move: PostMove, lastStep: number): (number | undefined)[] {
  if (!move.actions.some((action) => 'client' in action)) return [];
  const milestones = milestonesAround(run.at(lastStep), move.step);
  const calls = milestones.of('called', move.step).filter(({ step }) => step <= lastStepOf(move));
  const answers = milestones.of('answered', move.step);
  return calls.map(({ call }) => answers.find((one) => one.call === call)?.step);
}

function textOf(run: Cluster, step: number, move: PostMove, laterMoves: readonly PostMove[], t: Strings): Text {
  const made = !move.staging && withRefusal(run, move);
  const text = made && narratePastMove(run.at(step), made, laterMoves, t);
  return text || { move: describeStep(run, lastStepOf(move), t), result: '', isProblem: false };
}
