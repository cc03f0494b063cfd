version: 1
id: two-leaders
title: { en: Two leaders at once, zh: 同时出现两个 Leader }
level: easy
lessons: [split-brain, higher-term-wins]
brief:
  en: This is Raft as the paper describes it, and S1 is its leader. Get a second leader while S1 still leads. No server times out unless you tell it to.
  zh: 这是论文中的标准 Raft，Leader 是 S1。请在 S1 仍是 Leader 的同时，再选出一个 Leader。节点不会自行超时，选举由你发起。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false }
      options: { electionTimeoutMs: [600000, 1200000], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { do: { type: timeout, server: 1 } }
      - { when: { type: committed, server: 3, index: 1 } }
      - { afterMs: 30 }
allow: [timeout, isolate, cut, heal]
goal:
  - { reach: { type: roles, role: leader, atLeast: 2 }, en: Two servers are leaders at the same time, zh: 两个节点同时是 Leader }
  - en: This breaks no guarantee of Raft. Why not?
    zh: 这并没有违背 Raft 的任何保证，为什么？
    answer:
      - en: It allows two leaders for a short time
        zh: 短时间内出现两个 Leader 是允许的
        reason: { en: Time plays no part in safety. The old leader can stay cut off for hours., zh: 安全性与时间无关。旧 Leader 被隔离几个小时也没关系。 }
      - { en: Their terms differ, zh: 两者的任期不同, correct: true }
      - en: Their logs are the same
        zh: 两者的日志相同
        reason: { en: The logs already differ by the new leader's no-op. Look at the terms., zh: 新 Leader 追加了 no-op，日志已经不同了。看看两者的任期。 }
hints:
  - en: A leader steps down as soon as it hears of a higher term. What if it never hears?
    zh: Leader 一旦得知更高的任期就会退位。如果它一直不知道呢？
  - en: Isolate S1, then time out S2.
    zh: 先隔离 S1，再让 S2 超时。
solution:
  - { type: isolate, server: 1 }
  - { type: timeout, server: 2 }
  - wait
  - { type: answer, option: 2 }
explanation:
  en: Raft promises at most one leader *per term*, not one at a time (§5.2). The old leader has not heard of the new term. It can commit nothing new, because every majority contains a server that is in the new term and rejects its entries.
  zh: Raft 保证的是*每个任期*至多一个 Leader，而不是同一时刻只有一个（§5.2）。旧 Leader 只是还不知道有了新任期。它无法再提交新条目：任何多数派里都有节点已进入新任期，会拒绝它的日志。
  event: { kind: becomeLeader }
