keywords: [catch up, new server, empty log, availability gap, add voter, 追赶日志, 新节点, 空日志, 扩容]

runs:
  main:
    compare: { steps: [3, 3], facts: [{ of: voters, server: 1 }, { of: operation, client: a }] }
    steps:
      - &one-down
        at: { line: crash-s2 }
        claim: { type: all, conditions: [{ type: status, server: 2, status: crashed }, { type: committed, server: 1, index: 7 }, { type: log, server: 4, terms: [] }] }
        highlight: S2 S4
        en: Seven entries are committed, and S2 has crashed. S1 and S3 are still a majority of three. The operator wants to add S4, whose log is empty.
        zh: 已有 7 个条目提交，S2 宕机了，S1 和 S3 仍是三个节点中的多数派。运维想加入 S4，而它的日志是空的。
      - at: { line: add-learner-s4 }
        predict:
          en: What would be at risk if the empty S4 became a voter now?
          zh: 如果现在就给日志为空的 S4 投票权，会有什么风险？
          options:
            - { en: Committed entries could be lost, zh: 已提交的条目可能丢失 }
            - { en: Writes could stall, zh: 写入可能停顿, correct: true }
          reason:
            en: Any three of the four include a server with every committed entry, so the election restriction protects the data. But with S2 down, each commit would need S4.
            zh: 四个中任取三个，必有节点持有全部已提交条目，选举限制保证了数据不丢。但 S2 已宕机，每次提交都得等 S4。
        rule: refuseRequest
        claim: { type: all, conditions: [{ type: config, server: 1, voters: [ 1, 2, 3 ], learners: [ 4 ] }, { type: log, server: 4, terms: [] }] }
        highlight: S4 S1#8
        en: "S1 refuses to make S4 a voter, so S4 is added as a *learner*: it receives entries but does not count. A majority is still two of three."
        zh: S1 拒绝直接给 S4 投票权，于是 S4 先作为 *Learner* 加入：只接收日志，不计入多数派。多数派仍是三个中的两个。
      - at: { line: after-a-writes-y-1 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: behind, server: 4, atLeast: 5 }, { type: committed, server: 1, index: 9 }] }
        highlight: "client:a #9 S4"
        en: Client a writes y = 1, and S1 and S3 commit it without delay. S4 is still copying the first entries over its slow link.
        zh: 客户端 a 写入 y = 1，S1 和 S3 很快就提交了。S4 还在通过较慢的链路复制最前面的条目。
      - at: { line: end }
        rule: configuration
        server: 1
        claim: { type: all, conditions: [{ type: config, server: 4, voters: [ 1, 2, 3, 4 ] }, { type: committed, server: 4, index: 10 }] }
        highlight: "S4 #10"
        en: S4 has caught up, and entry 10 makes it a voter. A majority is now three of four, and S4 can acknowledge new entries at once.
        zh: S4 追上之后，条目 10 让它获得投票权。多数派变为四个中的三个，而 S4 已能立即确认新条目。
    takeaway:
      en: The election restriction protects the data (§5.4.1); catching up first protects availability. A new server gets its vote only when commits will not have to wait for it (§6, dissertation §4.2.1).
      zh: 保护数据的是选举限制（§5.4.1），先追日志保护的是可用性。等到新节点不会拖住提交时，再给它投票权（§6，博士论文 §4.2.1）。

  main/off:
    steps:
      - *one-down
      - at: { line: add-learner-s4 }
        rule: configuration
        claim: { type: all, conditions: [{ type: config, server: 1, voters: [ 1, 2, 3, 4 ] }, { type: log, server: 4, terms: [] }] }
        highlight: S4 S1#8
        en: S4 becomes a voter at once. A majority is now three of four, and with S2 down that means S1, S3 *and* S4.
        zh: S4 立刻获得投票权。多数派变为四个中的三个；S2 已宕机，所以 S1、S3 和 *S4* 缺一不可。
      - at: { line: after-a-writes-y-1 }
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: pending }, { type: entry, server: 3, index: 9 }, { type: not, condition: { type: committed, server: 1, index: 8 } }, { type: behind, server: 4, atLeast: 5 }] }
        highlight: "client:a #9 S4"
        main: logs
        en: Client a writes y = 1. S1 and S3 store it, but S4 cannot accept entry 9 before it has entries 1 to 8. Nothing new commits.
        zh: 客户端 a 写入 y = 1，S1 和 S3 都已存下。但 S4 必须先拿到条目 1 到 8 才能接受条目 9，新条目一个也提交不了。
      - at: { line: a-op-ok }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: behind, server: 4, atMost: 0 }, { type: not, condition: { type: violation } }] }
        highlight: client:a S4#9
        en: The write completes only when S4 has the whole log. No data was at risk, thanks to the election restriction. But with gigabytes to copy, writes would stop for minutes.
        zh: 直到 S4 拿到完整的日志，写入才完成。有选举限制在，数据始终安全；但如果要复制几个 GB，写入就会停顿好几分钟。
    takeaway:
      en: An empty voter raises the majority without helping to reach it. Committed data stays safe, but the cluster may be unable to commit until that server catches up (§6).
      zh: 日志为空的投票成员抬高了多数派门槛，却出不了力。已提交的数据不会丢，但在它追上之前，集群可能无法提交（§6）。
