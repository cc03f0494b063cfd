version: 1
id: two-leaders-one-term
title: { en: Two leaders in one term, zh: 同一任期，两个 Leader }
level: hard
lessons: [forget-the-vote]
without: persistVote
brief:
  en: These servers keep their vote only in memory. Get two of them elected in the *same* term. No server times out unless you tell it to.
  zh: 这些节点只把投票记在内存里。请让两个节点在*同一个*任期当选。节点不会自行超时，选举由你发起。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false, persistVote: false }
      options: { electionTimeoutMs: [600000, 1200000], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { afterMs: 10 }
highlight: votes
allow: [timeout, cut, heal, crash, restart]
goal:
  - { reach: { type: violation, invariant: I1 }, en: Two servers win the same term, zh: 两个节点赢得同一个任期 }
hints:
  - en: One server must vote twice, and the two candidates must not hear from each other.
    zh: 要让一个节点投两次票，而且两个 Candidate 不能互相通信。
  - en: Once the voter has the first leader's no-op, it refuses the other candidate for its log. Use *Next change* to stop right after the first vote.
    zh: 投票者一旦收到第一个 Leader 的 no-op，就会嫌另一个 Candidate 日志太旧。用*运行到下一个变化*，停在第一次投票之后。
  - en: Cut S1–S3 and time out S1. As soon as S2 has voted, crash and restart it, and time out S3.
    zh: 切断 S1–S3，让 S1 超时。S2 一投票就让它宕机并重启，再让 S3 超时。
solution:
  - { type: cut, a: 1, b: 3 }
  - { type: timeout, server: 1 }
  - { type: wait, until: change }
  - { type: crash, server: 2 }
  - { type: restart, server: 2 }
  - { type: timeout, server: 3 }
  - wait
explanation:
  en: One server restarted, forgot its vote and voted again in the same term. Two majorities always share a server, but that helps only if the server remembers its vote. Raft writes `votedFor` to disk before it answers (Figure 2, §5.2).
  zh: 有个节点重启后忘了自己投过票，在同一任期又投了一次。两个多数派必有交集，但前提是交集中的节点记得自己投过票。所以 Raft 要先持久化 `votedFor`，再发出响应（Figure 2，§5.2）。
  event: { kind: violated, data: { invariant: I1 } }
withRule:
  en: The restarted server reads its vote from disk, and refuses the second candidate.
  zh: 重启的节点从磁盘读回了自己的投票，拒绝了第二个 Candidate。
  event: { kind: voteDenied, data: { reason: { type: alreadyVoted } } }
