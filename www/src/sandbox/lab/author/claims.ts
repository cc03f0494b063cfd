import type { Condition } from '../../../analysis/index.js';
import { type Cluster, ROLE, STATUS } from '../../../engine.js';

/** Conditions that hold now and make useful assertions. */
export function claimsNow(cluster: Cluster): Condition[] {
  const { servers } = cluster.frame();
  const up = servers.filter(({ status }) => status !== STATUS.crashed);
  const leaders = up.filter(({ role }) => role === ROLE.leader);
  const furthest = servers.reduce((best, server) => (server.commitIndex > best.commitIndex ? server : best));
  const claims: Condition[] = leaders.map(({ id, term }) => ({ type: 'leader', server: id, term }));
  if (leaders.length === 0) claims.push({ type: 'not', condition: { type: 'leader' } });
  if (leaders.length > 1) claims.push({ type: 'roles', role: 'leader', atLeast: leaders.length });
  if (furthest.commitIndex > 0) {
    claims.push({ type: 'committed', server: furthest.id, index: furthest.commitIndex });
  }
  claims.push({ type: 'converged' });
  for (const { id } of servers.filter(({ status }) => status === STATUS.crashed)) {
    claims.push({ type: 'status', server: id, status: 'crashed' });
  }
  claims.push({ type: 'not', condition: { type: 'violation' } }, { type: 'violation' });
  return claims.filter((claim) => isTrue(cluster, claim));
}

/** Evaluates a condition without taking a step. */
export function isTrue(cluster: Cluster, claim: Condition): boolean {
  return cluster.runUntil(claim, { maxSteps: 0 }).held;
}
