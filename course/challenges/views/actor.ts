// Lets the learner make the offered moves in the ring.

import type { Selection } from '../../../www/src/analysis/index.js';
import type { Run } from '../../../www/src/engine/run.js';
import type { Actor } from '../../../www/src/ui/actor.js';
import type { MenuContent, MenuItem } from '../../../www/src/ui/controls/menu.js';
import { type Move, subjectOf } from '../index.js';
import { isSameMove } from '../patterns.js';
import type { Board } from './board.js';
import { barMoves, isPartition, MAX_NAMED, movesAt, partitionInto, serversWith } from './places.js';

const GROUPS = ['server', 'client', 'cluster', 'link', 'message'] as const;

export function actorOf(current: () => Board): Actor {
  const offered = () => current().session.playable;
  return {
    canAct: () => offered().length > 0,
    hasMoves: (run, selection) => movesAt(selection, menuMoves(current()), run).length > 0,
    menuOf: (run, selection) => menuOf(current(), run, selection),
    partitions: {
      areOffered: () => offered().some(isPartition),
      make(sides) {
        const { session, words, run } = current();
        const move = partitionInto(sides, offered());
        run(() => (move ? session.play(move) : session.say(words.noSuchPartition)));
      },
    },
  };
}

/** The bar's moves are within reach without a menu. Heal is in both, because one looks for it at a cut link. */
function menuMoves({ session }: Board): Move[] {
  const { placeless } = barMoves(session.own);
  const isInBar = (move: Move) => move.type === 'wait' || placeless.some((one) => isSameMove(one, move));
  return session.playable.filter((move) => move.type === 'heal' || !isInBar(move));
}

function menuOf(board: Board, run: Run, selection: Selection): MenuContent | null {
  const { session, words } = board;
  const title = titleOf(board, run, selection);
  if (title === null || session.playable.length === 0) return null;
  const moves = movesAt(selection, menuMoves(board), run);
  const item = (move: Move): MenuItem => ({
    name: move.type,
    label: board.moveText({ move }),
    run: () => board.run(() => session.play(move)),
  });
  const groups = GROUPS.map((kind) => moves.filter((move) => subjectOf(move).kind === kind).map(item));
  const others = serversWith(menuMoves(board), run).map((id) => board.t.serverName(id));
  const label = others.length > 0 && others.length <= MAX_NAMED ? words.tryOneOf(others) : words.noMoveHere;
  const none: MenuItem = { name: 'none', label, disabled: true, run() {} };
  return { title, groups: moves.length > 0 ? groups.filter(({ length }) => length > 0) : [[none]] };
}

/** `null` for a message that has arrived. */
function titleOf({ t }: Board, run: Run, selection: Selection): string | null {
  if (selection.kind === 'server') return t.serverName(selection.id);
  if (selection.kind === 'link') return t.linkTitle(selection.a, selection.b);
  const { messages, header } = run.frame();
  const message = messages.slice(0, header.messages).find(({ id }) => id === selection.id);
  return message ? `${t.serverName(message.from)} → ${t.serverName(message.to)}` : null;
}
