keywords: [scalability, horizontal scaling, leader bottleneck, write throughput, sharding, Multi-Raft, 扩展性, 水平扩展, Leader 瓶颈, 写吞吐量, 分片]

runs:
  main:
    label: { en: 5 servers, zh: 5 个节点 }
    steps:
      - at: { line: s1-commits-1 }
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: unsynced, server: 1, atLeast: 10 }, { type: unsynced, server: 5, atLeast: 10 }] }
        highlight: durable
        en: "Five servers, five disks. But the work is not divided: every entry goes to every server. Dotted entries are queuing for all five disks."
        zh: 五个节点，五块磁盘，但工作并没有被分摊：每个条目都要写到每个节点上。五块磁盘前都有点线框的条目在排队。
      - at: { afterMs: 900 }
        predict:
          en: Each of the five disks writes 200 entries a second. How many of the 400 writes a second will commit?
          zh: 五块磁盘每块每秒能写 200 条。每秒 400 个写入，能提交多少？
          options:
            - { en: "200", zh: 200 个, correct: true }
            - { en: All 400, zh: 400 个全部 }
            - { en: "40", zh: 40 个 }
          reason:
            en: The disks work in parallel, but they all write the same entries. Five copies take as long as one.
            zh: 五块磁盘虽然并行工作，写的却是同样的条目。写五份和写一份花的时间一样。
        claim: { type: operations, outcome: ok, atLeast: 190, atMost: 200 }
        view: metrics
        highlight: chart:latency chart:throughput
        en: Throughput is 200 writes a second, the speed of one disk. The other half of the load queues up, so latency keeps rising.
        zh: 吞吐量是每秒 200 个，正好是一块磁盘的速度。另一半请求只能排队，延迟因此不断上升。
      - at: { line: end }
        claim: { type: operations, outcome: ok, atLeast: 593, atMost: 593 }
        view: metrics
        highlight: chart:throughput chart:perCommit
        en: "After three seconds, 593 writes are done; a single server completes 595. What has grown is the traffic: an AppendEntries and a reply per follower, at least 8 messages for each entry."
        zh: 三秒完成了 593 个写入，而单个节点能完成 595 个。增加的只有通信量：每个 Follower 一条 AppendEntries 加一条响应，每个条目至少 8 条消息。
    takeaway:
      en: "Replicas add fault tolerance, not write throughput: every write passes through one leader and is stored by every server (§5.3). To scale writes, split the data over several Raft groups."
      zh: 副本提高的是容错能力，不是写吞吐量：每个写入都要经过唯一的 Leader，并保存到每个节点（§5.3）。要扩展写入能力，得把数据分片到多个 Raft 组。

  one:
    steps:
      - at: { line: s1-commits-1 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: unsynced, server: 1, atLeast: 10 }] }
        highlight: durable
        en: "This is the baseline: one server, which is a majority by itself. An entry commits as soon as it is on that server's disk."
        zh: 这是对照基准：只有一个节点，它自己就是多数派。日志一落盘就算提交。
      - at: { afterMs: 900 }
        claim: { type: operations, outcome: ok, atLeast: 190, atMost: 200 }
        view: metrics
        highlight: chart:latency chart:throughput
        en: Each entry takes a 5 ms sync, so throughput is 200 writes a second. The rest of the load queues up.
        zh: 每个条目的 fsync 要 5 ms，所以吞吐量是每秒 200 个，其余的请求只能排队。
      - at: { line: end }
        claim: { type: operations, outcome: ok, atLeast: 595, atMost: 595 }
        view: metrics
        highlight: chart:latency chart:throughput
        en: After three seconds, 595 writes are done, with no messages between servers. None of the larger clusters beats this number.
        zh: 三秒完成了 595 个写入，节点之间没有任何消息。更大的集群没有一个能超过这个数。
    takeaway:
      en: A single server sets the upper bound on write throughput, but survives no failure. Replication is for availability (§2).
      zh: 单个节点的写吞吐量就是上限，但它容忍不了任何故障。复制是为了可用性（§2）。

  three:
    steps:
      - at: { line: s1-commits-1 }
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: unsynced, server: 1, atLeast: 10 }, { type: unsynced, server: 3, atLeast: 10 }] }
        highlight: durable
        en: Three servers get the same 400 writes a second. Each must store every entry, so the same queue forms in front of all three disks.
        zh: 3 个节点，负载同样是每秒 400 个写入。每个节点都要保存所有条目，所以 3 块磁盘前排着同样的队。
      - at: { afterMs: 900 }
        claim: { type: operations, outcome: ok, atLeast: 190, atMost: 200 }
        view: metrics
        highlight: chart:latency chart:throughput
        en: Throughput is 200 writes a second, the same as with one server.
        zh: 吞吐量是每秒 200 个，和单个节点一样。
      - at: { line: end }
        claim: { type: operations, outcome: ok, atLeast: 593, atMost: 593 }
        view: metrics
        highlight: chart:throughput chart:perCommit
        en: Again 593 writes in three seconds. Each entry costs at least 4 messages, and the leader sends or receives every one of them.
        zh: 三秒同样完成 593 个写入。每个条目至少需要 4 条消息，每一条都要由 Leader 发出或接收。
    takeaway:
      en: Three servers survive 1 failure, and write no faster than one (§2, §5.3).
      zh: 3 个节点能容忍 1 个故障，写入却不比单个节点快（§2、§5.3）。

  seven:
    steps:
      - at: { line: s1-commits-1 }
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: unsynced, server: 1, atLeast: 10 }, { type: unsynced, server: 7, atLeast: 10 }] }
        highlight: durable
        en: Seven servers get the same 400 writes a second. Each must store every entry, so the same queue forms in front of all seven disks.
        zh: 7 个节点，负载同样是每秒 400 个写入。每个节点都要保存所有条目，所以 7 块磁盘前排着同样的队。
      - at: { afterMs: 900 }
        claim: { type: operations, outcome: ok, atLeast: 190, atMost: 200 }
        view: metrics
        highlight: chart:latency chart:throughput
        en: Throughput is 200 writes a second, the same as with one server.
        zh: 吞吐量是每秒 200 个，和单个节点一样。
      - at: { line: end }
        claim: { type: operations, outcome: ok, atLeast: 593, atMost: 593 }
        view: metrics
        highlight: chart:throughput chart:perCommit
        en: Again 593 writes in three seconds. Each entry costs at least 12 messages, and the leader sends or receives every one of them.
        zh: 三秒同样完成 593 个写入。每个条目至少需要 12 条消息，每一条都要由 Leader 发出或接收。
    takeaway:
      en: Seven servers survive 3 failures, and write no faster than one (§2, §5.3). Simulated messages cost no CPU or bandwidth; real ones slow the leader down.
      zh: 7 个节点能容忍 3 个故障，写入却不比单个节点快（§2、§5.3）。模拟中的消息不占 CPU 和带宽；在真实硬件上，多出来的通信还会拖慢 Leader。

  nine:
    steps:
      - at: { line: s1-commits-1 }
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: unsynced, server: 1, atLeast: 10 }, { type: unsynced, server: 9, atLeast: 10 }] }
        highlight: durable
        en: Nine servers get the same 400 writes a second. Each must store every entry, so the same queue forms in front of all nine disks.
        zh: 9 个节点，负载同样是每秒 400 个写入。每个节点都要保存所有条目，所以 9 块磁盘前排着同样的队。
      - at: { afterMs: 900 }
        claim: { type: operations, outcome: ok, atLeast: 190, atMost: 200 }
        view: metrics
        highlight: chart:latency chart:throughput
        en: Throughput is 200 writes a second, the same as with one server.
        zh: 吞吐量是每秒 200 个，和单个节点一样。
      - at: { line: end }
        claim: { type: operations, outcome: ok, atLeast: 593, atMost: 593 }
        view: metrics
        highlight: chart:throughput chart:perCommit
        en: Again 593 writes in three seconds. Each entry costs at least 16 messages, and the leader sends or receives every one of them.
        zh: 三秒同样完成 593 个写入。每个条目至少需要 16 条消息，每一条都要由 Leader 发出或接收。
    takeaway:
      en: Nine servers survive 4 failures, and write no faster than one (§2, §5.3). Simulated messages cost no CPU or bandwidth; real ones slow the leader down.
      zh: 9 个节点能容忍 4 个故障，写入却不比单个节点快（§2、§5.3）。模拟中的消息不占 CPU 和带宽；在真实硬件上，多出来的通信还会拖慢 Leader。
