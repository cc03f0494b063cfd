// The Sandbox's moves that take several actions: Make leader, Replicate only here and Split vote.

import type { Action } from './index.js';
import { NOTE_PREFIX } from './move-notes.js';

/** To replicate to the leader itself is to replicate to nobody. */
export type StagingMove = { kind: 'elect' | 'replicate'; server: number } | { kind: 'splitVote' };

const OUTCOMES = [
  'done',
  'needless',
  'down',
  'notVoter',
  'noMajority',
  'logBehind',
  'leaderAlive',
  'lease',
  'noLeader',
  'held',
  'gaveUp',
] as const;
export type MoveOutcome = (typeof OUTCOMES)[number];

export interface MoveResult {
  outcome: MoveOutcome;
  /** The voters that stand in the way, the candidates of a split vote, or the leader that replicated. */
  servers: number[];
}

/** A move of a run. `begin` and `end` are the steps of its notes. */
export interface RecordedMove extends MoveResult {
  move: StagingMove;
  begin: number;
  end: number;
}

/** The first note of a move or, with a result, its last. */
export function moveNote(move: StagingMove, result?: MoveResult): Action {
  const subject = move.kind === 'splitVote' ? move.kind : `${move.kind} ${move.server}`;
  const words = result ? ['end', subject, result.outcome, ...result.servers] : ['begin', subject];
  return { type: 'note', text: NOTE_PREFIX + words.join(' ') };
}

const NOTE = new RegExp(
  `^${NOTE_PREFIX}(begin|end) (?:(elect|replicate) ([1-9]\\d?)|splitVote)(?: (\\w+)((?: [1-9]\\d?)*))?$`,
);

/** `undefined` for any action that `moveNote` does not return. */
export function readMoveNote(action: Action): { move: StagingMove; result?: MoveResult } | undefined {
  const match = action.type === 'note' && NOTE.exec(action.text);
  if (!match) return undefined;
  const [, bracket, kind, server, word, servers = ''] = match;
  const move: StagingMove =
    kind === 'elect' || kind === 'replicate' ? { kind, server: Number(server) } : { kind: 'splitVote' };
  if (bracket === 'begin') return word ? undefined : { move };
  const outcome = OUTCOMES.find((one) => one === word);
  return outcome && { move, result: { outcome, servers: servers.split(' ').slice(1).map(Number) } };
}
