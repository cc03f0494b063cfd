// Elections that are won or lost, and leaders that step down.

import type { VoteDenial } from '../../engine/catalog/types.js';
import type { Campaign, Emit, Handlers, Leaders, ReadEvent, StepDown } from './types.js';

interface OpenCampaign {
  facts: Campaign;
  denials: Map<number, VoteDenial['type']>;
  lastReplyStep: number | null;
}

/** If voters refuse for several reasons, the first of these is given. */
const DENIALS = ['logBehind', 'leaderAlive', 'alreadyVoted'] as const;

/** Also keeps `leaders` up to date. `firstTerm` is the highest term before the first event. */
export function readLeadership(emit: Emit, leaders: Leaders, firstTerm: number): Handlers {
  const open = new Map<number, OpenCampaign>();
  /** The campaigns for each term that nobody has won. */
  const contests = new Map<number, OpenCampaign[]>();
  const wonTerms = new Set<number>();
  /** By the leader's term, the server that it has told to start an election. */
  const successors = new Map<number, number>();

  function start({ kind, server, data: { term } }: ReadEvent<'becomePreCandidate' | 'becomeCandidate'>): void {
    const preVote = kind === 'becomePreCandidate';
    const hasWonPreVote = !preVote && open.get(server)?.facts.preVote;
    end(server, !hasWonPreVote);
    const campaign: OpenCampaign = { facts: { server, term, preVote }, denials: new Map(), lastReplyStep: null };
    open.set(server, campaign);
    if (!preVote && term > firstTerm && !wonTerms.has(term))
      contests.set(term, [...(contests.get(term) ?? []), campaign]);
    emit('campaigned', campaign.facts);
  }

  function end(server: number, isLost: boolean, cause?: 'laterTerm'): void {
    const campaign = open.get(server);
    if (!campaign) return;
    open.delete(server);
    const { facts, denials, lastReplyStep } = campaign;
    const why =
      DENIALS.find((one) => wasDenied(campaign, one)) ?? cause ?? (lastReplyStep ? 'tooFewVotes' : 'noReplies');
    const refusers = [...denials.keys()].filter((voter) => denials.get(voter) === why).sort((a, b) => a - b);
    if (isLost) emit('electionLost', { ...facts, why, refusers, lastReplyStep });

    const all = contests.get(facts.term) ?? [];
    const rivals = all.filter((one) => one.lastReplyStep && wasDenied(one, 'alreadyVoted'));
    // One rival may still win after another has given up.
    if (rivals.length < 2 || !all.includes(campaign) || all.some((one) => open.get(one.facts.server) === one)) return;
    contests.delete(facts.term);
    emit('splitVote', {
      term: facts.term,
      candidates: rivals.map((one) => one.facts.server).sort((a, b) => a - b),
      lastReplyStep: Math.max(...rivals.map((one) => one.lastReplyStep ?? 0)),
    });
  }

  function causeOf({ data: { reason, term }, stepDownCause }: ReadEvent<'becomeFollower'>, ledTerm: number): StepDown {
    if (reason.type !== 'higherTerm')
      return { type: reason.type === 'notAVoter' ? reason.type : (stepDownCause ?? 'unknown') };
    const { from } = reason;
    if (successors.get(ledTerm) === from && term === ledTerm + 1) return { type: 'transfer' };
    let started = ledTerm;
    while (contests.get(started + 1)?.some(({ facts }) => facts.server === from)) started++;
    return { type: 'higherTerm', from, elections: started === term ? term - ledTerm : 0 };
  }

  return {
    becomePreCandidate: start,
    becomeCandidate: start,
    voteCounted({ server, step, data }) {
      const campaign = open.get(server);
      if (campaign && data.voter !== server) campaign.lastReplyStep = step;
    },
    voteDenied({ server: voter, data: { candidate, term, preVote, reason } }) {
      const campaign = open.get(candidate);
      if (campaign?.facts.term === term && campaign.facts.preVote === preVote) campaign.denials.set(voter, reason.type);
      emit('voteRefused', { server: candidate, term, preVote, voter, why: reason.type });
    },
    becomeLeader({ server, step, data: { term } }) {
      open.delete(server);
      contests.delete(term);
      wonTerms.add(term);
      leaders.set(server, { term, step });
      emit('elected', { server, term });
    },
    becomeFollower(event) {
      const { server } = event;
      const term = leaders.get(server)?.term;
      leaders.delete(server);
      if (term !== undefined) emit('steppedDown', { server, term, cause: causeOf(event, term) });
      // A candidate that nobody has refused was only overtaken.
      end(
        server,
        Boolean(open.get(server)?.denials.size),
        event.data.reason.type === 'higherTerm' ? 'laterTerm' : undefined,
      );
    },
    crashed({ server }) {
      if (leaders.delete(server)) emit('leaderCrashed', { server });
      // Without the crash, this candidate might have won, so the vote does not count as split.
      contests.delete(open.get(server)?.facts.term ?? 0);
      open.delete(server);
    },
    transferRequested: ({ server, data }) => successors.set(leaders.get(server)?.term ?? 0, data.target),
    transferAborted: ({ server, data }) => emit('transferAborted', { server, target: data.target }),
  };
}

const wasDenied = ({ denials }: OpenCampaign, why: VoteDenial['type']): boolean => [...denials.values()].includes(why);
