// A removed server seldom learns of its removal, so it campaigns for ever. Only the first time is news, unless it can disrupt.

import type { Frame } from '../engine/frame.js';
import type { Run } from '../engine/run.js';
import type { EventView } from '../model/index.js';
import { latestEvents } from '../model/latest-events.js';
import { isRuleOn } from '../model/majority.js';
import { Reach } from '../model/reach/reach.js';
import { stateAt } from '../model/step-events.js';

type Kinds = readonly EventView['kind'][];

const CAMPAIGNS: Kinds = ['becomePreCandidate', 'becomeCandidate'];
/** A server that has been added again has one of these after its last campaign. */
const REPLICATION: Kinds = ['entriesAppended', 'snapshotInstalled'];

/** Whether the cluster's configuration is known, and lacks a server. */
export const isOutside = ({ servers }: Frame, server: number | null): boolean =>
  servers[(server ?? 0) - 1]?.member === 0 && servers.some(({ member }) => member !== 0);

/** Whether an event starts a further campaign of a removed server, which a cluster with a working leader ignores. */
function isIgnoredCampaign(run: Run, { id, kind, server, step }: EventView): boolean {
  if (!server || !CAMPAIGNS.includes(kind)) return false;
  const [earlier] = run.lastEvents({ until: id, server, kinds: [...CAMPAIGNS, ...REPLICATION] });
  if (!earlier || !CAMPAIGNS.includes(earlier.kind) || !isOutside(stateAt(run, earlier.step).frame(), server))
    return false;
  const state = stateAt(run, step);
  if (!isRuleOn(state, 'voteStickiness')) return false;
  const { leader, membership } = new Reach(run, state);
  return leader !== undefined && membership.servers[server - 1]?.exit === 'removed';
}

/** Whether an event starts such a campaign, or answers it. A member's vote for it is always news. */
export function isOfIgnoredCampaign(run: Run, event: EventView): boolean {
  if (event.kind !== 'voteDenied' && event.kind !== 'voteGranted') return isIgnoredCampaign(run, event);
  if (event.kind === 'voteGranted' && !isOutside(stateAt(run, event.step).frame(), event.server)) return false;
  const [campaign] = run.lastEvents({ until: event.id, server: event.data.candidate, kinds: CAMPAIGNS });
  return campaign !== undefined && isIgnoredCampaign(run, campaign);
}

/** Returns a function that finds the latest event of some kinds, apart from ignored campaigns. It checks each event only once. */
export function newsFinder(kinds: Kinds): (run: Run) => EventView | undefined {
  let last: { run: Run; branch: number; from: number; found: EventView | undefined } | undefined;
  return (run) => {
    const [latest] = latestEvents(run, { kinds });
    if (!latest) return undefined;
    const { branch } = run.frame().header;
    const known = last?.run === run && last.branch === branch ? last : undefined;
    let found: EventView | undefined = latest;
    while (found && found.id !== known?.from && isIgnoredCampaign(run, found))
      found = run.lastEvents({ until: found.id, kinds })[0];
    if (known && found?.id === known.from) found = known.found;
    last = { run, branch, from: latest.id, found };
    return found;
  };
}
