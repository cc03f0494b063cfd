import { commitVoters, hasMajorityRule } from '../analysis/cluster/majority.js';
import type { Run } from '../engine/run.js';
import type { EventPayload } from '../engine/views.js';
import type { PanelStrings } from '../i18n/index.js';

/**
 * Describes a commit that was blocked in a joint configuration. The event does not say which half it counts, and its
 * leader steps down in the same step, so this reads the step before.
 */
export function jointCommitNote(
  run: Run,
  event: EventPayload & { id?: number; step?: number },
  t: PanelStrings,
): string | undefined {
  const { kind, data, server, id, step } = event;
  if (kind !== 'commitBlocked' || data.reason.type !== 'noQuorum' || !server || !id || !step) return undefined;
  // The event may belong to another branch.
  if (run.lastEvents({ since: id, until: id + 1, kinds: [kind], server })[0]?.step !== step) return undefined;
  const before = run.at(step - 1);
  const leader = before.inspect(server);
  if (!leader.configuration.joint || leader.commitBlock?.type !== 'noQuorum') return undefined;
  return t.hindrances(leader, false, commitVoters(leader, hasMajorityRule(before)))[0];
}
