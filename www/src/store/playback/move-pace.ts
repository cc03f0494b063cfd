// How long each part of a reader's move plays.

import { MEMBER, STATUS } from '../../engine/frame.js';
import type { Run } from '../../engine/run.js';
import { stateBefore, type UserMove } from '../../moves/user-move.js';
import type { Knot, Position } from '../../scenario/presentation/story.js';
import { MAX_SPAN, planPace, positionOf } from './pacing.js';
import { pacedRun } from './run-ahead.js';

/** The speed for which `planPace` plans. */
export const PLANNED_SPEED = 0.04;
/** The time to read about a snapshot or a joint configuration: two seconds, in units of the story's axis. */
const READING_SPAN = 2_000 * PLANNED_SPEED;

/** Plans the moves of one press, which lead from `first` to the current position. Moves the run. */
export function planMovePace(run: Run, moves: readonly UserMove[], first: Position): Knot[] {
  const last = positionOf(run.frame().header);
  const since = stateBefore(run, moves[0] as UserMove).events;
  const hasSnapshot = run.lastEvents({ since, kinds: ['snapshotInstalled'] }).length > 0;
  const hasElections = run.lastEvents({ since, kinds: ['becomeLeader'], limit: 2 }).length > 1;
  const joint = findJointPhase(run, moves, last);
  // Playback does not slow down for a message that will never arrive.
  const paced = pacedRun(run, ({ from, to }) => {
    const frame = run.frame();
    return !frame.cut(from, to) && frame.servers[to - 1]?.status === STATUS.up;
  });
  const knots = planPace(paced, [first, ...joint, last], last.step - first.step);
  const planned = knots.at(-1)?.at || 1;
  const span = Math.min(MAX_SPAN, Math.max(planned, hasSnapshot ? READING_SPAN : 0));
  const scale = (span / planned) * (hasElections && moves.some(({ wait }) => wait) ? 2 : 1);
  const [start = 0, end = 0] = joint.map(({ step }) => knots.find((knot) => knot.step >= step)?.at);
  const extra = end > start ? Math.max(0, READING_SPAN / (end - start) - scale) : 0;
  return knots.map((knot) => ({ ...knot, at: knot.at * scale + extra * Math.max(0, Math.min(knot.at, end) - start) }));
}

/** Where the joint configuration of a `change` begins and ends. Empty unless it does both. */
function findJointPhase(run: Run, moves: readonly UserMove[], last: Position): Position[] {
  const change = moves.find(({ actions }) => actions.some((action) => 'voters' in action));
  let start: Position | undefined;
  for (let step = (change ?? last).step + 1; step <= last.step; step++) {
    const { header, servers } = run.at(step).frame();
    if (servers.some(({ member }) => member & MEMBER.outgoingVoter)) start ??= positionOf(header);
    else if (start) return [start, positionOf(header)];
  }
  return [];
}
