// Says why the elections of a run produce no leader.

import { ADVICE } from '../problems/advice.js';
import { ms } from '../problems/wording.js';
import type { Call, Cluster, Server } from '../types.js';
import type { Pair } from './consequences.js';
import { type Calls, type Found, type Symptom, setsElectionTimer, startsTerm, timeoutMs } from './symptom.js';

/** Positive if the log of `a` is more up to date. */
const compareLogs = ({ state: a }: Server, { state: b }: Server): number =>
  a.lastTerm - b.lastTerm || a.lastIndex - b.lastIndex;

/** Looks at the servers whose logs let them win. The others are refused rightly. */
export function failedElections(cluster: Cluster, servers: Server[], calls: Calls): Found {
  const start = calls.findLastIndex(({ before, after }) => before.role !== 'leader' && after.role === 'leader') + 1;
  const elections = calls.slice(start).filter(startsTerm);
  const electionsOf = (group: Server[]) => elections.filter(({ server }) => group.some(({ id }) => id === server));
  const eligible = servers
    .filter((server) => servers.filter((voter) => compareLogs(server, voter) >= 0).length > cluster.servers / 2)
    .sort((a, b) => compareLogs(b, a));
  const lastMs = electionsOf(eligible).at(-1)?.atMs ?? calls[start]?.atMs ?? cluster.now;
  const hopeless = elections.filter((call) => call.atMs > lastMs);
  if (eligible.length > 0 && hopeless.length > 1 && cluster.now - lastMs > 2 * timeoutMs(cluster, servers))
    return idleServers(cluster, eligible, hopeless, lastMs);
  const best = eligible.find((server) => electionsOf([server]).length > 1);
  if (best) return lostElections(cluster, best, electionsOf([best]), calls);
  const sinceMs = cluster.calls.findLast(startsTerm)?.atMs ?? 0;
  if (cluster.leader() || cluster.now - sinceMs <= timeoutMs(cluster, servers)) return undefined;
  const text: Pair = [
    `No server has started an election since ${ms(sinceMs)}.`,
    `从 ${ms(sinceMs)} 起，没有任何节点发起过选举。`,
  ];
  return { text, advice: ADVICE.timeOut, call: undefined };
}

/** Since `sinceMs`, only servers that cannot win have started elections. */
function idleServers({ calls, timing }: Cluster, eligible: Server[], hopeless: Calls, sinceMs: number): Symptom {
  const own = calls.filter(({ server, atMs }) => atMs > sinceMs && eligible.some(({ id }) => id === server));
  const fired = own.findLast(({ timer }) => timer === 'election');
  const isPostponed = timing.hasElectionTimer && !fired && eligible.every(({ state }) => state.role !== 'leader');
  const names = eligible.map(({ id }) => `S${id}`).sort();
  const since = ms(sinceMs);
  const isOne = eligible.length === 1;
  const idle: Pair = isPostponed
    ? [`${isOne ? 'its election timer has' : 'their election timers have'} not fired`, '的选举定时器一直没有触发']
    : [`${isOne ? 'it has' : 'they have'} started no election`, '没有发起过选举'];
  const text: Pair = [
    `Only ${names.join(' or ')} could win, because the other logs are less up to date, but ${idle[0]} since ${since}. All ${hopeless.length} elections since then had a candidate that cannot win.`,
    `其他节点的日志较旧，只有 ${names.join('、')} 能够当选，但从 ${since} 起，${isOne ? '它' : '它们'}${idle[1]}。此后的 ${hopeless.length} 次选举都由无法当选的节点发起。`,
  ];
  const restart = isPostponed ? own.findLast(setsElectionTimer) : undefined;
  if (!restart?.packet || !refusesVote(restart))
    return { text, advice: ADVICE.runForLeader, call: fired ?? restart ?? own.findLast(({ packet }) => packet) };
  const { server, atMs, packet } = restart;
  return {
    text: [
      `${text[0]} S${server} last restarted its timer at ${ms(atMs)}, when it refused S${packet.from} its vote.`,
      `${text[1]}S${server} 最后一次重置定时器是在 ${ms(atMs)}，当时它拒绝了给 S${packet.from} 投票。`,
    ],
    advice: ADVICE.keepTimer,
    call: restart,
  };
}

const refusesVote = ({ packet, after }: Call): boolean =>
  packet?.message.type === 'RequestVote' && after.votedFor !== packet.from;

function lostElections({ servers }: Cluster, { id }: Server, elections: Calls, calls: Calls): Symptom {
  // The last one may still be running.
  const election = elections.at(-2);
  const term = election?.after.currentTerm;
  const ofTerm = calls.filter(({ packet }) => packet?.message.term === term);
  const grants = ofTerm.filter(
    ({ server, packet }) => server === id && packet?.message.type === 'RequestVoteReply' && packet.message.voteGranted,
  );
  const votersOf = (replies: Calls) => new Set(replies.map(({ packet }) => packet?.from));
  const voters = votersOf(grants);
  const asked = ofTerm.filter(({ packet }) => packet?.from === id && packet.message.type === 'RequestVote');
  const reached = new Set(asked.map(({ server }) => server)).size;
  const since = ms(elections[0]?.atMs ?? 0);
  const text: Pair = [
    `S${id} has started ${elections.length} elections since ${since}. In term ${term}, its RequestVote reached ${reached} of the other servers, and it got the vote of ${voters.size}.`,
    `从 ${since} 起，S${id} 发起了 ${elections.length} 次选举。在任期 ${term}，它的 RequestVote 送达了 ${reached} 个节点，得到 ${voters.size} 张赞成票。`,
  ];
  const isMajority = (others: number) => others + 1 > servers / 2;
  if (!isMajority(reached)) return { text, advice: ADVICE.askForVotes, call: election };
  if (!isMajority(voters.size))
    return { text, advice: ADVICE.grantVotes, call: asked.find(({ server }) => !voters.has(server)) };
  const inTime = votersOf(grants.filter(({ before }) => before.role === 'candidate' && before.currentTerm === term));
  if (isMajority(inTime.size)) return { text, advice: ADVICE.countVotes, call: grants.at(-1) };
  const late = voters.size - inTime.size;
  return {
    text: [
      `${text[0]} Of those, ${late} arrived when it was no longer a candidate in that term.`,
      `${text[1]}其中 ${late} 张到达时，它已不再是该任期的 Candidate。`,
    ],
    advice: ADVICE.awaitVotes,
    call: calls.findLast(
      ({ server, before }) => server === id && before.role === 'candidate' && before.currentTerm === term,
    ),
  };
}
