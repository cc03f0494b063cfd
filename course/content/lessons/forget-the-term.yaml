keywords: [currentTerm, persist term, persistence, persistent state, hard state, term reuse, logical clock, 持久化, 持久化任期, 任期号, 任期回退, 逻辑时钟]

runs:
  main:
    compare: { steps: [5, 6], facts: [{ of: state, key: x }] }
    steps:
      - at: { line: a-writes-x-1, afterMs: 5 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: entry, server: 1, index: 2, term: 1, command: x=1 }, { type: term, server: 2, term: 1 }, { type: term, server: 3, term: 0 }] }
        highlight: S1#2
        en: S3 is cut off, and S1 has won term 1 with S2's vote. It appends x = 1 at index 2. No other server has this entry.
        zh: S3 被隔离，S1 靠 S2 的一票赢得任期 1，并在索引 2 追加了 x = 1。其他节点都还没有这个条目。
      - &both-crash
        at: { line: crash-s2, afterMs: 20 }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: status, server: 2, status: crashed }, { type: term, server: 3, term: 0 }] }
        highlight: S1 S2
        en: S1 and S2 both crash before any entry is replicated. The only running server, S3, has never heard of term 1.
        zh: 日志还没复制出去，S1 和 S2 就都宕机了。唯一还在运行的 S3 从没听说过任期 1。
      - at: { line: restart-s2 }
        predict:
          en: After a restart, S2 can read the term of its last log entry. Must it save `currentTerm` too?
          zh: 重启后，S2 可以从最后一个条目读到任期。它还必须单独保存 `currentTerm` 吗？
          options:
            - { en: "No, every entry has a term", zh: 不必，每个条目都带有任期 }
            - { en: "Yes, the entry's term may be too low", zh: 必须，条目的任期可能偏小, correct: true }
          reason:
            en: A server can vote in a term without receiving any entry of that term. S2 did exactly that.
            zh: 节点可能在某个任期投过票，却没收到该任期的任何日志。S2 正是这种情况。
        claim: { type: all, conditions: [{ type: term, server: 2, term: 1 }, { type: log, server: 2, terms: [] }] }
        highlight: S2 disk:S2
        en: S2 restarts and reads `currentTerm` = 1 from disk. Its log is empty, so this number is its only record that term 1 has been used.
        zh: S2 重启，从磁盘读回 `currentTerm` = 1。它的日志是空的，任期 1 已被用过这件事，只有这个数字记得。
      - at: { line: b-writes-x-2, when: { type: operation, client: b, outcome: ok } }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: entry, server: 2, index: 2, term: 2, command: x=2 }, { type: status, server: 1, status: crashed }] }
        highlight: S1#2 S2#2
        en: The partition heals, and S2 wins the next term, 2. It commits x = 2 at index 2. The two entries at that index have different terms, so Raft can tell them apart.
        zh: 分区恢复，S2 赢得下一个任期，即任期 2，并在索引 2 提交了 x = 2。这个位置上的两个条目任期不同，Raft 分得清。
      - at: { line: end }
        rule: truncate
        claim: { type: all, conditions: [{ type: log, server: 1, terms: [2, 2] }, { type: state, server: 1, key: x, value: "2" }, { type: agree }] }
        highlight: "state #2"
        en: S1 restarts. Its entries from term 1 conflict with the leader's, so they are replaced. All three servers have x = 2.
        zh: S1 重启。它那些任期 1 的日志与 Leader 的冲突，于是被替换。三个节点都得到 x = 2。
    takeaway:
      en: Terms are Raft's logical clock, and must never go back (§5.1). Persisting `currentTerm` ensures that a server never votes or campaigns in a term that it has already used (Figure 2).
      zh: 任期是 Raft 的逻辑时钟，绝不能倒退（§5.1）。持久化 `currentTerm`，节点才不会在已经用过的任期里再次投票或参选（图 2）。

  main/off:
    steps:
      - at: { line: a-writes-x-1, afterMs: 5 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: entry, server: 1, index: 2, term: 1, command: x=1 }, { type: term, server: 2, term: 1 }, { type: term, server: 3, term: 0 }] }
        highlight: S1#2 disk:S2
        en: S3 is cut off. S1 has won term 1 with S2's vote, and appends x = 1 at index 2. In this run no server writes its term to disk, which the checker already reports.
        zh: S3 被隔离。S1 靠 S2 的一票赢得任期 1，并在索引 2 追加了 x = 1。这一次所有节点都不把任期写入磁盘，检查器已经报告了这一点。
      - *both-crash
      - at: { line: restart-s2 }
        claim: { type: term, server: 2, term: 0 }
        highlight: S2 disk:S2
        en: S2 did not save its term, so it restarts in term 0. No running server knows that term 1 has had a leader.
        zh: S2 没有保存任期，重启后回到了任期 0。运行中的节点谁也不知道任期 1 已经有过 Leader。
      - at: { line: s2-leads }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 1 }, { type: violation, invariant: I1 }] }
        highlight: S2
        en: The partition heals. S2 increments its term to 1, and wins with S3's vote. It is the *second* leader of term 1.
        zh: 分区恢复。S2 把任期加到 1，靠 S3 的一票当选，成了任期 1 的*第二个* Leader。
      - at: { line: b-writes-x-2, when: { type: operation, client: b, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: entry, server: 2, index: 2, term: 1, command: x=2 }, { type: committed, server: 2, index: 2 }] }
        highlight: S1#2 S2#2
        en: S2 commits x = 2 at index 2. S1's disk holds x = 1 with the same index and the same term.
        zh: S2 在索引 2 提交了 x = 2。而 S1 磁盘上的 x = 1，索引和任期都与它相同。
      - at: { line: end }
        rule: consistencyCheck
        server: 1
        claim: { type: all, conditions: [{ type: state, server: 1, key: x, value: "1" }, { type: state, server: 2, key: x, value: "2" }, { type: operation, client: b, outcome: ok }] }
        highlight: "state #2"
        en: S1 restarts and passes the consistency check, which compares only index and term. It keeps x = 1 and applies it. If S1 leads again, client b's acknowledged write is gone.
        zh: S1 重启后通过了一致性检查，因为检查只比较索引和任期。它保留并应用了 x = 1。一旦 S1 再次成为 Leader，客户端 b 已确认的写入就没了。
    takeaway:
      en: If a term is used twice, two different entries can have the same index and term. Log Matching no longer holds, and the consistency check cannot notice (§5.3).
      zh: 任期号一旦重复使用，两个不同的条目就可能有相同的索引和任期。日志匹配性质不再成立，一致性检查也发现不了（§5.3）。
