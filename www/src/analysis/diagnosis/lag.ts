// Why a member lacks entries of its leader, or why the leader does not know that it has them.

import { MESSAGE_KIND } from '../../engine/frame.js';
import { isRuleOn } from '../cluster/majority.js';
import { lastEvent } from '../events/last-event.js';
import { latestEvents } from '../events/latest-events.js';
import type { FrameMessage, FrameServer } from '../index.js';
import { entryIn } from '../logs/entry-history.js';
import { hasWholeLog, holding } from '../logs/holding.js';
import { isUp } from '../reach/connectivity.js';
import { linkQualitiesAt } from '../reach/total-loss.js';
import { isSlow, qualityOf } from '../ring-facts.js';
import { absenceOf, isLinkAbsence } from './absence.js';
import { flying, heldMessages, lostEntriesOf, restoring } from './cluster.js';
import type { LinkAbsence } from './findings.js';
import type { Scene } from './scene.js';
import type { ServerFinding, ServerFindingOf } from './server-findings.js';

/** Values of `FrameProgress.state`. */
export const PROGRESS = { none: 0, probe: 1, replicate: 2, snapshot: 3 } as const;
const USUAL_CLOCK_PERMILLE = 1000;
/** So many of a server's latest snapshots are counted. */
const MAX_SNAPSHOTS = 1000;

/** Compares a server's log with its leader's. */
export function positionOf(
  scene: Scene,
  leader: FrameServer,
  server: FrameServer,
): ServerFindingOf<'position' | 'upToDate'> {
  const { matchIndex, state } = scene.frame.progress(leader.id, server.id);
  const { lastIndex } = server;
  const pair = { server: server.id, leader: leader.id };
  if (isUp(server) && matchIndex === lastIndex && hasWholeLog(scene.run, server, leader))
    return { kind: 'upToDate', ...pair, lastIndex, knowsCommit: server.commitIndex >= leader.commitIndex };
  return {
    kind: 'position',
    ...pair,
    sharedIndex: sharedIndex(scene, leader, server),
    lastIndex,
    leaderLastIndex: leader.lastIndex,
    matchIndex: state === PROGRESS.probe && matchIndex === 0 ? null : matchIndex,
  };
}

/** The last index up to which two servers hold the same entries. */
export function sharedIndex({ run }: Scene, a: FrameServer, b: FrameServer): number {
  const isShared = (index: number): boolean => {
    const [ofA, ofB] = [entryIn(run, a.id, index), entryIn(run, b.id, index)];
    const entry = ofA ?? ofB;
    return !entry || holding(run, ofA ? b.id : a.id, entry, { isPresumed: true }) !== 'no';
  };
  let [low, high] = [0, Math.min(a.lastIndex, b.lastIndex)];
  for (let probe = high; low < high; probe = Math.ceil((low + high) / 2)) {
    if (isShared(probe)) low = probe;
    else high = probe - 1;
  }
  return low;
}

