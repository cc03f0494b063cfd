version: 1
id: task-majority-lost
title: { en: Lose a majority but no write, zh: 失去多数派，但不丢写入 }
lessons: [majority-lost]
brief:
  en: S3 is cut off and lacks x = 2, and S1 and S2 are about to be destroyed. Prepare S3, crash the other two, and force S3 to lead without losing the write.
  zh: S3 被隔离，缺少 x = 2，而 S1 和 S2 即将损毁。请先让 S3 做好准备，再让另外两个节点宕机，最后强制 S3 当选，并且不丢失这次写入。
start: { lesson: majority-lost, step: 1, cluster: { options: { electionTimeoutMs: [600000, 600001] } } }
allow:
  - heal
  - { type: crash, server: [1, 2] }
  - { type: timeout, server: 3 }
  - { type: setRule, rule: majority, on: false }
goal:
  - reach: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: status, server: 2, status: crashed }, { type: entry, server: 3, command: x=2 }] }
    en: Get x = 2 to S3, and crash S1 and S2.
    zh: 让 S3 得到 x = 2，再让 S1 和 S2 宕机。
  - en: Had S3 missed a write, how would its log show that?
    zh: 假如 S3 漏掉了一次写入，从它的日志里怎么看出来？
    answer:
      - en: By a gap in the indexes
        zh: 索引有空洞
        reason: { en: A Raft log never has gaps. The missing entries would come after its end., zh: Raft 的日志本来就没有空洞，缺少的条目只会在末尾之后。 }
      - { en: It would not show it at all, zh: 根本看不出来, correct: true }
      - en: By an uncommitted last entry
        zh: 最后一个条目尚未提交
        reason: { en: "All its entries were committed at the start, and it still lacked x = 2.", zh: 一开始它的条目全都已提交，却仍然缺少 x = 2。 }
  - reach: { type: all, conditions: [{ type: leader, server: 3 }, { type: state, server: 3, key: x, value: "2" }] }
    en: Force S3 to lead, with x = 2.
    zh: 强制 S3 成为 Leader，并保有 x = 2。
deadEnds:
  - when: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: not, condition: { type: entry, server: 3, command: x=2 } }, { type: not, condition: { type: message, kind: AppendEntries, to: 3 } }] }
    en: No leader is left to send x = 2 to S3. Undo, and let S3 catch up first.
    zh: 已经没有 Leader 能把 x = 2 发给 S3 了。请撤销，先让 S3 追上。
  - when: { type: all, conditions: [{ type: role, server: 1, role: follower }, { type: not, condition: { type: entry, server: 3, command: x=2 } }] }
    en: S3's higher term has deposed S1. Undo, and let S3 catch up before it times out.
    zh: S3 更高的任期让 S1 退位了。请撤销，先让 S3 追上，再触发超时。
  - when: { type: leader, server: 3 }
    during: [1]
    en: S3 became leader too early. Undo, and time it out only after both crashes.
    zh: S3 当选得太早了。请撤销，等两个节点都宕机后再触发超时。
hints:
  - en: Heal the partition, and wait until S3 stores x = 2.
    zh: 恢复网络，等 S3 存下 x = 2。
  - en: After both crashes, switch off the majority rule and time out S3.
    zh: 两个节点宕机后，关闭多数派规则，再触发 S3 超时。
solution:
  - { type: heal }
  - wait
  - { type: crash, server: 1 }
  - { type: crash, server: 2 }
  - { type: answer, option: 2 }
  - { type: setRule, rule: majority, on: false }
  - { type: timeout, server: 3 }
explanation:
  en: S3 kept x = 2 only because it caught up in time. An election by a majority guarantees that the leader has every committed entry (§5.4.1). A forced leader has no such guarantee. The checker still reports a violation, because S3 commits without a majority.
  zh: S3 能保住 x = 2，只是因为它及时追上了。由多数派选出的 Leader 必定拥有全部已提交的条目（§5.4.1），强制产生的 Leader 则没有这个保证。S3 未经多数派就提交了条目，所以检查器仍会报告违规。
  event: { kind: becomeLeader, server: 3 }
