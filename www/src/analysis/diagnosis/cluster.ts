// Finds out why a cluster makes no progress, from its frame and the state of its servers.

import { isRestoring, ROLE, STATUS, TIMER } from '../../engine/frame.js';
import { recentOperations } from '../clients/requests.js';
import { configurationIndexes, hasBit, isJoint, isVoter, storedConfigurations } from '../cluster/configurations.js';
import { isQuorum, isRuleOn, readVoters, weakestCount } from '../cluster/majority.js';
import { currentExtraTimeout } from '../events/extra-timeouts.js';
import { type Frame, type FrameMessage, type FrameServer, isSpare } from '../index.js';
import { hasLostEntries } from '../logs/lost-entries.js';
import { needsAnotherSnapshot } from '../logs/snapshot-need.js';
import { unknownCommit } from '../logs/unknown-commit.js';
import { isCandidate, isUp } from '../reach/connectivity.js';
import { linkQualitiesAt, TOTAL_LOSS } from '../reach/total-loss.js';
import { qualityOf } from '../ring-facts.js';
import { absenceOf, stopOf } from './absence.js';
import { knownIndex, lackingCopies, olderTerm } from './commit.js';
import type { Finding, FindingOf, Missing } from './findings.js';
import { noQuorum, obstacleOf } from './obstacle.js';
import type { Scene } from './scene.js';

/** The number of a leader's uncommitted entries that are examined. */
const MAX_WAITING = 48;

/** All obstacles, the most serious first. If there is none, what the cluster is waiting for. */
export function diagnoseCluster(scene: Scene): Finding[] {
  const { frame } = scene;
  const servers = frame.servers.filter((server) => server.status !== STATUS.up || !isSpare(server));
  const up = servers.filter(isUp);
  const stopped = (server: FrameServer): Missing => ({ server: server.id, why: stopOf(scene, server) ?? 'crashed' });
  if (up.length === 0) return [{ kind: 'nobodyUp', missing: servers.map(stopped) }];
  const [leader] = scene.reach.leaders;
  const rivals = rivalsOf(scene);
  const found = [
    ...rivalry(scene, rivals),
    ...shortfall(scene, leader),
    ...network(scene, up),
    ...losses(scene, up),
    ...otherLeaders(frame, leader, rivals),
    ...(leader
      ? [
          ...challengers(scene, up, leader),
          ...[...new Set([leader, ...rivals])].flatMap((one) => waitsAt(scene, up, one)),
        ]
      : [...election(scene, up), ...extraTimeouts(scene, up)]),
    ...up.filter(isRestoring).map((one) => restoring(scene, one)),
    ...up.filter((one) => hasLostCommit(scene, one)).map(({ id }): Finding => ({ kind: 'lostCommit', server: id })),
    ...reads(scene),
  ];
  const isClear = found.every((one) => one.kind === 'lossy' && one.permille < TOTAL_LOSS);
  if (frame.header.nextTimeMs < 0) found.push({ kind: 'nothingScheduled' });
  else if (isClear && leader && leader.commitIndex >= leader.lastIndex) found.push(idleOrWaiting(scene, leader));
  return found;
}

/** Whether the cluster cannot make progress until the user acts. */
export function stops(finding: Finding): boolean {
  switch (finding.kind) {
    case 'nobodyUp':
    case 'nobodyElectable':
    case 'nothingScheduled':
      return true;
    case 'noQuorum':
      return !finding.isTemporary;
    case 'olderTerm':
      return !finding.hasOwnEntry;
    case 'unknownCommit':
      return finding.awaits === 'newEntry';
    case 'minorityLeader':
      return finding.isIrreplaceable;
    case 'lostEntries':
      return finding.isBlocking === true;
    default:
      return false;
  }
}

// ---------------------------------------------------------------- connectivity

