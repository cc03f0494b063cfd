keywords: [candidate, election outcome, win an election, lose an election, state transition, Figure 4, 候选人, 选举结果, 当选, 落选, 状态转换]

runs:
  main:
    steps:
      - at: { line: timeout-s1, afterMs: 8 }
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 1, role: candidate }, { type: message, kind: RequestVote, from: 1, atLeast: 4 }] }
        highlight: S1 RequestVote
        en: S1 times out and becomes a candidate in term 1. It will stay a candidate until one of three things happens.
        zh: S1 超时，成为任期 1 的 Candidate。它会一直保持这个角色，直到三种情况之一发生。
      - at: { when: { type: leader, server: 1 }, afterMs: 5 }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: message, kind: AppendEntries, from: 1, atLeast: 4 }] }
        highlight: S1 AppendEntries
        en: "The first outcome: *it wins*. As soon as S1 has three of the five votes, it becomes leader and tells everyone with AppendEntries."
        zh: 第一种结局：*当选*。S1 一拿到五票中的三票就成为 Leader，并用 AppendEntries 通知所有节点。
      - at: { line: timeout-s3, afterMs: 8 }
        rule: startElection
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: role, server: 2, role: candidate }, { type: role, server: 3, role: candidate }, { type: term, server: 2, term: 2 }] }
        highlight: "S2 S3 RequestVote"
        en: S1 crashes, and S2 and S3 both become candidates in term 2. S2's links to S4 and S5 are cut, so only S3's requests will reach them.
        zh: S1 宕机，S2 和 S3 同时成为任期 2 的 Candidate。S2 到 S4、S5 的链路断了，只有 S3 的请求能送到。
      - at: { line: s3-leads, afterMs: 8 }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 3, term: 2 }, { type: role, server: 2, role: candidate }] }
        highlight: votes AppendEntries:S3>S2
        en: S4 and S5 have voted for S3, which now leads term 2. S2 does not know that, and is still waiting for votes.
        zh: S4 和 S5 投给了 S3，S3 成为任期 2 的 Leader。S2 并不知情，还在等选票。
      - at: { line: s2-is-follower }
        predict:
          en: S3's AppendEntries has term 2, the same as S2's own. What does S2 do?
          zh: S3 的 AppendEntries 带着任期 2，与 S2 自己的任期相同。S2 会怎么做？
          options:
            - { en: It becomes a follower, zh: 转为 Follower, correct: true }
            - { en: "It ignores it: the term is not higher", zh: 不理会，因为任期并不更高 }
            - { en: It starts term 3, zh: 发起任期 3 的选举 }
          reason:
            en: A term has at most one leader. If S3 leads term 2, S2 can no longer win it.
            zh: 一个任期最多一个 Leader。既然 S3 赢得了任期 2，S2 就不可能再赢。
        rule: yieldToLeader
        claim: { type: all, conditions: [{ type: role, server: 2, role: follower }, { type: term, server: 2, term: 2 }, { type: log, server: 2, terms: [1, 2] }] }
        highlight: S2
        en: "The second outcome: *another server wins*. S2 receives AppendEntries from a leader of its own term, and becomes a follower."
        zh: 第二种结局：*别人当选*。S2 收到同一任期的 Leader 发来的 AppendEntries，转为 Follower。
      - at: { line: after-timeout-s5 }
        rule: voteOnce
        claim: { type: all, conditions: [{ type: not, condition: { type: leader } }, { type: voted, server: 2, candidate: 4 }, { type: voted, server: 5, candidate: 5 }, { type: term, server: 4, term: 3 }] }
        highlight: votes S4 S5
        en: "The links are back, but S3 crashes. S4 and S5 both campaign in term 3. The third outcome: *nobody wins*. S4 has two votes and S5 has one, and no message tells them that it is over."
        zh: 链路恢复了，但 S3 宕机，S4 和 S5 同时在任期 3 参选。第三种结局：*无人当选*。S4 两票，S5 一票，也不会有任何消息告诉它们选举已经失败。
      - at: { line: s5-leads }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 5, term: 4 }, { type: role, server: 4, role: follower }] }
        highlight: S5 votes
        en: Only a timeout ends such an election. S5's timer expires first, so it starts term 4, where every server has a new vote. It gets all three.
        zh: 这样的选举只能靠超时来结束。S5 先超时，发起任期 4 的选举。新任期里每个节点又有了一票，S5 拿到了全部三票。
    takeaway:
      en: A candidate becomes leader when a majority votes for it, becomes a follower when it hears from a leader whose term is at least its own, or times out and starts a new election (§5.2, Figure 4).
      zh: Candidate 有三种去向：得到多数派的选票，成为 Leader；收到任期不低于自己的 Leader 的消息，转为 Follower；或者等到超时，发起新一轮选举（§5.2、图 4）。
