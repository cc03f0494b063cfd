keywords: [split brain, split-brain, network partition, two leaders, minority, 脑裂, 网络分区, 双主, 少数派]

runs:
  main:
    compare: { steps: [4, 3], facts: [{ of: state, key: x }], highlight: "#3 state" }
    steps:
      - &split
        at: { line: partition }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: agree }, { type: state, server: 5, key: x, value: before }] }
        highlight: S1 S2
        en: All five servers have x = before. Then a partition leaves the leader, S1, with only S2. Neither side can tell whether the other has crashed or is just unreachable.
        zh: 五个节点上都是 x = before。随后发生网络分区，Leader S1 身边只剩 S2。两边都无法判断对方是宕机了，还是只是联系不上。
      - at: { line: a-writes-x-minority, when: { type: entry, server: 2, index: 3 } }
        rule: appendNew
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: pending }, { type: not, condition: { type: committed, server: 1, index: 3 } }] }
        highlight: "client:a S1#3 S2#3 copies:S1#3"
        en: Client a writes x = minority through S1, which copies it to S2. Two copies of five are not a majority, so the entry stays uncommitted and the client waits.
        zh: 客户端 a 通过 S1 写入 x = minority，S1 把它复制给 S2。五个节点中只有两份副本，不够多数派，条目无法提交，客户端只能等待。
      - at: { line: s3-leads }
        predict:
          en: S1 is still running as leader. Can S3, S4 and S5 elect another one?
          zh: S1 仍在以 Leader 身份运行。S3、S4、S5 还能再选出一个 Leader 吗？
          options:
            - { en: "Yes, in a new term", zh: 能，在新的任期里, correct: true }
            - { en: Not until S1 steps down, zh: 不能，要等 S1 先退位 }
          reason:
            en: Raft guarantees one leader per *term*, not one at a time. Three servers are a majority, and they do not need the old leader's consent.
            zh: Raft 保证的是每个*任期*最多一个 Leader，而不是每个时刻最多一个。三个节点已是多数派，不需要旧 Leader 同意。
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: leader, server: 5, term: 2 }] }
        highlight: S1 S5
        en: "The other three miss the heartbeats and elect S5. Now two servers act as leader: S1 in term 1 and S5 in term 2. If both could commit, that would be *split brain*."
        zh: 另外三个节点收不到心跳，选出了 S5。现在有两个 Leader：任期 1 的 S1 和任期 2 的 S5。如果两个都能提交，那就是*脑裂*。
      - at: { line: s3-commits-3 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 5, index: 3, term: 2 }, { type: not, condition: { type: committed, server: 1, index: 3 } }, { type: operation, client: a, outcome: pending }] }
        highlight: "#3 copies:S1#3 client:a"
        main: logs
        en: Only one of the two leaders can commit. S5 commits its no-op at index 3 with three copies. S1's entry at the same index is stuck at two, and client a is still waiting.
        zh: 两个 Leader 中只有一个能提交。S5 凭三份副本提交了索引 3 上的 no-op。S1 在同一位置的条目始终只有两份，客户端 a 还在等。
      - at: { line: heal, when: { type: all, conditions: [{ type: log, server: 1, terms: [1, 1, 2] }, { type: log, server: 2, terms: [1, 1, 2] }, { type: operation, client: a, outcome: fail }] } }
        rule: higherTerm
        server: 1
        claim: { type: all, conditions: [{ type: role, server: 1, role: follower }, { type: term, server: 1, term: 2 }, { type: state, server: 1, key: x, value: before }] }
        highlight: "client:a S1#3 S2#3"
        main: logs
        en: The partition heals. S1 sees the higher term and *steps down* to follower, and S5's entry replaces x = minority. Client a's write fails. It was never told OK, so no promise is broken.
        zh: 分区恢复。S1 看到更高的任期，*退位*为 Follower，x = minority 被 S5 的条目覆盖。客户端 a 写入失败；它从未收到过成功响应，所以没有违背任何承诺。
    takeaway:
      en: A partition can leave two servers acting as leader, in different terms. Committing takes a majority, and at most one side has one (§5.3). The old leader steps down as soon as it sees the higher term (§5.1).
      zh: 网络分区可能造成两个任期不同的 Leader 并存。但提交需要多数派，而多数派最多只在一边（§5.3）。旧 Leader 一看到更高的任期就会退位（§5.1）。

  main/off:
    steps:
      - *split
      - at: { line: a-writes-x-minority, when: { type: committed, server: 1, index: 3 } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: state, server: 1, key: x, value: minority }, { type: log, server: 3, terms: [1, 1] }] }
        highlight: "client:a S1#3 S2#3 copies:S1#3"
        en: Here two servers count as a quorum. Client a writes x = minority, and S1 commits it with only S2's help. The client gets OK.
        zh: 这一次，两个节点就算 quorum。客户端 a 写入 x = minority，S1 只靠 S2 就完成了提交，客户端收到成功响应。
      - at: { line: s3-commits-3 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 4, term: 2 }, { type: committed, server: 1, index: 3, term: 1 }, { type: committed, server: 4, index: 3, term: 2 }, { type: violation, invariant: I5 }] }
        highlight: "#3 state"
        en: "The other side elects S4, which commits a different entry at index 3. This is *split brain*: two leaders commit, and the two sides disagree about x."
        zh: 另一边选出 S4，它在索引 3 上提交了另一个条目。这就是*脑裂*：两个 Leader 都在提交，两边的 x 已经不一样了。
      - at: { line: heal, when: { type: all, conditions: [{ type: log, server: 1, terms: [1, 1, 2] }, { type: log, server: 2, terms: [1, 1, 2] }] } }
        rule: truncate
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: state, server: 1, key: x, value: minority }, { type: leader, server: 4 }, { type: state, server: 4, key: x, value: before }] }
        highlight: "client:a #3 state"
        main: logs
        en: The partition heals, and S4 overwrites the entry. Client a was told OK, but its write is in no log, and the new leader has x = before. S1 and S2 have already applied it and cannot undo that.
        zh: 分区恢复，S4 覆盖了那个条目。客户端 a 收到过成功响应，它的写入却从所有日志里消失了，新 Leader 上仍是 x = before。S1、S2 已经应用了它，无法撤销。
    takeaway:
      en: Quorums smaller than a majority need not overlap, so both sides of a partition can commit. Acknowledged writes are lost, and servers apply different commands at the same index, which violates State Machine Safety (Figure 3).
      zh: 不过半的 quorum 可以互不相交，于是分区两边都能提交。已确认的写入会丢失，各节点在同一索引上应用不同的命令，违反了状态机安全性（图 3）。
