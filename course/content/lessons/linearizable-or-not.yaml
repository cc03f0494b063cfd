keywords: [linearizability, linearizable, linearization point, strong consistency, real-time order, 线性一致, 线性一致性, 线性化点, 强一致]

runs:
  main:
    versus: none
    view: history
    label: { en: Four concurrent operations, zh: 四个并发操作 }
    compare: { steps: [4, 3], facts: [{ of: operation }] }
    steps:
      - &first-write
        at: { line: partition }
        claim: { type: all, conditions: [{ type: state, server: 3, key: x, value: "1" }, { type: operation, client: w, outcome: ok }] }
        highlight: client:w S3
        main: history
        en: "The history shows each operation as a bar from its call to its answer. So far there is one: w wrote x = 1. S3 is now cut off and keeps that value."
        zh: 历史图把每个操作画成一条从调用到返回的横条。目前只有一个：w 写入了 x = 1。S3 此刻被隔开，停留在这个值上。
      - at: { line: d-writes-x-3, afterMs: 10 }
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: pending }, { type: operation, client: b, outcome: pending }, { type: operation, client: c, outcome: pending }, { type: operation, client: d, outcome: pending }] }
        highlight: client:a client:d
        main: history
        en: "Four operations overlap: a writes 2, b and c read, and d writes 3. Each must appear to take effect at one instant within its bar, its *linearization point*."
        zh: 四个操作相互重叠：a 写 2，b 和 c 读，d 写 3。每个操作都必须像是在横条内的某一瞬间生效，这个瞬间叫*线性化点*。
      - at: { when: { type: operation, client: d, outcome: ok } }
        rule: readIndex
        claim: { type: all, conditions: [{ type: read, client: b, value: "2" }, { type: read, client: c, value: "2" }, { type: operation, client: a, outcome: ok }] }
        highlight: client:b client:c
        main: history
        en: Both reads returned 2. The order a, b, c, d explains that, and a point for each fits inside its bar. As all four overlap, 1 or 3 would have been legal too.
        zh: 两次读都返回 2。按 a、b、c、d 排列就说得通，每个点也都能落在各自的横条内。由于四者重叠，读到 1 或 3 其实也合法。
      - at: { when: { type: operation, client: e, outcome: ok } }
        predict:
          en: Client e reads next. Which value would be illegal?
          zh: 接下来客户端 e 读 x，哪个结果是不合法的？
          options:
            - { en: "2", zh: "2" }
            - { en: "3", zh: "3" }
            - { en: "1", zh: "1", correct: true }
          reason:
            en: "Both writes have completed, so 1 is gone. They overlapped, so the history alone allows either to be last: the order d, a, b, c would leave 2."
            zh: 两次写入都已完成，不可能再读到 1。但它们相互重叠，单看历史谁在后都可以：按 d、a、b、c 排列，结果就是 2。
        rule: readIndex
        claim: { type: read, client: e, value: "3" }
        highlight: client:e
        main: history
        en: "Client e starts after all the others have finished, and reads 3. One order explains every answer and respects real time: the history is *linearizable*."
        zh: 客户端 e 在其他操作全部结束后才开始，读到 3。存在一个既能解释所有结果、又符合真实先后的顺序，所以这段历史是*线性一致*的。
    takeaway:
      en: A history is linearizable if each operation can be given one instant between its call and its answer, so that each read returns the latest write. This is what Raft promises its clients (§8).
      zh: 如果能在每个操作的调用与返回之间各选一个瞬间，使每次读都返回最近一次写入的值，这段历史就是线性一致的。这正是 Raft 对客户端的承诺（§8）。

  none:
    view: history
    steps:
      - *first-write
      - at: { line: a-op-ok }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: state, server: 3, key: x, value: "1" }] }
        highlight: client:a
        main: history
        en: Client a writes x = 2 and gets OK. Its bar has ended, so the write has taken effect by now.
        zh: 客户端 a 写入 x = 2 成功。横条已经结束，说明写入此前已经生效。
      - at: { when: { type: operation, client: b, outcome: ok } }
        claim: { type: all, conditions: [{ type: read, client: b, value: "1" }, { type: operation, client: a, outcome: ok }] }
        highlight: client:a client:b
        main: history
        en: Only then does b read, locally at S3, and it gets 1. That value puts the read before a's write, but its bar lies entirely after it. No order fits.
        zh: 之后 b 才到 S3 做本地读，得到 1。按结果，读应排在 a 的写之前；可它的横条完全在写之后。不存在合法的顺序。
    takeaway:
      en: An operation that starts after another has finished must come later in the order. One stale read is enough to make a history not linearizable (§8).
      zh: 一个操作若在另一个结束之后才开始，就必须排在它后面。一次过期读就足以破坏线性一致性（§8）。

  overlap:
    view: history
    steps:
      - *first-write
      - at: { line: b-reads-x, afterMs: 20 }
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: pending }, { type: operation, client: b, outcome: pending }] }
        highlight: client:a client:b
        main: history
        en: Client a writes x = 2. At the same time, b sends a local read to S3, so the two bars overlap.
        zh: 客户端 a 写入 x = 2，同时 b 向 S3 发起本地读，两条横条相互重叠。
      - at: { when: { type: operation, client: a, outcome: ok } }
        predict:
          en: S3 is going to answer 1. Is that linearizable?
          zh: S3 会返回 1，这满足线性一致性吗？
          options:
            - { en: "Yes, the operations overlap", zh: 满足，两个操作是重叠的, correct: true }
            - { en: "No, 1 is the old value", zh: 不满足，1 是旧值 }
          reason:
            en: Real time orders two operations only if one ends before the other begins. Overlapping ones may take effect in either order.
            zh: 只有一个操作结束后另一个才开始，两者才有确定的先后。重叠的操作谁先生效都可以。
        claim: { type: read, client: b, value: "1" }
        highlight: client:a client:b
        main: history
        en: Client b got 1 from the lagging S3. The read's point can lie before the write's, so this history is linearizable. Only the timing differs from the stale read.
        zh: b 从落后的 S3 读到 1。读的线性化点可以放在写之前，所以这段历史是线性一致的。它与过期读的区别只在时机。
    takeaway:
      en: A read that overlaps a write may return the old value or the new one. Linearizability judges only what clients see, not how the servers produced it (§8).
      zh: 与写入重叠的读，返回新值或旧值都可以。线性一致性只看客户端观察到的结果，不管节点内部如何实现（§8）。
