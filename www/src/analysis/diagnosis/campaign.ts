// Why a server has not won its elections, or why it would not win the next.

import { isRestoring, MESSAGE_KIND } from '../../engine/frame.js';
import { mayCampaign } from '../cluster/campaigns.js';
import { hasBit, isVoter } from '../cluster/configurations.js';
import { isRuleOn, weakestCount } from '../cluster/majority.js';
import { type EventOf, lastEvent } from '../events/last-event.js';
import { latestEvents } from '../events/latest-events.js';
import type { FrameServer } from '../index.js';
import { compareLogs, isCandidate } from '../reach/connectivity.js';
import { silenceOf } from './absence.js';
import { heldMessages } from './cluster.js';
import type { Absence, Missing } from './findings.js';
import { slowParts } from './lag.js';
import type { Scene } from './scene.js';
import type { RefusedVote, ServerFinding, ServerFindingOf } from './server-findings.js';

type Start = EventOf<'becomePreCandidate' | 'becomeCandidate'>;
type Campaign = ServerFindingOf<'campaign'>;

/** After the last of these, a server's earlier elections no longer matter. */
const TURNS = ['becomePreCandidate', 'becomeCandidate', 'becomeLeader', 'wiped', 'forced'] as const;
/** Enough for the refusals that the voters of one election give to all candidates. */
const MAX_REFUSALS = 1000;

/**
 * The election that a server runs, or else the last one that it has lost, unless its leader has a later term. That `isRecent` until
 * the server appends an entry.
 */
export function campaignsOf(
  scene: Scene,
  server: FrameServer,
  leader: FrameServer | undefined,
): { findings: ServerFinding[]; isRecent: boolean } {
  const start = lastStart(scene, server.id);
  if (!start) return { findings: [], isRecent: false };
  const campaign = campaignFrom(scene, server.id, start);
  const jump = clockJumpBehind(scene, server.id, start);
  if (!isCandidate(server)) {
    const matters = campaign.refusals.length > 0 && campaign.term >= (leader ?? server).term;
    const isRecent = matters && !hasAppendedSince(scene, server.id, start);
    return { findings: matters ? [campaign, ...jump] : [], isRecent };
  }
  const votes = countVotes(scene, server, campaign);
  const slowDisks = votes.missing.flatMap((one) =>
    one.why === 'disk' ? slowParts(scene, scene.server(one.server), 'disk') : [],
  );
  const findings = [{ ...campaign, votes }, ...jump, ...slowDisks];
  // An election that has only just begun says less than the one before it.
  const isFresh = campaign.refusals.length === 0 && votes.missing.some(({ why }) => why === 'underway');
  const earlier = isFresh ? lostBefore(scene, server.id, start) : undefined;
  return { findings: earlier ? [earlier, ...findings] : findings, isRecent: true };
}

/** A jump that ends one timeout also uses up part of the next, so it explains the election that directly follows too. */
function clockJumpBehind(scene: Scene, server: number, start: Start): ServerFinding[] {
  const { run } = scene;
  const earlier = lastStart(scene, server, start.id);
  const hasFollowed =
    earlier && lastEvent(run, { server, since: earlier.id, until: start.id, kinds: ['becomeFollower'] });
  for (const { id } of earlier && !hasFollowed ? [start, earlier] : [start]) {
    const [first] = run.explain(id);
    if (first?.kind === 'acted' && first.data.type === 'jumpClock' && first.data.server === server)
      return [{ kind: 'clockJump', server, ms: first.data.ms }];
  }
  return [];
}

const hasAppendedSince = ({ run }: Scene, server: number, { id: since }: Start): boolean =>
  lastEvent(run, { server, since, kinds: ['entriesAppended', 'snapshotInstalled'] }) !== undefined;

function lastStart({ run }: Scene, server: number, until?: number): Start | undefined {
  const turn = lastEvent(run, { server, kinds: TURNS, ...(until && { until }) });
  return turn?.kind === 'becomePreCandidate' || turn?.kind === 'becomeCandidate' ? turn : undefined;
}

/** The election before `start`, if voters have refused it and the server has appended no entry since. */
function lostBefore(scene: Scene, server: number, start: Start): Campaign | undefined {
  const earlier = lastStart(scene, server, start.id);
  const hasWonPreVote = earlier?.kind === 'becomePreCandidate' && start.kind === 'becomeCandidate';
  if (!earlier || hasWonPreVote || hasAppendedSince(scene, server, earlier)) return undefined;
  const campaign = campaignFrom(scene, server, earlier);
  return campaign.refusals.length > 0 ? campaign : undefined;
}

function campaignFrom({ run }: Scene, server: number, { id, step, kind, data: { term } }: Start): Campaign {
  const pre = kind === 'becomePreCandidate';
  const refusals = new Map<number, RefusedVote>();
  for (const event of latestEvents(run, { kinds: ['voteDenied'], limit: MAX_REFUSALS }).toReversed()) {
    if (event.kind !== 'voteDenied' || event.id < id || !event.server) continue;
    const { candidate, preVote, reason } = event.data;
    if (candidate === server && event.data.term === term && preVote === pre)
      refusals.set(event.server, { server: event.server, reason, event: event.id });
  }
  return { kind: 'campaign', server, term, pre, step, refusals: [...refusals.values()], votes: null };
}

function countVotes(scene: Scene, server: FrameServer, { pre, refusals }: Campaign): NonNullable<Campaign['votes']> {
  const hasVoted = (id: number): boolean => hasBit(server.votesGranted, id);
  const { of, voters, have, need } = weakestCount(scene.reach.configurationOf(server), hasVoted, scene.majority);
  const held = heldMessages(scene.frame).filter(({ kind }) => kind <= MESSAGE_KIND.preVoteReply);
  const whyMissing = (voter: FrameServer): Absence => {
    const silence = silenceOf(scene, server, voter.id);
    if (silence) return silence;
    if (held.some(({ from, to }) => (from === server.id && to === voter.id) || (from === voter.id && to === server.id)))
      return 'held';
    if (isRestoring(voter)) return 'restoring';
    return !pre && voter.pendingWrites > 0 ? 'disk' : 'underway';
  };
  // A candidate sends no request before its own vote is on its disk.
  const asked = !hasVoted(server.id) && voters.includes(server.id) ? [server.id] : voters;
  const missing = asked
    .filter((id) => !hasVoted(id) && !refusals.some((refusal) => refusal.server === id))
    .map((id) => ({ server: id, why: whyMissing(scene.server(id)) }));
  return { of, have, need, missing };
}

/** What comes next for a voter that has no leader, and runs no election. */
export function prospectsOf(scene: Scene, server: FrameServer): ServerFinding[] {
  const { run, frame, reach } = scene;
  const { id } = server;
  if (isRestoring(server)) return [];
  if (!mayCampaign(run, server)) return [{ kind: 'unawareVoter', server: id }];
  const timer: ServerFinding = { kind: 'awaitsTimeout', server: id, ms: server.timerRemainingMs };
  if (reach.canLead(server)) return [timer];
  const voters = frame.servers.filter((one) => isVoter(reach.configurationOf(server), one.id));
  const missing = voters.flatMap((voter): Missing[] => {
    const why = silenceOf(scene, server, voter.id);
    return why ? [{ server: voter.id, why }] : [];
  });
  const isAhead = (voter: FrameServer): boolean =>
    isRuleOn(run, 'electionRestriction') && compareLogs(voter, server) > 0 && !silenceOf(scene, server, voter.id);
  return [{ kind: 'cannotWin', server: id, missing, ahead: voters.filter(isAhead).map((one) => one.id) }, timer];
}
