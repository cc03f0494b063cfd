// Finds out whether a change is due, without adding a step to the run.

import { recentOperations } from '../../analysis/clients/requests.js';
import { mayCampaign } from '../../analysis/cluster/campaigns.js';
import { isMember } from '../../analysis/cluster/configurations.js';
import { isRuleOn } from '../../analysis/cluster/majority.js';
import { longestTimeoutMs } from '../../analysis/cluster/timeouts.js';
import { type FrameServer, isSpare } from '../../analysis/index.js';
import { compareLogs, isUp } from '../../analysis/reach/connectivity.js';
import { Reach } from '../../analysis/reach/reach.js';
import { Cluster } from '../../engine/cluster.js';
import { MESSAGE_KIND } from '../../engine/frame.js';
import type { Run } from '../../engine/run.js';
import { lastChange } from './changes.js';
import { CAMPAIGNS, REPLICATION } from './removed-campaigns.js';

const DEFAULT_CLIENT_TIMEOUT_MS = 2_000;
const MAX_STEPS = 20_000;

/** It outlasts a client's timeout, however short the election timeouts are. */
export const lookAheadMs = (run: Run): number =>
  Math.max(10 * longestTimeoutMs(run), 1.5 * (run.experiment.cluster.clients?.timeoutMs ?? DEFAULT_CLIENT_TIMEOUT_MS));

/** Whether the state alone promises a change, so that the run need not be copied. If not, one may still come. */
export function expectsChange(run: Run): boolean {
  if (recentOperations(run).some(({ outcome }) => outcome === null)) return true;
  const { header, servers, messages } = run.frame();
  const reach = new Reach(run);
  return (
    reach.leaders.length === 0 ||
    reach.leaders.some((leader) => hasWork(run, reach, leader)) ||
    servers.some((server) => willCampaign(run, reach, server)) ||
    messages.slice(0, header.messages).some(({ kind, arrivesMs }) => kind === MESSAGE_KIND.timeoutNow && arrivesMs >= 0)
  );
}

/** Whether a leader is about to commit, to step down, or to update a follower. */
function hasWork(run: Run, reach: Reach, leader: FrameServer): boolean {
  const canCommit = leader.lastTerm === leader.term && leader.commitIndex < leader.lastIndex;
  if (reach.hasQuorum(leader) ? canCommit : isRuleOn(run, 'checkQuorum')) return true;
  return reach
    .reachedBy(leader)
    .filter(({ id }) => isMember(reach.configurationOf(leader), id))
    .some((one) => one.term > leader.term || compareLogs(leader, one) > 0 || one.commitIndex < leader.commitIndex);
}

/** Of a removed server's campaigns, only the first is sure to be a change. */
function willCampaign(run: Run, reach: Reach, server: FrameServer): boolean {
  if (!isUp(server) || isSpare(server) || reach.leaders.includes(server)) return false;
  if (reach.hearsLeader(server) || !mayCampaign(run, server)) return false;
  if (server.member !== 0 || !reach.leader || !isRuleOn(run, 'voteStickiness')) return true;
  const [last] = run.lastEvents({ server: server.id, kinds: [...CAMPAIGNS, ...REPLICATION] });
  return !last || !CAMPAIGNS.includes(last.kind);
}

/** A period without a change. */
export interface QuietPeriod {
  ms: number;
  /** Whether a removed server campaigns in it. */
  hasIgnored: boolean;
}

/** Runs a copy ahead. Returns `null` if a change is due. */
export async function findQuietPeriod(run: Cluster): Promise<QuietPeriod | null> {
  const { timeMs, events: since } = run.frame().header;
  const copy = await Cluster.load(run.pack());
  try {
    copy.advanceTo(timeMs + lookAheadMs(copy), { maxSteps: MAX_STEPS });
    const { header } = copy.frame();
    if (lastChange(copy, since, header.events)) return null;
    return {
      ms: Math.round(header.timeMs - timeMs),
      hasIgnored: copy.lastEvents({ since, kinds: CAMPAIGNS }).length > 0,
    };
  } finally {
    copy.dispose();
  }
}
