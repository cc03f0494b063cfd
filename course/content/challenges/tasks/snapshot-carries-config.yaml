version: 1
id: task-snapshot-carries-config
title: { en: Win an election with an empty log, zh: 日志为空也能当选 }
lessons: [snapshot-carries-config]
brief:
  en: S4 has restarted with an empty log and a snapshot, and is cut off from everyone. Make it leader, and reconnect as few links as you can.
  zh: S4 刚刚重启，日志为空，只有一份快照，并且与所有节点断开。请让它当选 Leader，恢复的链路越少越好。
start:
  lesson: snapshot-carries-config
  step: 3
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - { type: timeout, server: 4 }
  - { type: mend, a: [1, 2, 3], b: 4 }
goal:
  - reach: { type: role, server: 4, role: candidate }
    en: Let S4 start an election.
    zh: 让 S4 发起选举。
  - en: Its log has no configuration entry. How many votes does S4 need, including its own?
    zh: S4 的日志里没有配置条目。算上自己的一票，它需要几票？
    answer:
      - en: "One: it knows of no other server"
        zh: 1 票：它不知道还有别的节点
        reason:
          en: Then it would already be leader. Its snapshot names the voters.
          zh: 那样它早就当选了。快照里记录着投票成员。
      - en: Two, as in the original cluster of three
        zh: 2 票：按最初的三节点集群计算
        reason:
          en: That configuration was replaced at entry 3, and the snapshot includes that entry.
          zh: 那份配置已被条目 3 取代，而快照包含了条目 3。
      - en: Three of the four voters in its snapshot
        zh: 3 票：快照里记录了 4 个投票成员
        correct: true
  - reach: { type: leader, server: 4 }
    en: Make S4 leader.
    zh: 让 S4 当选 Leader。
  - limit: 2
    of: [mend]
    en: Reconnect at most two links.
    zh: 最多恢复两条链路。
hints:
  - en: S4 has its own vote. If a cut link has lost its requests, it needs a new election.
    zh: S4 已有自己的一票。如果请求因链路断开而丢失，它需要重新发起选举。
  - en: Reconnect S4 to two servers, time it out again, and let it play.
    zh: 恢复 S4 与两个节点的链路，再次触发它超时，然后继续运行。
solution:
  - { type: timeout, server: 4 }
  - { type: answer, option: 3 }
  - { type: mend, a: 2, b: 4 }
  - { type: mend, a: 3, b: 4 }
  - { type: timeout, server: 4 }
  - wait
explanation:
  en: The snapshot stores the configuration as of its last entry, so S4 asked S1, S2 and S3 and needed two of them. It also stores the index and term of that entry. S4 sent those as `lastLogIndex` and `lastLogTerm`, so the voters found its empty log up to date (§7).
  zh: 快照保存了截至其最后一个条目的配置，所以 S4 知道要向 S1、S2、S3 拉票，并且需要其中两票。快照还保存了该条目的索引和任期，S4 把它们用作 `lastLogIndex` 和 `lastLogTerm`，因此日志虽空，投票者仍认为它足够新（§7）。
  event: { kind: becomeLeader, server: 4 }
