keywords: [snapshot, log size, state size, checkpoint, log replay, 快照, 日志大小, 状态大小, 检查点]

runs:
  main:
    versus: log-only
    view: metrics
    label: { en: With snapshots, zh: 定期快照 }
    compare: { steps: [4, 3], facts: [{ of: entries, server: 3 }], view: logs, highlight: "S3 snapshot S3#145" }
    steps:
      - &overwritten
        at: { when: { type: committed, server: 1, index: 40 } }
        claim: { type: all, conditions: [{ type: entry, server: 1, index: 1 }, { type: entry, server: 1, index: 40 }] }
        highlight: S1 state chart:logBytes chart:stateBytes
        en: "Clients keep overwriting the same few keys. After 40 entries the table has only five keys: most entries set a value that has since been replaced."
        zh: 客户端反复改写同样几个键。日志已有 40 个条目，表里却只有 5 个键：大多数条目写入的值早已被覆盖。
      - at: { when: { type: all, conditions: [{ type: snapshot, server: 1, index: 50 }, { type: snapshot, server: 2, index: 50 }, { type: snapshot, server: 3, index: 50 }] } }
        rule: compact
        claim: { type: not, condition: { type: entry, server: 1, index: 50 } }
        highlight: snapshot chart:logBytes chart:snapshotBytes
        main: metrics
        en: At entry 50, each server saves its table as a *snapshot* and deletes entries 1 to 50. Replaying them would only produce that same table.
        zh: 应用到条目 50 时，各节点把表存成*快照*，并删除条目 1 到 50。重放这些条目，得到的也不过是这张表。
      - at: { line: converged }
        predict:
          en: The writes continue on the same keys. How does the size of the snapshot change?
          zh: 继续写同样这几个键，快照的大小会怎么变？
          options:
            - { en: It stays about the same, zh: 基本不变, correct: true }
            - { en: It grows with every write, zh: 随写入次数增长 }
          reason:
            en: A snapshot holds one value for each key. Its size depends on the data, not on how often the data was written.
            zh: 快照里每个键只有一个值，大小取决于数据量，与写过多少次无关。
        rule: compact
        claim: { type: all, conditions: [{ type: snapshot, server: 1, index: 150 }, { type: committed, server: 1, index: 182 }, { type: not, condition: { type: entry, server: 1, index: 150 } }] }
        highlight: chart:logBytes chart:snapshotBytes
        en: After 182 entries and three snapshots, the log holds only 32. Its size rises and falls, while the snapshot stays about the same.
        zh: 写了 182 个条目、做了三次快照之后，日志里只剩 32 个条目。日志大小涨了又落，快照大小却基本不变。
      - at: { line: restart-s3 }
        claim: { type: all, conditions: [{ type: state, server: 3, key: x, value: "1" }, { type: committed, server: 3, index: 150 }, { type: not, condition: { type: committed, server: 3, index: 151 } }] }
        highlight: S3 snapshot state chart:logBytes chart:snapshotBytes
        en: S3 crashes and restarts. It loads the snapshot and has the table as of entry 150, before it hears from any other server.
        zh: S3 宕机后重启。它加载快照，还没收到任何消息，就已恢复到条目 150 时的状态。
      - at: { line: converged-again }
        rule: followCommit
        claim: { type: all, conditions: [{ type: agree }, { type: committed, server: 3, index: 182 }] }
        highlight: S3 state chart:logBytes chart:snapshotBytes
        en: The leader tells S3 what is committed, and S3 replays just the last 32 entries. Its table now equals the others.
        zh: Leader 告知提交位置后，S3 只需重放最后 32 个条目，表就与其他节点一致了。
    takeaway:
      en: The state is the result of applying the log, so a snapshot of it can replace every entry applied so far. That bounds both disk space and restart time (§7).
      zh: 状态就是应用日志的结果，所以状态的快照可以代替所有已应用的条目。磁盘占用和重启时间因此都有了上限（§7）。

  log-only:
    view: metrics
    steps:
      - *overwritten
      - at: { line: converged }
        claim: { type: all, conditions: [{ type: entry, server: 1, index: 1 }, { type: committed, server: 1, index: 182 }] }
        highlight: chart:logBytes chart:stateBytes
        en: Without snapshots, every server keeps all 182 entries. The log has grown with each write. The table still has five keys, and has gained only a few bytes, because its values have more digits.
        zh: 不做快照，每个节点都保留着全部 182 个条目。日志随每次写入增长；表里仍然只有 5 个键，只因为值的位数变多，才多了几个字节。
      - at: { line: restart-s3 }
        claim: { type: all, conditions: [{ type: state, server: 3, key: x }, { type: not, condition: { type: committed, server: 3, index: 1 } }] }
        highlight: S3 state chart:logBytes chart:stateBytes
        en: S3 crashes and restarts with an empty table. It has the whole log, but must wait for the leader to say how much is committed.
        zh: S3 宕机后重启，表是空的。日志虽然都在，但要等 Leader 告知提交到了哪里。
      - at: { line: converged-again }
        rule: followCommit
        claim: { type: all, conditions: [{ type: agree }, { type: committed, server: 3, index: 182 }] }
        highlight: S3 state chart:logBytes chart:stateBytes
        en: S3 replays all 182 entries to rebuild five keys. The result is the same as with a snapshot, but each restart takes more work than the last.
        zh: S3 重放全部 182 个条目，只为恢复 5 个键。结果与用快照相同，但每次重启要做的事都比上次更多。
    takeaway:
      en: The log alone is enough to rebuild the state, but its size and its replay time grow without limit (§7).
      zh: 只靠日志也能重建状态，但日志的体积和重放时间会无限增长（§7）。
