keywords: [learner, non-voting member, promote, observer, 非投票成员, 学习者, 提升为投票成员]

runs:
  main:
    view: metrics
    steps:
      - at: { line: add-learner-s4 }
        rule: configuration
        claim: { type: all, conditions: [{ type: config, server: 1, voters: [ 1, 2, 3 ], learners: [ 4 ] }, { type: behind, server: 4, atLeast: 50 }] }
        highlight: S4 chart:logEntries chart:latency
        en: Clients write 20 times a second, and the log has more than 50 entries. S1 adds the empty server S4 as a learner.
        zh: 客户端每秒写入 20 次，日志已有 50 多个条目。S1 把日志为空的 S4 添加为 Learner。
      - at: { line: add-voter-s4 }
        rule: refuseRequest
        claim: { type: all, conditions: [{ type: config, server: 1, voters: [ 1, 2, 3 ], learners: [ 4 ] }, { type: behind, server: 4, atLeast: 50 }, { type: entry, server: 4, index: 2 }] }
        highlight: S4 chart:logEntries chart:latency
        main: metrics
        en: "S4 has its first entries. The operator tries to promote it to a voter, and S1 refuses: S4 is more than 50 entries behind."
        zh: S4 收到了最前面的条目。运维想把它提升为投票成员，被 S1 拒绝：它还落后 50 多个条目。
      - at: { when: { type: operation, client: a, outcome: ok } }
        predict:
          en: S3 is about to crash, and S4 is far behind. Can S1 and S2 commit alone?
          zh: S3 即将宕机，S4 又远远落后。只靠 S1 和 S2 能提交吗？
          options:
            - { en: "No, they are only two of four servers", zh: 不能，四个节点中只有两个 }
            - { en: "Yes, they are two of three voters", zh: 能，三个投票成员中有两个, correct: true }
          reason:
            en: Majorities are counted among voters only. Adding a learner changes neither the size of a majority nor who can form one.
            zh: 多数派只在投票成员中计算。添加 Learner 既不改变多数派的大小，也不改变它的组成。
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: status, server: 3, status: crashed }, { type: behind, server: 4, atLeast: 40 }] }
        highlight: S3 client:a chart:logEntries chart:latency
        en: S3 crashes, and a write by client a still commits on S1 and S2. The learner does not count, so a majority is two of three.
        zh: S3 宕机，客户端 a 的写入仍靠 S1 和 S2 提交了。Learner 不算在内，多数派还是三个中的两个。
      - at: { line: s4-caught-up }
        rule: catchUp
        claim: { type: all, conditions: [{ type: behind, server: 4, atMost: 2 }, { type: config, server: 1, voters: [ 1, 2, 3 ], learners: [ 4 ] }] }
        highlight: S4 chart:logEntries chart:latency
        main: metrics
        en: S3 is back. S4 copies entries faster than clients add them, and is now within two entries of the leader. No write had to wait for it.
        zh: S3 已恢复。S4 复制日志的速度快于新写入，现在与 Leader 相差不超过两个条目。没有哪次写入需要等它。
      - at: { line: converged }
        rule: configuration
        server: 1
        claim: { type: all, conditions: [{ type: config, server: 4, voters: [ 1, 2, 3, 4 ] }, { type: agree }, { type: operations, outcome: fail, atMost: 0 }] }
        highlight: S4 chart:logEntries chart:latency
        en: This time the promotion is accepted, and S4 is a voter. The cluster has grown from three to four without one failed request.
        zh: 这次提升被接受，S4 成为投票成员。集群从三个节点扩到四个，没有一个请求失败。
    takeaway:
      en: A learner copies the log without affecting elections or commits, so it can be slow or fail at no cost. Promote it once it has caught up (§6, dissertation §4.2.1).
      zh: Learner 只复制日志，不影响选举和提交，它再慢甚至宕机都无妨。等它追上之后再提升为投票成员（§6，博士论文 §4.2.1）。
