version: 1
id: task-copy-on-write
title: { en: Crash in the middle of a snapshot, zh: 快照写到一半时宕机 }
lessons: [copy-on-write]
brief:
  en: S1 is writing a snapshot with x = 1, which takes 500 ms. Meanwhile it has committed x = 2. Crash it before the snapshot is finished, and see what survives.
  zh: S1 正在写一份 x = 1 的快照，共需 500 ms，期间它又提交了 x = 2。在快照写完之前让它宕机，看看还剩下什么。
start:
  lesson: copy-on-write
  step: 3
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
highlight: state
allow:
  - { type: crash, server: 1 }
  - { type: restart, server: 1 }
  - timeout
goal:
  - reach: { type: status, server: 1, status: crashed }
    en: Crash S1 before its snapshot is finished.
    zh: 在快照写完之前让 S1 宕机。
  - reach: { type: status, server: 1, status: up }
    en: Restart S1.
    zh: 重启 S1。
  - en: What did S1 find on its disk?
    zh: S1 重启时，磁盘上有什么？
    answer:
      - en: No snapshot, and its whole log
        zh: 没有快照，日志完整
        correct: true
      - en: Half a snapshot, and the rest of the log
        zh: 半份快照，加上剩余的日志
        reason:
          en: A partial snapshot cannot be used. Look at where S1's log begins.
          zh: 不完整的快照无法使用。看看 S1 的日志从哪里开始。
      - en: A snapshot with x = 1, and the entries after it
        zh: x = 1 的快照，加上之后的条目
        reason:
          en: That snapshot was never finished, so S1 had not discarded any entries.
          zh: 那份快照没有写完，所以 S1 还没丢弃任何条目。
  - reach: { type: state, server: 1, key: x, value: "2" }
    en: Get x = 2 back into S1's state.
    zh: 让 S1 的状态机恢复到 x = 2。
deadEnds:
  - when: { type: snapshot, server: 1, index: 1 }
    during: [1]
    en: The snapshot is finished. Undo, and crash S1 earlier.
    zh: 快照已经写完。请撤销，早一点让 S1 宕机。
hints:
  - { en: "Crash S1 at once, and restart it.", zh: 立即让 S1 宕机，再重启。 }
  - en: S1 replays its log only when it learns what is committed. That takes a leader, so time out a server.
    zh: S1 得知提交位置后才会重放日志，这需要有 Leader。请触发一个节点超时。
solution:
  - { type: crash, server: 1 }
  - { type: restart, server: 1 }
  - { type: answer, option: 1 }
  - { type: timeout, server: 1 }
  - wait
explanation:
  en: A server discards entries only after the snapshot that replaces them is completely on disk. The crash cost S1 the unfinished snapshot, but no entry. It rebuilt its state by replaying the log from the beginning (§7, dissertation §5.1).
  zh: 只有快照完整落盘之后，节点才会丢弃被它取代的条目。这次宕机只让 S1 丢了没写完的快照，条目一个不少，从头重放日志就能重建状态（§7，博士论文 §5.1）。
  event: { kind: restarted, server: 1 }
