// Correct nodes that differ from the worked solutions. The grader must pass every one.

import { readFileSync } from 'node:fs';
import type { Stage } from '../types.js';
import { type Edit, edited, solution } from './sources.js';

export interface Variant {
  name: string;
  /** The first stage in which it differs from the solution. */
  from: Stage;
  source(stage: Stage): string;
}

const variant = (name: string, from: Stage, edits: Edit[]): Variant => ({
  name,
  from,
  source: (stage) => edited(solution(stage), edits),
});

/** It shares no code with the solutions, so their edits do not fit it. */
export const SEPARATE_NODE: Variant = {
  name: 'is written in another style, and pipelines',
  from: 1,
  source: () => readFileSync(new URL('outbox-node.js', import.meta.url), 'utf8'),
};

const SEND_TO_ALL = 'for (const peer of this.ctx.peers) this.replicateTo(peer);';

const timer = (name: string, body: string): Edit => ['onTimer', '{', `{ if (name === '${name}') { ${body} }`];

const entriesPerMessage = (count: number): Edit => [
  'replicateTo',
  '(prevLogIndex),\n      leaderCommit',
  `(prevLogIndex).slice(0, ${count}),\n      leaderCommit`,
];

const ONLY_WITH_HEARTBEATS: Edit[] = [
  ['onPropose', SEND_TO_ALL, ''],
  ['onAppendEntriesReply', 'this.replicateTo(from);', ''],
];

const ONE_ENTRY_BACK: Edit = ['refuseEntries', 'Math.min(prevLogIndex, this.lastIndex() + 1)', 'prevLogIndex'];

