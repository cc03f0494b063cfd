// Reads the calls of a run without progress, and says what stopped or repeated, and since when.

import { capitalize } from '../../../www/src/util/capitalize.js';
import { ADVICE, type Advice } from '../problems/advice.js';
import { ms } from '../problems/wording.js';
import { holds, isFromLeader } from '../simulation/log.js';
import { ownFields } from '../simulation/validate.js';
import type { Call, Cluster, Message, Server } from '../types.js';
import type { Pair } from './consequences.js';
import { failedElections } from './election-symptoms.js';
import { type Calls, type Found, type Symptom, setsElectionTimer, startsTerm, timeoutMs } from './symptom.js';

/** Fewer equal messages can be ordinary retries. */
const MIN_REPEATS = 5;

const times = (count: number): string => (count === 1 ? 'once' : `${count} times`);

/** The symptoms among servers that could reach each other during `calls`. Causes come before their effects. */
export function symptomsOf(cluster: Cluster, servers: Server[], calls: Calls): Symptom[] {
  const leader = servers.find((server) => server === cluster.leader());
  const ignored = servers.map((server) => ignoredTerm(server, calls));
  const isLed = leader && servers.every(({ state }) => state.currentTerm <= leader.state.currentTerm);
  const isStable =
    isLed && calls.filter(startsTerm).every(({ atMs }) => atMs < cluster.now - 2 * timeoutMs(cluster, servers));
  if (!isStable)
    return [...ignored, lostLeader(cluster, servers, calls) ?? failedElections(cluster, servers, calls)].flatMap(
      (found) => found ?? [],
    );
  const { currentTerm, lastIndex, lastTerm, commitIndex } = leader.state;
  const followers = servers.filter((server) => server !== leader);
  const lacking = followers.filter(
    ({ state }) => state.currentTerm < currentTerm || !holds(state, lastIndex, lastTerm),
  );
  const complete = followers.filter((server) => !lacking.includes(server));
  return [
    ...ignored,
    ...lacking.map((server) => silence(cluster, leader, server) ?? repetition(leader, server, calls)),
    ...complete.map(
      (server) =>
        silence(cluster, leader, server) ?? (commitIndex < lastIndex ? repetition(leader, server, calls) : undefined),
    ),
    uncommitted(cluster, leader, complete, calls),
    ...servers.map((server) => unapplied(server, cluster.calls)),
    ...complete.map((server) => lateCommit(leader, server, calls)),
  ].flatMap((found) => found ?? []);
}

/** A server may disregard a RequestVote (dissertation §4.2.3), so only other messages count. */
function ignoredTerm({ id, state }: Server, calls: Calls): Found {
  const ignored = calls.filter(
    ({ server, packet }) =>
      server === id && packet && packet.message.type !== 'RequestVote' && packet.message.term > state.currentTerm,
  );
  const call = ignored.at(-1);
  if (!call?.packet) return undefined;
  const { from, message } = call.packet;
  const same = ignored.filter(({ packet }) => packet?.from === from && packet.message.type === message.type);
  const since = ms(same[0]?.atMs ?? 0);
  const text: Pair = [
    `S${id}, a ${state.role} in term ${state.currentTerm}, has ignored a higher term in ${message.type} from S${from} since ${since} (${times(same.length)}). The last one had term ${message.term}.`,
    `从 ${since} 起，S${id}（${capitalize(state.role)}，任期 ${state.currentTerm}）${same.length} 次忽略了 S${from} 的 ${message.type} 中更高的任期，最后一次是任期 ${message.term}。`,
  ];
  return { text, advice: ADVICE.adoptTerm, call };
}

const adviceToSend = (leader: Call['after'], follower: Call['after']): Advice =>
  follower.lastIndex < leader.snapshot.index ? ADVICE.sendSnapshot : ADVICE.sendHeartbeats;

function silence(cluster: Cluster, leader: Server, follower: Server): Found {
  const own = cluster.calls.filter(({ server }) => server === leader.id);
  const sinceMs = own.findLast(({ sent }) => sent.some(({ to }) => to === follower.id))?.atMs ?? 0;
  if (cluster.now - sinceMs <= timeoutMs(cluster, [follower])) return undefined;
  const text: Pair = [
    `The leader S${leader.id} has sent S${follower.id} nothing since ${ms(sinceMs)}, and it is now ${ms(cluster.now)}.`,
    `从 ${ms(sinceMs)} 到现在（${ms(cluster.now)}），Leader S${leader.id} 没有向 S${follower.id} 发送过任何消息。`,
  ];
  return {
    text,
    advice: adviceToSend(leader.state, follower.state),
    call: own.findLast(({ timer }) => timer !== null),
  };
}

