// The rule behind each kind of finding, and the lesson that explains it. A note does not fail a run.

/** @typedef {{ rule: string, lesson: string, note?: boolean }} Rule */

const TRUNCATION =
  'Delete entries only where they conflict with new ones. A delayed AppendEntries or InstallSnapshot must not shorten the log (§5.3, §7).';

/** @type {Record<string, Rule>} */
export const RULES = {
  'two-leaders': {
    rule: 'A term has at most one leader. Count only votes of the current term, and send only while still leader (§5.2).',
    lesson: 'quorum-overlap',
  },
  'unelected-leader': {
    rule: 'Step down whenever the term increases. Check the role and build the request without releasing the lock in between (§5.1, §5.2).',
    lesson: 'higher-term-wins',
  },
  'two-votes': {
    rule: 'A server votes once in a term. Clear votedFor only when the term increases, and persist it before replying (§5.2).',
    lesson: 'forget-the-vote',
  },
  'repeated-refusal': {
    rule: 'After a refusal, the leader must lower nextIndex or send a snapshot, until the follower accepts (§5.3).',
    lesson: 'fast-backup',
  },
  'term-decreased': {
    rule: 'currentTerm only increases. Compare a reply with the current term, not only with that of its request (§5.1).',
    lesson: 'old-terms-are-ignored',
  },
  'term-not-persisted': {
    rule: 'Persist currentTerm before replying to an RPC, and restore it in Make (Figure 2).',
    lesson: 'forget-the-term',
  },
  'entry-not-persisted': {
    rule: 'Persist the log before replying to AppendEntries, and restore it in Make (Figure 2).',
    lesson: 'ack-before-fsync',
  },
  'accepted-entry-removed': { rule: TRUNCATION, lesson: 'only-truncate-on-conflict' },
  'committed-entry-removed': { rule: TRUNCATION, lesson: 'only-truncate-on-conflict' },
  'commit-without-majority': {
    rule: 'A leader commits only what a majority stores. A follower commits only entries that it has matched with the leader (§5.3).',
    lesson: 'stored-is-not-committed',
  },
  'conflicting-commit': {
    rule: 'All servers commit the same entry at an index. A follower commits only entries that it has matched with the leader (§5.3, §5.4.3).',
    lesson: 'consistency-check',
  },
  'leader-lacks-entry': {
    rule: 'A leader has every committed entry. Vote only for a candidate whose log is at least as up to date (§5.4.1).',
    lesson: 'election-restriction',
  },
  'vote-forgotten': {
    rule: 'Clear votedFor only when the term increases, and persist it before replying (§5.2).',
    lesson: 'forget-the-vote',
    note: true,
  },
  'old-term-commit': {
    rule: 'A leader counts replicas only for entries of its own term (§5.4.2).',
    lesson: 'figure-8',
    note: true,
  },
  'commit-decreased': {
    rule: 'commitIndex only increases while a server runs (Figure 2).',
    lesson: 'stored-is-not-committed',
    note: true,
  },
};
