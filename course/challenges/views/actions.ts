// The right column: what the learner can do next, or the verdict.

import { html, nothing, type TemplateResult } from 'lit';
import type { Option, Part } from '../index.js';
import type { Board } from './board.js';
import { offered } from './offered.js';
import type { Scene } from './session.js';
import { win } from './win.js';

export function actions(board: Board): TemplateResult {
  const { scene } = board.session.state;
  const { solved, parts } = scene.attempt.status;
  if (scene.kind === 'replay') return replay(board, scene);
  if (solved) return win(board, scene.attempt.moves.at(-1)?.option?.reason ? feedback(board) : nothing);
  if (scene.kind === 'solution') return nextOfSolution(board);
  const hasEnded = parts.includes('failed') || scene.attempt.offered().length === 0;
  if (hasEnded) return html`${linkProblem(board)}${failure(board)}`;
  // What comes and goes follows the moves, which keep their places.
  return html`${offered(board)}${question(board)}${linkProblem(board)}`;
}

function currentPart({ session: { challenge, attempt } }: Board): Part | undefined {
  return challenge.goal[attempt.status.parts.indexOf('current')];
}

function linkProblem({ session: { own, state }, words }: Board) {
  const { refused } = own.status;
  const problem = state.link === 'unreadable' ? words.unreadable : refused !== null && words.refused(refused + 1);
  return problem ? html`<p class="callout bad" data-verdict="refused">${problem}</p>` : nothing;
}

const lastAnswer = ({ session }: Board) => session.attempt.moves.findLast(({ option }) => option)?.option;

/** Whether the last answer was right or wrong, and why. */
function feedback(board: Board) {
  const { words, text } = board;
  const option = lastAnswer(board);
  if (!option) return nothing;
  const reason = option.reason ? text(option.reason) : option.correct ? nothing : words.tryAgain;
  return html`<p class="callout feedback ${option.correct ? '' : 'bad'}"><b>${option.correct ? words.rightAnswer : words.wrongAnswer}</b> ${reason}</p>`;
}

function question(board: Board) {
  const { session, text } = board;
  const part = currentPart(board);
  if (!part || !('answer' in part)) return feedback(board);
  const choice = (option: Option, i: number) => {
    const wasChosen = session.attempt.moves.some((played) => played.option === option);
    const label = html`${wasChosen ? '✕ ' : nothing}${text(option)}`;
    return board.button('answer', label, () => session.play({ type: 'answer', option: i + 1 }));
  };
  const isAfterRightAnswer = lastAnswer(board)?.correct;
  return html`<div class="question">
    ${isAfterRightAnswer ? feedback(board) : nothing}
    <h3>${text(part)}</h3>
    <div class="choices">${part.answer.map(choice)}</div>
    ${isAfterRightAnswer ? nothing : feedback(board)}
  </div>`;
}

function failure({ session, words, text }: Board): TemplateResult {
  const { deadEnd, parts } = session.attempt.status;
  const reason = deadEnd ?? session.challenge.goal[parts.indexOf('failed')];
  // The goal was met before a move of the link that is not allowed.
  const isRefused = parts.every((part) => part === 'met');
  return html`<div data-verdict="failed">
    ${isRefused ? nothing : html`<h3 class="verdict-title">${deadEnd ? words.deadEnd : words.overLimit}</h3>`}
    ${reason ? html`<p class="prose">${text(reason)}</p>` : nothing}
    <p class="quiet">${words.goBack}</p>
  </div>`;
}

function nextOfSolution(board: Board): TemplateResult {
  const { session, words, moveText, text, button } = board;
  const { challenge, attempt } = session;
  const written = challenge.solution[attempt.moves.length];
  const move = written && attempt.resolve(written);
  const part = currentPart(board);
  const option = move?.type === 'answer' && part && 'answer' in part ? part.answer[move.option - 1] : undefined;
  const next =
    move &&
    button(
      'next-move',
      words.playNext(moveText({ move, ...(option && { option }) })),
      () => session.play(move),
      'primary',
    );
  return html`
    <h3 class="verdict-title">${words.solutionTitle}</h3>
    ${option && part ? html`<p class="prose">${text(part)}</p>` : nothing}
    <div class="choices">${next ?? html`<p class="callout bad">${words.solutionFails}</p>`}</div>
  `;
}

function replay(board: Board, { attempt, stop, skipped, of }: Extract<Scene, { kind: 'replay' }>): TemplateResult {
  const { session, t, words, moveText, text, button } = board;
  const { withRule } = session.challenge;
  const lost = of.attempt.moves.filter((_, i) => skipped.includes(i)).map((played) => moveText(played));
  return html`<div data-verdict="replay">
    <h3 class="verdict-title">${words.replayTitle}</h3>
    <p class="prose">${attempt.status.solved ? words.stillMet : words.notMet}</p>
    ${stop ? html`<p class="callout stop"><b>${words.stops}</b> ${t.happened(stop.event)}</p>` : nothing}
    ${withRule && !attempt.status.solved ? html`<p class="prose">${text(withRule)}</p>` : nothing}
    ${lost.length > 0 ? html`<p class="quiet">${words.skipped(lost)}</p>` : nothing}
    <div class="choices">
      ${stop ? button('show-event', words.showEvent, () => session.lookAt(stop)) : nothing}
      ${button('show-end', words.showEnd, () => session.lookAt(attempt.position))}
    </div>
  </div>`;
}
