import type { Cell, Mark, Reference } from '../panels/logs/rows.js';
import type { Strings } from './index.js';

/** 日志。 */
export const logs: Strings['logs'] = {
  title: '日志',
  label: '所有服务器的日志，按索引对齐',
  noop: '空操作',
  configuration: '配置',
  joint: '联合',
  snapshot: '快照',
  conflict: { differs: '冲突', extra: '多余' },
  conflictFrom: (index: number, reference: Reference): string => `从索引 ${index} 起与${nameOf(reference)} 的日志不同`,
  mark: {
    commit: 'commitIndex：已知提交到此',
    applied: 'lastApplied：已应用到此',
    durable: '磁盘上的最后一条（已 fsync）',
    match: '领导者记录的 matchIndex',
    next: '领导者记录的 nextIndex',
  },
  legend: '实线：此处已提交 · 虚线：尚不知已提交 · 点线：尚未落盘 ·',
  legendConflict: ({ id }: Reference): string => `斜纹：不在 S${id} 的日志中`,
  hint: '指向一个条目，或用方向键逐个查看。',
  place: (server: number, first: number, last: number): string =>
    `S${server}，索引 ${first === last ? first : `${first} 至 ${last}`}：`,
  cell: (cell: Cell, reference: Reference): string => {
    const marks = cell.marks.map((mark) => MARKS[mark](reference.id));
    return [...facts(cell, reference), ...marks].join('，');
  },
  whyNot: '为什么还没有提交？',
  jumps: '跳到日志的某一处',
  index: '索引',
  go: '跳转',
  toCommit: '提交处',
  toEnd: '末尾',
  toConflict: (servers: number): string => (servers === 0 ? '没有冲突' : '首个冲突'),
  comparedWith: (reference: Reference): string =>
    leads(reference) ? `对照领导者 S${reference.id}` : `对照日志最新的 S${reference.id}`,
  comparison: (reference: Reference): string =>
    leads(reference)
      ? `各日志与 S${reference.id} 的日志对照：跟随者会放弃与领导者日志不同的条目（§5.3）。`
      : `目前没有领导者。在可能当选的服务器中，S${reference.id} 的日志最新：最后一条的任期最高，其次是最长（§5.4.1）。其他日志与它对照。`,
  noIndex: (first: number, last: number): string => `日志的索引从 ${first} 到 ${last}。`,
};

const leads = ({ look }: Reference): boolean => look === 'leader';
const nameOf = (reference: Reference): string => `${leads(reference) ? '领导者' : '服务器'} S${reference.id}`;

function facts(cell: Cell, reference: Reference): string[] {
  switch (cell.kind) {
    case 'empty':
      return ['没有条目'];
    case 'snapshot':
      return [`已压缩进快照，直到索引 ${cell.lastIncludedIndex}，任期 ${cell.lastIncludedTerm}`];
    case 'entry': {
      const { entry, committed, applied, durable, conflict } = cell;
      return [
        `任期 ${entry.term}`,
        entry.kind === 'noop' ? logs.noop : entry.text,
        committed ? '已提交' : '尚不知已提交',
        applied ? '已应用' : '未应用',
        durable ? '已落盘' : '尚未落盘',
        ...(conflict?.kind === 'differs' ? [`冲突：${nameOf(reference)} 此处的任期是 ${conflict.term}`] : []),
        ...(conflict?.kind === 'extra' ? [`多余：${nameOf(reference)} 的日志到 ${conflict.lastIndex} 为止`] : []),
      ];
    }
  }
}

const MARKS: Record<Mark, (leader: number) => string> = {
  commit: () => '它的 commitIndex',
  applied: () => '它的 lastApplied',
  durable: () => '它磁盘上的最后一条',
  match: (leader) => `领导者 S${leader} 记录的 matchIndex`,
  next: (leader) => `领导者 S${leader} 记录的 nextIndex`,
};
