keywords: [asynchronous replication, primary-backup, failover, lost write, replication lag, master-slave, 异步复制, 主从复制, 主备切换, 故障切换, 丢失写入, 复制延迟]

runs:
  main:
    label: { en: Primary crashes, zh: 主节点宕机 }
    steps:
      - at: { line: after-a-writes-x-1 }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: state, server: 3, key: x, value: "1" }, { type: agree }] }
        highlight: S1
        en: This cluster does not run Raft. The primary, S1, answers each write at once and copies its state to the backups every 50 ms. They now have x = 1.
        zh: 这个集群运行的不是 Raft。主节点 S1 收到写入就立即响应，每 50 ms 把自己的状态复制给备节点。现在备节点都有了 x = 1。
      - at: { line: crash-s1 }
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: status, server: 1, status: crashed }, { type: state, server: 2, key: x, value: "1" }] }
        highlight: "S1 client:a"
        en: Client a writes x = 2 and gets OK. Then S1 crashes before the next copy. The acknowledged value exists only on its disk.
        zh: 客户端 a 写入 x = 2，收到成功响应。还没到下一次复制，S1 就宕机了。这个已确认的值只存在于 S1 的磁盘上。
      - at: { line: b-reads-x }
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: read, client: b, value: "1" }, { type: tally, of: staleReads, atLeast: 1 }] }
        highlight: "S2 client:b"
        en: S2 stops hearing from S1 and promotes itself in epoch 2, with the data that it has. Client b reads x = 1, although the write of 2 had completed.
        zh: S2 收不到 S1 的消息，便带着手头的数据自行升为纪元 2 的主节点。写入 2 早已完成，客户端 b 却读到了 x = 1。
      - at: { line: c-reads-x }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: leader, server: 2, term: 2 }, { type: read, client: c, value: "2" }] }
        highlight: "S1 client:b client:c"
        en: S1 restarts and still acts as the primary of epoch 1. Client c asks it and gets 2. The value of x now depends on which server you ask.
        zh: S1 重启后仍以纪元 1 的主节点自居，客户端 c 从它那里读到 2。x 的值是多少，现在取决于问的是哪个节点。
      - at: { line: end }
        predict:
          en: S1 has the later write, x = 2. S2 has the later epoch. Which value remains once they hear from each other?
          zh: S1 有较新的写入 x = 2，S2 有更大的纪元。两者联系上之后，留下的是哪个值？
          options:
            - { en: x = 1, zh: x = 1, correct: true }
            - { en: x = 2, zh: x = 2 }
          reason:
            en: S2 may have accepted writes of its own by now, so the old primary must yield to it. A backup copies its primary's state and discards its own.
            zh: S2 此时可能已经接受了别的写入，所以旧主节点必须服从它。备节点照搬主节点的状态，自己的数据会被覆盖。
        claim: { type: all, conditions: [{ type: agree }, { type: state, server: 1, key: x, value: "1" }, { type: not, condition: { type: leader, server: 1 } }] }
        highlight: "S1 client:a"
        en: S1 learns of epoch 2, becomes a backup and copies the state of S2. All servers agree on x = 1. Client a was told OK, and its write is gone.
        zh: S1 得知纪元 2 后降为备节点，复制了 S2 的状态。三个节点一致认为 x = 1。客户端 a 明明收到了成功响应，它的写入却永远丢了。
    takeaway:
      en: A write that is acknowledged before it is replicated can be lost in a failover. Raft answers only after a majority has stored the entry (§5.3), and elects only a server that has every committed entry (§5.4.1).
      zh: 先响应后复制，故障切换时就可能丢失已确认的写入。Raft 等多数派保存日志后才响应（§5.3），并且只有拥有全部已提交日志的节点才能当选（§5.4.1）。

  no-fail-over:
    steps:
      - at: { line: a-writes-x-2 }
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: state, server: 1, key: x, value: "2" }, { type: not, condition: { type: agree } }] }
        highlight: "S1 client:a"
        en: Failover is off in this run, so no backup ever promotes itself. S1 acknowledges x = 2, which the backups do not have yet.
        zh: 这次关闭了故障切换，备节点不会自行升为主节点。S1 确认了 x = 2，备节点上还没有这个值。
      - at: { line: b-reads-x }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: operation, client: b, outcome: fail }] }
        highlight: "S1 client:b"
        en: S1 crashes before it copies the write. Two servers are running, but neither may serve clients, so client b's read fails.
        zh: S1 还没来得及复制就宕机了。另外两个节点虽然在运行，却不能对外服务，客户端 b 读取失败。
      - at: { line: b-reads-x-again }
        claim: { type: all, conditions: [{ type: read, client: b, value: "2" }, { type: tally, of: staleReads, atMost: 0 }] }
        highlight: "S1 client:b"
        en: S1 restarts with its disk intact, and client b reads x = 2. The write survived, but the service was down until S1 returned.
        zh: S1 重启，磁盘完好，客户端 b 读到 x = 2。写入保住了，代价是 S1 恢复之前服务一直不可用。
    takeaway:
      en: With asynchronous replication you either fail over and risk losing writes, or wait for the primary. Raft keeps committed writes and stays available while any majority is running (§2).
      zh: 异步复制只能二选一：切换主节点并承担丢数据的风险，或者等原主节点恢复。Raft 不丢已提交的写入，而且只要多数派在运行就可用（§2）。

  cut-off:
    steps:
      - at: { line: partition }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: state, server: 2, key: x, value: "1" }, { type: agree }] }
        highlight: S1 S1-S2 S1-S3
        en: Every server has x = 1. This time S1 keeps running, but a partition cuts it off. To the backups, that looks the same as a crash.
        zh: 三个节点上都是 x = 1。这次 S1 没有宕机，只是被网络分区隔开了，但在备节点看来两者没有区别。
      - at: { line: a-writes-x-2 }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: leader, server: 2, term: 2 }, { type: operation, client: a, outcome: ok }] }
        highlight: "S1 S2 client:a"
        en: S2 promotes itself, so there are two primaries. S1 needs no confirmation from anyone, and acknowledges client a's write of x = 2.
        zh: S2 自行升为主节点，于是出现了两个主节点。S1 不需要任何节点确认，照样接受了客户端 a 写入的 x = 2。
      - at: { line: a-reads-x }
        claim: { type: all, conditions: [{ type: operation, client: b, outcome: ok }, { type: read, client: a, value: "2" }, { type: tally, of: staleReads, atLeast: 1 }] }
        highlight: "client:a client:b"
        en: Client b writes x = 3 through S2. Client a then reads from S1 and still gets 2. Each side of the partition has its own data. This is split brain.
        zh: 客户端 b 通过 S2 写入 x = 3，随后客户端 a 从 S1 读到的仍是 2。分区两侧各有一份数据，这就是脑裂。
      - at: { line: a-reads-x-again }
        claim: { type: all, conditions: [{ type: agree }, { type: read, client: a, value: "3" }, { type: not, condition: { type: leader, server: 1 } }] }
        highlight: "S1 client:a"
        en: The partition heals. S1 becomes a backup and discards whatever it accepted while it was cut off. The stale read stays in the history.
        zh: 分区恢复后，S1 降为备节点，隔离期间接受的写入全部作废。那次过期读则留在了客户端历史里。
    takeaway:
      en: A primary that answers alone cannot notice that it has been replaced. A Raft leader needs a majority to commit a write (§5.3) and to answer a read (§8), so only one side of a partition can serve clients.
      zh: 独自作答的主节点无法察觉自己已被取代。Raft 的 Leader 提交写入（§5.3）和回答读请求（§8）都需要多数派，所以分区时最多只有一侧能提供服务。
