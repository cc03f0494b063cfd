# The scenario has version 2, whose leaders apply a committed entry without waiting for their own disk, as etcd did.
keywords: [etcd, "14370", single node, one member, durability, WAL, fsync, lost write, postmortem, 单节点, 数据丢失, 落盘, 持久性, 故障复盘]

incident:
  sources:
    - title: etcd issue 14370
      url: https://github.com/etcd-io/etcd/issues/14370
    - title: etcd pull request 14413
      url: https://github.com/etcd-io/etcd/pull/14413
  omitted:
    en: etcd did sync its write-ahead log, but in parallel with applying the entry, so the reply could come first. Here the reply always comes first, and a sync takes a long 30 ms. The model has no separate database file. Clusters with several members did not have this bug.
    zh: etcd 其实会同步预写日志（WAL），只是与应用条目并行进行，所以响应有可能抢先。这里的响应总是抢先，一次 fsync 也被拉长到 30 ms。模型里没有单独的数据库文件。多节点的 etcd 集群没有这个 bug。
  remedy:
    en: A leader counts its own copy only when it is on disk. etcd's Raft library was changed to report an entry as committed only once a majority has it in stable storage, also with a single voter.
    zh: Leader 自己的副本也要落盘之后才算数。etcd 的 Raft 库已经改为：即使只有一个投票成员，条目也必须在多数派上持久化之后才算提交。

runs:
  main:
    compare: { steps: [4, 4], facts: [{ of: operation, client: a }, { of: operation, client: b }] }
    steps:
      - at: { line: first-write }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: operation, client: a, outcome: ok }, { type: durable, server: 1, index: 2 }] }
        highlight: client:a durable S1#2
        en: First, the correct behaviour. S1 is the whole cluster. It has written x = 1 to disk and confirmed it to client a.
        zh: 先看正确的行为。整个集群只有 S1。它已把 x = 1 写入磁盘，并向客户端 a 确认。
      - at: { line: syncing }
        predict:
          en: Another write arrives. S1 has no follower to wait for. When may it reply?
          zh: 又来了一次写入。S1 没有 Follower 要等，它什么时候可以响应？
          options:
            - { en: When its disk has the entry, zh: 条目落盘之后, correct: true }
            - { en: "At once, as it is a majority", zh: 立刻，它自己就是多数派 }
            - { en: At the next heartbeat, zh: 下一次心跳时 }
          reason:
            en: A commit needs a majority of copies that survive a crash. With one server, that is its own disk.
            zh: 提交要求多数派的副本在宕机后仍然存在。只有一个节点时，那就是它自己的磁盘。
        rule: appendCommand
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: pending }, { type: not, condition: { type: durable, server: 1, index: 3 } }, { type: not, condition: { type: committed, server: 1, index: 3 } }] }
        highlight: client:a durable S1#3 disk:S1
        main: logs
        en: "Client a writes x = 2. Entry 3 is only in memory, and the sync takes 30 ms. S1 does not commit it yet, so the client waits."
        zh: 客户端 a 写入 x = 2。条目 3 还只在内存里，fsync 需要 30 ms。S1 暂不提交，客户端继续等待。
      - at: { line: crash }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: operation, client: a, outcome: unknown }, { type: not, condition: { type: durable, server: 1, index: 3 } }] }
        highlight: S1 client:a disk:S1
        main: logs
        en: S1 crashes before the sync ends, and entry 3 is gone. Client a got no reply, so it knows that the outcome is unknown.
        zh: fsync 还没完成，S1 就宕机了，条目 3 随之丢失。客户端 a 没有收到响应，它知道结果不确定。
      - at: { line: end }
        rule: readIndex
        claim: { type: all, conditions: [{ type: read, client: b, value: "1" }, { type: not, condition: { type: violation } }, { type: not, condition: { type: tally, of: staleReads } }] }
        highlight: client:b S1#2
        en: "S1 restarts, and client b reads x = 1. That is correct: nobody was told that x = 2 had succeeded."
        zh: S1 重启，客户端 b 读到 x = 1。这是正确的：没有人被告知 x = 2 写入成功。
    takeaway:
      en: One server is a majority, but only with what is on its disk (Figure 2). etcd did not wait for the disk.
      zh: 一个节点就是多数派，但只有落盘的内容才算数（图 2）。etcd 当时没有等待落盘。

  main/off:
    steps:
      - at: { line: first-write }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: operation, client: a, outcome: ok }, { type: durable, server: 1, index: 2 }] }
        highlight: client:a durable S1#2
        en: Now S1 commits an entry as soon as it appends it, which the checker already reports. x = 1 reached the disk a moment later, so no client noticed.
        zh: 这一次 S1 一追加条目就提交，检查器已经报告了这一点。x = 1 稍后也落了盘，所以客户端毫无察觉。
      - at: { line: syncing }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: committed, server: 1, index: 3 }, { type: not, condition: { type: durable, server: 1, index: 3 } }, { type: state, server: 1, key: x, value: "2" }] }
        highlight: client:a durable S1#3 disk:S1
        main: logs
        en: Client a writes x = 2. S1 applies it and replies while the sync is still running. The write is confirmed, but entry 3 is not on disk.
        zh: 客户端 a 写入 x = 2。fsync 还在进行，S1 就应用了它并发出响应。写入已经确认，条目 3 却不在磁盘上。
      - at: { line: crash }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: operation, client: a, outcome: ok }, { type: not, condition: { type: durable, server: 1, index: 3 } }] }
        highlight: S1 client:a disk:S1
        main: logs
        en: S1 crashes at the same moment as before. The only copy of entry 3 was in its memory.
        zh: S1 在同一时刻宕机。条目 3 唯一的副本就在它的内存里。
      - at: { line: end }
        rule: readIndex
        claim: { type: all, conditions: [{ type: operation, client: a, number: 2, outcome: ok }, { type: read, client: b, value: "1" }, { type: tally, of: staleReads }] }
        highlight: client:a client:b S1#3
        en: S1 restarts and puts a no-op at index 3. Client b reads x = 1, although client a was told that x = 2 had succeeded.
        zh: S1 重启，把 no-op 写在索引 3。客户端 a 明明得知 x = 2 写入成功，客户端 b 却读到 x = 1。
    takeaway:
      en: With followers, a commit waits for their disks. A single server has only its own, so it must sync before it commits and replies (dissertation §10.2.1).
      zh: 有 Follower 时，提交要等它们落盘。单节点只有自己的磁盘，所以必须先 fsync，再提交和响应（博士论文 §10.2.1）。
