version: 1
id: task-leader-append-only
title:
  en: Save x = 4
  zh: 保住 x = 4
lessons: [leader-append-only]
brief:
  en: S1 appended x = 4 while it was cut off, and has since stepped down. No other server has the entry. In the lesson it was overwritten. This time, get it committed.
  zh: S1 在被隔离时追加了 x = 4，随后退位，其他节点都没有这个条目。在课程里它被覆盖了，这一次请让它提交。
start: { lesson: leader-append-only, step: 4, cluster: { options: { electionTimeoutMs: [1000, 3600000] } } }
allow:
  - heal
  - timeout
goal:
  - reach: { type: committed, server: 1, index: 5, term: 1 }
    en: Get x = 4 committed.
    zh: 让 x = 4 提交。
  - en: S1 leads a later term. What did it do with its old entry?
    zh: S1 在新的任期再次当选，它是怎样处理那个旧条目的？
    answer:
      - en: It gave the entry the new term
        zh: 把条目的任期改成了新任期
        reason:
          en: Index 5 still has term 1. A leader never rewrites its own log.
          zh: 索引 5 的任期仍然是 1，Leader 从不改写自己的日志。
      - en: It deleted the entry and appended the command again
        zh: 删除条目，再重新追加这条命令
        reason:
          en: A leader never deletes its own entries. x = 4 is still at index 5.
          zh: Leader 从不删除自己的条目，x = 4 仍在索引 5。
      - en: It kept the entry unchanged
        zh: 原样保留
        correct: true
deadEnds:
  - when:
      type: any
      conditions:
        - type: all
          conditions:
            - { type: committed, server: 2, index: 5 }
            - { type: not, condition: { type: entry, server: 2, command: x=4 } }
        - type: all
          conditions:
            - { type: committed, server: 3, index: 5 }
            - { type: not, condition: { type: entry, server: 3, command: x=4 } }
    en: Another leader has committed its own entry at index 5, so x = 4 is lost. Undo, and elect the server that has it.
    zh: 另一个 Leader 在索引 5 提交了自己的条目，x = 4 保不住了。请撤销，让持有它的节点当选。
hints:
  - en: Entries flow only from the leader. Who must lead?
    zh: 条目只会从 Leader 流向 Follower。该让谁当 Leader？
  - en: Heal the network, time out S1 and let it play.
    zh: 恢复网络，触发 S1 超时，然后继续运行。
solution:
  - heal
  - { type: timeout, server: 1 }
  - wait
  - { type: answer, option: 3 }
explanation:
  en: A leader only appends (Figure 3). S1 kept x = 4 with its original term, and added a no-op of the new term after it. Committing the no-op committed x = 4 too. Whether an uncommitted entry survives depends on who leads next (§5.4.2).
  zh: Leader 只会追加（图 3）。S1 保留了 x = 4 及其原来的任期，在它后面追加新任期的 no-op；no-op 提交时，x = 4 随之提交。未提交的条目能否保留，取决于接下来谁当 Leader（§5.4.2）。
  event: { kind: commitAdvanced, server: 1, data: { to: 6 } }
