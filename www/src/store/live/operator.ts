import { isRuleOn } from '../../analysis/cluster/majority.js';
import { leaderOf } from '../../analysis/index.js';
import { type MembershipAction, type MembershipGoal, meetsGoal } from '../../analysis/membership-request.js';
import { TRAFFIC_CLIENT } from '../../analysis/sandbox.js';
import { type Cluster, MEMBER, ROLE } from '../../engine.js';

/** Simulated time between two requests of the automatic client. */
const TRAFFIC_EVERY_MS = 150;
/** Simulated time between two attempts at the next step of a membership change. */
const RETRY_MS = 60;

/**
 * Automates what an operator and a client would do by hand: membership changes and a stream of requests. Its requests
 * are recorded like any other action. It acts only at the end of the branch, because an action at an earlier step would
 * fork the run.
 */
export class Operator {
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
      // Address the latest leader. One that does not know it is deposed would accept the change and never commit it.
      const frame = cluster.frame();
      const hasRival = frame.servers.filter(({ role }) => role === ROLE.leader).length > 1;
      const leader = leaderOf(frame);
      cluster.act(hasRival && leader ? { ...next, server: leader.id } : next);
    }
  }
}

/** A deadline more than one period ahead was set on another branch, so it also counts as due. */
const isDue = (nowMs: number, dueMs: number, periodMs: number): boolean => nowMs >= dueMs || nowMs < dueMs - periodMs;

function nextChange(cluster: Cluster, goal: MembershipGoal): MembershipAction | null {
  const { voters, joint } = goal;
  const frame = cluster.frame();
  const leader = leaderOf(frame);
  if (!leader || frame.header.joint) return null;
  const voting = frame.servers.filter(({ member }) => member & MEMBER.voter).map(({ id }) => id);
  if (meetsGoal(voting, goal)) return null;
  // The leader refuses a change until it has committed an entry of its term and the previous change.
  const { entries } = cluster.log(leader.id, leader.commitIndex + 1);
  if (entries.some(({ kind }) => kind !== 'command')) return null;
  const joining = frame.servers.filter(({ id, member }) => voters.includes(id) && !(member & MEMBER.voter));
  const outsider = joining.find(({ member }) => member === 0);
  const catchesUp = isRuleOn(cluster, 'catchUpBeforeVote');
  if (outsider && catchesUp) return { type: 'changeMembership', addLearner: outsider.id };
  const ready = joining.filter(
    ({ id }) => !catchesUp || frame.progress(leader.id, id).matchIndex >= leader.commitIndex,
  );
  if (!joint) return ready[0] ? { type: 'changeMembership', addVoter: ready[0].id } : null;
  if (ready.length < joining.length) return null;
  const learners = frame.servers.filter(({ id, member }) => member & MEMBER.learner && !voters.includes(id));
  return { type: 'changeMembership', voters: [...voters], learners: learners.map(({ id }) => id) };
}