function requestText(message: Message | undefined): string {
  if (message?.type === 'InstallSnapshot') return `InstallSnapshot { lastIncludedIndex: ${message.lastIncludedIndex} }`;
  if (message?.type !== 'AppendEntries') return '';
  return `AppendEntries { prevLogIndex: ${message.prevLogIndex}, entries.length: ${message.entries?.length ?? 0} }`;
}

/** The index and term of the last entry that a request carries. */
function endOf(message: Message | undefined): [number, number | undefined] | undefined {
  if (message?.type === 'InstallSnapshot') return [message.lastIncludedIndex, message.lastIncludedTerm];
  if (message?.type !== 'AppendEntries' || !Array.isArray(message.entries) || message.entries.length === 0)
    return undefined;
  return [message.prevLogIndex + message.entries.length, message.entries.at(-1)?.term];
}

function repetition(leader: Server, { id, state }: Pick<Server, 'id' | 'state'>, calls: Calls): Found {
  const requests = calls.filter((call) => call.server === id && call.packet?.from === leader.id && isFromLeader(call));
  // Empty heartbeats may run beside the request that is stuck.
  const last = requests.slice(-MIN_REPEATS).findLast(({ packet }) => endOf(packet?.message)) ?? requests.at(-1);
  if (!last?.packet) return undefined;
  const { message, origin } = last.packet;
  const request = requestText(message);
  const same = requests.filter(({ packet }) => requestText(packet?.message) === request);
  // The reply to the very last one may be yet to come.
  const answered = same.at(-2);
  if (same.length < MIN_REPEATS || !answered) return undefined;
  const reply = calls
    .flatMap(({ number, server, sent }) => (server === id && number >= answered.number ? sent : []))
    .find((packet) => packet.to === leader.id && packet.message.type === `${message.type}Reply`);
  const isRefused = reply && 'success' in reply.message && reply.message.success === false;
  const atLeader = calls.find(({ packet }) => packet === reply) ?? last;
  const end = endOf(message);
  const fields = reply && `{ ${ownFields(reply.message)} }`;
  const since = ms(same[0]?.atMs ?? 0);
  const text: Pair = [
    `Since ${since}, S${id} has received the leader's ${request} ${times(same.length)}, and ${reply ? `${isRefused ? 'refused' : 'answered'} it with ${fields}` : 'is not answering it'}.`,
    `从 ${since} 起，S${id} 先后 ${same.length} 次收到 Leader 的 ${request}，${reply ? `并以 ${fields} ${isRefused ? '拒绝' : '响应'}` : '目前没有响应'}。`,
  ];
  if (message.type === 'AppendEntries') {
    if (message.prevLogIndex > 0 && !holds(state, message.prevLogIndex, message.prevLogTerm)) {
      if (!reply) return { text, advice: ADVICE.refuse, call: last };
      const canBackUp = message.prevLogIndex > leader.state.snapshot.index;
      return { text, advice: canBackUp ? ADVICE.backUp : ADVICE.sendSnapshot, call: atLeader };
    }
    if (isRefused || !reply) return { text, advice: ADVICE.accept, call: last };
    if (!end && message.prevLogIndex === leader.state.lastIndex) return undefined;
  }
  if (!end) return { text, advice: ADVICE.sendEntries, call: calls.find(({ number }) => number === origin?.call) };
  if (!holds(state, ...end)) return { text, advice: ADVICE.store, call: last };
  return reply
    ? { text, advice: ADVICE.recordMatch, call: atLeader }
    : { text, advice: ADVICE.answerSnapshot, call: last };
}

function uncommitted({ servers }: Cluster, { id, state }: Server, complete: Server[], calls: Calls): Found {
  const { lastIndex, lastTerm, currentTerm, commitIndex } = state;
  const copies = complete.length + 1;
  if (commitIndex >= lastIndex || lastTerm !== currentTerm || copies <= servers / 2) return undefined;
  const text: Pair = [
    `${copies} of ${servers} servers store entry ${lastIndex} of the current term, but the leader's commitIndex is ${commitIndex}.`,
    `${servers} 个节点中已有 ${copies} 个保存了当前任期的条目 ${lastIndex}，Leader 的 commitIndex 却是 ${commitIndex}。`,
  ];
  return { text, advice: ADVICE.commit, call: calls.findLast(({ server, packet }) => server === id && packet) };
}

