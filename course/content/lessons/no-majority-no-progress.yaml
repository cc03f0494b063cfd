keywords: [quorum loss, lost quorum, majority down, unavailable, availability, liveness, 失去多数派, 过半宕机, 不可用, 可用性]

runs:
  main:
    steps:
      - at: { line: crash-s5, afterMs: 5 }
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: status, server: 3, status: crashed }, { type: status, server: 4, status: crashed }, { type: status, server: 5, status: crashed }, { type: state, server: 2, key: x, value: before }] }
        highlight: S1 S2
        en: All five servers stored x = before, and then three of them crashed. S1 is still the leader, with one follower left.
        zh: 五个节点都保存了 x = before，随后其中三个宕机。S1 仍是 Leader，但只剩下一个 Follower。
      - at: { line: a-writes-x-during, afterMs: 45 }
        predict:
          en: A client writes, and every running server stores the entry. Is it committed?
          zh: 客户端发来写入，所有存活的节点都保存了这个条目。它能提交吗？
          options:
            - { en: "No, it takes three", zh: 不能，需要三个, correct: true }
            - { en: "Yes, two out of two have it", zh: 能，两个节点都有了 }
          reason:
            en: A majority is counted over all five members. S1 cannot tell a crash from a partition, behind which the other three might elect a leader.
            zh: 多数派按全部五个成员计算。S1 分不清宕机和网络分区，而如果是分区，另外三个节点可能正在另选 Leader。
        rule: commitMajority
        claim: { type: all, conditions: [{ type: entry, server: 2, index: 3, command: x=during }, { type: not, condition: { type: committed, server: 1, index: 3 } }, { type: operation, client: a, outcome: pending }] }
        highlight: "#3 client:a copies:#3"
        main: logs
        en: Client a writes x = during. Both running servers store it, but two of five is not a majority. The entry stays uncommitted, and the client waits.
        zh: 客户端 a 写入 x = during。两个存活的节点都保存了它，但五个中的两个不是多数派。这个条目无法提交，客户端只能等待。
      - at: { line: a-op-unknown }
        rule: checkQuorum
        claim: { type: all, conditions: [{ type: not, condition: { type: leader } }, { type: operation, client: a, outcome: unknown }] }
        highlight: S1 client:a
        en: In the paper, S1 would stay leader. Here *check-quorum*, a common extension, has made it step down, because no majority answers. Nobody can collect three votes. Client a times out, not knowing whether its write will take effect.
        zh: 按论文，S1 会一直当着 Leader。这里开启了常见的扩展 *Check-Quorum*：得不到多数派的响应，S1 就退位。两个节点谁也凑不齐三票。客户端 a 等到超时，不知道自己的写入会不会生效。
      - at: { line: b-writes-y-nobody }
        claim: { type: all, conditions: [{ type: operation, client: b, outcome: fail }, { type: not, condition: { type: leader } }] }
        highlight: client:b
        en: With no leader, client b's write is refused. The cluster is unavailable, but it has told no client anything false.
        zh: 没有 Leader，客户端 b 的写入被直接拒绝。集群不可用了，但它没有给过任何客户端错误的答复。
      - at: { line: b-writes-x-after, when: { type: operation, client: b, number: 2, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 2 }, { type: committed, server: 2, index: 5 }, { type: entry, server: 2, index: 3, command: x=during }, { type: status, server: 4, status: crashed }] }
        highlight: "#3-5"
        en: "S3 restarts, and three servers are a majority. S2 wins and commits x = after. The earlier x = during was in its log, so that commits too: a timeout did not mean failure."
        zh: S3 重启，三个节点构成了多数派。S2 当选并提交了 x = after。之前的 x = during 也在它的日志里，于是一并提交：超时并不等于失败。
      - at: { line: converged }
        rule: appendNew
        claim: { type: all, conditions: [{ type: converged }, { type: state, server: 5, key: x, value: after }, { type: entry, server: 5, index: 2, command: x=before }] }
        highlight: S4 S5
        en: S4 and S5 restart and catch up. No acknowledged write was lost, and nobody had to repair anything.
        zh: S4 和 S5 重启后追上了日志。已确认的写入一个都没丢，也不需要任何人工修复。
    takeaway:
      en: Without a majority, Raft can neither commit nor elect a leader. It gives up availability to stay consistent, and resumes by itself when a majority is back (§2).
      zh: 没有多数派，Raft 既不能提交，也选不出 Leader。它牺牲可用性来保证一致性，等多数派恢复后会自动继续工作（§2）。
