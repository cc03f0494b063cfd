import { isRuleOn } from '../../analysis/cluster/majority.js';
import { leaderOf } from '../../analysis/index.js';
import { type MembershipAction, type MembershipGoal, meetsGoal } from '../../analysis/membership-request.js';
import { TRAFFIC_CLIENT } from '../../analysis/sandbox.js';
import { toLeader } from '../../engine/actions/to-leader.js';
import type { Cluster } from '../../engine.js';

/** Simulated time between two requests of the automatic client. */
const TRAFFIC_EVERY_MS = 150;
/** Simulated time between two attempts at the next step of a membership change. */
const RETRY_MS = 60;

/**
 * Makes the requests that go on by themselves: a stream of client traffic, and the steps of a membership change. They
 * are recorded like any other action. It acts only at the end of the branch, because an action at an earlier step would
 * fork the run.
 */
export class AutomaticRequests {
  #trafficAtMs = 0;
  #requests = 0;
  #retryAtMs = 0;

  /** Makes the requests that are due. */
  act(cluster: Cluster, traffic: boolean, goal: MembershipGoal | null): void {
    const { step, headStep, timeMs } = cluster.frame().header;
    if (step < headStep) return;
    if (traffic && isDue(timeMs, this.#trafficAtMs, TRAFFIC_EVERY_MS)) {
      this.#trafficAtMs = timeMs + TRAFFIC_EVERY_MS;
      const client = cluster.client(TRAFFIC_CLIENT);
      if (++this.#requests % 3 === 0) client.get('x');
      else client.put('x', String(this.#requests));
    }
    const next = goal && isDue(timeMs, this.#retryAtMs, RETRY_MS) && nextChange(cluster, goal);
    if (next) {
      this.#retryAtMs = timeMs + RETRY_MS;
      cluster.act(toLeader(cluster.frame(), next));
    }
  }
}

/** A deadline more than one period ahead was set on another branch, so it also counts as due. */
const isDue = (nowMs: number, dueMs: number, periodMs: number): boolean => nowMs >= dueMs || nowMs < dueMs - periodMs;

function nextChange(cluster: Cluster, goal: MembershipGoal): MembershipAction | null {
  const { voters, joint } = goal;
  const frame = cluster.frame();
  const leader = leaderOf(frame);
  if (!leader) return null;
  const members = cluster.inspect(leader.id).configuration;
  if (members.joint || meetsGoal(members.voters, goal)) return null;
  // The leader refuses a change until it has committed an entry of its term and the previous change.
  const { entries } = cluster.log(leader.id, leader.commitIndex + 1);
  if (entries.some(({ kind }) => kind !== 'command')) return null;
  const joining = voters.filter((id) => !members.voters.includes(id)).sort((a, b) => a - b);
  const outsider = joining.find((id) => !members.learners.includes(id));
  const catchesUp = isRuleOn(cluster, 'catchUpBeforeVote');
  if (outsider && catchesUp) return { type: 'changeMembership', addLearner: outsider };
  const ready = joining.filter((id) => !catchesUp || frame.progress(leader.id, id).matchIndex >= leader.commitIndex);
  if (!joint) return ready[0] ? { type: 'changeMembership', addVoter: ready[0] } : null;
  if (ready.length < joining.length) return null;
  return {
    type: 'changeMembership',
    voters: [...voters],
    learners: members.learners.filter((id) => !voters.includes(id)),
  };
}
