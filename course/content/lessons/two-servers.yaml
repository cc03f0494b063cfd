keywords: [two servers, two nodes, 2-node cluster, even number, majority of two, standby, 两个节点, 双节点, 两台机器, 偶数节点, 双机热备]

runs:
  main:
    versus: three
    label: { en: Two servers, zh: 两个节点 }
    compare: { steps: [3, 4], facts: [{ of: running }, { of: operation, client: b }], highlight: "client:b S2" }
    steps:
      - at: { line: written }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: operation, client: a, outcome: ok }, { type: committed, server: 2, index: 2 }] }
        highlight: client:a copies:#2
        en: Client a writes x = 1, and it commits. A majority is more than half, so in a cluster of two it takes both servers.
        zh: 客户端 a 写入 x = 1，提交成功。多数派必须超过半数，所以在两个节点的集群里，两个都得算上。
      - at: { line: crash-s1 }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: state, server: 2, key: x, value: "1" }, { type: role, server: 2, role: follower }] }
        highlight: S1 S2#2
        en: The leader, S1, crashes. S2 is healthy, and has every committed entry.
        zh: Leader S1 宕机。S2 一切正常，已提交的条目它都有。
      - at: { line: refused }
        predict:
          en: S2 is the only server left, and its log is complete. What happens when it times out?
          zh: 只剩 S2 一个节点，它的日志是完整的。它超时后会怎样？
          options:
            - { en: It elects itself and takes over, zh: 给自己投票，当选并接管服务 }
            - { en: It stays a candidate, zh: 一直是 Candidate, correct: true }
            - { en: "It leads, but only for reads", zh: 当选，但只能读 }
          reason:
            en: S2 cannot tell a crash from a broken link. If one vote were enough, a broken link would leave two leaders that both commit writes.
            zh: S2 分不清对方是宕机了还是链路断了。如果一票就能当选，链路一断就会有两个 Leader 各自提交写入。
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 2, role: candidate }, { type: term, server: 2, term: 4 }, { type: operation, client: b, outcome: fail }, { type: not, condition: { type: leader } }] }
        highlight: S2 votes client:b
        en: S2 has started three elections and is in term 4. Each time it gets only its own vote, and it needs two. With no leader, client b is refused.
        zh: S2 连续发起了三次选举，任期已到 4。每次都只有自己的一票，而当选需要两票。没有 Leader，客户端 b 的写入被拒绝。
      - at: { line: end }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 5 }, { type: operation, client: b, outcome: ok }, { type: committed, server: 1, index: 4 }] }
        highlight: client:b copies:#4
        en: Only when S1 restarts can S2 win an election. Client b tries again, and the write commits on both servers.
        zh: 直到 S1 重启，S2 才赢得选举。客户端 b 重试，写入在两个节点上提交。
    takeaway:
      en: "Two servers keep a second copy of the data, but tolerate no failure: elections and commits need both (§5.2, §5.3). Either crash stops the cluster, so it is down more often than one server would be."
      zh: 两个节点多了一份数据副本，却容忍不了任何故障：选举和提交都离不开对方（§5.2、§5.3）。任何一个宕机都会让集群停摆，可用性反而不如单节点。

  three:
    steps:
      - at: { line: written }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: committed, server: 3, index: 2 }] }
        highlight: client:a copies:#2
        en: The same write commits in a cluster of three. A majority is still two servers, so one is to spare.
        zh: 同样的写入在三个节点的集群里提交。多数派仍是两个节点，于是有了一个余量。
      - at: { line: crash-s1 }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: state, server: 2, key: x, value: "1" }, { type: state, server: 3, key: x, value: "1" }] }
        highlight: S1
        en: S1 crashes, as before. This time two servers are left.
        zh: S1 同样宕机了，这次还剩两个节点。
      - at: { line: elected }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: voted, server: 3, candidate: 2 }] }
        highlight: S2 votes
        en: S2 times out and gets the vote of S3. With its own, that is two of three, and S2 becomes leader.
        zh: S2 超时，得到 S3 的一票，加上自己的一票就是三票中的两票，当选 Leader。
      - at: { line: end }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: b, outcome: ok }, { type: status, server: 1, status: crashed }, { type: committed, server: 2, index: 4 }] }
        highlight: client:b copies:#4
        en: Client b writes x = 2. It commits on S2 and S3 while S1 is still down.
        zh: 客户端 b 写入 x = 2。S1 还没恢复，S2 和 S3 就足以提交。
    takeaway:
      en: Three is the smallest cluster that keeps working after a crash, because the other two are still a majority (§2).
      zh: 三个节点是能容忍一次宕机的最小集群，因为剩下的两个仍是多数派（§2）。
