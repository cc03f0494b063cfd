version: 1
id: task-commit-before-own-fsync
title: { en: Make the leader wait for its disk, zh: 让 Leader 不得不等自己的磁盘 }
lessons: [commit-before-own-fsync]
brief:
  en: S1 has just sent x = 1 to both followers, and its own disk is slow. Make the commit depend on that disk.
  zh: S1 刚把 x = 1 发给两个 Follower，它自己的磁盘很慢。请让这次提交不得不等待这块磁盘。
start: { lesson: commit-before-own-fsync, step: 1 }
highlight: durable
allow:
  - { type: crash, server: [2, 3] }
  - { type: drop, message: { kind: AppendEntries } }
goal:
  - reach: { type: all, conditions: [{ type: committed, server: 1, index: 2 }, { type: durable, server: 1, index: 2 }] }
    en: S1 commits x = 1 only after its own fsync.
    zh: 让 S1 在自己落盘之后才提交 x = 1。
  - en: S1 and one follower had the entry long before. Why did S1 wait?
    zh: S1 和一个 Follower 早就有了这个条目，S1 为什么还要等？
    answer:
      - en: A leader must be in every majority that commits
        zh: 提交所需的多数派必须包含 Leader
        reason: { en: "In the lesson, the two followers were enough.", zh: 课程里只靠两个 Follower 就完成了提交。 }
      - en: It waited for the other follower
        zh: 它在等另一个 Follower
        reason: { en: That follower never acknowledged the entry., zh: 那个 Follower 始终没有确认这个条目。 }
      - { en: A copy in memory does not count, zh: 只在内存里的副本不算数, correct: true }
deadEnds:
  - when: { type: all, conditions: [{ type: committed, server: 1, index: 2 }, { type: not, condition: { type: durable, server: 1, index: 2 } }] }
    en: Both followers have acknowledged the entry, so S1 did not need its own disk.
    zh: 两个 Follower 都确认了条目，S1 用不着等自己的磁盘。
  - when: { type: all, conditions: [{ type: status, server: 2, status: crashed }, { type: status, server: 3, status: crashed }, { type: not, condition: { type: durable, server: 2, index: 2 } }, { type: not, condition: { type: durable, server: 3, index: 2 } }] }
    en: One disk of three is no majority. S1 needs one of its followers.
    zh: 三块磁盘只剩一块，不构成多数派。S1 至少需要一个 Follower。
hints:
  - en: Leave S1 only one follower. Crash S3, and let time pass.
    zh: 只给 S1 留一个 Follower：让 S3 宕机，再让时间前进。
solution:
  - { type: crash, server: 3 }
  - { type: wait, ms: 1000 }
  - { type: answer, option: 3 }
explanation:
  en: With one follower, the second disk of the majority had to be the leader's own. Had S1 counted its copy in memory, a crash could have left a committed entry on one disk of three (dissertation §10.2.1).
  zh: 只剩一个 Follower 时，多数派的第二块磁盘只能是 Leader 自己的。如果 S1 把内存里的副本也算上，一次宕机就可能让已提交的条目只剩一份（博士论文 §10.2.1）。
  event: { kind: commitAdvanced, server: 1, data: { to: 2 } }
