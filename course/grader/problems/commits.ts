// Committing and applying.

import type { Fact } from '../../../www/src/engine/catalog/types.js';
import { CONSEQUENCES, type Pair } from '../symptoms/consequences.js';
import { type N, OFFSET, OLD_SNAPSHOT, type S, type Wordings } from './wording.js';

type Holders = N<'index' | 'needed' | 'servers'> & { holders: number[] };
type Minority = Holders & N<'commitIndex'> & { acknowledged: N<'index'>[] | null };

const names = (servers: number[], separator: string): string => servers.map((id) => `S${id}`).join(separator) || '—';

const FOLLOW_COMMIT: Pair = [
  'A follower raises commitIndex only after it accepts a request, to min(leaderCommit, prevLogIndex + entries.length). Later entries in its log may be left over from another leader.',
  'Follower 只有在接受请求后才推进 commitIndex，取 min(leaderCommit, prevLogIndex + entries.length)。更靠后的条目可能是其他 Leader 留下的。',
];

const LEADER_COMMIT: Pair = [
  'A leader raises commitIndex only to an entry of its current term that a majority stores. Check the values of matchIndex that it counts.',
  'Leader 只能把 commitIndex 推进到已复制到多数派的、当前任期的条目。请检查参与计数的 matchIndex。',
];

