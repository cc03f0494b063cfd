version: 1
id: task-wiped-disk
title: { en: Bring in the replacement safely, zh: 安全地换上新节点 }
lessons: [wiped-disk]
brief:
  en: S2 is gone, and its empty replacement, S4, appears once it is added as a member. Only S1, which is down, has the committed x = 1. See whether S3 can win once S1 is back, then get the write to S4.
  zh: S2 已经报废，顶替它的 S4 磁盘是空的，加入集群后才会显示。已提交的 x = 1 只在宕机的 S1 上。先看看 S1 回来后 S3 能否当选，再把这次写入复制给 S4。
start: { lesson: wiped-disk, step: 3, cluster: { options: { electionTimeoutMs: [600000, 600001] } } }
highlight: votes
allow:
  - { type: restart, server: 1 }
  - { type: timeout, server: [1, 3] }
  - { type: changeMembership, addLearner: 4 }
goal:
  - reach: { type: all, conditions: [{ type: message, kind: RequestVoteReply, from: 1, to: 3 }, { type: voted, server: 1 }] }
    en: Let S3 ask S1 for its vote in a new term.
    zh: 让 S3 在新的任期向 S1 请求投票。
  - en: Two of the three voters are running. Why did S1 refuse?
    zh: 三个投票成员里有两个在运行，S1 为什么拒绝？
    answer:
      - { en: S3's log lacks an entry that S1 has, zh: S3 的日志比 S1 的少一个条目, correct: true }
      - en: S1 is still the leader
        zh: S1 仍然是 Leader
        reason:
          en: A server always restarts as a follower.
          zh: 节点重启后总是 Follower。
      - en: It waits for S4
        zh: 它在等 S4
        reason:
          en: S4 is not a member, and has no part in the election.
          zh: S4 不是成员，不参与选举。
  - reach: { type: state, server: 4, key: x, value: "1" }
    en: Get x = 1 to S4.
    zh: 让 S4 也得到 x = 1。
deadEnds:
  - when: { type: leader, server: 1 }
    during: [1]
    en: S1 has won before S3 asked it. That is safe, but first see what S1 tells S3.
    zh: S3 还没来拉票，S1 就当选了。这样是安全的，不过请先看看 S1 会怎样答复 S3。
hints:
  - en: Restart S1, time out S3, and let it play.
    zh: 重启 S1，触发 S3 超时，然后继续运行。
  - en: Only a leader can add S4. Elect S1, let it commit its no-op, then add S4 as a learner.
    zh: 只有 Leader 能添加 S4。先让 S1 当选并提交 no-op，再把 S4 添加为 Learner。
solution:
  - { type: restart, server: 1 }
  - { type: timeout, server: 3 }
  - wait
  - { type: answer, option: 1 }
  - { type: timeout, server: 1 }
  - wait
  - { type: changeMembership, addLearner: 4 }
  - wait
explanation:
  en: S3 needs S1's vote, and S1 refuses a candidate whose log is less up to date (§5.4.1). So the next leader has x = 1, and copies it to S4. Under S2's old id, the empty server could have elected S3 and lost the write.
  zh: S3 需要 S1 的票，而 S1 不会投给日志比自己旧的 Candidate（§5.4.1）。所以下一任 Leader 一定有 x = 1，并会把它复制给 S4。如果空节点沿用 S2 的 ID，它就可能把 S3 选上去，导致写入丢失。
  event: { kind: voteDenied, server: 1, data: { candidate: 3 } }
