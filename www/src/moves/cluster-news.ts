// Sentences about the cluster after a move: who leads, what blocks progress, and whether followers have caught up.

import { ROLE, STATUS } from '../engine/frame.js';
import { isJoint } from '../model/configurations.js';
import type { FrameServer } from '../model/index.js';
import { isCandidate, isUp } from './connectivity.js';
import { describeUnreached } from './link-news.js';
import { describeMembership } from './membership-news.js';
import type { Narration, Situation } from './situation.js';

const SENDING_SNAPSHOT = 3;
/** Followers notice these faults only when their election timers run out. */
const FAULTS: readonly string[] = ['crash', 'partition', 'pause', 'cut'];

/**
 * Describes the state of the cluster. `detail`, if given, replaces the default sentence that the leader still leads.
 */
export function describeState(now: Situation, move: string, detail?: string): Narration {
  const obstacle = findObstacle(now);
  const membership = describeMembership(now, obstacle !== undefined);
  if (obstacle) return { move, result: now.join(obstacle, membership ?? suggestRemedy(now)), isProblem: true };
  return { move, result: describeLeadership(now, detail, membership), isProblem: false };
}

/** Explains why the cluster cannot have a working leader until the user acts. `undefined` if it can. */
export function findObstacle(now: Situation): string | undefined {
  const { network, words } = now;
  const { servers } = now.run.frame();
  if (network.leader || servers.some((server) => network.canLead(server))) return undefined;
  const running = network.voters.filter(isUp);
  const tally = network.tally(running);
  if (tally.have < tally.need) return words.tooFewUp(tally);
  // With two sets of voters, or with groups that overlap, no group is the largest.
  if (isJoint(network.configuration) || running.some((server) => network.indirectVoters(server).length > 0)) {
    const [leader] = network.leaders;
    return leader ? words.reachesTooFew(now.name(leader), network.reachOf(leader)) : words.nobodyElectable;
  }
  const sides = running.map((server) => network.tally(network.reachedBy(server)));
  const best = sides.reduce((most, side) => (side.have - side.need > most.have - most.need ? side : most));
  return best.have < best.need ? words.tooFewConnected(best) : words.nobodyElectable;
}

function suggestRemedy(now: Situation): string | undefined {
  const { network, words } = now;
  const { voters } = network;
  const tally = network.tally(voters.filter(isUp));
  const isCut = now.run.frame().hasBadLink;
  if (tally.have >= tally.need) return isCut && now.offersHeal ? words.pressHeal : undefined;
  // Advise "restart N servers" only if any N will do. In a joint configuration or with non-voters, it matters which.
  const isEnough = tally.of === 'servers' && !isCut && !voters.some(({ status }) => status === STATUS.paused);
  return isEnough && now.offersRestart ? words.restartSome(tally) : undefined;
}

export function describeLeadership(now: Situation, detail?: string, membership?: string): string {
  const { network, words } = now;
  const { leader } = network;
  if (!leader) return now.join(describeElection(now), membership);
  const name = now.name(leader);
  const isNew = now.isNew(leader);
  const leads = (isNew ? words.newLeader : words.leads)(name);
  const snapshot = describeSnapshot(now, leader);
  const rival = network.leaders.find((other) => other !== leader);
  if (rival) {
    const isApart = !network.reachedBy(rival).some((server) => network.reachedBy(leader).includes(server));
    if (isApart && network.hasQuorum(rival)) return words.twoLeaders(now.names([rival, leader]));
    const deposed = network.hasQuorum(rival) ? words.deposed : words.withoutMajority;
    return now.join(leads, deposed(now.name(rival)), snapshot ?? membership);
  }
  const isStuck = now.isUnsettled || leader.lastTerm < leader.term;
  const news =
    describeEarlierWrites(now, leader) ?? snapshot ?? (isStuck ? describeUnfinished(now, leader) : undefined);
  const stepDown = describeStepDown(now);
  if (stepDown) return now.join(stepDown, (isNew || !news) && leads, news, membership);
  if (isNew) {
    const kept = news || membership ? undefined : now.changes.lastConfirmedOn(leader);
    return kept ? words.newLeaderWith(name, now.entries([kept])) : now.join(leads, news, membership);
  }
  const tally = network.reachOf(leader);
  // Say "still leads" only after a move. Before one, the user may not know who the leader is.
  const reach = now.move.actions.length > 0 || now.move.button ? words.stillLeads : words.leadsAndReaches;
  const subject = snapshot ? undefined : detail;
  // If the leader has just regained its quorum, name it before the other news.
  const isBack = !now.before.couldWork && news !== undefined && !subject;
  return now.join(isBack && leads, subject, news, membership) || (tally.total > 1 ? reach(name, tally) : leads);
}

