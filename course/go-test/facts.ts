// Says what had stopped when a lab's test failed, and since when. These are observations, not broken rules.

import { type History, historyOf, type Request, type Server } from './history.js';
import { parseTrace, withoutCleanup } from './trace.js';

export interface LabFailure {
  message: string;
  layout: string;
  /** The time of the test's last print, in microseconds. */
  printedAt: number;
  /** The time of its first failure, if that is known. The test may have run on. */
  failedAt?: number | undefined;
}

type Run = History & { end: number };

/** A shorter wait can be an election timeout, or a slow network. */
const STALL_US = 1_000_000;
const JUST_BEFORE_US = 500_000;
/** Fewer refusals can be ordinary backtracking. */
const MIN_REFUSALS = 5;

const at = (time: number): string => `${(time / 1e6).toFixed(3)} s`;
const names = (servers: { id: number }[]): string => servers.map(({ id }) => `S${id}`).join(', ');
const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`;
const isFromLeader = ({ kind }: Request): boolean => kind === 'AppendEntries' || kind === 'InstallSnapshot';
const isMajority = (run: Run, size: number): boolean => size > run.servers.length / 2;
const termsOf = (requests: Request[]): Set<number | undefined> => new Set(requests.map(({ term }) => term));

/** One sentence or two for each observation, and then a line for each server. */
export function factsOfLabRun(trace: string, failure: LabFailure): string[] {
  const all = parseTrace(trace);
  const lines = withoutCleanup(all);
  const cleanup = all[lines.length]?.time;
  const last = failure.failedAt ?? Math.max(all.at(-1)?.time ?? 0, failure.printedAt);
  const end = Math.min(cleanup ?? last, last);
  // Whether the log could be read is known only at the end of the run.
  const run = { ...historyOf(lines.filter(({ type, time }) => time <= end || type === 'reading')), end };
  if (run.requests.length === 0) return [];
  const states = run.servers.map((server) => stateOf(run, server));
  return [...(restartBefore(run, failure) ?? progress(run)), `The servers at ${at(end)}:`, ...states];
}

function restartBefore({ servers, end }: Run, { message, layout }: LabFailure): string[] | undefined {
  const server = servers.find(({ id }) => message.includes(`server ${id} apply out of order`));
  if (!server || end - server.since > JUST_BEFORE_US || (server.isRunning && !server.hasRestarted)) return undefined;
  const event = server.isRunning ? 'restarted' : 'crashed';
  const fact = `S${server.id} ${event} ${((end - server.since) / 1000).toFixed(3)} ms before the failure.`;
  // The check that names an expected index uses nothing that the crashed server can reach.
  if (layout !== '2025' || message.includes('expected index')) return [fact];
  return [
    fact,
    "A possible cause is a race in the tester of 2025: the crashed server's applier can deliver one more entry, which the tester attributes to the restarted server.",
  ];
}

function progress(run: Run): string[] {
  const { group, groupSince, end } = run;
  if (group.length === 0) return ['No server was running.'];
  if (!isMajority(run, group.length))
    return [`No majority was running and connected. The largest such group was ${names(group)}.`];
  const connected = `${names(group)} had been running and connected since ${at(groupSince)}.`;
  const sent = run.requests.filter(({ from }) => group.some(({ id }) => id === from));
  const led = sent.filter(isFromLeader);
  const lastLed = led.at(-1)?.time;
  if (end - (lastLed ?? 0) >= STALL_US) {
    if (sent.some(({ kind, time }) => kind === 'Other' && time >= (lastLed ?? 0)))
      return [connected, 'Their last requests were of a kind that is not recognised, such as pre-votes.'];
    const since = lastLed === undefined ? 'in the whole run' : `since ${at(lastLed)}`;
    const silence = `None of them had sent AppendEntries or InstallSnapshot ${since}.`;
    return [connected, silence, ...elections(run, Math.max(groupSince, lastLed ?? 0))];
  }
  const terms = termsOf(led.filter(({ time }) => time >= groupSince)).size;
  const changes = terms > 2 ? [`In that time, they sent requests as leaders of ${terms} different terms.`] : [];
  const latest = led.reduce((a, b) => ((b.term ?? 0) > (a?.term ?? 0) ? b : a), led[0]);
  const leader = group.find(({ id, term }) => id === latest?.from && term === latest.term);
  if (!latest || leader?.role !== 'leader') return [connected, ...changes];
  const own = led.filter(({ from, term }) => from === leader.id && term === leader.term);
  return [
    connected,
    ...changes,
    `S${leader.id} had acted as leader of term ${leader.term} since ${at(latest.time)}.`,
    ...group.flatMap((server) => (server === leader ? [] : replication(run, own, server))),
    ...commitment(run, leader, own),
  ];
}

function elections(run: Run, since: number): string[] {
  if (run.end - since < STALL_US) return [];
  const asked = run.requests.filter(({ kind, time }) => kind === 'RequestVote' && time >= since);
  const candidates = run.group.filter(({ id }) => asked.some(({ from }) => from === id));
  if (candidates.length === 0) return [`None of them had requested votes since ${at(since)}.`];
  const passive = run.group
    .filter((server) => !candidates.includes(server) && canWin(run, server))
    .map(({ id }) => {
      const refused = asked.filter(({ to, reply }) => to === id && reply?.ok === false).length;
      const hint = ` It refused ${count(refused, 'RequestVote')}: check that a refusal does not reset its election timer.`;
      return `The log of S${id} was up to date enough to win, but it had requested no votes since ${at(since)}.${refused > 1 ? hint : ''}`;
    });
  const campaigns = candidates.map(({ id }) => {
    const own = asked.filter(({ from }) => from === id);
    const fact = `S${id} had requested votes in ${count(termsOf(own).size, 'term')} since ${at(since)}.`;
    if (own.some(({ reply }) => reply && reply.ok === undefined)) return fact;
    const most = Math.max(...[...termsOf(own)].map((term) => votesOf(run, id, term)));
    const majority = isMajority(run, most) ? ', which is a majority' : '';
    return `${fact} Its best result was ${most} of ${run.servers.length} votes, counting its own${majority}.`;
  });
  return [...passive, ...campaigns];
}

function votesOf({ requests }: Run, id: number, term: number | undefined): number {
  const granted = requests.filter(
    (each) =>
      each.kind === 'RequestVote' && each.from === id && each.term === term && each.reply?.ok && each.returnedAt,
  );
  return new Set([id, ...granted.map(({ to }) => to)]).size;
}

/** Whether a majority of connected servers has a log that is no more up to date (§5.4.1). */
function canWin(run: Run, server: Server): boolean {
  const lastTerm = ({ terms, lastIndex }: Server) => terms.get(lastIndex) ?? Number.NaN;
  const mayVote = (voter: Server) =>
    lastTerm(server) > lastTerm(voter) || (lastTerm(server) === lastTerm(voter) && server.lastIndex >= voter.lastIndex);
  return run.hasLog && isMajority(run, run.group.filter(mayVote).length);
}

/** `own` holds the leader's requests of its term. */
function replication({ groupSince, end }: Run, own: Request[], { id }: Server): string[] {
  const start = Math.max(groupSince, own[0]?.time ?? 0);
  const sent = own.filter(({ to, time }) => to === id && time >= start);
  const lastSent = sent.at(-1)?.time ?? start;
  if (end - lastSent >= STALL_US) return [`It had sent S${id} no AppendEntries since ${at(lastSent)}.`];
  const blockedAt = sent.find(({ deliveredAt, reply }) => deliveredAt !== undefined && !reply)?.deliveredAt ?? end;
  if (end - blockedAt >= STALL_US) return [`A handler of S${id} had not returned since ${at(blockedAt)}.`];
  const answered = sent.filter(({ reply, entries }) => reply && entries !== 0);
  const refused = answered.slice(answered.findLastIndex(({ reply }) => reply?.ok !== false) + 1);
  const [first] = refused;
  if (!first || refused.length < MIN_REFUSALS) return [];
  const [from, to] = [first.prevLogIndex, refused.at(-1)?.prevLogIndex];
  const indexes = from === undefined ? '' : ` The first had prevLogIndex ${from}, and the last ${to}.`;
  return [`S${id} had refused its last ${refused.length} requests with entries, since ${at(first.time)}.${indexes}`];
}

function commitment(run: Run, leader: Server, own: Request[]): string[] {
  const { group, hasLog, end } = run;
  if (hasLog && group.every(({ commitIndex }) => commitIndex === leader.lastIndex))
    return ['Their commitIndex was at the end of its log. What they sent on applyCh is not observed.'];
  const settled = own.filter(({ reply, returnedAt }) => reply?.ok && end - (returnedAt ?? end) >= STALL_US);
  const commitIndex = hasLog ? leader.commitIndex : own.findLast(({ entries }) => entries !== undefined)?.leaderCommit;
  if (commitIndex === undefined) return [];
  const holders = new Set([leader.id]);
  for (const { to, prevLogIndex, entries, returnedAt = 0 } of settled.toSorted(byReturn)) {
    if (prevLogIndex === undefined || !entries || prevLogIndex + entries <= commitIndex) continue;
    if (!isMajority(run, holders.add(to).size)) continue;
    const value = `${hasLog ? 'its commitIndex was' : 'its last AppendEntries had leaderCommit'} ${commitIndex}`;
    const isOld = hasLog && leader.terms.get(leader.lastIndex) !== leader.term;
    const excuse = isOld ? ' Its log has no entry of its own term, which a commit needs (§5.4.2).' : '';
    return [`By ${at(returnedAt)}, a majority had acknowledged entry ${commitIndex + 1}, but ${value}.${excuse}`];
  }
  if (!hasLog) return [`Its last AppendEntries had leaderCommit ${commitIndex}.`];
  return group.flatMap(({ id, commitIndex: known }) => {
    const told = settled.find(
      ({ to, time, leaderCommit = 0 }) => to === id && time >= run.groupSince && leaderCommit > known,
    );
    if (!told) return [];
    return `S${id} accepted leaderCommit ${told.leaderCommit} at ${at(told.reply?.time ?? 0)}, but its commitIndex was ${known}.`;
  });
}

const byReturn = (a: Request, b: Request): number => (a.returnedAt ?? 0) - (b.returnedAt ?? 0);

function stateOf(run: Run, server: Server): string {
  const { id, term, role, lastIndex, commitIndex } = server;
  const lastTerm = lastIndex > 0 ? server.terms.get(lastIndex) : undefined;
  // The hook tells roles by what a server sends, so a leader that has sent nothing looks like a candidate.
  const isRoleKnown = run.hasRole && (role !== 'candidate' || !isMajority(run, votesOf(run, id, term)));
  const parts = [
    server.isRunning ? isRoleKnown && role : `crashed at ${at(server.since)}`,
    `term ${term}`,
    run.hasLog && `last index ${lastIndex}${lastTerm === undefined ? '' : ` (term ${lastTerm})`}`,
    run.hasLog && `commitIndex ${commitIndex}`,
    server.isRunning && isMajority(run, run.group.length) && !run.group.includes(server) && 'disconnected',
  ];
  return `  S${id}: ${parts.filter(Boolean).join(', ')}`;
}
