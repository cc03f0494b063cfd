import type { Reference } from '../../../scenario/presentation/log-cells.js';
import type { Strings } from '../../index.js';

/** 在日志中跳转。 */
export const logJumps: Strings['logJumps'] = {
  details: '详情',
  detailsHint: '显示 nextIndex、matchIndex、lastApplied 和已持久化的位置',
  whyNot: '为什么还没有提交？',
  jumps: '跳到日志的某一处',
  index: '索引',
  go: '跳转',
  toCommit: '提交处',
  toEnd: '末尾',
  toConflict: (servers: number): string => (servers === 0 ? '没有冲突' : '首个冲突'),
  comparedWith: (reference: Reference): string =>
    reference.look === 'leader' ? `对照 Leader S${reference.id}` : `对照日志最新的 S${reference.id}`,
  comparison: (reference: Reference): string =>
    reference.look === 'leader'
      ? `各日志与 S${reference.id} 的日志对照：Follower 会截断与 Leader 冲突的日志条目（§5.3）。`
      : `目前没有 Leader。在可能当选的节点中，S${reference.id} 的日志最新：最后一条的任期最高，其次是最长（§5.4.1）。其他日志与它对照。`,
  noIndex: (first: number, last: number): string => `日志的索引从 ${first} 到 ${last}。`,
};
