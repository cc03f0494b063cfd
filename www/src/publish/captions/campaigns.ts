// Reads each attempt of a server to become leader, from its timeout to its result.

import type { Milestone } from '../../analysis/milestones/index.js';
import type { CaptionDraft } from './draft.js';

/** A pre-vote and the election that it starts are one campaign. */
export interface Campaign {
  server: number;
  term: number;
  /** The step at which it starts. */
  step: number;
  startsWithPreVote: boolean;
  /** Whether it never got beyond the pre-vote. */
  isPreVote: boolean;
  /** Those of its last stage. */
  refusals: Milestone<'voteRefused'>[];
  lost?: Milestone<'electionLost'>;
  wonAt?: number;
}

export function campaignsOf(draft: CaptionDraft): Campaign[] {
  const campaigns: Campaign[] = [];
  const latest = new Map<number, Campaign>();
  // Within one step, a campaign ends before the next one starts.
  const milestones = (['electionLost', 'campaigned', 'voteRefused', 'elected'] as const)
    .flatMap((type) => draft.milestones(type))
    .sort((a, b) => a.step - b.step);
  for (const one of milestones) {
    const { server, term, step } = one;
    const own = latest.get(server)?.term === term ? latest.get(server) : undefined;
    if (one.type === 'campaigned') {
      if (own?.isPreVote && !own.lost && !one.preVote) Object.assign(own, { isPreVote: false, refusals: [] });
      else {
        const campaign = { server, term, step, startsWithPreVote: one.preVote, isPreVote: one.preVote, refusals: [] };
        campaigns.push(campaign);
        latest.set(server, campaign);
      }
    } else if (!own) continue;
    else if (one.type === 'elected') own.wonAt = step;
    else if (one.type === 'electionLost') own.lost = one;
    else if (one.preVote === own.isPreVote) own.refusals.push(one);
  }
  return campaigns;
}
