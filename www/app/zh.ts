import type { SiteWords } from './language.js';

/** 页面上的中文，按 `data-t` 和 `data-t-label` 的名称。 */
export const zh: SiteWords = {
  title: 'Raft 演示台',
  skip: '跳到演示区',
  experiment: '集群或实验',
  otherRun: '其他运行',
  three: '3 节点集群',
  five: '5 节点集群',
  seven: '7 节点集群',
  nine: '9 节点集群',
  missing: '无法加载这个实验。请另选一个，或刷新页面。',
  unknown: '这个地址不对应任何页面或运行，当前运行保持不变。',
};

/** 各部分实验的标题，顺序同 `PARTS`。 */
export const parts: readonly string[] = [
  '为什么要有日志和副本',
  '什么必须落盘',
  '多数派与分区',
  'Leader 选举',
  '日志复制',
  '安全性',
  '客户端、读与一致性',
  '快照',
  '成员变更',
  '其他设计，作为对照',
];
