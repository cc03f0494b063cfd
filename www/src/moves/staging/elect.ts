// Make leader: a leadership transfer if the server follows a leader, and otherwise an election.

import { isVoter } from '../../analysis/cluster/configurations.js';
import { isRuleOn } from '../../analysis/cluster/majority.js';
import type { FrameServer } from '../../analysis/index.js';
import { hasLeases } from '../../analysis/milestones/index.js';
import { compareLogs, isUp } from '../../analysis/reach/connectivity.js';
import type { MoveResult } from '../../analysis/staging-move.js';
import { ROLE } from '../../engine/frame.js';
import { leaderFor, whyNotOffered } from './offer.js';
import { result, type StagingDriver } from './staging-driver.js';

/** A server may need one election to learn the current term, and messages may be lost. */
const MAX_ATTEMPTS = 6;

const leads = (server: FrameServer): boolean => isUp(server) && server.role === ROLE.leader;

/** Stops at the step where the server wins. One that cannot win still campaigns, so that the user sees it fail. */
export function elect(driver: StagingDriver, server: FrameServer): MoveResult {
  const { run } = driver;
  for (let attempt = 0; attempt < MAX_ATTEMPTS && !driver.isSpent; attempt++) {
    const since = run.frame().header.events;
    const leader = leaderFor(driver.survey(server), server);
    if (leader) {
      // A hopeless transfer would only depose the leader.
      if (!findObstacle(driver, server)) transfer(driver, leader, server);
    } else if (!awaitVoters(driver, server)) {
      if (!leads(server)) continue;
    } else if (driver.mayTimeOut(server)) campaign(driver, server);
    else return findObstacle(driver, server) ?? result('lease');

    if (leads(server)) {
      driver.protectWinner(server);
      return result('done');
    }
    const obstacle = findObstacle(driver, server);
    if (!obstacle && run.experiment.cluster.network?.manual) break;
    // Voters check the term before the log, so they may not have given their real reason yet.
    const wasOutdated = run
      .lastEvents({ since, kinds: ['voteDenied'], limit: run.frame().header.servers })
      .some(({ kind, data }) => kind === 'voteDenied' && ['staleTerm', 'alreadyVoted'].includes(data.reason.type));
    if (obstacle && !(obstacle.outcome === 'logBehind' && wasOutdated)) return obstacle;
  }
  return findObstacle(driver, server) ?? result(driver.hasHeldMessage(server) ? 'held' : 'gaveUp');
}

function transfer(driver: StagingDriver, leader: FrameServer, server: FrameServer): void {
  const isOver = (): boolean => leads(server) || !leads(leader);
  const isReady = (): boolean =>
    leader.transferTarget === 0 && (!hasLeases(driver.run) || driver.isClockRunning(server));
  if (!driver.runUntil(() => isOver() || isReady(), 2) || isOver()) return;
  driver.run.act({ type: 'transferLeadership', server: leader.id, target: server.id });
  driver.runUntil(
    () => leads(server) || !(leader.transferTarget || driver.isVoting()),
    4,
    () => driver.dropRivalRequests([server]),
  );
}

/** Waits until the voters would answer the server. Returns `false` if a leader has come or gone meanwhile. */
function awaitVoters(driver: StagingDriver, server: FrameServer): boolean {
  const { network, run } = driver;
  const voters = votersOf(driver, server).filter((voter) => !driver.network.hearsLeader(voter));
  // Such a leader will soon step down, which releases its followers.
  const isDoomed = (leader: FrameServer): boolean =>
    network.inLaterTerm(leader).length > 0 || (!network.hasQuorum(leader) && isRuleOn(run, 'checkQuorum'));
  const needsFollowers = network.canLead(server) && !network.canLead(server, [server, ...voters]);
  const awaitsStepDown = needsFollowers && network.leaders.some(isDoomed);
  const hasChanged = (): boolean => run.frame().servers.some((one) => leads(one) !== network.leaders.includes(one));
  const isReady = (): boolean =>
    voters.every((voter) => driver.isFree(voter)) &&
    driver.isClockRunning(server) &&
    driver.mayTimeOut(server) &&
    !driver.isVoting();
  driver.runUntil(
    () => hasChanged() || (!awaitsStepDown && isReady()),
    3,
    () => driver.dropRivalRequests([server]),
  );
  return !hasChanged();
}

function campaign(driver: StagingDriver, server: FrameServer): void {
  driver.timeOut(server);
  driver.runUntil(
    () => leads(server) || !driver.isVoting(),
    4,
    () => driver.dropRivalRequests([server]),
  );
}

const votersOf = ({ network }: StagingDriver, server: FrameServer): FrameServer[] =>
  network.reachedBy(server).filter(({ id }) => isVoter(network.configurationOf(server), id));

/** Why further attempts would fail too. */
function findObstacle(driver: StagingDriver, server: FrameServer): MoveResult | undefined {
  const { run } = driver;
  const network = driver.survey(server);
  const refusal = whyNotOffered(run, { kind: 'elect', server: server.id }, network);
  if (refusal) return result(refusal);
  const leader = leaderFor(network, server);
  const group = network.reachedBy(server);
  const isQuorum = (servers: readonly FrameServer[]): boolean => {
    const { have, need } = network.tally(servers, network.configurationOf(leader ?? server));
    return have >= need;
  };
  if (!isQuorum(group)) return result(driver.hasHeldMessage(server) ? 'held' : 'noMajority');
  if (leader) return undefined;
  const voters = votersOf(driver, server).filter((voter) => voter !== server);
  const newer = voters.filter((voter) => compareLogs(voter, server) > 0);
  const willing = group.filter((one) => !newer.includes(one) || !isRuleOn(run, 'electionRestriction'));
  if (!isQuorum(willing)) return result('logBehind', newer);
  const loyal = isRuleOn(run, 'voteStickiness') ? voters.filter((voter) => network.hearsLeader(voter)) : [];
  const others = willing.filter((one) => !loyal.includes(one));
  // A leader that hears of the server's later term steps down, so the next attempt can succeed.
  const willStepDown = network.leaders.every((one) => network.inLaterTerm(one).length > 0);
  return isQuorum(others) || willStepDown ? undefined : result('leaderAlive', loyal);
}
