keywords: [crash recovery, log replay, restart, volatile state, persistent state, lastApplied, 宕机恢复, 崩溃恢复, 日志重放, 日志回放, 易失状态]

runs:
  main:
    steps:
      - at: { line: a-writes-x-2, afterMs: 180 }
        claim: { type: all, conditions: [{ type: state, server: 3, key: x, value: "2" }, { type: durable, server: 3, index: 3 }, { type: agree }] }
        highlight: state S3 disk:S3
        main: logs
        en: Every server has the same log on disk, and has applied it to get x = 2. That value lives only in memory.
        zh: 每个节点的磁盘上都有同一份日志，应用之后得到 x = 2。这个值只存在于内存中。
      - at: { line: a-writes-x-3, when: { type: operation, client: a, number: 3, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: status, server: 3, status: crashed }, { type: state, server: 1, key: x, value: "3" }, { type: durable, server: 3, index: 3 }] }
        highlight: "S3 #4"
        en: S3 crashes. S1 and S2 are still a majority, and they commit x = 3 without it. S3's first three entries are safe on its disk.
        zh: S3 宕机了。S1 和 S2 仍是多数派，照常提交了 x = 3。S3 的前三个条目还好好地在磁盘上。
      - at: { line: restart-s3, afterMs: 1 }
        predict:
          en: S3 is about to restart, with x = 1 and x = 2 in its log. What is its value of x right after the restart?
          zh: S3 即将重启，日志里有 x = 1 和 x = 2。刚重启时，它的 x 是多少？
          options:
            - { en: "2", zh: "2" }
            - { en: Not set, zh: 没有值, correct: true }
            - { en: "3", zh: "3" }
          reason:
            en: A log can end with uncommitted entries, and `commitIndex` is not persisted. S3 must hear from a leader before it knows what is safe to apply.
            zh: 日志末尾可能有未提交的条目，而 `commitIndex` 并不持久化。S3 要先收到 Leader 的消息，才知道哪些可以应用。
        claim: { type: all, conditions: [{ type: log, server: 3, terms: [1, 1, 1] }, { type: state, server: 3, key: x }, { type: not, condition: { type: committed, server: 3, index: 1 } }] }
        highlight: state S3#1-3 disk:S3
        main: logs
        en: S3 restarts with its log, but with an empty state. Its `commitIndex` is 0 again, so it applies none of its entries yet.
        zh: S3 重启后日志还在，状态却是空的。它的 `commitIndex` 回到了 0，所以还不能应用任何条目。
      - at: { line: s3-applies-x-3 }
        rule: followCommit
        server: 3
        claim: { type: all, conditions: [{ type: state, server: 3, key: x, value: "3" }, { type: committed, server: 3, index: 4 }, { type: agree }] }
        highlight: state S3#1-4 disk:S3
        en: S1 sends the one entry that S3 missed, along with its `commitIndex`. S3 *replays* its log from the start and arrives at x = 3, like the others.
        zh: S1 补发了 S3 缺的那一条，并带上自己的 `commitIndex`。S3 从头*重放*日志，和其他节点一样得到 x = 3。
      - at: { line: a-op-4-ok }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: status, server: 2, status: crashed }, { type: operation, client: a, number: 4, outcome: ok }, { type: state, server: 3, key: x, value: "4" }] }
        highlight: S1#5 S3#5 copies:S1#5
        en: Now S2 crashes, and x = 4 commits on S1 and S3. Because S3 has the full log again, it can be part of a majority, or become the next leader.
        zh: 现在 S2 宕机，x = 4 靠 S1 和 S3 完成了提交。S3 重新拥有完整的日志，所以既能参与构成多数派，也能成为下一任 Leader。
    takeaway:
      en: The log is the durable record, and the state can be rebuilt from it. Only `currentTerm`, `votedFor` and the log must be on disk (Figure 2). Every server keeps the log because any of them may be needed for the next majority.
      zh: 日志才是持久的记录，状态可以由它重建。必须落盘的只有 `currentTerm`、`votedFor` 和日志（图 2）。每个节点都要保存日志，因为下一个多数派可能少不了它。
