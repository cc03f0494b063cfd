keywords: [leader election, RequestVote, candidate, term, election timeout, heartbeat, 选举, 选主, 领导者选举, 任期, 选举超时, 心跳]

runs:
  main:
    steps:
      - at: { line: start }
        claim: { type: all, conditions: [{ type: roles, role: follower, atLeast: 5 }, { type: term, server: 5, term: 0 }] }
        highlight: timeouts
        en: Every server starts as a follower and waits to hear from a leader. How long it waits is its *election timeout*, which each draws at random between 150 and 300 ms.
        zh: 所有节点启动时都是 Follower，等着 Leader 的消息。最多等多久由*选举超时*决定，每个节点各自在 150 到 300 ms 之间随机取值。
      - at: { line: at-1-candidate, afterMs: 7 }
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 5, role: candidate }, { type: term, server: 5, term: 1 }, { type: message, kind: RequestVote, atLeast: 4 }] }
        highlight: S5 RequestVote
        en: S5 times out first and becomes a *candidate*. It starts *term* 1, votes for itself and sends RequestVote to the others. Terms number the elections, and each has at most one winner.
        zh: S5 最先超时，成为 *Candidate*。它进入*任期* 1，投自己一票，并向其他节点发送 RequestVote。任期就是选举的届数，每届最多一个胜者。
      - at: { when: { type: voted, server: 3, candidate: 5 }, afterMs: 4 }
        rule: grantVote
        claim: { type: all, conditions: [{ type: voted, server: 1, candidate: 5 }, { type: voted, server: 2, candidate: 5 }, { type: voted, server: 4, candidate: 5 }, { type: role, server: 5, role: candidate }] }
        highlight: votes RequestVoteReply
        en: The others move to term 1, vote for S5 and restart their timers. A server has one vote per term, and records it on disk as `votedFor` before it replies.
        zh: 其他节点进入任期 1，投票给 S5，并重置各自的定时器。每个节点在一个任期内只有一票，响应之前要先把 `votedFor` 写入磁盘。
      - at: { line: leader-elected }
        predict:
          en: Four replies are on their way. How many must arrive before S5 is the leader?
          zh: 四张选票正在路上。S5 要收到几张才能成为 Leader？
          options:
            - { en: Three, zh: 三张 }
            - { en: Two, zh: 两张, correct: true }
            - { en: All four, zh: 四张都要 }
          reason:
            en: A candidate needs a majority, three of five, and it already has its own vote.
            zh: 当选需要多数派，也就是五票中的三票，而 S5 已经有自己的一票。
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 5, term: 1 }, { type: message, kind: RequestVoteReply, atLeast: 2, atMost: 2 }] }
        highlight: S5 quorums S5#1
        en: With two replies and its own vote, S5 has three of five and becomes leader. A rival in term 1 could collect at most the other two votes. Each +1 carries S5's no-op, which the logs label with its term.
        zh: 两张选票加上自己的一票，S5 以五票中的三票当选 Leader。别人最多只能拿到其余两票，所以任期 1 不会有第二个胜者。标着 +1 的消息带着 S5 的 no-op，它在日志里标有任期号。
      - at: { when: { type: committed, server: 5, index: 1 }, afterMs: 32 }
        rule: heartbeat
        claim: { type: all, conditions: [{ type: roles, role: follower, atLeast: 4 }, { type: message, kind: AppendEntries, from: 5, atLeast: 4 }] }
        highlight: AppendEntries
        en: S5 now sends a *heartbeat*, an AppendEntries with no entries, every 50 ms. Each one restarts a follower's timer, so no new election begins while the heartbeats keep arriving.
        zh: 此后 S5 每 50 ms 发一次*心跳*，即不带条目的 AppendEntries。Follower 每收到一次就重置定时器，所以只要心跳不断，就不会有新的选举。
    takeaway:
      en: A follower that hears from no leader starts a new term and asks for votes, and a majority makes it the leader. Each server votes once per term, so no term has two leaders (§5.2).
      zh: Follower 收不到 Leader 的消息，就开启新任期并拉票，获得多数派的选票即当选。每个节点每个任期只投一票，所以同一任期不会有两个 Leader（§5.2）。
