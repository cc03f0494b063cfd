keywords: [Paxos, Multi-Paxos, Raft vs Paxos, Raft 与 Paxos]

runs:
  main:
    steps:
      - at: { line: written }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: committed, server: 1, index: 2 }, { type: entry, server: 2, index: 2, command: x=1 }, { type: log, server: 3, terms: [1] }] }
        highlight: "#2"
        en: S3 is cut off. The leader S1 copies x = 1 to S2, and commits it because a majority stores it. A Paxos leader would do the same.
        zh: S3 被隔离。Leader S1 把 x = 1 复制给 S2，凑够多数派后提交。Paxos 的 Leader 也是这样做的。
      - at: { line: s3-asks, afterMs: 10 }
        rule: startElection
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: role, server: 3, role: candidate }, { type: term, server: 3, term: 2 }, { type: message, kind: RequestVote, from: 3, to: 2 }] }
        highlight: S3 RequestVote:S3>S2
        en: S1 crashes, the partition heals, and S3 starts an election in term 2. In Raft, any server may be a candidate in any term. Paxos assigns each term to one server, so two candidates never share a term.
        zh: S1 宕机，分区恢复，S3 发起任期 2 的选举。在 Raft 中，任何节点都可以在任何任期参选。Paxos 则把每个任期预先分给一个节点，同一任期不会有两个 Candidate。
      - at: { line: refused }
        predict:
          en: S3 lacks x = 1. In Paxos, S2 would still vote for it. What does S2 do in Raft?
          zh: S3 没有 x = 1。换作 Paxos，S2 仍会投票给它。在 Raft 中，S2 会怎么做？
          options:
            - { en: "It votes, and sends x = 1 along", zh: 投票，并附上 x = 1 }
            - { en: It votes and sends no entries, zh: 投票，不附带条目 }
            - { en: It refuses to vote for S3, zh: 拒绝投票给 S3, correct: true }
          reason:
            en: A Raft vote carries no entries, so the winner must already have every committed one.
            zh: Raft 的选票不携带日志条目，所以当选者必须事先就有全部已提交的条目。
        rule: voteLog
        claim: { type: all, conditions: [{ type: term, server: 2, term: 2 }, { type: voted, server: 2 }, { type: not, condition: { type: leader } }] }
        highlight: "S2#2 S3#1 vote:S3>S2"
        main: logs
        en: S2 refuses, because S3's log is less up to date. In Paxos, S2 would send x = 1 with its vote, and S3 would add it to its log before leading.
        zh: S3 的日志比 S2 的旧，S2 拒绝投票。在 Paxos 中，S2 会随选票附上 x = 1，S3 先补齐日志，再成为 Leader。
      - at: { line: s2-leads }
        rule: noOp
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 3 }, { type: log, server: 2, terms: [1, 1, 3] }, { type: not, condition: { type: committed, server: 2, index: 2 } }] }
        highlight: "S2#2-3"
        main: logs
        en: S2 wins term 3, but never heard that x = 1 was committed. It leaves that entry in term 1 and appends a no-op. A Paxos leader would give x = 1 its own term and replicate it again.
        zh: S2 在任期 3 当选，但它不知道 x = 1 已经提交。它保留该条目的任期 1，再追加一个 no-op。Paxos 的 Leader 则会把 x = 1 改成自己的任期，重新复制。
      - at: { line: end }
        rule: followCommit
        claim: { type: all, conditions: [{ type: log, server: 3, terms: [1, 1, 3] }, { type: committed, server: 3, index: 3 }, { type: state, server: 3, key: x, value: "1" }] }
        highlight: "#2-3"
        main: logs
        en: S2 copies both entries to S3. Committing the no-op also commits x = 1, which still has term 1. Paxos would keep x = 1 at index 2 too, but with a newer term.
        zh: S2 把两个条目复制给 S3。no-op 提交时，x = 1 随之提交，任期仍是 1。Paxos 同样会把 x = 1 保留在索引 2，只是任期变大了。
    takeaway:
      en: Paxos proved hard to understand and to build systems on, so Raft was designed for clarity (§3). They differ mainly in how a leader takes over. Raft elects an up-to-date server (§5.4.1). Paxos can elect any server, then updates its log ([Howard and Mortier](https://arxiv.org/abs/2004.05074), 2020).
      zh: Paxos 难懂，也难以用来构建实际系统，所以才有了 Raft（§3）。两者主要区别在 Leader 如何接任：Raft 只选日志足够新的节点（§5.4.1）；Paxos 允许任何节点当选，再补齐日志。参见 [Howard 和 Mortier](https://arxiv.org/abs/2004.05074)（2020）。
