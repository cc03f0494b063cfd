import type { DirectedMove } from '../../model/directed-move.js';

function name(move: DirectedMove): string {
  if (move.kind === 'splitVote') return 'Split vote';
  return move.kind === 'elect' ? `Make S${move.server} leader` : `Replicate to no server but S${move.server}`;
}

/** The controls and notes of directed moves. Their results are worded in `moves/direct/words.ts`. */
export const directing = {
  name,
  note: (move: DirectedMove, isEnd: boolean): string => `the move “${name(move)}” ${isEnd ? 'ends' : 'begins'}`,
  electHint: 'Transfer leadership to this server, or let it start the next election',
  replicateHint: 'Drop the leader’s new entries on their way to the other servers',
  splitHint: 'Let candidates tie. It needs a connected majority without a leader.',
};
