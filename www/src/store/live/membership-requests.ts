// Reads from a run which membership change the user has asked for. Nothing is kept beside the run, so Undo, Rewind,
// branches, reloads and links need no code of their own for it.

import { isFault } from '../../analysis/action-kinds.js';
import {
  type Configuration,
  configurationIndexes,
  initialConfiguration,
  storedConfigurations,
} from '../../analysis/cluster/configurations.js';
import { lastReset } from '../../analysis/cluster/disks.js';
import { markersOf } from '../../analysis/events/marker-feed.js';
import { eventsOfStep } from '../../analysis/events/step-events.js';
import { type Action, leaderOf, type Marker } from '../../analysis/index.js';
import {
  type MembershipAction,
  type MembershipGoal,
  meetsGoal,
  readGoalNote,
  servesGoal,
} from '../../analysis/membership-request.js';
import type { RunState } from '../../engine/run.js';
import type { Cluster } from '../../engine.js';
import { isScripted } from './scripted.js';
import { onBranch, type StoredGoal } from './stored-goals.js';

/** A step that concerns the user's goal. */
export interface GoalStep {
  step: number;
  /** What is asked for from this step on. It may stay after it has been reached. */
  goal: MembershipGoal | null;
  /**
   * `press`: a note. `request`: an action that carries out the goal. `failure`: one after which it can never be
   * reached. `other`: anything else that may change the goal.
   */
  kind: 'press' | 'request' | 'failure' | 'other';
}

/** What became of an action that serves no goal. */
interface Outcome {
  isRefused: boolean;
  /** The configurations in effect just before it. */
  before: readonly Configuration[];
}

const NO_STORED_GOALS: readonly StoredGoal[] = [];
const known = new WeakMap<
  Cluster,
  { markers: readonly Marker[]; branch: number; stored: readonly StoredGoal[]; steps: readonly GoalStep[] }
>();
/** Finding an outcome replays a part of the run. */
const outcomes = new WeakMap<Marker, Outcome>();

/** The change in progress at the current step: what was last asked for, unless that is committed. */
export function goalInProgress(cluster: Cluster, stored: readonly StoredGoal[]): MembershipGoal | null {
  const { step } = cluster.frame().header;
  const goal = goalSteps(cluster, stored).findLast((one) => one.step <= step)?.goal;
  return goal && !isReached(goal, configurationsInEffect(cluster)) ? goal : null;
}

/** The steps of the whole current branch, in order. */
export function goalSteps(cluster: Cluster, stored = NO_STORED_GOALS): readonly GoalStep[] {
  const markers = markersOf(cluster);
  const { branch } = cluster.frame().header;
  const last = known.get(cluster);
  const isSameStored = last?.stored === stored || (last?.stored.length === 0 && stored.length === 0);
  if (last?.markers === markers && last.branch === branch && isSameStored) return last.steps;
  const steps: GoalStep[] = [];
  const inOrder = [...markers.filter(isRelevant), ...onBranch(cluster, stored)].sort((a, b) => a.step - b.step);
  for (const one of inOrder) {
    const next =
      'event' in one ? readStep(cluster, one, steps.at(-1)?.goal ?? null) : { ...one, kind: 'other' as const };
    if (next) steps.push(next);
  }
  known.set(cluster, { markers, branch, stored, steps });
  return steps;
}

type Acted = Marker & { event: 'acted' };

const isRelevant = (marker: Marker): marker is Acted =>
  marker.event === 'acted' &&
  (marker.data.type === 'changeMembership' || marker.data.type === 'note' || isFault(marker.data));

function readStep(cluster: Cluster, marker: Acted, goal: MembershipGoal | null): GoalStep | undefined {
  const { step, data: action } = marker;
  if (action.type === 'changeMembership') {
    if (!goal) return undefined;
    if (servesGoal(action, goal)) return { step, goal, kind: 'request' };
    return { step, goal: amend(goal, action, outcomeOf(cluster, marker)), kind: 'other' };
  }
  if (isFault(action)) {
    if (!goal) return undefined;
    const { before } = outcomeOf(cluster, marker);
    // A fault may bring up the leader of another cluster, which must not be asked for the same.
    if (isReached(goal, before)) return { step, goal: null, kind: 'other' };
    return defeats(action, goal, before) ? { step, goal: null, kind: 'failure' } : undefined;
  }
  const asked = readGoalNote(action);
  if (asked === undefined || asked?.voters.some((id) => id > cluster.frame().header.servers)) return undefined;
  // A script that was recorded in the Sandbox has the requests too.
  return isScripted(cluster, marker) ? undefined : { step, goal: asked, kind: 'press' };
}

/** A forced recovery replaces the members, and a leader does not send a wiped learner the entries that it has acknowledged. */
const defeats = (action: Action, { voters }: MembershipGoal, before: readonly Configuration[]): boolean =>
  action.type === 'force' ||
  (action.type === 'wipe' &&
    voters.includes(action.server) &&
    Boolean(before.at(-1)?.learners.includes(action.server)));

/** A later action takes precedence over a goal, whether it comes from Remove, the inspector, the console or a script. */
function amend(goal: MembershipGoal, action: MembershipAction, { isRefused, before }: Outcome): MembershipGoal | null {
  if (!isRefused && (isReached(goal, before) || 'voters' in action)) return null;
  if ('addVoter' in action && goal.joint && !isRefused && !goal.voters.includes(action.addVoter))
    return { ...goal, voters: [...goal.voters, action.addVoter] };
  const leaving = 'remove' in action ? action.remove : 'demote' in action ? action.demote : undefined;
  // A server that the user wants to remove must not get a vote, even if the leader is too busy to remove it.
  if (!leaving || (isRefused && before.some(({ voters }) => voters.includes(leaving)))) return goal;
  const voters = goal.voters.filter((id) => id !== leaving);
  return voters.length > 0 ? { ...goal, voters } : null;
}

/** A joint change counts once its first entry is committed, because any leader then finishes it by itself. */
const isReached = (goal: MembershipGoal, configurations: readonly Configuration[]): boolean =>
  configurations.every(({ voters }) => meetsGoal(voters, goal));

/**
 * The committed configuration, and any later one in the log of the server that committed last. After a wipe or a forced recovery,
 * that server may have lost its log or belong to another cluster, so the leader that gets the requests counts.
 */
function configurationsInEffect(state: RunState): Configuration[] {
  const decision = state.lastDecision();
  if (decision?.kind !== 'commitAdvanced' || !decision.server) return [initialConfiguration(state)];
  const leader = lastReset(state) && leaderOf(state.frame());
  const all = storedConfigurations(state, leader?.id ?? decision.server, configurationIndexes(state));
  const committed = all.findLastIndex(({ index }) => index <= (leader?.commitIndex ?? decision.data.to));
  return all.slice(Math.max(0, committed));
}

function outcomeOf(cluster: Cluster, marker: Marker): Outcome {
  const outcome = outcomes.get(marker) ?? {
    before: configurationsInEffect(cluster.at(marker.step - 1)),
    isRefused: eventsOfStep(cluster, marker.step).some(({ kind }) => kind === 'refused'),
  };
  outcomes.set(marker, outcome);
  return outcome;
}
