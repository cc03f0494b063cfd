// The left column: what is asked, the hints, the moves so far, and the tools.

import { html, nothing, type TemplateResult } from 'lit';
import { selectOnce } from '../../../www/src/ui/controls/select-once.js';
import { bestMoves, countedMoves, type Part, type PartStatus, type PlayedMove, scoreOf } from '../index.js';
import type { Board } from './board.js';
import { outcomeOf } from './outcome.js';

const SIGNS: Record<PartStatus, string> = { met: '✓', current: '○', open: '○', failed: '✕' };

export function task({ session, t, words, text }: Board): TemplateResult {
  const { challenge, attempt, toBeat } = session;
  const hints = session.isTrying ? challenge.hints.slice(0, session.state.hints) : [];
  const { parts, heldMs } = attempt.status;
  const moves = attempt.moves.map(({ move }) => move);
  const count = (part: Part, state: PartStatus) => {
    if ('limit' in part) return `(${countedMoves(part, moves)}/${part.limit})`;
    return 'hold' in part && state === 'current' && heldMs !== null ? words.held(t.ms(heldMs), t.ms(part.ms)) : nothing;
  };
  const row = (part: Part, i: number) => {
    const state = parts[i] ?? 'open';
    // A question may give away what is about to happen.
    const isHidden = 'answer' in part && state === 'open';
    return html`<li data-state=${state}>
      <span class="part-sign" role="img" aria-label=${words.partStates[state]}>${SIGNS[state]}</span>
      <span>${isHidden ? words.laterQuestion : text(part)} ${count(part, state)}</span>
    </li>`;
  };
  return html`
    <div class="brief">
      <h2 part="title">${text(challenge.title)}</h2>
      <p class="prose">${text(challenge.brief)}</p>
      ${toBeat === null ? nothing : html`<p class="to-beat">${words.toBeat(toBeat)}</p>`}
    </div>
    <div class="all-goals">
      <h3 class="section-title">${words.goal}</h3>
      <ol class="rows goal">${challenge.goal.map(row)}</ol>
    </div>
    ${hints.map((hint, i) => html`<p class="callout hint"><b>${words.hintOf(i + 1, challenge.hints.length)}</b> ${text(hint)}</p>`)}
  `;
}

export function progress(board: Board): TemplateResult {
  const { session, t, words, moveText } = board;
  const { challenge, attempt, state } = session;
  const { kind } = state.scene;
  const { moves } = attempt;
  const title = {
    own: words.yourMoves(session.score, scoreOf(bestMoves(challenge))),
    solution: words.solution(moves.length, challenge.solution.length),
    replay: words.replayMoves,
  };
  const duration = ({ move, timeMs }: PlayedMove, i: number) => {
    const ms = timeMs - (moves[i - 1] ?? attempt.start).timeMs;
    if (move.type !== 'wait' || (move.ms && t.ms(ms) === t.ms(move.ms))) return nothing;
    return html` <span class="quiet">${move.ms ? words.stoppedAfter(t.ms(ms)) : t.ms(ms)}</span>`;
  };
  const row = (played: PlayedMove, i: number) => html`<li>
    <button type="button" class="plain" title=${words.showMove} @click=${() => board.run(() => session.lookAt(played))}
      ><span class="number">${i + 1}</span> <span>${moveText(played)}${duration(played, i)}</span></button>
    <p class="move-outcome">${outcomeOf(session, i, t) || nothing}</p>
  </li>`;
  return html`
    <h3 class="section-title">${title[kind]}</h3>
    ${moves.length > 0 ? html`<ol class="rows played-moves">${moves.map(row)}</ol>` : html`<span class="quiet">${words.noMoves}</span>`}
    ${kind === 'own' ? copiedLink(board, 'moves') : nothing}
  `;
}

export function copiedLink({ session, words }: Board, kind: 'moves' | 'invitation'): TemplateResult | typeof nothing {
  const { copied } = session.state;
  if (copied?.kind !== kind) return nothing;
  return html`<p class="callout copied"><label>${copied.isOnClipboard ? words.linkCopied : words.copyByHand} ${words.linkHolds[kind]}
    <input type="text" readonly .value=${copied.url} @focus=${(event: Event) => (event.target as HTMLInputElement).select()}
      ${copied.isOnClipboard ? nothing : selectOnce(copied)} /></label></p>`;
}

export function tools({ session, words, button }: Board): TemplateResult {
  const { scene } = session.state;
  if (scene.kind !== 'own')
    return button('back', scene.kind === 'replay' ? words.backFromReplay : words.back, () => session.back());
  return html`
    ${button('solution', words.showSolution, () => session.showSolution(), 'ghost small')}
    ${button('start-over', words.startOver, () => session.startOver(), 'ghost small')}
    ${button('copy-link', words.copyLink, () => session.copyLink(), 'ghost small')}
  `;
}
