version: 1
id: task-forget-the-term
title: { en: Try to reuse term 1, zh: 试着再用一次任期 1 }
lessons: [forget-the-term]
brief:
  en: S1 won term 1 and crashed. S2 has just restarted. S3 is cut off and still in term 0, so its next election will be for term 1 again.
  zh: S1 赢得任期 1 之后宕机了，S2 刚刚重启。S3 被隔离，还停在任期 0，所以它发起的下一次选举又会是任期 1。
start:
  lesson: forget-the-term
  step: 3
  cluster: { options: { electionTimeoutMs: [600000, 600001] }, rules: { preVote: false, checkQuorum: false, voteStickiness: false } }
highlight: votes
allow:
  - heal
  - { type: timeout, server: 3 }
goal:
  - reach:
      type: all
      conditions:
        - { type: term, server: 2, term: 1 }
        - { type: message, kind: RequestVoteReply, from: 2, to: 3 }
    en: Let S3's request for a vote in term 1 reach S2.
    zh: 让 S3 在任期 1 的投票请求送达 S2。
  - en: How does S2 answer that request?
    zh: S2 如何响应这个请求？
    answer:
      - en: "It refuses: S3's log is less up to date"
        zh: 拒绝，因为 S3 的日志较旧
        reason:
          en: Both logs are empty.
          zh: 两者的日志都是空的。
      - { en: "It refuses: it has voted in term 1", zh: 拒绝，因为它在任期 1 投过票, correct: true }
      - en: It agrees, because S1 is down
        zh: 同意，因为 S1 已经宕机
        reason:
          en: S2 cannot know that, and S1 has already led term 1.
          zh: S2 无从得知这一点，而且 S1 已经当过任期 1 的 Leader。
  - reach: { type: leader, server: 3 }
    en: Make S3 the leader.
    zh: 让 S3 成为 Leader。
deadEnds:
  - when:
      type: all
      conditions:
        - { type: term, server: 3, term: 2 }
        - { type: not, condition: { type: message, kind: RequestVote, from: 3, to: 2 } }
    during: [1]
    en: S3 has left term 1 before S2 heard from it. Heal the network first, then time out S3 once and let it play.
    zh: S2 还没收到请求，S3 就离开了任期 1。请先恢复网络，再触发 S3 超时一次，然后继续运行。
  - when: { type: not, condition: { type: term, server: 2, term: 1 } }
    during: [1]
    en: S2 has moved past term 1 without hearing S3's first request. Heal the network before you time out S3.
    zh: S2 没收到 S3 的第一次请求，就进入了更高的任期。请先恢复网络，再触发 S3 超时。
hints:
  - en: Heal the network first, then time out S3.
    zh: 先恢复网络，再触发 S3 超时。
  - en: A second timeout takes S3 to term 2, in which nobody has voted.
    zh: 再超时一次，S3 就进入任期 2，这个任期还没有人投过票。
solution:
  - { type: heal }
  - { type: timeout, server: 3 }
  - wait
  - { type: answer, option: 2 }
  - { type: timeout, server: 3 }
  - wait
explanation:
  en: S2 read `currentTerm` = 1 and its vote for S1 back from disk, so S3 could not become a second leader of term 1. It needed a higher term. Any majority includes a server that remembers the used term (§5.2, Figure 2).
  zh: S2 从磁盘读回了 `currentTerm` = 1 和投给 S1 的票，所以 S3 当不成任期 1 的第二个 Leader，只能换更高的任期。任何多数派里，都有节点记得用过的任期（§5.2、图 2）。
  event: { kind: voteDenied, server: 2, data: { candidate: 3, term: 1 } }
