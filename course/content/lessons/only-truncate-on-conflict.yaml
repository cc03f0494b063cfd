keywords: [truncate, truncation, conflicting entry, duplicate AppendEntries, reordered messages, idempotent, 截断, 日志冲突, 重复消息, 乱序, 幂等]

runs:
  main:
    compare: { steps: [5, 5], facts: [{ of: operation, client: a }, { of: copies, command: x=2 }], highlight: "client:a #3" }
    steps:
      - &copy
        at: { line: hold-append-entries-to-s2, afterMs: 8 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: entry, server: 1, command: x=1 }, { type: message, kind: AppendEntries, from: 1, to: 2 }] }
        highlight: "AppendEntries:S1>S2 S1#2"
        en: S1 can reach only S2, and sends it x = 1 for index 2. The network duplicates this AppendEntries, and one copy is held up.
        zh: S1 只能连通 S2，它把索引 2 的 x = 1 发了过去。网络把这条 AppendEntries 复制了一份，其中一份滞留在路上。
      - &committed
        at: { line: s1-commits-3 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 1, index: 3 }, { type: entry, server: 2, index: 3, command: x=2 }, { type: not, condition: { type: entry, server: 3, command: x=2 } }] }
        highlight: "S1#3 S2#3"
        en: S2 stores x = 1 and then x = 2. With S2's acknowledgment, S1 commits x = 2. That commit relies on S2 keeping the entry.
        zh: S2 先后保存了 x = 1 和 x = 2。收到 S2 的确认后，S1 提交了 x = 2。这次提交的前提是 S2 会一直保存这个条目。
      - at: { line: deliver-append-entries-to-s2 }
        predict:
          en: The old copy arrives. It has the current term, and its entries end at index 2. What happens to index 3 on S2?
          zh: 滞留的那份消息到了。它的任期没有过期，携带的条目到索引 2 为止。S2 的索引 3 会怎样？
          options:
            - { en: It is deleted to match the message, zh: 被删除，与消息保持一致 }
            - { en: "It stays, since nothing conflicts with it", zh: 保留，因为没有条目与它冲突, correct: true }
          reason:
            en: A conflict is an entry with the same index and a different term. The message says nothing about index 3.
            zh: 冲突是指索引相同而任期不同。这条消息根本没有提到索引 3。
        rule: consistencyCheck
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: log, server: 2, terms: [1, 1, 1] }] }
        highlight: "S2#2-3"
        en: S1 crashes, and the old copy arrives. S2 already has index 2 with the same term. There is no conflict, so it changes nothing.
        zh: S1 宕机，滞留的消息随后到达。S2 的索引 2 上已有任期相同的条目，没有冲突，所以日志保持不变。
      - at: { line: timeout-s2, when: { type: leader, server: 2 } }
        rule: winElection
        claim: { type: entry, server: 2, index: 3, command: x=2 }
        highlight: "S2 S2#3"
        en: The network heals, and S2 is elected. It is the only running server with x = 2, and will pass it on to S3.
        zh: 网络恢复，S2 当选。存活的节点中只有它保存着 x = 2，它会把这个条目复制给 S3。
      - at: { line: a-op-ok }
        rule: readIndex
        claim: { type: all, conditions: [{ type: read, client: a, value: "2" }, { type: entry, server: 3, index: 3, command: x=2 }] }
        highlight: "client:a #3"
        en: Client a reads x and gets 2. The committed write has survived both the duplicate message and the crash.
        zh: 客户端 a 读到 x 等于 2。已提交的写入经受住了重复消息和宕机。
    takeaway:
      en: "A follower deletes entries only from the first real conflict: same index, different term. A short AppendEntries may simply be old, so it says nothing about the entries after it (§5.3, Figure 2)."
      zh: Follower 只从第一个真正冲突（索引相同、任期不同）的条目开始截断。较短的 AppendEntries 可能只是来得晚，不能说明它之后的条目有问题（§5.3，图 2）。

  main/off:
    steps:
      - *copy
      - *committed
      - at: { line: deliver-append-entries-to-s2 }
        rule: truncate
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: log, server: 2, terms: [1, 1] }] }
        highlight: "S2 S1#3"
        en: S1 crashes, and the old copy arrives. This S2 always cuts its log to match the message, so it deletes x = 2, an entry that it had acknowledged.
        zh: S1 宕机，滞留的消息随后到达。这里的 S2 总是按消息截断日志，于是删掉了自己确认过的 x = 2。
      - at: { line: timeout-s2, when: { type: leader, server: 2 } }
        rule: winElection
        claim: { type: all, conditions: [{ type: not, condition: { type: entry, server: 2, command: x=2 } }, { type: violation, invariant: I4 }] }
        highlight: "S2#3 S1#3"
        en: The network heals, and S2 is elected. It puts its no-op at index 3, where x = 2 was committed. Only the crashed S1 still has that entry.
        zh: 网络恢复，S2 赢得任期 2，把 no-op 写在了索引 3，而那里本是已提交的 x = 2。这个条目只剩宕机的 S1 还有。
      - at: { line: a-op-ok }
        rule: readIndex
        claim: { type: read, client: a, value: "1" }
        highlight: "client:a"
        en: Client a reads x and gets 1. The committed write x = 2 is lost, because of one duplicated message.
        zh: 客户端 a 读到 x 等于 1。只因为一条重复的消息，已提交的 x = 2 就丢了。
    takeaway:
      en: Truncating without a conflict takes back an acknowledgment that the leader has already counted. A committed entry can then drop below a majority and be lost (§5.3, Figure 2).
      zh: 没有冲突也截断，等于收回了 Leader 已经计入的确认。已提交条目的副本数可能因此不足多数，最终丢失（§5.3，图 2）。
