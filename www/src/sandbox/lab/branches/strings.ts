// The strings of the Branches panel.

import { languageIn } from '../../../util/language.js';

const en = {
  treeLabel:
    'Branches of this run. Up and Down move, Left goes to the parent, Enter switches to a branch, F2 renames it, and Delete deletes it.',
  shown: 'current',
  steps: (from: number, to: number): string => `${from}–${to}`,
  stepsHint: (from: number, to: number): string => `Forks at step ${from} and ends at step ${to}`,
  only: 'This run has one branch. To create another, press Fork (F), or go back in time and act differently. You can then compare the two here.',
  rename: 'Rename',
  renameHint: 'Rename the current branch (F2)',
  nameOf: (name: string): string => `Name of ${name}`,
  remove: 'Delete',
  removeHint: 'Delete the current branch and its descendants (Delete). You can undo this.',
  keepFirst: 'The first branch cannot be deleted',
  removed: (name: string, others: number): string =>
    others === 0 ? `Deleted ${name}.` : `Deleted ${name} and ${others} ${others === 1 ? 'descendant' : 'descendants'}.`,
  compareWith: 'Compare with',
  compareNone: 'None',
  sameSteps: (steps: number, at: string): string => `The branches are identical for ${steps} steps, until ${at}.`,
  sameSoFar: (steps: number, at: string): string =>
    `No difference: the branches are identical for ${steps} steps, until one of them ends at ${at}.`,
  eventsLabel: (a: string, b: string): string => `Events of ${a} and ${b} around the first difference`,
  firstDifference: 'first difference',
  alike: { same: 'identical', moved: 'same event at a different time', differs: 'different' },
  nothingHere: 'no event',
  goThere: (name: string, step: number): string => `Go to step ${step} of ${name}`,
  serversAt: 'Servers',
  atDifference: 'After the first difference',
  atEnds: 'At the end',
  serversLabel: (a: string, b: string): string => `Servers on ${a} and on ${b}`,
  serverFacts: (term: number, last: number, lastTerm: number, commit: number): string =>
    `term ${term} · log ${last === 0 ? 'empty' : `${last} (T${lastTerm})`} · commit ${commit}`,
};

const zh: typeof en = {
  treeLabel: '本次运行的分支。上下键移动，左键跳到父分支，Enter 切换，F2 重命名，Delete 删除。',
  shown: '当前',
  steps: (from: number, to: number): string => `${from}–${to} 步`,
  stepsHint: (from, to) => `从第 ${from} 步分叉，到第 ${to} 步结束`,
  only: '目前只有一个分支。点击“分叉”（F），或回到之前的时刻执行其他操作，即可创建新分支并在这里对比。',
  rename: '重命名',
  renameHint: '重命名当前分支（F2）',
  nameOf: (name) => `${name} 的名称`,
  remove: '删除',
  removeHint: '删除当前分支及其子分支（Delete），可以撤销',
  keepFirst: '第一个分支不能删除',
  removed: (name, others) => (others === 0 ? `已删除 ${name}。` : `已删除 ${name} 及其 ${others} 个子分支。`),
  compareWith: '对比分支',
  compareNone: '不对比',
  sameSteps: (steps, at) => `两个分支的前 ${steps} 步（截至 ${at}）完全相同。`,
  sameSoFar: (steps, at) => `没有差异：前 ${steps} 步完全相同，其中一个分支在 ${at} 结束。`,
  eventsLabel: (a, b) => `${a} 与 ${b} 在首个差异附近的事件`,
  firstDifference: '首个差异',
  alike: { same: '两边相同', moved: '时间不同', differs: '不同' },
  nothingHere: '无',
  goThere: (name: string, step: number): string => `跳到 ${name} 的第 ${step} 步`,
  serversAt: '节点',
  atDifference: '首个差异之后',
  atEnds: '分支末尾',
  serversLabel: (a: string, b: string): string => `${a} 与 ${b} 的节点`,
  serverFacts: (term: number, last: number, lastTerm: number, commit: number): string =>
    `任期 ${term} · 日志 ${last === 0 ? '空' : `${last}（T${lastTerm}）`} · 提交 ${commit}`,
};

export const stringsOf = ({ tag }: { tag: string }): typeof en => ({ en, zh })[languageIn(tag)];
