// Split vote: several servers time out together, and the voters hear from them in an order that gives none a majority.

import type { FrameMessage, FrameServer } from '../../analysis/index.js';
import { compareLogs } from '../../analysis/reach/connectivity.js';
import type { MoveResult } from '../../analysis/staging-move.js';
import { MESSAGE_KIND, ROLE } from '../../engine/frame.js';
import { result, type StagingDriver } from './staging-driver.js';

/** The candidate that each voter is to vote for. */
type Ballots = Map<FrameServer, FrameServer>;

/** A candidate needs one election to learn the latest term, and more if messages are lost. */
const MAX_CATCH_UPS = 4;

export function splitVote(driver: StagingDriver): MoveResult {
  const { run, network } = driver;
  const center = network.voters.find((voter) => network.hasQuorum(voter));
  if (!center) return result('noMajority');
  const voters = network.reachedBy(center).filter((one) => network.voters.includes(one));
  driver.survey(center);
  driver.runUntil(
    () => voters.every((voter) => driver.isFree(voter)) && !driver.isVoting(),
    3,
    () => driver.drop((one) => advancesElection(driver, voters, one)),
  );
  if (driver.survey(center).leader) return result('leaderAlive');
  const ballots = planBallots(driver, voters);
  const candidates = [...new Set(ballots.values())];
  if (candidates.length === 0) return result('gaveUp');

  catchUp(driver, voters, candidates);
  if (!driver.startTogether(candidates)) return result('lease');
  // Every pre-vote must succeed before the first real request raises a term.
  for (const kind of [MESSAGE_KIND.preVote, MESSAGE_KIND.preVoteReply])
    for (const { id } of driver.messages((one) => one.kind === kind && driver.willArrive(one)))
      run.act({ type: 'deliver', message: id });
  const isCounted = driver.runUntil(
    () => !driver.isVoting(),
    4,
    () => orderRequests(driver, ballots),
  );
  if (run.experiment.cluster.network?.manual) return result('held');
  const term = Math.max(...voters.map((voter) => voter.term));
  const tied = candidates.filter((one) => one.role === ROLE.candidate && one.term === term);
  const isTie = isCounted && tied.length > 1 && !driver.survey(center).leader;
  return isTie ? result('done', tied) : result('gaveUp');
}

/** Whether a message will bring one of the voters a vote request, or a vote. */
function advancesElection(driver: StagingDriver, voters: readonly FrameServer[], message: FrameMessage): boolean {
  const { kind, to, success } = message;
  const { requestVote, requestVoteReply, preVote, preVoteReply } = MESSAGE_KIND;
  const isVote = (kind === requestVoteReply || kind === preVoteReply) && success === 1;
  const isRequest = kind === requestVote || kind === preVote;
  return (isRequest || isVote) && voters.some(({ id }) => id === to) && driver.willArrive(message);
}

/** Brings the candidates to the latest term. Each learns it from an election in which it reaches only later terms. */
function catchUp(driver: StagingDriver, voters: readonly FrameServer[], candidates: readonly FrameServer[]): void {
  const couldElect = (one: FrameMessage): boolean =>
    advancesElection(driver, voters, one) && driver.server(one.to).term <= driver.server(one.from).term;
  for (let round = 0; round < MAX_CATCH_UPS; round++) {
    const behind = candidates.filter((candidate) => voters.some(({ term }) => term > candidate.term));
    if (behind.length === 0 || !driver.startTogether(behind)) return;
    driver.runUntil(
      () => !driver.isVoting(),
      1,
      () => driver.drop(couldElect),
    );
  }
}

/** Takes as few candidates as possible, from the servers with the newest logs. Empty if one always gets a quorum. */
function planBallots({ network }: StagingDriver, voters: readonly FrameServer[]): Ballots {
  const ranked = voters.toSorted((a, b) => compareLogs(b, a) || b.term - a.term);
  for (let count = 2; count <= ranked.length; count++) {
    const wins = (candidate: FrameServer, place: number): boolean =>
      network.canLead(
        candidate,
        ranked.filter((_, i) => i % count === place),
      );
    if (!ranked.slice(0, count).some(wins))
      return new Map(ranked.map((voter, i) => [voter, ranked[i % count] ?? voter]));
  }
  return new Map();
}

/** Delays each request that would overtake the one that its voter is to grant. If that one is not in flight, drops it. */
function orderRequests(driver: StagingDriver, ballots: Ballots): void {
  const { run } = driver;
  const requests = driver.messages((one) => one.kind === MESSAGE_KIND.requestVote && driver.willArrive(one));
  for (const { id, from, to, term, arrivesMs } of requests) {
    const voter = driver.server(to);
    const chosen = ballots.get(voter)?.id;
    if (from === chosen || (voter.term >= term && voter.votedFor !== 0)) continue;
    const first = requests.find((one) => one.from === chosen && one.to === to);
    if (first && first.arrivesMs >= arrivesMs)
      run.act({ type: 'delay', message: id, ms: Math.ceil(first.arrivesMs - arrivesMs) + 1 });
    else if (!first && arrivesMs <= run.frame().header.nextTimeMs) run.act({ type: 'drop', message: id });
  }
}