/** Describes a cluster that could elect a leader, but has no working one yet. */
function describeElection(now: Situation): string {
  const { network, words } = now;
  const [isolated] = network.leaders;
  const candidates = network.voters.filter((server) => isCandidate(server) && network.hasQuorum(server));
  if (now.isUnsettled) return isolated ? words.withoutMajority(now.name(isolated)) : words.noWinner;
  if (candidates.length > 0)
    return now.join(describeStepDown(now), words.askForVotes(now.names(candidates), candidates.length));
  if (now.earlierLeaders.length > 0 && now.move.actions.some(({ type }) => FAULTS.includes(type)))
    return words.othersWait;
  return isolated ? words.withoutMajority(now.name(isolated)) : now.join(describeStepDown(now), words.noLeader);
}

export function describeStepDown(now: Situation): string | undefined {
  // After several successors, that is no longer news.
  const query = { since: now.before.events, kinds: ['becomeLeader'], limit: 2 } as const;
  if (now.move.wait && now.run.lastEvents(query).length > 1) return undefined;
  const former = now.earlierLeaders
    .map(({ id }) => now.server(id))
    .find((server) => isUp(server) && server.role !== ROLE.leader);
  return former && now.words.stepsDown(now.name(former));
}

/** Describes what happened to the writes that were unconfirmed at the time of the move. */
function describeEarlierWrites(now: Situation, leader: FrameServer): string | undefined {
  const { changes, words } = now;
  const dropped = changes.dropped(leader).filter(({ outcome }) => outcome !== 'ok');
  if (dropped.length > 0) return words.overwritten(now.entries(dropped), dropped.length);
  // After every server has restarted, old entries are committed again. That must not be reported as a late commit.
  const wasKnown = now.before.servers.some(({ commitIndex, lastIncludedIndex }) => commitIndex > lastIncludedIndex);
  const late = wasKnown ? changes.committedLate(leader) : [];
  return late.length > 0 ? words.tookEffect(now.entries(late)) : undefined;
}

/** Describes a snapshot that is being sent to a follower, or that a follower has installed since the move. */
function describeSnapshot(now: Situation, leader: FrameServer): string | undefined {
  const { network, run, words } = now;
  const reached = network.reachedBy(leader).filter((server) => server !== leader);
  const receiver = reached.find(
    ({ id, lastIndex }) =>
      run.frame().progress(leader.id, id).state === SENDING_SNAPSHOT && lastIndex < leader.lastIncludedIndex,
  );
  if (receiver) return words.sendsSnapshot(now.name(receiver), now.name(leader));
  const installed = run.lastEvents({
    since: now.before.events,
    kinds: ['snapshotInstalled'],
    limit: reached.length + 1,
  });
  const server = reached.find(({ id }) => installed.some((event) => event.server === id));
  return server && words.sentSnapshot(now.name(server), now.name(leader));
}

export function describeCompaction(now: Situation): string {
  const { words, before } = now;
  const asked = now.run
    .frame()
    .servers.filter(({ id }) => now.actions.some((one) => one.type === 'snapshot' && one.server === id));
  if (asked.some(({ takingSnapshot }) => takingSnapshot)) return words.compacting;
  const done = asked.filter((one) => one.lastIncludedIndex > (before.servers[one.id - 1]?.lastIncludedIndex ?? 0));
  return done.length > 0 ? words.compacted(now.names(done), done.length) : words.notCompacted;
}

/** Explains why a cluster with a leader has not settled: a member lags behind, or entries are uncommitted. */
function describeUnfinished(now: Situation, leader: FrameServer): string | undefined {
  const { network, words } = now;
  const reached = network.reachedBy(leader);
  const lagging = network.members.find((one) => isUp(one) && !(reached.includes(one) && hasCaughtUpWith(one, leader)));
  if (lagging) return describeProgress(now, lagging.id);
  if (leader.commitIndex === leader.lastIndex) return undefined;
  return (leader.lastTerm < leader.term ? words.needsWrite : words.unconfirmedEntries)(now.name(leader));
}

/** Describes whether a running server reaches the leader and has caught up with it. */
export function describeProgress(now: Situation, id: number): string | undefined {
  const { network, words } = now;
  const { leader, members } = network;
  const server = now.server(id);
  if (!leader || leader === server || !isUp(server)) return undefined;
  const names = [now.name(server), now.name(leader)] as const;
  if (!members.includes(server)) return words.notMember(names[0]);
  if (!network.reachedBy(leader).includes(server))
    return describeUnreached(now, now.concernsLinks ? undefined : [server]);
  if (server.leader !== leader.id) return words.waitsForLeader(...names);
  return (hasCaughtUpWith(server, leader) ? words.caughtUp : words.behind)(...names);
}

const hasCaughtUpWith = (server: FrameServer, leader: FrameServer): boolean =>
  server.lastIndex === leader.lastIndex && server.lastTerm === leader.lastTerm;
