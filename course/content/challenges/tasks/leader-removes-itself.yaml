version: 1
id: task-leader-removes-itself
title:
  en: The leader crashes during its own removal
  zh: Leader 在移除自己的途中宕机
lessons: [leader-removes-itself]
brief:
  en: S1 has appended a configuration of only S2 and S3. S2 stores it, but S3 is cut off, so it is not committed. Crash S1, and find out who can finish the change.
  zh: S1 追加了只含 S2、S3 的配置。S2 已存下它，但 S3 被隔离，条目还没提交。让 S1 宕机，看看谁能完成这次变更。
start:
  lesson: leader-removes-itself
  step: 2
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - { type: crash, server: 1 }
  - heal
  - { type: timeout, server: [2, 3] }
goal:
  - reach: { type: status, server: 1, status: crashed }
    en: Crash S1 before S3 gets the entry.
    zh: 在 S3 收到该条目之前让 S1 宕机。
  - reach:
      type: all
      conditions:
        - { type: role, server: 3, role: candidate }
        - { type: not, condition: { type: term, server: 2, term: 1 } }
        - { type: voted, server: 2 }
    en: Let a vote request from S3 reach S2.
    zh: 让 S3 的投票请求到达 S2。
  - en: Why did S2 refuse?
    zh: S2 为什么拒绝投票？
    answer:
      - en: S3 lacks the configuration entry
        zh: S3 缺少那个配置条目
        correct: true
      - en: S3 is not a voter in the new configuration
        zh: S3 不是新配置的投票成员
        reason:
          en: The new configuration is S2 and S3. Only S1 leaves.
          zh: 新配置就是 S2 和 S3，离开的只有 S1。
      - en: No election is allowed during a change
        zh: 成员变更期间不允许选举
        reason:
          en: Elections go on as usual. Each server uses the latest configuration in its log.
          zh: 选举照常进行，每个节点以自己日志中最新的配置为准。
  - reach: { type: committed, server: 2, index: 2 }
    en: Get the removal of S1 committed.
    zh: 让移除 S1 的条目得到提交。
deadEnds:
  - when: { type: entry, server: 3, index: 2 }
    during: [1, 2]
    en: S3 has the entry already. Undo, and crash S1 before you heal the partition.
    zh: S3 已经收到该条目。请撤销，先让 S1 宕机，再恢复网络。
  - when: { type: leader, server: 2 }
    during: [2]
    en: S2 has won before S3 could try. Undo, and time out S3 first.
    zh: S3 还没参选，S2 就当选了。请撤销，先触发 S3 超时。
hints:
  - en: Crash S1, heal the partition, and time out S3.
    zh: 让 S1 宕机，恢复网络，再触发 S3 超时。
  - en: S2 has the longer log. Time it out, and let it play.
    zh: S2 的日志更长。触发它超时，然后继续运行。
solution:
  - { type: crash, server: 1 }
  - { type: heal }
  - { type: timeout, server: 3 }
  - wait
  - { type: answer, option: 1 }
  - { type: timeout, server: 2 }
  - wait
explanation:
  en: S3 could not win, because its log was less up to date than S2's (§5.4.1). S2 won by the new configuration, although it was not yet committed. Committing its no-op then committed the configuration too, so S1 was removed after all (§6).
  zh: S3 的日志比 S2 旧，无法当选（§5.4.1）。S2 依据尚未提交的新配置当选，随后提交 no-op，配置条目也随之提交，S1 最终还是被移除了（§6）。
  event: { kind: voteDenied, server: 2, data: { candidate: 3 } }
