keywords: [InstallSnapshot, snapshot, lastIncludedIndex, chunk, lagging follower, catch up, 快照, 安装快照, 快照传输, 分块, 落后的 Follower]

runs:
  main:
    steps:
      - at: { line: a-writes-x-3, when: { type: committed, server: 2, index: 6 } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: status, server: 3, status: crashed }, { type: state, server: 1, key: x, value: "3" }, { type: state, server: 1, key: y, value: "2" }] }
        highlight: "S1#2-6 state"
        main: logs
        en: While S3 is down, the others commit five writes. The log keeps every one of them, although the result is just x = 3 and y = 2.
        zh: S3 宕机期间，另外两个节点提交了五次写入。日志把每一次都记了下来，而最终结果不过是 x = 3、y = 2。
      - at: { line: snapshot-s1 }
        rule: compact
        claim: { type: all, conditions: [{ type: snapshot, server: 1, index: 6 }, { type: log, server: 1, terms: [] }, { type: entry, server: 2, index: 2 }] }
        highlight: S1 snapshot
        en: S1 saves its state as a *snapshot* and discards entries 1 to 6, keeping only the index and term of the last one. Each server decides when to do this, so S2 still has its log.
        zh: S1 把状态机保存成*快照*，删除条目 1 到 6，只记下最后一条的索引和任期。何时做快照由各节点自己决定，所以 S2 的日志还在。
      - at: { line: install-snapshot-to-s3-sent, afterMs: 8 }
        predict:
          en: S3 is about to restart. It needs entry 2, which the leader has discarded. How does it catch up?
          zh: S3 马上就要重启。它需要条目 2，可 Leader 已经删掉了。它该怎么追上来？
          options:
            - { en: It fetches the entries from S2, zh: 向 S2 要这些条目 }
            - { en: It skips ahead to entry 7, zh: 直接从条目 7 开始 }
            - { en: The leader sends its snapshot, zh: 由 Leader 发送快照, correct: true }
          reason:
            en: Followers get data only from the leader, and skipping entries would leave S3 with the wrong state. The snapshot holds the effect of every discarded entry.
            zh: Follower 只从 Leader 获取数据，而跳过条目会让 S3 的状态出错。快照里包含了所有被删条目的执行结果。
        rule: sendSnapshot
        claim: { type: all, conditions: [{ type: status, server: 3, status: up }, { type: message, kind: InstallSnapshot, from: 1, to: 3 }, { type: log, server: 3, terms: [1] }] }
        highlight: S3 snapshot
        main: ring
        en: S3 restarts. AppendEntries cannot help it, so S1 sends the snapshot with InstallSnapshot. A real snapshot can be gigabytes, so it travels in chunks.
        zh: S3 重启。AppendEntries 已经帮不了它，S1 改用 InstallSnapshot 发送快照。真实的快照可能有几个 GB，所以要分块传输。
      - at: { line: cut-s1-s3, afterMs: 50 }
        rule: snapshotChunk
        claim: { type: all, conditions: [{ type: not, condition: { type: snapshot, server: 3, index: 6 } }, { type: state, server: 3, key: x }] }
        highlight: S1-S3 S3 state
        en: The link fails in the middle of the transfer. S3 holds some chunks, but a partial snapshot is useless, so its log and its state are unchanged.
        zh: 传到一半，链路断了。S3 已经收到一部分分块，但不完整的快照不能使用，所以它的日志和状态都保持原样。
      - at: { line: s3-has-snapshot }
        rule: installSnapshot
        claim: { type: all, conditions: [{ type: snapshot, server: 3, index: 6 }, { type: log, server: 3, terms: [] }, { type: state, server: 3, key: x, value: "3" }, { type: state, server: 3, key: y, value: "2" }] }
        highlight: S3 snapshot state
        en: The link recovers, and the transfer resumes. After the last chunk, S3 discards its log and loads the snapshot. It has x = 3 and y = 2 without having seen any of the five writes.
        zh: 链路恢复，传输继续。收到最后一块后，S3 丢弃自己的日志并加载快照。那五次写入它一条也没见过，却同样得到了 x = 3、y = 2。
      - at: { line: converged }
        rule: appendNew
        server: 3
        claim: { type: all, conditions: [{ type: entry, server: 3, index: 7, command: x=4 }, { type: state, server: 3, key: x, value: "4" }, { type: agree }] }
        highlight: "#7"
        en: The next write reaches S3 as an ordinary entry, at index 7. The index and term saved with the snapshot stand in for entry 6 in the consistency check.
        zh: 下一次写入作为普通条目到达 S3，位于索引 7。做一致性检查时，快照里记下的索引和任期代替了条目 6。
    takeaway:
      en: A snapshot replaces a committed prefix of the log with the state that it produced. If a follower needs entries that the leader has discarded, the leader sends InstallSnapshot, and normal replication continues from there (§7, Figure 13).
      zh: 快照用执行结果取代了日志中已提交的前缀。Follower 需要的条目若已被 Leader 删除，Leader 就发送 InstallSnapshot，之后再继续正常的日志复制（§7，图 13）。
