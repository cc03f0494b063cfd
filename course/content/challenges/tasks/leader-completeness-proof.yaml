version: 1
id: task-leader-completeness-proof
title:
  en: Look for a counterexample
  zh: 寻找反例
lessons: [leader-completeness-proof]
brief:
  en: x = 1 is committed on S1, S2 and S3. S1 is down, and S2 is cut off. Try to elect S4 or S5, which lack the entry. Then remove the one rule that the proof depends on here.
  zh: x = 1 已提交，保存在 S1、S2、S3 上。S1 已宕机，S2 被隔离。试着让没有这个条目的 S4 或 S5 当选，然后去掉证明在这一步所依赖的规则。
start:
  lesson: leader-completeness-proof
  step: 4
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - heal
  - { type: timeout, server: [4, 5] }
  - { type: crash, server: 3 }
  - { type: restart, server: [1, 3] }
  - { type: setRule, rule: electionRestriction, on: false }
goal:
  - reach:
      type: all
      conditions:
        - type: any
          conditions: [{ type: role, server: 4, role: candidate }, { type: role, server: 5, role: candidate }]
        - { type: voted, server: 2 }
        - type: not
          condition:
            type: any
            conditions: [{ type: message, kind: RequestVote }, { type: message, kind: RequestVoteReply }]
    en: With the election restriction on, let S4 or S5 ask S2 for its vote.
    zh: 在选举限制开启时，让 S4 或 S5 向 S2 请求投票。
  - en: Could some other crashes or partitions let S4 or S5 win without x = 1?
    zh: 换一种宕机或分区方式，没有 x = 1 的 S4 或 S5 能当选吗？
    answer:
      - en: Yes, if S1, S2 and S3 are all down
        zh: 能，只要 S1、S2、S3 全部宕机
        reason:
          en: Then only two votes are left, and winning takes three.
          zh: 那样只剩两票，而当选需要三票。
      - en: Yes, if S1 restarts and forgets the commit
        zh: 能，只要 S1 重启后忘了这次提交
        reason:
          en: S1 forgets its `commitIndex` but not its log, and the vote compares logs.
          zh: S1 忘掉的是 `commitIndex` 而不是日志，投票比较的是日志。
      - en: No, any three voters include one with x = 1
        zh: 不能，任意三个投票者中必有一个持有 x = 1
        correct: true
  - reach: { type: violation, invariant: I4 }
    en: Switch the election restriction off, and elect S4 or S5.
    zh: 关闭选举限制，让 S4 或 S5 当选。
deadEnds:
  - when: { type: violation, invariant: I4 }
    during: [1]
    en: That worked only because the election restriction is off. Undo, and try with it first.
    zh: 能当选只是因为选举限制已经关闭。请撤销，先在开启时试一次。
hints:
  - en: Heal the network, time out S5 and let it play.
    zh: 恢复网络，触发 S5 超时，然后继续运行。
  - en: After you switch the rule off, time out S5 again.
    zh: 关闭规则后，再触发一次 S5 超时。
solution:
  - heal
  - { type: timeout, server: 5 }
  - wait
  - { type: answer, option: 3 }
  - { type: setRule, rule: electionRestriction, on: false }
  - { type: timeout, server: 5 }
  - wait
explanation:
  en: "There is no counterexample. S4 and S5 need a third vote, and every other server has x = 1 and refuses a log without it. The proof needs both facts: majorities overlap, and the shared voter compares logs. Without the comparison, the overlap protects nothing (§5.4.3, Figure 9)."
  zh: 反例不存在。S4 和 S5 还需要第三票，而其余节点都持有 x = 1，会拒绝缺少它的日志。证明依赖两点：多数派必然相交，交集中的投票者会比较日志。去掉比较，光是相交保护不了任何条目（§5.4.3，图 9）。
  event: { kind: voteDenied, server: 2, data: { reason: { type: logBehind } } }
