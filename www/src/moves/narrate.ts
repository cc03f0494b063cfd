// Says what a move has led to. Playable figures and the Sandbox show these sentences.

import type { Run } from '../engine/run.js';
import type { Action } from '../model/index.js';
import { captureState, changesNothing, stateBefore, type UserMove } from './changes.js';
import { describeCompaction, describeProgress, describeState, describeStepDown } from './cluster-news.js';
import { isCandidate } from './connectivity.js';
import { describeUnreached } from './link-news.js';
import { describeRequests } from './request-news.js';
import { type Names, type Narration, Situation } from './situation.js';
import { GUARANTEES } from './words.js';

export type { Narration, UserMove };

/** The answers to a forced election are looked for among this many events after it. */
const ELECTION_EVENTS = 1_000;

/**
 * Describes the result of a move at the current step. The run must be on the move's branch. Returns `null` if that step
 * is before the move, or if there is no sentence for the action. `offersHeal` and `offersRestart` say which advice
 * the reader can follow.
 */
export function narrate(run: Run, move: UserMove, t: Names, offersHeal = true, offersRestart = true): Narration | null {
  if (run.frame().header.step <= move.step) return null;
  const now = new Situation(run, move, stateBefore(run, move.button?.earlier[0] ?? move), t, offersHeal, offersRestart);
  const [action] = move.actions;
  const narration = action && 'client' in action ? describeRequests(now) : describeMove(now);
  return narration && withBrokenGuarantee(now, move.button?.withWholePress(now, narration) ?? narration);
}

/** Describes the cluster when there is no move to report on. */
export function describeCluster(run: Run, t: Names, offersHeal = true, offersRestart = true): Narration {
  return describeState(
    new Situation(run, { step: 0, actions: [] }, captureState(run), t, offersHeal, offersRestart),
    '',
  );
}

function describeMove(now: Situation): Narration | null {
  const { words } = now;
  const { actions, button, refused } = now.move;
  // For a button, take the last action, because its partition may begin by healing an earlier one.
  const action = button ? actions.at(-1) : actions[0];
  const move = button ? words.pressed(button.label) : action && describeAction(now, action);
  if (!move) return null;
  if (now.move.wait) return describeState(now, move);
  if (refused || !action) {
    const isIdle = changesNothing(now.move);
    const promoted = refused === 'notCaughtUp' && action && 'addVoter' in action && now.server(action.addVoter);
    const notAdded = promoted && !now.network.members.includes(promoted) && words.notAdded(now.name(promoted));
    const reason = isIdle ? words.nothingChanged : notAdded || words.refusal(refused);
    const state = describeState(now, move);
    return { move, result: now.join(reason, state.result), isProblem: state.isProblem || !isIdle };
  }
  if (action.type === 'snapshot') return { move, result: describeCompaction(now), isProblem: false };
  const state = describeState(now, move, describeTarget(now, action));
  if (action.type !== 'timeout' || button) return state;
  return { ...state, result: now.join(describeIgnoredCandidate(now, action.server), state.result) };
}

/** Names the followers that turned away the election which the user forced, because they still had a leader. */
function describeIgnoredCandidate(now: Situation, candidate: number): string | undefined {
  const { events: since, servers } = now.before;
  const term = (servers[candidate - 1]?.term ?? 0) + 1;
  const denials = now.run
    .lastEvents({ since, until: since + ELECTION_EVENTS, limit: ELECTION_EVENTS, kinds: ['voteDenied'] })
    .flatMap(({ kind, data, server }) => (kind === 'voteDenied' ? { ...data, server } : []))
    .filter((one) => one.candidate === candidate && one.term === term && one.reason.type === 'leaderAlive');
  const followers = servers.filter(
    ({ id, leader }) => leader !== 0 && leader !== id && denials.some(({ server }) => server === id),
  );
  const isPreVote = denials.some(({ preVote }) => preVote);
  return followers.length > 0 ? now.words.turnedAway(now.names(followers), followers.length, isPreVote) : undefined;
}

