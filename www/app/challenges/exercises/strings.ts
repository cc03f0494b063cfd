import { givenLogs as enAnalysis } from '../../../src/i18n/en/given-logs.js';
import type { Language } from '../../../src/i18n/index.js';
import { givenLogs as zhAnalysis } from '../../../src/i18n/zh/given-logs.js';
import { lastEntries } from '../../../src/narration/phrases/logs.js';
import type { Leadership } from '../../../src/workshop.js';

export const nameOf = (server: number): string => `S${server}`;
const names = (servers: readonly number[], separator = ', '): string => servers.map(nameOf).join(separator);
const brackets = (logs: number[][], separator = ', '): string =>
  logs.map((log) => `[${log.join(' ')}]`).join(separator);

const en = {
  analysis: enAnalysis,
  lastEntries: lastEntries.en,
  heading: (name: string): string => `Raft exercises, set ${name}`,
  assumptions:
    'Each box is a log entry and shows its term. There is no leader at the moment, and every server is up and free to vote. The membership never changes, and there are no snapshots.',
  badVersion: 'This address names no set. The version, v, must be 1 or 2.',
  badSeed: (max: number): string => `This address names no set. A set has a whole number from 0 to ${max}.`,
  firstSet: 'Open set 1',
  nextSet: 'Next set',
  print: 'Print with answers',
  score: (right: number, answered: number, all: number): string =>
    answered < all ? `${answered} of ${all} answered, ${right} right` : `${right} of ${all} right`,
  name: 'Name:',
  answers: (name: string): string => `Answers to set ${name}`,
  kinds: { reachable: 'Can this happen?', election: 'Who can win?', safe: 'Which entries are safe?' },
  logs: 'The term of each log entry',
  index: 'Index',
  yes: 'Yes',
  no: 'No',
  right: 'Right.',
  wrong: 'Not quite.',
  answer: (isYes: boolean): string => (isYes ? 'The answer is Yes.' : 'The answer is No.'),
  canArise: 'Can Raft produce these logs?',
  canWin: (server: number): string => `Can ${nameOf(server)} win the next election?`,
  isSafe: (index: number, term: number): string =>
    `Will every future leader have the entry of term ${term} at index ${index}?`,
  votes: (server: number, votes: number, majority: number): string =>
    `${nameOf(server)} can get ${votes} ${votes === 1 ? 'vote' : 'votes'} and needs ${majority} (§5.4.1).`,
  safe: (index: number, term: number, holders: number[]): string =>
    `${names(holders)} share the log up to index ${index} (term ${term}). They are a majority, so every leader needs one of their votes. No other server’s last term is higher than ${term}, so a candidate without these entries gets none.`,
  unsafe: (holders: number[], isMajority: boolean, threat: number): string =>
    `${isMajority ? `It is on a majority (${names(holders)}), but that is not enough (§5.4.2).` : `It is only on ${names(holders)}.`} ${nameOf(threat)} lacks it, can win, and would then overwrite it.`,
  newerLogs: (logs: number[][]): string => `By then, different servers must already have stored ${brackets(logs)}.`,
  oneHistory: 'One possible history:',
  leadership: ({ term, leader, voters, appended, lengths }: Leadership): string =>
    `Term ${term}: ${names(voters)} elect ${nameOf(leader)}, which appends ${appended || 'no'} ${appended === 1 ? 'entry' : 'entries'}. Log lengths afterwards: ${lengths.join(', ')}.`,
  closeHistory: 'Close the history',
};

export type Strings = typeof en;

const zh: Strings = {
  analysis: zhAnalysis,
  lastEntries: lastEntries.zh,
  heading: (name) => `Raft 练习：第 ${name} 套`,
  assumptions:
    '每个方格是一个日志条目，格中的数字是它的任期。此刻没有 Leader，所有节点都在运行，也都可以投票。不考虑成员变更和快照。',
  badVersion: '这个地址没有对应的练习。版本 v 只能是 1 或 2。',
  badSeed: (max) => `这个地址没有对应的练习。编号必须是 0 到 ${max} 之间的整数。`,
  firstSet: '打开第 1 套',
  nextSet: '下一套',
  print: '打印（附答案）',
  score: (right, answered, all) =>
    answered < all ? `已答 ${answered} / ${all}，答对 ${right} 问` : `共 ${all} 问，答对 ${right} 问`,
  name: '姓名：',
  answers: (name) => `第 ${name} 套答案`,
  kinds: { reachable: '可能出现吗？', election: '谁能当选？', safe: '哪些条目不会丢失？' },
  logs: '各日志条目的任期',
  index: '索引',
  yes: '是',
  no: '否',
  right: '答对了。',
  wrong: '不对。',
  answer: (isYes) => (isYes ? '答案：是。' : '答案：否。'),
  canArise: 'Raft 是否可能产生这组日志？',
  canWin: (server) => `${nameOf(server)} 是否可能赢得下一次选举？`,
  isSafe: (index, term) => `之后的 Leader 是否一定有索引 ${index}、任期 ${term} 的条目？`,
  votes: (server, votes, majority) => `${nameOf(server)} 最多得到 ${votes} 票，当选需要 ${majority} 票（§5.4.1）。`,
  safe: (index, term, holders) =>
    `${names(holders, '、')} 的日志到索引 ${index}（任期 ${term}）为止完全相同。它们构成多数派，谁想当选都至少需要其中一票。其余节点的最后任期都不大于 ${term}，所以缺少这些条目的 Candidate 拿不到它们的票。`,
  unsafe: (holders, isMajority, threat) =>
    `${isMajority ? `它已复制到多数派（${names(holders, '、')}），但这还不够（§5.4.2）。` : `只有 ${names(holders, '、')} 有这个条目。`}${nameOf(threat)} 没有它却可以当选，当选后就会把它覆盖。`,
  newerLogs: (logs) => `那次选举时，必定已有不同的节点分别存有 ${brackets(logs, '、')}。`,
  oneHistory: '一种可能的经过：',
  leadership: ({ term, leader, voters, appended, lengths }) =>
    `任期 ${term}：${names(voters, '、')} 选出 ${nameOf(leader)}，它${appended ? `追加了 ${appended} 个条目` : '没有追加条目'}。之后各日志的长度为 ${lengths.join('、')}。`,
  closeHistory: '收起这段历史',
};

export const STRINGS: Record<Language, Strings> = { en, zh };
