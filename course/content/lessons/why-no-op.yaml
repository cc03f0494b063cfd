keywords: [no-op, noop, no op, empty entry, blank entry, new leader, 空日志, 空条目, 空操作]

runs:
  main:
    compare: { steps: [5, 3], facts: [{ of: operation, client: b }] }
    steps:
      - at: { line: crash-s1 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: status, server: 1, status: crashed }, { type: entry, server: 2, index: 2, command: x=1 }, { type: not, condition: { type: committed, server: 2, index: 2 } }] }
        highlight: "client:a S2#2 S3#2 S4#2"
        main: logs
        en: While S5 is down, S1 commits x = 1, tells client a, and crashes before telling anyone else. S2, S3 and S4 store the entry but do not know that it is committed.
        zh: S5 宕机期间，S1 提交了 x = 1 并答复客户端 a，还没来得及通知其他节点就宕机了。S2、S3、S4 保存着这个条目，却不知道它已经提交。
      - at: { line: timeout-s2, when: { type: voted, server: 3, candidate: 2 }, afterMs: 10 }
        claim: { type: all, conditions: [{ type: role, server: 2, role: candidate }, { type: term, server: 2, term: 2 }, { type: log, server: 4, terms: [1, 1] }, { type: not, condition: { type: entry, server: 5, command: x=1 } }, { type: not, condition: { type: committed, server: 2, index: 2 } }] }
        highlight: "S2#2 commit"
        en: S2 is about to win term 2. It *has* x = 1, but its `commitIndex` does not cover the entry, so it has not applied it.
        zh: S2 即将赢得任期 2。它*持有* x = 1，但 `commitIndex` 还没到这个条目，所以也没有应用它。
      - at: { line: b-reads-x }
        predict:
          en: All servers but S5 store x = 1. May the new leader conclude from these copies that it is committed?
          zh: 除了 S5，其他节点都保存着 x = 1。新 Leader 能凭这些副本断定它已经提交吗？
          options:
            - { en: "Yes, a majority is enough", zh: 能，有多数派就够了 }
            - { en: "No, it is from an earlier term", zh: 不能，它是旧任期的条目, correct: true }
          reason:
            en: A leader counts copies only for entries of its own term. An older entry can be overwritten even on a majority, by a server that lacks it (Figure 8).
            zh: Leader 只按副本数提交当前任期的条目。旧任期的条目即使在多数派上，也可能被缺少它的节点覆盖（图 8）。
        rule: noOp
        claim: { type: all, conditions: [{ type: log, server: 2, terms: [1, 1, 2] }, { type: operation, client: b, outcome: pending }] }
        highlight: "S2#3 client:b"
        main: logs
        en: S2 needs an entry of its own term, so it appends an empty one at once, the *no-op*. Client b asks for x and has to wait, because S2 does not yet know what is committed.
        zh: S2 需要一个当前任期的条目，于是立刻追加一个空条目，即 *no-op*。客户端 b 来读 x，只能先等着，因为 S2 还不知道哪些条目已经提交。
      - at: { when: { type: committed, server: 2, index: 3 } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 2, index: 3, term: 2 }, { type: state, server: 2, key: x, value: "1" }] }
        highlight: "S2#2-3 commit copies:#3"
        en: S3 and S4 store the no-op, and S2 commits it. Everything before a committed entry is committed too, so S2 now knows that x = 1 is, and applies it.
        zh: S3 和 S4 保存了 no-op，S2 将它提交。已提交条目之前的条目必然也已提交，S2 由此得知 x = 1 已提交，并应用了它。
      - at: { when: { type: operation, client: b, outcome: ok } }
        rule: readIndex
        claim: { type: read, client: b, value: "1" }
        highlight: "client:b"
        en: Client b gets 1. The new leader is fully up to date, without having to wait for a client to write something.
        zh: 客户端 b 读到 1。新 Leader 不必等哪个客户端来写入，就掌握了最新的状态。
    takeaway:
      en: A leader directly commits only entries of its own term. The no-op gives it one straight away, and once that commits, the leader knows that all it inherited is committed and can serve reads (§5.4.2, §8).
      zh: Leader 只能直接提交当前任期的条目。no-op 让它一上任就有这样一个条目，它一提交，Leader 就知道继承来的条目都已提交，可以开始处理读请求（§5.4.2、§8）。

  main/off:
    steps:
      - at: { line: crash-s1 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: status, server: 1, status: crashed }, { type: entry, server: 2, index: 1, command: x=1 }, { type: not, condition: { type: committed, server: 2, index: 1 } }] }
        highlight: "client:a S2#1 S3#1 S4#1"
        main: logs
        en: In this run leaders append no no-op. S1 commits x = 1, tells client a, and crashes before telling anyone else.
        zh: 这一次 Leader 不写 no-op。S1 提交了 x = 1 并答复客户端 a，还没来得及通知其他节点就宕机了。
      - at: { line: b-reads-x }
        rule: refuseRequest
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: operation, client: b, outcome: fail }, { type: state, server: 2, key: x }] }
        highlight: "client:b S2#1"
        main: logs
        en: S2 wins term 2. x = 1 is committed, but S2 cannot tell, because the entry is from term 1. Client b asks for x. Answering "no value" would miss an acknowledged write, so S2 refuses.
        zh: S2 赢得任期 2。x = 1 其实已经提交，但它是任期 1 的条目，S2 无从确认。客户端 b 来读 x。回答“没有值”会漏掉一次已确认的写入，所以 S2 只能拒绝。
      - at: { line: after-b-reads-x }
        rule: commitOwnTerm
        claim: { type: all, conditions: [{ type: leader, server: 2 }, { type: not, condition: { type: committed, server: 2, index: 1 } }] }
        highlight: "#1 commit client:b"
        main: logs
        en: A second later nothing has changed. The leader is healthy and has a majority, yet it can serve no reads. Heartbeats do not help, because they add no entry.
        zh: 一秒过去，毫无变化。Leader 运行正常，也有多数派支持，却处理不了任何读请求。心跳帮不上忙，因为心跳不产生条目。
      - at: { line: b-reads-x-again, when: { type: operation, client: b, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 2, index: 2, term: 2 }, { type: read, client: b, value: "1" }] }
        highlight: "S2#1-2 client:b client:c"
        main: logs
        en: Client c happens to write y. That entry is from term 2, so S2 commits it, and learns that x = 1 is committed too. Only now can client b read x. Had nobody written, reads would have failed indefinitely.
        zh: 客户端 c 碰巧写入了 y。这是任期 2 的条目，S2 提交了它，也就知道 x = 1 已经提交，客户端 b 这才读到 x。要是一直没人写，读请求就会一直失败。
    takeaway:
      en: Without the no-op, no data is lost. But until the next write arrives, a new leader does not know which of its inherited entries are committed, and cannot serve reads (§8).
      zh: 没有 no-op 不会丢数据。但在下一次写入到来之前，新 Leader 不知道继承来的条目哪些已经提交，也就无法处理读请求（§8）。
