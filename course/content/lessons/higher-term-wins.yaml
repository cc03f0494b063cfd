keywords: [higher term, currentTerm, logical clock, vote again, one vote per term, 更高任期, 逻辑时钟, 重新投票, 每任期一票]

runs:
  main:
    steps:
      - at: { line: after-deliver-request-vote-to-s2 }
        rule: grantVote
        claim: { type: all, conditions: [{ type: voted, server: 2, candidate: 1 }, { type: role, server: 1, role: candidate }, { type: message, kind: RequestVoteReply, from: 2, to: 1 }] }
        highlight: "votes RequestVoteReply:S2>S1"
        en: The network is very slow here. S1 is a candidate in term 1, and only S2 has received its request. S2 votes for S1, and the reply is still on its way.
        zh: 这里的网络非常慢。S1 是任期 1 的 Candidate，它的请求只送到了 S2。S2 把票投给了 S1，响应还在路上。
      - at: { line: timeout-s5 }
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 5, role: candidate }, { type: term, server: 5, term: 2 }, { type: term, server: 2, term: 1 }] }
        highlight: "S5 RequestVote:S5>S2"
        en: S5 has heard from nobody. It times out, gets no answers, and times out again. Each attempt raises its term, so it now asks for votes in term 2.
        zh: S5 没收到任何消息。它超时发起选举，没有回音，于是再次超时。每次选举任期都加一，现在它在为任期 2 拉票。
      - at: { line: deliver-request-vote-to-s2 }
        predict:
          en: S2 has already voted for S1. What does it tell S5?
          zh: S2 已经投给了 S1。它会怎样答复 S5？
          options:
            - { en: "It refuses, as its vote is taken", zh: 拒绝，票已经投出去了 }
            - { en: It waits for S1's result, zh: 先等 S1 的选举结果 }
            - { en: It votes for S5, zh: 投票给 S5, correct: true }
          reason:
            en: A vote belongs to one term. Term 2 is a new election, in which S2 has not voted yet.
            zh: 选票只对一个任期有效。任期 2 是一轮新的选举，S2 在这一轮还没有投过票。
        rule: higherTerm
        claim: { type: all, conditions: [{ type: voted, server: 2, candidate: 5 }, { type: term, server: 2, term: 2 }] }
        highlight: "S2 votes vote:S5>S2"
        en: S2 sees a higher term. It sets `currentTerm` to 2, which clears `votedFor`. S5's log is as up to date as its own, so S2 votes for S5.
        zh: S2 看到了更高的任期，把 `currentTerm` 更新为 2，同时清空 `votedFor`。S5 的日志不比它旧，于是它投给 S5。
      - at: { line: deliver-request-vote-to-s1 }
        rule: higherTerm
        claim: { type: all, conditions: [{ type: role, server: 1, role: follower }, { type: term, server: 1, term: 2 }, { type: voted, server: 1, candidate: 5 }] }
        highlight: S1 votes
        en: The same rule applies to candidates. S1 sees term 2, abandons its own election and becomes a follower. It votes for S5 too.
        zh: Candidate 也遵守同一条规则。S1 看到任期 2，放弃自己的选举，变回 Follower，同样投给了 S5。
      - at: { line: deliver-request-vote-reply-to-s1 }
        rule: staleTerm
        claim: { type: all, conditions: [{ type: role, server: 1, role: follower }, { type: not, condition: { type: message, kind: RequestVoteReply, from: 2, to: 1 } }] }
        highlight: S1
        en: S2's first vote finally reaches S1. It is marked term 1, and S1 is in term 2, so S1 discards it. Votes from different terms are never added together.
        zh: S2 的第一张票终于送到了 S1。票上写的是任期 1，而 S1 已在任期 2，所以直接丢弃。不同任期的选票不会累加。
      - at: { line: deliver-request-vote-reply-to-s5 }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 5, term: 2 }, { type: roles, role: leader, atLeast: 1, atMost: 1 }] }
        highlight: S5 votes
        en: S5 has a majority and leads term 2. S2 voted twice, but only once in each term. That is enough to ensure at most one leader per term.
        zh: S5 拿到多数票，成为任期 2 的 Leader。S2 投了两次票，但每个任期只有一次，这就足以保证一个任期至多一个 Leader。
    takeaway:
      en: A server votes once per term, and a higher term starts afresh. Any server that sees a higher term adopts it, clears its vote and becomes a follower (§5.1, Figure 2).
      zh: 每个任期一票，进入更高的任期就重新计票。任何节点看到更高的任期，都会更新任期、清空投票并变为 Follower（§5.1，图 2）。
