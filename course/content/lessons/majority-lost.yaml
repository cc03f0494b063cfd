keywords: [disaster recovery, permanent quorum loss, force-new-cluster, 灾难恢复, 多数派永久丢失, 强制恢复]

runs:
  main:
    steps:
      - at: { line: written }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, number: 2, outcome: ok }, { type: state, server: 2, key: x, value: "2" }, { type: log, server: 3, terms: [1, 1] }] }
        highlight: "#3 client:a"
        main: logs
        en: All three servers store x = 1. While S3 is cut off, client a writes x = 2. S1 and S2 store it, so it is committed, and the client gets OK.
        zh: 三个节点都存有 x = 1。S3 被隔离期间，客户端 a 写入 x = 2。S1 和 S2 存下了它，条目提交，客户端收到成功响应。
      - at: { line: destroyed }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: status, server: 2, status: crashed }, { type: log, server: 3, terms: [1, 1] }] }
        highlight: S1 S2 destroyed
        main: logs
        en: S1 and S2 are destroyed, and we never start them again. Their rows show only what they used to store. No copy of x = 2 is left.
        zh: S1 和 S2 彻底损毁，不会再启动，图中那两行只是它们曾经存过的内容。x = 2 一份副本也没有留下。
      - at: { line: no-leader }
        predict:
          en: Can S3 recover by removing S1 and S2 with a membership change?
          zh: S3 能通过成员变更移除 S1 和 S2，让集群恢复吗？
          options:
            - { en: "No, that needs a majority too", zh: 不能，成员变更也需要多数派, correct: true }
            - { en: "Yes, one server at a time", zh: 能，每次移除一个即可 }
          reason:
            en: A membership change is a log entry. It needs a leader, and electing one takes two of the three votes.
            zh: 成员变更也是日志条目，要由 Leader 发起，而选出 Leader 需要三票中的两票。
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 3, role: candidate }, { type: term, server: 3, term: 3 }, { type: not, condition: { type: leader } }] }
        highlight: S3 destroyed
        en: S3 starts one election after another, and gets only its own vote. Nothing can commit again, however long we wait.
        zh: S3 一次次发起选举，始终只有自己的一票。无论等多久，都不会再有条目提交。
      - at: { line: forced }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 3 }, { type: log, server: 3, terms: [1, 1, 4] }, { type: committed, server: 3, index: 3 }, { type: violation, invariant: I4 }] }
        highlight: "S3#3 destroyed"
        main: logs
        en: We force S3 to lead by switching off the majority rule. It commits a no-op at index 3, where x = 2 was committed. In etcd, `--force-new-cluster` instead replaces the membership with the survivor alone, and etcd discourages it.
        zh: 我们关闭多数派规则，强制让 S3 当选。它在索引 3 提交了 no-op，而那里原本是已提交的 x = 2。etcd 的 `--force-new-cluster` 则是把成员配置改写为只剩幸存节点，官方不建议使用。
      - at: { line: read }
        claim: { type: all, conditions: [{ type: read, client: a, value: "1" }, { type: state, server: 3, key: x, value: "1" }] }
        highlight: client:a destroyed
        en: The cluster answers again, but client a reads x = 1. Its acknowledged write of 2 is lost, and nothing in S3's log shows that it ever existed.
        zh: 集群恢复了服务，客户端 a 却读到 x = 1。已确认的 x = 2 丢了，S3 的日志里没有它的任何痕迹。
    takeaway:
      en: Raft cannot recover without a majority (§2). Forcing a survivor to lead, or restoring a backup, can lose acknowledged writes. Use the most up-to-date copy, and make sure that the old servers never return. See [etcd's guide](https://etcd.io/docs/v3.6/op-guide/recovery/).
      zh: 没有多数派，Raft 无法自行恢复（§2）。强制幸存节点当 Leader，或者从备份恢复，都可能丢失已确认的写入。应选用最新的副本，并确保旧节点不会再上线。参见 [etcd 的灾难恢复文档](https://etcd.io/docs/v3.6/op-guide/recovery/)。
