// Sentences about the writes and reads of a move.

import { ROLE, STATUS } from '../engine/frame.js';
import type { FrameServer, OperationView } from '../model/index.js';
import { isRuleOn } from '../model/majority.js';
import { isStale } from '../model/stale-reads.js';
import { clientTimeoutMs, stateBefore, type UserMove } from './changes.js';
import { describeLeadership, describeState, describeStepDown, findObstacle } from './cluster-news.js';
import { isUp } from './connectivity.js';
import { describeMembership } from './membership-news.js';
import type { Narration, Situation } from './situation.js';
import type { Answer } from './words.js';

/**
 * To find out whether a read is stale, it is compared with this many operations before it and after it. A later
 * operation may overlap the read and supply its value. The limits bound the work in a long history.
 */
const [EARLIER_OPERATIONS, LATER_OPERATIONS] = [500, 64];
/** How many of the clients' most recent attempts are searched for the server that a request was sent to. */
const MAX_ATTEMPTS = 200;

/** Describes the client requests of a move. */
export function describeRequests(now: Situation): Narration | null {
  const [first, second] = requestsOf(now, now.move);
  if (!first) return null;
  return second ? describeTwoRequests(now, first, second) : describeOneRequest(now, first);
}

export function requestsOf(now: Situation, move: UserMove): Request[] {
  if (!move.actions.some((action) => 'client' in action)) return [];
  const since = stateBefore(now.run, move).operations;
  return now.run.history({ since, limit: move.actions.length }).map((operation, i) => {
    const action = move.actions[i];
    const id =
      operation.server ??
      (action && 'server' in action ? action.server : undefined) ??
      findLastAskedServer(now, operation);
    return { operation, answer: classifyAnswer(now, operation), server: id ? now.server(id) : undefined };
  });
}

interface Request {
  operation: OperationView;
  answer: Answer;
  /** The server that was asked. */
  server: FrameServer | undefined;
}

function findLastAskedServer({ run, before }: Situation, { id }: OperationView): number | null | undefined {
  const events = run.lastEvents({ since: before.events, kinds: ['asked'], limit: MAX_ATTEMPTS });
  return events.find((event) => event.kind === 'asked' && event.data.operation === id)?.server;
}

function describeOneRequest(now: Situation, request: Request): Narration {
  const result = explainAnswer(now, request) ?? describeState(now, '').result;
  return { move: describeAnswer(now, request), result, isProblem: isFailedOrStale(now, request.operation) };
}

export function describeAnswer(now: Situation, { operation, answer }: Request): string {
  const { words } = now;
  const { kind, key, value } = operation;
  if (kind !== 'get') return words.write(now.entries([operation]), answer);
  return answer === 'confirmed' ? words.readValue(key, value || words.unset) : words.read(key, answer);
}

export const leadersBefore = ({ run }: Situation, move: UserMove): FrameServer[] =>
  stateBefore(run, move).servers.filter(({ status, role }) => status !== STATUS.crashed && role === ROLE.leader);

function explainAnswer(now: Situation, { operation, answer, server }: Request): string | undefined {
  const { network, words } = now;
  if (answer === 'refused') return describeRefusal(now, server);
  if (answer === 'overwritten') return words.overwritten(now.entries([operation]), 1);
  if (answer === 'unanswered') {
    const isIsolated = server && isUp(server) && !network.hasQuorum(server);
    const tooFew = isIsolated && words.reachesTooFew(now.name(server), network.reachOf(server));
    const isPaused = server?.status === STATUS.paused && words.isPaused(now.name(server));
    const outlook = operation.kind !== 'get' && describeOutlook(now, operation);
    return now.join(findObstacle(now) ?? (tooFew || isPaused), outlook) || undefined;
  }
  if (operation.kind !== 'get') {
    const copies = now.changes.copiesOf(operation);
    const counted = network.voters.some((voter) => copies.includes(voter)) && words.copies(network.tally(copies));
    return counted ? now.join(counted, describeMembership(now)) : undefined;
  }
  if (!server) return undefined;
  const name = now.name(server);
  if (answer === 'waiting') return words.notAnsweredYet(name);
  if (isStaleRead(now, operation)) return words.staleAnswer(name);
  if (operation.mode === 'lease') return words.answeredInLease(name);
  if (operation.mode !== 'readIndex' || !isRuleOn(now.run, 'readIndex')) return words.answeredBy(name);
  const led = leadersBefore(now, now.move).some(({ id }) => id === server.id) || server.role === ROLE.leader;
  return (led ? words.answeredAfterCheck : words.answeredAfterAsking)(name);
}

