import type { Marker } from '../../analysis/index.js';
import { type RecordedMove, readMoveNote } from '../../analysis/staging-move.js';
import type { Run } from '../../engine/run.js';

/** The staging moves of the current branch. One that a fork has cut short is left out: its actions count singly. */
export function stagingMoves(run: Run, markers: readonly Marker[] = run.markers({ commits: false })): RecordedMove[] {
  const moves: RecordedMove[] = [];
  const exists = (id: number): boolean => id <= run.frame().header.servers;
  let begin: number | undefined;
  for (const marker of markers) {
    const note = marker.event === 'acted' && readMoveNote(marker.data);
    if (!note) continue;
    const { move, result } = note;
    if (begin && result?.servers.every(exists) && (move.kind === 'splitVote' || exists(move.server)))
      moves.push({ ...result, move, begin, end: marker.step });
    begin = result ? undefined : marker.step;
  }
  return moves;
}
