// Where on the cluster each move is made.

import { KIND_NAMES, type Selection } from '../../../www/src/analysis/index.js';
import type { Run } from '../../../www/src/engine/run.js';
import { type Attempt, type Move, subjectOf } from '../index.js';

/** The fields of an action that name a server. */
const SERVER_FIELDS = ['server', 'target', 'addLearner', 'addVoter', 'demote', 'remove'];

/** A hint names the servers that have a move, unless there are more than this. */
export const MAX_NAMED = 4;

/** The servers that a move acts on. Some have none, such as a request that finds the leader. */
export function serversOf(move: Move): number[] {
  const subject = subjectOf(move);
  if (subject.kind === 'link') return [subject.a, subject.b];
  if (subject.kind === 'message') return [subject.from, subject.to];
  if (move.type === 'partition') {
    const smallest = Math.min(...move.groups.map(({ length }) => length));
    return move.groups.filter(({ length }) => length === smallest).flat();
  }
  return SERVER_FIELDS.flatMap((field): number | [] => Object(move)[field] ?? []);
}

/** The bar never grows and must leave room for the cluster, so it has only moves of the start, and few of them. */
export function barMoves({ firstOffered }: Attempt): { waits: Move[]; placeless: Move[] } {
  const waits = firstOffered.filter(({ type }) => type === 'wait');
  const placeless = firstOffered.filter((move) => move.type !== 'wait' && serversOf(move).length === 0);
  return { waits: waits.slice(0, 4), placeless: placeless.slice(0, 2) };
}

/** Those of the moves that belong in the menu of a server, a link or a message. A move without servers is in each server's. */
export function movesAt(selection: Selection, moves: readonly Move[], run: Run): Move[] {
  if (selection.kind === 'server')
    return moves.filter((move) => serversOf(move).length === 0 || serversOf(move).includes(selection.id));
  if (selection.kind === 'message') return moves.filter((move) => messageOf(move, run) === selection.id);
  const { a, b } = selection;
  const isCut = run.frame().cut(a, b) || run.frame().cut(b, a);
  return moves.filter((move) => {
    const { kind } = subjectOf(move);
    if (move.type === 'heal') return isCut;
    return (kind === 'link' || kind === 'message') && [a, b].every((id) => serversOf(move).includes(id));
  });
}

/** The servers whose menus have one of these moves. */
export const serversWith = (moves: readonly Move[], run: Run): number[] =>
  run.frame().servers.flatMap(({ id }) => (movesAt({ kind: 'server', id }, moves, run).length > 0 ? id : []));

/** The id of the message in flight that a move acts on. */
function messageOf(move: Move, run: Run): number | undefined {
  if (!('message' in move) || typeof move.message !== 'object') return undefined;
  const { kind, from, to, pick } = move.message;
  const { messages, header } = run.frame();
  return messages
    .slice(0, header.messages)
    .filter((one) => one.from === from && one.to === to && (!kind || KIND_NAMES[one.kind] === kind))
    .at(pick === 'newest' ? -1 : 0)?.id;
}

export const isPartition = ({ type }: Move): boolean => type === 'partition' || type === 'isolate';

/** The move that separates one group of servers from the other. */
export function partitionInto(sides: readonly number[][], moves: readonly Move[]): Move | undefined {
  const isSide = (group: number[]) => sides.some((side) => String(side) === String(group));
  return moves.find((move) =>
    move.type === 'partition' ? move.groups.every(isSide) : move.type === 'isolate' && isSide([move.server]),
  );
}
