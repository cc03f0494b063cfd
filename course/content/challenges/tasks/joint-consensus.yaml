version: 1
id: task-joint-consensus
title: { en: Change members with two servers down, zh: 两个节点宕机时完成变更 }
lessons: [joint-consensus]
brief:
  en: S1 is replacing the voters S1, S2, S3 with S3, S4, S5. The joint entry waits, because S4 and S5 are cut off. Choose two servers to crash, and still finish the change.
  zh: S1 正在把投票成员从 S1、S2、S3 换成 S3、S4、S5。S4 和 S5 被隔离，联合配置条目还无法提交。请选两个节点让它们宕机，同时仍能完成变更。
start:
  lesson: joint-consensus
  step: 3
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - { type: crash, server: [2, 4, 5] }
  - heal
goal:
  - reach:
      type: all
      conditions:
        - { type: status, server: 2, status: crashed }
        - type: any
          conditions:
            - { type: status, server: 4, status: crashed }
            - { type: status, server: 5, status: crashed }
    en: Crash two servers before the joint entry commits.
    zh: 在联合配置条目提交之前，让两个节点宕机。
  - reach: { type: committed, server: 1, index: 5 }
    en: Commit `C_new`.
    zh: 提交 `C_new`。
  - en: Which server counted in both majorities for the joint entry?
    zh: 提交联合配置条目时，哪个节点同时计入了两个多数派？
    answer:
      - en: S1
        zh: S1
        reason:
          en: S1 leads the change, but it is not in `C_new`, so it does not count there.
          zh: S1 主持这次变更，但它不属于 `C_new`，不计入新的多数派。
      - { en: S3, zh: S3, correct: true }
      - en: "None: a server counts only once"
        zh: 没有，每个节点只能计一次
        reason:
          en: The two majorities are counted separately. A member of both sets counts in both.
          zh: 两个多数派是分别统计的，同属两组的节点在两边都算数。
deadEnds:
  - when:
      type: all
      conditions:
        - { type: status, server: 4, status: crashed }
        - { type: status, server: 5, status: crashed }
    during: [1, 2]
    en: Only S3 is left of `C_new`, and that is no majority. Undo, and crash one old and one new server.
    zh: "`C_new` 只剩 S3，凑不成多数派。请撤销，让新旧节点各宕机一个。"
  - when: { type: committed, server: 1, index: 4 }
    during: [1]
    en: The joint entry has committed already. Undo, and crash two servers before you heal the partition.
    zh: 联合配置条目已经提交了。请撤销，先让两个节点宕机，再恢复网络。
hints:
  - en: Each of the two sets can spare one server.
    zh: 新旧两组各能容忍一个节点宕机。
  - en: Crash S2 and S4, heal the partition, and let it play.
    zh: 让 S2 和 S4 宕机，恢复网络，然后继续运行。
solution:
  - { type: crash, server: 2 }
  - { type: crash, server: 4 }
  - { type: heal }
  - wait
  - { type: answer, option: 2 }
explanation:
  en: Joint consensus needs a majority of each set, not every server. S1 and S3 are two of the old three. S3 and the remaining new server are two of the new three, and those two also committed `C_new` (§6, Figure 11).
  zh: 联合共识需要的是两组各自的多数派，而不是全部节点。S1 和 S3 是旧配置的多数派；S3 和剩下的那个新节点是新配置的多数派，`C_new` 也是靠这两个节点提交的（§6，图 11）。
  moment:
    en: Both majorities store the joint entry, so S1 commits it.
    zh: 新旧配置的多数派都保存了联合配置条目，S1 于是提交了它。
  event: { kind: commitAdvanced, server: 1, data: { to: 4 } }
