// The progress towards the goal, at the top of the ring.

import { html, nothing, type TemplateResult } from 'lit';
import type { EventView } from '../../../www/src/analysis/index.js';
import { can } from '../../../www/src/engine/run.js';
import { countedMoves, type Part, subjectOf } from '../index.js';
import type { Board } from './board.js';
import { outcomeOf } from './outcome.js';
import { isPartition, MAX_NAMED, serversOf, serversWith } from './places.js';

export function goalTrack(board: Board): TemplateResult {
  const { session, t, words, text } = board;
  const { challenge, attempt } = session;
  const { parts, heldMs } = attempt.status;
  const moves = attempt.moves.map(({ move }) => move);
  const segment = (part: Part, i: number) => {
    if ('limit' in part) return nothing;
    const held = 'hold' in part && parts[i] === 'current' ? (heldMs ?? 0) / part.ms : 0;
    return html`<progress data-state=${parts[i] ?? 'open'} .value=${parts[i] === 'met' ? 1 : held}></progress>`;
  };
  const limit = (part: Part, i: number) =>
    'limit' in part
      ? html`<span class="limit" data-state=${parts[i] ?? 'open'}>${text(part)} <b>${countedMoves(part, moves)}/${part.limit}</b></span>`
      : nothing;
  const goals = challenge.goal.filter((part) => !('limit' in part));
  // A single goal has progress to show only while it is being held.
  const hasBar = goals.length > 1 || goals.some((part) => 'hold' in part);
  const isEmpty = goals.length === 1 && parts.includes('current') && !heldMs;
  return html`<div class="goal-track">
    ${hasBar ? html`<div class="segments" aria-hidden="true" ?inert=${isEmpty}>${challenge.goal.map(segment)}</div>` : nothing}
    <div class="stacked">
      <p class="current-goal">${headline(board)}</p>
      ${challenge.goal.map((part) => ('limit' in part ? nothing : html`<p inert>${partLine(board, part)}</p>`))}
    </div>
    <p class="goal-notes">${challenge.goal.map(limit)}<span class="stacked">
      <span ?inert=${!session.isUntouched}>${howToMove(board) ?? words.paused}</span>
      <span class="last-outcome">${session.isAtEnd ? outcomeOf(session, moves.length - 1, t) : nothing}</span>
    </span></p>
  </div>`;
}

function headline(board: Board): TemplateResult {
  const { session, t, words, text } = board;
  const { challenge, attempt, explainedEvent } = session;
  const { parts, deadEnd, solved } = attempt.status;
  if (explainedEvent && session.isAtDecision) {
    const { moment } = challenge.explanation;
    const what = moment ? text(moment) : can(attempt.run, 'raft') ? t.happened(explainedEvent as EventView) : nothing;
    return html`<b>${words.decidingMoment}</b> ${what}`;
  }
  if (parts.includes('failed')) return html`<b>${deadEnd ? words.deadEnd : words.overLimit}</b>`;
  const part = challenge.goal[parts.indexOf('current')];
  return part ? partLine(board, part) : html`<b>${solved ? words.solutionEnds : words.goBack}</b>`;
}

function partLine({ session, words, text }: Board, part: Part): TemplateResult {
  const all = session.challenge.goal.filter((one) => !('limit' in one));
  return html`<b>${words.currentPart(all.indexOf(part) + 1, all.length)}</b> ${'answer' in part ? words.answerNow : text(part)}`;
}

/** Says what can be tapped at the start, if anything can. */
function howToMove({ session: { own }, t, words }: Board): string | undefined {
  const placed = own.firstOffered.filter((move) => serversOf(move).length > 0);
  if (placed.length === 0) return undefined;
  if (placed.some(isPartition)) return words.howTo.partition;
  const kinds = placed.map((move) => subjectOf(move).kind);
  if (kinds.includes('message')) return words.howTo.message;
  if (kinds.includes('link')) return words.howTo.link;
  const servers = serversWith(placed, own.run);
  const isNamed = servers.length < own.run.frame().header.servers && servers.length <= MAX_NAMED;
  return isNamed ? words.tapOneOf(servers.map((id) => t.serverName(id))) : words.howTo.server;
}
