import type { Condition } from '../../engine.js';
import { shownValue } from '../../util/shown-value.js';
import { lab } from './features/lab.js';

/** The condition of an assertion or a breakpoint, in Chinese. */
export function chineseCondition(condition: Condition): string {
  return (CONDITIONS[condition.type] as (condition: Condition) => string)(condition);
}

type Conditions = { [K in Condition['type']]: (condition: Extract<Condition, { type: K }>) => string };

const ROLES = { follower: 'Follower', preCandidate: 'Pre-candidate', candidate: 'Candidate', leader: 'Leader' };
const STATUSES = { up: '正在运行', crashed: '已宕机', paused: '已暂停' };
const OUTCOMES = { pending: '等待中', ok: '成功', fail: '失败', unknown: '结果未知' };

const CONDITIONS: Conditions = {
  leader: ({ server, term }) => `${who(server)}是${ofTerm(term)} Leader`,
  role: ({ server, role }) => `S${server} 是 ${ROLES[role]}`,
  term: ({ server, term }) => `S${server} 处于任期 ${term}`,
  committed: ({ server, index, term }) =>
    `${server === undefined ? '多数派' : `S${server} `}知道条目 ${index}${term === undefined ? '' : `（任期 ${term}）`}已提交`,
  log: ({ server, terms }) => `S${server} 的日志各条目的任期为 [${terms.join(', ')}]`,
  state: ({ server, key, value }) =>
    value === undefined ? `S${server} 没有 ${key}` : `S${server} 有 ${key} = ${shownValue(value)}`,
  config: ({ server, voters, outgoing = [], learners }) =>
    `S${server} 的配置：投票成员 ${ids(voters)}${outgoing.length > 0 ? `，与 ${ids(outgoing)} 联合` : ''}${learners === undefined ? '' : `，Learner ${ids(learners)}`}`,
  snapshot: ({ server, index }) => `S${server} 有到 ${index} 为止的快照`,
  read: ({ client, value }) =>
    value === undefined ? `客户端 ${client} 读到的键未设置` : `客户端 ${client} 读到 ${shownValue(value)}`,
  message: ({ kind, from, to, atLeast, atMost }) => {
    const path = `从 ${who(from)}到 ${who(to)}的${kind === undefined ? '消息' : ` ${kind} `}`;
    if (atLeast === undefined && atMost === undefined) return `${path}正在传输`;
    return `${path}在途${count(atLeast, atMost)}条`;
  },
  roles: ({ role, atLeast, atMost }) => `运行中的节点里${count(atLeast, atMost)}个是 ${ROLES[role]}`,
  status: ({ server, status }) => `S${server} ${STATUSES[status]}`,
  voted: ({ server, candidate }) =>
    candidate === undefined ? `S${server} 在其任期内没有投票` : `S${server} 投票给了 S${candidate}`,
  entry: ({ server, index, term, command }) =>
    `S${server} 的日志${index === undefined ? '' : `在索引 ${index} 处`}有${term === undefined ? '' : `任期 ${term} 的`}${command === undefined ? '条目' : `条目 ${JSON.stringify(command)}`}`,
  durable: ({ server, index }) => `S${server} 的磁盘存有到 ${index} 为止的日志`,
  unsynced: ({ server, atLeast, atMost }) => `S${server} 有${count(atLeast, atMost)}次写入尚未持久化`,
  behind: ({ server, atLeast, atMost }) => `S${server} 比最长的日志少${count(atLeast, atMost)}个条目`,
  progress: ({ leader, follower, matchIndex, nextIndex }) =>
    `S${leader} 记录的 S${follower} 复制进度${matchIndex === undefined ? '' : `，matchIndex = ${matchIndex}`}${nextIndex === undefined ? '' : `，nextIndex = ${nextIndex}`}`,
  agree: ({ servers = [] }) => `${servers.length === 0 ? '所有运行中的节点' : `${ids(servers)} 的`}状态相同`,
  operation: ({ client, number, outcome }) =>
    `客户端 ${client} 的${number === undefined ? '最近一次操作' : `操作 ${number} `}：${OUTCOMES[outcome]}`,
  operations: ({ client, outcome, atLeast, atMost }) =>
    `${client === undefined ? '' : `客户端 ${client} 的`}${count(atLeast, atMost)}次操作：${OUTCOMES[outcome]}`,
  tally: ({ of, atLeast, atMost }) =>
    of === 'staleReads' ? `过期读${count(atLeast, atMost)}次` : `因冲突丢失的写${count(atLeast, atMost)}次`,
  violation: ({ invariant }) => (invariant === undefined ? '有不变式被违反' : `${invariant} 被违反`),
  lapse: ({ habit }) => (habit === undefined ? '有健康性质被违反' : `健康性质 ${habit} 被违反`),
  metric: ({ name, server, atLeast, atMost }) =>
    `指标 ${name}${server === undefined ? '' : `（S${server}）`}${atLeast === undefined ? '' : `，至少 ${atLeast}`}${atMost === undefined ? '' : `，至多 ${atMost}`}`,
  converged: () => '所有运行中的节点一致，且全部已提交',
  history: ({ level, holds = true }) => `客户端历史${holds ? '满足' : '不满足'}${lab.property[level] ?? level}`,
  not: ({ condition }) => negated(condition),
  // A step that only waits has an empty list of conditions.
  all: ({ conditions }) => (conditions.length === 0 ? '总是成立' : conditions.map(chineseCondition).join('；并且')),
  any: ({ conditions }) => conditions.map(chineseCondition).join('；或者'),
};

function negated(condition: Condition): string {
  switch (condition.type) {
    case 'violation':
      return condition.invariant === undefined ? '没有不变式被违反' : `${condition.invariant} 没有被违反`;
    case 'leader':
      if (condition.server !== undefined) return `S${condition.server} 不是${ofTerm(condition.term)} Leader`;
      return `${condition.term === undefined ? '' : `任期 ${condition.term} `}没有 Leader`;
    case 'committed':
      if (condition.server !== undefined) return `S${condition.server} 不知道条目 ${condition.index} 已提交`;
      break;
  }
  return `不成立：${chineseCondition(condition)}`;
}

const who = (server: number | undefined): string => (server === undefined ? '某个节点' : `S${server} `);
const ofTerm = (term: number | undefined): string => (term === undefined ? '' : `任期 ${term} 的`);
const ids = (servers: readonly number[]): string => servers.map((server) => `S${server}`).join(' ');

/** A range of counts. Without bounds, the engine means at least one. */
function count(least: number | undefined, most: number | undefined): string {
  if (least === undefined && most === undefined) return '至少 1 ';
  if (least === undefined) return most === 0 ? '零' : `至多 ${most} `;
  if (most === undefined) return `至少 ${least} `;
  return least === most ? `恰好 ${least} ` : ` ${least} 到 ${most} `;
}
