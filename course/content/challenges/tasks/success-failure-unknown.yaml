version: 1
id: task-success-failure-unknown
title:
  en: Turn unknown into a definite answer
  zh: 把“未知”变成确定的结果
lessons: [success-failure-unknown]
brief:
  en: S1 crashed before it answered client c, so the outcome of z = 1 is unknown. The entry is in every log, uncommitted. Elect any leader you like and see what becomes of the write. Servers time out only when you tell them to.
  zh: S1 还没响应客户端 c 就宕机了，z = 1 的结果未知。这个条目在每份日志里都有，但尚未提交。请任选一个节点当 Leader，看看这次写入的结局。节点只在你触发时才会超时。
start:
  lesson: success-failure-unknown
  step: 3
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - { type: restart, server: 1 }
  - timeout
  - { type: clientRetry, client: c }
goal:
  - reach:
      type: any
      conditions:
        - { type: committed, server: 1, index: 4 }
        - { type: committed, server: 2, index: 4 }
        - { type: committed, server: 3, index: 4 }
    en: Elect a leader, and let it commit its no-op.
    zh: 选出一个 Leader，并让它提交 no-op。
  - en: z = 1 has taken effect. Would it have under any other leader?
    zh: z = 1 生效了。换成其他任何一个 Leader，它也会生效吗？
    answer:
      - en: Yes, every server that could win had the entry
        zh: 会，每个可能当选的节点都有这个条目
        correct: true
      - en: No, a new leader may discard its uncommitted entries
        zh: 不一定，新 Leader 可以丢弃自己未提交的条目
        reason:
          en: A leader never deletes entries from its own log.
          zh: Leader 从不删除自己日志中的条目。
      - en: No, S1 would cancel it, because the client gave up
        zh: 不一定，客户端已经放弃，S1 会取消它
        reason:
          en: A client that gives up withdraws nothing from the log.
          zh: 客户端放弃等待，并不会从日志里撤回任何东西。
  - reach: { type: operation, client: c, outcome: ok }
    en: Get client c a definite answer.
    zh: 让客户端 c 得到确定的结果。
hints:
  - en: Time out S2 or S3, and let it play.
    zh: 触发 S2 或 S3 超时，然后继续运行。
  - en: Nobody tells client c by itself. Let it retry at the new leader.
    zh: 没有谁会主动通知客户端 c，请让它向新 Leader 重试。
solution:
  - { type: timeout, server: 3 }
  - wait
  - { type: answer, option: 1 }
  - { type: clientRetry, client: c, server: 3 }
  - wait
explanation:
  en: Every log had z = 1, and a leader keeps its own entries, so any leader would commit it. The client could not see that. It found out by retrying with the same serial number, which returns the saved result without applying the write again (§8).
  zh: 每份日志里都有 z = 1，而 Leader 会保留自己的条目，所以无论谁当选都会提交它。但客户端看不到这些，只能用相同的序列号重试：重试会返回保存的结果，不会再次执行写入（§8）。
  event: { kind: returned, data: { client: c, outcome: ok } }
