// The Chinese sentences for the findings about one server.

import type { RefusedVote, ServerFinding, ServerFindingOf } from '../../analysis/diagnosis/server-findings.js';
import { findingInChinese, missing, names } from './findings.js';

export function serverFindingInChinese(found: ServerFinding): string {
  const server = 'server' in found ? `S${found.server}` : '';
  const leader = 'leader' in found ? `S${found.leader}` : '';
  switch (found.kind) {
    case 'stopped':
      return {
        crashed: `${server} 已宕机，重启之前收不到任何消息。`,
        wiped: `${server} 已停止并清空磁盘，还没有重启。`,
        forced: `${server} 因强制恢复而停止，还没有重启。`,
        paused: `${server} 已暂停，恢复运行之前不处理任何消息。`,
      }[found.why];
    case 'spare':
      return `${server} 是备用节点，不是集群成员，加入集群之前不会收到日志。`;
    case 'notMember':
      return notMember(found);
    case 'learner':
      return learner(found);
    case 'outgoing':
      return `${server} 只属于联合配置中的旧投票成员，成员变更完成后就不再有投票权。`;
    case 'leads':
      return `${server} 是任期 ${found.term} 的 Leader。`;
    case 'unreachable':
      return unreachable(found);
    case 'rejectsLeader':
      return found.term > found.leaderTerm
        ? `${server} 已进入任期 ${found.term}，所以拒绝任期 ${found.leaderTerm} 的 Leader ${leader} 发来的日志。`
        : `${server} 和 ${leader} 都是任期 ${found.term} 的 Leader，所以 ${server} 忽略 ${leader} 发来的日志。`;
    case 'erased':
      return {
        wiped: `${server} 的磁盘在第 ${found.step} 步被清空。`,
        forced: `第 ${found.step} 步的强制恢复丢弃了 ${server} 的条目。`,
        torn: `第 ${found.step} 步的不完整写入丢失了 ${server} 的条目。`,
        forgotten: `${server} 的 fsync 不可靠，第 ${found.step} 步宕机时丢失了这些条目。`,
        crashed: `${server} 在第 ${found.step} 步宕机时，这些条目还没有持久化。`,
      }[found.by];
    case 'needsSnapshot':
      return `${server} 需要条目 ${found.index}，但 Leader ${leader} 已将其丢弃，所以正在向它发送快照。`;
    case 'repeatedSnapshots':
      return `${server} 已连续收到 ${found.count} 个快照，其间没有追加过任何条目。`;
    case 'takingSnapshot':
      return `${server} 正在生成快照，且没有使用写时复制，完成之前不处理任何消息。`;
    case 'writing':
      return found.durableIndex < found.lastIndex
        ? `${server} 还在把${entries(found.durableIndex + 1, found.lastIndex)} 写入磁盘，持久化之后才会确认。`
        : `${server} 还在把新任期写入磁盘，持久化之后才会响应。`;
    case 'notApplied':
      return `${server} 还没有应用已提交的${entries(found.lastApplied + 1, found.commitIndex)}。`;
    case 'probing':
      return `${server} 拒绝了 AppendEntries，Leader ${leader} 正在向前回退，寻找两份日志一致的位置。目前 ${server} 的 nextIndex 是 ${found.nextIndex}。`;
    case 'messageHeld':
    case 'messageUnderway':
      return `${found.isReply ? `${server} 发给 Leader ${leader} 的响应` : `Leader ${leader} 发给 ${server} 的消息`}${found.kind === 'messageHeld' ? '已暂扣，等待手动投递' : `还在传输中，将在 ${Math.round(found.ms)} ms 后到达`}。`;
    case 'messageLost':
      return `Leader ${leader} 与 ${server} 之间的一条消息${LOSSES[found.reason]}。`;
    case 'lossyLink':
      return `Leader ${leader} 与 ${server} 之间链路的丢包率为 ${found.permille / 10}%。`;
    case 'awaitsHeartbeat':
      return `Leader ${leader} 将在 ${Math.round(found.ms)} ms 后发送心跳，届时才能得知 ${server} 的复制进度。`;
    case 'slow':
      return {
        disk: `${server} 的磁盘每次同步最多需要 ${found.ms} ms。`,
        restore: `${server} 从快照恢复需要 ${found.ms} ms。`,
        apply: `${server} 每应用一个条目需要 ${found.ms} ms。`,
        link: `${server} 与 Leader 之间的消息延迟最高为 ${found.ms} ms。`,
      }[found.part];
    case 'clockJump':
      return `${server} 的时钟跳变了 ${found.ms} ms，导致选举超时。`;
    case 'clockRate':
      return `${server} 的时钟速率是正常值的 ${found.permille / 10}%。`;
    case 'position':
      return position(found);
    case 'upToDate':
      return `${server} 的日志已与 Leader ${leader} 一致，${found.lastIndex > 0 ? `最后一条是条目 ${found.lastIndex}` : '两者都为空'}。${found.knowsCommit ? '' : '它的 commitIndex 还落后于 Leader。'}`;
    case 'campaign':
      return campaign(found);
    case 'cannotWin':
      return `${server} 即使发起选举也无法当选。${found.missing.length > 0 ? `它得不到 ${missing(found.missing)}的投票。` : ''}${found.ahead.length > 0 ? `${names(found.ahead)} 的日志比它新。` : ''}`;
    case 'unawareVoter':
      return `${server} 不会发起选举，因为它还没有收到把它设为投票成员的条目。`;
    case 'awaitsTimeout':
      return `目前没有运行中的 Leader。${server} 将在 ${Math.round(found.ms)} ms 后选举超时。`;
    default:
      return findingInChinese(found);
  }
}

