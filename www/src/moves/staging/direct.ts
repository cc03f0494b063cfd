// Carries out a directed move. It is synchronous, and needs only a cluster.

import type { Cluster } from '../../engine.js';
import { type DirectedMove, type MoveResult, moveNote, type RecordedMove } from '../../model/directed-move.js';
import { Director, result } from './director.js';
import { elect } from './elect.js';
import { whyNotOffered } from './offer.js';
import { replicate } from './replicate.js';
import { splitVote } from './split-vote.js';

/** Leaves the run at the move's last step. Throws `RaftError`, and changes nothing, if there is no such server. */
export function direct(run: Cluster, move: DirectedMove): RecordedMove {
  if (move.kind !== 'splitVote') run.inspect(move.server);
  run.act(moveNote(move));
  const begin = run.frame().header.step;
  const ending = carryOut(new Director(run), move);
  run.act(moveNote(move, ending));
  return { ...ending, move, begin, end: run.frame().header.step };
}

function carryOut(director: Director, move: DirectedMove): MoveResult {
  const refusal = whyNotOffered(director.run, move, director.network);
  if (refusal) return result(refusal);
  if (move.kind === 'splitVote') return splitVote(director);
  return { elect, replicate }[move.kind](director, director.server(move.server));
}
