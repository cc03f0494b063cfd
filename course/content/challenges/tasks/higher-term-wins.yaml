version: 1
id: task-higher-term-wins
title: { en: Ask the same voter twice, zh: 向同一个节点拉两次票 }
lessons: [higher-term-wins]
brief:
  en: S2 has voted for S1 in term 1. S3 has heard nothing, and is still in term 0. Here a message arrives only when you deliver it.
  zh: S2 在任期 1 投给了 S1。S3 什么都没收到，还在任期 0。这里的消息只有你手动投递才会送达。
start:
  lesson: higher-term-wins
  step: 1
  cluster: { options: { electionTimeoutMs: [600000, 600001] }, rules: { preVote: false, checkQuorum: false, voteStickiness: false } }
highlight: votes
allow:
  - { type: timeout, server: 3 }
  - { type: deliver, message: { kind: RequestVote, from: 3, to: 2 } }
goal:
  - reach:
      type: all
      conditions:
        - { type: term, server: 2, term: 1 }
        - { type: message, kind: RequestVoteReply, from: 2, to: 3 }
    en: Let S3 ask S2 for its vote in term 1.
    zh: 让 S3 在任期 1 向 S2 请求投票。
  - en: Does S2 grant that request?
    zh: S2 会同意这个请求吗？
    answer:
      - en: Yes, S1 has not won yet
        zh: 会，S1 还没有当选
        reason:
          en: S2's vote is on its way to S1. With a second vote, S2 could help elect two leaders in one term.
          zh: S2 的票已经发往 S1。再投一次，就可能在同一任期选出两个 Leader。
      - { en: "No, its vote in term 1 is taken", zh: 不会，它在任期 1 的票已经投出, correct: true }
  - reach: { type: voted, server: 2, candidate: 3 }
    en: Get S2 to vote for S3.
    zh: 让 S2 投票给 S3。
hints:
  - en: Time out S3, and deliver its RequestVote to S2.
    zh: 触发 S3 超时，把它的 RequestVote 投递给 S2。
  - en: Another timeout takes S3 to term 2. Deliver the new request.
    zh: 再超时一次，S3 就进入任期 2。投递新的请求。
solution:
  - { type: timeout, server: 3 }
  - { type: deliver, message: { kind: RequestVote, from: 3, to: 2 } }
  - { type: answer, option: 2 }
  - { type: timeout, server: 3 }
  - { type: deliver, message: { kind: RequestVote, from: 3, to: 2 } }
explanation:
  en: In term 1, S2's `votedFor` was S1, so it refused S3. The request from term 2 made S2 adopt that term and clear `votedFor`, and then it granted the vote. The rule is one vote per term (§5.2, Figure 2).
  zh: 在任期 1，S2 的 `votedFor` 是 S1，所以拒绝了 S3。任期 2 的请求让 S2 采用新任期并清空 `votedFor`，于是它投了票。规则是每个任期一票（§5.2、图 2）。
  event: { kind: voteDenied, server: 2, data: { candidate: 3, term: 1 } }
