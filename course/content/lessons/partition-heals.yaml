keywords: [log truncation, partition heals, uncommitted entries, overwrite, conflicting entries, old leader, rollback, 日志截断, 分区恢复, 未提交日志, 日志覆盖, 日志冲突, 回滚]

runs:
  main:
    steps:
      - at: { line: partition, afterMs: 5 }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: committed, server: 5, index: 1 }] }
        highlight: S1 S2
        en: A partition leaves the leader, S1, with only S2. S1 has not noticed yet. All five logs are still the same.
        zh: 网络分区后，Leader S1 身边只剩下 S2，而它还没有察觉。五份日志此时仍然相同。
      - at: { line: s2-stores-x-lost-1 }
        rule: appendNew
        claim: { type: all, conditions: [{ type: log, server: 2, terms: [1, 1, 1] }, { type: not, condition: { type: committed, server: 1, index: 2 } }, { type: operation, client: a, outcome: pending }] }
        highlight: "#2-3 client:a copies:S1#3"
        main: logs
        en: Client a sends two writes to S1, and S2 stores them too. Two of five is not a majority, so they stay uncommitted and the client gets no answer.
        zh: 客户端 a 向 S1 发来两个写入，S2 也保存了它们。五个中的两个不是多数派，所以它们无法提交，客户端也收不到响应。
      - at: { line: b-writes-x-kept, when: { type: operation, client: b, outcome: ok } }
        rule: checkQuorum
        claim: { type: all, conditions: [{ type: leader, server: 3, term: 2 }, { type: committed, server: 3, index: 3 }, { type: log, server: 1, terms: [1, 1, 1] }, { type: role, server: 1, role: follower }] }
        highlight: "#2-3"
        en: Check-quorum, an extension to the paper, has made S1 step down for lack of a majority. On the other side, S3 wins term 2 and commits x = kept. The two sides now have different entries at indexes 2 and 3.
        zh: S1 联系不上多数派，已按 Check-Quorum（论文之外的扩展）退位。另一侧的 S3 赢得任期 2，提交了 x = kept。现在两侧在索引 2 和 3 上的日志不一样了。
      - at: { line: heal, when: { type: all, conditions: [{ type: log, server: 1, terms: [1, 2, 2] }, { type: log, server: 2, terms: [1, 2, 2] }] } }
        predict:
          en: The network is about to heal. What happens to the two writes on S1 and S2?
          zh: 网络即将恢复。S1 和 S2 上的那两个写入会怎样？
          options:
            - { en: They are appended after x = kept, zh: 被追加到 x = kept 之后 }
            - { en: "They win, because they came first", zh: 它们更早，所以保留 }
            - { en: They are deleted, zh: 被删除, correct: true }
          reason:
            en: Raft never merges logs. Entries flow only from the leader to followers, and a follower deletes whatever conflicts with them.
            zh: Raft 从不合并日志。日志只从 Leader 流向 Follower，与之冲突的条目一律删除。
        rule: truncate
        claim: { type: all, conditions: [{ type: not, condition: { type: entry, server: 1, command: x=lost-1 } }, { type: entry, server: 2, index: 3, command: x=kept }] }
        highlight: S1#2-3 S2#2-3
        en: The network heals, and S3's entries reach S1 and S2. The terms conflict at index 2, so both *truncate* their logs from there and take the leader's entries.
        zh: 网络恢复，S3 的日志到达 S1 和 S2。索引 2 上的任期冲突，于是两者都从这里*截断*日志，换上 Leader 的条目。
      - at: { line: converged }
        claim: { type: all, conditions: [{ type: agree }, { type: state, server: 1, key: x, value: kept }, { type: operation, client: a, number: 1, outcome: fail }, { type: operation, client: a, number: 2, outcome: fail }] }
        highlight: state client:a
        en: Every server has x = kept. The deleted writes were never applied or acknowledged, so nothing has to be undone. Client a learns that they failed, and can send them again.
        zh: 所有节点都得到 x = kept。被删除的写入从未被应用，也从未被确认，所以无需回滚任何状态。客户端 a 得知写入失败，可以重新发送。
    takeaway:
      en: A follower deletes entries that conflict with the leader's log (§5.3). This is safe because a leader has every committed entry (§5.4), so only uncommitted entries can conflict.
      zh: Follower 会删除与 Leader 冲突的条目（§5.3）。这样做是安全的：Leader 拥有全部已提交的条目（§5.4），发生冲突的只可能是未提交的条目。
