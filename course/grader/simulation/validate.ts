// Copies and validates what the learner's code hands over: the node's fields, its messages and its saved state.

import { ProblemError } from '../problem-error.js';
import { type Expected, problem } from '../problems.js';
import type { Entry, Field, Message, NodeState, Snapshot, Stage, Stored } from '../types.js';
import { EMPTY, isSame, isSameEntry, NO_SNAPSHOT } from './log.js';

type Fields = Record<string, unknown>;

export const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;
export const isCount = (value: unknown): value is number =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) <= 0xffff_ffff;
const isServer = (value: unknown, servers: number): value is number => isCount(value) && value >= 1 && value <= servers;

/** A value as a message quotes it. */
export function quote(value: unknown): string {
  if (typeof value === 'function') return 'function';
  if (!isObject(value) && typeof value !== 'string') return String(value);
  try {
    const text = JSON.stringify(value);
    return text.length > 60 ? `${text.slice(0, 59)}…` : text;
  } catch {
    return '{…}';
  }
}

/** The fields of a message besides `type` and `term`, as in `success: true, matchIndex: 4`. */
export const ownFields = ({ type: _type, term: _term, ...fields }: Message): string =>
  Object.entries(fields)
    .map(([name, value]) => `${name}: ${quote(value)}`)
    .join(', ')
    .slice(0, 200);

export function refuse(path: string, value: unknown, expected: Expected): never {
  const field = /^this\.(\w+)/.exec(path)?.[1] as Field | undefined;
  throw new ProblemError(problem('malformed', { path, value: quote(value), expected }), [], field ? { field } : {});
}

export function toJson(value: unknown, path: string): string {
  try {
    return JSON.stringify(value) ?? refuse(path, value, 'json');
  } catch (error) {
    if (error instanceof TypeError) refuse(path, value, 'json');
    throw error;
  }
}

/** The same as a round trip through JSON, which only unusual values take: it would be a fifth of a trial's time. */
export function copy(value: unknown, path: string, depth = 0): unknown {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
  if (Number.isFinite(value)) return (value as number) + 0;
  if (depth < 3 && Array.isArray(value) && !value.includes(undefined) && value.every(isObject))
    return value.map((item) => copy(item, path, depth + 1));
  if (depth < 3 && isObject(value) && Object.getPrototypeOf(value) === Object.prototype && !('toJSON' in value)) {
    const copied = { ...value };
    for (const key in copied) {
      const field = copied[key];
      if (field === undefined || typeof field === 'function' || typeof field === 'symbol') delete copied[key];
      else copied[key] = copy(field, path, depth + 1);
    }
    return copied;
  }
  return JSON.parse(toJson(value, path));
}

/** Returns `previous` if nothing has changed, so that most calls copy nothing. */
function readLog(log: unknown, path: string, previous: readonly Entry[]): readonly Entry[] {
  if (!Array.isArray(log)) refuse(path, log, 'entries');
  let same = 0;
  while (same < log.length && same < previous.length && isSameEntry(previous[same], log[same])) same++;
  if (same === log.length && same === previous.length) return previous;
  const entries = previous.slice(0, same);
  for (let i = same; i < log.length; i++) {
    const entry: unknown = log[i];
    if (!isObject(entry) || !isCount(entry.term) || entry.term === 0 || entry.command === undefined)
      refuse(`${path}[${i}]`, entry, 'entry');
    entries.push({ term: entry.term, command: copy(entry.command, `${path}[${i}].command`) });
  }
  return entries;
}

function readSnapshot(snapshot: unknown, path: string, previous: Snapshot): Snapshot {
  if (snapshot === undefined || snapshot === null) return NO_SNAPSHOT;
  if (!isObject(snapshot)) refuse(path, snapshot, 'snapshot');
  const { index, term, data } = snapshot;
  if (index === 0) return NO_SNAPSHOT;
  if (index === previous.index && term === previous.term && isSame(data, previous.data)) return previous;
  if (!isCount(index) || !isCount(term) || data === undefined) refuse(path, snapshot, 'snapshot');
  return { index, term, data: copy(data, `${path}.data`) };
}

/** The fields that are persisted. `path` names the object in messages. */
export function readStored(source: unknown, path: string, stage: Stage, servers: number, previous: Stored): Stored {
  if (!isObject(source)) refuse(path, source, 'object');
  const { currentTerm, votedFor } = source;
  if (!isCount(currentTerm)) refuse(`${path}.currentTerm`, currentTerm, 'count');
  if (votedFor !== null && !isServer(votedFor, servers)) refuse(`${path}.votedFor`, votedFor, 'vote');
  const log = stage < 2 ? EMPTY.log : readLog(source.log, `${path}.log`, previous.log);
  const snapshot = stage < 4 ? NO_SNAPSHOT : readSnapshot(source.snapshot, `${path}.snapshot`, previous.snapshot);
  const lastTerm = log.at(-1)?.term ?? snapshot.term;
  return { currentTerm, votedFor, log, snapshot, lastIndex: snapshot.index + log.length, lastTerm };
}

export function readNode(node: object, stage: Stage, servers: number, previous: NodeState): NodeState {
  const { role } = node as Fields;
  if (role !== 'follower' && role !== 'candidate' && role !== 'leader') refuse('this.role', role, 'role');
  const { currentTerm, votedFor, log, snapshot, lastIndex, lastTerm } = readStored(
    node,
    'this',
    stage,
    servers,
    previous,
  );
  const commitIndex = stage < 2 ? 0 : (node as Fields).commitIndex;
  if (!isCount(commitIndex)) refuse('this.commitIndex', commitIndex, 'count');
  return { role, currentTerm, votedFor, log, snapshot, lastIndex, lastTerm, commitIndex };
}

/** The fields of each message besides `type` and `term`, with the stage from which they are required. */
const MESSAGES: Record<Message['type'], [name: string, expected: Expected, stage: Stage][]> = {
  RequestVote: [
    ['lastLogIndex', 'count', 2],
    ['lastLogTerm', 'count', 2],
  ],
  RequestVoteReply: [['voteGranted', 'boolean', 1]],
  AppendEntries: [
    ['prevLogIndex', 'count', 2],
    ['prevLogTerm', 'count', 2],
    ['entries', 'entries', 2],
    ['leaderCommit', 'count', 2],
  ],
  AppendEntriesReply: [['success', 'boolean', 2]],
  InstallSnapshot: [
    ['lastIncludedIndex', 'count', 1],
    ['lastIncludedTerm', 'count', 1],
    ['data', 'json', 1],
  ],
  InstallSnapshotReply: [],
};

/** Validates a message as its sender wrote it, since JSON would turn `NaN` into `null`. */
export function checkMessage(message: unknown, stage: Stage): void {
  if (!isObject(message)) refuse('message', message, 'object');
  const { type, term } = message;
  if (typeof type !== 'string' || !Object.hasOwn(MESSAGES, type)) refuse('message.type', type, 'messageType');
  if (!isCount(term)) refuse(`${type}.term`, term, 'count');
  for (const [name, expected, from] of MESSAGES[type as Message['type']]) {
    if (stage < from || (name === 'data' && message.lastIncludedIndex === 0)) continue;
    const value = message[name];
    if (expected === 'entries') readLog(value, `${type}.entries`, EMPTY.log);
    else if (
      expected === 'count' ? !isCount(value) : expected === 'json' ? value === undefined : typeof value !== 'boolean'
    )
      refuse(`${type}.${name}`, value, expected);
  }
}