function describeNewVoters(now: Situation, voters: readonly number[]): string {
  const { words } = now;
  const earlier = now.before.configuration.voters;
  const leaving = earlier.filter((id) => !voters.includes(id));
  const joining = voters.filter((id) => !earlier.includes(id));
  if (leaving.length === 0) return joining.length > 0 ? words.add(now.names(joining)) : words.change(now.names(voters));
  return joining.length > 0 ? words.replace(now.names(leaving), now.names(joining)) : words.remove(now.names(leaving));
}

/** Says what the user did. `undefined` if there is no sentence for this action. */
function describeAction(now: Situation, action: Action): string | undefined {
  const { words } = now;
  switch (action.type) {
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'timeout':
      return words[action.type](now.name(action.server));
    case 'transferLeadership':
      return words.transfer(now.name(action.target));
    case 'partition':
      return describePartition(now, action.groups);
    case 'heal':
    case 'snapshot':
      return words[action.type];
    case 'changeMembership': {
      if ('voters' in action) return describeNewVoters(now, action.voters);
      if ('remove' in action) return words.remove(now.name(action.remove));
      if ('demote' in action) return words.demote(now.name(action.demote));
      return words.add(now.name('addVoter' in action ? action.addVoter : action.addLearner));
    }
    default:
      return undefined;
  }
}

/** Describes the state of the server that the action was aimed at. */
function describeTarget(now: Situation, action: Action): string | undefined {
  const { words } = now;
  if (action.type === 'timeout' && isCandidate(now.server(action.server)))
    return words.askForVotes(now.name(action.server), 1);
  if (action.type === 'restart' || action.type === 'resume' || action.type === 'timeout')
    return describeProgress(now, action.server);
  if (action.type === 'transferLeadership')
    return now.network.leader && words.notHandedOver(now.name(now.network.leader));
  if (action.type !== 'cut' && action.type !== 'mend') return undefined;
  const { leader } = now.network;
  const follower = leader?.id === action.a ? action.b : leader?.id === action.b ? action.a : undefined;
  return describeUnreached(now) ?? (follower ? describeProgress(now, follower) : undefined);
}

function describePartition(now: Situation, groups: number[][]): string {
  const { members } = now.network;
  const sides = groups.map((group) => members.filter(({ id }) => group.includes(id))).filter(({ length }) => length);
  const [smaller] = sides.toSorted((a, b) => a.length - b.length);
  const isTwoSided = sides.length === 2 && sides.flat().length === members.length;
  return smaller && isTwoSided ? now.words.partition(now.names(smaller)) : now.words.split;
}

/**
 * Adds the safety violations since the move to a narration. A lost write replaces the result, and any other violation
 * is appended to it.
 */
function withBrokenGuarantee(now: Situation, narration: Narration): Narration {
  const { run, words, changes, before } = now;
  const { leader } = now.network;
  if (run.frame().header.violations === 0) return narration;
  const withResult = (...sentences: (string | undefined)[]) => ({
    ...narration,
    result: now.join(...sentences),
    isProblem: true,
  });
  const lost = changes.dropped(leader).filter(({ outcome }) => outcome === 'ok');
  if (lost.length > 0) return withResult(describeStepDown(now), words.lost(now.entries(lost), lost.length));
  const lacked = leader && now.isNew(leader) ? changes.confirmedWithout(leader) : [];
  if (leader && lacked.length > 0)
    return withResult(words.newLeaderWithout(now.name(leader), now.entries(lacked), lacked.length));
  const broken = run
    .violations()
    .slice(before.violations)
    .map(({ invariant }) => invariant)
    // I29 is a stale read, which the sentence about the read already reports.
    .filter((invariant) => invariant !== 'I29' || !narration.isProblem);
  if (broken.length === 0) return narration;
  const [kind = 'other'] = GUARANTEES.find(([, invariants]) => invariants.some((one) => broken.includes(one))) ?? [];
  return withResult(narration.result, words.broken[kind]);
}
