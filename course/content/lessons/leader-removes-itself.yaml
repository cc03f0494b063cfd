keywords: [remove leader, leader not in configuration, decommission, 移除 Leader, Leader 下线, 缩容]

runs:
  main:
    steps:
      - at: { line: remove-s1, afterMs: 8 }
        rule: configuration
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: config, server: 1, voters: [ 2, 3 ] }] }
        highlight: S1#2
        en: S1 is asked to remove itself. It appends a configuration of only S2 and S3, and uses it at once, but keeps leading. S3 is cut off for the moment.
        zh: S1 收到移除自己的请求。它追加了只含 S2 和 S3 的配置并立即采用，但仍继续担任 Leader。S3 暂时失联。
      - at: { line: after-remove-s1 }
        predict:
          en: S2 is about to store the entry, so two servers will have it. Is it then committed?
          zh: S2 即将存下这个条目，届时有两个节点持有它。这算提交了吗？
          options:
            - { en: "No, S3 is needed too", zh: 不算，还需要 S3, correct: true }
            - { en: "Yes, two of three is a majority", zh: 算，三个中有两个 }
          reason:
            en: The new configuration decides what a majority is. It has two members, and S1 is not one of them.
            zh: 多数派按新配置计算。新配置只有两个成员，S1 不在其中。
        rule: commitMajority
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: entry, server: 2, index: 2 }, { type: not, condition: { type: committed, server: 1, index: 2 } }] }
        highlight: "#2 S3"
        en: S1 and S2 store the entry, yet it is not committed. S1 no longer counts itself, and a majority of S2 and S3 means both.
        zh: S1 和 S2 都存有这个条目，它却没有提交。S1 不再把自己计入多数派，而 S2、S3 的多数派就是它们两个。
      - at: { line: s1-is-follower }
        rule: leaveCluster
        claim: { type: all, conditions: [{ type: role, server: 1, role: follower }, { type: committed, server: 1, index: 2 }, { type: entry, server: 3, index: 2 }] }
        highlight: "S1 #2"
        en: "The partition heals, S3 stores the entry, and it commits. Only now does S1 step down: S2 and S3 can carry on without it."
        zh: 分区恢复，S3 存下条目，配置提交。S1 到这时才退位，因为 S2 和 S3 已经可以独立运行了。
      - at: { when: { type: operation, client: a, outcome: ok } }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: state, server: 2, key: x, value: "1" }, { type: log, server: 1, terms: [ 1, 1 ] }] }
        highlight: S2 client:a
        en: S2 times out and wins term 2 with the vote of S3. The two commit x = 1. S1 gets no more entries and can be shut down.
        zh: S2 超时后凭 S3 的一票当选任期 2 的 Leader，两个节点提交了 x = 1。S1 不再收到日志，可以关机了。
    takeaway:
      en: A leader that is being removed keeps replicating, without counting itself, and steps down once the new configuration is committed (§6, dissertation §4.2.2).
      zh: 被移除的 Leader 继续复制日志，但不把自己计入多数派；等新配置提交之后再退位（§6，博士论文 §4.2.2）。
