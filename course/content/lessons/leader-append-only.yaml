keywords: [Leader Append-Only, append only, strong leader, rollback, 只追加, 强 Leader, 撤回, 回滚]

runs:
  main:
    steps:
      - at: { line: propose-x-2, afterMs: 8 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: log, server: 1, terms: [1, 1, 1] }, { type: not, condition: { type: committed, server: 1, index: 2 } }] }
        highlight: "S1#2-3"
        en: S1 leads term 1 and is cut off. It appends x = 1 and x = 2, but neither reaches a follower.
        zh: 任期 1 的 Leader S1 被隔离了。它追加了 x = 1 和 x = 2，但都没能复制给 Follower。
      - at: { line: after-propose-x-2 }
        predict:
          en: Nobody acknowledges the two entries for 700 ms. What does S1 do with them?
          zh: 700 ms 过去，这两个条目没得到任何确认。S1 会怎么处理它们？
          options:
            - { en: Remove them and report failure, zh: 删除，并报告失败 }
            - { en: Keep them and go on resending them, zh: 保留，继续重试, correct: true }
          reason:
            en: Perhaps only the replies were lost. If S1 reused those indexes, two different commands could have the same index and term.
            zh: 丢的也许只是响应。如果 S1 重新使用这些索引，就可能出现索引和任期都相同、命令却不同的两个条目。
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: log, server: 1, terms: [1, 1, 1] }, { type: not, condition: { type: committed, server: 1, index: 2 } }] }
        highlight: "S1#2-3"
        en: S1 keeps both entries. It cannot know whether a follower has them, so it must never put anything else at those indexes in this term.
        zh: S1 保留着这两个条目。它无法知道 Follower 是否已经收到，所以在本任期内绝不能往这些索引上写别的内容。
      - at: { line: converged }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: converged }, { type: log, server: 2, terms: [1, 1, 1, 1] }, { type: leader, server: 1, term: 1 }] }
        highlight: "#2-4"
        en: The network heals in time. S1 appends x = 3 after the waiting entries, and all three commit. The followers adapt to the leader's log, never the reverse.
        zh: 网络及时恢复。S1 把 x = 3 追加在后面，三个条目全部提交。永远是 Follower 向 Leader 的日志看齐，而不是反过来。
      - at: { line: not-s1-leads }
        rule: checkQuorum
        claim: { type: all, conditions: [{ type: role, server: 1, role: follower }, { type: entry, server: 1, index: 5, command: x=4 }, { type: not, condition: { type: committed, server: 1, index: 5 } }] }
        highlight: "S1 S1#5"
        en: S1 is cut off again and appends x = 4. This time it hears from no majority for so long that check-quorum, an extension to the paper, makes it step down. Even now it keeps the entry.
        zh: S1 再次被隔离，又追加了 x = 4。这次它太久没收到多数派的响应，按 Check-Quorum（论文之外的扩展）主动退位了。即便如此，它仍保留着这个条目。
      - at: { line: heal }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: committed, server: 2, index: 6 }, { type: entry, server: 1, index: 5, command: x=4 }] }
        highlight: "#5"
        en: S2 wins term 2 and commits different entries at indexes 5 and 6. Then the network heals.
        zh: S2 赢得任期 2，在索引 5、6 上提交了别的条目。随后网络恢复。
      - at: { when: { type: not, condition: { type: entry, server: 1, command: x=4 } } }
        rule: truncate
        claim: { type: all, conditions: [{ type: role, server: 1, role: follower }, { type: term, server: 1, term: 2 }, { type: leader, server: 2, term: 2 }] }
        highlight: "S1#5-6"
        en: "Only now does S1 lose x = 4: as a follower, on the orders of a newer leader. The property restricts the role of leader, not the server."
        zh: 直到这时 S1 才删掉 x = 4：它是以 Follower 的身份，按新 Leader 的要求删的。这条性质约束的是 Leader 这个角色，而不是某个节点。
    takeaway:
      en: A leader never overwrites or deletes entries in its own log; it only appends (Figure 3). So an index and a term always identify one command, which is what Log Matching is built on (§5.3).
      zh: Leader 从不覆盖或删除自己的日志，只会追加（图 3）。因此索引加任期总能唯一确定一条命令，这正是日志匹配性质的基础（§5.3）。
