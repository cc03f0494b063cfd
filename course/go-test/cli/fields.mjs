// The option --fields, with which the user names the fields that course/go-test/cli/hook does not find.

import { UsageError } from '../../../bin/input.mjs';

const MEANINGS = [
  ...['term', 'votedFor', 'role', 'log', 'commitIndex', 'snapshotIndex', 'mutex'],
  ...['prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit', 'success', 'voteGranted'],
];

/**
 * The environment that gives the names to the hook.
 *
 * @type {(list: string | undefined) => NodeJS.ProcessEnv}
 */
export function fieldsEnv(list) {
  const names = new URLSearchParams();
  for (const pair of list?.split(',') ?? []) {
    const [, given, name] = /^\s*(\w+)=([\p{L}_][\p{L}\p{N}_]*)\s*$/u.exec(pair) ?? [];
    if (!given || !name) throw new UsageError(`--fields needs pairs such as prevLogIndex=LastLogIndex, not "${pair}"`);
    const meaning = MEANINGS.find((known) => known.toLowerCase() === given.toLowerCase());
    if (!meaning) throw new UsageError(`--fields does not know "${given}". Before the =, use ${MEANINGS.join(', ')}`);
    if (names.has(meaning)) throw new UsageError(`--fields names ${meaning} twice`);
    names.set(meaning, name);
  }
  return { RAFT_FIELDS: names.toString() };
}
