keywords: [network blip, GC pause, zombie leader, stale leader, deposed leader, 网络抖动, 网络闪断, GC 停顿, 旧 Leader]

runs:
  main:
    steps:
      - at: { line: partition }
        claim: { type: all, conditions: [{ type: status, server: 1, status: paused }, { type: term, server: 2, term: 1 }, { type: role, server: 2, role: follower }] }
        highlight: S1
        en: S1 leads term 1. It freezes and drops off the network. Its clock stops too, so it will not even know that time has passed.
        zh: 任期 1 的 Leader S1 突然停顿，并与网络断开。它的时钟也停了，所以连时间过去了多久都不知道。
      - at: { line: a-op-ok }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: operation, client: a, outcome: ok }, { type: committed, server: 2, index: 3 }] }
        highlight: "S2 S2#3 client:a"
        main: logs
        en: S2 and S3 cannot tell this from a crash. They elect S2 in term 2 and commit x = new for client a.
        zh: 在 S2、S3 看来，这与宕机没有区别。它们选出任期 2 的 Leader S2，并为客户端 a 提交了 x = new。
      - at: { line: b-writes-x-old, afterMs: 8 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: leader, server: 2, term: 2 }, { type: entry, server: 1, command: x=old }, { type: operation, client: b, outcome: pending }] }
        highlight: "S1#2 AppendEntries:S1>S3"
        en: S1 comes back and carries on as leader of term 1. It accepts x = old from client b and sends the entry to S2 and S3.
        zh: S1 回来了，继续以任期 1 的 Leader 自居。它接受了客户端 b 的 x = old，并把条目发给 S2、S3。
      - at: { when: { type: message, kind: AppendEntriesReply, from: 3, to: 1 }, afterMs: 8 }
        predict:
          en: S1 can reach both other servers again. Can it commit x = old?
          zh: S1 又能连通另外两个节点了。它能提交 x = old 吗？
          options:
            - { en: "No, both will reject it", zh: 不能，两个节点都会拒绝, correct: true }
            - { en: "Yes, it needs only one more copy", zh: 能，只差一份副本 }
          reason:
            en: A majority moved to term 2 when it elected S2. Every majority that S1 could use includes a server that rejects term 1.
            zh: 选出 S2 时，多数派已经进入任期 2。S1 无论找哪个多数派，其中都有节点会拒绝任期 1。
        rule: appendTerm
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: not, condition: { type: entry, server: 2, command: x=old } }, { type: not, condition: { type: entry, server: 3, command: x=old } }] }
        highlight: AppendEntriesReply
        en: Both reject the entry, because it comes from term 1. Their replies carry their own term, 2.
        zh: 两个节点都拒绝了，因为请求来自任期 1。它们的响应里带着自己的任期 2。
      - at: { when: { type: role, server: 1, role: follower } }
        rule: higherTerm
        claim: { type: all, conditions: [{ type: term, server: 1, term: 2 }, { type: roles, role: leader, atLeast: 1, atMost: 1 }] }
        highlight: S1
        en: The first reply tells S1 that its term is over, and it steps down. Its own attempt to replicate is what exposed it.
        zh: 第一个响应就让 S1 知道自己的任期已经结束，它随即退位。正是这次复制尝试，让它发现自己已被取代。
      - at: { when: { type: operation, client: b, outcome: fail } }
        rule: truncate
        claim: { type: all, conditions: [{ type: entry, server: 1, command: x=new }, { type: not, condition: { type: entry, server: 1, command: x=old } }] }
        highlight: "S1#2-3 client:b"
        main: logs
        en: S2's entries replace x = old on S1. Client b is told that its write failed, and can retry with S2.
        zh: S2 的条目覆盖了 S1 上的 x = old。客户端 b 被告知写入失败，可以找 S2 重试。
    takeaway:
      en: A replaced leader can accept a write but cannot commit it, because a majority is already in a higher term. The first rejection makes it step down (§5.1). Reads need a check of their own (§8).
      zh: 被取代的 Leader 可以接受写入，却无法提交，因为多数派已进入更高的任期。第一次被拒绝，它就会退位（§5.1）。读请求则需要另外的检查（§8）。
