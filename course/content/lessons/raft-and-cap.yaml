keywords: [CAP, CAP theorem, CP, AP, CAP 定理]

runs:
  main:
    steps:
      - at: { line: partitioned }
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: state, server: 3, key: x, value: old }, { type: agree }] }
        highlight: S3 state
        main: ring
        en: Every server has x = old. Then a partition cuts S3 off from S1 and S2. All three keep running, and clients can still reach each of them.
        zh: 三个节点上都是 x = old。随后发生网络分区，S3 与 S1、S2 断开。三个节点都在运行，客户端也仍能访问每一个。
      - at: { line: written }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, number: 2, outcome: ok }, { type: state, server: 2, key: x, value: new }, { type: state, server: 3, key: x, value: old }] }
        highlight: client:a state
        main: ring
        en: S1 and S2 are a majority, so their side keeps working. Client a writes x = new and gets OK. S3 cannot learn of this write.
        zh: S1 和 S2 构成多数派，这一侧照常工作。客户端 a 写入 x = new，收到成功响应。S3 无从得知这次写入。
      - at: { line: read-refused }
        predict:
          en: S3 times out, and then client b asks it for a linearizable read of x. What does b get?
          zh: S3 选举超时，随后客户端 b 向它发起对 x 的线性一致读。b 会得到什么？
          options:
            - { en: The value "old", zh: 旧值 old }
            - { en: An error, zh: 一个错误, correct: true }
            - { en: The value "new", zh: 新值 new }
          reason:
            en: S3 has never seen "new". It cannot tell whether "old" is still current, so it must not return it.
            zh: S3 没见过 new，也无法判断 old 是否仍是最新值，所以不能返回它。
        rule: refuseRequest
        claim: { type: all, conditions: [{ type: role, server: 3, role: candidate }, { type: operation, client: b, outcome: fail }] }
        highlight: client:b S3
        en: A ReadIndex read needs a leader that a majority confirms. S3 is a candidate and knows no leader, so it refuses. It is running but does not serve the request, so Raft is not *available* in CAP's sense.
        zh: ReadIndex 读需要一个经多数派确认的 Leader。S3 已是 Candidate，找不到 Leader，只能拒绝。节点存活却完不成请求，这就不满足 CAP 所说的*可用性*。
      - at: { line: write-refused }
        rule: refuseRequest
        claim: { type: all, conditions: [{ type: operation, client: b, number: 2, outcome: fail }, { type: log, server: 3, terms: [1, 1] }] }
        highlight: client:b S3
        en: S3 refuses a write too, and has no leader to send the client to. A design that acknowledges writes without a majority can lose them, as the lesson "[Asynchronous replication](async-primary.html)" shows.
        zh: 写请求同样被 S3 拒绝，它也无法告诉客户端 Leader 是谁。不等多数派就确认写入的方案可能丢数据，参见“[异步复制](async-primary.html)”一课。
      - at: { line: local-read }
        claim: { type: all, conditions: [{ type: read, client: b, value: old }, { type: state, server: 1, key: x, value: new }] }
        highlight: client:b
        en: Client b now asks for a *local* read, which skips the check. S3 answers "old", although the write of "new" has completed. This read is available, but not linearizable.
        zh: 客户端 b 改用不做确认的*本地读*。new 早已写入成功，S3 却返回了 old。这次读取有了可用性，却失去了线性一致性。
    takeaway:
      en: "Raft is CP: in a partition, only a side with a majority serves writes and linearizable reads (§2, §8). Local reads work on every side, but may be stale. C and A are meant as [Gilbert and Lynch](https://doi.org/10.1145/564585.564601) define them."
      zh: Raft 属于 CP：网络分区时，只有多数派一侧能处理写入和线性一致读（§2、§8）。本地读在哪一侧都可用，但可能读到旧值。这里的 C 和 A 采用 [Gilbert 和 Lynch](https://doi.org/10.1145/564585.564601) 的定义。
