// A removed server seldom learns of its removal, so it campaigns for ever. Only the first time is news, unless it can disrupt.

import { isRuleOn } from '../../analysis/cluster/majority.js';
import { latestEvents } from '../../analysis/events/latest-events.js';
import { stateAt } from '../../analysis/events/step-events.js';
import type { EventView } from '../../analysis/index.js';
import { Reach } from '../../analysis/reach/reach.js';
import type { Frame } from '../../engine/frame.js';
import type { Run } from '../../engine/run.js';

type Kinds = readonly EventView['kind'][];

export const CAMPAIGNS: Kinds = ['becomePreCandidate', 'becomeCandidate'];
/** A server that has been added again has one of these after its last campaign. */
export const REPLICATION: Kinds = ['entriesAppended', 'snapshotInstalled'];
/** After one of these, a campaign may have another effect than the one before. */
const CONDITIONS: Kinds = ['acted', 'becomeLeader', 'configurationChanged', 'linkBroke', 'linkRecovered'];

/** Whether the cluster's configuration is known, and lacks a server. */
export const isOutside = ({ servers }: Frame, server: number | null): boolean =>
  servers[(server ?? 0) - 1]?.member === 0 && servers.some(({ member }) => member !== 0);

/**
 * Recognises the further campaigns of removed servers, which a cluster with a working leader ignores. It serves one search
 * that goes back through the events, and ends at a change of leader. Reading an earlier state is slow, so it seldom does.
 */
export class IgnoredCampaigns {
  readonly #run: Run;
  /** For each server that was found to be ignored, the id of an event since which nothing has changed that. */
  readonly #since = new Map<number | null, number>();

  constructor(run: Run) {
    this.#run = run;
  }

  /** Whether an event starts such a campaign, answers it or ends it. A member's vote for it is always news. */
  includes(event: EventView): boolean {
    const run = this.#run;
    const { kind, data, id, server, step } = event;
    const isKnown = id > (this.#since.get(server) ?? id);
    if (kind === 'becomeFollower') return isKnown;
    if (kind !== 'voteDenied' && kind !== 'voteGranted') return this.#isIgnored(event);
    const [campaign] = run.lastEvents({ until: id, server: data.candidate, kinds: CAMPAIGNS });
    if (!campaign || !this.#isIgnored(campaign)) return false;
    return kind === 'voteDenied' || isKnown || isOutside(stateAt(run, step).frame(), server);
  }

  #isIgnored({ id, kind, server, step }: EventView): boolean {
    const run = this.#run;
    if (!server || !CAMPAIGNS.includes(kind)) return false;
    const [earlier] = run.lastEvents({ until: id, server, kinds: [...CAMPAIGNS, ...REPLICATION] });
    if (!earlier || !CAMPAIGNS.includes(earlier.kind)) return false;
    if (earlier.id > (this.#since.get(server) ?? id)) return true;
    if (!isOutside(stateAt(run, earlier.step).frame(), server)) return false;
    const state = stateAt(run, step);
    if (!isRuleOn(state, 'voteStickiness')) return false;
    const { leader, membership } = new Reach(run, state);
    if (!leader || membership.servers[server - 1]?.exit !== 'removed') return false;
    this.#since.set(server, run.lastEvents({ until: id, kinds: CONDITIONS })[0]?.id ?? id);
    return true;
  }
}

/** Returns a function that finds the latest event of some kinds, apart from ignored campaigns. It checks each event only once. */
export function newsFinder(kinds: Kinds): (run: Run) => EventView | undefined {
  let last: { run: Run; branch: number; from: number; found: EventView | undefined } | undefined;
  return (run) => {
    const [latest] = latestEvents(run, { kinds });
    if (!latest) return undefined;
    const { branch } = run.frame().header;
    const known = last?.run === run && last.branch === branch ? last : undefined;
    const ignored = new IgnoredCampaigns(run);
    let found: EventView | undefined = latest;
    while (found && found.id !== known?.from && ignored.includes(found))
      found = run.lastEvents({ until: found.id, kinds })[0];
    if (known && found?.id === known.from) found = known.found;
    last = { run, branch, from: latest.id, found };
    return found;
  };
}
