import type { ContrastEventView, ContrastFact } from '../../generated/workshop-glue.js';
import { shownValue } from '../../util/shown-value.js';
import type { ContrastWords } from '../en/contrast.js';

export const contrast: ContrastWords = {
  notRaft: '不是 Raft',
  about: {
    writeAll: '主节点固定不变，所有节点都写入后才响应客户端。',
    asyncPrimary: '主节点先响应客户端，再异步复制到备节点。',
    quorum: '没有 Leader，任何节点都可以协调读写。',
  },
  role: { primary: '主节点', backup: '备节点', replica: '副本', crashed: '已宕机', paused: '已暂停' },
  epoch: (epoch) => `纪元 ${epoch}`,
  staleReads: '过期读',
  conflicts: '写冲突',
  quorums: '读写 quorum 的大小',
  quorum: { n: 'N（副本数）', r: 'R（读 quorum）', w: 'W（写 quorum）' },
  writeBack: '读请求返回前先回写',
  writeBackHint: '读请求先把结果写入 W 个副本，再返回给客户端。',
  overlap: (n, r, w) =>
    r + w > n
      ? `R + W = ${r + w} > N = ${n}：读写集合必有交集，一定能读到最近一次已确认的写入。`
      : `R + W = ${r + w} ≤ N = ${n}：读写集合可能没有交集，可能读到旧值。`,
  servers: '节点',
  crash: '宕机',
  restart: '重启',
  pause: '暂停节点',
  resume: '恢复运行',
  promote: '提升为主',
  replicate: '立即复制',
  links: '链路',
  link: (a, b, isCut) => `${isCut ? '恢复' : '断开'}链路 S${a}–S${b}`,
  request: '客户端请求',
  client: '客户端',
  key: '键',
  value: '值',
  sendTo: '发往',
  anyServer: '任意',
  expected: '期望值',
  expectedHint: 'CAS：仅当键的当前值等于期望值时才写入。留空则为普通写入。',
  write: '写入',
  append: '追加',
  delete: '删除',
  read: '读取',
  traffic: '自动读写',
  trafficHint: '增加五个持续读写的客户端，并重新运行。',
  noEvents: '暂无事件。',
  event: ({ fact, server, sentence }) => (fact ? describe(fact, server) : sentence),
};

const REFUSED: Record<Extract<ContrastFact, { type: 'refused' }>['why'], string> = {
  backup: '备节点不处理客户端请求',
  notPrimary: '只有主节点 S1 接受写入',
  nobody: '没有可用的节点',
  crashed: '节点已宕机',
  paused: '节点已暂停',
};

function describe(fact: ContrastFact, server: ContrastEventView['server']): string {
  const who = server === null ? '' : `S${server} `;
  switch (fact.type) {
    case 'keeps':
      return fact.value === null ? `${who}删除 ${fact.key}` : `${who}写入 ${fact.key} = ${shownValue(fact.value)}`;
    case 'conflict':
      return `${who}发现 ${fact.key} 有两个并发版本：后写者胜出，另一次写入丢失`;
    case 'mirrored':
      return `${who}同步了 S${fact.primary} 的全部数据（epoch ${fact.epoch}）`;
    case 'tookOver':
      return `${who}成为 epoch ${fact.epoch} 的主节点`;
    case 'steppedDown':
      return `${who}发现 S${fact.primary} 已是 epoch ${fact.epoch} 的主节点，于是退位${fact.lost === 0 ? '' : `，${fact.lost} 个键的值被覆盖`}`;
    case 'staleRead':
      return '过期读：读请求发出之前，已有较新的写入完成';
    case 'refused':
      return `${server === null ? '请求被拒绝' : `${who}拒绝请求`}：${REFUSED[fact.why]}`;
    case 'crashed':
      return `${who}宕机`;
    case 'restarted':
      return `${who}重启，从磁盘恢复数据`;
  }
}
