version: 1
id: task-snapshot-carries-sessions
title: { en: Retry after the log is gone, zh: 日志已压缩，再来重试 }
lessons: [snapshot-carries-sessions]
brief:
  en: Client a appended € to x, but S1 crashed before it answered. S2 and S3 have restarted from snapshots, and neither log holds the command. Get the client its answer from S2, without appending twice.
  zh: 客户端 a 向 x 追加了 €，但 S1 没来得及答复就宕机了。S2 和 S3 已从快照重启，日志里都没有这条命令。请让客户端从 S2 得到响应，并且不能重复追加。
start:
  lesson: snapshot-carries-sessions
  step: 2
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
highlight: state
allow:
  - { type: timeout, server: [2, 3] }
  - { type: clientRetry, client: a, server: 2 }
  - { type: clientAppend, client: a, key: x, value: €, server: 2 }
goal:
  - reach: { type: leader, server: 2 }
    en: Elect S2.
    zh: 让 S2 当选。
  - reach:
      type: all
      conditions:
        - { type: operation, client: a, outcome: ok }
        - { type: state, server: 2, key: x, value: € }
    en: Client a gets OK, and x is still €.
    zh: 客户端 a 收到成功响应，且 x 仍是 €。
  - en: How did S2 know that the command had already been executed?
    zh: S2 怎么知道这条命令已经执行过？
    answer:
      - en: It saw that x already ends in €
        zh: 它发现 x 已经以 € 结尾
        reason:
          en: A client may really want to append € twice. The value cannot tell the two cases apart.
          zh: 客户端也可能确实想追加两次 €，只看值无法区分。
      - en: Its snapshot holds the client's serial number
        zh: 快照里有该客户端的序列号
        correct: true
      - en: It found the first copy of the command in its own log
        zh: 它在自己的日志里找到了这条命令的第一份副本
        reason:
          en: That entry was discarded when S2 took its snapshot.
          zh: S2 生成快照时已经丢弃了那个条目。
deadEnds:
  - when:
      type: any
      conditions:
        - { type: state, server: 2, key: x, value: €€ }
        - { type: state, server: 3, key: x, value: €€ }
    en: "A new request has a new serial number, so it was executed: x is €€. Undo, and retry the old request."
    zh: 新请求带有新的序列号，于是被执行了，x 变成 €€。请撤销，重试原来的请求。
hints:
  - { en: "Time out S2, and let it play.", zh: 触发 S2 超时，然后继续运行。 }
  - en: Only a retry carries the same serial number as the first attempt.
    zh: 只有重试才会沿用第一次请求的序列号。
solution:
  - { type: timeout, server: 2 }
  - wait
  - { type: clientRetry, client: a }
  - wait
  - { type: answer, option: 2 }
explanation:
  en: Every server updates the session table as it applies entries, and saves it in its own snapshot. So it does not matter who becomes leader. S2 committed the retry as a new entry, recognized its serial number, and returned the saved result (§8, dissertation §6.3).
  zh: 每个节点在应用条目时都会更新会话表，并把它存进自己的快照，所以谁当选都一样。S2 把重试作为新条目提交，认出了它的序列号，直接返回保存的结果（§8，博士论文 §6.3）。
  event: { kind: returned, data: { client: a, outcome: ok } }
