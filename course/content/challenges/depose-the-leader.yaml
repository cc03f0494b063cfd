version: 1
id: depose-the-leader
title: { en: Depose a healthy leader, zh: 让健康的 Leader 下台 }
level: easy
lessons: [rejoining-disrupts]
without: preVote
brief:
  en: This cluster has no pre-vote, and its election timers run by themselves. You may only unplug one follower and plug it in again. S1 keeps its majority all the time. Make it step down anyway.
  zh: 这个集群没有预投票（pre-vote），选举定时器照常运行。你只能拔掉一个 Follower 的网线，再插回去。S1 始终连着多数派，请设法让它退位。
start:
  scenario:
    version: 5
    cluster:
      servers: 5
      seed: 3
      options: { electionTimeoutMs: [300, 600], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { do: { type: timeout, server: 1 } }
      - { when: { type: committed, server: 5, index: 1 } }
      - { afterMs: 30 }
allow:
  - { type: isolate, server: [2, 3, 4, 5] }
  - heal
goal:
  - { reach: { type: role, server: 1, role: follower }, en: S1 steps down, zh: S1 退位 }
  - { limit: 1, of: [isolate], en: Isolate only one server, zh: 只隔离一个节点 }
hints:
  - en: Watch the term of a server that hears from nobody.
    zh: 一个节点收不到任何消息时，它的任期会怎样变化？
  - en: Isolate S5 and wait until its term has grown. Heal the network, and wait for the next heartbeat of S1.
    zh: 隔离 S5，等它的任期变大，再恢复网络，等待 S1 的下一次心跳。
solution:
  - { type: isolate, server: 5 }
  - { type: wait, ms: 1000 }
  - heal
  - wait
  - wait
explanation:
  en: The isolated server raised its term at every timeout, and S1 had to step down when it saw that term (§5.1). With pre-vote, a server raises its term only after a majority says that it could win (dissertation §9.6).
  zh: 被隔离的节点每超时一次，任期就加一，它一回来，S1 看到更高的任期，只能退位（§5.1）。有了预投票，节点要先得到多数派的认可，才会增加任期（博士论文 §9.6）。
  event: { kind: becomeFollower, server: 1 }
withRule:
  en: With pre-vote, the isolated server finds no majority and keeps its term. It comes back without disturbing anybody.
  zh: 有了预投票，被隔离的节点得不到多数派支持，任期保持不变，回来时不会打扰任何节点。
