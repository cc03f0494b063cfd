version: 1
id: task-indirect-commit
title:
  en: Commit x = old without writing x
  zh: 不写 x，让 x = old 提交
lessons: [indirect-commit]
brief:
  en: All five logs have x = old from term 1, but it is not committed. S2 leads term 2, and leaders add no no-op here. Find out which of the moves commits the entry.
  zh: 五份日志里都有任期 1 的 x = old，但它还没有提交。S2 是任期 2 的 Leader，这里的 Leader 不写 no-op。请找出哪种操作能让它提交。
start:
  lesson: indirect-commit
  step: 2
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - heartbeat
  - { type: restart, server: 1 }
  - { type: timeout, server: [1, 3] }
  - { type: propose, command: y=1 }
goal:
  - reach:
      type: any
      conditions:
        - { type: committed, server: 1, index: 1 }
        - { type: committed, server: 2, index: 1 }
        - { type: committed, server: 3, index: 1 }
    en: Get x = old committed.
    zh: 让 x = old 提交。
  - en: Why did a write to y commit a write to x?
    zh: 为什么写入 y 会让对 x 的写入提交？
    answer:
      - en: Committing an index commits everything before it
        zh: 提交一个索引，它之前的条目全部随之提交
        correct: true
      - en: It brought x = old to a majority
        zh: 它把 x = old 带到了多数派上
        reason:
          en: Every log already had x = old.
          zh: 所有日志里早就有 x = old 了。
      - en: The leader copied x = old into the new entry, with its own term
        zh: Leader 把 x = old 并入了当前任期的新条目
        reason:
          en: x = old is still at index 1, with term 1.
          zh: x = old 仍在索引 1，任期仍是 1。
hints:
  - en: More time, more heartbeats and more elections add no entry to the log.
    zh: 等待、心跳和选举都不会给日志增加条目。
  - en: The leader needs an entry of its own term. Propose y = 1.
    zh: Leader 需要一个当前任期的条目，请提议 y = 1。
solution:
  - { type: propose, server: 2, command: y=1 }
  - wait
  - { type: answer, option: 1 }
explanation:
  en: A leader counts copies only for entries of its own term, and the key makes no difference. Every log that has y = 1 also has x = old before it, so both commit together. A no-op does the same without waiting for a client (§5.4.2, §8).
  zh: Leader 只对当前任期的条目按副本数提交，写的是哪个键并不重要。凡是有 y = 1 的日志，前面一定有 x = old，所以两者一起提交。no-op 的作用与此相同，只是不必等客户端来写（§5.4.2，§8）。
  event: { kind: commitAdvanced, data: { from: 0 } }
