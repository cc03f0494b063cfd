import type { RuleId } from '../../../analysis/algorithm/rules.js';
import type { Applied } from '../../../analysis/algorithm/types.js';

/** What a server does when the check of a rule fails. */
const DECISIONS = {
  voteTerm: 'deniesVote',
  voteOnce: 'deniesVote',
  voteLog: 'deniesVote',
  stickiness: 'deniesVote',
  appendTerm: 'rejects',
  snapshotTerm: 'rejects',
  consistencyCheck: 'rejects',
  refuseRequest: 'rejects',
  staleTerm: 'ignores',
  ignoreMessage: 'ignores',
  snapshotIsNew: 'keepsLog',
  commitMajority: 'doesNotCommit',
  commitOwnTerm: 'doesNotCommit',
  winElection: 'givesUp',
  preVote: 'givesUp',
  checkQuorum: 'stepsDown',
  transfer: 'abortsTransfer',
  readOwnTerm: 'delaysRead',
} as const satisfies Partial<Record<RuleId, string>>;

/** What the server decided at a check. "Does not hold" would read as a violation above an `if` that is true. */
export function decisionAt({ rule, outcome }: Pick<Applied, 'rule' | 'outcome'>, words: StepWords): string | undefined {
  if (outcome === 'passed') return words.decisions.continues;
  return outcome === 'failed' ? words.decisions[DECISIONS[rule as keyof typeof DECISIONS]] : undefined;
}

const en = {
  previousRule: 'Previous rule',
  nextRule: 'Next rule',
  back: 'Back',
  over: 'Next line',
  into: 'Into',
  out: 'Out',
  rule: (line: number): string => `Line ${line}`,
  close: 'Close',
  hints: {
    previousRule: 'Go to the line of the previous rule',
    nextRule: 'Go to the line of the next rule',
    back: 'Back to the previous line',
    over: 'Next line, entering only calls that hold a rule',
    into: 'Step into the call on this line, skipping accessors and containers',
    out: 'Step out of this function',
    rule: 'Go to the line of the selected rule',
    close: 'Close, and return to the rules',
  },
  calledFrom: (callers: string): string => `Called from ${callers}`,
  values: 'Values before this line',
  others: 'Other variables',
  ruleNumber: (number: number, count: number): string => `Rule ${number} of ${count}.`,
  noLine: 'The line of this rule was not recorded.',
  decisions: {
    continues: 'The server continues',
    deniesVote: 'The server refuses the vote',
    rejects: 'The server rejects the request',
    ignores: 'The server ignores the message',
    keepsLog: 'The server does not install the snapshot',
    doesNotCommit: 'The leader does not commit the entry yet',
    givesUp: 'The server gives up this election',
    stepsDown: 'The leader steps down',
    abortsTransfer: 'The leader aborts the transfer',
    delaysRead: 'The leader delays the read',
  },
  changedBy: (line: number): string => `Changed by line ${line}`,
  changed: 'changed',
  removed: 'removed',
  more: (count: number): string => `${count} more`,
  noValues: 'No variable has a value yet.',
  end: 'The server’s step ends here.',
  cut: (lines: number): string => `This step is long: only its first ${lines} lines are shown.`,
  noHandler: 'No node gets any input in this step.',
};

const zh: typeof en = {
  previousRule: '上一条规则',
  nextRule: '下一条规则',
  back: '上一行',
  over: '下一行',
  into: '进入',
  out: '跳出',
  rule: (line) => `第 ${line} 行`,
  close: '关闭',
  hints: {
    previousRule: '跳到上一条规则对应的那一行',
    nextRule: '跳到下一条规则对应的那一行',
    back: '退回上一行',
    over: '执行到下一行，只进入包含规则的函数',
    into: '进入这一行调用的函数，跳过访问器和容器',
    out: '跳出当前函数',
    rule: '跳到所选规则对应的那一行',
    close: '关闭并返回规则列表',
  },
  calledFrom: (callers) => `调用方：${callers}`,
  values: '执行本行之前的变量',
  others: '其他变量',
  ruleNumber: (number, count) => `规则 ${number}/${count}：`,
  noLine: '未记录到这条规则对应的代码行。',
  decisions: {
    continues: '节点继续处理',
    deniesVote: '节点拒绝投票',
    rejects: '节点拒绝该请求',
    ignores: '节点忽略该消息',
    keepsLog: '节点不安装该快照',
    doesNotCommit: 'Leader 暂不提交该条目',
    givesUp: '节点放弃本轮选举',
    stepsDown: 'Leader 退位',
    abortsTransfer: 'Leader 中止移交',
    delaysRead: 'Leader 推迟处理读请求',
  },
  changedBy: (line) => `第 ${line} 行的改动`,
  changed: '已改变',
  removed: '已删除',
  more: (count) => `另有 ${count} 处`,
  noValues: '变量都还没有赋值。',
  end: '该节点的这一步到此结束。',
  cut: (lines) => `这一步执行的代码太多，只显示前 ${lines} 行。`,
  noHandler: '这一步没有节点收到输入。',
};

export type StepWords = typeof en;

export const stepWords = (tag: string): StepWords => (tag.startsWith('zh') ? zh : en);
