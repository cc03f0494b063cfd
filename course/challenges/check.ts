// Plays a challenge and lists what is wrong with it. The tests and `npm run challenge` use this.

import type { BaselineRun } from '../../www/src/engine/baseline-run.js';
import { can } from '../../www/src/engine/run.js';
import type { Bilingual } from '../../www/src/scenario/lessons/lesson.js';
import { baselineState, raftState } from '../lesson-check/describe.js';
import { Attempt } from './attempt.js';
import { scoreOf } from './score.js';
import type { RunEvent } from './simulation.js';
import type { Challenge, Move } from './types.js';
import { replayWithRule } from './with-rule.js';

const MAX_SOLUTION = 15;
/** A learner who does nothing waits this many times, or in a busy cluster for this many steps. */
const IDLE_WAITS = 20;
const IDLE_STEPS = 8_000;
const MAX_EVENTS_SHOWN = 24;
/** The kinds of event that are not printed. The state lists the violations. */
const ROUTINE =
  /^(sent|delivered|lost|write|acted|applied|electionTimeout|appendAcc|progress|voteCounted|called|asked|violated)/;
const CITATION = /§\s?\d|Figure \d|图 ?\d/;

type Log = (text: string) => void;

const brief = (value: unknown): string => JSON.stringify(value).replaceAll('"', '');
const moveText = ({ type, ...fields }: Move): string => type + (Object.keys(fields).length > 0 ? brief(fields) : '');
const eventText = ({ kind, server, data }: RunEvent): string =>
  `${server ? `S${server} ` : ''}${kind}${data ? brief(data) : ''}`;

function stateText({ run, status }: Attempt): string {
  const state = can(run, 'cluster') ? raftState(run) : baselineState((run as BaselineRun).cluster);
  const notes = [
    status.deadEnd && `DEAD END: ${status.deadEnd.en}`,
    status.wrongAnswer && 'WRONG',
    status.solved && 'SOLVED',
  ];
  return `${state}\n    goal: ${[...status.parts, ...notes.filter(Boolean)].join(' ')}`;
}

/** Plays moves, and returns what went wrong. `log` gets the events and the state after each. */
export function playMoves(attempt: Attempt, moves: readonly Move[], log?: Log): string[] {
  const offered = () => `    offered: ${attempt.offered().map(moveText).join(' ')}`;
  log?.(`start\n${stateText(attempt)}\n${offered()}`);
  for (const [i, move] of moves.entries()) {
    if (!attempt.resolve(move)) {
      const why = attempt.status.solved ? 'the goal is already met' : offered().trim();
      return [`move ${i + 1}, ${moveText(move)}, is not offered or fits several moves; ${why}`];
    }
    const since = attempt.position.step;
    attempt.play(move);
    if (!log) continue;
    const events = attempt.events().filter((event) => event.step > since && !ROUTINE.test(event.kind));
    const more = events.length > MAX_EVENTS_SHOWN ? ', …' : '';
    log(`${i + 1}. ${moveText(move)}`);
    if (events.length > 0) log(`    events: ${events.slice(0, MAX_EVENTS_SHOWN).map(eventText).join(', ')}${more}`);
    log(stateText(attempt));
  }
  if (!attempt.status.solved) log?.(offered());
  return [];
}

/** What is wrong with how a challenge plays. */
export async function playProblems(challenge: Challenge, log?: Log): Promise<string[]> {
  const { solution, best, explanation, without, withRule } = challenge;
  const attempt = await Attempt.start(challenge);
  const problems: string[] = [];
  try {
    problems.push(...playMoves(attempt, solution, log));
    if (!attempt.status.solved) problems.push('the solution does not meet the goal');
    if (explanation.event && !attempt.findEvent(explanation.event))
      problems.push('the event of the explanation does not occur after the start');
    if (best) {
      attempt.undo(Number.POSITIVE_INFINITY);
      problems.push(...playMoves(attempt, best.moves));
      if (!attempt.status.solved) problems.push('the best moves do not meet the goal');
      if (scoreOf(best.moves) >= scoreOf(solution)) problems.push('the best moves score no lower than the solution');
    }
    for (const wait of [{ type: 'wait' }, { type: 'wait', ms: 1_000 }] as const)
      if (isSolvedByWaiting(attempt, wait)) problems.push(`${moveText(wait)} and answers alone meet the goal`);
  } finally {
    attempt.dispose();
  }
  if (!without) return problems;
  const { attempt: replayed, stop, skipped } = await replayWithRule(challenge, solution);
  log?.(`with ${without} on\n${stateText(replayed)}`);
  log?.(
    `    stopped by: ${stop ? eventText(stop.event) : 'nothing'}; moves skipped: ${brief(skipped.map((i) => i + 1))}`,
  );
  if (replayed.status.solved) problems.push(`the solution also meets the goal with ${without} on`);
  else if (!stop) problems.push(`no event shows how ${without} stops the solution: name one in withRule`);
  if (withRule?.event && !replayed.findEvent(withRule.event)) problems.push('the event of withRule does not occur');
  replayed.dispose();
  return problems;
}

function isSolvedByWaiting(attempt: Attempt, wait: Move): boolean {
  attempt.undo(Number.POSITIVE_INFINITY);
  for (let i = 0; i < IDLE_WAITS && attempt.offered().length > 0; i++) {
    if (attempt.position.step > attempt.start.step + IDLE_STEPS) break;
    const part = attempt.challenge.goal[attempt.status.parts.indexOf('current')];
    const option = part && 'answer' in part ? part.answer.findIndex(({ correct }) => correct) + 1 : 0;
    attempt.play(option ? { type: 'answer', option } : wait);
  }
  return attempt.status.solved;
}

/** What a built-in challenge lacks. An author's own may do without these. */
export function builtInProblems(challenge: Challenge, id: string): string[] {
  const { title, brief, goal, deadEnds, hints, solution, best, explanation, withRule, lessons, level } = challenge;
  const problems: string[] = [];
  const require = (holds: unknown, problem: string) => holds || problems.push(problem);
  const options = goal.flatMap((part) => ('answer' in part ? part.answer : []));
  const reasons = options.flatMap(({ reason }) => reason ?? []);
  const texts = [
    title,
    brief,
    ...goal,
    ...deadEnds,
    ...hints,
    explanation,
    ...(explanation.moment ? [explanation.moment] : []),
    ...reasons,
    ...(best?.reason ? [best.reason] : []),
    ...(withRule ? [withRule] : []),
  ];
  const isTranslated = ({ en, zh }: Bilingual) => en !== zh && /\p{Script=Han}/u.test(zh);
  // An option such as "S1" or "x = 2" is the same in both languages.
  const hasWords = ({ en }: Bilingual) => /\p{Script=Han}|\b[a-z]{3,}\b|^(Yes|No)\b/u.test(en.replace(/`[^`]*`/g, ''));
  for (const text of [...texts, ...options.filter(hasWords)])
    require(isTranslated(text), `"${text.en.slice(0, 40)}" needs English and Chinese`);
  require(challenge.id === id, `the id must be ${id}`);
  require(id.startsWith('task-') || (level && lessons.length > 0), 'a puzzle needs a level and lessons');
  require(hints.length > 0, 'it needs a hint');
  require(solution.length <= MAX_SOLUTION, `the solution has more than ${MAX_SOLUTION} moves`);
  require(explanation.event, 'the explanation names no event');
  require(CITATION.test(explanation.en) && CITATION.test(explanation.zh), 'the explanation cites no section or figure');
  return problems;
}
