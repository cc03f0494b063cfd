keywords: [persistence, persist before sending, when to persist, lazy persistence, fsync count, stable storage, 持久化, 持久化时机, 先持久化再响应, 落盘, 刷盘]

runs:
  main:
    compare: { steps: [4, 3], facts: [{ of: unsynced, server: 2 }], highlight: "durable S2#17" }
    steps:
      - &candidate
        at: { line: timeout-s1, when: { type: role, server: 1, role: candidate }, afterMs: 0.5 }
        rule: startElection
        claim: { type: all, conditions: [{ type: voted, server: 1, candidate: 1 }, { type: unsynced, server: 1 }, { type: message, kind: RequestVote, atLeast: 0, atMost: 0 }] }
        highlight: S1 votes
        en: S1 becomes a candidate, which changes both `currentTerm` and `votedFor`. One sync saves both. No RequestVote leaves until that sync is done.
        zh: S1 成为 Candidate，`currentTerm` 和 `votedFor` 都变了。两者用一次 fsync 一起保存，完成之前不会发出任何 RequestVote。
      - &voters
        at: { when: { type: voted, server: 2, candidate: 1 }, afterMs: 0.5 }
        rule: grantVote
        claim: { type: all, conditions: [{ type: voted, server: 2, candidate: 1 }, { type: unsynced, server: 2 }, { type: message, kind: RequestVoteReply, atLeast: 0, atMost: 0 }] }
        highlight: S2 S3 votes
        en: S2 and S3 have voted in memory, and hold their replies until the vote is on disk. If they crashed now, nobody would have seen the vote that they forget.
        zh: S2 和 S3 已在内存里投了票，但要等落盘后才发出响应。即使此刻宕机，它们忘掉的也只是一张没人见过的票。
      - at: { when: { type: entry, server: 3, index: 17 }, afterMs: 0.5 }
        rule: appendNew
        claim: { type: all, conditions: [{ type: entry, server: 2, index: 17 }, { type: not, condition: { type: durable, server: 2, index: 2 } }, { type: message, kind: AppendEntriesReply, atLeast: 0, atMost: 0 }] }
        highlight: durable S2#17
        en: Sixteen clients write at once. The followers append all 16 entries in memory, without waiting for the disk in between. They have acknowledged none yet.
        zh: 16 个客户端同时写入。Follower 把 16 个条目连续追加到内存里，中间不等磁盘，但也还一条都没有确认。
      - at: { when: { type: durable, server: 3, index: 17 }, afterMs: 0.5 }
        predict:
          en: A follower has 16 entries that are not on disk. Is Raft still safe if it crashes now?
          zh: Follower 有 16 个条目还没落盘。如果它此刻宕机，Raft 仍然安全吗？
          options:
            - { en: "Yes, it has acknowledged none", zh: 安全，它一个也没确认过, correct: true }
            - { en: "No, all 16 entries would be lost", zh: 不安全，16 个条目都丢了 }
          reason:
            en: To the other servers, that crash would look like 16 lost messages. The leader would send the entries again.
            zh: 在其他节点看来，这和丢了 16 条消息没有区别，Leader 重发即可。
        rule: persistLog
        server: 2
        claim: { type: all, conditions: [{ type: durable, server: 2, index: 17 }, { type: message, kind: AppendEntriesReply, from: 2, to: 1 }] }
        highlight: durable AppendEntriesReply
        main: logs
        en: "Each follower needed two syncs: one for the first entry, and one for the 15 that arrived while the disk was busy. Only now are those 15 acknowledged."
        zh: 每个 Follower 只做了两次 fsync：一次写第一条，一次写磁盘忙碌期间到达的另外 15 条。直到这时，这 15 条的确认才发出。
      - at: { line: end }
        claim: { type: all, conditions: [{ type: operations, outcome: ok, atLeast: 864, atMost: 864 }, { type: metric, name: syncs, atLeast: 330, atMost: 330 }, { type: not, condition: { type: violation } }] }
        view: metrics
        highlight: chart:batches chart:syncs
        en: After three seconds, 864 writes have cost 330 syncs on the three servers together. Every acknowledgement still came after the sync that it depended on.
        zh: 三秒内完成 864 个写入，三个节点总共只做了 330 次 fsync，而每个确认仍然是在对应的数据落盘之后才发出的。
    takeaway:
      en: State must be on disk before a server sends a vote or an acknowledgement that depends on it (Figure 2). Until then, nobody relies on it, so many changes can share one sync.
      zh: 节点发出选票或确认之前，相关状态必须已经持久化（图 2）。在那之前没有人依赖这些状态，所以多次修改可以合用一次 fsync。

  main/off:
    steps:
      - *candidate
      - *voters
      - at: { when: { type: durable, server: 3, index: 3 }, afterMs: 0.5 }
        rule: persistLog
        server: 2
        claim: { type: all, conditions: [{ type: entry, server: 2, index: 17 }, { type: durable, server: 2, index: 3 }, { type: not, condition: { type: durable, server: 2, index: 4 } }] }
        highlight: durable S2#2-3
        en: Sixteen clients write at once, and this time every entry gets its own sync. After two syncs, each follower has two entries on disk and 14 waiting.
        zh: 16 个客户端同时写入，这次每个条目都单独 fsync。两次 fsync 之后，每个 Follower 只落盘了 2 条，还有 14 条在等。
      - at: { when: { type: operations, outcome: ok, atLeast: 16 } }
        claim: { type: all, conditions: [{ type: committed, server: 1, index: 17 }, { type: durable, server: 2, index: 17 }] }
        highlight: "durable #17"
        en: The last of the 16 clients gets its answer after 18 ms. With shared syncs it takes 4 ms.
        zh: 16 个客户端中的最后一个等了 18 ms 才收到响应，而合并 fsync 时只要 4 ms。
      - at: { line: end }
        claim: { type: all, conditions: [{ type: operations, outcome: ok, atLeast: 864, atMost: 864 }, { type: metric, name: syncs, atLeast: 2598, atMost: 2598 }] }
        view: metrics
        highlight: chart:batches chart:syncs
        en: The same 864 writes have cost 2,598 syncs instead of 330. The disks did almost eight times the work, and no write is any safer.
        zh: 同样是 864 个写入，fsync 却从 330 次变成了 2598 次。磁盘的工作量接近八倍，数据并没有更安全。
    takeaway:
      en: Syncing every change is correct, but wasteful. Figure 2 asks only that state is on stable storage before the server responds.
      zh: 每次修改都 fsync 没有错，只是浪费。图 2 只要求在响应之前把状态写入稳定存储。
