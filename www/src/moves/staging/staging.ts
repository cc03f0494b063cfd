// Carries out a staging move. It is synchronous, and needs only a cluster.

import { type MoveResult, moveNote, type RecordedMove, type StagingMove } from '../../analysis/staging-move.js';
import type { Cluster } from '../../engine.js';
import { elect } from './elect.js';
import { whyNotOffered } from './offer.js';
import { replicate } from './replicate.js';
import { splitVote } from './split-vote.js';
import { result, StagingDriver } from './staging-driver.js';

/** Leaves the run at the move's last step. Throws `RaftError`, and changes nothing, if there is no such server. */
export function stageMove(run: Cluster, move: StagingMove): RecordedMove {
  if (move.kind !== 'splitVote') run.inspect(move.server);
  run.act(moveNote(move));
  const begin = run.frame().header.step;
  const ending = carryOut(new StagingDriver(run), move);
  run.act(moveNote(move, ending));
  return { ...ending, move, begin, end: run.frame().header.step };
}

function carryOut(driver: StagingDriver, move: StagingMove): MoveResult {
  const refusal = whyNotOffered(driver.run, move, driver.network);
  if (refusal) return result(refusal);
  if (move.kind === 'splitVote') return splitVote(driver);
  return { elect, replicate }[move.kind](driver, driver.server(move.server));
}