/** Why no leader has a majority. */
function shortfall(scene: Scene, leader: FrameServer | undefined): Finding[] {
  const short = noQuorum(scene);
  if (short) return [short];
  const { reach, majority } = scene;
  const obstacle = obstacleOf(scene);
  const isIrreplaceable = obstacle?.type === 'irreplaceable';
  const found: Finding[] = obstacle && !isIrreplaceable ? [{ kind: 'nobodyElectable' }] : [];
  if (!leader) return found;
  const follows = (id: number) => reach.canFollow(leader, id);
  const { of, voters, have, need } = weakestCount(reach.configurationOf(leader), follows, majority);
  if (have >= need || voters.length === 0) return found;
  const missing = voters
    .filter((id) => !follows(id))
    .map((server): Missing => ({ server, why: absenceOf(scene, leader, server) ?? 'underway' }));
  return [{ kind: 'minorityLeader', leader: leader.id, of, have, need, missing, isIrreplaceable }, ...found];
}

function network({ frame, reach }: Scene, up: readonly FrameServer[]): Finding[] {
  const found: Finding[] = [];
  const sides = reach.sides(up).map((side) => ({ servers: side.map(({ id }) => id), enough: reach.isMajority(side) }));
  if (sides.length > 1) {
    found.push({ kind: 'partitioned', sides, ...(reach.isSplit && { isSplit: true }) });
  } else {
    for (const a of up)
      for (const b of up)
        if (frame.cut(a.id, b.id) && !frame.cut(b.id, a.id)) found.push({ kind: 'oneWay', from: a.id, to: b.id });
  }
  const held = heldMessages(frame).length;
  // While other messages are in transit, the cluster is not stalled.
  if (held > 0 && flying(frame).every((message) => waits(frame, message))) found.push({ kind: 'held', count: held });
  return found;
}

function losses({ run, frame }: Scene, up: readonly FrameServer[]): Finding[] {
  const links = linkQualitiesAt(run, frame.header.step);
  const all = up.flatMap((a) => up.filter((b) => b !== a).map((b): [number, number] => [a.id, b.id]));
  const lossOf = (ends: [number, number]) => qualityOf(links, ...ends).lossPermille;
  const permille = Math.max(0, ...all.map(lossOf));
  const worst = all.filter((ends) => lossOf(ends) === permille);
  return permille > 0 ? [{ kind: 'lossy', permille, links: worst.length < all.length ? worst : null }] : [];
}

export const flying = (frame: Frame): FrameMessage[] => frame.messages.slice(0, frame.header.messages);

/** Whether a message is held. On a held link, a message keeps its time of arrival until that has passed. */
const waits = (frame: Frame, { from, to, arrivesMs }: FrameMessage): boolean =>
  arrivesMs < 0 || Boolean(frame.link(from, to)?.held);

/** Messages that wait for manual delivery, not for a paused server. */
export function heldMessages(frame: Frame): FrameMessage[] {
  return flying(frame).filter((one) => waits(frame, one) && frame.servers[one.to - 1]?.status !== STATUS.paused);
}

// ---------------------------------------------------------------- leadership

/** The leaders that do not depose each other: those of the latest term, and those with a cluster of their own. Empty if there is one. */
function rivalsOf({ reach }: Scene): FrameServer[] {
  const lasting = reach.lastingLeaders;
  const rivals = reach.leaders.filter(
    (one) => one.term === reach.leaders[0]?.term || (lasting.includes(one) && (reach.isSplit || lasting.length > 1)),
  );
  return rivals.length > 1 ? rivals : [];
}

function rivalry({ frame, reach }: Scene, rivals: readonly FrameServer[]): Finding[] {
  const leaders = rivals.map((leader) => ({
    server: leader.id,
    voters: frame.servers.map(({ id }) => id).filter((id) => isVoter(reach.configurationOf(leader), id)),
  }));
  return leaders.length > 0 ? [{ kind: 'rivals', leaders }] : [];
}

function otherLeaders(frame: Frame, leader: FrameServer | undefined, rivals: readonly FrameServer[]): Finding[] {
  return frame.servers
    .filter((server) => !rivals.includes(server))
    .filter(({ id, role, status }) => role === ROLE.leader && status !== STATUS.crashed && id !== leader?.id)
    .flatMap(({ id, term, status }): Finding[] => {
      if (leader && term < leader.term)
        return [{ kind: 'staleLeader', server: id, term, newer: leader.id, newerTerm: leader.term }];
      return status === STATUS.paused ? [{ kind: 'pausedLeader', server: id, term }] : [];
    });
}

