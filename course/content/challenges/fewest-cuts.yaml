version: 1
id: fewest-cuts
title: { en: Stop the cluster with the fewest cuts, zh: 用最少的断线让集群停摆 }
level: medium
lessons: [isolated-leader, no-majority-no-progress, two-f-plus-one]
brief:
  en: Five servers are joined by ten links, and their timers run. Pre-vote is on, and so is check-quorum, with which a leader steps down if no majority replies. Cut as few links as you can, so that the cluster has no leader.
  zh: 五个节点之间有十条链路。选举定时器照常运行。预投票（pre-vote）和 check-quorum 都已开启：Leader 收不到多数派的响应就会退位。请切断尽量少的链路，让 Leader 退位，而且没有节点能接任。
start:
  scenario:
    version: 5
    cluster:
      servers: 5
      seed: 1
      options: { electionTimeoutMs: [150, 300], heartbeatMs: 50 }
      network: { latencyMs: [10, 10] }
    script:
      - { do: { type: timeout, server: 1 } }
      - { when: { type: committed, server: 5, index: 1 } }
      - { afterMs: 30 }
allow: [cut]
goal:
  - { hold: { type: not, condition: { type: leader } }, ms: 1500, en: There is no leader for 1.5 s, zh: 连续 1.5 秒没有 Leader }
  - { limit: 8, of: [cut], en: Cut at most 8 links, zh: 最多切断 8 条链路 }
hints:
  - en: A leader needs direct links to only two other servers. Those two need no link to each other.
    zh: Leader 只需要与另外两个节点直接相连，那两个节点之间不必连通。
  - en: No server with an up-to-date log may keep two links. Isolating three servers takes nine cuts, and two separate pairs take eight. Fewer will do if a log falls behind.
    zh: 日志够新的节点不能留下两条链路。隔离三个节点要切九条，留下互不相连的两对节点只要八条。如果让某个节点的日志落后，还能更少。
solution:
  - { type: cut, a: 1, b: 3 }
  - { type: cut, a: 1, b: 4 }
  - { type: cut, a: 1, b: 5 }
  - { type: cut, a: 2, b: 3 }
  - { type: cut, a: 2, b: 4 }
  - { type: cut, a: 2, b: 5 }
  - { type: cut, a: 3, b: 5 }
  - { type: cut, a: 4, b: 5 }
  - wait
best:
  moves:
    - { type: cut, a: 1, b: 2 }
    - { type: cut, a: 1, b: 3 }
    - { type: cut, a: 1, b: 4 }
    - { type: cut, a: 3, b: 4 }
    - { type: cut, a: 2, b: 5 }
    - { type: wait, ms: 1000 }
    - { type: cut, a: 2, b: 3 }
    - { type: cut, a: 4, b: 5 }
    - { type: wait, ms: 1000 }
    - { type: wait, ms: 1000 }
  reason:
    en: A server may keep two links if its log is less up to date. The first five cuts let S2, S3 and S4 commit a no-op that S5 never gets. In the end only S5 has two links, and S3 refuses to vote for it (§5.4.1). Seven has not been proved to be the minimum.
    zh: 日志较旧的节点即使留着两条链路也无妨。先切五条，让 S2、S3、S4 提交一个 S5 收不到的 no-op。最后只有 S5 还有两条链路，而 S3 不会给它投票（§5.4.1）。七条是否已是最少，尚未得到证明。
explanation:
  en: No server could reach two others that would vote for it, so nobody got three votes of five (§5.2). Among five servers, any three links include two that meet at one server. So equal logs take eight cuts, and fewer work only if that server's log is less up to date.
  zh: 没有哪个节点能连上两个愿意给它投票的节点，谁也凑不齐五票中的三票（§5.2）。五个节点之间任取三条链路，必有两条连着同一个节点。所以日志一致时要切八条；想切得更少，就得让那个节点的日志较旧。
  event: { kind: becomeFollower, server: 1, data: { reason: { type: noQuorum } } }
