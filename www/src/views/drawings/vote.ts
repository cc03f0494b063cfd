// The two last entries that a vote compares (§5.4.1).

import { html } from 'lit';
import { latestEvents } from '../../analysis/events/latest-events.js';
import { type EventView, type MessageView, ROLE_NAMES } from '../../analysis/index.js';
import { ROLE } from '../../engine/frame.js';
import { can, type Run, type RunState } from '../../engine/run.js';
import { voteLabels } from '../../narration/phrases/vote-labels.js';
import { ANYWHERE, type DrawingKind, isRecent, type Pointer, type ViewContext } from './drawing.js';
import { entryAt, entryBox, serverDot, type Tone, verdict } from './parts.js';
import styles from './vote.css?inline';

type Answer = Extract<EventView, { kind: 'voteGranted' | 'voteDenied' }>;
type Denial = Extract<Answer, { kind: 'voteDenied' }>['data']['reason'];

/** Both are 0 for an empty log. */
export interface LastEntry {
  term: number;
  index: number;
}

export interface VoteFacts {
  candidate: number;
  voter: number;
  /** The term of the election. */
  term: number;
  preVote: boolean;
  candidateLast: LastEntry;
  voterLast: LastEntry;
  /** The first field in which the two entries differ, or `index` if they are equal. */
  decidedBy: keyof LastEntry;
  isBehind: boolean;
  /** `pending`: the request is in flight. `isLeader`: the voter refuses because it still leads. */
  answer: Denial | { type: 'granted' } | { type: 'pending' } | { type: 'isLeader' };
}

/** How many of the latest answers are searched. */
const ANSWERS = 100;

const isRequest = ({ kind }: Pick<MessageView, 'kind'>): boolean => kind === 'RequestVote' || kind === 'PreVote';
const isAnswer = (event: EventView): event is Answer => event.kind === 'voteGranted' || event.kind === 'voteDenied';
/** Orders elections: a pre-vote comes before the vote of its term. */
const roundOf = (term: number, preVote: boolean): number => 2 * term - Number(preVote);

/** The latest request of the candidate `server` to the voter `to`. Without a voter, one that refused is preferred. */
export function voteFacts(run: Run, at: Pointer): VoteFacts | null {
  if (!can(run, 'raft')) return null;
  const answer = latestAnswer(run, at);
  const answered = answer ? roundOf(answer.data.term, answer.data.preVote) : 0;
  const pending = requestsIn(run, at.server, at.to).findLast(
    ({ term, kind }) => roundOf(term, kind === 'PreVote') > answered,
  );
  if (pending && at.event === undefined) return compare(run, pending, { type: 'pending' });
  if (!answer) return null;
  const before = run.at(answer.step - 1);
  const request = requestsIn(before, answer.data.candidate, answer.server).find(
    ({ term, kind }) => roundOf(term, kind === 'PreVote') === answered,
  );
  if (!request) return null;
  if (answer.kind === 'voteGranted') return compare(before, request, { type: 'granted' });
  const { reason } = answer.data;
  const isLeader = before.frame().servers[request.to - 1]?.role === ROLE.leader;
  return compare(before, request, isLeader && reason.type === 'leaderAlive' ? { type: 'isLeader' } : reason);
}

function latestAnswer(run: Run, { server, to, event }: Pointer): Answer | undefined {
  const query = { kinds: ['voteGranted', 'voteDenied'], limit: ANSWERS } as const;
  const answers = (event ? run.lastEvents({ ...query, until: event + 1 }) : latestEvents(run, query))
    .filter(isAnswer)
    .filter((one) => one.data.candidate === (server ?? one.data.candidate) && one.server === (to ?? one.server));
  const [latest] = answers;
  if (!latest || to !== null) return latest;
  const { candidate, term, preVote } = latest.data;
  const isRefusal = ({ kind, data }: Answer) =>
    kind === 'voteDenied' && data.candidate === candidate && data.term === term && data.preVote === preVote;
  return answers.find(isRefusal) ?? latest;
}

function requestsIn(state: RunState, candidate: number | null, voter: number | null): MessageView[] {
  return state
    .messages({ payloads: false })
    .filter((one) => isRequest(one) && one.from === (candidate ?? one.from) && one.to === (voter ?? one.to));
}

function compare(state: RunState, request: MessageView, answer: VoteFacts['answer']): VoteFacts | null {
  const { from: candidate, to: voter, term, kind, rpc } = request;
  const server = state.frame().servers[voter - 1];
  // A recorded run need not have the fields of its messages.
  if (!server || rpc.type !== 'RequestVote') return null;
  const candidateLast = { term: rpc.lastLogTerm, index: rpc.lastLogIndex };
  const voterLast = { term: server.lastTerm, index: server.lastIndex };
  const decidedBy = candidateLast.term === voterLast.term ? 'index' : 'term';
  const isBehind = candidateLast[decidedBy] < voterLast[decidedBy];
  return { candidate, voter, term, preVote: kind === 'PreVote', candidateLast, voterLast, decidedBy, isBehind, answer };
}

const en = {
  title: (preVote: boolean, term: number) => `${preVote ? 'Pre-vote' : 'Vote'} in term ${term}: last entries`,
  candidate: 'candidate',
  voter: 'voter',
  empty: 'empty',
  term: 'term',
  index: 'index',
  sameTerm: 'same term',
  last: (name: string, { term, index }: LastEntry) =>
    index === 0 ? `The log of ${name} is empty.` : `The last entry of ${name} has term ${term} and index ${index}.`,
  asks: (candidate: string, voter: string) => `${candidate} asks ${voter}.`,
  remark: (candidate: string, voter: string, preVote: boolean, term: number, rest: string[]) =>
    [`${candidate} asks ${voter} for a ${preVote ? 'pre-vote' : 'vote'} in term ${term}.`, ...rest].join(' '),
  pending: 'Request in flight',
  ...voteLabels.en,
};

