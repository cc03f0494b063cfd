keywords: [fsync, persist log, persistence, durability, power loss, write-ahead log, WAL, page cache, lost write, 持久化, 落盘, 刷盘, 断电, 掉电, 数据丢失]

runs:
  main:
    compare: { steps: [5, 5], facts: [{ of: operation }, { of: overwritten, server: 1 }] }
    steps:
      - at: { line: a-writes-x-1, afterMs: 15 }
        rule: appendNew
        claim: { type: all, conditions: [{ type: entry, server: 2, index: 2, command: x=1 }, { type: entry, server: 3, index: 2, command: x=1 }, { type: not, condition: { type: durable, server: 1, index: 2 } }, { type: not, condition: { type: durable, server: 2, index: 2 } }] }
        highlight: "durable #2 disk:S2 client:a"
        main: logs
        en: Client a writes x = 1. All three servers already have the entry, but only in memory, so it is dotted. A disk sync takes 30 ms.
        zh: 客户端 a 写入 x = 1。三个节点都已收到这个条目，但还只在内存里，所以显示为点线框。一次 fsync 要 30 ms。
      - at: { line: after-a-writes-x-1 }
        predict:
          en: All three servers have the entry. May S1 tell the client that the write succeeded?
          zh: 三个节点都有这个条目了。S1 可以告诉客户端写入成功吗？
          options:
            - { en: Once two disks have it, zh: 要等两个节点落盘, correct: true }
            - { en: "Yes, a majority has it", zh: 可以，多数派已经有了 }
            - { en: Once its own disk has it, zh: 等自己落盘就可以 }
          reason:
            en: The next leader may be elected by any majority, after any crash. Only copies on disk are sure to be there.
            zh: 宕机之后，任何一个多数派都可能选出下一任 Leader。只有磁盘上的副本才能保证那时还在。
        rule: persistLog
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: pending }, { type: durable, server: 1, index: 2 }, { type: not, condition: { type: durable, server: 2, index: 2 } }, { type: not, condition: { type: durable, server: 3, index: 2 } }] }
        highlight: durable client:a copies:#2
        main: logs
        en: S1's sync has finished. S2 and S3 do not acknowledge the entry until theirs have, so it is not committed and the client is still waiting.
        zh: S1 已经落盘。S2 和 S3 要等自己落盘后才会确认，所以这个条目尚未提交，客户端还在等待。
      - at: { line: crash-s3 }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: status, server: 2, status: crashed }, { type: status, server: 3, status: crashed }, { type: operation, client: a, outcome: unknown }, { type: not, condition: { type: durable, server: 2, index: 2 } }] }
        highlight: "#2 client:a disk:S2"
        main: logs
        en: The power fails on all three servers. S2 and S3 lose the entry. The client gets no answer, so it knows that its write may or may not have happened.
        zh: 三个节点同时断电，S2 和 S3 丢掉了这个条目。客户端没有收到响应，它知道写入可能生效，也可能没有。
      - at: { line: s2-leads }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: log, server: 2, terms: [1, 2] }, { type: entry, server: 1, index: 2, command: x=1 }] }
        highlight: "S2 #2"
        en: The servers restart, and S2 wins with S3's vote. It has never stored x = 1, and puts its no-op at index 2.
        zh: 节点重启后，S2 靠 S3 的一票当选。它的磁盘上没有 x = 1，于是把 no-op 写在了索引 2。
      - at: { line: end }
        rule: truncate
        claim: { type: all, conditions: [{ type: operation, client: a, number: 1, outcome: unknown }, { type: read, client: a }, { type: log, server: 1, terms: [1, 2] }, { type: not, condition: { type: violation } }] }
        highlight: "#2 client:a"
        main: logs
        en: "S1's copy is overwritten, and a read finds no x. The write is lost, but no promise is broken: the client was never told that it succeeded."
        zh: S1 上的那一份被覆盖，读 x 得不到任何值。写入丢了，但没有违背任何承诺：客户端从未被告知写入成功。
    takeaway:
      en: An acknowledgement promises that the entry will survive a crash, so a server syncs before it replies (Figure 2). A committed entry is then on a majority of disks, and even a total power failure cannot lose it.
      zh: 确认就是承诺这个条目宕机后还在，所以节点必须先持久化再响应（图 2）。这样，已提交的条目一定在多数派的磁盘上，即使全部断电也不会丢。

  main/off:
    steps:
      - at: { line: a-writes-x-1, afterMs: 15 }
        rule: appendNew
        claim: { type: all, conditions: [{ type: entry, server: 2, index: 2, command: x=1 }, { type: not, condition: { type: durable, server: 2, index: 2 } }, { type: message, kind: AppendEntriesReply, from: 2, to: 1 }, { type: message, kind: AppendEntriesReply, from: 3, to: 1 }] }
        highlight: "durable AppendEntriesReply disk:S2 client:a"
        main: logs
        en: "Client a writes x = 1. The entry is dotted everywhere: no disk has it yet. S2 and S3 have acknowledged it anyway."
        zh: 客户端 a 写入 x = 1。这个条目在各处都是点线框，还没有落到任何磁盘上，S2 和 S3 却已经发出了确认。
      - at: { line: after-a-writes-x-1 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: committed, server: 1, index: 2 }, { type: durable, server: 1, index: 2 }, { type: not, condition: { type: durable, server: 2, index: 2 } }, { type: not, condition: { type: durable, server: 3, index: 2 } }] }
        highlight: durable client:a disk:S2
        main: logs
        en: S1 has committed the entry and told the client OK. The write was fast, but only S1's disk has it.
        zh: S1 已经提交这个条目，并告诉客户端写入成功。写入是快了，但它只在 S1 一块磁盘上。
      - at: { line: crash-s3 }
        claim: { type: all, conditions: [{ type: status, server: 2, status: crashed }, { type: status, server: 3, status: crashed }, { type: not, condition: { type: durable, server: 2, index: 2 } }, { type: not, condition: { type: durable, server: 3, index: 2 } }] }
        highlight: "#2 disk:S2"
        en: The power fails on all three servers. S2 and S3 lose the entry that they acknowledged, and those two are a majority.
        zh: 三个节点同时断电。S2 和 S3 丢掉了自己确认过的日志，而它们两个就是多数派。
      - at: { line: s2-leads }
        rule: grantVote
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: log, server: 2, terms: [1, 2] }, { type: violation, invariant: I4 }] }
        highlight: "S2 #2 vote:S2>S3"
        en: After the restart, S3 votes for S2, whose log is as up to date as its own. The new leader lacks a committed entry, which violates Leader Completeness.
        zh: 重启后，S2 的日志不比 S3 的旧，于是得到 S3 的一票。新 Leader 缺少一个已提交的条目，违反了 Leader 完备性。
      - at: { line: end }
        rule: truncate
        claim: { type: all, conditions: [{ type: operation, client: a, number: 1, outcome: ok }, { type: read, client: a }, { type: log, server: 1, terms: [1, 2] }] }
        highlight: "#2 client:a"
        main: logs
        en: S2 overwrites the last copy. Client a was told that x = 1 succeeded, but now it reads x and finds nothing. An acknowledged write is lost.
        zh: S2 覆盖了最后一份副本。客户端 a 明明收到过 x = 1 写入成功，现在却读不到 x。已确认的写入丢失了。
    takeaway:
      en: The election restriction protects a committed entry only if the voters still have it (§5.4.1). Copies in memory do not count, because servers can lose power together.
      zh: 选举限制能保护已提交的条目，前提是投票者手里还有它（§5.4.1）。内存里的副本不算数，因为多个节点可能同时断电。
