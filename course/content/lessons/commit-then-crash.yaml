keywords: [crash after commit, commitIndex lost, acknowledged write, failover, 提交后宕机, 已确认的写入, 故障切换]

runs:
  main:
    steps:
      - at: { line: a-writes-x-1, when: { type: all, conditions: [{ type: entry, server: 2, command: x=1 }, { type: entry, server: 3, command: x=1 }] }, afterMs: 8 }
        rule: appendNew
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: pending }, { type: not, condition: { type: committed, server: 1, index: 2 } }] }
        highlight: "#2 AppendEntriesReply"
        en: Client a writes x = 1. S2 and S3 have stored the entry, and their acknowledgments are on the way to S1.
        zh: 客户端 a 写入 x = 1。S2、S3 已保存这个条目，确认正在返回 S1 的路上。
      - at: { line: crash-s1 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: status, server: 1, status: crashed }, { type: not, condition: { type: committed, server: 2, index: 2 } }, { type: not, condition: { type: committed, server: 3, index: 2 } }] }
        highlight: "client:a commit"
        main: logs
        en: S1 commits x = 1, answers the client and crashes. The followers would have learned of the commit from its next message. Their `commitIndex` is still 1.
        zh: S1 提交 x = 1，响应客户端，随即宕机。Follower 本该从它的下一条消息得知这次提交，现在它们的 `commitIndex` 还停在 1。
      - at: { line: s2-leads }
        predict:
          en: To S2 and S3, x = 1 looks uncommitted. What will the next leader do with it?
          zh: 在 S2、S3 看来，x = 1 尚未提交。下一任 Leader 会怎么处理它？
          options:
            - { en: Keep it and commit it, zh: 保留并提交, correct: true }
            - { en: Discard it, zh: 丢弃 }
            - { en: Ask the client, zh: 询问客户端 }
          reason:
            en: A leader never deletes entries from its log. It does not need to know which ones were committed, because it commits them all.
            zh: Leader 从不删除自己日志里的条目。它不需要知道哪些已经提交，因为它会把它们全部提交。
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: entry, server: 2, index: 2, command: x=1 }, { type: not, condition: { type: committed, server: 2, index: 2 } }] }
        highlight: "S2#2-3"
        en: "S2 wins term 2. It has x = 1, as any winner must: a majority stores the entry and would refuse a candidate without it. S2 keeps it and appends a no-op."
        zh: S2 赢得任期 2。它拥有 x = 1，换谁当选都一样：多数派保存着这个条目，不会投给缺少它的 Candidate。S2 保留它，并追加一个 no-op。
      - at: { when: { type: committed, server: 2, index: 3 } }
        rule: advanceCommit
        claim: { type: state, server: 2, key: x, value: "1" }
        highlight: "commit S2#2-3"
        en: The no-op reaches a majority and commits, and with it everything before it. S2 now knows what S1 knew, and applies x = 1.
        zh: no-op 复制到多数派后提交，之前的条目随之提交。S2 这才知道 S1 早已知道的事，并应用了 x = 1。
      - at: { line: a-op-ok }
        rule: readIndex
        claim: { type: read, client: a, value: "1" }
        highlight: "client:a"
        en: Client a reads x from the new leader and gets 1. The answer that S1 gave before it crashed still holds.
        zh: 客户端 a 从新 Leader 读到 x 等于 1。S1 宕机前给出的答复依然有效。
    takeaway:
      en: The write is safe. It is protected by the copies on a majority and by the election restriction, not by anyone's `commitIndex` (§5.4.1). The new leader rediscovers the commit by committing an entry of its own term (§8).
      zh: 写入不会丢。保护它的是多数派上的副本和选举限制，而不是哪个节点的 `commitIndex`（§5.4.1）。新 Leader 提交一个当前任期的条目，就能重新确定提交位置（§8）。
