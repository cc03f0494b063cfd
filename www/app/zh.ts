import type { en } from './en.js';

/** 页面上的中文，按 `data-t` 和 `data-t-label` 的名称。 */
export const zh: typeof en = {
  title: 'Raft 演示台',
  skip: '跳到正文',
  lesson: '看讲解',
  experiment: '集群或实验',
  otherRun: '其他运行',
  recent: '最近的运行…',
  recentMissing: '无法加载最近的运行，请刷新页面重试。',
  three: '3 节点集群',
  five: '5 节点集群',
  seven: '7 节点集群',
  nine: '9 节点集群',
  missing: '无法加载这个实验。请另选一个，或刷新页面。',
  unknown: '这个地址不对应任何页面或运行，当前运行保持不变。',
};
