keywords: [disjoint majorities, two majorities, membership change, reconfiguration, Figure 10, 成员变更, 两个多数派, 不相交的多数派, 图 10]

runs:
  main:
    compare: { steps: [4, 4], facts: [{ of: leaders }] }
    steps:
      - &split
        at: { line: partition }
        claim: { type: all, conditions: [{ type: leader, server: 3, term: 1 }, { type: config, server: 3, voters: [1, 2, 3] }, { type: committed, server: 4, index: 3 }, { type: committed, server: 5, index: 3 }] }
        highlight: S4 S5
        en: S3 leads the voters S1, S2 and S3. S4 and S5 have caught up as learners and are about to become voters. Just then, a partition cuts off S1 and S2.
        zh: 投票成员是 S1、S2、S3，Leader 是 S3。S4、S5 已作为 Learner 追上日志，即将成为投票成员。就在这时，网络分区隔开了 S1 和 S2。
      - at: { line: after-change-voters }
        rule: configuration
        server: 3
        claim: { type: all, conditions: [{ type: log, server: 4, terms: [1, 1, 1, 1] }, { type: log, server: 5, terms: [1, 1, 1, 1] }, { type: config, server: 1, voters: [1, 2, 3] }, { type: not, condition: { type: committed, server: 3, index: 4 } }] }
        highlight: "S3#4 S4#4 S5#4"
        en: S3 appends a joint configuration, C_old,new, which needs a majority of the old three *and* of the new five. S4 and S5 receive it. S1 and S2 know only the old one.
        zh: S3 追加了联合配置 C_old,new：任何决定都要*同时*得到旧三节点和新五节点的多数派。S4、S5 收到了它，S1、S2 只知道旧配置。
      - &race
        at: { line: timeout-s4, afterMs: 8 }
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 1, role: candidate }, { type: role, server: 4, role: candidate }, { type: term, server: 1, term: 2 }, { type: term, server: 4, term: 2 }] }
        highlight: S1 S4
        en: S3 restarts and is no longer leader. S1 and S4 both start an election in term 2, each by the latest configuration in its own log.
        zh: S3 重启，不再是 Leader。S1 和 S4 同时发起任期 2 的选举，各自以自己日志中最新的配置为准。
      - at: { afterMs: 40 }
        predict:
          en: S1 can get two votes of the old three, and S4 three of the new five. Who wins?
          zh: S1 能拿到旧三节点中的两票，S4 能拿到新五节点中的三票。谁会当选？
          options:
            - { en: Both, zh: 都当选 }
            - { en: Only S1, zh: 只有 S1, correct: true }
            - { en: Only S4, zh: 只有 S4 }
          reason:
            en: Under the joint configuration S4 also needs two of the old three, and it has only S3.
            zh: 在联合配置下，S4 还需要旧三节点中的两票，而它只有 S3 这一票。
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 2 }, { type: role, server: 4, role: candidate }, { type: voted, server: 3, candidate: 4 }, { type: voted, server: 5, candidate: 4 }, { type: voted, server: 2, candidate: 1 }] }
        highlight: votes
        en: S1 wins with two of the old three. S4 has three of five, but only S3 among the old voters, so it cannot win. Both need the old majority, and only one can have it.
        zh: S1 凭旧三节点中的两票当选。S4 有五票中的三票，但旧成员里只有 S3 支持它，无法当选。双方都需要旧配置的多数派，而它只能归一方。
      - at: { line: after-b-writes-x-2 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: operation, client: b, outcome: fail }, { type: roles, role: leader, atLeast: 1, atMost: 1 }] }
        highlight: "client:a client:b"
        en: Client a's write commits through S1, and S4 refuses client b's. Only one side of the partition makes decisions.
        zh: 客户端 a 的写入通过 S1 提交，客户端 b 的写入被 S4 拒绝。分区两侧只有一侧能做决定。
      - at: { line: heal, when: { type: all, conditions: [{ type: entry, server: 3, command: x=1 }, { type: entry, server: 4, command: x=1 }, { type: entry, server: 5, command: x=1 }] } }
        rule: truncate
        claim: { type: all, conditions: [{ type: config, server: 4, voters: [1, 2, 3] }, { type: leader, server: 1, term: 2 }, { type: not, condition: { type: violation } }] }
        highlight: "#4"
        en: The network heals, and S1 overwrites the uncommitted joint entry. The change did not happen and can be tried again. No committed entry was lost.
        zh: 网络恢复，S1 覆盖了未提交的联合配置条目。这次变更没有生效，可以重来，已提交的条目一个也没丢。
    takeaway:
      en: Two of three and three of five need not share a server, so a direct switch can elect two leaders. Joint consensus requires both majorities during the change (§6, Figure 10).
      zh: 三个中的两个与五个中的三个可以没有交集，所以直接切换可能选出两个 Leader。联合共识要求变更期间同时获得两个多数派（§6，图 10）。

  main/off:
    steps:
      - *split
      - at: { line: after-change-voters }
        rule: configuration
        server: 3
        claim: { type: all, conditions: [{ type: config, server: 4, voters: [1, 2, 3, 4, 5] }, { type: config, server: 1, voters: [1, 2, 3] }, { type: committed, server: 3, index: 4 }] }
        highlight: "S3#4 S4#4 S5#4 configuration"
        en: "S3 switches straight to five voters, and commits the change with S4 and S5: three of five. S1 and S2 still believe that two of three are a majority."
        zh: S3 直接切换到五节点配置，并与 S4、S5 一起提交了它，正好是五个中的三个。S1、S2 却仍认为三个中的两个就是多数派。
      - *race
      - at: { when: { type: all, conditions: [{ type: leader, server: 1, term: 2 }, { type: leader, server: 4, term: 2 }] } }
        rule: winElection
        claim: { type: all, conditions: [{ type: violation, invariant: I1 }, { type: voted, server: 2, candidate: 1 }, { type: voted, server: 3, candidate: 4 }, { type: voted, server: 5, candidate: 4 }] }
        highlight: votes S1 S4
        en: S1 wins with two of three, and S4 with three of five. Nobody voted twice, yet term 2 has two leaders, because the two majorities share no server.
        zh: S1 凭三票中的两票当选，S4 凭五票中的三票当选。没有节点投过两次票，任期 2 却有两个 Leader，因为这两个多数派没有交集。
      - at: { line: after-b-writes-x-2 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: operation, client: b, outcome: ok }, { type: state, server: 1, key: x, value: "1" }, { type: state, server: 4, key: x, value: "2" }] }
        highlight: "client:a client:b state"
        en: Both leaders commit writes. Client a is told that x = 1, and client b that x = 2. The cluster has split into two histories that cannot be merged.
        zh: 两个 Leader 都在提交写入：客户端 a 的 x = 1 和客户端 b 的 x = 2 都成功了。集群分裂成两段无法合并的历史。
    takeaway:
      en: Servers switch configuration at different times. If an old majority and a new majority can be disjoint, each can elect a leader and commit its own entries (§6, Figure 10).
      zh: 各节点切换配置的时刻不同。只要新旧两个多数派可能不相交，它们就能各自选出 Leader、各自提交（§6，图 10）。
