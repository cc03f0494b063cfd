version: 1
id: task-commit-then-crash
title:
  en: Crash the whole cluster
  zh: 让整个集群宕机
lessons: [commit-then-crash]
brief:
  en: "S1 acknowledged x = 1 and crashed before the followers learned of the commit. Try to make the write disappear: crash them too, bring back the servers of your choice, and read x. Servers time out only when you tell them to."
  zh: S1 确认了 x = 1，还没把提交的消息告诉 Follower 就宕机了。试试能否让这次写入消失：让其余节点也宕机，再任选节点重启，然后读取 x。节点只在你触发时才会超时。
start:
  lesson: commit-then-crash
  step: 2
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
highlight: state
allow:
  - crash
  - restart
  - timeout
  - { type: clientRead, client: b, key: x, server: auto }
goal:
  - reach:
      type: all
      conditions:
        - { type: status, server: 1, status: crashed }
        - { type: status, server: 2, status: crashed }
        - { type: status, server: 3, status: crashed }
    en: All three servers are down at once.
    zh: 三个节点同时处于宕机状态。
  - reach: { type: operation, client: b, outcome: ok }
    en: Elect a leader, and let client b read x.
    zh: 选出 Leader，让客户端 b 读到 x。
  - en: Every `commitIndex` was lost in the crash. Why is x still 1?
    zh: 宕机后所有节点的 `commitIndex` 都丢了，为什么 x 仍然是 1？
    answer:
      - en: You happened to restart the right servers
        zh: 碰巧重启了合适的节点
        reason:
          en: Any two would do. Every majority includes a server that has the entry.
          zh: 任选两个都一样，任何多数派里都有持有该条目的节点。
      - en: Client a sent the write again
        zh: 客户端 a 重发了写入
        reason:
          en: Client a had its OK and sent nothing more.
          zh: 客户端 a 已经收到成功响应，没有再发任何请求。
      - en: The entry was on disk, and the new leader committed it again
        zh: 条目已经持久化，新 Leader 重新提交了它
        correct: true
deadEnds:
  - when: { type: operation, client: b, outcome: ok }
    during: [1]
    en: Client b has read x before the whole cluster was down. Undo, and crash all three first.
    zh: 集群还没有全部宕机，客户端 b 就读了 x。请撤销，先让三个节点都宕机。
hints:
  - en: An election and a read each need two running servers.
    zh: 选举和读取都需要两个节点在运行。
  - en: Crash S2 and S3, restart both, and time out one. Read once it leads.
    zh: 让 S2、S3 宕机后再重启，触发其中一个超时，等它当选后再读取。
solution:
  - { type: crash, server: 2 }
  - { type: crash, server: 3 }
  - { type: restart, server: 2 }
  - { type: restart, server: 3 }
  - { type: timeout, server: 3 }
  - wait
  - { type: clientRead, client: b }
  - wait
  - { type: answer, option: 3 }
explanation:
  en: "The write cannot be lost this way. Servers persist an entry before they acknowledge it, and only a server that has it can win (§5.4.1). `commitIndex` is volatile: the new leader rebuilds it by committing its no-op, and applies the log again (Figure 2, §8)."
  zh: 这样做丢不掉这次写入。节点先持久化再确认条目，而且只有持有它的节点才能当选（§5.4.1）。`commitIndex` 是易失状态，新 Leader 提交 no-op 后就能恢复它，并重新应用日志（图 2，§8）。
  event: { kind: commitAdvanced, data: { from: 0 } }