function lateCommit(leader: Server, { id, state }: Server, calls: Calls): Found {
  const call = calls.findLast((each) => each.server === id && isFromLeader(each));
  const message = call?.packet?.message;
  if (state.commitIndex >= leader.state.commitIndex || !call) return undefined;
  const repeated = repetition(leader, { id, state }, calls);
  if (repeated || message?.type !== 'AppendEntries') return repeated;
  const text: Pair = [
    `The last request to reach S${id}, at ${ms(call.atMs)}, had leaderCommit ${message.leaderCommit}. Its commitIndex is ${state.commitIndex}, and the leader's is ${leader.state.commitIndex}.`,
    `S${id} 最后一次收到请求是在 ${ms(call.atMs)}，其中 leaderCommit 为 ${message.leaderCommit}。它的 commitIndex 是 ${state.commitIndex}，而 Leader 的是 ${leader.state.commitIndex}。`,
  ];
  return { text, advice: ADVICE.followCommit, call };
}

function unapplied({ id, state, lastApplied }: Server, calls: Calls): Found {
  const call = calls.findLast(({ server, before, after }) => server === id && after.commitIndex !== before.commitIndex);
  if (lastApplied >= state.commitIndex || !call) return undefined;
  const text: Pair = [
    `S${id} has had commitIndex ${state.commitIndex} since ${ms(call.atMs)}, but has applied only up to index ${lastApplied}.`,
    `从 ${ms(call.atMs)} 起，S${id} 的 commitIndex 就是 ${state.commitIndex}，但它只应用到索引 ${lastApplied}。`,
  ];
  return { text, advice: ADVICE.apply, call };
}

/** What ended the term of the last leader that lost it, if that was recently and during `calls`. */
function lostLeader(cluster: Cluster, servers: Server[], calls: Calls): Found {
  const recentMs = cluster.now - 4 * timeoutMs(cluster, servers);
  const leading = new Map<number, Call>();
  let last: [call: Call, leader: Call] | undefined;
  for (const call of cluster.calls) {
    const { number, atMs, packet, before, after } = call;
    const leader = leading.get(before.currentTerm);
    const stepsDown = before.role === 'leader' && after.role !== 'leader';
    if (leader && (stepsDown || startsTerm(call))) {
      const isOwnDecision = (packet?.message.term ?? 0) <= before.currentTerm;
      const isInStall = atMs >= recentMs && number >= (calls[0]?.number ?? Infinity);
      if (isOwnDecision && isInStall && servers.some(({ id }) => id === leader.server)) last = [call, leader];
      leading.delete(before.currentTerm);
    }
    if (after.role === 'leader' && (leader || before.role !== 'leader')) leading.set(after.currentTerm, call);
  }
  return last && endOfTerm(cluster, ...last);
}

/** `leader` is the leader's last call before `call`. */
function endOfTerm({ calls, timing }: Cluster, call: Call, leader: Call): Symptom {
  const { server, atMs, before } = call;
  if (server === leader.server) {
    const text: Pair = [
      `At ${ms(atMs)}, S${server} gave up leading term ${before.currentTerm} in a call that brought no higher term.`,
      `${ms(atMs)} 时，S${server} 不再担任任期 ${before.currentTerm} 的 Leader，而那次调用并没有带来更高的任期。`,
    ];
    return { text, advice: ADVICE.stayLeader, call };
  }
  const own = calls
    .slice(0, call.number)
    .filter((each) => each.server === server && each.after.currentTerm === before.currentTerm);
  const heard = own.findLast(isFromLeader);
  const setsTimer = own.findLast(setsElectionTimer);
  if (
    heard &&
    (timing.hasElectionTimer ? (setsTimer?.number ?? -1) < heard.number : atMs - heard.atMs <= timing.graceMs)
  ) {
    const type = heard.packet?.message.type;
    const text: Pair = [
      `S${server} timed out at ${ms(atMs)}: the ${type} that it got from the leader S${leader.server} at ${ms(heard.atMs)} did not restart its election timer.`,
      `S${server} 在 ${ms(atMs)} 选举超时：它在 ${ms(heard.atMs)} 收到了 Leader S${leader.server} 的 ${type}，却没有重置选举定时器。`,
    ];
    return { text, advice: ADVICE.restartTimer, call: heard };
  }
  const text: Pair = [
    `S${server} timed out at ${ms(atMs)}, with no request from the leader S${leader.server} ${heard ? `since ${ms(heard.atMs)}` : 'in that term'}.`,
    `S${server} 在 ${ms(atMs)} 选举超时，${heard ? `从 ${ms(heard.atMs)} 起` : '该任期内'}它没有收到过 Leader S${leader.server} 的请求。`,
  ];
  return { text, advice: adviceToSend(leader.after, before), call };
}