export const COMMITS = {
  /** `leaderCommit` is above the leader's `commitIndex`. */
  wrongLeaderCommit: (v: N<'leaderCommit' | 'commitIndex'>) => ({
    text: [
      `S${v.server} sent leaderCommit ${v.leaderCommit}, but its commitIndex is ${v.commitIndex}.`,
      `S${v.server} 发送的 leaderCommit 是 ${v.leaderCommit}，而它的 commitIndex 是 ${v.commitIndex}。`,
    ],
    consequence: CONSEQUENCES.divergence,
    hint: ["leaderCommit is the leader's commitIndex.", 'leaderCommit 就是 Leader 的 commitIndex。'],
    see: ['sendEntries', 'stored-is-not-committed'],
  }),
  /** `commitIndex` is past the end of the log. */
  commitPastLog: (v: N<'index' | 'last'> & S<'role'>) => ({
    text: [
      `S${v.server} has commitIndex ${v.index}, but its log ends at index ${v.last}.`,
      `S${v.server} 的 commitIndex 是 ${v.index}，但它的日志只到索引 ${v.last}。`,
    ],
    hint: v.role === 'leader' ? LEADER_COMMIT : FOLLOW_COMMIT,
    see: [v.role === 'leader' ? 'commitMajority' : 'followCommit', 'stored-is-not-committed', 'I11'],
  }),
  /** `commitIndex` falls. */
  commitDecreased: (v: N<'from' | 'to'> & { bySnapshot: boolean }) => ({
    text: [
      `S${v.server} lowered commitIndex from ${v.from} to ${v.to}.`,
      `S${v.server} 把 commitIndex 从 ${v.from} 降到了 ${v.to}。`,
    ],
    cost: [
      'In Figure 2, commitIndex only rises. A lower one is safe while nothing is applied twice, but other code cannot rely on it, and applying may wait for the next message.',
      'Figure 2 中 commitIndex 只增不减。只要不重复应用条目，减小就是安全的，但其他代码不能再依赖它，应用也可能要等到下一条消息。',
    ],
    hint: v.bySnapshot
      ? OLD_SNAPSHOT
      : [
          'Change commitIndex only to raise it. A late message, or a new leader, can have a lower one than yours.',
          'commitIndex 只能增大。迟到的消息或新 Leader 带来的值可能比你的小。',
        ],
    see: v.bySnapshot ? ['snapshotIsNew', 'stale-snapshot', 'I9'] : ['followCommit', 'stored-is-not-committed', 'I9'],
    facts: [
      { type: 'commitIndexWas', server: v.server, number: v.from },
      { type: 'nowIs', number: v.to },
    ],
  }),
  /** A server that is not the leader commits an entry that no leader could commit yet. */
  commitUnverified: (v: N<'index' | 'term'>) => ({
    text: [
      `S${v.server} is not the leader and committed entry ${v.index} of term ${v.term}, which no leader has committed.`,
      `S${v.server} 不是 Leader，却提交了条目 ${v.index}（任期 ${v.term}），而没有任何 Leader 提交过它。`,
    ],
    consequence: CONSEQUENCES.divergence,
    hint: FOLLOW_COMMIT,
    see: ['followCommit', 'stored-is-not-committed', 'I32'],
  }),
  /** Two servers commit different entries at one index. */
  committedDiffer: (v: N<'other' | 'index' | 'term' | 'wanted'> & S<'role'>) => ({
    text: [
      `S${v.server} committed an entry of term ${v.term} at index ${v.index}, where S${v.other} had committed a different one, of term ${v.wanted}.`,
      `S${v.server} 在索引 ${v.index} 处提交了任期 ${v.term} 的条目，而 S${v.other} 已在同一位置提交了另一个条目（任期 ${v.wanted}）。`,
    ],
    hint: v.role === 'leader' ? LEADER_COMMIT : FOLLOW_COMMIT,
    see: [v.role === 'leader' ? 'commitMajority' : 'followCommit', 'one-log-one-order', 'I5'],
    facts: [
      { type: 'committedAt', server: v.other, index: v.index, term: v.wanted },
      { type: 'committedOther', server: v.server, term: v.term },
    ],
  }),
  /** A leader commits an entry that no majority stores. */
  commitMinority: (v: Minority) => ({
    text: [
      `S${v.server} raised commitIndex to ${v.commitIndex}, but entry ${v.index} is stored only on ${names(v.holders, ', ')}. A majority of ${v.servers} servers is ${v.needed}.${acknowledgements(v)[0]}`,
      `S${v.server} 把 commitIndex 推进到了 ${v.commitIndex}，但只有 ${names(v.holders, '、')} 保存了条目 ${v.index}。${v.servers} 个节点的多数派是 ${v.needed} 个。${acknowledgements(v)[1]}`,
    ],
    consequence: CONSEQUENCES.lostEntry,
    hint: minorityHint(v),
    see: ['commitMajority', 'next-and-match', 'I6'],
    facts: onMinority(v),
  }),
  /** A leader commits an entry that no majority has persisted. */
  commitUnsaved: (v: Holders) => ({
    text: [
      `S${v.server} committed entry ${v.index}, which is persisted only on ${names(v.holders, ', ')}. A majority of ${v.servers} servers is ${v.needed}.`,
      `S${v.server} 提交了条目 ${v.index}，但只有 ${names(v.holders, '、')} 持久化了它。${v.servers} 个节点的多数派是 ${v.needed} 个。`,
    ],
    consequence: CONSEQUENCES.lostEntry,
    hint: [
      'The leader must persist an entry before it counts its own copy, and a follower before it acknowledges it.',
      'Leader 要先持久化条目，才能把自己计入多数派；Follower 要先持久化，才能确认。',
    ],
    see: ['persistLog', 'ack-before-fsync', 'I8'],
    facts: onMinority(v),
  }),
  /** A leader commits an entry of an earlier term before a majority stores one of its own term. */
  commitOldTerm: (v: N<'index' | 'term' | 'currentTerm'>) => ({
    text: [
      `S${v.server}, the leader of term ${v.currentTerm}, committed entry ${v.index} of the earlier term ${v.term} before a majority stored any entry of its own term. As Figure 8 shows, a later leader can overwrite such an entry.`,
      `任期 ${v.currentTerm} 的 Leader S${v.server} 还没有把本任期的任何条目复制到多数派，就提交了旧任期 ${v.term} 的条目 ${v.index}。如 Figure 8 所示，这样的条目仍可能被之后的 Leader 覆盖。`,
    ],
    hint: [
      'Advance commitIndex only to an entry of your current term that a majority stores. That commits the entries before it too.',
      '只把 commitIndex 推进到已复制到多数派的、当前任期的条目，它之前的条目会随之提交。',
    ],
    see: ['commitOwnTerm', 'figure-8', 'I7'],
    facts: [
      { type: 'leadsTerm', server: v.server, term: v.currentTerm },
      { type: 'committedOlder', index: v.index, term: v.term },
    ],
  }),
  /** A committed entry is no longer stored on a majority. */
  committedLost: (v: N<'index' | 'term'> & { holders: number[]; byPersist: boolean }) => ({
    text: [
      `S${v.server} no longer stores the committed entry ${v.index} of term ${v.term}. It remains only on ${names(v.holders, ', ')}, which is not a majority.`,
      `S${v.server} 丢失了已提交的条目 ${v.index}（任期 ${v.term}）。现在只有 ${names(v.holders, '、')} 还保存着它，不足多数派。`,
    ],
    hint: !v.byPersist
      ? LEADER_COMMIT
      : [
          'Each ctx.persist replaces all that was saved. Always pass the whole log, together with its snapshot.',
          '每次 ctx.persist 都会整体替换之前保存的内容。务必传入完整的日志及其快照。',
        ],
    see: v.byPersist ? ['persistLog', 'replay-after-crash', 'I6'] : ['commitMajority', 'stored-is-not-committed', 'I6'],
  }),
  /** `ctx.apply` skips or repeats an index. No-ops count too. */
  applyOrder: (v: N<'index' | 'lastApplied' | 'snapshot'> & { skipsNoOps: boolean }) => ({
    text: [
      `S${v.server} applied entry ${v.index}, but the next entry for its state machine is ${v.lastApplied + 1}.`,
      `S${v.server} 应用了条目 ${v.index}，但状态机需要的下一个条目是 ${v.lastApplied + 1}。`,
    ],
    consequence: v.skipsNoOps
      ? [
          'It skipped only no-op entries. They change no state, but the interface needs them too: call ctx.apply with the command null.',
          '它跳过的只是 no-op。no-op 不改变状态，但接口要求同样对它调用 ctx.apply，command 为 null。',
        ]
      : v.index <= v.lastApplied
        ? v.index === 0
          ? ['Indexes start at 1.', '索引从 1 开始。']
          : ['Its state machine already includes that entry.', '状态机已经包含这个条目。']
        : ['Its state machine misses the entries in between.', '状态机漏掉了中间的条目。'],
    hint: [
      'Apply every entry once and in order, no-ops too. lastApplied is 0 after a restart, and the index of the snapshot after ctx.restore.',
      '每个条目（包括 no-op）都要按顺序应用，且只应用一次。重启后 lastApplied 为 0；调用 ctx.restore 后为快照的索引。',
    ],
    see: ['apply', 'replay-after-crash', 'I30'],
    facts: [
      { type: 'givenUpTo', server: v.server, index: v.lastApplied },
      { type: 'givenNext', index: v.index },
    ],
  }),
  /** `ctx.apply` gets an index above `commitIndex`. */
  applyUncommitted: (v: N<'index' | 'commitIndex'>) => ({
    text: [
      `S${v.server} applied entry ${v.index}, but its commitIndex is ${v.commitIndex}.`,
      `S${v.server} 应用了条目 ${v.index}，但它的 commitIndex 只有 ${v.commitIndex}。`,
    ],
    consequence: CONSEQUENCES.divergence,
    hint: [
      'Apply entries only while lastApplied is below commitIndex.',
      '只在 lastApplied 小于 commitIndex 时应用条目。',
    ],
    see: ['apply', 'stored-is-not-committed', 'I11'],
  }),
  /** `ctx.apply` gets something other than the command of that entry. */
  applyOther: (v: N<'index'> & S<'command' | 'wanted'>) => ({
    text: [
      `S${v.server} applied ${v.command} at index ${v.index}, but the command of its entry ${v.index} is ${v.wanted}.`,
      `S${v.server} 在索引 ${v.index} 处应用了 ${v.command}，但条目 ${v.index} 的命令是 ${v.wanted}。`,
    ],
    hint: [`Pass the entry's command to ctx.apply. ${OFFSET[0]}`, `传给 ctx.apply 的应是条目的 command。${OFFSET[1]}`],
    see: ['apply', 'one-log-one-order', 'I5'],
  }),
} satisfies Wordings;

