keywords: [Figure 8 (e), Figure 8e, current-term entry, old entry committed, 图 8 (e), 当前任期的条目, 间接提交]

runs:
  main:
    steps:
      - at: { line: propose-x-3 }
        claim: { type: all, conditions: [{ type: log, server: 2, terms: [1, 2] }, { type: log, server: 5, terms: [1, 3] }] }
        highlight: "#2"
        en: After (a) and (b), two entries compete for index 2. S1 and S2 have x = 2 from term 2, and S5 has x = 3 from term 3. Neither is committed.
        zh: 经过 (a) 和 (b)，索引 2 上有两个条目在竞争：S1、S2 持有任期 2 的 x = 2，S5 持有任期 3 的 x = 3。两个都没有提交。
      - at: { line: s3-has-2-entries }
        rule: appendNew
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 4 }, { type: log, server: 3, terms: [1, 2] }, { type: not, condition: { type: committed, server: 1, index: 2 } }] }
        highlight: "S1#2 S2#2 S3#2 copies:S1#2"
        en: (c) S1 leads term 4 and has copied x = 2 to a majority. It may not commit the entry yet, because S5 could still win an election and overwrite it.
        zh: (c) S1 是任期 4 的 Leader，已把 x = 2 复制到多数派。但它还不能提交，因为 S5 仍可能当选并覆盖这个条目。
      - at: { line: s1-commits-3 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 1, index: 3, term: 4 }, { type: committed, server: 1, index: 2, term: 2 }, { type: log, server: 2, terms: [1, 2, 4] }, { type: log, server: 3, terms: [1, 2, 4] }] }
        highlight: "S1#2-3 S2#3 S3#3 copies:S1#3"
        en: (e) This time S1 replicates x = 4, an entry of its own term, to S2 and S3. It commits that entry by counting copies, and with it everything before it, including x = 2.
        zh: (e) 这一次，S1 把当前任期的条目 x = 4 复制给了 S2 和 S3。它按副本数提交了这个条目，之前的所有条目（包括 x = 2）也随之提交。
      - at: { line: after-timeout-s5 }
        predict:
          en: Next, S1 crashes and S5 returns, exactly as in (d). Can S5 win an election?
          zh: 接下来和 (d) 完全一样：S1 宕机，S5 重启。S5 能当选吗？
          options:
            - { en: "Yes, term 3 beats term 2", zh: 能，任期 3 比任期 2 新 }
            - { en: "No, S2 and S3 refuse", zh: 不能，S2 和 S3 会拒绝, correct: true }
          reason:
            en: Only the *last* entry is compared. The logs of S2 and S3 now end in term 4, which beats S5's term 3.
            zh: 比较的只是*最后*一个条目。S2、S3 的日志现在以任期 4 结尾，比 S5 的任期 3 新。
        rule: voteLog
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: voted, server: 4, candidate: 5 }, { type: term, server: 5, term: 5 }, { type: not, condition: { type: leader } }] }
        highlight: "votes S5#2 S2#3 S3#3 vote:S5>S3"
        main: logs
        en: S1 crashes. S5 restarts and runs for term 5, but only S4 votes for it. Two of five is not a majority, however often S5 tries.
        zh: S1 宕机。S5 重启后竞选任期 5，但只有 S4 投给了它。五个节点中的两个不是多数派，S5 再试多少次也没用。
      - at: { line: end }
        rule: truncate
        claim: { type: all, conditions: [{ type: leader, server: 2 }, { type: log, server: 5, terms: [1, 2, 4, 6] }, { type: converged }] }
        highlight: "#2"
        en: S2 wins instead, and x = 2 reaches every log. The entry that gets overwritten is S5's x = 3, which was never committed.
        zh: 当选的是 S2，x = 2 进入了所有节点的日志。被覆盖的是 S5 的 x = 3，它从未提交过。
    takeaway:
      en: Once an entry of the leader's own term is on a majority, no server without it can be elected. Any log that has it also has all the entries before it, so those are committed too (§5.4.2, Figure 8).
      zh: Leader 当前任期的条目一旦保存到多数派，没有它的节点就无法当选。而持有它的日志必然也持有它之前的全部条目，所以那些条目也一并提交了（§5.4.2，图 8）。
