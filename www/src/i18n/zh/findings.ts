// The Chinese sentences for the findings that explain why a cluster makes no progress.

import type { Absence, Finding, Missing, UnknownCommit } from '../../analysis/diagnosis/findings.js';
import type { ExtraTimeoutCause, ExtraTimeoutReason } from '../../analysis/events/extra-timeouts.js';
import { explainLostCommit } from '../lost-commit.js';
import { amongVoters, chineseBlock } from './events.js';

/** The end of a sentence that says that a server waits longer. */
export function extraTimeoutInChinese({ reasons }: ExtraTimeoutCause): string {
  const said = reasons.map(reasonForExtraTimeout).join('；');
  return reasons.length === 1 ? `，因为${said}。` : `，原因至少是以下之一：${said}。`;
}

function reasonForExtraTimeout(reason: ExtraTimeoutReason): string {
  switch (reason.type) {
    case 'lateReplies':
      return '之前选举的投票响应迟到了';
    case 'slowDisk':
      return '磁盘太慢，持久化任期和投票耗时过长';
    case 'diskWait':
      return `等待写盘用了 ${reason.diskMs} ms`;
    case 'clockJump':
      return '投票持久化之前时钟发生了跳变，被当成了磁盘慢';
  }
}

/** Why a cluster makes no progress, in Chinese. */
export function findingInChinese(found: Finding): string {
  switch (found.kind) {
    case 'nobodyUp':
      return `没有节点在运行：${missing(found.missing)}。`;
    case 'noQuorum':
      return `${amongVoters(found.of)}凑不齐多数派：现有 ${found.have}，需要 ${found.need}，缺少 ${missing(found.missing)}。${found.isTemporary ? '抖动的链路恢复连通时，就能凑齐多数派。' : ''}`;
    case 'minorityLeader':
      return `Leader S${found.leader} ${amongVoters(found.of)}凑不齐多数派：现有 ${found.have}，需要 ${found.need}，缺少 ${missing(found.missing)}。${found.isIrreplaceable ? '其他节点也无法取代它：它不会退位，仍能收到它心跳的节点又拒绝投票。' : ''}`;
    case 'nobodyElectable':
      return '没有节点能赢得选举：有资格参选的节点都得不到多数派的投票。';
    case 'partitioned':
      return `存在网络分区：${found.sides.map(({ servers, enough }) => `${list(servers)}（${enough ? `${found.isSplit ? '按自己的成员配置构成' : ''}多数派` : '不足多数派'}）`).join('；')}。`;
    case 'oneWay':
      return `从 S${found.from} 到 S${found.to} 的链路被单向切断。`;
    case 'lossy':
      return `${found.links ? links(found.links) : '网络'}的丢包率为 ${found.permille / 10}%${found.permille === 1000 ? '，新发出的消息全部丢失' : ''}。`;
    case 'held':
      return `传输中的 ${found.count} 条消息都已暂扣，等待手动投递。`;
    case 'pausedLeader':
      return `任期 ${found.term} 的 Leader S${found.server} 已暂停，不再发送心跳，Follower 将会选举超时。`;
    case 'rivals':
      return rivals(found.leaders);
    case 'staleLeader':
      return `S${found.server} 仍自认为是任期 ${found.term} 的 Leader，但 S${found.newer} 已是任期 ${found.newerTerm} 的 Leader。`;
    case 'laterTerm':
      return `S${found.server} 已进入任期 ${found.term}。Leader S${found.leader} 从响应中得知后就会退位。`;
    case 'lostEntries':
      return `S${found.server} 丢失了已确认的日志条目，而 Leader S${found.leader} 不会重发这些条目。${found.removalLacks ? `S${found.server} 需要替换，但移除它也需要多数派，目前缺少 ${missing(found.removalLacks)}。` : `请把 S${found.server} 移出集群，再用新的 ID 添加一个空节点作为 Learner。`}`;
    case 'lostCommit':
      return explainLostCommit(`S${found.server}`).zh;
    case 'restoring':
      return `S${found.server} 正在从截至条目 ${found.index} 的快照恢复，完成之前不会确认新条目，也不会投票。${found.discarded ? `S${found.discarded.leader} 已丢弃条目 ${found.discarded.index}，所以 S${found.server} 还需要一个快照。` : ''}`;
    case 'electing':
      return `S${found.server} ${found.pre ? `正在为任期 ${found.term} 预投票` : `是任期 ${found.term} 的 Candidate`}：${amongVoters(found.of)}已得 ${found.have} 票，需要 ${found.need} 票。`;
    case 'extraTimeout':
      return `S${found.server} 的选举定时器超时后只是重新计时。它在延长等待${extraTimeoutInChinese(found.cause)}`;
    case 'leaderless':
      return `目前没有 Leader。S${found.next} 将在 ${Math.round(found.ms)} ms 后最先选举超时。`;
    case 'notCommitted':
      return `Leader S${found.leader} ${found.isOld ? '无法' : '还不能'}提交条目 ${found.index}：它${amongVoters(found.of)}只确认了 ${found.have} 份副本，需要 ${found.need} 份。正在等待 ${missing(found.missing)}。`;
    case 'olderTerm':
      return `Leader S${found.leader} 不能仅凭“已复制到多数派”就提交条目 ${found.index}：它属于旧任期 ${found.term}（§5.4.2）。任期 ${found.current} 的条目提交时，它会随之提交。`;
    case 'unknownCommit':
      return `条目 ${found.index} 已经提交，但 S${found.leader} 还不知道。${awaited(found)}`;
    case 'transferring':
      return `S${found.leader} 正把领导权移交给 S${found.target}，暂不接受命令。已确认 S${found.target} 复制到索引 ${found.match}，日志到 ${found.last}。`;
    case 'readWaits':
      return `${chineseBlock.read(found.server, found.block, found.of)}。`;
    case 'clientsWait':
      return `Leader S${found.leader} 的日志都已提交，但${found.clients.length === 1 ? `客户端 ${found.clients[0]} ` : `有 ${found.clients.length} 个客户端`}仍在等待响应。`;
    case 'idle':
      return `S${found.leader} 是任期 ${found.term} 的 Leader，它的日志都已提交。集群在等待客户端请求。`;
    case 'nothingScheduled':
      return '没有待处理的事件：定时器、写盘和在途消息都没有。';
  }
}

