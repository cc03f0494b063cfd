version: 1
id: task-split-brain
title: { en: Leave neither side a majority, zh: 让两边都凑不成多数派 }
lessons: [split-brain]
brief:
  en: A partition has just left the leader, S1, with only S2. S3, S4 and S5 are on the other side. Crash S5 before they elect a leader, so that each side has two running servers.
  zh: 网络刚刚分区，Leader S1 身边只剩 S2，另一边是 S3、S4、S5。赶在它们选出 Leader 之前让 S5 宕机，使两边各有两个节点在运行。
start: { lesson: split-brain, step: 1 }
highlight: votes commit
allow:
  - { type: crash, server: 5 }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - heal
goal:
  - hold: { type: all, conditions: [{ type: status, server: 5, status: crashed }, { type: entry, server: 1, command: x=1 }] }
    ms: 1000
    en: With S5 down, send x = 1 to S1, and wait 1 s.
    zh: 在 S5 宕机时向 S1 写入 x = 1，并等待 1 秒。
  - en: Which side can commit while the partition lasts?
    zh: 分区期间，哪一边能够提交？
    answer:
      - en: S1 and S2, because they have a leader
        zh: S1 和 S2，因为它们有 Leader
        reason:
          en: S1 appends the write, but two copies of five do not commit it.
          zh: S1 能追加这次写入，但五个节点里只有两份副本，无法提交。
      - en: S3 and S4, because their term is higher
        zh: S3 和 S4，因为它们的任期更高
        reason:
          en: Their term rises because their elections keep failing. Winning takes three votes.
          zh: 任期升高只是因为选举一再失败，当选需要三票。
      - { en: "Neither, because each has only two of the five", zh: 两边都不能，各自只占五个里的两个, correct: true }
  - reach:
      type: any
      conditions:
        - { type: state, server: 1, key: x, value: "1" }
        - { type: state, server: 2, key: x, value: "1" }
    en: Get x = 1 committed while S5 stays down.
    zh: 不重启 S5，让 x = 1 被提交。
deadEnds:
  - when: { type: any, conditions: [{ type: leader, server: 3 }, { type: leader, server: 4 }, { type: leader, server: 5 }] }
    during: [1]
    en: The other side has elected a leader with three votes. Crash S5 before you let it play.
    zh: 另一边已经凑齐三票，选出了 Leader。请先让 S5 宕机，再继续运行。
  - when: { type: any, conditions: [{ type: entry, server: 3, command: x=1 }, { type: entry, server: 4, command: x=1 }] }
    during: [1]
    en: The write has reached the other side. Keep the partition until you have waited.
    zh: 写入已经传到了另一边。请等够时间再恢复网络。
hints:
  - en: Crash S5 and write, then let it play.
    zh: 让 S5 宕机并写入，然后继续运行。
  - en: Four connected servers are a majority. Heal the network, and wait. Only S1 or S2 can win, so it may take several elections.
    zh: 四个互通的节点就是多数派。恢复网络并等待。只有 S1 或 S2 能当选，所以可能要选好几次。
solution:
  - { type: crash, server: 5 }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - wait
  - { type: answer, option: 3 }
  - { type: heal }
  - { type: wait, ms: 1000 }
explanation:
  en: A majority is three of all five members, whether they are running or not. With two on each side, S1 could not commit (§5.3), and S3 and S4 could not elect a leader (§5.2). At most one side of a partition makes progress, and sometimes none does.
  zh: 多数派是全部五个成员中的三个，不论它们是否在运行。两边各两个节点时，S1 无法提交（§5.3），S3 和 S4 也选不出 Leader（§5.2）。分区后最多只有一边能继续工作，有时两边都不能。
  event: { kind: becomeCandidate }
