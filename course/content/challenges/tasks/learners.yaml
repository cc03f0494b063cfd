version: 1
id: task-learners
title: { en: "Two copies, but no commit", zh: 有两份副本，却无法提交 }
lessons: [learners]
brief:
  en: S1 leads the voters S1, S2 and S3, and the learner S4 has caught up. Two copies of an entry are normally enough to commit it. Find two that are not.
  zh: S1 是 Leader，投票成员为 S1、S2、S3，Learner S4 已追上日志。通常一个条目有两份副本就能提交。请找出两份副本也不够的情形。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      spares: 1
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false }
      options: { electionTimeoutMs: [600000, 600001], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
      clients: { timeoutMs: 60000 }
    script:
      - { atMs: 20, do: { type: timeout, server: 1 } }
      - { when: { type: converged }, afterMs: 250, do: { type: changeMembership, server: 1, addLearner: 4 } }
      - { afterMs: 450 }
highlight: state
allow:
  - { type: crash, server: [2, 3, 4] }
  - restart
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
goal:
  - hold:
      type: all
      conditions:
        - { type: entry, server: 1, command: x=1 }
        - { type: entry, server: 4, command: x=1 }
        - { type: state, server: 1, key: x }
    ms: 1000
    en: Keep x = 1 on two servers for one second without a commit.
    zh: 让 x = 1 存到两个节点上，并且一秒内都不提交。
  - en: Why is the entry not committed?
    zh: 这个条目为什么没有提交？
    answer:
      - en: Four servers need three copies
        zh: 4 个节点需要 3 份副本
        reason:
          en: There are only three voters, so two of them are enough.
          zh: 投票成员只有 3 个，其中两个就够了。
      - { en: Only one voter stores it, zh: 只有一个投票成员存有它, correct: true }
      - en: A learner does not reply to the leader
        zh: Learner 不会响应 Leader
        reason:
          en: S4 replies like any follower. That is how S1 knows that it has caught up.
          zh: S4 和普通 Follower 一样会响应，S1 正是这样得知它已追上的。
  - reach: { type: state, server: 1, key: x, value: "1" }
    en: Get the entry committed.
    zh: 让这个条目得到提交。
deadEnds:
  - when: { type: state, server: 1, key: x, value: "1" }
    during: [1]
    en: A second voter stored x = 1, so it committed. Undo, and keep it from S2 and S3.
    zh: 第二个投票成员存下了 x = 1，条目已提交。请撤销，别让 S2 和 S3 收到它。
hints:
  - { en: Whose copy does not count?, zh: 谁的副本不算数？ }
  - en: Crash S2 and S3, write, and let it play. Afterwards, restart one of them.
    zh: 让 S2 和 S3 宕机，写入并继续运行。之后重启其中一个。
solution:
  - { type: crash, server: 2 }
  - { type: crash, server: 3 }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - wait
  - { type: answer, option: 2 }
  - { type: restart, server: 2 }
  - wait
explanation:
  en: A commit needs a majority of the voters. S4 does not vote, so a later leader could be elected by S2 and S3 without ever seeing its copy. The entry committed as soon as a second voter stored it (§6, dissertation §4.2.1).
  zh: 提交需要投票成员中的多数派。S4 不参与投票，S2 和 S3 完全可能绕过它的副本选出新 Leader。第二个投票成员存下条目后，它才得以提交（§6，博士论文 §4.2.1）。
  event: { kind: commitAdvanced, server: 1 }
