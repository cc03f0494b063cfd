version: 1
id: task-two-f-plus-one
title: { en: Unblock the write with one restart, zh: 只重启一个节点，让写入完成 }
lessons: [two-f-plus-one]
brief:
  en: Three of five servers are down, and each has missed a different number of entries. S1 is still leader, and x = last is waiting at index 5.
  zh: 五个节点里有三个宕机，各自错过的条目数量不同。S1 仍是 Leader，x = last 正在索引 5 等待提交。
start:
  lesson: two-f-plus-one
  step: 4
  cluster: { options: { electionTimeoutMs: [600000, 600001] }, rules: { preVote: false, checkQuorum: false, voteStickiness: false } }
highlight: "#5"
allow:
  - restart
goal:
  - reach: { type: committed, server: 1, index: 5 }
    en: Get x = last committed.
    zh: 让 x = last 被提交。
  - en: Would either of the other two crashed servers have done as well?
    zh: 换成另外两个宕机节点中的任意一个，也可以吗？
    answer:
      - { en: "Yes, any third server will do", zh: 可以，第三个节点是谁都行, correct: true }
      - en: No, it depends on how much of the log it has
        zh: 不行，要看它的日志有多全
        reason:
          en: The leader sends a follower whatever it lacks. Undo, and try another one.
          zh: Follower 缺什么，Leader 就补什么。可以撤销后换一个试试。
  - limit: 1
    of: [restart]
    en: Restart only one server.
    zh: 只重启一个节点。
hints:
  - en: Two servers have the entry, and it needs three. Restart one, and let it play.
    zh: 已有两个节点保存了这个条目，而提交需要三个。重启一个，然后继续运行。
solution:
  - { type: restart, server: 5 }
  - wait
  - { type: answer, option: 1 }
explanation:
  en: Any three of the five are a majority. The leader sends the restarted server every entry that it lacks, and commits as soon as that server has stored index 5 (§5.3). It matters how many servers are down, not which.
  zh: 五个节点中任意三个都是多数派。Leader 把缺少的条目全部补给重启的节点，等它保存了索引 5 就立即提交（§5.3）。要紧的是宕机了几个，而不是哪几个。
  event: { kind: commitAdvanced, server: 1, data: { to: 5 } }
