// The messages that scripts make up. A script counts terms from 0, and `inTermsOf` moves them to those of the node.

import type { Entry, Message, NodeTiming, Packet } from '../types.js';

export const requestVote = (term: number, lastLogIndex = 0, lastLogTerm = 0): Message => ({
  type: 'RequestVote',
  term,
  lastLogIndex,
  lastLogTerm,
});

export const vote = (term: number, voteGranted = true): Message => ({ type: 'RequestVoteReply', term, voteGranted });

/** From a leader whose log has entries with `terms`. It carries those after `prevLogIndex`. */
export const appendEntries = (term: number, terms: number[] = [], prevLogIndex = 0, leaderCommit = 0): Message => ({
  type: 'AppendEntries',
  term,
  prevLogIndex,
  prevLogTerm: terms[prevLogIndex - 1] ?? 0,
  entries: entriesOf(terms).slice(prevLogIndex),
  leaderCommit,
});

/** The command is a letter or a number for the index, then the term, so that equal places have equal commands. */
export const entriesOf = (terms: number[]): Entry[] =>
  terms.map((term, at) => ({ term, command: `${at < 26 ? String.fromCharCode(97 + at) : `${at + 1}:`}${term}` }));

/** Terms for a message. A long list has the length of each run of equal terms. */
export function listOf(terms: readonly number[]): string {
  if (terms.length <= 20) return `[${terms.join(', ')}]`;
  const starts = terms.flatMap((term, at) => (term === terms[at - 1] ? [] : at));
  return `[${starts.map((at, i) => `${terms[at]} (×${(starts[i + 1] ?? terms.length) - at})`).join(', ')}]`;
}

/** Whether a reply has `voteGranted` or `success`. */
export const accepts = ({ message }: Packet): boolean =>
  (message.type === 'RequestVoteReply' && message.voteGranted) ||
  (message.type === 'AppendEntriesReply' && message.success);

export function inTermsOf({ firstTerm, emptyTerm }: NodeTiming, message: Message): Message {
  const ofEntry = (term: number) => (term === 0 ? emptyTerm : firstTerm + term);
  const moved = { ...message, term: firstTerm + message.term };
  if (moved.type === 'RequestVote') moved.lastLogTerm = ofEntry(moved.lastLogTerm);
  if (moved.type === 'InstallSnapshot') moved.lastIncludedTerm = ofEntry(moved.lastIncludedTerm);
  if (moved.type === 'AppendEntries') {
    moved.prevLogTerm = ofEntry(moved.prevLogTerm);
    moved.entries = moved.entries.map(({ term, command }) => ({ term: ofEntry(term), command }));
  }
  return moved;
}