/** The cause for which a running member is behind or cut off, and then what adds to it. Empty if it is neither. */
export function lagOf(scene: Scene, leader: FrameServer, server: FrameServer): ServerFinding[] {
  const { run, frame } = scene;
  const { id } = server;
  const pair = { server: id, leader: leader.id };
  const absence = absenceOf(scene, leader, id);
  if (isLinkAbsence(absence)) return [unreachable(scene, leader, server, absence)];
  if (absence === 'laterTerm' || absence === 'leads')
    return [{ kind: 'rejectsLeader', ...pair, term: server.term, leaderTerm: leader.term }];
  if (absence === 'lostEntries') return [lostEntriesOf(scene, leader, id), ...erasure(scene, id)];
  if (absence === 'restoring')
    return [restoring(scene, server), ...repeatedSnapshots(scene, id), ...slowParts(scene, server, 'restore', 'disk')];

  const { lastApplied, commitIndex, durableIndex, lastIndex } = server;
  const applying: ServerFinding[] =
    lastApplied < Math.min(commitIndex, durableIndex) && run.inspect(id).applyLatencyMs > 0
      ? [{ kind: 'notApplied', server: id, lastApplied, commitIndex }, ...slowParts(scene, server, 'apply')]
      : [];
  const { matchIndex, state } = frame.progress(leader.id, id);
  // A leader replaces another's entries only with its own, so a longer log may stay as it is.
  if (matchIndex >= leader.lastIndex) return applying;
  if (server.takingSnapshot && !isRuleOn(run, 'copyOnWrite')) return [{ kind: 'takingSnapshot', server: id }];
  const link = linkFaults(scene, leader, server);
  const messages = messagesBetween(scene, leader, server);
  const held = messages.filter(({ kind }) => kind === 'messageHeld');
  if (state === PROGRESS.snapshot) {
    const index = sharedIndex(scene, leader, server) + 1;
    const snapshot: ServerFinding[] =
      index < leader.firstRetainedIndex ? [{ kind: 'needsSnapshot', ...pair, index }] : [];
    if (snapshot.length > 0)
      return [...held, ...link, ...snapshot, ...repeatedSnapshots(scene, id), ...slowLink(scene, leader, server)];
  }
  if (isWriting(scene, server))
    return [{ kind: 'writing', server: id, durableIndex, lastIndex }, ...slowParts(scene, server, 'disk'), ...link];
  const causes = [...held, ...link, ...probing(scene, leader, server), ...applying];
  if (messages.length > 0) return [...(causes.length > 0 ? causes : messages), ...slowLink(scene, leader, server)];
  const next: ServerFinding = { kind: 'awaitsHeartbeat', ...pair, ms: leader.timerRemainingMs };
  return [
    ...causes,
    ...lostMessage(scene, leader, server),
    next,
    ...clockRate(leader),
    ...slowLink(scene, leader, server),
  ];
}

/** Whether a server's replies wait for its disk to store entries, or its term. */
function isWriting({ run }: Scene, { id, term, pendingWrites, durableIndex, lastIndex }: FrameServer): boolean {
  if (pendingWrites === 0) return false;
  if (durableIndex < lastIndex) return isRuleOn(run, 'persistLog');
  return run.inspect(id).durable.currentTerm < term && isRuleOn(run, 'persistTerm');
}

function unreachable({ reach }: Scene, leader: FrameServer, { id }: FrameServer, why: LinkAbsence): ServerFinding {
  const [carriesEntries, carriesReplies] = [reach.carries(leader.id, id), reach.carries(id, leader.id)];
  const way = carriesEntries === carriesReplies ? 'both' : carriesEntries ? 'toLeader' : 'toServer';
  return { kind: 'unreachable', server: id, leader: leader.id, why, way };
}

/** What is wrong with a link that carries messages at the moment. */
function linkFaults(scene: Scene, leader: FrameServer, server: FrameServer): ServerFinding[] {
  const { run, frame } = scene;
  const [a, b] = [leader.id, server.id];
  if (frame.link(a, b)?.flapping || frame.link(b, a)?.flapping) return [unreachable(scene, leader, server, 'flapping')];
  const links = linkQualitiesAt(run, frame.header.step);
  const permille = Math.max(qualityOf(links, a, b).lossPermille, qualityOf(links, b, a).lossPermille);
  return permille > 0 ? [{ kind: 'lossyLink', server: b, leader: a, permille }] : [];
}

function slowLink({ run, frame }: Scene, leader: FrameServer, { id }: FrameServer): ServerFinding[] {
  const links = linkQualitiesAt(run, frame.header.step);
  const slow = [qualityOf(links, leader.id, id), qualityOf(links, id, leader.id)].filter((way) =>
    isSlow(way, links.usual),
  );
  const ms = Math.max(0, ...slow.map(({ latencyMs }) => latencyMs[1]));
  return ms > 0 ? [{ kind: 'slow', server: id, part: 'link', ms }] : [];
}

