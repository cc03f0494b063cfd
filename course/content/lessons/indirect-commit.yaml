keywords: [indirect commit, commit prefix, inherited entries, leaderCommit, 间接提交, 顺带提交, 继承的条目]

runs:
  main:
    steps:
      - at: { line: crash-s1 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: entry, server: 2, index: 1, command: x=old }, { type: log, server: 3, terms: [] }] }
        highlight: "S1#1 S2#1"
        en: S1 appends x = old in term 1, copies it only to S2, and crashes. Leaders add no no-op in this run, so that each step can be seen.
        zh: S1 在任期 1 追加了 x = old，只复制给 S2 就宕机了。为了看清每一步，这里的 Leader 不写 no-op。
      - at: { line: s2-leads }
        rule: commitOwnTerm
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: log, server: 3, terms: [1] }, { type: log, server: 4, terms: [1] }, { type: log, server: 5, terms: [1] }, { type: not, condition: { type: committed, server: 2, index: 1 } }] }
        highlight: "#1 copies:S2#1"
        en: "S2 wins term 2 and copies x = old to everyone. All five logs have it, yet it is not committed: S2 counts copies only for entries of its own term."
        zh: S2 赢得任期 2，把 x = old 复制给了其余节点。五份日志里都有它，却仍未提交：S2 只对当前任期的条目按副本数提交。
      - at: { line: propose-x-new, afterMs: 8 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: log, server: 2, terms: [1, 2] }, { type: not, condition: { type: committed, server: 2, index: 1 } }] }
        highlight: "S2#2 AppendEntries"
        main: logs
        en: S2 appends x = new, an entry of term 2. A follower will accept it only if its log matches S2's up to index 1, so each acknowledgment also vouches for x = old.
        zh: S2 追加了任期 2 的条目 x = new。Follower 的日志必须到索引 1 都与 S2 一致才会接受它，所以每个确认同时也证明了 x = old 的存在。
      - at: { line: s2-commits-2 }
        predict:
          en: A majority acknowledges x = new at index 2. What is committed then?
          zh: 多数派确认了索引 2 的 x = new。此时哪些条目被提交？
          options:
            - { en: Both x = old and x = new, zh: x = old 和 x = new 都提交, correct: true }
            - { en: Only x = new, zh: 只有 x = new }
            - { en: Only x = old, zh: 只有 x = old }
          reason:
            en: "`commitIndex` marks a prefix of the log. Any future leader must have x = new, and by Log Matching it then has everything before it."
            zh: "`commitIndex` 标记的是日志的一个前缀。今后的 Leader 必然拥有 x = new，根据日志匹配性质，它也就拥有之前的所有条目。"
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 2, index: 2 }, { type: state, server: 2, key: x, value: new }] }
        highlight: "commit S2#1-2 copies:S2#2"
        en: S2's `commitIndex` jumps from 0 to 2. A majority of logs now end in term 2, so no server without both entries can be elected. x = old is committed *indirectly*.
        zh: S2 的 `commitIndex` 从 0 直接跳到 2。多数派的日志都以任期 2 结尾，缺少这两个条目的节点不可能再当选。x = old 就这样被*间接*提交了。
      - at: { line: s3-commits-2 }
        rule: followCommit
        claim: { type: all, conditions: [{ type: committed, server: 3, index: 2 }, { type: committed, server: 4, index: 2 }, { type: committed, server: 5, index: 2 }, { type: state, server: 3, key: x, value: new }] }
        highlight: "commit #1-2"
        en: The next heartbeat carries the new `commitIndex`. The followers apply x = old and then x = new, in log order.
        zh: 下一次心跳带来了新的 `commitIndex`。Follower 按日志顺序，先应用 x = old，再应用 x = new。
    takeaway:
      en: An entry from an earlier term commits when a later entry of the leader's own term does, because committing an index commits everything before it (§5.4.2). A new leader appends a no-op so that this need not wait for a client (§8).
      zh: 提交某个索引就等于提交它之前的全部条目，所以旧任期的条目会随当前任期的条目一起提交（§5.4.2）。新 Leader 追加 no-op，就是为了不必等客户端来写（§8）。
