keywords: [single-server change, one at a time, AddServer, RemoveServer, add a server, remove a server, 单节点成员变更, 单步变更, 增删节点]

runs:
  main:
    steps:
      - at: { line: add-learner-s4, when: { type: committed, server: 4, index: 2 } }
        claim: { type: all, conditions: [{ type: config, server: 1, voters: [1, 2, 3] }, { type: leader, server: 1, term: 1 }] }
        highlight: "S4 #2"
        en: S1, S2 and S3 are the voters. S4 has joined as a learner and has the whole log. The next step is to make it a voter, with no joint phase.
        zh: 投票成员是 S1、S2、S3。S4 已作为 Learner 加入并追上了日志。下一步不经过联合共识，直接让它成为投票成员。
      - at: { line: add-voter-s4 }
        rule: configuration
        claim: { type: all, conditions: [{ type: config, server: 1, voters: [1, 2, 3, 4] }, { type: config, server: 2, voters: [1, 2, 3] }, { type: not, condition: { type: committed, server: 1, index: 3 } }] }
        highlight: "S1#3"
        en: S1 appends the new configuration and uses it at once. For S1, a majority is now three of four. For the others it is still two of three.
        zh: S1 追加新配置并立即启用。对 S1 来说，多数派现在是四个中的三个；对其他节点来说，仍是三个中的两个。
      - at: { line: remove-s2, afterMs: 8 }
        predict:
          en: Must every old majority share a server with every new majority?
          zh: 旧配置的多数派和新配置的多数派，一定有交集吗？
          options:
            - { en: "Yes, however the servers are split", zh: 一定，无论怎样划分节点, correct: true }
            - { en: "No, not with the right partition", zh: 不一定，要看怎样分区 }
          reason:
            en: Two old voters and three new ones would have to be five different servers. There are only four.
            zh: 旧的两个加上新的三个，若不相交就需要五个节点，而总共只有四个。
        rule: refuseRequest
        claim: { type: all, conditions: [{ type: config, server: 1, voters: [1, 2, 3, 4] }, { type: log, server: 1, terms: [1, 1, 1] }, { type: not, condition: { type: committed, server: 1, index: 3 } }] }
        highlight: "S1#3 AppendEntries"
        main: logs
        en: The two majorities always overlap, as 2 + 3 is more than 4. But that holds for one change only. S1 has just been asked to remove S2 as well, and refuses while index 3 is uncommitted.
        zh: 2 + 3 大于 4，两个多数派必有交集。但这只对一次变更成立。S1 刚又收到移除 S2 的请求，由于索引 3 尚未提交，它拒绝了。
      - at: { when: { type: committed, server: 1, index: 3 } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: config, server: 2, voters: [1, 2, 3, 4] }, { type: config, server: 3, voters: [1, 2, 3, 4] }] }
        highlight: "#3 copies:#3"
        en: Three of the four have acknowledged the entry, so it commits. The old configuration can no longer elect a leader, and the next change may begin.
        zh: 四个节点中已有三个确认，条目提交。旧配置再也选不出 Leader，下一次变更可以开始了。
      - at: { line: remove-s2-again, afterMs: 8 }
        rule: configuration
        claim: { type: all, conditions: [{ type: config, server: 1, voters: [1, 3, 4] }, { type: config, server: 3, voters: [1, 2, 3, 4] }] }
        highlight: "S2 S1#5"
        en: "After a write, S1 is asked again to remove S2, and now accepts. The same arithmetic applies: three of the old four and two of the new three must overlap."
        zh: 一次写入之后，S1 再次收到移除 S2 的请求，这回接受了。道理相同：旧的四个中取三个，新的三个中取两个，必有交集。
      - at: { line: a-writes-x-2, when: { type: operation, client: a, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 1, index: 6 }, { type: config, server: 3, voters: [1, 3, 4] }, { type: not, condition: { type: entry, server: 2, command: x=2 } }] }
        highlight: "#6 client:a"
        en: S2 is disconnected, and writes commit among S1, S3 and S4. Two single changes have replaced a server while the cluster kept running.
        zh: S2 已经断开，写入在 S1、S3、S4 之间照常提交。两次单节点变更就替换了一个节点，期间服务没有停止。
    takeaway:
      en: If two configurations differ by one server, any majority of one overlaps any majority of the other, so no joint phase is needed. Each change must commit before the next begins (dissertation §4.1).
      zh: 两份配置只差一个节点时，它们的任意多数派都有交集，所以不需要联合共识。前提是上一次变更提交之后，才能开始下一次（博士论文 §4.1）。
