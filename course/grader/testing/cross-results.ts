// The pairs of a style and a bug whose verdict differs from that of the bug alone.

/** The pairs that pass, by the reason why they are safe. Each has the name of a style and the ids of bugs. */
export const SAFE_CROSSES: { reason: string; pairs: Record<string, string[]> }[] = [
  {
    reason: 'The style drops or refuses the message before it reaches the wrong code.',
    pairs: {
      'ignores stale requests': [
        'votes-in-an-old-term',
        'old-vote-counted',
        'follows-an-old-leader',
        'old-acknowledgement-counted',
        'snapshot-of-an-old-leader-installed',
      ],
      'drops a vote reply unless it is a candidate': ['elected-after-giving-up'],
      'refuses an AppendEntries that starts inside its snapshot': [
        'reads-inside-the-snapshot',
        'refuses-inside-the-snapshot',
      ],
    },
  },
  {
    reason: 'The bug needs the refusal of a request of an earlier term, and the style sends none.',
    pairs: { 'ignores stale requests': ['late-refusal-moves-next-index', 'follower-handles-a-snapshot-reply'] },
  },
  {
    reason: 'The style repeats the check, the write or the timer that the bug removes.',
    pairs: {
      'steps down when it does not hear from a majority (dissertation §6.2)': ['no-timer-after-stepping-down'],
      'sleeps for a random time, then checks whether it heard a leader': [
        'fixed-election-timeout',
        'no-timer-for-a-second-election',
      ],
      'restarts its timer on any higher term': ['no-timer-after-stepping-down'],
      'records the leader in votedFor': ['vote-cleared-by-a-heartbeat', 'new-term-not-saved'],
      'commits only entries of the current term as a follower': ['commits-past-a-short-batch'],
      'lowers nextIndex by one for every refusal, even a repeated one': ['late-refusal-moves-next-index'],
      'backs up a term at a time': ['late-refusal-backs-into-the-snapshot'],
    },
  },
  {
    reason:
      'The style handles a snapshot that its log covers, so the wrong code gets only snapshots that replace the log.',
    pairs: {
      'compacts with a snapshot that it has already applied': ['old-snapshot-installed'],
      'applies its own entries when they match a snapshot': [
        'snapshot-discards-a-matching-suffix',
        'commit-index-behind-the-snapshot',
      ],
    },
  },
  {
    reason: 'A leader ignores that timer or never refuses a vote, so the timer only delays an election.',
    pairs: {
      'never clears a timer, and ignores those that do not fit its role': ['refused-vote-resets-the-timer'],
      'steps down when it does not hear from a majority (dissertation §6.2)': ['refused-vote-resets-the-timer'],
      'disregards a candidate while it has a leader': ['refused-vote-resets-the-timer'],
    },
  },
  {
    reason:
      'The leader sends whole suffixes, so every accepted request reaches its no-op. The follower then has no entry of another leader after it, and whatever a majority has acknowledged is committed.',
    pairs: {
      'appends a no-op when elected': [
        'acknowledges-its-whole-log',
        'commits-an-old-term-by-counting',
        'follower-handles-a-snapshot-reply',
      ],
    },
  },
  {
    reason: 'A restarted server enters a new term at once, so it never needs its earlier vote.',
    pairs: { 'starts an election when it restarts': ['vote-not-restored'] },
  },
  {
    reason: 'matchIndex is too high only for committed entries, and nextIndex can still go below it.',
    pairs: {
      'lowers nextIndex by one for every refusal, even a repeated one': [
        'snapshot-reply-credited-with-a-later-snapshot',
      ],
    },
  },
];

/** The styles with which one of `SAFE_BUGS` is unsafe, and fails. */
export const UNSAFE_CROSSES: Record<string, string[]> = {
  // A request can end before its leaderCommit.
  'commits-past-the-request': [
    'collects commands for 15 ms, and sends at most three in a message',
    'moves by one entry per heartbeat, back or forward',
    'sends and stores one entry at a time',
  ],
};
