// The offered moves as buttons: a bar below the stage, and a list of those that can also be made on it.

import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { type Move, subjectOf } from '../../challenge/index.js';
import type { Board } from './board.js';
import { serversOf } from './places.js';

const GROUPS = ['client', 'server', 'link', 'message', 'cluster'] as const;

function moveButtons(board: Board, moves: readonly Move[]): unknown {
  const { session, words } = board;
  const button = (move: Move) => {
    const isPlainWait = move.type === 'wait' && !move.until && !move.ms;
    const hint = isPlainWait ? words.waitHint : move.type === 'wait' && move.until ? words.changeHint : nothing;
    return html`<button type="button" class=${isPlainWait ? 'primary' : ''} data-move=${move.type} title=${hint}
      @click=${() => board.run(() => session.play(move))}>${board.moveText({ move })}</button>`;
  };
  return repeat(moves, (move) => JSON.stringify(move), button);
}

/** What is always within reach: the moves that have no place on the stage, the waits, Hint and Undo. After a win, the way on. */
export function playBar(board: Board): TemplateResult | typeof nothing {
  const { session, words, button } = board;
  const { challenge, playable, attempt, state } = session;
  if (state.scene.kind === 'replay') return nothing;
  const waits = playable.filter(({ type }) => type === 'wait');
  const placeless = playable.filter((move) => !waits.includes(move) && serversOf(move).length === 0);
  const isWon = attempt === session.own && attempt.status.solved;
  const invite = button('invite', words.invite, () => session.invite());
  // A button that has nothing left to do keeps its place and the focus.
  const help = (name: string, label: string, title: string, isEnabled: boolean, work: () => void) =>
    html`<button type="button" data-do=${name} title=${title} aria-disabled=${!isEnabled}
      @click=${() => isEnabled && board.run(work)}>${label}</button>`;
  return html`
    ${placeless.length > 0 ? html`<div class="move-row placeless">${moveButtons(board, placeless)}</div>` : nothing}
    <div class="move-row">
      ${isWon ? html`<slot name="next"></slot>${invite}` : moveButtons(board, waits)}
      <div class="move-help">
        ${session.isTrying && challenge.hints.length > 0 ? help('hint', words.hint, words.nextHint, state.hints < challenge.hints.length, () => session.hint()) : nothing}
        ${help('undo', words.undo, words.undoLast, attempt.moves.length > 0, () => session.undo())}
      </div>
    </div>`;
}

/** The moves of the stage's menus, grouped by what they act on. */
export function offered(board: Board): TemplateResult {
  const { session, words } = board;
  const placed = session.playable.filter((move) => serversOf(move).length > 0);
  const group = (kind: (typeof GROUPS)[number]) => {
    const moves = placed.filter((move) => subjectOf(move).kind === kind);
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
    <p class="quiet">${session.isLookingBack ? words.lookingBack : words.paused}</p>
    ${GROUPS.map(group)}
  `;
}
