import type { LogEntryView, OperationView } from '../../analysis/index.js';

const names = (ids: readonly number[], separator: string): string => ids.map((id) => `S${id}`).join(separator);
const number = (count: number): string => count.toLocaleString('en');

/** One or two commands by their texts, and other entries by their indexes. */
function entryNames(entries: LogEntryView[], words: { and: string; one: string; several: string }): string {
  if (entries.length <= 2 && entries.every(({ kind }) => kind === 'command'))
    return entries.map(({ text }) => text).join(` ${words.and} `);
  const first = entries[0]?.index;
  const last = entries.at(-1)?.index;
  return first === last ? `${words.one} ${first}` : `${words.several} ${first}–${last}`;
}

const en = {
  list: (items: string[]): string => items.join('; '),
  write: ({ key, value, outcome }: OperationView): string =>
    `Write ${key} = ${value} ${{ ok: 'committed', fail: 'failed', unknown: 'has an unknown outcome', pending: 'is still waiting' }[outcome ?? 'pending']}`,
  read({ key, value, outcome }: OperationView, isStale: boolean): string {
    if (outcome !== 'ok') return `Read of ${key} ${outcome ? 'failed' : 'is still waiting'}`;
    return `${isStale ? 'Stale read' : 'Read'} of ${key} returned ${value ?? 'no value'}`;
  },
  ownWrite({ client, value }: OperationView, read: OperationView, isMissed: boolean): string {
    const got = read.value ?? 'no value';
    if (isMissed) return `Client ${client} missed its own write: it wrote ${value} and read ${got}`;
    const result = read.outcome === 'ok' ? `returned ${got}` : read.outcome ? 'failed' : 'is waiting';
    return `Client ${client} wrote ${value}, and its read ${result}`;
  },
  completed: (count: number): string => `${number(count)} requests completed`,
  leaders: (ids: number[], term: number): string =>
    `${names(ids, ' and ')} ${ids.length > 1 ? 'both lead' : 'leads'} term ${term}`,
  noLeader: (term: number): string => `No leader (term ${term})`,
  running: (count: number, all: number): string => `${count} of ${all} running`,
  /** `ids` is `null` if all running servers agree. */
  state: (key: string, value: string | null, ids: number[] | null): string =>
    `${value === null ? `no ${key}` : `${key} = ${value}`} on ${ids ? names(ids, ', ') : 'every running server'}`,
  copies: (command: string, count: number, all: number): string => `${command} is in ${count} of ${all} logs`,
  overwritten: (server: number, entries: LogEntryView[], wereCommitted: boolean): string =>
    `S${server} has ${wereCommitted ? 'lost the committed' : 'dropped the uncommitted'} ${entryNames(entries, { and: 'and', one: 'entry', several: 'entries' })}`,
  entries: (server: number, count: number): string => `${number(count)} entries in the log of S${server}`,
  unsynced: (server: number, count: number): string => `${number(count)} entries wait in the memory of S${server}`,
  uncommitted: (server: number, count: number): string => `${number(count)} uncommitted entries on S${server}`,
  voters: (server: number, count: number): string => `S${server} counts ${count} voters`,
  latency: (ms: number): string => `The latest took ${number(ms)}\u00a0ms`,
  roundTrips: (server: number, count: number, isRepaired: boolean): string =>
    `S${server} is ${isRepaired ? '' : 'still not '}repaired after ${count} round trips`,
};

export type ComparisonWords = typeof en;

const zh: ComparisonWords = {
  list: (items) => items.join('；'),
  write: ({ key, value, outcome }) =>
    `写入 ${key} = ${value} ${{ ok: '已提交', fail: '失败', unknown: '结果未知', pending: '仍在等待' }[outcome ?? 'pending']}`,
  read({ key, value, outcome }, isStale) {
    if (outcome !== 'ok') return `读取 ${key} ${outcome ? '失败' : '仍在等待'}`;
    return `${isStale ? '过期读：' : ''}${value === null ? `读不到 ${key}` : `读到 ${key} = ${value}`}`;
  },
  ownWrite({ client, value }, read, isMissed) {
    const got = read.value === null ? '没有读到值' : `读到 ${read.value}`;
    if (isMissed) return `客户端 ${client} 没读到自己的写入：写入 ${value}，却${got}`;
    const result = read.outcome === 'ok' ? got : read.outcome ? '读取失败' : '读请求在等待';
    return `客户端 ${client} 写入 ${value} 后，${result}`;
  },
  completed: (count) => `完成 ${number(count)} 个请求`,
  leaders: (ids, term) => `${names(ids, ' 和 ')} ${ids.length > 1 ? '都是' : '是'}任期 ${term} 的 Leader`,
  noLeader: (term) => `没有 Leader（任期 ${term}）`,
  running: (count, all) => `${all} 个节点中有 ${count} 个在运行`,
  state: (key, value, ids) =>
    `${ids ? `${names(ids, '、')} 上` : '所有存活节点上'}${value === null ? `没有 ${key}` : ` ${key} = ${value}`}`,
  copies: (command, count, all) => `${all} 份日志中有 ${count} 份包含 ${command}`,
  overwritten: (server, entries, wereCommitted) =>
    `S${server} ${wereCommitted ? '丢失了已提交的' : '丢弃了未提交的'}${entryNames(entries, { and: '和', one: '条目', several: '条目' }).replace(/^\w/, ' $&')}`,
  entries: (server, count) => `S${server} 的日志有 ${number(count)} 个条目`,
  unsynced: (server, count) => `S${server} 的内存里积压了 ${number(count)} 个条目`,
  uncommitted: (server, count) => `S${server} 有 ${number(count)} 个未提交条目`,
  voters: (server, count) => `S${server} 的配置里有 ${count} 个投票成员`,
  latency: (ms) => `最近一个耗时 ${number(ms)}\u00a0ms`,
  roundTrips: (server, count, isRepaired) => `${count} 次往返后，S${server} ${isRepaired ? '已修复' : '仍未修复'}`,
};

export const WORDS = { en, zh };
