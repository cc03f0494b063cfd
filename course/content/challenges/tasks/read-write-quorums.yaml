version: 1
id: task-read-write-quorums
title: { en: Read past a completed write, zh: 让读取错过已完成的写入 }
lessons: [read-write-quorums]
brief:
  en: Here N = 3 and W = 2, but R = 1, so a server answers a read from its own copy. Every replica has x = 1. Make a client read 1 after the write of 2 has completed.
  zh: 这里 N = 3、W = 2，但 R = 1，节点直接用自己的副本回答读请求。每个副本都是 x = 1。请让客户端在写入 2 完成之后仍然读到 1。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      design: { type: quorum, n: 3, r: 1, w: 2 }
      network: { latencyMs: [10, 10] }
    script:
      - { atMs: 10, do: { type: clientWrite, client: a, key: x, value: "1", server: 1 } }
      - { atMs: 100 }
allow:
  - cut
  - mend
  - { type: clientWrite, client: a, key: x, value: "2", server: 1 }
  - { type: clientRead, client: b, key: x }
goal:
  - reach: { type: operations, client: a, outcome: ok, atLeast: 2 }
    en: Client a writes x = 2 and gets OK.
    zh: 客户端 a 写入 x = 2，并收到成功响应。
  - reach: { type: history, level: linearizable, holds: false }
    en: After that, client b reads x = 1.
    zh: 在这之后，客户端 b 读到 x = 1。
  - en: Keep R = 1 and raise W to 3. What would happen while your link is cut?
    zh: 保持 R = 1，把 W 调到 3。链路断开期间会发生什么？
    answer:
      - en: The write would complete, and the read would be stale
        zh: 写入完成，读取仍然是过期读
        reason: { en: "With W = 3, a completed write is on every replica, so any one copy is current.", zh: W = 3 时，已完成的写入在每个副本上都有，读哪一个都是最新值。 }
      - { en: The write would not complete, zh: 写入无法完成, correct: true }
      - en: The write would complete, and the read would return 2
        zh: 写入完成，读取返回 2
        reason: { en: "The write needs all three replicas, and one of them cannot be reached.", zh: 写入需要全部三个副本，而其中一个联系不上。 }
deadEnds:
  - when: { type: all, conditions: [{ type: state, server: 2, key: x, value: "2" }, { type: state, server: 3, key: x, value: "2" }] }
    during: [1, 2]
    en: Every replica has x = 2, so no read can return 1. Undo, and keep the write from one replica.
    zh: 每个副本都已是 x = 2，不可能再读到 1。请撤销，别让某个副本收到这次写入。
hints:
  - en: A write needs two replicas. The third may miss it.
    zh: 写入只需要两个副本，第三个可以收不到。
  - en: Cut S1 from S3 before the write. After the OK, read through S3.
    zh: 写入之前先切断 S1 与 S3 之间的链路，收到成功响应后再通过 S3 读取。
solution:
  - { type: cut, a: 1, b: 3 }
  - { type: clientWrite, client: a }
  - wait
  - { type: clientRead, client: b, server: 3 }
  - { type: answer, option: 2 }
explanation:
  en: With R + W = N, a read and a write can use different servers. W = 3 restores the overlap, but then one cut link blocks the write. Majorities always overlap and tolerate a failure, which is why Raft uses them (§5.4.1).
  zh: R + W = N 时，读和写用到的节点可以没有交集。W = 3 能恢复交集，但只要断一条链路，写入就会卡住。多数派总有交集，又能容忍故障，所以 Raft 选择了多数派（§5.4.1）。
  event: { kind: staleRead }