export const names = (ids: readonly number[]): string => ids.map((id) => `S${id}`).join('、');

function rivals(leaders: Extract<Finding, { kind: 'rivals' }>['leaders']): string {
  const counts = leaders.map(({ server, voters }) =>
    `${voters}` === `${server}` ? `S${server} 的投票成员只有它自己` : `S${server} 的投票成员是 ${names(voters)}`,
  );
  return `${names(leaders.map(({ server }) => server))} 都是 Leader。${counts.join('；')}。`;
}

function awaited({ awaits }: UnknownCommit): string {
  if (awaits === 'newEntry') return '它要先提交一个本任期的条目，而目前还没有这样的条目。';
  return awaits === null ? '' : `它要先提交本任期的条目 ${awaits}。`;
}

function links(ends: readonly [number, number][]): string {
  return ends.length > 4 ? '部分链路' : `链路 ${ends.map(([from, to]) => `S${from} → S${to}`).join('、')} `;
}

const WHY: Record<Absence, string> = {
  crashed: '已宕机',
  wiped: '已停止并清空磁盘',
  forced: '因强制恢复而停止',
  paused: '已暂停',
  cut: '不可达',
  flapping: '链路抖动',
  held: '消息已暂扣',
  lost: '消息全部丢失',
  laterTerm: '任期更高',
  leads: '也是 Leader',
  lostEntries: '日志条目已丢失',
  restoring: '正在从快照恢复',
  disk: '正在写盘',
  underway: '尚未响应',
};

export function missing(servers: readonly Missing[]): string {
  return servers.map(({ server, why }) => `S${server}（${WHY[why]}）`).join('、');
}

function list(servers: readonly number[]): string {
  return servers.map((id) => `S${id}`).join(' ');
}
