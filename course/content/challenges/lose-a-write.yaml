version: 1
id: lose-a-write
title: { en: Lose an acknowledged write, zh: 弄丢一次已确认的写入 }
level: medium
lessons: [election-restriction, leader-completeness-proof]
brief:
  en: In this cluster, servers vote without comparing logs. S1 is leader, and a server times out only when you tell it to. Get a write acknowledged, and then make it disappear.
  zh: 这个集群的节点投票时不比较日志。S1 是 Leader，节点只在你触发时才会超时。先让一次写入得到确认，再让它消失。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false }
      options: { electionTimeoutMs: [600000, 600001], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { atMs: 20, do: { type: timeout, server: 1 } }
      - { when: { type: converged }, afterMs: 250 }
without: electionRestriction
allow:
  - timeout
  - cut
  - mend
  - crash
  - restart
  - { type: clientWrite, client: a, key: x, value: "1", server: auto }
  - { type: clientRead, client: b, key: x, server: auto }
goal:
  - reach: { type: operations, client: a, outcome: ok }
    en: Client a writes x = 1 and gets OK
    zh: 客户端 a 写入 x = 1，并收到成功响应
  - reach: { type: violation, invariant: I4 }
    en: A server that lacks the entry becomes leader
    zh: 一个没有该条目的节点当选 Leader
  - reach: { type: tally, of: staleReads }
    en: Client b reads x and finds no value
    zh: 客户端 b 读取 x，却读不到值
deadEnds:
  - when:
      type: all
      conditions:
        - { type: entry, server: 1, command: x=1 }
        - { type: entry, server: 2, command: x=1 }
        - { type: entry, server: 3, command: x=1 }
    en: Every server has x = 1, so any leader will have it too. Undo, and keep the entry from one server.
    zh: 每个节点都有了 x = 1，无论谁当选都不会丢。请撤销，别让某个节点收到这个条目。
hints:
  - en: A write needs only a majority. One server can miss it.
    zh: 写入只需要多数派，可以有一个节点收不到。
  - en: Cut the link between S1 and S3 before the write. Afterwards, time out S3.
    zh: 写入之前先切断 S1 与 S3 之间的链路，写入成功后再触发 S3 超时。
solution:
  - { type: cut, a: 1, b: 3 }
  - { type: clientWrite, client: a }
  - wait
  - { type: crash, server: 1 }
  - { type: timeout, server: 3 }
  - wait
  - wait
  - { type: clientRead, client: b }
  - wait
best:
  moves:
    - { type: clientWrite, client: a, key: x, value: "1" }
    - { type: wait, until: change }
    - { type: timeout, server: 3 }
    - wait
    - wait
    - { type: clientRead, client: b, key: x }
    - wait
  reason:
    en: A higher term does the work of a cut. Time out S3 as soon as S2 has the entry, and S3 ignores its own copy, which is from term 1.
    zh: 更高的任期可以代替切断链路。S2 刚存下条目就触发 S3 超时，S3 便会忽略发给自己的那份任期 1 的消息。
explanation:
  en: A server that had x = 1 voted for one that did not. In a conflict the leader's log wins, so the committed entry was overwritten. Raft prevents this with the election restriction (§5.4.1).
  zh: 持有 x = 1 的节点把票投给了没有它的节点。日志冲突时以 Leader 为准，已提交的条目就这样被覆盖了。Raft 用选举限制来防止这种情况（§5.4.1）。
  event: { kind: voteGranted, data: { term: 2 } }
withRule:
  en: The voter compares logs, finds the candidate's behind its own, and refuses. Every majority includes such a voter.
  zh: 投票者比较日志，发现 Candidate 的日志比自己的旧，于是拒绝投票。任何多数派里都有这样的投票者。
  event: { kind: voteDenied, data: { reason: { type: logBehind } } }
