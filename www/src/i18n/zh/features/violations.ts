import type { violations as english } from '../../en/features/violations.js';

export const violations: typeof english = {
  label: '违反了安全性质',
  property: (name, summary) => `违反了“${name}”：${summary}`,
  anomaly: (anomaly) => {
    switch (anomaly.kind) {
      case 'staleValue':
        return `过期读（stale read）：${anomaly.missed === null ? '删除' : `写入“${anomaly.missed}”`}已经完成，客户端 ${anomaly.client} 却${anomaly.got === null ? '没有读到值' : `读到了“${anomaly.got}”`}。`;
      case 'staleState':
        return `S${anomaly.server} 响应客户端 ${anomaly.client} 对 ${anomaly.key} 的读请求时，状态机缺少已完成的写入。`;
      case 'executedTwice':
        return `重复执行：客户端 ${anomaly.client} 的同一条命令在索引 ${anomaly.first} 和 ${anomaly.second} 各应用了一次。`;
    }
  },
  goTo: (time) => `跳到 ${time}`,
  details: (count) => `违反了 ${count} 条不变式`,
  summaries: {
    I1: '同一任期选出了两个 Leader。',
    I2: 'Leader 改写了自己的日志。',
    I3: '两份日志有相同的条目，此前的内容却不同。',
    I4: '新 Leader 缺少一个已提交的条目。',
    I5: '两个节点在同一索引处应用了不同的命令。',
    I6: '一个条目还没有复制到多数派就被提交了。',
    I7: 'Leader 仅凭“已复制到多数派”就提交了旧任期的条目。',
    I8: '一个条目还没有被多数派持久化就被提交了。',
    I9: '任期或索引发生了回退。',
    I10: '一个节点在同一任期投了两次票。',
    I11: '节点的快照、应用、提交和最后索引的大小关系错乱。',
    I12: '日志中的任期顺序错乱。',
    I13: '一条消息的任期高于它的发送者。',
    I14: '节点当选的任期里，已有另一个 Leader 写过日志。',
    I15: '两个节点在同一索引处提交了不同的条目。',
    I16: 'Leader 计入了 Follower 并未持久化的条目。',
    I17: 'Leader 的 matchIndex 发生了回退。',
    I18: 'Leader 的复制进度自相矛盾。',
    I19: '日志发生了 Raft 不允许的变化。',
    I20: '节点发生了 Raft 不允许的角色转换。',
    I21: '节点的投票或定时器与它的角色不符。',
    I22: '节点在一个任期内跟随了错误的 Leader。',
    I23: '节点没有使用日志中最新的配置。',
    I24: '上一个配置尚未确定提交，新的成员变更就开始了。',
    I25: '成员变更产生了两个互不相交的多数派。',
    I26: '没有投票权的节点仍在参与决策。',
    I27: '一个节点已提交的日志与集群的不一致。',
    I28: '写入丢失：已向客户端确认的写入不见了。',
    I29: '节点响应读请求时，状态机缺少已完成的写入。',
    I30: '状态机重复或乱序应用了命令。',
    I31: 'Follower 的日志与 Leader 不匹配，却接受了新条目。',
    I32: 'Follower 提交了尚未与 Leader 确认匹配的条目。',
    I33: '快照与已提交的日志不一致。',
    I34: '节点还没有持久化就发出了投票或确认。',
    I35: '节点以 Leader 身份发送消息，但它不是该任期唯一的当选者。',
    I36: '节点重启后的行为依赖于磁盘之外的状态。',
  },
};
