version: 1
id: task-consistency-check
title:
  en: Interrupt a log repair
  zh: 打断日志修复
lessons: [consistency-check]
brief:
  en: S3 is repairing the log of S1, and its second attempt is on the way. Lose that message, and see whether the repair still finishes.
  zh: S3 正在修复 S1 的日志，第二次尝试的消息还在路上。请丢弃这条消息，看看修复还能不能完成。
start: { lesson: consistency-check, step: 4, cluster: { options: { electionTimeoutMs: [600000, 600001] } } }
highlight: progress
allow:
  - { type: drop, message: { kind: AppendEntries, from: 3, to: 1 } }
goal:
  - move: { type: drop, message: { kind: AppendEntries, from: 3, to: 1 } }
    en: Drop an AppendEntries from S3 to S1.
    zh: 丢弃一条 S3 发往 S1 的 AppendEntries。
  - reach: { type: entry, server: 1, index: 4, term: 3 }
    en: Let it play until S1's log matches the leader's.
    zh: 继续运行，直到 S1 的日志与 Leader 一致。
  - en: What got the repair going again?
    zh: 是什么让修复得以继续？
    answer:
      - en: S1 asked for the missing entries
        zh: S1 主动索要缺少的条目
        reason:
          en: A follower only replies. S1 did not even know that a message was lost.
          zh: Follower 只会响应请求，S1 甚至不知道丢过消息。
      - en: A new election
        zh: 一次新的选举
        reason:
          en: S3 has led term 3 the whole time.
          zh: S3 一直是任期 3 的 Leader。
      - en: S3's next heartbeat
        zh: S3 的下一次心跳
        correct: true
deadEnds:
  - when: { type: entry, server: 1, index: 4, term: 3 }
    during: [1]
    en: The repair finished undisturbed. Undo, and drop a message before you wait.
    zh: 修复已经顺利完成。请撤销，先丢弃消息再等待。
hints:
  - en: Drop the message first. Then watch what S3 sends to S1 next, and when.
    zh: 先丢弃消息，再看 S3 接下来何时给 S1 发了什么。
solution:
  - { type: drop, message: { kind: AppendEntries, from: 3, to: 1 } }
  - wait
  - { type: answer, option: 3 }
explanation:
  en: A heartbeat is an AppendEntries too, and goes through the same consistency check. S3 still has its `nextIndex` for S1, so it carries on from there. A lost message only delays the repair (§5.3, §5.5).
  zh: 心跳也是 AppendEntries，同样要经过一致性检查。S3 还记着 S1 的 `nextIndex`，从那里继续即可。丢失消息只会推迟修复（§5.3，§5.5）。
  event: { kind: entriesTruncated, server: 1 }
