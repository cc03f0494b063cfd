version: 1
id: task-forget-the-vote
title: { en: Get the vote that a restart did not free, zh: 重启换不来的那一票 }
lessons: [forget-the-vote]
brief:
  en: S2 voted for S1 in term 1, and still knows it after a restart. S3, which cannot reach S1, wants S2's vote too. Find a way for S2 to give it.
  zh: S2 在任期 1 投给了 S1，重启之后依然记得。S3 连不上 S1，它也想要 S2 的票。想办法让 S2 投给它。
start:
  lesson: forget-the-vote
  step: 3
  cluster: { options: { electionTimeoutMs: [600000, 600001] }, rules: { preVote: false, checkQuorum: false, voteStickiness: false } }
highlight: votes
allow:
  - { type: crash, server: 2 }
  - { type: restart, server: 2 }
  - { type: timeout, server: 3 }
goal:
  - reach: { type: voted, server: 2, candidate: 3 }
    en: Get S2 to vote for S3.
    zh: 让 S2 投票给 S3。
  - en: Why could S2 vote for S3?
    zh: S2 为什么可以投给 S3？
    answer:
      - en: Its restart erased the first vote
        zh: 重启抹掉了第一张票
        reason:
          en: S2 reads `votedFor` back from disk after every restart.
          zh: 每次重启，S2 都会从磁盘读回 `votedFor`。
      - en: It took its vote back from S1
        zh: 它从 S1 那里收回了选票
        reason:
          en: A vote cannot be taken back. It still counts for S1 in term 1.
          zh: 选票无法收回，在任期 1 它仍然算作 S1 的票。
      - { en: A higher term cleared `votedFor`, zh: 更高的任期清空了 `votedFor`, correct: true }
deadEnds:
  - when: { type: entry, server: 2, index: 1, term: 1 }
    during: [1]
    en: S1 has won, and S2 stores its no-op. S3's log is empty, so S2 will refuse it in any term. S3 must ask before that entry arrives.
    zh: S1 已经当选，S2 保存了它的 no-op。S3 的日志是空的，在任何任期都会被 S2 拒绝。S3 必须赶在这个条目到达之前拉票。
hints:
  - en: S2's promise covers only term 1.
    zh: S2 的承诺只在任期 1 有效。
  - en: Time out S3 before you let it play.
    zh: 先触发 S3 超时，再继续运行。
solution:
  - { type: timeout, server: 3 }
  - wait
  - { type: answer, option: 3 }
explanation:
  en: "S2 may not vote twice in term 1, however often it restarts. A request with a higher term starts a new election: S2 adopts that term, clears `votedFor` and votes again. Each term still has at most one leader (§5.2, Figure 2)."
  zh: 无论重启多少次，S2 都不能在任期 1 投两次票。任期更高的请求则是一场新的选举：S2 采用新任期，清空 `votedFor`，重新投票。每个任期仍然最多只有一个 Leader（§5.2、图 2）。
  event: { kind: voteGranted, server: 2, data: { candidate: 3 } }
