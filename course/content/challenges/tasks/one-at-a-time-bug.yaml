version: 1
id: task-one-at-a-time-bug
title: { en: Shut out the unfinished change, zh: 让未完成的变更无法复活 }
lessons: [one-at-a-time-bug]
brief:
  en: S1 holds an uncommitted configuration with five voters, and could win with S4 and S5. S2 leads term 2, but reaches only S3. Commit S2's no-op, and then let S1 try.
  zh: S1 持有一份未提交的五节点配置，靠 S4 和 S5 的票就能当选。S2 是任期 2 的 Leader，但只能联系到 S3。请先提交 S2 的 no-op，再让 S1 参选。
start:
  lesson: one-at-a-time-bug
  step: 3
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - { type: mend, a: 2, b: [4, 5] }
  - { type: timeout, server: 1 }
goal:
  - reach: { type: committed, server: 2, index: 3, term: 2 }
    en: Commit S2's no-op.
    zh: 提交 S2 的 no-op。
  - reach:
      type: all
      conditions:
        - { type: role, server: 1, role: candidate }
        - { type: not, condition: { type: term, server: 4, term: 2 } }
    en: Let S1 ask S4 for its vote in a higher term.
    zh: 让 S1 以更高的任期向 S4 请求投票。
  - en: Can S1 win if it keeps timing out?
    zh: S1 不断超时重试，能当选吗？
    answer:
      - en: Yes, once its term is high enough for S4
        zh: 能，只要任期够高，S4 最终会投票给它
        reason:
          en: Voters compare the terms of the last log entries. S1's last entry stays in term 1.
          zh: 投票者比较的是最后一个日志条目的任期，S1 的始终是 1。
      - en: No, three voters have more up-to-date logs
        zh: 不能，有 3 个投票成员的日志比它新
        correct: true
      - en: Yes, S1 and S5 are enough
        zh: 能，有 S1 和 S5 两票就够
        reason:
          en: S1 counts five voters, so it needs three.
          zh: S1 的配置有 5 个投票成员，需要 3 票。
deadEnds:
  - when: { type: not, condition: { type: term, server: 4, term: 2 } }
    during: [1]
    en: S4 has moved on to a higher term, so S2 cannot commit its no-op. Undo, and time out S1 only after that commit.
    zh: S4 已进入更高的任期，S2 的 no-op 无法再提交。请撤销，等提交之后再触发 S1 超时。
hints:
  - en: S2 needs three of S1, S2, S3 and S4. For S2, S5 is only a learner.
    zh: S2 需要 S1 到 S4 中的 3 个。在它看来，S5 只是 Learner。
  - en: Reconnect S2 and S4, and let it play. Then time out S1.
    zh: 恢复 S2 与 S4 的链路并继续运行，然后触发 S1 超时。
solution:
  - { type: mend, a: 2, b: 4 }
  - wait
  - { type: timeout, server: 1 }
  - wait
  - { type: answer, option: 2 }
explanation:
  en: The committed no-op is on S2, S3 and S4, and all three refuse a log that ends in term 1 (§5.4.1). Every majority of the five voters includes one of them, so S1's unfinished change can never return. That is why a leader must commit an entry of its own term before it starts a change.
  zh: 已提交的 no-op 存在于 S2、S3、S4 上，它们都会拒绝日志止于任期 1 的 Candidate（§5.4.1）。5 个投票成员的任何多数派都包含其中之一，S1 未完成的变更再也无法复活。所以 Leader 必须先提交本任期的条目，才能开始成员变更。
  event: { kind: voteDenied, server: 4, data: { candidate: 1 } }
