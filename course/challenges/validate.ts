// Lets the engine check what a challenge says in the language of scenarios.

import type { Action, ScriptStep } from '../../www/src/analysis/index.js';
import * as is from '../../www/src/engine/arguments.js';
import { failureOf, RaftError } from '../../www/src/engine/error.js';
import { withoutPlace } from '../../www/src/engine/failure.js';
import { can } from '../../www/src/engine/run.js';
import { EVENT_KINDS } from '../../www/src/engine/views.js';
import { parseHighlight } from '../../www/src/scenario/presentation/highlight.js';
import { pageError } from '../../www/src/scenario/reasons.js';
import { Attempt } from './attempt.js';
import { AUTO, actionOf, combinations, TARGETS } from './patterns.js';
import { openSimulation } from './simulation.js';
import { openStart } from './start.js';
import type { Challenge, Move, Pattern } from './types.js';

/** Throws an error whose `details.path` names the mistake, such as `challenge.goal[1].reach.server`. */
export async function validate(challenge: Challenge): Promise<void> {
  const { start, goal, deadEnds, allow, highlight = '' } = challenge;
  await within('highlight', () => parseHighlight(highlight));
  const { run } = await within('lesson' in start ? 'start' : 'start.scenario', () => openStart(challenge));
  const scenario = run.experiment;
  const { servers } = run.frame().header;
  const isRaft = can(run, 'raft');
  run.dispose();

  for (const field of ['explanation', 'withRule'] as const) {
    const kind = challenge[field]?.event?.kind;
    if (kind && isRaft) is.oneOf(...EVENT_KINDS)(kind, `challenge.${field}.event.kind`);
  }

  // Every condition and action becomes a step of a script, which is read but not played.
  const steps: [path: string, step: ScriptStep][] = [];
  const addPattern = (path: string, pattern: Pattern) => {
    for (const one of combinations(pattern)) {
      const action = sampleOf(one, servers);
      if (action) steps.push([path, { do: action }]);
    }
  };
  for (const [i, pattern] of allow.entries()) addPattern(`allow[${i}]`, pattern);
  for (const [i, part] of goal.entries()) {
    if ('reach' in part) steps.push([`goal[${i}].reach`, { expect: part.reach }]);
    if ('hold' in part) steps.push([`goal[${i}].hold`, { expect: part.hold }]);
  }
  for (const [i, { when }] of deadEnds.entries()) steps.push([`deadEnds[${i}].when`, { expect: when }]);
  try {
    (await openSimulation({ ...scenario, script: steps.map(([, step]) => step) })).run.dispose();
  } catch (error) {
    const [, index, rest] = /^script\[(\d+)\]\.\w+(.*)/.exec(Object(failureOf(error).details).path) ?? [];
    throw moved(error, `${steps[Number(index)]?.[0] ?? 'goal'}${rest ?? ''}`);
  }
}

export async function validateSolution(challenge: Challenge): Promise<void> {
  await validateMoves(challenge, challenge.solution, 'solution');
  if (challenge.best) await validateMoves(challenge, challenge.best.moves, 'best.moves');
}

async function validateMoves(challenge: Challenge, moves: Move[], path: string): Promise<void> {
  const attempt = await Attempt.start(challenge);
  try {
    await within(path, () => attempt.replay(moves));
    const { refused, solved } = attempt.status;
    if (refused !== null) throw moved(pageError('moveNotAllowed', { number: refused + 1 }), `${path}[${refused}]`);
    if (!solved) throw moved(pageError('goalNotMet', {}), path);
  } finally {
    attempt.dispose();
  }
}

async function within<T>(path: string, check: () => T | Promise<T>): Promise<T> {
  try {
    return await check();
  } catch (error) {
    const { code, details } = failureOf(error);
    const inner = code === 'unknownScenario' ? 'lesson' : String(Object(details).path ?? '');
    throw inner.startsWith('challenge.') ? error : moved(error, inner ? `${path}.${inner}` : path);
  }
}

/** The same error at a path of the challenge. */
function moved(error: unknown, path: string): unknown {
  if (!(error instanceof RaftError)) return error;
  const { code, message, details } = withoutPlace(failureOf(error));
  return new RaftError(code, `${path}: ${message}`, { ...Object(details), path: `challenge.${path}` }, error);
}

/** An action that fits a pattern without choices. */
function sampleOf(pattern: Pattern, servers: number): Action | undefined {
  if (pattern.type === 'wait' || pattern.type === 'answer') return undefined;
  const { server, ...rest } = pattern;
  const target = TARGETS[pattern.type];
  const other = pattern.a === 1 || pattern.b === 1 ? 2 : 1;
  const move = {
    ...((target === 'server' || target === 'leader') && server !== AUTO && { server: 1 }),
    ...(target === 'link' && { a: other, b: 'a' in pattern ? other : 2 }),
    ...(target === 'message' && { message: {} }),
    ...(pattern.type === 'partition' && { groups: [] }),
    ...(pattern.type === 'transferLeadership' && { target: 1 }),
    ...(server === AUTO ? rest : pattern),
  };
  // Choices for both ends include links from a server to itself, which are never offered.
  if ('a' in move && 'b' in move && move.a === move.b) return undefined;
  return actionOf(move as Parameters<typeof actionOf>[0], servers);
}