function acknowledgements({ acknowledged }: Minority): Pair {
  if (!acknowledged?.length) return ['', ''];
  const en = acknowledged.map(({ server, index }) => `S${server} ${index > 0 ? `up to index ${index}` : 'nothing'}`);
  const zh = acknowledged.map(
    ({ server, index }) => `S${server} ${index > 0 ? `确认到索引 ${index}` : '未确认任何条目'}`,
  );
  return [` Acknowledged in this term: ${en.join(', ')}.`, `本任期内，${zh.join('，')}。`];
}

/** The leader's matchIndex is private, so the run cannot tell a wrong value from a wrong count. */
function minorityHint({ acknowledged, holders, index }: Minority): Pair {
  const lacking = acknowledged?.find((each) => each.index >= index && !holders.includes(each.server));
  if (lacking)
    return [
      `S${lacking.server} acknowledged entry ${index}, but does not store it. A follower stores every entry of a request before it replies with success, and keeps it.`,
      `S${lacking.server} 确认了条目 ${index}，却没有保存它。Follower 必须先保存请求中的全部条目，再返回成功响应，之后也不能丢弃。`,
    ];
  return [
    'Compare each matchIndex with what that follower has acknowledged in this term: prevLogIndex + entries.length of a request that it accepted, or 0. If one is higher, check where it is set. Otherwise check how the leader finds the highest index that a majority stores.',
    '请把每个 matchIndex 与该 Follower 在本任期确认过的索引对比，即它所接受请求的 prevLogIndex + entries.length，没有则为 0。如果有偏高的，检查给它赋值的地方；否则检查 Leader 如何求出多数派都已保存的最大索引。',
  ];
}

function onMinority({ server, index, holders, needed, servers }: Holders): [Fact, Fact] {
  return [
    { type: 'majorityNeeded', server, index, voters: servers, needed },
    { type: 'holdersOnDisk', count: holders.length, servers: holders },
  ];
}
