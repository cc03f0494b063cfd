version: 1
id: task-consistency-ladder
title: { en: Break the guarantees one by one, zh: 逐个打破一致性保证 }
lessons: [consistency-ladder]
brief:
  en: Client w has written x = 2, and S3 is cut off with x = 1. Clients r and w can make local reads at S1 or S3, which take 20 ms. Break three guarantees in order, one at a time.
  zh: 客户端 w 已写入 x = 2，S3 被隔离，停留在 x = 1。客户端 r 和 w 可以在 S1 或 S3 上做本地读，每次耗时 20 ms。请按顺序打破三种保证，每次只打破一种。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false }
      options: { electionTimeoutMs: [600000, 600001], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
      clients: { latencyMs: [10, 10] }
    script:
      - { atMs: 20, do: { type: timeout, server: 1 } }
      - { atMs: 200, do: { type: clientWrite, client: w, key: x, value: "1", server: 1 } }
      - { atMs: 420, do: { type: partition, groups: [[1, 2], [3]] } }
      - { do: { type: clientWrite, client: w, key: x, value: "2", server: 1 } }
      - { atMs: 620 }
show: ring history
highlight: state
allow:
  - { type: clientRead, client: [r, w], key: x, server: [1, 3], mode: local }
goal:
  - reach: { type: history, level: linearizable, holds: false }
    en: Break linearizability, but keep sequential consistency.
    zh: 打破线性一致性，但保持顺序一致性。
  - en: Why is this history still sequentially consistent?
    zh: 为什么这段历史仍满足顺序一致性？
    answer:
      - en: The read and the write of 2 overlapped in real time
        zh: 这次读与写入 2 在时间上重叠
        reason:
          en: The write had completed before the read began. An overlap would have been linearizable too.
          zh: 读开始之前写入就已完成。如果两者重叠，连线性一致性也不会被打破。
      - en: The read can be ordered before the write of 2
        zh: 可以把这次读排在写入 2 之前
        correct: true
      - en: That model does not restrict reads
        zh: 顺序一致性对读没有约束
        reason:
          en: "It does: one order must explain all reads, and keep the order of each client."
          zh: 有约束：必须存在一个能解释所有读的全序，并保持每个客户端自己的操作顺序。
  - reach: { type: history, level: monotonic-reads, holds: false }
    en: Break monotonic reads, but keep read-your-writes.
    zh: 打破单调读，但保持读己之写。
  - reach: { type: history, level: read-your-writes, holds: false }
    en: Break read-your-writes.
    zh: 打破读己之写。
deadEnds:
  - when: { type: history, level: read-your-writes, holds: false }
    during: [1, 2, 3]
    en: Client w has missed its own write. That breaks read-your-writes and sequential consistency too early. Undo, and use client r.
    zh: 客户端 w 没读到自己的写入，过早地打破了读己之写和顺序一致性。请撤销，改用客户端 r。
  - when: { type: history, level: sequential, holds: false }
    during: [1]
    en: Client r saw 2 and then 1. No single order explains that, so sequential consistency is broken too. Undo, and begin at S3.
    zh: 客户端 r 先读到 2，又读到 1。任何全序都无法解释，顺序一致性也被打破了。请撤销，从 S3 读起。
hints:
  - en: Only S3 gives stale answers. What each one breaks depends on what that client has seen before.
    zh: 只有 S3 会返回旧值。它打破哪种保证，取决于这个客户端之前见过什么。
  - en: Let client r read at S3, at S1, and at S3 again. Then let client w read at S3. Let it play after each read.
    zh: 让客户端 r 依次读 S3、S1、S3，再让客户端 w 读 S3。每次读之后都要继续运行。
solution:
  - { type: clientRead, client: r, key: x, server: 3, mode: local }
  - wait
  - { type: answer, option: 2 }
  - { type: clientRead, client: r, key: x, server: 1, mode: local }
  - wait
  - { type: clientRead, client: r, key: x, server: 3, mode: local }
  - wait
  - { type: clientRead, client: w, key: x, server: 3, mode: local }
  - wait
explanation:
  en: S3 gave the same answer each time. Any stale read breaks linearizability (§8). It also breaks monotonic reads if that client has read a newer value, and read-your-writes if that client wrote the newer value. Either of those breaks sequential consistency too.
  zh: S3 每次返回的都是同一个值。任何过期读都会打破线性一致性（§8）。如果该客户端读到过更新的值，还会打破单调读；如果更新的值正是它写的，则会打破读己之写。后两种情况也都违反顺序一致性。
  event: { kind: returned, data: { client: w, result: "1" } }
