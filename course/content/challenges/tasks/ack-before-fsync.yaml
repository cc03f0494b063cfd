version: 1
id: task-ack-before-fsync
title: { en: Save the write that nobody acknowledged, zh: 保住那次没有得到确认的写入 }
lessons: [ack-before-fsync]
brief:
  en: The power has failed. Only S1's disk has x = 1, and client a got no answer. In the lesson, the write was lost. Bring the cluster back so that it takes effect. Servers time out only when you say so.
  zh: 集群断电了。只有 S1 的磁盘上有 x = 1，客户端 a 没有收到响应。课程里这次写入丢失了，请换一种方式恢复集群，让它生效。这里的节点只在你触发时才会超时。
start:
  lesson: ack-before-fsync
  step: 3
  cluster: { options: { electionTimeoutMs: [600000, 600001] }, rules: { preVote: false, checkQuorum: false, voteStickiness: false } }
highlight: "#2"
allow:
  - restart
  - timeout
goal:
  - reach: { type: state, server: 1, key: x, value: "1" }
    en: Get x = 1 committed.
    zh: 让 x = 1 被提交。
  - en: The client never got OK, yet its write took effect. Is that allowed?
    zh: 客户端没有收到成功的响应，写入却生效了。这是允许的吗？
    answer:
      - { en: "Yes, its outcome was unknown", zh: 允许，它的结果本来就是未知, correct: true }
      - en: No, a write without an answer must be discarded
        zh: 不允许，没有响应的写入必须丢弃
        reason:
          en: No answer is not a refusal. A new leader cannot even tell whether the client was answered.
          zh: 没有响应不等于被拒绝。新 Leader 甚至无法知道客户端是否收到过响应。
deadEnds:
  - when:
      type: any
      conditions:
        - type: all
          conditions:
            - { type: leader, server: 2 }
            - { type: committed, server: 2, index: 2 }
            - { type: not, condition: { type: entry, server: 2, command: x=1 } }
        - type: all
          conditions:
            - { type: leader, server: 3 }
            - { type: committed, server: 3, index: 2 }
            - { type: not, condition: { type: entry, server: 3, command: x=1 } }
    during: [1]
    en: A leader without x = 1 has committed its no-op at index 2. The write is lost for good.
    zh: 没有 x = 1 的 Leader 已经在索引 2 提交了自己的 no-op，这次写入再也找不回来了。
hints:
  - en: The next leader's log decides. Which server must win?
    zh: 下一任 Leader 的日志说了算。该让谁当选？
  - en: Restart S1 and at least one other server, then time out S1.
    zh: 重启 S1 和至少一个其他节点，再触发 S1 超时。
solution:
  - { type: restart, server: 1 }
  - { type: restart, server: 2 }
  - { type: restart, server: 3 }
  - { type: timeout, server: 1 }
  - wait
  - { type: answer, option: 1 }
explanation:
  en: S1 won with x = 1 in its log, replicated it, and committed it together with its no-op (§5.4.2). With another leader, the write is lost. Both results are correct, because the client was promised nothing. Only an acknowledged write must survive.
  zh: S1 带着 x = 1 当选，把它复制出去，并随 no-op 一起提交（§5.4.2）。换一个节点当选，这次写入就会丢失。两种结果都正确，因为客户端没有得到任何承诺。必须保住的只是已确认的写入。
  event: { kind: commitAdvanced, server: 1, data: { to: 3 } }
