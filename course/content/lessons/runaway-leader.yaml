keywords: [flow control, back-pressure, backpressure, in-flight window, maxInflightMessages, pipelining, backlog, slow disk, 流量控制, 流控, 背压, 反压, 滑动窗口, 积压]

runs:
  main:
    label: { en: Slow follower, zh: 慢 Follower }
    compare: { steps: [2, 2], facts: [{ of: unsynced, server: 3 }], view: logs }
    steps:
      - &slow-disk
        at: { line: set-disk-latency-s3, afterMs: 12 }
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: unsynced, server: 3 }] }
        highlight: S3 durable
        en: Clients send 400 writes a second. S3's disk has just become slow and manages only 50 a second. Its dotted entries are in memory, waiting for the disk.
        zh: 客户端每秒发来 400 个写入。S3 的磁盘刚刚变慢，每秒只能写 50 条。它那些点线框的条目还在内存里等待落盘。
      - at: { line: after-set-disk-latency-s3 }
        rule: sendEntries
        claim: { type: all, conditions: [{ type: unsynced, server: 3, atLeast: 7, atMost: 8 }, { type: durable, server: 3, index: 80 }, { type: behind, server: 3, atLeast: 340 }] }
        highlight: S3#80 durable
        en: S1 allows each follower eight unacknowledged AppendEntries, one entry each here. S3 has 80 entries on disk and only eight waiting. S1 sends the next when S3 acknowledges one.
        zh: S1 对每个 Follower 最多保留 8 条未确认的 AppendEntries（这里每条只带一个条目）。S3 已落盘 80 条，等待落盘的只有 8 条。它每确认一条，S1 才再发一条。
      - at: { line: after-set-disk-latency-s3-again }
        predict:
          en: S1 sends to S3 only as fast as S3 can write. What throughput do clients get?
          zh: S1 只按 S3 的写盘速度给它发日志。客户端的吞吐量是多少？
          options:
            - { en: 400 writes a second, zh: 每秒 400 个, correct: true }
            - { en: 50 writes a second, zh: 每秒 50 个 }
          reason:
            en: Each follower has its own window, and a commit needs only a majority. S1 and S2 do not wait for S3.
            zh: 每个 Follower 的窗口是独立的，而提交只需要多数派。S1 和 S2 不必等 S3。
        claim: { type: all, conditions: [{ type: unsynced, server: 3, atLeast: 1, atMost: 8 }, { type: behind, server: 3, atLeast: 690, atMost: 700 }, { type: operations, outcome: ok, atLeast: 828 }] }
        view: metrics
        highlight: chart:throughput chart:logEntries
        en: Clients still get 400 writes a second from S1 and S2. S3 is about 700 entries behind, but those wait in S1's log, which stores them anyway, not in S3's memory.
        zh: 靠 S1 和 S2，客户端仍然每秒完成 400 个写入。S3 落后了约 700 条，但这些条目留在 S1 本来就要保存的日志里，不占 S3 的内存。
      - at: { line: end }
        claim: { type: all, conditions: [{ type: behind, server: 3, atLeast: 0, atMost: 5 }, { type: not, condition: { type: violation } }] }
        view: metrics
        highlight: chart:logEntries
        en: S3's disk is fast again. Its acknowledgements come back sooner, so S1 sends faster, and S3 has caught up.
        zh: S3 的磁盘恢复了速度。确认回得快，S1 就发得快，S3 已经追了上来。
    takeaway:
      en: A leader pipelines AppendEntries (dissertation §10.2.2), and flow control limits how many may be unacknowledged. A slow follower then falls behind at its own pace, with a bounded queue, while the majority serves clients.
      zh: Leader 以流水线方式发送 AppendEntries（博士论文 §10.2.2），流量控制则限制未确认消息的数量。这样，慢的 Follower 只是按自己的速度落后，队列长度有界，多数派照常服务客户端。

  main/off:
    steps:
      - *slow-disk
      - at: { line: after-set-disk-latency-s3 }
        rule: sendEntries
        claim: { type: all, conditions: [{ type: unsynced, server: 3, atLeast: 345, atMost: 355 }, { type: durable, server: 3, index: 80 }] }
        highlight: S3#80 durable
        en: Without flow control, S1 ignores the window and sends every entry at once. S3 has 80 entries on disk, as it would with the window, and about 350 more in memory.
        zh: 没有流量控制，S1 不管窗口，每个条目都立刻发出。S3 落盘的仍然只有 80 条，内存里却多压了约 350 条。
      - at: { line: after-set-disk-latency-s3-again }
        claim: { type: all, conditions: [{ type: unsynced, server: 3, atLeast: 695, atMost: 705 }, { type: durable, server: 3, index: 130 }] }
        highlight: S3#130 durable
        en: A second later, S3's disk has reached entry 130, and about 700 are waiting. The queue grows by 350 a second. A real server would run out of memory, and clients would be one failure away from an outage.
        zh: 又过了一秒，S3 只落盘到第 130 条，等待的已有约 700 条，而且每秒增加 350 条。真实的节点迟早会耗尽内存，那时再坏一个节点，服务就中断了。
    takeaway:
      en: Sending faster does not make a follower's disk faster. Pipelining (dissertation §10.2.2) without a limit only moves the backlog into the memory of the slowest server.
      zh: 发得再快，Follower 的磁盘也不会变快。不加限制的流水线（博士论文 §10.2.2）只是把积压转移到了最慢节点的内存里。

  back-pressure:
    compare: { steps: [3, 3], facts: [{ of: uncommitted, server: 1 }] }
    steps:
      - &cut-off
        at: { line: a-writes-x-1, afterMs: 2 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: log, server: 1, terms: [1, 1] }, { type: operation, client: a, number: 1, outcome: pending }] }
        highlight: S1#2
        en: "S1 is cut off from both followers, but still leads: check-quorum is off here. It appends a's write, and cannot commit it."
        zh: S1 与两个 Follower 都断开了，但它仍是 Leader（这里关闭了 check-quorum）。它追加了 a 的写入，却无法提交。
      - &five-waiting
        at: { line: a-writes-x-5 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: operations, outcome: pending, atLeast: 5, atMost: 5 }, { type: entry, server: 1, index: 6, command: x=5 }, { type: not, condition: { type: committed, server: 1, index: 2 } }] }
        highlight: S1#2-6
        en: More writes arrive. S1 now holds five uncommitted entries, and a request is waiting on each of them.
        zh: 写入还在不断到来。S1 已经积压了五个未提交的条目，每一个都有一个请求在等待。
      - at: { line: end }
        rule: refuseRequest
        claim: { type: all, conditions: [{ type: operations, outcome: fail, atLeast: 3, atMost: 3 }, { type: operations, outcome: pending, atLeast: 5, atMost: 5 }, { type: log, server: 1, terms: [1, 1, 1, 1, 1, 1] }] }
        highlight: S1#2-6 client:a
        main: logs
        en: S1 has reached its limit on uncommitted bytes, set very low here. It refuses the next three writes at once, and its log stops growing. This is *back-pressure*.
        zh: S1 未提交日志的字节数达到了上限（这里特意设得很小）。随后三个写入被立即拒绝，日志不再增长。这就是*背压*。
    takeaway:
      en: A leader cannot commit without a majority (§5.3), so it limits the size of its uncommitted entries. A refused client knows that its write did not happen, and can back off or try another server.
      zh: 没有多数派，Leader 就无法提交（§5.3），所以它要限制未提交日志的总量。被拒绝的客户端明确知道写入没有发生，可以稍后重试或换一个节点。

  back-pressure/off:
    steps:
      - *cut-off
      - *five-waiting
      - at: { line: end }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: operations, outcome: pending, atLeast: 8, atMost: 8 }, { type: entry, server: 1, index: 9, command: x=8 }] }
        highlight: S1#2-9 client:a
        main: logs
        en: With no limit, S1 accepts all eight writes, and would accept a million. None can commit. The client is told nothing, and can only wait for its requests to time out.
        zh: 没有上限，S1 收下了全部八个写入，再来一百万个也照收，却一个都提交不了。客户端得不到任何反馈，只能干等到超时。
    takeaway:
      en: Without back-pressure, a leader that cannot reach a majority (§5.3) keeps growing its log, and every waiting client ends with an unknown outcome.
      zh: 没有背压，联系不上多数派（§5.3）的 Leader 会让日志无限增长，而所有等待中的客户端都只能得到“结果未知”。
