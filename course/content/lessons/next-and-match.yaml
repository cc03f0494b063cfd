keywords: [nextIndex, matchIndex, progress, leader state, pipelining, optimistic, 复制进度, 流水线, 乐观估计, 区别]

runs:
  main:
    steps:
      - at: { line: s2-leads }
        rule: winElection
        server: 2
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: progress, leader: 2, follower: 1, nextIndex: 4, matchIndex: 0 }, { type: progress, leader: 2, follower: 3, nextIndex: 4, matchIndex: 0 }, { type: log, server: 3, terms: [1] }] }
        highlight: progress indexes S2#4 S3#1
        en: S2 has just been elected, and knows nothing about the other logs. It guesses that they match its own, so `nextIndex` is 4, its no-op. Nothing is confirmed, so `matchIndex` is 0.
        zh: S2 刚刚当选，对别人的日志一无所知。它先猜大家都和自己一致，所以 `nextIndex` 是 4，即它的 no-op。还没有任何确认，所以 `matchIndex` 是 0。
      - at: { line: rejected }
        predict:
          en: S3 has only entry 1, so it will reject the request. Which of its two numbers changes?
          zh: S3 只有条目 1，会拒绝这个请求。它的两个数里，哪个会变？
          options:
            - { en: Only nextIndex, zh: 只有 nextIndex, correct: true }
            - { en: Only matchIndex, zh: 只有 matchIndex }
            - { en: Both, zh: 两个都变 }
          reason:
            en: A rejection shows that the guess was wrong. It does not confirm that any entry matches.
            zh: 拒绝只说明猜错了，并没有确认任何条目是一致的。
        rule: backUp
        claim: { type: all, conditions: [{ type: progress, leader: 2, follower: 1, nextIndex: 5, matchIndex: 4 }, { type: progress, leader: 2, follower: 3, nextIndex: 2, matchIndex: 0 }] }
        highlight: progress indexes S3
        en: "S1 accepts, which proves that its log matches up to 4. S3 rejects, so its `nextIndex` goes back to 2. That is only a better guess: its `matchIndex` stays 0."
        zh: S1 接受了请求，证明它的日志直到 4 都一致。S3 拒绝了，它的 `nextIndex` 退到 2。这只是换了个更好的猜测，`matchIndex` 仍是 0。
      - at: { line: repaired }
        rule: recordMatch
        claim: { type: all, conditions: [{ type: progress, leader: 2, follower: 3, nextIndex: 5, matchIndex: 4 }, { type: log, server: 3, terms: [1, 1, 1, 2] }] }
        highlight: progress indexes S3#2-4
        en: S3 accepts entries 2 to 4, and its `matchIndex` jumps from 0 to 4. For both followers, `nextIndex` is now `matchIndex` + 1.
        zh: S3 接受了条目 2 到 4，`matchIndex` 从 0 直接跳到 4。现在两个 Follower 的 `nextIndex` 都等于 `matchIndex` + 1。
      - at: { line: in-flight }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: progress, leader: 2, follower: 1, nextIndex: 7, matchIndex: 4 }, { type: progress, leader: 2, follower: 3, nextIndex: 7, matchIndex: 4 }, { type: not, condition: { type: committed, server: 2, index: 5 } }, { type: message, kind: AppendEntries, from: 2, to: 3 }] }
        highlight: progress indexes S2#5-6 AppendEntries
        main: logs
        en: S2 sends entries 5 and 6 without waiting for replies, and moves `nextIndex` to 7 at once. The messages could still be lost, so `matchIndex` stays 4 and neither entry is committed.
        zh: S2 不等响应就连发条目 5 和 6，并立刻把 `nextIndex` 推到 7。消息仍可能丢失，所以 `matchIndex` 还是 4，两个条目都没有提交。
      - at: { line: acknowledged }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: progress, leader: 2, follower: 1, nextIndex: 7, matchIndex: 6 }, { type: progress, leader: 2, follower: 3, nextIndex: 7, matchIndex: 6 }, { type: committed, server: 2, index: 6 }] }
        highlight: progress indexes S2#5-6
        en: The replies arrive, and `matchIndex` rises to 6. Only now does S2 count these copies and commit both entries.
        zh: 响应到达，`matchIndex` 升到 6。直到这时，S2 才把这些副本计入多数派，提交这两个条目。
    takeaway:
      en: "`nextIndex` is a guess that decides what to send, and a wrong guess costs a round trip. `matchIndex` is what a follower has confirmed, and it alone decides what commits (Figure 2). Advancing `nextIndex` on sending is pipelining, an optimization (dissertation §10.2.2)."
      zh: "`nextIndex` 是猜测，决定发什么，猜错了只是多一次往返。`matchIndex` 是 Follower 确认过的事实，提交只看它（图 2）。发送时就推进 `nextIndex` 是流水线优化（博士论文 §10.2.2）。"
