version: 1
id: task-byzantine
title: { en: A crash or a lie, zh: 宕机与说谎 }
lessons: [byzantine]
brief:
  en: S1 and S2 cannot reach each other, and both have asked S3 for its vote. S3 is a liar that will vote twice in a term. First make it crash instead, and then let it lie.
  zh: S1 和 S2 互不连通，都已向 S3 请求投票。S3 会说谎，同一任期里可以投两票。先让它宕机，再让它说谎，比较两种后果。
start:
  lesson: byzantine
  step: 1
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
without: honestNodes
allow:
  - { type: crash, server: 3 }
  - { type: restart, server: 3 }
  - { type: timeout, server: [1, 2] }
goal:
  - hold:
      type: all
      conditions:
        - { type: status, server: 3, status: crashed }
        - { type: roles, role: leader, atLeast: 0, atMost: 0 }
    ms: 1000
    en: Keep the cluster without a leader for one second.
    zh: 让集群在一秒内选不出 Leader。
  - en: What has the crash cost the cluster?
    zh: 这次宕机让集群失去了什么？
    answer:
      - { en: Availability only, zh: 只失去了可用性, correct: true }
      - en: Safety only
        zh: 只失去了安全性
        reason:
          en: Without a leader, nothing is decided, so nothing can be decided wrongly.
          zh: 没有 Leader 就不会做出任何决定，也就不会做错。
      - en: Both availability and safety
        zh: 可用性和安全性都失去了
        reason:
          en: Two candidates in one term are allowed. Only two leaders would be a violation.
          zh: 同一任期有两个 Candidate 是允许的，有两个 Leader 才违反安全性。
  - reach: { type: violation, invariant: I1 }
    en: Bring S3 back, and get two leaders in one term.
    zh: 重启 S3，让同一任期出现两个 Leader。
deadEnds:
  - when:
      type: any
      conditions:
        - { type: leader }
        - { type: voted, server: 3, candidate: 1 }
        - { type: voted, server: 3, candidate: 2 }
    during: [1]
    en: S3 has already voted. Undo, and crash it before the requests arrive.
    zh: S3 已经投票了。请撤销，在请求到达之前让它宕机。
  - when:
      type: all
      conditions:
        - { type: entry, server: 3, index: 1 }
        - { type: not, condition: { type: message, kind: RequestVoteReply } }
        - { type: not, condition: { type: violation, invariant: I1 } }
    during: [3]
    en: S3 has an entry from the first leader. It still compares logs, so it will refuse the other server. Undo, and time out both before you wait.
    zh: S3 已收到第一个 Leader 的条目。它仍会比较日志，所以会拒绝另一个节点。请撤销，先让两个节点都超时，再继续运行。
hints:
  - { en: "Crash S3 at once, and let it play.", zh: 立即让 S3 宕机，然后继续运行。 }
  - en: Restart S3. Time out S1 and S2 until both are in the same new term, and let it play.
    zh: 重启 S3，触发 S1 和 S2 超时，使它们处于同一个新任期，然后继续运行。
solution:
  - { type: crash, server: 3 }
  - wait
  - { type: answer, option: 1 }
  - { type: restart, server: 3 }
  - { type: timeout, server: 1 }
  - { type: timeout, server: 2 }
  - wait
explanation:
  en: With S3 down, neither candidate had a majority, so the cluster stopped but stayed correct. As a liar, S3 gave both a majority, and neither could notice. Raft stays safe under any number of crashes, but not with a single Byzantine server (§2).
  zh: S3 宕机时，两个 Candidate 都凑不齐多数派，集群停止服务，但没有出错。S3 说谎时，两边都得到了多数派，而且谁也无法察觉。无论多少节点宕机，Raft 都是安全的，但一个拜占庭节点就能破坏它（§2）。
  event: { kind: violated, data: { invariant: I1 } }
withRule:
  en: An honest S3 votes once in a term, and refuses the second candidate.
  zh: 诚实的 S3 每个任期只投一票，会拒绝第二个 Candidate。
  event: { kind: voteDenied, server: 3, data: { reason: { type: alreadyVoted } } }
