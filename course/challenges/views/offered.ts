// The offered moves as buttons: a bar below the ring, and a list beside it. A button that does not apply keeps its place.

import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { type Move, subjectOf } from '../index.js';
import type { Board } from './board.js';
import { barMoves, serversOf } from './places.js';

const GROUPS = ['client', 'server', 'link', 'cluster', 'more', 'message'] as const;

function moveButtons(board: Board, moves: readonly Move[]): unknown {
  const { session, words } = board;
  const playable = new Set(session.playable.map((move) => JSON.stringify(move)));
  const button = (move: Move) => {
    const isEnabled = playable.has(JSON.stringify(move));
    const isPlainWait = move.type === 'wait' && !move.until && !move.ms;
    const hint = isPlainWait ? words.waitHint : move.type === 'wait' && move.until ? words.changeHint : nothing;
    return html`<button type="button" class=${isPlainWait ? 'primary' : ''} data-move=${move.type} title=${hint} aria-disabled=${!isEnabled}
      @click=${() => isEnabled && board.run(() => session.play(move))}>${board.moveText({ move })}</button>`;
  };
  return repeat(moves, (move) => JSON.stringify(move), button);
}

/** What is always within reach: the waits, moves that have no place in the ring, Hint and Undo. */
export function playBar(board: Board): TemplateResult | typeof nothing {
  const { session, words } = board;
  const { challenge, attempt, state } = session;
  if (state.scene.kind === 'replay') return nothing;
  const { waits, placeless } = barMoves(session.own);
  const help = (name: string, label: string, title: string, isEnabled: boolean, work: () => void) =>
    html`<button type="button" data-do=${name} title=${title} aria-disabled=${!isEnabled}
      @click=${() => isEnabled && board.run(work)}>${label}</button>`;
  const hasHint = session.isTrying && state.hints < challenge.hints.length;
  return html`
    ${placeless.length > 0 ? html`<div class="move-row placeless">${moveButtons(board, placeless)}</div>` : nothing}
    <div class="move-row">
      ${moveButtons(board, waits)}
      <div class="move-help">
        ${challenge.hints.length > 0 ? help('hint', words.hint, words.nextHint, hasHint, () => session.hint()) : nothing}
        ${help('undo', words.undo, words.undoLast, attempt.moves.length > 0, () => session.undo())}
      </div>
    </div>`;
}

/** The other moves: those of the start by what they act on, then later ones in order, and last those on messages in flight. */
export function offered(board: Board): TemplateResult {
  const { session, words } = board;
  const { own, playable, isLookingBack } = session;
  const inBar = Object.values(barMoves(own)).flat();
  const isOnMessage = (move: Move) => subjectOf(move).kind === 'message';
  const kept = own.everOffered().filter((move) => !inBar.includes(move) && !isOnMessage(move));
  const groupOf = (move: Move) =>
    own.firstOffered.includes(move) && move.type !== 'wait' ? subjectOf(move).kind : 'more';
  const group = (kind: (typeof GROUPS)[number]) => {
    const moves = kind === 'message' ? playable.filter(isOnMessage) : kept.filter((move) => groupOf(move) === kind);
    // Each server has a row of its own.
    const rowOf = (move: Move) => (kind === 'server' ? (serversOf(move)[0] ?? 0) : 0);
    const inRow = (id: number) => moves.filter((move) => rowOf(move) === id);
    const row = (id: number) => html`<div class="move-row">${moveButtons(board, inRow(id))}</div>`;
    const rows = [...new Set(moves.map(rowOf))].sort((a, b) => a - b);
    if (rows.length === 0) return nothing;
    return html`<div class="move-group" data-group=${kind} role="group" aria-label=${words.groups[kind]}>
      <span aria-hidden="true">${words.groups[kind]}</span>${repeat(rows, (id) => id, row)}
    </div>`;
  };
  return html`
    <h3 class="section-title">${words.nextMove}</h3>
    <p class="quiet stacked"><span ?inert=${isLookingBack}>${words.paused}</span><span ?inert=${!isLookingBack}>${words.lookingBack}</span></p>
    ${GROUPS.map(group)}
  `;
}
