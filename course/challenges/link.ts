// A learner's moves in a link: `v1.` and their JSON in base64url. The verdict is not in it: opening a link replays it.

import { pageError } from '../../www/src/scenario/reasons.js';
import { fromBase64, toBase64Url } from '../../www/src/util/base64.js';
import { checkedMoves } from './shape.js';
import type { Move } from './types.js';

const PREFIX = 'v1.';
const MAX_LENGTH = 100_000;

/** The result needs no escaping in a URL or an attribute. It is empty if there are no moves. */
export function encodeMoves(moves: readonly Move[]): string {
  if (moves.length === 0) return '';
  const short = moves.map((move) => (Object.keys(move).length === 1 ? move.type : move));
  return PREFIX + toBase64Url(new TextEncoder().encode(JSON.stringify(short)));
}

/** Throws `movesDamaged`. Whether the moves are allowed is decided by `Attempt.replay`. */
export function decodeMoves(text: string): Move[] {
  if (text === '') return [];
  if (!text.startsWith(PREFIX) || text.length > MAX_LENGTH) throw pageError('movesDamaged', {});
  try {
    const json = new TextDecoder('utf-8', { fatal: true }).decode(fromBase64(text.slice(PREFIX.length)));
    return checkedMoves(JSON.parse(json), 'moves');
  } catch {
    throw pageError('movesDamaged', {});
  }
}
