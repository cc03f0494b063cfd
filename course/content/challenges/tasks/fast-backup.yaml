version: 1
id: task-fast-backup
title:
  en: Make a slow repair matter
  zh: 让缓慢的修复拖垮写入
lessons: [fast-backup]
brief:
  en: Fast backtracking is off, and S1 has 30 conflicting entries. S2 is down, and S3 leads. Client a gives up after 400 ms. Make its write time out, although a majority is running and connected.
  zh: 快速回退已关闭，S1 有 30 个冲突的条目。S2 已宕机，S3 是 Leader。客户端 a 等待 400 ms 就会放弃。请在多数派仍然运行且连通的情况下，让它的写入超时。
start:
  lesson: fast-backup
  step: 2
  cluster: { options: { electionTimeoutMs: [1000, 3600000] }, clients: { timeoutMs: 400 } }
highlight: progress
without: fastBackup
allow:
  - { type: crash, server: [1, 4, 5] }
  - { type: clientWrite, client: a, key: x, value: "1", server: 3 }
goal:
  - reach: { type: operation, client: a, outcome: unknown }
    en: Client a's write times out.
    zh: 客户端 a 的写入超时。
  - en: Three servers are running. What was the write waiting for?
    zh: 有三个节点在运行，这次写入超时前在等什么？
    answer:
      - en: For a crashed server to return
        zh: 等宕机的节点恢复
        reason:
          en: Three of five are a majority. The write can commit without the other two.
          zh: 五个中的三个就是多数派，没有另外两个节点，写入也能提交。
      - en: For S1 to reject 30 requests, one by one
        zh: 等 S1 逐个拒绝 30 次请求
        correct: true
      - en: For S1 to delete 30 entries from its disk
        zh: 等 S1 从磁盘上删除 30 个条目
        reason:
          en: That is a single step. The time goes into finding where the logs match.
          zh: 删除一步就能完成，时间花在寻找日志的匹配位置上。
  - limit: 1
    of: [crash]
    en: Crash at most one server.
    zh: 最多让一个节点宕机。
deadEnds:
  - when:
      type: all
      conditions:
        - { type: entry, server: 1, index: 2, term: 2 }
        - { type: not, condition: { type: operation, client: a, outcome: pending } }
    during: [1]
    en: S1's log is repaired, so it can acknowledge new entries at once. Undo, and act sooner.
    zh: S1 的日志已经修复，可以立即确认新条目了。请撤销，早一点动手。
  - when: { type: status, server: 1, status: crashed }
    during: [1]
    en: S3, S4 and S5 are a majority with matching logs, so they commit at once. Undo, and make the commit depend on S1.
    zh: S3、S4、S5 日志一致，又构成多数派，可以立即提交。请撤销，让提交必须依靠 S1。
hints:
  - en: S3, S4 and S5 can commit without S1. Change that.
    zh: S3、S4、S5 不靠 S1 也能提交，请改变这一点。
  - en: Crash S4, write at once, and wait 1 s.
    zh: 让 S4 宕机，立即写入，然后等待 1 秒。
solution:
  - { type: crash, server: 4 }
  - { type: clientWrite, client: a, key: x, value: "1", server: 3 }
  - { type: wait, ms: 1000 }
  - { type: answer, option: 2 }
explanation:
  en: The majority needs S1, and S1 can accept nothing until S3 finds where their logs match. At one entry per 20 ms round trip, that takes about 600 ms, longer than the client waits (§5.3).
  zh: 多数派离不开 S1，而在 S3 找到两份日志的匹配位置之前，S1 无法接受任何条目。每次往返 20 ms，只能回退一个条目，总共约需 600 ms，超过了客户端的等待时间（§5.3）。
  event: { kind: returned, data: { client: a, outcome: unknown } }
withRule:
  en: S1 names the conflicting term in its rejection. `nextIndex` jumps straight to 2, and the write commits in time.
  zh: S1 在拒绝时给出冲突的任期，`nextIndex` 直接跳到 2，写入及时提交。
  event: { kind: nextIndexMovedBack, server: 3, data: { follower: 1, nextIndex: 2 } }
