keywords: [leader's disk, parallel write, parallel append, local write, local log store, asynchronous storage writes, 并行写盘, 并行追加, 本地落盘, 异步落盘]

runs:
  main:
    steps:
      - at: { line: a-writes-x-1, afterMs: 10 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: message, kind: AppendEntries, from: 1, atLeast: 2 }, { type: entry, server: 1, index: 2, command: x=1 }, { type: not, condition: { type: durable, server: 1, index: 2 } }] }
        highlight: "durable S1#2 AppendEntries disk:S1 client:a"
        main: logs
        en: Client a writes x = 1. S1 starts to write the entry to its disk, and sends it to the followers at the same time. Its disk needs 200 ms, and theirs need 10 ms.
        zh: 客户端 a 写入 x = 1。S1 开始把条目写入磁盘，同时把它发给 Follower。它的磁盘需要 200 ms，Follower 的只要 10 ms。
      - at: { line: s1-commits }
        predict:
          en: S2 and S3 will have the entry on disk long before S1. When does S1 commit it?
          zh: S2 和 S3 会比 S1 早得多地落盘。S1 什么时候提交这个条目？
          options:
            - { en: After the first reply, zh: 收到第一个确认时 }
            - { en: After both replies, zh: 收到两个确认时, correct: true }
            - { en: After its own fsync, zh: 自己落盘之后 }
          reason:
            en: A commit needs a majority of disks, and any majority will do. S1 may not count its own copy yet, so it needs both followers.
            zh: 提交需要多数派落盘，哪个多数派都可以。S1 还不能把自己算进去，所以两个 Follower 缺一不可。
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 1, index: 2 }, { type: durable, server: 2, index: 2 }, { type: durable, server: 3, index: 2 }, { type: not, condition: { type: durable, server: 1, index: 2 } }] }
        highlight: "durable commit #2 disk:S1 client:a"
        main: logs
        en: Two of three disks have the entry, so S1 commits it, although its own copy is only in memory. This implementation still waits for its own disk before it applies the entry and answers.
        zh: 三块磁盘中已有两块存下了条目，S1 于是提交，尽管它自己的那份还只在内存里。不过本实现仍会等自己落盘，再应用条目并响应客户端。
      - at: { line: crash-s1 }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: not, condition: { type: durable, server: 1, index: 2 } }, { type: durable, server: 2, index: 2 }, { type: durable, server: 3, index: 2 }] }
        highlight: "durable #2 disk:S1"
        en: S1 crashes before its fsync ends, and loses an entry that it has committed. S2 and S3 still have it, and neither would vote for a server without it.
        zh: fsync 还没完成，S1 就宕机了，丢掉了一个自己提交过的条目。S2 和 S3 仍然持有它，也都不会给缺少它的节点投票。
      - at: { line: s1-repaired }
        rule: appendNew
        server: 1
        claim: { type: all, conditions: [{ type: leader, server: 2 }, { type: entry, server: 1, index: 2, command: x=1 }, { type: not, condition: { type: violation } }] }
        highlight: "S1#2 state"
        main: logs
        en: S1 restarts, and S2 becomes leader. It copies x = 1 back to S1. Nothing was lost.
        zh: S1 重启，S2 当选 Leader，把 x = 1 复制回 S1。数据没有丢失。
    takeaway:
      en: Yes. An entry is committed once a majority has it on disk, and the leader need not be part of that majority. It must only not count itself before its own fsync ends (dissertation §10.2.1).
      zh: 可以。多数派落盘即可提交，这个多数派不必包含 Leader。唯一的要求是：fsync 完成之前，Leader 不能把自己计入多数派（博士论文 §10.2.1）。
