keywords: [Log Matching, log matching property, induction, induction step, 日志匹配, 日志匹配性质, 归纳法, 归纳证明]

runs:
  main:
    steps:
      - at: { when: { type: leader, server: 1, term: 1 } }
        rule: noOp
        claim: { type: all, conditions: [{ type: log, server: 1, terms: [1] }, { type: log, server: 2, terms: [] }, { type: log, server: 3, terms: [] }] }
        highlight: "S1#1"
        en: First, an index and a term identify one command. A term has at most one leader, here S1, and a leader writes each index only once. It remains to show that the earlier entries match too.
        zh: 首先，索引加任期能唯一确定一条命令：一个任期至多一个 Leader（这里是 S1），而 Leader 在每个索引上只写一次。剩下要证明的是，之前的条目也都相同。
      - at: { when: { type: all, conditions: [{ type: log, server: 2, terms: [1] }, { type: log, server: 3, terms: [1] }] } }
        rule: appendNew
        claim: { type: log, server: 1, terms: [1] }
        highlight: "#1"
        en: "The base case: empty logs match. The followers have accepted index 1, which has nothing before it, so all logs are identical up to index 1."
        zh: 归纳基础：空日志彼此一致。Follower 接受了索引 1，它前面没有任何条目，所以各日志到索引 1 为止完全相同。
      - at: { line: s2-stores-x-1 }
        rule: appendNew
        claim: { type: all, conditions: [{ type: entry, server: 2, index: 2, command: x=1 }, { type: entry, server: 3, index: 2, command: x=1 }] }
        highlight: "#1-2"
        en: "The induction step: x = 1 came with `prevLogIndex` 1 and `prevLogTerm` 1. Each follower had that entry, so by the hypothesis it matched S1 up to index 1. Now it matches up to index 2."
        zh: 归纳步骤：x = 1 附带 `prevLogIndex` = 1、`prevLogTerm` = 1。Follower 有这个条目，由归纳假设，它到索引 1 都与 S1 一致；追加之后，就到索引 2 都一致。
      - at: { line: heal }
        rule: appendNew
        claim: { type: all, conditions: [{ type: log, server: 2, terms: [1, 1, 1, 1] }, { type: log, server: 3, terms: [1, 1] }] }
        highlight: "S2#3-4 S3#2"
        en: "S2 takes two more such steps while S3 is cut off. S3 is behind, but the property holds: it promises equal prefixes, not equal lengths. Now the network heals."
        zh: S3 被隔离期间，S2 又这样走了两步。S3 落后了，但性质依然成立：它保证的是前缀相同，而不是长度相同。现在网络恢复了。
      - at: { when: { type: message, kind: AppendEntriesReply, from: 3, to: 1 }, afterMs: 4 }
        predict:
          en: S1 now sends x = 4 for index 5, with `prevLogIndex` 4. What does S3 do?
          zh: S1 接着发来索引 5 的 x = 4，`prevLogIndex` 是 4。S3 会怎么做？
          options:
            - { en: "Reject it, since entry 4 is missing", zh: 拒绝，因为它缺少条目 4, correct: true }
            - { en: "Accept, and fill the gap later", zh: 先接受，以后再补空缺 }
          reason:
            en: Without the previous entry, the hypothesis says nothing about S3's prefix. Accepting would be a step without its premise.
            zh: 没有前一个条目，归纳假设就无法保证 S3 的前缀一致。此时接受，等于在前提不成立时做了一步归纳。
        rule: consistencyCheck
        server: 3
        claim: { type: all, conditions: [{ type: log, server: 3, terms: [1, 1] }, { type: entry, server: 2, index: 5, command: x=4 }] }
        highlight: "AppendEntriesReply:S3>S1 S1#4-5"
        main: logs
        en: S3 has no index 4, so it rejects x = 4. Its log does not change, so a rejection cannot break the property. S1 will go back to where the logs match.
        zh: S3 没有索引 4，所以拒绝了 x = 4。日志没有变化，所以拒绝不会破坏性质。S1 将回退到两份日志一致的位置。
      - at: { line: s3-has-3-entries }
        rule: appendNew
        claim: { type: all, conditions: [{ type: log, server: 3, terms: [1, 1, 1] }, { type: entry, server: 3, index: 3, command: x=2 }] }
        highlight: "S1#2-3 S3#2-3"
        en: "S1 sends x = 2 after index 2, term 1. S3 has that entry and accepts. This is the same step again: identical up to 2, therefore identical up to 3."
        zh: S1 发来 x = 2，前一个条目是索引 2、任期 1。S3 有这个条目，于是接受。还是同一步归纳：到索引 2 相同，所以到索引 3 也相同。
      - at: { line: s3-has-4-entries, when: { type: log, server: 3, terms: [1, 1, 1, 1, 1] } }
        rule: appendNew
        claim: { type: all, conditions: [{ type: entry, server: 3, index: 4, command: x=3 }, { type: entry, server: 3, index: 5, command: x=4 }] }
        highlight: "S3#4-5"
        en: Two more steps reach index 5. Followers gain entries in no other way, and deleting a conflicting suffix leaves the prefix intact. So the property always holds.
        zh: 再走两步就到了索引 5。Follower 只能以这种方式获得条目，而截断冲突的后缀也不影响前缀，所以性质始终成立。
    takeaway:
      en: Empty logs match, and a follower accepts entries only if it has the leader's previous entry. Each accepted AppendEntries therefore extends an identical prefix, and checking one index and term is as good as comparing whole logs (§5.3).
      zh: 空日志彼此一致，而 Follower 只有拥有 Leader 的前一个条目才会接受新条目。每次成功的 AppendEntries 都在延长相同的前缀，所以核对一个索引和任期，就等于比较了整段日志（§5.3）。