export const VARIANTS: Variant[] = [
  variant('repeats RequestVote to those who have not granted it', 1, [
    ['startElection', 'this.resetElectionTimer();', "this.resetElectionTimer(); this.ctx.setTimer('retry', 40);"],
    timer(
      'retry',
      `if (this.role !== 'candidate') return;
      const lastLogIndex = this.lastIndex?.() ?? 0;
      const lastLogTerm = this.termAt?.(lastLogIndex) ?? 0;
      for (const peer of this.ctx.peers.filter((peer) => !this.votes.has(peer))) {
        this.ctx.send(peer, { type: 'RequestVote', term: this.currentTerm, lastLogIndex, lastLogTerm });
      }
      this.ctx.setTimer('retry', 40);`,
    ),
  ]),
  variant('never clears a timer, and ignores those that do not fit its role', 1, [
    ['enterTerm', "this.ctx.clearTimer('heartbeat');", ''],
    ['becomeLeader', "this.ctx.clearTimer('election');", ''],
    ['onTimer', '{', "{ if ((name === 'heartbeat') !== (this.role === 'leader')) return;"],
  ]),
  variant('steps down when it does not hear from a majority (dissertation §6.2)', 1, [
    ['becomeLeader', "this.ctx.clearTimer('election');", "this.heard = new Set(); this.ctx.setTimer('election', 300);"],
    ['onMessage', '{', '{ if (message.term === this.currentTerm) this.heard?.add(from);'],
    [
      'onTimer',
      '{',
      `{ if (name === 'election' && this.role === 'leader') {
        if (!this.isMajority(this.heard.size + 1)) {
          this.role = 'follower';
          this.ctx.clearTimer('heartbeat');
        }
        this.heard.clear();
        this.resetElectionTimer();
        return;
      }`,
    ],
  ]),
  variant('appends a no-op when elected', 2, [
    [
      'becomeLeader',
      'this.sendHeartbeats();',
      'this.log.push({ term: this.currentTerm, command: null }); this.persist?.(); this.sendHeartbeats();',
    ],
  ]),
  variant('collects commands for 15 ms, and sends at most three in a message', 2, [
    ['onPropose', SEND_TO_ALL, "if (!this.isCollecting) this.ctx.setTimer('batch', 15); this.isCollecting = true;"],
    timer('batch', `this.isCollecting = false; if (this.role === 'leader') ${SEND_TO_ALL}`),
    entriesPerMessage(3),
    ['recordMatch', 'index + 1;', 'index + 1; if (index < this.lastIndex()) this.replicateTo(peer);'],
  ]),
  variant('sends only with heartbeats', 2, ONLY_WITH_HEARTBEATS),
  variant('backs up one entry at a time', 2, [ONE_ENTRY_BACK]),
  variant('lowers nextIndex by one for every refusal, even a repeated one', 2, [
    [
      'onAppendEntriesReply',
      'if (reply.success)',
      'reply.conflictIndex = this.nextIndex[from] - 1; if (reply.success)',
    ],
    ['onAppendEntriesReply', '> this.matchIndex[from]', '> 0'],
    ['recordMatch', 'if (index <= this.matchIndex[peer]) return;', 'index = Math.max(index, this.matchIndex[peer]);'],
  ]),
  variant('moves by one entry per heartbeat, back or forward', 2, [
    ...ONLY_WITH_HEARTBEATS,
    ONE_ENTRY_BACK,
    entriesPerMessage(1),
  ]),
  variant('backs up a term at a time', 2, [
    [
      'refuseEntries',
      'const conflictIndex = Math.min(prevLogIndex, this.lastIndex() + 1);',
      `let conflictIndex = Math.min(prevLogIndex, this.lastIndex() + 1);
      if (prevLogIndex <= this.lastIndex()) {
        while (conflictIndex > this.commitIndex + 1 && this.termAt(conflictIndex - 1) === this.termAt(prevLogIndex)) {
          conflictIndex -= 1;
        }
      }`,
    ],
    [
      'onAppendEntriesReply',
      'if (reply.success)',
      'reply.conflictIndex = Math.max(reply.conflictIndex, this.matchIndex[from] + 1); if (reply.success)',
    ],
  ]),
  variant('commits an old entry that every server stores (§5.4.2)', 2, [
    ['advanceCommitIndex', 'if (this.termAt(index) !== this.currentTerm) return;', ''],
    [
      'advanceCommitIndex',
      'this.isMajority(copies)',
      'this.termAt(index) === this.currentTerm ? this.isMajority(copies) : copies > this.ctx.peers.length',
    ],
  ]),
  variant('announces a new commitIndex at once', 2, [
    ['advanceCommitIndex', 'this.commitUpTo(index);', `{ this.commitUpTo(index); ${SEND_TO_ALL} }`],
  ]),
  variant('applies entries 5 ms after they are committed', 2, [
    [
      'commitUpTo',
      'while (',
      `if (!this.willApply && this.lastApplied < this.commitIndex) {
        this.willApply = true;
        this.ctx.setTimer('apply', 5);
      }
    }
    applyCommitted() {
      this.willApply = false;
      while (`,
    ],
    timer('apply', 'this.applyCommitted();'),
  ]),
  variant('sends before its own write, in the same call (dissertation §10.2.1)', 3, [
    ['onPropose', 'this.persist();', ''],
    ['onPropose', SEND_TO_ALL, `${SEND_TO_ALL} this.persist();`],
  ]),
  variant('sends 30 ms before its own write, and counts itself only after it', 3, [
    ['onPropose', 'this.persist();', "if (this.savedIndex === this.lastIndex() - 1) this.ctx.setTimer('write', 30);"],
    timer('write', "this.persist(); if (this.role === 'leader') this.advanceCommitIndex();"),
    ['persist', '{', '{ this.savedIndex = this.lastIndex();'],
    ['advanceCommitIndex', 'copies = 1 +', 'copies = Number(this.savedIndex >= index) +'],
  ]),
  variant('also saves commitIndex, and applies entries as soon as it restarts', 3, [
    ['persist', 'persist({ ', 'persist({ commitIndex: this.commitIndex, '],
    [
      'constructor',
      'this.resetElectionTimer();',
      'this.resetElectionTimer(); this.commitUpTo(saved?.commitIndex ?? 0);',
    ],
  ]),
  variant('compacts with a snapshot that it has already applied', 4, [
    [
      'onInstallSnapshot',
      'if (index > this.commitIndex) {',
      `if (index > this.snapshot.index && index <= this.commitIndex) this.saveSnapshot({ index, term, data });
      if (index > this.commitIndex) {`,
    ],
  ]),
  variant('applies its own entries when they match a snapshot', 4, [
    [
      'onInstallSnapshot',
      'this.followLeader();',
      'this.followLeader(); if (this.hasEntry(index, term)) this.commitUpTo(index);',
    ],
  ]),
  variant('refuses an AppendEntries that starts inside its snapshot', 4, [
    [
      'onAppendEntries',
      'this.followLeader();',
      `this.followLeader();
      if (prevLogIndex < this.snapshot.index) {
        this.ctx.send(from, { type: 'AppendEntriesReply', term: this.currentTerm, success: false, has: this.snapshot.index });
        return;
      }`,
    ],
    [
      'onAppendEntriesReply',
      'if (reply.success)',
      'if (reply.has) this.recordMatch(from, reply.has); else if (reply.success)',
    ],
  ]),
  SEPARATE_NODE,
];
