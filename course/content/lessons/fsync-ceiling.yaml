keywords: [group commit, fsync, batching, disk latency, write-ahead log, WAL, throughput, 组提交, 批量写入, 攒批, 刷盘, 磁盘延迟, 吞吐量]

runs:
  main:
    label: { en: 10 ms disk, zh: 10 ms 磁盘 }
    compare: { steps: [4, 3], facts: [{ of: completed }, { of: latency }] }
    steps:
      - at: { line: s1-commits-1 }
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: unsynced, server: 1 }] }
        highlight: durable
        en: S1 leads, and clients send 400 writes a second. Dotted entries are still waiting for the disk. A sync takes 10 ms, and about four new entries arrive in that time.
        zh: S1 是 Leader，客户端每秒发来 400 个写请求。点线框的条目还在等待落盘。一次 fsync 要 10 ms，这段时间里大约又会来 4 条。
      - at: { afterMs: 400 }
        predict:
          en: Each disk manages 100 syncs a second. How many writes a second can the cluster commit?
          zh: 每块磁盘每秒只能 fsync 100 次。集群每秒能提交多少个写入？
          options:
            - { en: All 400, zh: 400 个都能提交, correct: true }
            - { en: "100, one per sync", zh: 100 个，一次 fsync 一个 }
            - { en: "300, with three disks", zh: 300 个，因为有三块磁盘 }
          reason:
            en: "The cost of a sync hardly depends on how much it writes, so one sync can cover many entries. More disks do not help: each stores every entry."
            zh: fsync 的耗时与写入量关系不大，一次可以写入很多条。磁盘多并没有用，因为每块磁盘都要存下所有条目。
        rule: persistLog
        claim: { type: operations, outcome: ok, atLeast: 220 }
        view: metrics
        highlight: chart:syncs chart:batches
        en: Entries that arrive during one sync all go into the next. Each disk still does only 100 syncs a second, but a sync now covers about four entries. This is *group commit*.
        zh: 一次 fsync 期间到达的条目，全部并入下一次 fsync。每块磁盘每秒仍然只能 fsync 100 次，但每次能写入约 4 条。这就是*组提交*。
      - at: { afterMs: 600 }
        claim: { type: operations, outcome: ok, atLeast: 455 }
        view: metrics
        highlight: chart:latency chart:throughput
        en: Throughput matches the load, 400 writes a second. That is four times the number of syncs, and no queue builds up.
        zh: 吞吐量跟上了负载，每秒 400 个写入，是 fsync 次数的四倍，请求没有积压。
      - at: { line: end }
        claim: { type: all, conditions: [{ type: operations, outcome: ok, atLeast: 780, atMost: 780 }, { type: operations, outcome: pending, atLeast: 1, atMost: 20 }] }
        view: metrics
        highlight: chart:throughput chart:latency
        en: "After two seconds, 780 writes are done. Latency is flat at about 19 ms: a write waits for the sync in progress, then for its own."
        zh: 两秒后已完成 780 个写入。延迟稳定在 19 ms 左右：每个写入先等正在进行的那次 fsync，再等自己所在的那一次。
    takeaway:
      en: Disk latency limits syncs per second, not writes per second. With group commit, one sync covers every entry that is waiting, so batches grow with the load. No write can be faster than one sync (dissertation §10.2.2).
      zh: 磁盘延迟限制的是每秒 fsync 的次数，而不是每秒写入的个数。组提交让一次 fsync 带上所有等待中的条目，负载越高，批量越大。但单个写入再快也快不过一次 fsync（博士论文 §10.2.2）。

  main/off:
    steps:
      - at: { line: s1-commits-1 }
        rule: persistLog
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: unsynced, server: 1, atLeast: 40 }] }
        highlight: durable
        en: Without group commit, every entry gets its own 10 ms sync. Four entries arrive for each one that is written, so dotted entries pile up in front of the disk.
        zh: 关闭组提交后，每个条目都要单独 fsync，各花 10 ms。每写完 1 条就又来 4 条，点线框的条目在磁盘前越积越多。
      - at: { afterMs: 800 }
        claim: { type: all, conditions: [{ type: operations, outcome: ok, atLeast: 90, atMost: 100 }, { type: operations, outcome: pending, atLeast: 290 }] }
        view: metrics
        highlight: chart:latency chart:throughput
        en: Throughput is stuck at 100 writes a second, one per sync. The other 300 a second join the queue.
        zh: 吞吐量卡在每秒 100 个，一次 fsync 一个。每秒剩下的 300 个只能排队。
      - at: { line: end }
        claim: { type: all, conditions: [{ type: operations, outcome: ok, atLeast: 195, atMost: 195 }, { type: operations, outcome: pending, atLeast: 590 }] }
        view: metrics
        highlight: chart:throughput chart:latency
        en: Latency climbs with the queue. After two seconds only 195 writes are done, and the latest one waited about 1.5 s. No data is lost, but clients will soon time out.
        zh: 队列越长，延迟越高。两秒后只完成了 195 个写入，最近的一个等了约 1.5 秒。数据没有丢，但客户端很快就会超时。
    takeaway:
      en: "With one sync per entry, throughput cannot exceed 1 / disk latency: 100 writes a second at 10 ms. Above that load, latency grows until clients give up (dissertation §10.2.2)."
      zh: 每个条目单独 fsync 时，吞吐量的上限是磁盘延迟的倒数：10 ms 就是每秒 100 个。负载一旦超过它，延迟就会一直涨到客户端放弃为止（博士论文 §10.2.2）。

  fast-disk:
    view: metrics
    compare: { steps: [3, 3], facts: [{ of: completed }, { of: latency }] }
    steps:
      - at: { line: timeout-s1, afterMs: 300 }
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: operations, outcome: ok, atLeast: 540 }] }
        highlight: chart:latency chart:throughput
        en: "This disk syncs in 1 ms, so it can do 1,000 syncs a second. The load is higher too: 2,000 writes a second."
        zh: 这块磁盘 1 ms 就能完成 fsync，每秒可以做 1000 次。负载也更高了：每秒 2000 个写入。
      - at: { afterMs: 700 }
        rule: persistLog
        claim: { type: operations, outcome: ok, atLeast: 1950 }
        highlight: chart:syncs chart:batches
        en: "Two entries arrive during each sync, so batches are smaller than on the 10 ms disk. Nobody tunes the batch size: it follows from the load and the disk."
        zh: 每次 fsync 期间到达 2 个条目，批量比 10 ms 磁盘的小。批量大小不用调，它由负载和磁盘速度自然决定。
      - at: { line: end }
        claim: { type: operations, outcome: ok, atLeast: 3955, atMost: 3965 }
        highlight: chart:throughput chart:latency
        en: "The cluster keeps up: about 3,960 writes in two seconds, at about 4 ms each. The faster disk has cut the latency."
        zh: 集群跟得上：两秒完成约 3960 个写入，每个约 4 ms。更快的磁盘降低了延迟。
    takeaway:
      en: A faster disk makes each write faster. Group commit is still what lets throughput exceed the number of syncs (dissertation §10.2.2).
      zh: 更快的磁盘缩短了每个写入的耗时。但吞吐量能超过 fsync 的次数，靠的仍然是组提交（博士论文 §10.2.2）。

  fast-disk/off:
    view: metrics
    steps:
      - at: { line: timeout-s1, afterMs: 300 }
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: unsynced, server: 1, atLeast: 250 }] }
        highlight: chart:latency chart:throughput
        en: The disk syncs in 1 ms, but every entry gets its own sync. Clients send 2,000 writes a second, and the queue is already growing.
        zh: 磁盘 1 ms 就能完成 fsync，但每个条目都要单独做一次。客户端每秒发来 2000 个写入，队列已经开始变长。
      - at: { afterMs: 700 }
        claim: { type: operations, outcome: ok, atLeast: 950, atMost: 1000 }
        highlight: chart:latency chart:throughput
        en: Throughput levels off at 1,000 writes a second. A disk ten times as fast has a ceiling ten times as high.
        zh: 吞吐量停在每秒 1000 个。磁盘快了十倍，上限也高了十倍。
      - at: { line: end }
        claim: { type: all, conditions: [{ type: operations, outcome: ok, atLeast: 1950, atMost: 2000 }, { type: operations, outcome: pending, atLeast: 1900 }] }
        highlight: chart:throughput chart:latency
        en: Half of the writes are still waiting, and latency has reached about one second, on a disk that needs 1 ms.
        zh: 还有一半的写入在排队。磁盘只要 1 ms，延迟却涨到了约 1 秒。
    takeaway:
      en: A faster disk raises the ceiling of 1 / disk latency. Only batching removes it (dissertation §10.2.2).
      zh: 换更快的磁盘只能抬高“磁盘延迟的倒数”这个上限，批量写入才能突破它（博士论文 §10.2.2）。

  slow-disk:
    view: metrics
    compare: { steps: [3, 3], facts: [{ of: completed }, { of: latency }] }
    steps:
      - at: { line: timeout-s1, afterMs: 500 }
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: operations, outcome: ok, atLeast: 100 }] }
        highlight: chart:latency chart:throughput
        en: This disk needs 50 ms for a sync, so it does only 20 a second. Clients still send 400 writes a second.
        zh: 这块磁盘一次 fsync 要 50 ms，每秒只能做 20 次。客户端仍然每秒发来 400 个写入。
      - at: { afterMs: 600 }
        rule: persistLog
        claim: { type: operations, outcome: ok, atLeast: 340 }
        highlight: chart:syncs chart:batches
        en: A slower sync gives more entries time to arrive. Each sync now covers about 20 of them.
        zh: fsync 越慢，期间攒下的条目就越多。现在每次 fsync 写入约 20 条。
      - at: { line: end }
        claim: { type: operations, outcome: ok, atLeast: 720, atMost: 720 }
        highlight: chart:throughput chart:latency
        en: "Throughput still matches the load, with 720 writes done. The price is latency: the median is 81 ms, against 19 ms on the 10 ms disk."
        zh: 吞吐量仍然跟得上负载，已完成 720 个写入。代价是延迟：中位数为 81 ms，而 10 ms 磁盘只要 19 ms。
    takeaway:
      en: With group commit, a slow disk costs latency rather than throughput, because the batches grow to match (dissertation §10.2.2).
      zh: 有了组提交，批量会随磁盘变慢而增大，所以慢磁盘影响的是延迟，而不是吞吐量（博士论文 §10.2.2）。

  slow-disk/off:
    view: metrics
    steps:
      - at: { line: timeout-s1, afterMs: 500 }
        rule: persistLog
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: unsynced, server: 1, atLeast: 100 }] }
        highlight: chart:latency chart:throughput
        en: Every entry gets its own 50 ms sync. Twenty new entries arrive while one is being written.
        zh: 每个条目都要单独 fsync，各花 50 ms。写 1 条的工夫又来了 20 条。
      - at: { afterMs: 600 }
        claim: { type: operations, outcome: ok, atLeast: 15, atMost: 20 }
        highlight: chart:latency chart:throughput
        en: Throughput is 20 writes a second, a twentieth of the load.
        zh: 吞吐量只有每秒 20 个，是负载的二十分之一。
      - at: { line: end }
        claim: { type: all, conditions: [{ type: operations, outcome: ok, atLeast: 36, atMost: 36 }, { type: operations, outcome: pending, atLeast: 700 }] }
        highlight: chart:throughput chart:latency
        en: After two seconds, 36 writes are done and more than 700 are waiting. With group commit, the same disks complete 720.
        zh: 两秒后只完成了 36 个写入，还有 700 多个在等待。开启组提交时，同样的磁盘能完成 720 个。
    takeaway:
      en: "The slower the disk, the more batching matters: here it makes a twentyfold difference (dissertation §10.2.2)."
      zh: 磁盘越慢，批量写入越重要：这里相差了二十倍（博士论文 §10.2.2）。

explore:
  sliders:
    - { en: Disk latency, zh: 磁盘延迟, min: 1, max: 100, step: 1, unit: ms, set: [/cluster/disk/latencyMs] }
    - { en: Writes per second, zh: 每秒写入数, min: 50, max: 1000, step: 50, set: [/cluster/load/requestsPerSecond] }
  readouts: [throughput, latencyP50, maxSyncBatch]
