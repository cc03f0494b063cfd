// Sends made-up entries to a follower, in one request or one at a time, and checks that it stores them.

import { problem } from '../problems.js';
import { entryAt, isSameEntry } from '../simulation/log.js';
import { quote } from '../simulation/validate.js';
import type { Pair } from '../symptoms/consequences.js';
import { appendEntries, entriesOf, listOf } from './made-up.js';
import { ownRequests, storesBatch } from './probes.js';
import type { Answer, RuleTestScript } from './script.js';

/** The entries after `prev`, from a leader whose log has `terms`. */
interface Entries {
  from: number;
  to: number;
  term: number;
  terms: number[];
  prev: number;
  leaderCommit?: number;
}

/** The answer to the last request, which carried the entries from `first` to `last`. */
type Sent = Answer & { first: number; last: number };

/** If the entries go one at a time, it stops at the first that is refused or not stored. */
export function sendEntries(s: RuleTestScript, { from, to, term, terms, prev, leaderCommit = 0 }: Entries): Sent {
  let first = prev + 1;
  for (; s.isAdaptedTo('singleEntries') && first < terms.length; first++) {
    const sent = terms.slice(0, first);
    const answer = s.ask(from, to, appendEntries(term, sent, first - 1, Math.min(leaderCommit, first)));
    if (!answer.accepted || firstWrong(s, to, sent) <= first) return { ...answer, first, last: first };
  }
  return { ...s.ask(from, to, appendEntries(term, terms, first - 1, leaderCommit)), first, last: terms.length };
}

export function fill(s: RuleTestScript, to: number, terms: number[], leaderCommit: number, term: number): void {
  const from = to === s.ids.length ? 1 : s.ids.length;
  const sent = sendEntries(s, { from, to, term, terms, prev: 0, leaderCommit });
  const { accepted, first, last } = sent;
  excuseBatch(s, to, terms.length, accepted && s.stores(to, terms));
  if (last - first + 1 < terms.length) expectStored(s, sent, terms, terms);
  const en = `S${to} got an AppendEntries with prevLogIndex 0, which matches every log, and entries of terms ${s.list(terms)}.`;
  const zh = `S${to} 收到的 AppendEntries 的 prevLogIndex 为 0，与任何日志都匹配，条目任期为 ${s.list(terms)}。`;
  expectAccepted(s, sent, [en, zh]);
  const command = wrongCommand(s, to, terms);
  s.expect(
    s.stores(to, terms),
    `${en} It acknowledged them, but has ${s.terms(to)}.${command[0]}`,
    `${zh}它确认了这些条目，日志却是 ${s.terms(to)}。${command[1]}`,
    firstWrong(s, to, terms),
    'lostEntry',
  );
  s.settle(() => s.applied(to) >= leaderCommit);
}

/** Sends S1 the entries of a leader's log after `prev`, and expects it to accept them and to store `expected`. */
export function expectAppended(s: RuleTestScript, term: number, terms: number[], prev: number, expected = terms): void {
  const sent = sendEntries(s, { from: term === 1 ? 3 : 2, to: 1, term, terms, prev });
  excuseBatch(s, 1, terms.length - prev, sent.accepted && s.stores(1, expected));
  expectStored(s, sent, terms, expected);
}

/**
 * Ends the run if a follower has mishandled `count` entries in one request, which its own leader never sends. The test then
 * sends them one at a time. A follower that takes batches, and mishandles these entries either way, is not excused.
 */
export function excuseBatch(s: RuleTestScript, server: number, count: number, isStored: boolean): void {
  if (isStored) s.appended++;
  if (isStored || count < 2 || s.isAdaptedTo('singleEntries')) return;
  if (Math.max(...ownRequests(s).map(({ entries }) => entries.length)) !== 1) return;
  // A stored note replays as it was written.
  const isStyle = s.cluster.trial.note === 'singleEntries' || s.rehearse('singleEntries')?.appended !== s.appended;
  if (isStyle) s.note(problem('singleEntries', { server }, 'note'), 'log');
  if (isStyle || !storesBatch(s)) s.cluster.end('singleEntries');
}

function expectAccepted(s: RuleTestScript, { accepted, reply }: Answer, [en, zh]: Pair): void {
  s.expect(
    accepted,
    `${en} It did not reply with success: true.`,
    `${zh}它没有用 success: true 响应。`,
    reply,
    'noProgress',
  );
}

/** `whole` is the log that the follower must have once it has got all of `terms`. */
function expectStored(s: RuleTestScript, sent: Sent, terms: number[], whole: number[]): void {
  const { call, reply, first, last } = sent;
  const { server: id, before } = call;
  const expected = last < terms.length ? terms.slice(0, last) : whole;
  const had = listOf(before.log.map(({ term }) => term));
  const got = s.list(terms.slice(first - 1, last));
  const en = `S${id} had entries of terms ${had}, and got ${got} after prevLogIndex ${first - 1}, where its log matches.`;
  const zh = `S${id} 的条目任期原为 ${had}，在 prevLogIndex ${first - 1} 处日志匹配，随后的新条目任期为 ${got}。`;
  expectAccepted(s, sent, [en, zh]);
  if (s.stores(id, expected)) return;
  const index = firstWrong(s, id, expected);
  const wanted = s.list(expected.slice(s.state(id).snapshot.index));
  const command = wrongCommand(s, id, expected);
  // No write is at fault then, so the line is that of the reply.
  const isSkipped = index >= first && index <= last && s.state(id).log === before.log;
  const skipped = isSkipped
    ? [` It acknowledged entry ${index}, but does not store it.`, `它确认了条目 ${index}，却没有保存。`]
    : ['', ''];
  s.expect(
    false,
    `${en}${skipped[0]} It should have ${wanted}, but has ${s.terms(id)}.${command[0]}`,
    `${zh}${skipped[1]}结果应为 ${wanted}，实际是 ${s.terms(id)}。${command[1]}`,
    isSkipped ? reply : index,
    'divergence',
  );
}

/** The first index at which a server's log is not the one that `appendEntries` makes from these terms. */
function firstWrong(s: RuleTestScript, id: number, terms: number[]): number {
  const state = s.state(id);
  const at = entriesOf(terms).findIndex(
    ({ term, command }, i) =>
      i >= state.snapshot.index && !isSameEntry(entryAt(state, i + 1), { term: s.t(term), command }),
  );
  return at + 1 || terms.length + 1;
}

/** A sentence about that entry if only its command is wrong, which a list of terms does not show. */
function wrongCommand(s: RuleTestScript, id: number, terms: number[]): Pair {
  const index = firstWrong(s, id, terms);
  const own = entryAt(s.state(id), index);
  const sent = entriesOf(terms)[index - 1];
  if (!sent || own?.term !== s.t(sent.term)) return ['', ''];
  return [
    ` Its entry ${index} has the command ${quote(own.command)} instead of ${quote(sent.command)}.`,
    `条目 ${index} 的命令应为 ${quote(sent.command)}，实际是 ${quote(own.command)}。`,
  ];
}
