// Reads the moves of a run, for "Your actions" and for the sentence below the cluster. Nothing is kept beside the run, so a
// link, a reload and a replay give the same list.

import { markersOf } from '../../analysis/events/marker-feed.js';
import type { Marker } from '../../analysis/index.js';
import { askedBy, goalNote } from '../../analysis/membership-request.js';
import { isUserAction } from '../../analysis/sandbox.js';
import type { Cluster } from '../../engine.js';
import { leadingReconnection } from '../../moves/reconnection.js';
import { lastStepOf, type PostMove, recordedMoves, withRefusal } from '../../moves/recorded-moves.js';
import { goalSteps } from './membership-requests.js';
import { isScripted } from './scripted.js';

/** In a run without notes, a learner that gets its vote within this many steps counts as added by one press, whatever the user did in between. */
const PROMOTION_STEPS = 300;
/** "Your actions" asks for the whole branch, and the sentence for the current step. */
const CACHED_LISTS = 2;

interface MoveList {
  branch: number;
  lastAction: Marker | undefined;
  moves: readonly PostMove[];
}

const lists = new WeakMap<Cluster, MoveList[]>();
/** A read is narrated for as long as this many requests of Auto traffic take. */
const AUTO_REQUESTS_AFTER_READ = 2;

/** Finding a refusal replays a part of the run. */
const withRefusals = new WeakMap<PostMove, PostMove>();

/**
 * The moves of the current branch that have begun by `step`, in order, with those of the script. Later actions change none of
 * them. It is the same array until there is another action.
 */
export function movesUntil(run: Cluster, step: number): readonly PostMove[] {
  const { branch } = run.frame().header;
  const markers = markersOf(run);
  const lastAction = markers.findLast((one) => one.step <= step && isUserAction(one));
  const cached = lists.get(run) ?? [];
  const known = cached.find((one) => one.branch === branch && one.lastAction === lastAction);
  const list = known ?? {
    branch,
    lastAction,
    moves: withPresses(run, step, joinReconnections(run, recordedMoves(run, markers, step))),
  };
  lists.set(run, [list, ...cached.filter((one) => one !== list)].slice(0, CACHED_LISTS));
  return list.moves;
}

/** The steps of the script's moves. Any other action counts as the user's, also one from the console or from a link's author. */
export function scriptedSteps(run: Cluster): Set<number> {
  const actions = markersOf(run).filter((one) => isUserAction(one) && isScripted(run, one));
  return new Set(actions.map(({ step }) => step - 1));
}

/**
 * The move that the sentence narrates at the current step: the latest, unless the script made it or Auto traffic has begun
 * since. A user who drops or delivers a message still wants to know what becomes of the move before.
 */
export function moveToNarrate(run: Cluster): PostMove | null {
  const { step } = run.frame().header;
  const move = movesUntil(run, step).findLast(({ actions }) => !actions.some((action) => 'message' in action));
  if (!move) return null;
  const markers = markersOf(run);
  const traffic = markers.find((one) => one.event === 'acted' && !isUserAction(one));
  if (traffic && traffic.step > lastStepOf(move) && traffic.step <= step) return null;
  if (traffic && isOutdatedRead(move, markers, step)) return null;
  const action = markers.findLast((one) => one.step === move.step + 1 && isUserAction(one));
  if (action && isScripted(run, action)) return null;
  const told = withRefusals.get(move) ?? withRefusal(run, move);
  withRefusals.set(move, told);
  return told;
}

/** Auto traffic goes on writing, so the answer to a read would soon look stale. */
function isOutdatedRead(move: PostMove, markers: readonly Marker[], step: number): boolean {
  if (!move.actions.every(({ type }) => type === 'clientRead')) return false;
  const isLater = (one: Marker) => one.step > lastStepOf(move) && one.step <= step;
  const requests = markers.filter((one) => one.event === 'acted' && isLater(one) && !isUserAction(one));
  return requests.length > AUTO_REQUESTS_AFTER_READ;
}

/** Whether no step has followed that move, apart from the first request of a membership change. */
export function isRightAfterMove(run: Cluster): boolean {
  const move = moveToNarrate(run);
  if (!move) return false;
  const { step } = run.frame().header;
  const isRequest = goalSteps(run).some((one) => one.step === step && one.kind === 'request');
  return step === lastStepOf(move) || (isRequest && step === lastStepOf(move) + 1);
}

/** Reconnect is one move, although it mends each link of its server with an action. */
function joinReconnections(run: Cluster, moves: readonly PostMove[]): PostMove[] {
  const { servers } = run.frame().header;
  const joined: PostMove[] = [];
  for (const [i, move] of moves.entries()) {
    const last = joined.at(-1);
    if (last?.actions[0]?.type === 'mend' && move.step < lastStepOf(last)) continue;
    const adjacent = moves.slice(i, i + servers - 1).filter(({ step }, at) => step === move.step + at);
    const actions =
      move.actions[0] &&
      leadingReconnection(
        adjacent.flatMap((one) => one.actions),
        servers,
      );
    joined.push(actions ? { ...move, actions } : move);
  }
  return joined;
}

/** Add server, Change voters and Stop are each one move, which stands for all their requests. */
function withPresses(run: Cluster, until: number, moves: PostMove[]): PostMove[] {
  const steps = goalSteps(run).filter(({ step }) => step <= until);
  const presses = steps
    .filter(({ kind }) => kind === 'press')
    .map(({ step, goal }) => ({ step: step - 1, actions: [goal ? askedBy(goal) : goalNote(null)] }));
  const requests = new Set(steps.filter(({ kind }) => kind === 'request').map(({ step }) => step - 1));
  const firstPress = presses[0]?.step ?? Number.POSITIVE_INFINITY;
  const earlier = moves.filter(({ step }) => step < firstPress);
  const failures = new Set(steps.filter(({ kind }) => kind === 'failure').map(({ step }) => step - 1));
  const later = moves
    .filter(({ step }) => step > firstPress && !requests.has(step))
    .map((move) => (failures.has(move.step) ? { ...move, endsChange: true } : move));
  return [...joinAdditions(run, earlier), ...presses, ...later].sort((a, b) => a.step - b.step);
}

/**
 * Release 0.1.15 recorded no note of a press, so its requests are found by their distance. The one that gives the votes takes the
 * place of the first.
 */
function joinAdditions(run: Cluster, moves: PostMove[]): PostMove[] {
  let joined: PostMove[] = [];
  let lastOtherStep = -1;
  for (const move of moves) {
    const [action] = move.actions;
    if (action?.type !== 'changeMembership') lastOtherStep = move.step;
    const voters = !action ? [] : 'addVoter' in action ? [action.addVoter] : 'voters' in action ? action.voters : [];
    const since = Math.min(lastOtherStep, move.step - PROMOTION_STEPS);
    const prepares = ({ step, actions }: PostMove): boolean =>
      step > since && actions.some((one) => 'addLearner' in one && voters.includes(one.addLearner));
    const first = voters.length > 0 && joined.find(prepares);
    if (first && !withRefusal(run, first).refused && !withRefusal(run, move).refused) {
      first.actions = move.actions;
      joined = joined.filter((one) => !prepares(one));
    } else joined.push(move);
  }
  return joined;
}
