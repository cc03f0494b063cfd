version: 1
id: task-normal-operation
title:
  en: Hold up a write
  zh: 让一次写入无法提交
lessons: [normal-operation]
brief:
  en: S1 has appended x = 1 and sent it to both followers. Stop it from committing, and then let it finish. In this task the client waits as long as it takes.
  zh: S1 已经追加了 x = 1，并发给了两个 Follower。请先阻止它提交，再让它完成。本题中客户端会一直等下去。
start:
  lesson: normal-operation
  step: 2
  cluster: { options: { electionTimeoutMs: [600000, 600001] }, clients: { timeoutMs: 600000 } }
highlight: state
allow:
  - { type: crash, server: [2, 3] }
  - { type: restart, server: [2, 3] }
goal:
  - hold: { type: not, condition: { type: committed, server: 1, index: 2 } }
    ms: 1000
    en: Keep x = 1 uncommitted for one second.
    zh: 让 x = 1 在 1 秒内一直无法提交。
  - en: S1 has x = 1 in its log. Why has client a no answer?
    zh: S1 的日志里已经有 x = 1，客户端 a 为什么还没有收到响应？
    answer:
      - en: S1 waits until every server stores it
        zh: S1 要等所有节点都保存它
        reason:
          en: Two of the three servers would be enough.
          zh: 三个节点中有两个保存就够了。
      - en: S1 has given up on the write
        zh: S1 已经放弃了这次写入
        reason:
          en: The entry is still in its log, and S1 keeps trying to reach the followers.
          zh: 条目还在日志里，S1 也一直在尝试联系 Follower。
      - en: No majority has stored it
        zh: 还没有多数派保存它
        correct: true
  - reach: { type: operation, client: a, outcome: ok }
    en: Get client a its OK.
    zh: 让客户端 a 收到成功响应。
  - limit: 1
    of: [restart]
    en: Restart at most one server.
    zh: 最多重启一个节点。
deadEnds:
  - when: { type: committed, server: 1, index: 2 }
    during: [1]
    en: One follower stored the entry. With S1, that is a majority, so x = 1 is committed. Undo, and keep it from both.
    zh: 有一个 Follower 保存了条目，加上 S1 就是多数派，x = 1 已经提交。请撤销，让两个 Follower 都收不到它。
hints:
  - en: One follower is enough for a commit, so both must miss the entry.
    zh: 只要有一个 Follower 收到就能提交，所以两个都不能收到。
  - en: Crash S2 and S3, and wait. Later, restart either one.
    zh: 让 S2 和 S3 宕机并等待，之后重启其中任意一个。
solution:
  - { type: crash, server: 2 }
  - { type: crash, server: 3 }
  - wait
  - { type: answer, option: 3 }
  - { type: restart, server: 2 }
  - wait
explanation:
  en: A leader answers only after the commit, and commits only what a majority stores. S1 alone is one of three. It keeps retrying, so the write completes as soon as either follower is back (§5.3).
  zh: Leader 提交之后才响应客户端，而只有保存在多数派上的条目才能提交。S1 自己只是三个节点中的一个。它会不断重试，所以任意一个 Follower 恢复后，写入就能完成（§5.3）。
  moment:
    en: A majority now stores x = 1, so S1 commits it.
    zh: x = 1 已经保存到多数派，S1 于是提交了它。
  event: { kind: commitAdvanced, server: 1, data: { to: 2 } }