/** Of the messages in flight that can bring a server or its matchIndex forward, a held one, or else the oldest. */
function messagesBetween({ run, frame }: Scene, leader: FrameServer, server: FrameServer): ServerFinding[] {
  const { matchIndex, state } = frame.progress(leader.id, server.id);
  const hasNews = server.lastIndex > matchIndex || state === PROGRESS.probe;
  const helps = ({ kind, from, to, term, entries, success }: FrameMessage): boolean => {
    if (term !== leader.term) return false;
    if (from === leader.id && to === server.id)
      return (
        kind === MESSAGE_KIND.installSnapshot ||
        (kind === MESSAGE_KIND.appendEntries && (entries > 0 || state === PROGRESS.probe))
      );
    const isReply = kind === MESSAGE_KIND.appendEntriesReply || kind === MESSAGE_KIND.installSnapshotReply;
    return isReply && from === server.id && to === leader.id && (hasNews || success === 0);
  };
  const held = heldMessages(frame).find(helps);
  const message = held ?? flying(frame).find(helps);
  const event = message && run.messages({ payloads: false }).find(({ id }) => id === message.id)?.sentEvent;
  if (!message || event === undefined) return [];
  const isReply = message.from === server.id;
  const ms = held ? 0 : Math.max(0, message.arrivesMs - frame.header.timeMs);
  return [{ kind: held ? 'messageHeld' : 'messageUnderway', server: server.id, leader: leader.id, isReply, ms, event }];
}

function probing({ run, frame }: Scene, leader: FrameServer, { id }: FrameServer): ServerFinding[] {
  const { state, nextIndex } = frame.progress(leader.id, id);
  if (state !== PROGRESS.probe) return [];
  const last = lastEvent(run, { server: id, kinds: ['appendRejected', 'appendAccepted', 'becomeFollower'] });
  const hasRejected = last?.kind === 'appendRejected' && last.data.leader === leader.id;
  return hasRejected ? [{ kind: 'probing', server: id, leader: leader.id, nextIndex }] : [];
}

/** The latest loss of a message with entries, or of a reply, since the server last appended an entry. */
function lostMessage({ run }: Scene, leader: FrameServer, { id, lastIndex }: FrameServer): ServerFinding[] {
  const since = lastEvent(run, { server: id, kinds: ['entriesAppended', 'snapshotInstalled'] })?.id;
  const hasAll = lastIndex === leader.lastIndex;
  const key = `between ${leader.id} and ${id} in ${leader.term}, ${hasAll}`;
  const lost = lastEvent(run, { since, kinds: ['lost'], key }, ({ data: { kind, from, to, term, entries } }) => {
    if (term !== leader.term) return false;
    if (from === leader.id && to === id) return entries > 0 || kind === 'InstallSnapshot';
    return from === id && to === leader.id && hasAll;
  });
  return lost ? [{ kind: 'messageLost', server: id, leader: leader.id, reason: lost.data.reason, event: lost.id }] : [];
}

/** An ordinary crash loses acknowledged entries only without the rule `persistLog`, and then reports no other event. */
function erasure({ run }: Scene, server: number): ServerFinding[] {
  const since = lastEvent(run, { server, kinds: ['entriesAppended', 'snapshotInstalled'] })?.id;
  const event =
    lastEvent(run, { server, since, kinds: ['wiped', 'forced', 'torn', 'forgotten'] }) ??
    lastEvent(run, { server, since, kinds: ['crashed'] });
  return event ? [{ kind: 'erased', server, by: event.kind, step: event.step }] : [];
}

function repeatedSnapshots({ run }: Scene, server: number): ServerFinding[] {
  const since = lastEvent(run, { server, kinds: ['entriesAppended', 'restarted'] })?.id ?? 0;
  const count = latestEvents(run, { server, kinds: ['snapshotInstalled'], limit: MAX_SNAPSHOTS }).filter(
    ({ id }) => id > since,
  ).length;
  return count > 1 ? [{ kind: 'repeatedSnapshots', server, count }] : [];
}

/** Those of these parts of a server that are slow. */
export function slowParts(
  { run, reach }: Scene,
  { id }: FrameServer,
  ...parts: ('disk' | 'restore' | 'apply')[]
): ServerFinding[] {
  const { restoreLatencyMs, applyLatencyMs } = run.inspect(id);
  const times = {
    disk: reach.membership.servers[id - 1]?.slowDiskMs ?? 0,
    restore: restoreLatencyMs,
    apply: applyLatencyMs,
  };
  return parts.filter((part) => times[part] > 0).map((part) => ({ kind: 'slow', server: id, part, ms: times[part] }));
}

export const clockRate = ({ id, clockRatePermille: permille }: FrameServer): ServerFinding[] =>
  permille !== USUAL_CLOCK_PERMILLE ? [{ kind: 'clockRate', server: id, permille }] : [];
