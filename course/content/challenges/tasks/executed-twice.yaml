version: 1
id: task-executed-twice
title:
  en: Make the servers forget a retry
  zh: 让节点忘掉这是重试
lessons: [executed-twice]
brief:
  en: Client a has retried its append of €, and S2 is about to recognize the duplicate. The table of serial numbers is kept in memory. Crash the whole cluster before S2 answers, and try to get a second € into x.
  zh: 客户端 a 重试了追加 € 的命令，S2 即将识别出这是重复请求。序列号表保存在内存里。请在 S2 响应之前让整个集群宕机，试试能否让 x 多出一个 €。
start:
  lesson: executed-twice
  step: 3
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - { type: crash, server: [2, 3] }
  - { type: restart, server: [2, 3] }
  - { type: timeout, server: [2, 3] }
  - { type: clientRetry, client: a, server: auto }
goal:
  - reach:
      type: all
      conditions:
        - { type: status, server: 1, status: crashed }
        - { type: status, server: 2, status: crashed }
        - { type: status, server: 3, status: crashed }
    en: All three servers are down at once.
    zh: 三个节点同时处于宕机状态。
  - reach: { type: operation, client: a, outcome: ok }
    en: Elect a leader, and let client a retry until it gets OK.
    zh: 选出 Leader，让客户端 a 重试，直到收到成功响应。
  - en: x still has a single €. How did the leader recognize the retry?
    zh: x 里仍然只有一个 €。Leader 是怎样识别出重试的？
    answer:
      - en: It refused to append the same command again
        zh: 它拒绝再次追加相同的命令
        reason:
          en: The command is in the log more than once. Duplicates are skipped when they are applied.
          zh: 这条命令在日志里不止一次，重复的条目是在应用时被跳过的。
      - en: It saw that x already ends in €
        zh: 它发现 x 已经以 € 结尾
        reason:
          en: A new append of €, with a new serial number, would be executed.
          zh: 如果带着新的序列号再追加一个 €，命令照样会执行。
      - en: Replaying the log rebuilt the table
        zh: 重放日志时重建了序列号表
        correct: true
deadEnds:
  - when: { type: operation, client: a, outcome: ok }
    during: [1]
    en: Client a already has its answer. Undo, and crash S2 and S3 before you wait.
    zh: 客户端 a 已经收到响应。请撤销，先让 S2、S3 宕机再等待。
hints:
  - en: Crash S2 and S3, restart both, and time out one of them.
    zh: 让 S2、S3 宕机后再重启，然后触发其中一个超时。
  - en: Once there is a leader, let client a retry.
    zh: 有了 Leader 之后，让客户端 a 重试。
solution:
  - { type: crash, server: 2 }
  - { type: crash, server: 3 }
  - { type: restart, server: 2 }
  - { type: restart, server: 3 }
  - { type: timeout, server: 2 }
  - wait
  - { type: clientRetry, client: a }
  - wait
  - { type: answer, option: 3 }
explanation:
  en: Each entry carries the client's ID and serial number, and the table is part of the state machine. Replaying the log executes the first copy and rebuilds the table, so every later copy is skipped. No crash can make a server keep the € but forget the serial number (§8, dissertation §6.3).
  zh: 每个条目都带着客户端 ID 和序列号，序列号表是状态机的一部分。重放日志时，第一份命令被执行，表也随之重建，之后的重复条目都会被跳过。无论怎样宕机，节点都不会留下 € 却忘掉序列号（§8，博士论文 §6.3）。
  event: { kind: returned, data: { client: a, outcome: ok } }
