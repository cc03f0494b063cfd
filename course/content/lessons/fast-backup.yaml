keywords: [nextIndex, fast backup, fast log backtracking, conflictTerm, conflictIndex, XTerm, XIndex, 快速回退, 快速恢复, 冲突任期]

runs:
  main:
    compare: { steps: [5, 4], facts: [{ of: roundTrips, server: 1 }], highlight: "S1#21" }
    steps:
      - &diverged
        at: { line: crash-s2 }
        claim: { type: all, conditions: [{ type: entry, server: 1, index: 31, command: lost=30 }, { type: entry, server: 3, index: 31, command: kept=29 }, { type: committed, server: 3, index: 31 }] }
        highlight: "S1#31 S3#31"
        en: While cut off, S1 appended 30 entries in term 1. The others committed 30 different entries in term 2, and then their leader, S2, crashed. The logs agree only at index 1.
        zh: S1 被隔离期间追加了 30 个任期 1 的条目。其余节点提交了另外 30 个任期 2 的条目，随后它们的 Leader S2 宕机。两边的日志只有索引 1 相同。
      - &guess
        at: { line: heal }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 3, term: 3 }, { type: progress, leader: 3, follower: 1, nextIndex: 32 }] }
        highlight: "progress S1#31"
        en: S3 wins term 3, and the network heals. A new leader assumes that every log matches its own, so its `nextIndex` for S1 starts at 32. The right value is 2.
        zh: S3 赢得任期 3，网络也恢复了。新 Leader 先假定所有日志都与自己一致，所以 S1 的 `nextIndex` 从 32 开始，而正确的值是 2。
      - at: { when: { type: message, kind: AppendEntriesReply, from: 1, to: 3 }, afterMs: 4 }
        rule: consistencyCheck
        server: 1
        claim: { type: all, conditions: [{ type: progress, leader: 3, follower: 1, nextIndex: 32 }, { type: entry, server: 1, index: 31, command: lost=30 }] }
        highlight: "AppendEntriesReply:S1>S3 S1#31"
        main: logs
        en: "S3 expects term 2 at index 31. S1 has term 1 there and rejects the request. Its reply adds a hint: the conflicting term, 1, and where that term begins in its log."
        zh: S3 要求索引 31 的任期是 2，S1 那里却是任期 1，于是拒绝。响应里附带了提示：冲突的任期是 1，以及这个任期在它日志中的起始位置。
      - at: { line: progress }
        predict:
          en: S3 learns that S1's log has term 1 all the way to index 31. Where should `nextIndex` go?
          zh: S3 得知 S1 的日志直到索引 31 都是任期 1。`nextIndex` 应该退到哪里？
          options:
            - { en: "To 31, one step back", zh: 31，退一格 }
            - { en: "To 16, halfway", zh: 16，退一半 }
            - { en: "To 2, after S3's last entry of term 1", zh: 2，即 S3 最后一个任期 1 条目之后, correct: true }
          reason:
            en: S3's own entries of term 1 end at index 1. None of S1's later entries of that term can match, so there is no need to try them.
            zh: S3 自己的任期 1 条目到索引 1 就结束了。S1 在那之后的任期 1 条目都不可能匹配，不必逐个去试。
        rule: backUp
        claim: { type: progress, leader: 3, follower: 1, nextIndex: 2 }
        highlight: "progress S3#1"
        en: S3's log has term 1 only at index 1, so `nextIndex` jumps from 32 to 2. One rejection has ruled out all 30 conflicting entries.
        zh: S3 的日志里只有索引 1 属于任期 1，所以 `nextIndex` 从 32 直接跳到 2。一次拒绝就排除了全部 30 个冲突条目。
      - at: { when: { type: entry, server: 1, index: 31, command: kept=29 } }
        rule: truncate
        claim: { type: all, conditions: [{ type: not, condition: { type: entry, server: 1, command: lost=1 } }, { type: behind, server: 1, atLeast: 0, atMost: 0 }] }
        highlight: "S1#2-5"
        en: The next AppendEntries matches at index 1. S1 drops its 30 entries and takes the leader's. The repair needed only two requests.
        zh: 下一条 AppendEntries 在索引 1 处匹配成功。S1 截断那 30 个条目，换成 Leader 的。整个修复只用了两次请求。
    takeaway:
      en: A rejection can name the conflicting term and its first index. The leader then moves `nextIndex` past that whole term, so a repair costs one round trip per conflicting term instead of one per entry (§5.3).
      zh: Follower 拒绝时可以带上冲突的任期及其第一个索引，Leader 据此让 `nextIndex` 跳过整个任期。修复的代价从每个条目一次往返，降为每个冲突任期一次往返（§5.3）。

  main/off:
    steps:
      - *diverged
      - *guess
      - at: { line: progress }
        rule: backUp
        claim: { type: progress, leader: 3, follower: 1, nextIndex: 31 }
        highlight: "progress S1#30"
        en: S1 rejects the request. Without a hint, S3 knows only that index 31 does not match. It lowers `nextIndex` by one, to 31, and tries index 30.
        zh: S1 拒绝了请求。没有提示，S3 只知道索引 31 不匹配，只好把 `nextIndex` 减一到 31，再试索引 30。
      - at: { when: { type: progress, leader: 3, follower: 1, nextIndex: 22 } }
        rule: backUp
        claim: { type: entry, server: 1, command: lost=30 }
        highlight: "progress S1#21"
        en: Ten rejections later, `nextIndex` is 22. Each attempt costs a round trip and rules out a single entry.
        zh: 被拒绝十次之后，`nextIndex` 退到了 22。每试一次都要一次往返，却只能排除一个条目。
      - at: { when: { type: progress, leader: 3, follower: 1, nextIndex: 12 } }
        rule: backUp
        claim: { type: all, conditions: [{ type: entry, server: 1, command: lost=30 }, { type: status, server: 2, status: crashed }] }
        highlight: "progress S1#11"
        en: After twenty rejections S1 still cannot accept a new entry. S2 is down, so one more failure now would stall every write.
        zh: 被拒绝二十次了，S1 仍然无法接受新条目。S2 已经宕机，此时再坏一个节点，所有写入都会卡住。
      - at: { when: { type: entry, server: 1, index: 31, command: kept=29 } }
        rule: truncate
        claim: { type: all, conditions: [{ type: not, condition: { type: entry, server: 1, command: lost=1 } }, { type: behind, server: 1, atLeast: 0, atMost: 0 }, { type: not, condition: { type: violation } }] }
        highlight: "S1#2-5"
        en: After 30 rejections the logs match at index 1, and S1 is repaired. The result is the same, but it took about 600 ms instead of 30.
        zh: 被拒绝 30 次之后，终于在索引 1 处匹配，S1 修复完成。结果完全相同，但耗时约 600 ms，而不是 30 ms。
    takeaway:
      en: Moving `nextIndex` back one entry at a time is correct, only slow. Until the repair ends, that follower cannot help to commit anything (§5.3).
      zh: "`nextIndex` 逐条回退是正确的，只是慢。修复完成之前，这个 Follower 对提交帮不上任何忙（§5.3）。"