const zh: typeof en = {
  title: (preVote, term) => `任期 ${term} 的${preVote ? '预投票' : '投票'}：比较最后的条目`,
  candidate: 'Candidate',
  voter: '投票者',
  empty: '空日志',
  term: '任期',
  index: '索引',
  sameTerm: '任期相同',
  last: (name, { term, index }) =>
    index === 0 ? `${name} 的日志为空。` : `${name} 最后一个条目的任期是 ${term}，索引是 ${index}。`,
  asks: (candidate, voter) => `${candidate} 向 ${voter} 请求投票。`,
  remark: (candidate, voter, preVote, term, rest) =>
    `${candidate} 向 ${voter} 请求任期 ${term} 的${preVote ? '预投票' : '投票'}。${rest.join('')}`,
  pending: '请求尚未到达',
  ...voteLabels.zh,
};

function outcomeOf({ answer, voter, isBehind }: VoteFacts, w: typeof en, name: (id: number) => string): [string, Tone] {
  switch (answer.type) {
    case 'pending':
      return [w.pending, 'plain'];
    case 'granted':
      return isBehind ? [w.grantedBehind, 'bad'] : [w.granted, 'ok'];
    case 'alreadyVoted':
      return [w.alreadyVoted(name(answer.votedFor)), 'warn'];
    case 'isLeader':
      return [w.isLeader(name(voter)), 'warn'];
    case 'staleTerm':
      return [w.staleTerm(answer.currentTerm), 'warn'];
    default:
      return [w[answer.type], 'warn'];
  }
}

/** The words of the drawing, which a poster has too. */
export function voteText(facts: VoteFacts, { t, language }: ViewContext) {
  const w = { en, zh }[language];
  const { candidateLast, voterLast, decidedBy, isBehind, answer } = facts;
  const [outcome, tone] = outcomeOf(facts, w, t.serverName);
  const theirs = candidateLast[decidedBy];
  const mine = voterLast[decidedBy];
  const sign = isBehind ? '<' : theirs === mine ? '=' : '>';
  // A request that is refused for another reason never gets to the comparison.
  const isCompared = answer.type === 'granted' || answer.type === 'logBehind';
  const comparison = isCompared ? `${w[decidedBy]} ${theirs}\u00a0${sign}\u00a0${mine}` : '';
  return { w, outcome, tone, comparison, note: isCompared && decidedBy === 'index' ? w.sameTerm : '' };
}

export const drawing: DrawingKind<VoteFacts> = {
  facts: voteFacts,
  pointer(run, focus) {
    const ofMessage = ({ kind, from, to }: Pick<MessageView, 'kind' | 'from' | 'to'>) => {
      if (isRequest({ kind })) return { server: from, to };
      return kind === 'RequestVoteReply' || kind === 'PreVoteReply' ? { server: to, to: from } : null;
    };
    if (focus.kind === 'message') {
      const message = run.messages({ payloads: false }).find(({ id }) => id === focus.id);
      return message ? ofMessage(message) : null;
    }
    if (focus.kind === 'event') {
      const { event } = focus;
      if (isAnswer(event)) return { server: event.data.candidate, to: event.server, event: event.id };
      return event.kind === 'voteCounted' ? { server: event.server, to: event.data.voter, event: event.id } : null;
    }
    const server = focus.kind === 'server' ? run.frame().servers[focus.id - 1] : undefined;
    if (!server || ROLE_NAMES[server.role] === 'leader') return null;
    const isFollower = ROLE_NAMES[server.role] === 'follower';
    const at = isFollower ? { to: server.id } : { server: server.id };
    if (!isFollower && requestsIn(run, server.id, null).length > 0) return at;
    // An old vote, or one of an earlier term, explains nothing about the server as it is.
    const answer = latestAnswer(run, { ...ANYWHERE, ...at });
    return answer && answer.data.term >= server.term && isRecent(run, answer) ? at : null;
  },
  view(facts, context) {
    const { t } = context;
    const { candidate, voter, candidateLast, voterLast, preVote } = facts;
    const { w, outcome, tone, comparison, note } = voteText(facts, context);
    const box = ({ term, index }: LastEntry) => (index === 0 ? entryBox(term, w.empty) : entryAt(context, term, index));
    const asker = t.serverName(candidate);
    const asked = t.serverName(voter);
    const compared = html`
      <span class="note">${note}</span>
      <b>${comparison}</b>`;
    const reasons = [w.last(asker, candidateLast), w.last(asked, voterLast), outcome];
    return {
      title: w.title(preVote, facts.term),
      text: [w.asks(asker, asked), ...reasons].join(' '),
      remark: w.remark(asker, asked, preVote, facts.term, reasons),
      body: html`
        <div class="line">
          <div class="stack side-of">
            ${serverDot(t, candidate, preVote ? 'preCandidate' : 'candidate')}
            <span class="note ornament">${w.candidate}</span>${box(candidateLast)}
          </div>
          <div class="stack between">${comparison ? compared : html`<span class="note">→</span>`}</div>
          <div class="stack side-of">${serverDot(t, voter, facts.answer.type === 'isLeader' ? 'leader' : 'follower')}<span class="note ornament">${w.voter}</span>${box(voterLast)}</div>
        </div>
        ${verdict(outcome, tone)}`,
    };
  },
  styles,
};
