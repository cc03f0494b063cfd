// The wording of a question, and of the reason for its answer.

import { html, nothing, type TemplateResult } from 'lit';
import type { Exercise, Question } from '../../../../course/challenges/exercises/exercises.js';
import { startsWith } from '../../../../course/challenges/exercises/random-logs.js';
import type { Candidacy, LogsAnalysis } from '../../../src/workshop.js';
import { nameOf, type Strings } from './strings.js';

export function questionText(t: Strings, question: Question): string {
  if (question.kind === 'reachable') return t.canArise;
  return question.kind === 'election' ? t.canWin(question.candidate) : t.isSafe(question.index, question.term);
}

export function explanation(t: Strings, { analysis }: Exercise, question: Question): TemplateResult {
  const { logs, majority, safePrefix } = analysis;
  if (question.kind === 'reachable') return reachability(t, analysis);
  if (question.kind === 'election') return election(t, analysis, question.candidate);
  const [threat] = question.threats;
  if (threat)
    return html`${t.unsafe(question.holders, question.holders.length >= majority, threat)} ${election(t, analysis, threat)}`;
  const holders = logs.filter(({ terms }) => startsWith(terms, safePrefix)).map(({ server }) => server);
  return html`${t.safe(safePrefix.length, safePrefix.at(-1) ?? 0, holders)}`;
}

function election(t: Strings, { elections, majority }: LogsAnalysis, candidate: number): TemplateResult {
  const { votes } = elections[candidate - 1] as Candidacy;
  return html`${t.votes(candidate, votes.filter(({ granted }) => granted).length, majority)}
    <ul>${votes.map(({ voter, granted, reason }) => html`<li>${t.analysis.vote(nameOf(voter), granted, t.lastEntries[reason])}</li>`)}</ul>`;
}

function reachability(t: Strings, { reachability: found }: LogsAnalysis): TemplateResult {
  if (found.verdict === 'undecided') return html`${t.analysis.undecided(found.reason, found.budget)}`;
  if (found.verdict === 'impossible') {
    const { contradiction } = found;
    return html`${t.analysis.impossible(contradiction, nameOf)}
      ${contradiction.property === 'electionRestriction' ? t.newerLogs(contradiction.newerLogs) : nothing}`;
  }
  const { leaders, withoutNoOp } = found.history;
  return html`${withoutNoOp ? t.analysis.withoutNoOp : nothing} ${t.oneHistory}
    <ul>${leaders.map((leadership) => html`<li>${t.leadership(leadership)}</li>`)}</ul>`;
}
