keywords: [slow follower, lagging follower, straggler, packet loss, retransmit, matchIndex, 慢节点, 落后的 Follower, 丢包, 重传]

runs:
  main:
    steps:
      - at: { line: a-writes-x-1, afterMs: 5 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: entry, server: 1, command: x=1 }, { type: operation, client: a, outcome: pending }] }
        highlight: S1-S3
        en: The link between S1 and S3 loses 80% of its messages. Client a starts a series of eight writes, and S1 sends the first to both followers.
        zh: S1 与 S3 之间的链路丢包率高达 80%。客户端 a 开始连续写入八次，S1 把第一个条目发给两个 Follower。
      - at: { when: { type: operations, outcome: ok, atLeast: 1 } }
        predict:
          en: S3 does not receive x = 1. When does the client get its answer?
          zh: S3 没收到 x = 1。客户端什么时候能得到响应？
          options:
            - { en: When a retry reaches S3, zh: 等重试到达 S3 }
            - { en: As soon as S2 acknowledges, zh: S2 一确认就可以, correct: true }
            - { en: After S1 gives up on S3, zh: 等 S1 放弃 S3 }
          reason:
            en: S1 and S2 are two of three servers. A commit waits for the fastest majority, not for the slowest server.
            zh: S1 加 S2 已是三个节点中的两个。提交只等最快的多数派，不等最慢的节点。
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 1, index: 2 }, { type: log, server: 3, terms: [1] }] }
        highlight: "S1#2 S2#2 copies:#2 client:a"
        main: logs
        en: S2 acknowledges x = 1. That makes a majority, so S1 commits it and answers the client. S3 has not even received it.
        zh: S2 确认了 x = 1，多数派已经凑齐，S1 提交并响应客户端。此时 S3 还没收到这个条目。
      - at: { line: a-writes-x-7 }
        claim: { type: all, conditions: [{ type: operations, outcome: ok, atLeast: 5 }, { type: log, server: 3, terms: [1] }] }
        highlight: progress S3
        en: "Five writes are done, and S3 has none of them. S1 has not forgotten: its `matchIndex` for S3 shows how far behind S3 is, and it keeps retrying."
        zh: 五次写入已经完成，S3 一个都没有。但 S1 没有忘记它：`matchIndex` 记录着 S3 的进度，S1 会不断重试。
      - at: { line: at-8-ops-ok }
        rule: appendNew
        server: 3
        claim: { type: all, conditions: [{ type: operations, outcome: ok, atLeast: 8 }, { type: behind, server: 3, atLeast: 2, atMost: 2 }] }
        highlight: "S3#2-7"
        en: One retry got through and brought S3 six entries at once. All eight writes have been answered, and S3 still lacks the last two.
        zh: 有一次重试成功了，一下子给 S3 带去六个条目。八次写入都已得到响应，而 S3 还缺最后两个。
      - at: { line: s3-caught-up }
        rule: appendNew
        claim: { type: all, conditions: [{ type: converged }, { type: state, server: 3, key: x, value: "8" }] }
        highlight: "S3#8-9"
        en: "The link improves, and S3 gets the rest, although no client is waiting. This matters: if S2 fails next, S1 needs S3 for every commit."
        zh: 链路好转，S3 补齐了剩下的条目，尽管已经没有客户端在等。这很重要：万一 S2 接着出故障，S1 的每次提交都得靠 S3。
    takeaway:
      en: The leader waits only for a majority, so a slow minority does not delay clients. It retries AppendEntries indefinitely, even after answering the client, until every follower has every entry (§5.3).
      zh: Leader 只等多数派，所以少数慢节点不会拖慢客户端。即使已经响应了客户端，它也会无限重试 AppendEntries，直到每个 Follower 都拥有全部条目（§5.3）。
