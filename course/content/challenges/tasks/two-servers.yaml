version: 1
id: task-two-servers
title: { en: Lose the follower instead, zh: 换成 Follower 宕机 }
lessons: [two-servers]
brief:
  en: In the lesson, the leader crashed and S2 could not take over. This time the leader, S1, stays up, and the follower crashes.
  zh: 课程里宕机的是 Leader，S2 无法接替。这一次 Leader S1 保持运行，宕机的是 Follower。
start: { lesson: two-servers, step: 1 }
highlight: commit
allow:
  - { type: crash, server: 2 }
  - { type: restart, server: 2 }
  - { type: clientWrite, client: b, key: x, value: "2", server: 1 }
goal:
  - hold: { type: all, conditions: [{ type: status, server: 2, status: crashed }, { type: entry, server: 1, command: x=2 }] }
    ms: 500
    en: With S2 down, write x = 2, and wait 500 ms.
    zh: 在 S2 宕机时写入 x = 2，并等待 500 ms。
  - en: Can S1 commit the write while S2 is down?
    zh: S2 宕机期间，S1 能提交这次写入吗？
    answer:
      - en: Yes, every running server has it
        zh: 能，运行中的节点都有它了
        reason:
          en: A majority is counted over all members, running or not. One of two is only half.
          zh: 多数派按全体成员计算，不论是否在运行。两个里的一个只是一半。
      - { en: "No, it needs both servers", zh: 不能，两个节点缺一不可, correct: true }
  - reach: { type: state, server: 1, key: x, value: "2" }
    en: Get the write committed.
    zh: 让这次写入被提交。
deadEnds:
  - when: { type: committed, server: 1, index: 3 }
    during: [1]
    en: S2 stored the write, so it has committed. Crash S2 before you write, and keep it down.
    zh: S2 保存了这次写入，它已经提交。请先让 S2 宕机再写入，并且先别重启。
hints:
  - en: Crash S2, write, and let it play.
    zh: 让 S2 宕机，写入，然后继续运行。
  - en: The entry needs a second copy. Restart S2.
    zh: 这个条目还需要一份副本，请重启 S2。
solution:
  - { type: crash, server: 2 }
  - { type: clientWrite, client: b, key: x, value: "2", server: 1 }
  - wait
  - { type: answer, option: 2 }
  - { type: restart, server: 2 }
  - wait
explanation:
  en: S1 stayed leader and appended the write, but a majority of two servers is both of them (§5.3). The entry committed only when S2 was back and had stored it. Whichever server fails, a cluster of two stops.
  zh: S1 仍是 Leader，也追加了这次写入，但两个节点的多数派就是两个（§5.3）。直到 S2 回来并保存了条目，它才得以提交。无论哪个节点故障，两节点集群都会停摆。
  event: { kind: commitAdvanced, server: 1, data: { to: 3 } }
