// Looks for moves that meet a goal with a lower score. It is a random local search, so finding none proves nothing.

import { Attempt } from './attempt.js';
import { Random } from './exercises/random.js';
import { isSameMove } from './patterns.js';
import { bestMoves, scoreOf } from './score.js';
import type { Challenge, Move } from './types.js';

/** Each undo adds a branch to the run, so an attempt is replaced after this many trials. */
const TRIALS_PER_ATTEMPT = 20;
/** After its last move, a trial waits in these ways for the goal. */
const LAST_WAITS: Move[] = [{ type: 'wait' }, { type: 'wait' }, { type: 'wait', ms: 1_000 }, { type: 'wait' }];

/** A move to make, or the place of a random one. */
type Plan = (Move | 'action' | 'wait')[];

/** Changes the best known moves at random for as long as `goesOn` says, and returns the best that it has found. */
export async function searchMoves(
  challenge: Challenge,
  goesOn: (trials: number) => boolean,
): Promise<{ moves: Move[]; trials: number }> {
  const random = new Random(1);
  let best = bestMoves(challenge);
  let current = best;
  let trials = 0;
  while (goesOn(trials)) {
    const attempt = await Attempt.start(challenge);
    try {
      for (let i = 0; i < TRIALS_PER_ATTEMPT && goesOn(trials); i++, trials++) {
        const found = play(attempt, changed(current, random), random);
        // An equal score is accepted too, so that the search gets to other solutions.
        if (!found || scoreOf(found) > scoreOf(current)) continue;
        current = found;
        if ((scoreOf(found) - scoreOf(best) || found.length - best.length) < 0) best = found;
      }
    } finally {
      attempt.dispose();
    }
  }
  return { moves: best, trials };
}

/** Usually removes an action, and then makes up to three other changes. */
function changed(moves: readonly Move[], random: Random): Plan {
  const plan: Plan = moves.filter(({ type }) => type !== 'answer');
  const actions = [...plan.keys()].filter((i) => (plan[i] as Move).type !== 'wait');
  if (actions.length > 0 && random.chance(0.8)) plan.splice(random.pick(actions), 1);
  const place = () => random.between(0, plan.length);
  const changes = [
    () => plan.splice(place(), 1),
    () => plan.splice(place(), 1, 'action'),
    () => plan.splice(place(), 1, 'wait'),
    () => plan.splice(place(), 0, 'wait'),
    () => plan.splice(place(), 0, ...plan.splice(place(), 1)),
  ];
  for (let count = random.between(0, 3); count > 0; count--) random.pick(changes)();
  return plan;
}

/** Plays a plan without the moves that are not offered, and answers each question. `null`: the goal is not met. */
function play(attempt: Attempt, plan: Plan, random: Random): Move[] | null {
  const isKept = (step: Plan[number] | undefined, move: Move) => typeof step === 'object' && isSameMove(step, move);
  const differs = attempt.moves.findIndex(({ move }, i) => !isKept(plan[i], move));
  if (differs >= 0) attempt.undo(attempt.moves.length - differs);
  for (const step of [...plan.slice(attempt.moves.length), ...LAST_WAITS]) {
    const offered = attempt
      .offered()
      .filter(({ type }) => type !== 'answer' && (type === 'wait') === (step === 'wait'));
    if (typeof step === 'object') attempt.tryPlay(step);
    else if (offered.length > 0) attempt.tryPlay(random.pick(offered));
    answer(attempt);
  }
  return attempt.status.solved ? attempt.moves.map(({ move }) => move) : null;
}

function answer(attempt: Attempt): void {
  const part = attempt.challenge.goal[attempt.status.parts.indexOf('current')];
  const option = part && 'answer' in part ? part.answer.findIndex(({ correct }) => correct) + 1 : 0;
  if (option > 0 && attempt.tryPlay({ type: 'answer', option })) answer(attempt);
}