const LOSSES: Record<ServerFindingOf<'messageLost'>['reason'], string> = {
  chance: '已丢失',
  cut: '在链路切断期间丢失',
  crashed: '在接收方宕机期间丢失',
  dropped: '已被丢弃',
  full: '因积压的消息过多而丢失',
};

const entries = (first: number, last: number): string => (first === last ? `条目 ${first}` : `条目 ${first}–${last}`);

function notMember({ server, viewer, why, isUnaware }: ServerFindingOf<'notMember'>): string {
  const configuration = viewer === server ? '成员配置' : ` S${viewer} 的成员配置`;
  const cause = {
    removed: `S${server} 已从${configuration}中移除`,
    leftOut: `强制恢复把 S${server} 排除在${configuration}之外`,
    notAdded: `S${server} 不在${configuration}中`,
  }[why];
  return `${cause}${viewer === server ? '' : `，S${viewer} 不会向它发送日志`}。${isUnaware ? `按 S${server} 自己的配置，它仍是成员。` : ''}`;
}

function learner({ server, isCaughtUp, isUnaware, refusal }: ServerFindingOf<'learner'>): string {
  const refused = refusal ? `提升它的请求在第 ${refusal.step} 步被拒绝。` : '';
  const next = isCaughtUp ? '要手动提升，它才会成为投票成员。' : 'Leader 认为它还没有追上日志。';
  const unaware = isUnaware ? `按 S${server} 自己的配置，它仍是投票成员。` : '';
  return `S${server} 是 Learner，不计入多数派。${unaware}${refused}${isCaughtUp === null ? '' : next}`;
}

function unreachable({ server, leader, why, way }: ServerFindingOf<'unreachable'>): string {
  const link = {
    both: `Leader S${leader} 与 S${server} 之间`,
    toServer: `从 Leader S${leader} 到 S${server} `,
    toLeader: `从 S${server} 到 Leader S${leader} `,
  }[way];
  const fault = { cut: '已切断，', flapping: '在抖动，断开期间 ', held: '已暂扣，', lost: '丢失全部消息，' }[why];
  return `${link}的链路${fault}${way === 'toLeader' ? `S${leader} 收不到响应` : `S${server} 收不到日志`}。`;
}

function position(found: ServerFindingOf<'position'>): string {
  const { server, leader, sharedIndex, lastIndex, leaderLastIndex, matchIndex } = found;
  const holds =
    sharedIndex < leaderLastIndex
      ? `S${server} 缺少 Leader S${leader} 的${entries(sharedIndex + 1, leaderLastIndex)}。`
      : `S${server} 已有 Leader S${leader} 的全部条目。`;
  const extra =
    sharedIndex < lastIndex ? `它自己的${entries(sharedIndex + 1, lastIndex)} 不在 S${leader} 的日志中。` : '';
  if (matchIndex === null) return `${holds}${extra}S${leader} 还不知道 S${server} 有哪些条目。`;
  return `${holds}${extra}${matchIndex === sharedIndex ? '' : `S${leader} 为 S${server} 记录的 matchIndex 是 ${matchIndex}。`}`;
}

function campaign({ server, term, pre, step, refusals, votes }: ServerFindingOf<'campaign'>): string {
  const start = votes
    ? findingInChinese({ kind: 'electing', server, term, pre, ...votes })
    : `S${server} 在第 ${step} 步为任期 ${term} 发起${pre ? '预投票，但没有通过' : '选举，但没有当选'}。`;
  const refused = [...Map.groupBy(refusals, ({ reason }) => because(reason))].map(
    ([reason, same]) => `${names(same.map((one) => one.server))} 拒绝投票，因为${reason}。`,
  );
  return [start, ...refused, votes?.missing.length ? `S${server} 正在等待 ${missing(votes.missing)}。` : ''].join('');
}

function because(reason: RefusedVote['reason']): string {
  switch (reason.type) {
    case 'staleTerm':
      return `已进入任期 ${reason.currentTerm}`;
    case 'alreadyVoted':
      return `已投票给 S${reason.votedFor}`;
    case 'logBehind':
      return '自己的日志较新';
    case 'leaderAlive':
      return '认为 Leader 仍然存活';
  }
}
