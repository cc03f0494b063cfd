// What the learner sees once the goal is met.

import { html, nothing, type TemplateResult } from 'lit';
import { languageIn } from '../../../www/src/i18n/index.js';
import { bestMoves, scoreOf } from '../index.js';
import type { Board } from './board.js';
import { copiedLink } from './task.js';
import { firstSentence, marked } from './text.js';

/** `feedback` is about the answer that was the last move. */
export function win(board: Board, feedback: unknown): TemplateResult {
  const { session, t, words, button } = board;
  const { challenge, attempt, explainedEvent } = session;
  const isOwn = attempt === session.own;
  const [why, more] = firstSentence(challenge.explanation[languageIn(t.tag)]);
  return html`<div data-verdict="solved">
    <div class="win">
      <h3 class="verdict-title">✓ ${isOwn ? words.solved : words.solutionEnds}</h3>
      <p class="prose">${marked(why)}</p>
      ${isOwn ? scores(board) : nothing}
    </div>
    ${more ? html`<p class="prose">${marked(more)}</p>` : nothing}
    ${feedback}
    ${isOwn ? bestAnswer(board) : nothing}
    <div class="choices">
      ${copiedLink(board, 'invitation')}
      ${explainedEvent ? button('show-event', words.showEvent, () => session.replayDecision()) : nothing}
      ${challenge.without ? button('replay', isOwn ? words.replay : words.replaySolution, () => session.replayWithRule()) : nothing}
      ${isOwn ? html`<div class="move-row"><slot name="next"></slot>${button('invite', words.invite, () => session.invite())}</div>` : nothing}
    </div>
  </div>`;
}

function scores({ session: { challenge, score, toBeat }, words }: Board): TemplateResult | typeof nothing {
  const best = scoreOf(bestMoves(challenge));
  // Waits and answers alone meet this goal.
  if (best === 0) return nothing;
  const item = (name: keyof typeof words.scores, value: number) =>
    html`<div data-score=${name}><dt>${words.scores[name]}</dt><dd>${value}</dd></div>`;
  return html`<dl class="scores">${item('own', score)}${toBeat === null ? nothing : item('friend', toBeat)}${item('best', best)}</dl>
    <p class="quiet">${words.rating(Math.sign(score - best))} ${words.notCounted}</p>`;
}

/** It gives the moves away, so it is folded. */
function bestAnswer({ session: { challenge, score }, words, text, moveText }: Board): TemplateResult | typeof nothing {
  const moves = bestMoves(challenge);
  const { reason } = challenge.best ?? {};
  if (score <= scoreOf(moves) && !reason) return nothing;
  const made = moves.filter(({ type }) => type !== 'answer');
  return html`<details class="best-answer"><summary>${words.bestAnswer(scoreOf(moves))}</summary>
    ${reason ? html`<p class="prose">${text(reason)}</p>` : nothing}
    <ol>${made.map((move) => html`<li>${moveText({ move })}</li>`)}</ol>
  </details>`;
}
