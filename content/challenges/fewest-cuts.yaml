version: 1
id: fewest-cuts
title: { en: Stop the cluster with the fewest cuts, zh: 用最少的断线让集群停摆 }
level: medium
lessons: [no-majority-no-progress, two-f-plus-one]
brief:
  en: Five servers are joined by ten links. Every rule is on, and the election timers run by themselves. Cut as few links as you can, so that the leader steps down and nobody replaces it.
  zh: 五个节点之间有十条链路。所有规则都已开启，选举计时器照常运行。请切断尽量少的链路，让 Leader 退位，而且没有节点能接任。
start:
  scenario:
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
  - en: No server may keep two links. Isolating three servers takes nine cuts, but two separate pairs take fewer.
    zh: 不能让任何节点留下两条链路。隔离三个节点要切九条；留下互不相连的两对节点，就能少切一条。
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
explanation:
  en: A server with an up-to-date log and two links has a majority of three (§5.2). Among five servers, any three links include two that meet at one server. So while the logs are equal, it takes eight cuts to stop this cluster, although three crashes would do.
  zh: 日志够新的节点只要还有两条链路，就能凑齐三票的多数派（§5.2）。而五个节点之间任取三条链路，必有两条连着同一个节点。所以在日志一致时，要切断八条链路才能让集群停摆；换成宕机，三个节点就够了。
  event: { kind: becomeFollower, server: 1, data: { reason: { type: noQuorum } } }
