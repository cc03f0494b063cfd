version: 1
id: task-one-at-a-time
title: { en: Let the old configuration decide, zh: 让旧配置选出 Leader }
lessons: [one-at-a-time]
brief:
  en: S1 has just appended an entry that makes S4 a fourth voter, and nobody has received it yet. Split the cluster in half, so that one half elects a leader by the old configuration. Can the other half decide anything?
  zh: S1 刚追加了让 S4 成为第 4 个投票成员的条目，其他节点都还没收到。请把集群对半分开，让其中一半按旧配置选出 Leader。另一半还能做出决定吗？
start:
  lesson: one-at-a-time
  step: 2
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - { type: partition, groups: [[[1, 2], [3, 4]], [[1, 3], [2, 4]], [[1, 4], [2, 3]]] }
  - { type: timeout, server: [2, 3] }
goal:
  - reach: { type: any, conditions: [{ type: leader, server: 2 }, { type: leader, server: 3 }] }
    en: Elect a new leader by the old configuration.
    zh: 按旧配置选出新 Leader。
  - hold: { type: not, condition: { type: committed, server: 1, index: 3 } }
    ms: 1000
    en: Give S1 one second to commit its entry.
    zh: 给 S1 一秒钟去提交它的条目。
  - en: Two servers were enough for the election. Why can S1 and S4 not commit?
    zh: 两个节点就能完成选举，为什么 S1 和 S4 却无法提交？
    answer:
      - en: S4 has no vote until the entry commits
        zh: 条目提交之前 S4 没有投票权
        reason:
          en: A configuration takes effect as soon as it is in the log. S1 does count S4.
          zh: 配置一写入日志就生效，S1 已经把 S4 算在内了。
      - en: S1 knows of the new leader
        zh: S1 已知道有了新 Leader
        reason:
          en: Nothing crosses the partition. S1 is still in term 1.
          zh: 消息无法穿过分区，S1 仍在任期 1。
      - en: S1 needs three of four
        zh: S1 需要 4 个节点中的 3 个
        correct: true
  - limit: 1
    of: [partition]
    en: Split the cluster only once.
    zh: 只做一次网络分区。
deadEnds:
  - when:
      type: any
      conditions:
        - { type: config, server: 2, voters: [1, 2, 3, 4] }
        - { type: config, server: 3, voters: [1, 2, 3, 4] }
    during: [1]
    en: Another old voter has received the new configuration, so no old majority is left without it. Undo, and first separate S2 and S3 from S1.
    zh: 又有一个旧成员收到了新配置，仍用旧配置的节点已凑不成多数派。请撤销，先把 S2、S3 与 S1 隔开。
hints:
  - en: The old configuration needs two of S1, S2 and S3, and neither may have the new entry.
    zh: 旧配置需要 S1、S2、S3 中的两个，而且它们都不能收到新条目。
  - en: Partition S1 and S4 from S2 and S3 at once, and time out S2.
    zh: 立即把 S1、S4 与 S2、S3 分区，再触发 S2 超时。
solution:
  - { type: partition, groups: [[1, 4], [2, 3]] }
  - { type: timeout, server: 2 }
  - wait
  - wait
  - { type: answer, option: 3 }
explanation:
  en: S2 and S3 are a majority of the old three. S1 uses the new configuration, in which a majority is three of four, and that must include S2 or S3. The two majorities always overlap, so only one side can decide (§6, dissertation §4.1).
  zh: S2 和 S3 是旧配置的多数派。S1 使用新配置，多数派是 4 个中的 3 个，必然包含 S2 或 S3。两种多数派一定相交，所以只有一侧能做出决定（§6，博士论文 §4.1）。
  event: { kind: becomeLeader, data: { term: 2 } }
