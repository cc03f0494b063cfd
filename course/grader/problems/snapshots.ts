// Snapshots.

import { CONSEQUENCES, type Pair } from '../symptoms/consequences.js';
import { type N, OLD_SNAPSHOT, type S, type Wordings } from './wording.js';

const SNAPSHOT_PARTS: Pair = [
  'Keep index, term and data together as onCompact or InstallSnapshot gave them. The term is that of the entry at the index: read it before you shorten the log.',
  '按 onCompact 或 InstallSnapshot 给出的内容一并保存 index、term 和 data。term 是该索引处条目的任期，要在缩短日志之前读取。',
];

const KEEP_SUFFIX: Pair = [
  'If your log has an entry at lastIncludedIndex with the term lastIncludedTerm, keep the entries after it. Otherwise discard the whole log.',
  '如果日志在 lastIncludedIndex 处的条目任期等于 lastIncludedTerm，就保留其后的条目；否则丢弃整个日志。',
];

export const SNAPSHOTS = {
  /** `onCompact` takes no snapshot of a short log. */
  compactionSkipped: (v: N<'index' | 'snapshot'>) => ({
    text: [
      `After onCompact(${v.index}, data), snapshot.index of S${v.server} is ${v.snapshot}.`,
      `调用 onCompact(${v.index}, data) 之后，S${v.server} 的 snapshot.index 是 ${v.snapshot}。`,
    ],
    cost: [
      'In §7, each server decides when to compact. The log stays longer. The tests that need a snapshot give this node a longer log.',
      '按 §7，何时压缩由各节点自行决定。代价是日志更长。需要快照的测试会改用更长的日志。',
    ],
    hint: ['Take a snapshot at every call of onCompact.', '每次调用 onCompact 都生成快照。'],
    see: ['compact', 'compaction'],
  }),
  /** A shortened log is persisted without its snapshot. */
  snapshotUnsaved: (v: N<'index' | 'saved'>) => ({
    text: [
      `S${v.server} persisted the log that follows index ${v.index} with a snapshot up to index ${v.saved}. After a restart its entries would have the wrong indexes.`,
      `S${v.server} 持久化的日志接在索引 ${v.index} 之后，一同保存的快照却只到索引 ${v.saved}。重启后条目的索引会错位。`,
    ],
    hint: [
      'Persist the snapshot and the shortened log in the same ctx.persist.',
      '在同一次 ctx.persist 中保存快照和缩短后的日志。',
    ],
    see: ['compact', 'compaction', 'I36'],
  }),
  /** `onCompact` loses or moves entries after the snapshot. */
  badCompaction: (v: N<'index' | 'snapshot'>) => ({
    text: [
      `After onCompact, S${v.server} has a snapshot up to index ${v.snapshot}, but its entry ${v.index} is not the one that it had before.`,
      `onCompact 之后，S${v.server} 的快照到索引 ${v.snapshot}，但它的条目 ${v.index} 与之前不一致。`,
    ],
    consequence: CONSEQUENCES.lostEntry,
    hint: [
      'Remove the first index - snapshot.index items of the log, counted with the old snapshot, and then replace the snapshot.',
      '先按旧快照计算，删除日志的前 index - snapshot.index 项，再替换快照。',
    ],
    see: ['compact', 'compaction', 'I19'],
  }),
  /** A snapshot covers an entry that is not committed. */
  snapshotUncommitted: (v: N<'index' | 'committed'>) => ({
    text: [
      `S${v.server} uses a snapshot up to index ${v.index}, but entries are committed only up to index ${v.committed}.`,
      `S${v.server} 使用的快照到索引 ${v.index}，但已提交的条目只到索引 ${v.committed}。`,
    ],
    consequence: CONSEQUENCES.divergence,
    hint: SNAPSHOT_PARTS,
    see: ['compact', 'compaction', 'I33'],
  }),
  /** The term of a snapshot is not that of its last entry. */
  snapshotTerm: (v: N<'index' | 'term' | 'wanted'>) => ({
    text: [
      `S${v.server} gives its snapshot up to index ${v.index} the term ${v.term}, but entry ${v.index} has term ${v.wanted}.`,
      `S${v.server} 把到索引 ${v.index} 的快照的任期记为 ${v.term}，但条目 ${v.index} 的任期是 ${v.wanted}。`,
    ],
    consequence: ['Consistency checks and votes rely on that term.', '一致性检查和投票都依赖这个任期。'],
    hint: SNAPSHOT_PARTS,
    see: ['compact', 'compaction', 'I33'],
    facts: [
      { type: 'snapshotEnds', server: v.server, index: v.index, term: v.term },
      { type: 'committedHasTerm', index: v.index, term: v.wanted },
    ],
  }),
  /** The data of a snapshot is not the state at its index. */
  snapshotData: (v: N<'index'> & S<'data' | 'wanted'>) => ({
    text: [
      `S${v.server} uses ${v.data} as the state up to index ${v.index}, but onCompact gives that state as ${v.wanted}.`,
      `S${v.server} 把 ${v.data} 当作索引 ${v.index} 处的状态，而 onCompact 给出的该状态是 ${v.wanted}。`,
    ],
    consequence: CONSEQUENCES.divergence,
    hint: SNAPSHOT_PARTS,
    see: ['compact', 'snapshot-is-the-table', 'I33'],
    facts: [
      { type: 'oneState', index: v.index },
      { type: 'snapshotState', server: v.server },
    ],
  }),
  /** A snapshot is replaced by an older one. */
  snapshotBack: (v: N<'from' | 'to'>) => ({
    text: [
      `S${v.server} replaced its snapshot up to index ${v.from} with an older one, up to index ${v.to}.`,
      `S${v.server} 用较旧的快照（到索引 ${v.to}）替换了到索引 ${v.from} 的快照。`,
    ],
    consequence: CONSEQUENCES.lostEntry,
    hint: OLD_SNAPSHOT,
    see: ['snapshotIsNew', 'stale-snapshot', 'I9'],
  }),
  /** `ctx.restore` moves the state machine back to an earlier index. */
  restoreBack: (v: N<'index' | 'lastApplied'>) => ({
    text: [
      `S${v.server} moved its state machine back from index ${v.lastApplied} to a snapshot up to index ${v.index}.`,
      `S${v.server} 的状态机已应用到索引 ${v.lastApplied}，却被回退到了索引 ${v.index} 的快照。`,
    ],
    consequence: CONSEQUENCES.rollback,
    hint: OLD_SNAPSHOT,
    see: ['snapshotIsNew', 'stale-snapshot', 'I9'],
    facts: [
      { type: 'appliedIndexWas', server: v.server, number: v.lastApplied },
      { type: 'nowIs', number: v.index },
    ],
  }),
  /** An entry after the snapshot is applied before the snapshot is passed to `ctx.restore`. */
  notRestoredFirst: (v: N<'index' | 'lastApplied' | 'snapshot'>) => ({
    text: [
      `S${v.server} applied entry ${v.index} to a state machine at index ${v.lastApplied}. It has not restored its snapshot up to index ${v.snapshot}.`,
      `S${v.server} 应用了条目 ${v.index}，但状态机还停在索引 ${v.lastApplied}，没有从到索引 ${v.snapshot} 的快照恢复。`,
    ],
    consequence: CONSEQUENCES.divergence,
    hint: [
      'Call ctx.restore(snapshot.index, snapshot.data) when you install a snapshot, and when you restart with one.',
      '安装快照时，以及带着快照重启时，都要调用 ctx.restore(snapshot.index, snapshot.data)。',
    ],
    see: ['restore', 'install-snapshot', 'I30'],
    facts: [
      { type: 'givenUpTo', server: v.server, index: v.lastApplied },
      { type: 'givenNext', index: v.index },
    ],
  }),
  /** Installing a snapshot that matches the log removes later entries. */
  suffixDiscarded: (v: N<'index' | 'snapshot'>) => ({
    text: [
      `S${v.server} lost entry ${v.index} when it installed a snapshot up to index ${v.snapshot}, although its log matches that snapshot.`,
      `S${v.server} 安装到索引 ${v.snapshot} 的快照时丢掉了条目 ${v.index}，但它的日志与该快照是匹配的。`,
    ],
    consequence: CONSEQUENCES.lostEntry,
    hint: KEEP_SUFFIX,
    see: ['installSnapshot', 'stale-snapshot', 'I19'],
  }),
  /** Installing a snapshot that does not match the log keeps later entries. */
  conflictKept: (v: N<'index' | 'term' | 'kept'>) => ({
    text: [
      `S${v.server} kept entries after a snapshot that ends with entry ${v.index} of term ${v.term}, although its log did not have that entry.`,
      `快照的最后一个条目是 ${v.index}（任期 ${v.term}），S${v.server} 的日志中并没有这个条目，却在快照之后保留了日志。`,
    ],
    consequence: CONSEQUENCES.divergence,
    hint: KEEP_SUFFIX,
    see: ['installSnapshot', 'install-snapshot', 'I3'],
  }),
} satisfies Wordings;