/** The elections for terms after `afterTerm`. */
function campaigns(scene: Scene, up: readonly FrameServer[], afterTerm = 0): Finding[] {
  return up.flatMap((server): Finding[] => {
    const pre = server.role === ROLE.preCandidate;
    // A pre-candidate asks for the next term, and stays in its own.
    const term = pre ? server.term + 1 : server.term;
    if (!isCandidate(server) || term <= afterTerm) return [];
    const hasVoted = (id: number) => hasBit(server.votesGranted, id);
    const { of, have, need } = weakestCount(scene.reach.configurationOf(server), hasVoted, scene.majority);
    return [{ kind: 'electing', server: server.id, term, of, have, need, pre }];
  });
}

/** The servers that may end a leader's term. */
function challengers(scene: Scene, up: readonly FrameServer[], leader: FrameServer): Finding[] {
  const found = campaigns(scene, up, leader.term);
  const [later] = scene.reach.inLaterTerm(leader);
  if (later && isRuleOn(scene.run, 'stepDownOnHigherTerm'))
    found.push({ kind: 'laterTerm', server: later.id, term: later.term, leader: leader.id });
  return found;
}

function election(scene: Scene, up: readonly FrameServer[]): Finding[] {
  const running = campaigns(scene, up);
  if (running.length > 0) return running;
  const next = up
    .filter(({ timerKind }) => timerKind === TIMER.election)
    // A non-voter has a timer too, but ignores it.
    .filter((server) => isVoter(scene.reach.configurationOf(server), server.id))
    .sort((a, b) => a.timerRemainingMs - b.timerRemainingMs)[0];
  return next ? [{ kind: 'leaderless', next: next.id, ms: next.timerRemainingMs }] : [];
}

function extraTimeouts(scene: Scene, up: readonly FrameServer[]): Finding[] {
  return up.flatMap(({ id }): Finding[] => {
    const cause = currentExtraTimeout(scene.run, id);
    return cause ? [{ kind: 'extraTimeout', server: id, cause }] : [];
  });
}

// ---------------------------------------------------------------- waiting at the leader

const hasLostCommit = ({ reach }: Scene, { id }: FrameServer): boolean =>
  reach.membership.servers[id - 1]?.hasLostCommit === true;

const waitsAt = (scene: Scene, up: readonly FrameServer[], leader: FrameServer): Finding[] => [
  ...lostEntries(scene, up, leader),
  ...(hasLostCommit(scene, leader) ? [] : commit(scene, leader)),
  ...transfer(scene.frame, leader),
];

/** Goes through the entries after the leader's commitIndex: those committed, those on a majority, and the next. */
function commit(scene: Scene, leader: FrameServer): Finding[] {
  const { run, reach, majority } = scene;
  const unknown = unknownCommit(run, leader.id);
  const { entries } = run.log(leader.id, (unknown?.index ?? leader.commitIndex) + 1, MAX_WAITING);
  const onQuorum = entries.filter(({ index }) =>
    isQuorum(reach.configurationOf(leader), (id) => knownIndex(scene, leader, id) >= index, majority),
  );
  const [last, next] = [onQuorum.at(-1), entries[onQuorum.length]];
  return [
    ...(unknown ? [unknown] : []),
    ...(last ? olderTerm(scene, leader, last) : []),
    ...(next ? lackingCopies(scene, leader, next).slice(0, 1) : []),
  ];
}

/** Such a follower still answers its leader. So if the majority needs it, the leader neither commits nor steps down. */
function lostEntries(scene: Scene, up: readonly FrameServer[], leader: FrameServer): Finding[] {
  const configuration = scene.reach.configurationOf(leader);
  const lost = up.filter((server) => hasLostEntries(scene.frame, leader, server));
  const canAcknowledge = (id: number) =>
    scene.reach.reachedBy(leader).some((one) => one.id === id && !lost.includes(one));
  const isStuck = !isQuorum(configuration, canAcknowledge, scene.majority) && staysOnlyLeader(scene, up, leader);
  return lost.map(({ id }): Finding => {
    const found = lostEntriesOf(scene, leader, id);
    return isStuck && isVoter(configuration, id) ? { ...found, isBlocking: true } : found;
  });
}

