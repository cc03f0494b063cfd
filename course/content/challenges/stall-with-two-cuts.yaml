version: 1
id: stall-with-two-cuts
title: { en: Stall the cluster with two cuts, zh: 切断两条链路，卡住整个集群 }
level: medium
lessons: [case-partial-partition, isolated-leader]
without: checkQuorum
brief:
  en: S5 is down, and the timers run by themselves. With pre-vote and vote stickiness, a server that hears a leader supports no other. Without check-quorum, a leader never gives up. Stop all commits, although three servers can still talk to each other.
  zh: S5 已宕机，选举定时器照常运行。集群开启了预投票和投票粘性：能听到 Leader 的节点不会支持别人。但它没有 check-quorum，Leader 从不主动退位。请在仍有三个节点互相连通的情况下，让集群无法提交。
start:
  scenario:
    version: 5
    cluster:
      servers: 5
      seed: 1
      rules: { checkQuorum: false }
      options: { electionTimeoutMs: [150, 300], heartbeatMs: 50 }
      network: { latencyMs: [10, 10] }
    script:
      - { do: { type: timeout, server: 1 } }
      - { when: { type: committed, server: 5, index: 1 } }
      - { afterMs: 30 }
      - { do: { type: crash, server: 5 } }
allow:
  - { type: cut, a: [1, 2, 3], b: [2, 3, 4] }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
goal:
  - { move: { type: clientWrite }, en: A client writes `x=1`, zh: 客户端写入 `x=1` }
  - hold: { type: not, condition: &progress { type: any, conditions: [{ type: committed, server: 1, index: 2 }, { type: committed, server: 2, index: 2 }, { type: committed, server: 3, index: 2 }, { type: committed, server: 4, index: 2 }] } }
    ms: 1500
    en: No server commits anything for 1.5 s
    zh: 连续 1.5 秒没有节点提交任何条目
  - { limit: 2, of: [cut], en: Cut at most 2 links, zh: 最多切断 2 条链路 }
deadEnds:
  - when: *progress
    en: The leader still reached a majority, and committed an entry.
    zh: Leader 仍能联系到多数派，提交了新条目。
hints:
  - en: Leave S1 too few followers to commit, but enough to block an election.
    zh: 给 S1 留下的 Follower 要少到无法提交，又足以挡住选举。
  - en: Cut S1 off from S3 and S4, then write. S2 still hears S1.
    zh: 切断 S1 与 S3、S4 的链路，然后写入。S2 仍能听到 S1。
solution:
  - { type: cut, a: 1, b: 3 }
  - { type: cut, a: 1, b: 4 }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - wait
explanation:
  en: S1 reaches only one follower, which is too few to commit but enough to block an election. That follower still gets heartbeats, so it refuses the other two. With check-quorum, a leader that hears no majority steps down, which frees its follower (dissertation §6.2).
  zh: S1 只连得上一个 Follower，不够提交，却足以挡住选举。这个 Follower 仍能收到心跳，于是拒绝另外两个节点。有了 check-quorum，联系不上多数派的 Leader 会主动退位，僵局随之解开（博士论文 §6.2）。
  event: { kind: voteDenied, data: { reason: { type: leaderAlive } } }
withRule:
  en: S1 hears no majority and steps down. The other three elect a leader, which commits again.
  zh: S1 联系不上多数派，主动退位。另外三个节点选出新 Leader，提交随之恢复。
  event: { kind: becomeFollower, server: 1, data: { reason: { type: noQuorum } } }
