keywords: [election restriction, up-to-date, lastLogTerm, lastLogIndex, Leader Completeness, 选举限制, 日志新旧, 投票规则, Leader 完备性]

runs:
  main:
    compare: { steps: [5, 5], facts: [{ of: operation, client: a }], highlight: "client:a #2" }
    steps:
      - &committed
        at: { when: { type: operation, client: a, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 1, index: 2 }, { type: log, server: 2, terms: [1, 1] }, { type: log, server: 3, terms: [1] }] }
        highlight: "client:a #2 copies:#2"
        main: logs
        en: While S3 is cut off, S1 and S2 store x = 1. They are a majority, so the entry is committed and client a gets OK.
        zh: S3 被隔离期间，S1 和 S2 保存了 x = 1。它们构成多数派，条目提交，客户端 a 收到成功响应。
      - &asks
        at: { line: timeout-s3, afterMs: 10 }
        rule: startElection
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: role, server: 3, role: candidate }, { type: term, server: 3, term: 2 }, { type: log, server: 3, terms: [1] }] }
        highlight: "RequestVote:S3>S2 S3#1 vote:S3>S2"
        main: logs
        en: S1 crashes, and the partition heals. S3 times out first and starts term 2. Its RequestVote describes its last entry, with `lastLogTerm` = 1 and `lastLogIndex` = 1.
        zh: S1 宕机，分区恢复。S3 最先超时，发起任期 2 的选举。它的 RequestVote 带着自己最后一个条目的信息：`lastLogTerm` = 1，`lastLogIndex` = 1。
      - at: { line: after-timeout-s3 }
        predict:
          en: S3 has the higher term, and S2 has not voted in it. Does S2 vote for S3?
          zh: S3 的任期更高，S2 在这个任期也还没投过票。S2 会投给 S3 吗？
          options:
            - { en: "No, S3's log is less up to date", zh: 不会，S3 的日志较旧, correct: true }
            - { en: "Yes, the higher term wins", zh: 会，任期高的优先 }
          reason:
            en: Any server can raise its term just by timing out. A vote also requires a log that is at least as *up to date* as the voter's.
            zh: 任何节点只要超时就能抬高任期。要得到选票，它的日志还必须*至少和投票者的一样新*。
        rule: voteLog
        claim: { type: all, conditions: [{ type: term, server: 2, term: 2 }, { type: not, condition: { type: voted, server: 2, candidate: 3 } }, { type: not, condition: { type: leader } }] }
        highlight: "votes S2#2 S3#1 vote:S3>S2"
        main: logs
        en: S2 compares the two last entries. The later term wins; if the terms are equal, as here, the longer log wins. S2's log is longer, so it moves to term 2 but refuses the vote.
        zh: S2 比较双方的最后一个条目：任期大的较新；任期相同（这里正是如此）则日志长的较新。S2 的日志更长，所以它进入任期 2，但拒绝投票。
      - at: { when: { type: leader, server: 2 } }
        rule: voteLog
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 3 }, { type: voted, server: 3, candidate: 2 }] }
        highlight: "votes S2#2 vote:S2>S3"
        main: logs
        en: S2 times out and starts term 3. S3 makes the same comparison, finds S2's log more up to date, and votes for it. The new leader has x = 1.
        zh: S2 超时，发起任期 3 的选举。S3 做同样的比较，发现 S2 的日志较新，于是投票给它。新 Leader 持有 x = 1。
      - at: { line: a-op-ok }
        rule: appendNew
        claim: { type: all, conditions: [{ type: read, client: a, value: "1" }, { type: entry, server: 3, index: 2, command: x=1 }] }
        highlight: "client:a #2"
        en: S2 copies the entry to S3, and client a reads back x = 1. The write has outlived the leader that accepted it.
        zh: S2 把条目复制给 S3，客户端 a 读回了 x = 1。接受这次写入的 Leader 已经宕机，写入却保留了下来。
    takeaway:
      en: A server votes only for a log at least as up to date as its own, comparing the last entry's term first and the length second (§5.4.1). Every majority includes a server with each committed entry, so every new leader has them all. This is Leader Completeness.
      zh: 节点只投票给日志不比自己旧的 Candidate：先比最后一个条目的任期，再比长度（§5.4.1）。每个已提交的条目在任何多数派里都有节点持有，所以新 Leader 必定拥有全部已提交的条目。这就是 Leader 完备性。

  main/off:
    steps:
      - *committed
      - *asks
      - at: { when: { type: leader, server: 3 } }
        rule: voteLog
        claim: { type: all, conditions: [{ type: voted, server: 2, candidate: 3 }, { type: violation, invariant: I4 }] }
        highlight: "votes #2 vote:S3>S2"
        main: logs
        en: S2 votes without comparing logs, and S3 becomes leader. S3 has never seen x = 1, so it puts its own no-op at index 2.
        zh: S2 不比较日志就投了票，S3 当选 Leader。S3 从没见过 x = 1，于是把自己的 no-op 写在了索引 2 上。
      - at: { line: after-timeout-s3 }
        rule: truncate
        claim: { type: all, conditions: [{ type: log, server: 2, terms: [1, 2] }, { type: durable, server: 1, index: 2 }] }
        highlight: "#2"
        en: In a conflict the leader's log always wins. S2 deletes x = 1, a committed entry, and stores the no-op instead. The only copy left is on the crashed S1.
        zh: 日志冲突时总是以 Leader 为准。S2 删掉了已提交的 x = 1，换成 no-op。仅存的一份副本在已宕机的 S1 上。
      - at: { line: a-op-ok }
        rule: readIndex
        claim: { type: all, conditions: [{ type: read, client: a }, { type: leader, server: 2 }, { type: state, server: 2, key: x }] }
        highlight: "client:a"
        en: Another election cannot bring the entry back. Client a, which was told OK, reads x and finds no value.
        zh: 再换一次 Leader 也找不回这个条目。客户端 a 明明收到过成功响应，现在读 x 却什么也读不到。
    takeaway:
      en: Entries flow only from the leader to its followers. A leader that lacks a committed entry therefore erases it, which is why such a server must never be elected (§5.4.1).
      zh: 日志只会从 Leader 流向 Follower。Leader 缺了某个已提交的条目，就会把它从别的节点上抹掉，所以这样的节点绝不能当选（§5.4.1）。
