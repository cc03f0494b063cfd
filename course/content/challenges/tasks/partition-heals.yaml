version: 1
id: task-partition-heals
title: { en: Save the two stranded writes, zh: 救回困在少数派的两次写入 }
lessons: [partition-heals]
brief:
  en: S1 and S2 are cut off, with two uncommitted writes at indexes 2 and 3. In the lesson, both were deleted. Make them commit instead. Servers time out only when you say so.
  zh: S1 和 S2 被隔在少数派一侧，索引 2 和 3 上有两次未提交的写入。课程里它们都被删除了，这次请让它们提交。这里的节点只在你触发时才会超时。
start:
  lesson: partition-heals
  step: 2
  cluster: { options: { electionTimeoutMs: [600000, 600001] }, rules: { preVote: false, checkQuorum: false, voteStickiness: false } }
highlight: "#2-3 state"
allow:
  - heal
  - timeout
goal:
  - reach: { type: state, server: 5, key: x, value: lost-2 }
    en: Get both writes committed, and applied on S5.
    zh: 让两次写入都被提交，并在 S5 上应用。
  - en: Why did the writes survive this time?
    zh: 这一次，两次写入为什么保住了？
    answer:
      - { en: No leader without them was elected, zh: 没有选出缺少它们的 Leader, correct: true }
      - en: Two copies were enough to commit them
        zh: 两份副本就足以提交
        reason:
          en: They committed only when a third server stored them.
          zh: 直到第三个节点也保存了，它们才被提交。
      - en: The two sides merged their logs
        zh: 两边合并了日志
        reason:
          en: Raft never merges logs. Followers copy the leader's.
          zh: Raft 从不合并日志，Follower 只会复制 Leader 的日志。
deadEnds:
  - when:
      type: any
      conditions:
        - { type: all, conditions: [{ type: leader, server: 3 }, { type: not, condition: { type: entry, server: 3, command: x=lost-1 } }] }
        - { type: all, conditions: [{ type: leader, server: 4 }, { type: not, condition: { type: entry, server: 4, command: x=lost-1 } }] }
        - { type: all, conditions: [{ type: leader, server: 5 }, { type: not, condition: { type: entry, server: 5, command: x=lost-1 } }] }
    during: [1]
    en: A server without the writes has become leader. Its no-op will replace them.
    zh: 没有这两次写入的节点当选了，它的 no-op 会把它们覆盖。
hints:
  - en: S1 is still the only leader. Heal the network before the other side holds an election.
    zh: S1 仍是唯一的 Leader。赶在另一边选举之前恢复网络。
solution:
  - { type: heal }
  - wait
  - wait
  - { type: answer, option: 1 }
explanation:
  en: An uncommitted entry is undecided, not lost. The leader's log still had both writes, so it replicated them when the network healed, and a majority committed them. Entries are deleted only when they conflict with those of a later leader (§5.3).
  zh: 未提交的条目只是结果未定，并不等于丢失。Leader 的日志里仍有这两次写入，网络恢复后它继续复制，达到多数派就提交了。只有与后来的 Leader 冲突时，条目才会被删除（§5.3）。
  event: { kind: commitAdvanced, server: 1, data: { to: 3 } }
