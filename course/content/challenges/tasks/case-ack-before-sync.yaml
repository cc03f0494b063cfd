version: 1
id: task-case-ack-before-sync
title: { en: Lose a write on a single server, zh: 在单节点上弄丢一次写入 }
lessons: [case-ack-before-sync]
brief:
  en: "S1 is the whole cluster, and x is 1. It has the bug: it replies before its disk has synced, which takes 30 ms. Lose a write that it has acknowledged."
  zh: 集群只有 S1 一个节点，x 当前为 1。它带有那个 bug：不等耗时 30 ms 的落盘完成就答复客户端。请弄丢一次它已确认的写入。
start:
  lesson: case-ack-before-sync
  step: 1
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
without: persistLog
show: ring logs history
allow:
  - { type: clientWrite, client: a, key: x, value: "2", server: 1 }
  - crash
  - restart
  - timeout
  - { type: clientRead, client: b, key: x, server: 1 }
goal:
  - reach: { type: operations, client: a, outcome: ok, atLeast: 2 }
    en: Client a writes x = 2 and gets OK.
    zh: 客户端 a 写入 x = 2，并收到成功响应。
  - reach: { type: tally, of: staleReads }
    en: Client b then reads x = 1.
    zh: 随后客户端 b 却读到 x = 1。
  - en: A correct server can also lose an entry that is not yet synced. What is different then?
    zh: 正确的实现也可能丢失尚未落盘的条目。区别在哪里？
    answer:
      - en: It recovers the entry from its state machine
        zh: 它能从状态机恢复这个条目
        reason:
          en: The state machine is in memory, and is lost in the crash too.
          zh: 状态机在内存里，宕机时同样会丢失。
      - en: The client has not been told OK
        zh: 客户端还没有收到成功响应
        correct: true
      - en: "Nothing: one server cannot be safe"
        zh: 没有区别，单节点本来就不安全
        reason:
          en: One server is a majority of one. What is on its disk survives a crash.
          zh: 单个节点自己就是多数派，已落盘的内容不会因宕机丢失。
deadEnds:
  - when:
      type: all
      conditions:
        - { type: entry, server: 1, command: x=2 }
        - { type: state, server: 1, key: x, value: "2" }
        - { type: unsynced, server: 1, atLeast: 0, atMost: 0 }
    during: [1, 2]
    en: x = 2 has reached the disk, and will survive any crash. Undo, and crash S1 sooner.
    zh: x = 2 已经落盘，再宕机也不会丢。请撤销，早一点让 S1 宕机。
hints:
  - en: The write is at risk only between the reply and the end of the sync.
    zh: 只有在答复之后、落盘之前，这次写入才可能丢失。
  - en: Write, and crash S1 at once. Restart it, time it out, let it play, and read.
    zh: 写入后立即让 S1 宕机。重启它，触发超时，继续运行，然后读。
solution:
  - { type: clientWrite, client: a, key: x, value: "2", server: 1 }
  - { type: crash, server: 1 }
  - { type: restart, server: 1 }
  - { type: timeout, server: 1 }
  - wait
  - { type: clientRead, client: b, key: x, server: 1 }
  - { type: answer, option: 2 }
explanation:
  en: S1 counted its own copy while that copy was only in memory, and there was no follower to keep another. A server must persist an entry before anything depends on it, including the reply to a client (Figure 2, dissertation §10.2.1).
  zh: S1 把只存在于内存中的副本计入了多数派，又没有 Follower 替它保留另一份。任何依赖某个条目的动作，包括答复客户端，都必须等它持久化之后（图 2，博士论文 §10.2.1）。
  event: { kind: crashed, server: 1 }
withRule:
  en: S1 replies only after the sync. The crash still loses the entry, but client a was never told OK.
  zh: S1 落盘之后才答复。宕机仍会丢掉这个条目，但客户端 a 从未收到成功响应。
  event: { kind: returned, data: { client: a, outcome: unknown } }
