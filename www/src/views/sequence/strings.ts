import type { CoreStrings } from '../../i18n/index.js';
import { languageIn } from '../../util/language.js';

const en = {
  title: 'Sequence diagram',
  /** A letter alone would look like the name of a server. */
  client: (name: string): string => (name.length === 1 ? `Client ${name}` : name),
  list: (all: string[]): string => all.join(', '),
  about: (who: string, what: string): string => `${who}: ${what}`,
  term: (term: number): string => `term ${term}`,
  timeout: 'election timeout',
  crashes: 'crashes',
  restarts: 'restarts',
  resumes: 'resumes',
  truncates: (first: number, last: number): string =>
    first === last ? `deletes entry ${first}` : `deletes entries ${first}–${last}`,
  snapshot: (index: number): string => `snapshot up to index ${index}`,
  partition: (groups: string): string => `Partition: ${groups}`,
  cut: (links: string): string => `Cut links: ${links}`,
  healed: 'The network is healed',
  noReply: 'no reply',
  notLeader: 'not the leader',
  unset: (key: string): string => `${key} is not set`,
  redirect: (server: string): string => `not the leader, try ${server}`,
  bytes: (count: number): string => `${count} bytes`,
  more: (count: number): string => `… ${count} more`,
  fate: { lost: 'lost', inFlight: 'in flight', delayed: 'delayed', late: 'sent earlier' },
  copy: 'duplicated by the network',
  times: (count: number): string => `${count} times`,
  earlier: (rows: number): string => `… ${rows} earlier ${rows === 1 ? 'row is' : 'rows are'} left out`,
  later: (rows: number): string => `… ${rows} more ${rows === 1 ? 'row follows' : 'rows follow'}`,
};

const zh: typeof en = {
  title: '时序图',
  client: (name) => (name.length === 1 ? `客户端 ${name}` : name),
  list: (all) => all.join('，'),
  about: (who, what) => `${who}：${what}`,
  term: (term) => `任期 ${term}`,
  timeout: '选举超时',
  crashes: '宕机',
  restarts: '重启',
  resumes: '恢复运行',
  truncates: (first, last) => `截断条目 ${first === last ? first : `${first}–${last}`}`,
  snapshot: (index) => `快照至索引 ${index}`,
  partition: (groups) => `网络分区：${groups}`,
  cut: (links) => `链路中断：${links}`,
  healed: '网络恢复',
  noReply: '未收到响应',
  notLeader: '不是 Leader',
  unset: (key) => `${key} 不存在`,
  redirect: (server) => `不是 Leader，请改发 ${server}`,
  bytes: (count) => `${count} 字节`,
  more: (count) => `… 另有 ${count} 条`,
  fate: { lost: '丢失', inFlight: '传输中', delayed: '被延迟', late: '此前发出' },
  copy: '网络产生的重复消息',
  times: (count) => `共 ${count} 次`,
  earlier: (rows) => `… 省略了前面 ${rows} 行`,
  later: (rows) => `… 后面还有 ${rows} 行`,
};

export const wordsOf = (t: CoreStrings): typeof en => ({ en, zh })[languageIn(t.tag)];
