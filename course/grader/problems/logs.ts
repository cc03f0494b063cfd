// Logs.

import { capitalize } from '../../../www/src/util/capitalize.js';
import { CONSEQUENCES, type Pair } from '../symptoms/consequences.js';
import { type N, OFFSET, type S, type Wordings } from './wording.js';

const CHECK_PREVIOUS: Pair = [
  'Reject AppendEntries unless your log has an entry at prevLogIndex whose term is prevLogTerm.',
  '只有日志在 prevLogIndex 处有条目、且其任期等于 prevLogTerm 时，才能接受 AppendEntries。',
];

const REFUSED_BY_EQUAL: Pair = [
  'Even a follower with the same log fails this consistency check.',
  '即使 Follower 的日志与它完全相同，也通不过这次一致性检查。',
];

export const LOGS = {
  /** A new leader lacks a committed entry. */
  leaderIncomplete: (v: N<'term' | 'index' | 'entryTerm'>) => ({
    text: [
      `S${v.server} became the leader of term ${v.term} without the committed entry ${v.index} of term ${v.entryTerm}.`,
      `S${v.server} 成为了任期 ${v.term} 的 Leader，却缺少已提交的条目 ${v.index}（任期 ${v.entryTerm}）。`,
    ],
    hint: [
      'Check how voters compare logs, and when the leader commits.',
      '检查投票时如何比较日志，以及 Leader 何时提交。',
    ],
    see: ['voteLog', 'leader-completeness-proof', 'I4'],
    facts: [
      { type: 'committedBefore', index: v.index, of: v.entryTerm, term: v.term },
      { type: 'leaderLacks', server: v.server, term: v.term },
    ],
  }),
  /** A leader appends an entry with a term other than its own. */
  entryTerm: (v: N<'index' | 'term' | 'currentTerm'>) => ({
    text: [
      `S${v.server}, the leader of term ${v.currentTerm}, appended entry ${v.index} with term ${v.term}.`,
      `S${v.server} 是任期 ${v.currentTerm} 的 Leader，追加的条目 ${v.index} 任期却是 ${v.term}。`,
    ],
    consequence: CONSEQUENCES.divergence,
    hint: ['A leader appends only { term: currentTerm, command }.', 'Leader 只能追加 { term: currentTerm, command }。'],
    see: ['appendCommand', 'normal-operation', 'I19'],
  }),
  /** A leader appends a command that nobody proposed. */
  unknownCommand: (v: N<'index'> & S<'command'>) => ({
    text: [
      `S${v.server} appended entry ${v.index} with the command ${v.command}, which nobody proposed.`,
      `S${v.server} 追加的条目 ${v.index} 的命令是 ${v.command}，但客户端从未发出这条命令。`,
    ],
    hint: [
      'Store the argument of onPropose unchanged. A no-op has the command null.',
      '原样保存 onPropose 的参数。no-op 的 command 为 null。',
    ],
    see: ['appendCommand', 'normal-operation'],
  }),
  /** A server that is not the leader appends an entry without a request. */
  followerAppends: (v: N<'index'> & S<'role' | 'handler'>) => ({
    text: [
      `S${v.server}, a ${v.role}, appended entry ${v.index} in ${v.handler}. Only a leader creates entries.`,
      `S${v.server}（${capitalize(v.role)}）在 ${v.handler} 中追加了条目 ${v.index}。只有 Leader 才能创建条目。`,
    ],
    consequence: CONSEQUENCES.divergence,
    hint:
      v.handler === 'onPropose'
        ? ['Ignore onPropose unless you are the leader.', '不是 Leader 时，忽略 onPropose。']
        : [
            'Append a command or a no-op only while you are the leader. A follower stores entries in the call that brings them.',
            '只有身为 Leader 时才能追加命令或 no-op。Follower 应在收到条目的那次调用中保存它们。',
          ],
    see: ['appendCommand', 'not-the-leader', 'I19'],
  }),
  /** A follower stores an entry at an index where its leader never had it. */
  misplacedEntry: (v: N<'index' | 'term'> & S<'entry'>) => ({
    text: [
      `S${v.server} stored ${v.entry} at index ${v.index}, but the leader of term ${v.term} never had that entry there.`,
      `S${v.server} 在索引 ${v.index} 处保存了 ${v.entry}，但任期 ${v.term} 的 Leader 在该位置从未有过这个条目。`,
    ],
    consequence: CONSEQUENCES.divergence,
    hint: [
      'entries[i] belongs at index prevLogIndex + 1 + i, with its term and command unchanged. A request can arrive twice, so skip the entries that you already have.',
      'entries[i] 应位于索引 prevLogIndex + 1 + i，任期和命令保持原样。请求可能重复到达，已有的条目要跳过。',
    ],
    see: ['appendNew', 'log-matching-proof', 'I3'],
  }),
  /** Two logs have the same entry after different ones. */
  logMatching: (v: N<'other' | 'index' | 'term' | 'previous' | 'wanted'> & { matched: boolean }) => ({
    text: [
      `S${v.server} stored entry ${v.index} of term ${v.term} after an entry of term ${v.previous}. In the log of S${v.other}, which created it, it follows one of term ${v.wanted}.`,
      `S${v.server} 把条目 ${v.index}（任期 ${v.term}）接在了任期 ${v.previous} 的条目之后；而在创建它的 S${v.other} 的日志中，前一个条目的任期是 ${v.wanted}。`,
    ],
    consequence: CONSEQUENCES.divergence,
    hint: v.matched
      ? [
          'Its log did match at prevLogIndex. Compare each entry of the request with yours, and replace yours from the first one whose term differs.',
          '它的日志在 prevLogIndex 处是匹配的。请把请求中的条目逐个与自己的比较，从第一个任期不同的条目起全部替换。',
        ]
      : CHECK_PREVIOUS,
    see: v.matched ? ['truncate', 'only-truncate-on-conflict', 'I3'] : ['consistencyCheck', 'consistency-check', 'I3'],
    facts: [
      { type: 'hadEntry', server: v.other, index: v.index, term: v.term },
      { type: 'logDiffers', server: v.server },
    ],
  }),
  /** A follower accepts a request although its log does not match at `prevLogIndex`. */
  acceptedMismatch: (v: N<'prevLogIndex' | 'prevLogTerm'> & { found: number | null }) => ({
    text: [
      `S${v.server} accepted AppendEntries with prevLogIndex ${v.prevLogIndex} and prevLogTerm ${v.prevLogTerm}, but ${v.found ? `its entry there has term ${v.found}` : 'it has no entry there'}.`,
      `S${v.server} 接受了 prevLogIndex 为 ${v.prevLogIndex}、prevLogTerm 为 ${v.prevLogTerm} 的 AppendEntries，但它在该位置${v.found ? `的条目任期是 ${v.found}` : '没有条目'}。`,
    ],
    consequence: CONSEQUENCES.divergence,
    hint: CHECK_PREVIOUS,
    see: ['consistencyCheck', 'consistency-check', 'I31'],
  }),
  /** A leader removes or changes one of its entries. */
  leaderRemoves: (v: N<'index' | 'term'> & { sentEntries: boolean }) => ({
    text: [
      `S${v.server}, the leader of term ${v.term}, removed or changed its own entry ${v.index}.`,
      `S${v.server} 是任期 ${v.term} 的 Leader，却删除或修改了自己的条目 ${v.index}。`,
    ],
    consequence: CONSEQUENCES.lostEntry,
    hint: v.sentEntries
      ? [
          'A leader only appends. Taking entries for a message must leave the log as it is, as slice does and splice does not.',
          'Leader 只能追加日志。为消息取条目时不能改动日志：slice 不会改动，splice 会。',
        ]
      : [
          'A leader only appends. No message or timer changes its entries while it leads.',
          'Leader 只能追加日志。在任期间，任何消息或定时器都不应改动它已有的条目。',
        ],
    see: ['appendCommand', 'leader-append-only', 'I2'],
    facts: [
      { type: 'leadsTerm', server: v.server, term: v.term },
      { type: 'rewroteLog', index: v.index },
    ],
  }),
  /** A follower removes an entry that does not conflict with the request. */
  truncatedWithoutConflict: (v: N<'index' | 'from' | 'last'>) => ({
    text: [
      `S${v.server} had entries up to index ${v.last} and removed entry ${v.index}, although the AppendEntries from S${v.from} does not conflict with it.`,
      `S${v.server} 的日志原本到索引 ${v.last}，它删除了条目 ${v.index}，但 S${v.from} 的 AppendEntries 与该条目并不冲突。`,
    ],
    consequence: CONSEQUENCES.lostEntry,
    hint: [
      'Truncate only from the first entry whose term differs from that in the request. A late, shorter request must not remove entries that you have acknowledged.',
      '只从第一个任期与请求不一致的条目开始截断。迟到的、较短的请求不能删掉已经确认过的条目。',
    ],
    see: ['truncate', 'only-truncate-on-conflict', 'I19'],
  }),
  /** An entry is removed or changed without a request of the current leader. */
  entryRemoved: (v: N<'index'> & S<'cause'>) => ({
    text: [
      `S${v.server} removed or changed entry ${v.index} while it handled ${v.cause}.`,
      `S${v.server} 在处理 ${v.cause} 时删除或修改了条目 ${v.index}。`,
    ],
    consequence: CONSEQUENCES.lostEntry,
    hint: [
      'Only a request of the current leader can remove entries. Reject one from an earlier term, and keep uncommitted entries when your role changes.',
      '只有现任 Leader 的请求才能导致条目被删除。旧任期的请求要拒绝；角色变化时也要保留未提交的条目。',
    ],
    see: ['appendTerm', 'old-terms-are-ignored', 'I19'],
  }),
  /** A follower stores only one entry of a request, and its own leader never sends more. */
  singleEntries: (v: N<never>) => ({
    text: [
      `S${v.server} does not store several entries of one request, which its own leader never sends.`,
      `S${v.server} 不能保存同一请求里的多个条目，不过它自己的 Leader 也从不这样发送。`,
    ],
    cost: [
      'In Figure 2, a request may carry many. Catching up takes a round trip for each entry. The tests send this node one entry at a time.',
      'Figure 2 中，一个请求可以携带多个条目。现在追赶日志时每个条目都要一次往返。测试会改为逐个发送条目。',
    ],
    hint: ['entries[i] belongs at index prevLogIndex + 1 + i.', 'entries[i] 应位于索引 prevLogIndex + 1 + i。'],
    see: ['appendNew', 'normal-operation'],
  }),
  /** A leader sends a `prevLogIndex` past the end of its log. */
  prevPastLog: (v: N<'to' | 'prevLogIndex' | 'last'>) => ({
    text: [
      `S${v.server} sent prevLogIndex ${v.prevLogIndex} to S${v.to}, but its own log ends at index ${v.last}.`,
      `S${v.server} 发给 S${v.to} 的 prevLogIndex 是 ${v.prevLogIndex}，但它自己的日志只到索引 ${v.last}。`,
    ],
    consequence: REFUSED_BY_EQUAL,
    hint: [
      'Reset nextIndex at every election. After a success, set it from the last index of that request: replies can arrive late or twice, and the log of a follower can be longer than yours.',
      '每次当选都要重置 nextIndex。收到成功响应后，按该请求的最后一个索引来设置：响应可能迟到或重复，Follower 的日志也可能比你的长。',
    ],
    see: ['recordMatch', 'next-and-match', 'I18'],
  }),
  /** `prevLogTerm` is not the term of the leader's entry at `prevLogIndex`. */
  wrongPrevTerm: (v: N<'to' | 'prevLogIndex' | 'prevLogTerm' | 'wanted'>) => ({
    text: [
      `S${v.server} sent prevLogIndex ${v.prevLogIndex} with prevLogTerm ${v.prevLogTerm} to S${v.to}, but its entry there has term ${v.wanted}.`,
      `S${v.server} 发给 S${v.to} 的 prevLogIndex 为 ${v.prevLogIndex}、prevLogTerm 为 ${v.prevLogTerm}，但它在该位置的条目任期是 ${v.wanted}。`,
    ],
    consequence: REFUSED_BY_EQUAL,
    hint: OFFSET,
    see: ['sendEntries', 'consistency-check'],
  }),
  /** The entries of a request are not those that follow `prevLogIndex` in the leader's log. */
  wrongEntries: (v: N<'to' | 'prevLogIndex' | 'index'> & S<'entry' | 'wanted'>) => ({
    text: [
      `S${v.server} sent entries after prevLogIndex ${v.prevLogIndex} that put ${v.entry} at index ${v.index} of S${v.to}. Its own entry ${v.index} is ${v.wanted}.`,
      `S${v.server} 发给 S${v.to} 的条目（prevLogIndex 为 ${v.prevLogIndex}）会把 ${v.entry} 放到索引 ${v.index}，而它自己的条目 ${v.index} 是 ${v.wanted}。`,
    ],
    consequence: CONSEQUENCES.divergence,
    hint: OFFSET,
    see: ['sendEntries', 'next-and-match', 'I3'],
  }),
} satisfies Wordings;