/** The finding for one such follower. The leader can remove it only with a majority of the voters that remain. */
export function lostEntriesOf(scene: Scene, leader: FrameServer, server: number): FindingOf<'lostEntries'> {
  const { run } = scene;
  const [first, ...later] = storedConfigurations(run, leader.id, configurationIndexes(run));
  const current = later.at(-1) ?? first;
  const remaining = { ...current, voters: current.voters.filter((id) => id !== server), votersOutgoing: [] };
  // An earlier change must be complete before the removal can begin.
  const isChanging = isJoint(current) || current.index > leader.commitIndex;
  const lasting = (id: number): Missing[] => {
    const why = id === leader.id ? undefined : absenceOf(scene, leader, id);
    return why && why !== 'restoring' && why !== 'flapping' ? [{ server: id, why }] : [];
  };
  const short = (isChanging ? [current, remaining] : [remaining])
    .map((configuration) => weakestCount(configuration, (id) => lasting(id).length === 0, scene.majority))
    .find(({ have, need, voters }) => have < need && voters.length > 0);
  return {
    kind: 'lostEntries',
    server,
    leader: leader.id,
    ...(short && { removalLacks: short.voters.flatMap(lasting) }),
  };
}

/** Whether no other leader works, and no election is to be expected. A new leader would send the lost entries again. */
function staysOnlyLeader({ run, frame, reach }: Scene, up: readonly FrameServer[], leader: FrameServer): boolean {
  if (reach.leader?.id !== leader.id || reach.working.length > 1 || leader.transferTarget > 0) return false;
  // The servers whose term can spread to the leader. The loop also visits those that it adds.
  const heard = new Set([leader.id]);
  for (const to of heard) for (const { id } of up) if (reach.carries(id, to)) heard.add(id);
  const mayDepose = (one: FrameServer): boolean => {
    if (one.id === leader.id) return false;
    if (up.some(({ id }) => frame.link(one.id, id)?.flapping || frame.link(id, one.id)?.flapping)) return true;
    if (!heard.has(one.id)) return reach.canLead(one);
    if (one.term > leader.term) return true;
    const timesOut = isVoter(reach.configurationOf(one), one.id) && !reach.hearsLeader(one, [leader]);
    return timesOut && (!isRuleOn(run, 'preVote') || reach.canLead(one));
  };
  return !up.some(mayDepose);
}

export function restoring({ frame, reach }: Scene, server: FrameServer): FindingOf<'restoring'> {
  const leader = reach.leaders.find((one) => needsAnotherSnapshot(frame, server, one));
  const discarded = leader ? { leader: leader.id, index: server.lastIndex + 1 } : null;
  return { kind: 'restoring', server: server.id, index: server.lastIncludedIndex, discarded };
}

function transfer(frame: Frame, leader: FrameServer): Finding[] {
  const target = leader.transferTarget;
  if (target <= 0) return [];
  const match = frame.progress(leader.id, target).matchIndex;
  return [{ kind: 'transferring', leader: leader.id, target, match, last: leader.lastIndex }];
}

function reads({ run, frame, majority }: Scene): Finding[] {
  return frame.servers.flatMap(({ id }): Finding[] => {
    const server = run.inspect(id);
    const { waitingReads, readBlock: block } = server;
    return block
      ? [{ kind: 'readWaits', server: id, reads: waitingReads, block, of: readVoters(server, majority) }]
      : [];
  });
}

function idleOrWaiting({ run }: Scene, { id: leader, term }: FrameServer): Finding {
  const pending = recentOperations(run).filter(({ outcome }) => outcome === null);
  const clients = [...new Set(pending.map(({ client }) => client))];
  return clients.length > 0 ? { kind: 'clientsWait', leader, clients } : { kind: 'idle', leader, term };
}