function describeRefusal(now: Situation, asked: FrameServer | undefined): string {
  const { network, words } = now;
  const { leader } = network;
  const earlier = asked && stateBefore(now.run, now.move).servers[asked.id - 1];
  const successor = leader && leader !== asked && words.leads(now.name(leader));
  if (findObstacle(now)) return describeState(now, '').result;
  if (asked && !isUp(asked))
    return now.join((asked.status === STATUS.paused ? words.isPaused : words.wasDown)(now.name(asked)), successor);
  if (leadersBefore(now, now.move).length === 0)
    return leader ? now.join(words.hadNoLeader, describeLeadership(now)) : words.noLeader;
  if (!asked) return describeStepDown(now) ?? now.join(words.noServerTookIt, successor);
  const name = now.name(asked);
  if (earlier?.role !== ROLE.leader) return now.join(words.didNotLead(name), successor);
  return now.join(describeStepDown(now) ?? (successor ? words.wasReplaced : words.declined)(name), successor);
}

/** Says whether a write that got no answer has taken effect, still may, or will be overwritten. */
export function describeOutlook(now: Situation, write: OperationView): string | undefined {
  const { network, words, changes } = now;
  const { leader } = network;
  const copies = changes.copiesOf(write);
  // The leader may have compacted the entry since.
  const isCommitted =
    leader &&
    copies.includes(leader) &&
    leader.commitIndex === leader.lastIndex &&
    copies.every(({ lastTerm }) => lastTerm === leader.lastTerm);
  if (isCommitted || (leader && changes.committedLate(leader).some(({ id }) => id === write.id)))
    return words.tookEffect(now.entries([write]));
  // Only a leader that has the entry can commit it, however the servers are restarted and reconnected.
  if (copies.some((holder) => network.canLead(holder, now.run.frame().servers))) return words.mayTakeEffect;
  if (leader && copies.length > 0) return words.leadsWithout(now.name(leader));
  return leader ? words.leads(now.name(leader)) : copies.length > 0 ? words.willBeOverwritten : undefined;
}

function describeTwoRequests(now: Situation, first: Request, second: Request): Narration {
  const { words } = now;
  const isRead = first.operation.kind === 'get';
  const sentences = [first, second].map(({ operation, answer, server }) => {
    if (!server) return undefined;
    const name = now.name(server);
    const request = isRead ? words.theRead : now.entries([operation]);
    if (answer === 'waiting') return words.notAnsweredYet(name);
    if (answer === 'unanswered') return words.givesNoAnswer(name, request, !now.network.hasQuorum(server));
    if (answer === 'overwritten') return words.overwritten(request, 1);
    if (answer === 'refused') return words.refuses(name, request);
    if (!isRead) return words.confirms(name, request);
    return words.answers(name, operation.value || words.unset, isStaleRead(now, operation));
  });
  return {
    move: isRead ? words.readFromBoth(first.operation.key) : words.writeToBoth,
    result: now.join(...sentences),
    isProblem: isStaleRead(now, first.operation) || isFailedOrStale(now, second.operation),
  };
}

function classifyAnswer({ run }: Situation, { kind, outcome, server, calledMs, returnedMs }: OperationView): Answer {
  if (outcome === null) return 'waiting';
  if (outcome !== 'fail') return outcome === 'ok' ? 'confirmed' : 'unanswered';
  if (server === null) return 'refused';
  if (kind !== 'get') return 'overwritten';
  // The history counts a read without an answer as failed, because it has changed nothing.
  return Math.round((returnedMs ?? 0) - calledMs) >= clientTimeoutMs(run) ? 'unanswered' : 'refused';
}

export const isFailedOrStale = (now: Situation, operation: OperationView): boolean =>
  (operation.outcome ?? 'ok') !== 'ok' || isStaleRead(now, operation);

export function isStaleRead({ run }: Situation, read: OperationView): boolean {
  const since = Math.max(0, read.id - EARLIER_OPERATIONS);
  return read.kind === 'get' && isStale(read, run.history({ since, limit: EARLIER_OPERATIONS + LATER_OPERATIONS }));
}
