version: 1
id: task-catch-up-first
title: { en: "Lose a learner, then a voter", zh: Learner 宕机与投票成员宕机 }
lessons: [catch-up-first]
brief:
  en: S2 is down, and S4 has just joined as a learner. Crash S4 and write. Then make S4 a voter, and do the same again.
  zh: S2 已宕机，S4 刚以 Learner 身份加入。让 S4 宕机后写入一次，再把它提升为投票成员，重复同样的操作。
start:
  lesson: catch-up-first
  step: 2
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - { type: crash, server: 4 }
  - { type: restart, server: 4 }
  - { type: clientWrite, client: a, key: y, value: "1", server: 1 }
  - { type: changeMembership, server: 1, addVoter: 4 }
goal:
  - reach:
      type: all
      conditions:
        - { type: status, server: 4, status: crashed }
        - { type: operation, client: a, outcome: pending }
    en: Start a write while the learner S4 is down.
    zh: 在 Learner S4 宕机期间发起一次写入。
  - reach: { type: operation, client: a, outcome: ok }
    en: Let the write complete.
    zh: 让这次写入完成。
  - en: Would it have committed if S4 were a voter?
    zh: 如果 S4 是投票成员，这次写入还能提交吗？
    answer:
      - en: Yes
        zh: 能
        reason:
          en: With four voters a majority is three, and only S1 and S3 were running.
          zh: 4 个投票成员的多数派是 3 个，而当时只有 S1 和 S3 在运行。
      - { en: No, zh: 不能, correct: true }
  - reach:
      type: all
      conditions:
        - { type: config, server: 1, voters: [1, 2, 3, 4] }
        - { type: config, server: 4, voters: [1, 2, 3, 4] }
    en: Bring S4 back, and make it a voter.
    zh: 重启 S4，并把它提升为投票成员。
  - hold:
      type: all
      conditions:
        - { type: status, server: 4, status: crashed }
        - { type: operation, client: a, outcome: pending }
    ms: 1000
    en: With S4 down again, let a write wait for one second.
    zh: 再次让 S4 宕机，使一次写入等待一秒。
deadEnds:
  - when: { type: config, server: 1, voters: [1, 2, 3, 4] }
    during: [1, 2]
    en: S4 is a voter already. Undo, and try it as a learner first.
    zh: S4 已经是投票成员了。请撤销，先试它还是 Learner 的情形。
hints:
  - { en: "Crash S4, write, and let it play.", zh: 让 S4 宕机，写入，然后继续运行。 }
  - en: S1 refuses the promotion until S4 has caught up. Restart S4 and wait a second before you ask.
    zh: S4 追上日志之前，S1 会拒绝提升它。重启 S4 后先等一秒。
solution:
  - { type: crash, server: 4 }
  - { type: clientWrite, client: a, key: y, value: "1", server: 1 }
  - wait
  - { type: answer, option: 2 }
  - { type: restart, server: 4 }
  - { type: wait, ms: 1000 }
  - { type: changeMembership, server: 1, addVoter: 4 }
  - wait
  - { type: crash, server: 4 }
  - { type: clientWrite, client: a, key: y, value: "1", server: 1 }
  - wait
explanation:
  en: A learner does not count, so S1 and S3 were a majority of three. As a voter, S4 raised the majority to three of four, and with S2 down every commit depended on it. A voter that is still copying old entries would block commits in the same way (§6, dissertation §4.2.1).
  zh: Learner 不计入多数派，S1 和 S3 就是三节点中的多数派。S4 成为投票成员后，多数派变成 4 个中的 3 个；S2 又已宕机，每次提交都离不开 S4。还在补旧日志的投票成员也会这样卡住提交（§6，博士论文 §4.2.1）。
  event: { kind: configurationChanged, server: 1 }
