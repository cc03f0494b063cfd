keywords: [consistency models, sequential consistency, monotonic reads, read your writes, read-after-write, session consistency, eventual consistency, 一致性模型, 顺序一致性, 单调读, 读己之写, 写后读, 会话一致性, 最终一致性]

runs:
  main:
    versus: sequential
    view: history
    label: { en: Linearizable, zh: 线性一致 }
    compare: { steps: [3, 3], facts: [{ of: operation, client: r }] }
    steps:
      - &isolated
        at: { line: partition }
        claim: { type: all, conditions: [{ type: state, server: 3, key: x, value: "1" }, { type: operation, client: w, outcome: ok }] }
        highlight: "S3 #2"
        main: ring
        en: Every server has x = 1. A partition now cuts S3 off, so it will miss the next write.
        zh: 三个节点上都是 x = 1。现在 S3 被网络分区隔开，它将错过下一次写入。
      - &written
        at: { line: w-op-ok }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: w, outcome: ok, number: 2 }, { type: state, server: 1, key: x, value: "2" }, { type: state, server: 3, key: x, value: "1" }] }
        highlight: "client:w #3"
        en: Client w writes x = 2 and gets OK. S3 still has x = 1. What clients see next depends on how they read.
        zh: 客户端 w 写入 x = 2 成功，S3 上仍是 x = 1。接下来客户端看到什么，取决于它们怎么读。
      - at: { line: w-op-3-ok }
        rule: readIndex
        claim: { type: all, conditions: [{ type: read, client: r, value: "2" }, { type: read, client: w, value: "2" }] }
        highlight: client:r client:w
        main: history
        en: Clients r and w read with ReadIndex, and both get 2. Every read sees all writes that completed before it began. This is *linearizability*, the strongest level here.
        zh: 客户端 r 和 w 用 ReadIndex 读，都得到 2。每次读都能看到在它开始之前完成的所有写入，这就是*线性一致性*，也是这里最强的一级。
      - at: { line: converged }
        rule: appendNew
        claim: { type: all, conditions: [{ type: converged }, { type: state, server: 3, key: x, value: "2" }] }
        highlight: S3#3
        en: The partition heals, and S3 catches up. *Eventual consistency* promises only this ending. The variants all end the same way, but their clients see different things.
        zh: 分区恢复，S3 追上。*最终一致性*只承诺这个结局。其他几种情形的结局都一样，但客户端途中看到的各不相同。
    takeaway:
      en: Linearizability respects real time. Sequential consistency keeps only each client's order. Monotonic reads and read-your-writes each keep a part of that. Raft aims for the first (§8), but only if reads take the safe path.
      zh: 线性一致性遵守真实时间的先后；顺序一致性只保留每个客户端自己的顺序；单调读和读己之写又各保留其中一部分。Raft 的目标是第一种（§8），前提是读请求走安全的路径。

  sequential:
    view: history
    steps:
      - *isolated
      - *written
      - at: { line: r-op-ok }
        predict:
          en: Client r is about to read 1 at S3. Which guarantee does that break?
          zh: 客户端 r 即将从 S3 读到 1，这违反了哪种保证？
          options:
            - { en: Sequential consistency too, zh: 也违反顺序一致性 }
            - { en: Only linearizability, zh: 只违反线性一致性, correct: true }
          reason:
            en: Sequential consistency ignores real time between clients. It may place r's read before w's second write.
            zh: 顺序一致性不考虑不同客户端之间的真实先后，可以把 r 的读排在 w 的第二次写之前。
        claim: { type: all, conditions: [{ type: read, client: r, value: "1" }, { type: operation, client: w, outcome: ok, number: 2 }] }
        highlight: client:r S3
        main: history
        en: "Client r reads 1 at S3, after the write of 2 completed. That is not linearizable. It is *sequentially consistent*: the order write 1, read, write 2 explains it and keeps each client's own order."
        zh: 写入 2 完成之后，客户端 r 从 S3 读到 1，这不满足线性一致性，但满足*顺序一致性*：按“写 1、读、写 2”排列就说得通，且不违反任何客户端自己的顺序。
      - at: { line: converged }
        rule: appendNew
        claim: { type: all, conditions: [{ type: converged }, { type: state, server: 3, key: x, value: "2" }] }
        highlight: "S3#3 client:r"
        main: logs
        en: S3 catches up. Client r could have noticed the stale value only if w had told it about the write by some other channel.
        zh: S3 追上了。除非 w 通过别的渠道把这次写入告诉 r，否则 r 察觉不到自己读了旧值。
    takeaway:
      en: Sequential consistency needs one order that all clients agree on, but not real time. It permits the stale reads that Raft rules out (§8).
      zh: 顺序一致性要求所有客户端认可同一个顺序，但不要求它符合真实时间，因此允许 Raft 所禁止的过期读（§8）。

  backwards:
    view: history
    steps:
      - *isolated
      - *written
      - at: { line: r-op-ok }
        rule: readIndex
        claim: { type: read, client: r, value: "2" }
        highlight: client:r S1
        main: history
        en: Client r reads at the leader and gets 2.
        zh: 客户端 r 向 Leader 读，得到 2。
      - at: { line: r-op-2-ok }
        claim: { type: all, conditions: [{ type: read, client: r, value: "1" }, { type: operation, client: r, outcome: ok, number: 2 }] }
        highlight: client:r S3
        main: history
        en: "The same client reads locally at S3 and gets 1. For r, x went backwards: *monotonic reads* is broken. No single order explains r's two reads, so sequential consistency is broken too."
        zh: 同一个客户端再到 S3 做本地读，得到 1。在 r 看来 x 倒退了，这违反了*单调读*。没有哪个顺序能解释这两次读，所以顺序一致性也不成立。
      - at: { line: converged }
        rule: appendNew
        claim: { type: all, conditions: [{ type: converged }, { type: state, server: 3, key: x, value: "2" }] }
        highlight: S3#3
        en: S3 catches up, so eventual consistency holds. So does read-your-writes, because r wrote nothing.
        zh: S3 追上了，最终一致性成立。r 没有写过数据，所以读己之写也成立。
    takeaway:
      en: Monotonic reads means that a client never sees an older state than it has seen before. To get it, a client sends the highest index that it has seen with each read (dissertation §6.4.1).
      zh: 单调读是指客户端不会看到比之前更旧的状态。做法是每次读都带上自己见过的最大索引（博士论文 §6.4.1）。

  own-write:
    view: history
    steps:
      - *isolated
      - *written
      - at: { line: w-op-3-ok }
        claim: { type: all, conditions: [{ type: read, client: w, value: "1" }, { type: operation, client: w, outcome: ok, number: 3 }] }
        highlight: client:w S3
        main: history
        en: Client w reads locally at S3 and gets 1, right after writing 2. That breaks *read-your-writes*, and with it sequential consistency.
        zh: 客户端 w 刚写完 2，到 S3 做本地读却得到 1。这违反了*读己之写*，顺序一致性也就不成立。
      - at: { line: converged }
        rule: appendNew
        claim: { type: all, conditions: [{ type: converged }, { type: state, server: 3, key: x, value: "2" }] }
        highlight: S3#3
        en: "S3 catches up, so eventual consistency holds. So does monotonic reads: this was w's first read. The two guarantees for a session are independent."
        zh: S3 追上了，最终一致性成立。这是 w 的第一次读，所以单调读也成立。可见单调读和读己之写互不蕴含。
    takeaway:
      en: Read-your-writes means that a client sees its own completed writes. A replica can ensure it by waiting until it has applied the index of the write (dissertation §6.4.1).
      zh: 读己之写是指客户端总能看到自己已完成的写入。副本等应用到那次写入的索引再回答，就能保证这一点（博士论文 §6.4.1）。
