keywords: [stale term, old term, delayed message, stale message, step down, fencing, 过期任期, 过期消息, 消息延迟, 退位]

runs:
  main:
    compare: { steps: [5, 5], facts: [{ of: leaders }, { of: copies, command: x=new }] }
    steps:
      - &cut
        at: { line: partition }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: entry, server: 1, command: x=old }, { type: message, kind: AppendEntries, from: 1, to: 3 }] }
        highlight: "S1#2 AppendEntries:S1>S3"
        en: S1 leads term 1 and appends x = old, but is cut off. One AppendEntries, to S3, is held up in the network. S1's clock is slow, so it will not notice soon that it is alone.
        zh: 任期 1 的 Leader S1 追加了 x = old，随即被隔离。发给 S3 的那条 AppendEntries 滞留在网络中。S1 的时钟偏慢，短时间内察觉不到自己已失联。
      - at: { line: b-writes-x-new, when: { type: entry, server: 3, command: x=new } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: leader, server: 1, term: 1 }, { type: message, kind: AppendEntries, from: 1, to: 3 }] }
        highlight: "S3#2-3 AppendEntries:S1>S3"
        en: The others elect S2 in term 2, and client b writes x = new. S3 now has S2's entries at indexes 2 and 3. The old message is about to arrive.
        zh: 其余节点选出了任期 2 的 Leader S2，客户端 b 写入 x = new。S3 的索引 2、3 上现在是 S2 的条目。那条旧消息就要到了。
      - at: { line: deliver-append-entries-to-s3 }
        rule: appendTerm
        predict:
          en: The old AppendEntries wants x = old at index 2, and its previous entry matches. What does S3 do?
          zh: 旧的 AppendEntries 要把 x = old 写到索引 2，而且它的前一个条目能对上。S3 会怎么做？
          options:
            - { en: Overwrite index 2, zh: 覆盖索引 2 }
            - { en: Reject the message, zh: 拒绝这条消息, correct: true }
          reason:
            en: Every message carries its sender's term. A server rejects a lower term before it even looks at the log.
            zh: 每条消息都带着发送方的任期。只要任期比自己的低，节点就直接拒绝，根本不看日志。
        claim: { type: all, conditions: [{ type: log, server: 3, terms: [1, 2, 2] }, { type: not, condition: { type: message, kind: AppendEntries, from: 1, to: 3 } }, { type: operation, client: b, outcome: ok }] }
        highlight: "S3 S3#2-3"
        en: S3 is in term 2 and the message is from term 1, so S3 rejects it. Otherwise a former leader could overwrite x = new, which is committed.
        zh: S3 在任期 2，消息来自任期 1，所以被拒绝。否则，前任 Leader 就能覆盖已提交的 x = new。
      - &healed
        at: { line: heal }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: leader, server: 2, term: 2 }] }
        highlight: S1 S2
        en: The network heals. S1 still believes that it leads term 1. The next message that it receives will carry term 2.
        zh: 网络恢复了。S1 仍以为自己是任期 1 的 Leader，而它收到的下一条消息将带着任期 2。
      - at: { when: { type: all, conditions: [{ type: role, server: 1, role: follower }, { type: entry, server: 1, command: x=new }] } }
        rule: higherTerm
        claim: { type: all, conditions: [{ type: term, server: 1, term: 2 }, { type: not, condition: { type: entry, server: 1, command: x=old } }, { type: roles, role: leader, atLeast: 1, atMost: 1 }] }
        highlight: "S1 S1#2-3"
        en: S1 sees the higher term, adopts it and steps down. As a follower it replaces x = old, which was never committed, with S2's entries.
        zh: S1 看到更高的任期，更新任期并退位。成为 Follower 后，它用 S2 的条目替换了从未提交的 x = old。
    takeaway:
      en: Terms are a logical clock. A server rejects any request from a lower term, and becomes a follower when it sees a higher one. Together these two rules make old leaders and late messages harmless (§5.1).
      zh: 任期是一种逻辑时钟：请求的任期更低就拒绝，看到更高的任期就变为 Follower。有了这两条规则，旧 Leader 和迟到的消息都不会造成危害（§5.1）。

  main/off:
    steps:
      - *cut
      - at: { line: deliver-append-entries-to-s3 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: log, server: 3, terms: [1, 2, 2] }, { type: operation, client: b, outcome: ok }, { type: violation, invariant: I22 }] }
        highlight: "S3#2-3"
        en: S2 leads term 2 and commits x = new, and S3 rejects the late message. But servers now adopt a higher term without resetting their role, so followers briefly took S1 for the leader of term 2.
        zh: S2 成为任期 2 的 Leader 并提交了 x = new，S3 也拒绝了迟到的消息。但现在节点更新任期时不再重置角色，Follower 一度把 S1 当成了任期 2 的 Leader。
      - *healed
      - at: { when: { type: term, server: 1, term: 2 } }
        rule: higherTerm
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 2 }, { type: leader, server: 2, term: 2 }, { type: violation, invariant: I1 }] }
        highlight: S1 S2
        en: S1 adopts term 2 but does not step down. Term 2 now has two leaders, and nobody elected S1. Its messages no longer look out of date.
        zh: S1 把任期更新为 2，却没有退位。任期 2 出现了两个 Leader，其中 S1 根本没有经过选举。它的消息看起来也不再过期了。
      - at: { when: { type: all, conditions: [{ type: entry, server: 3, command: x=old }, { type: entry, server: 4, command: x=old }, { type: entry, server: 5, command: x=old }] } }
        rule: truncate
        claim: { type: all, conditions: [{ type: not, condition: { type: entry, server: 3, command: x=new } }, { type: not, condition: { type: entry, server: 4, command: x=new } }, { type: not, condition: { type: entry, server: 5, command: x=new } }, { type: operation, client: b, outcome: ok }] }
        highlight: "#2-3 client:b"
        main: logs
        en: S3, S4 and S5 accept S1's x = old and delete x = new. Client b was told that its write succeeded, and now only S2's log has it.
        zh: S3、S4、S5 接受了 S1 的 x = old，删掉了 x = new。客户端 b 已被告知写入成功，可这个条目现在只剩 S2 的日志里还有。
    takeaway:
      en: Leadership is valid only for the term in which it was won. A leader that carries its role into a higher term passes every term check and can overwrite committed entries (§5.1).
      zh: Leader 身份只在当选的那个任期有效。如果带着这个身份进入更高的任期，它就能通过所有任期检查，覆盖已提交的条目（§5.1）。
