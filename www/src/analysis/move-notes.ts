// Two notes bracket the actions of a staging move. Their texts are stored data: see docs/reference/compatibility.md.

import type { Action, Marker } from './index.js';

export const NOTE_PREFIX = 'raft-move:';

/** Whether an action is a note of the Sandbox: an end of a staging move, or a press that concerns the membership. */
export const isMoveAction = (action: Action): boolean =>
  action.type === 'note' && /^raft-move:((begin|end|add|voters) |stop$)/.test(action.text);

/** Which end of a move an action marks, if any. */
export const bracketOf = (action: Action): string | undefined =>
  action.type === 'note' ? /^raft-move:(begin|end) /.exec(action.text)?.[1] : undefined;

/** Of a staging move, keeps only its last note, flagged `isMove`, and any violations. */
export function foldMoves(markers: readonly Marker[]): Marker[] {
  const kept: (Marker & { isMove?: true })[] = [];
  let begin = -1;
  for (const marker of markers) {
    const bracket = marker.event === 'acted' && bracketOf(marker.data);
    if (bracket === 'end' && begin >= 0) kept.push(...kept.splice(begin).filter(({ kind }) => kind === 'violation'));
    if (bracket) begin = bracket === 'begin' ? kept.length : -1;
    kept.push(bracket === 'end' ? { ...marker, isMove: true } : marker);
  }
  return kept;
}
