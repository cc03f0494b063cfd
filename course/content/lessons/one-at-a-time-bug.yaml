keywords: [single-server change bug, 2015 bug, membership bug, no-op before configuration change, 单节点成员变更的 bug, 单步变更 bug, 成员变更 bug]

runs:
  main:
    compare: { steps: [5, 5], facts: [{ of: overwritten, server: 2 }], highlight: "S2#3-4 S3#3-4" }
    steps:
      - &add
        at: { line: add-voter-s5 }
        rule: configuration
        server: 1
        claim: { type: all, conditions: [{ type: config, server: 1, voters: [1, 2, 3, 4, 5] }, { type: config, server: 2, voters: [1, 2, 3, 4] }, { type: not, condition: { type: committed, server: 1, index: 3 } }] }
        highlight: "S1#3"
        en: The voters are S1 to S4. The leader, S1, appends a configuration that adds S5, but is cut off before anyone receives it. Only S1 counts five voters.
        zh: 投票成员是 S1 到 S4。Leader S1 追加了加入 S5 的配置，但还没复制出去就被隔离了。只有 S1 按五个投票成员计算。
      - &second
        at: { line: partition }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: voted, server: 3, candidate: 2 }, { type: voted, server: 4, candidate: 2 }, { type: config, server: 2, voters: [1, 2, 3, 4] }] }
        highlight: "S2 S2#3"
        en: S2 wins term 2 with S3 and S4, knowing nothing of that change. Then the partition shifts, and S2 can reach only S3. An operator is about to ask it to remove S1.
        zh: S2 靠 S3、S4 的票赢得任期 2，对那次变更一无所知。接着分区变了，S2 只能连通 S3。这时运维人员要求它移除 S1。
      - at: { line: after-remove-s1 }
        predict:
          en: S2's log has no uncommitted configuration, and the change affects only one server. Is it safe to start?
          zh: S2 的日志里没有未提交的配置，这次变更也只涉及一个节点。现在开始安全吗？
          options:
            - { en: "No, another log may hold a change", zh: 不安全，别的日志里可能还有变更, correct: true }
            - { en: "Yes, both conditions are met", zh: 安全，两个条件都满足 }
          reason:
            en: S1's unfinished change can still come back. It differs from S2's by two servers, so their majorities need not overlap.
            zh: S1 那次未完成的变更仍可能复活。它与 S2 的新配置相差两个节点，两者的多数派可以没有交集。
        rule: refuseRequest
        claim: { type: all, conditions: [{ type: config, server: 2, voters: [1, 2, 3, 4] }, { type: not, condition: { type: committed, server: 2, index: 3 } }, { type: log, server: 3, terms: [1, 1, 2] }] }
        highlight: "S2#3 S3#3 copies:S2#3"
        en: S2 refuses, because it has not committed an entry in its own term. Its no-op needs three of the four voters, and has only two.
        zh: S2 拒绝了，因为它还没有提交过当前任期的条目。它的 no-op 需要四个投票成员中的三个，现在只有两个。
      - at: { line: s1-leads }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 3 }, { type: voted, server: 4, candidate: 1 }, { type: voted, server: 5, candidate: 1 }, { type: not, condition: { type: violation } }] }
        highlight: "votes S1#3"
        en: "S1, which check-quorum made step down, wins term 3 with S4 and S5: three of its five voters. Had S2's no-op been committed, S4 would have it and would have refused S1."
        zh: 已按 Check-Quorum 退位的 S1 靠 S4、S5 赢得任期 3，即它那五个成员中的三票。假如 S2 的 no-op 已经提交，S4 就会有这个条目，从而拒绝 S1。
      - at: { line: heal, when: { type: all, conditions: [{ type: log, server: 2, terms: [1, 1, 1, 3] }, { type: log, server: 3, terms: [1, 1, 1, 3] }] } }
        rule: truncate
        server: 2
        claim: { type: all, conditions: [{ type: config, server: 2, voters: [1, 2, 3, 4, 5] }, { type: not, condition: { type: violation } }] }
        highlight: "#3-4"
        en: The network heals, and S1's log replaces S2's no-op. S2 had committed nothing, so nothing is lost. Everyone agrees on five voters.
        zh: 网络恢复，S1 的日志覆盖了 S2 的 no-op。S2 没有提交过任何条目，所以什么都没丢。所有节点都认可五节点配置。
    takeaway:
      en: A new leader must commit an entry of its own term before it changes the membership. That commit stops any earlier leader's unfinished change from coming back. The condition was added in 2015 to the algorithm of dissertation §4.1.
      zh: 新 Leader 必须先提交一个当前任期的条目，才能变更成员。这次提交使前任未完成的变更再也无法复活。这个条件是 2015 年对博士论文 §4.1 算法的修正。

  main/off:
    steps:
      - *add
      - *second
      - at: { line: after-remove-s1 }
        rule: configuration
        server: 2
        claim: { type: all, conditions: [{ type: config, server: 2, voters: [2, 3, 4] }, { type: committed, server: 2, index: 4 }] }
        highlight: "S2#4 S3#4"
        en: Without the condition, S2 appends the configuration S2, S3, S4 and uses it at once. S2 and S3 are two of those three, so the removal of S1 commits.
        zh: 没有这个条件，S2 追加了配置 S2、S3、S4 并立即启用。S2 和 S3 已是三个中的两个，于是“移除 S1”提交了。
      - at: { line: s1-leads }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 3 }, { type: voted, server: 4, candidate: 1 }, { type: voted, server: 5, candidate: 1 }, { type: violation, invariant: I4 }] }
        highlight: "votes S2#4"
        en: "S1 wins term 3 with S4 and S5: three of its five voters. That majority shares no server with S2 and S3, so S1 lacks their committed entries."
        zh: 已按 Check-Quorum 退位的 S1 靠 S4、S5 赢得任期 3，即它那五个成员中的三票。这个多数派与 S2、S3 没有交集，所以 S1 缺少它们已提交的条目。
      - at: { line: heal, when: { type: all, conditions: [{ type: log, server: 2, terms: [1, 1, 1, 3] }, { type: log, server: 3, terms: [1, 1, 1, 3] }] } }
        rule: truncate
        server: 2
        claim: { type: all, conditions: [{ type: config, server: 2, voters: [1, 2, 3, 4, 5] }, { type: leader, server: 1, term: 3 }, { type: violation, invariant: I5 }] }
        highlight: "S2#3-4 S3#3-4"
        en: The network heals, and S1 overwrites two committed entries. The server that the operator removed is now the leader. Any write that S2 had committed would be gone too.
        zh: 网络恢复，S1 覆盖了两个已提交的条目。明明已被移除的节点反倒成了 Leader。S2 若提交过客户端的写入，也会一起丢失。
    takeaway:
      en: Each change differs from the old configuration by one server, but the two differ from each other by two. Their majorities can be disjoint, which breaks the overlap argument of dissertation §4.1.
      zh: 两次变更各自与旧配置只差一个节点，彼此却相差两个。它们的多数派可以不相交，博士论文 §4.1 中基于交集的论证就不成立了。
