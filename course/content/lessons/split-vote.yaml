keywords: [split vote, randomized election timeout, randomised timeout, tie, livelock, 选票瓜分, 分票, 平票, 随机超时, 活锁]

runs:
  main:
    compare: { steps: [5, 4], facts: [{ of: leaders }] }
    steps:
      - at: { line: start }
        claim: { type: roles, role: follower, atLeast: 5 }
        highlight: timeouts S2 S3 S5
        en: "Each server draws an election timeout between 150 and 300 ms. Usually one is clearly first. This draw is unlucky: S5 has 164 ms, S3 has 166 and S2 has 177."
        zh: 每个节点在 150 到 300 ms 之间随机取选举超时，通常会有一个明显领先。这次运气不好：S5 是 164 ms，S3 是 166 ms，S2 是 177 ms。
      - at: { when: { type: roles, role: candidate, atLeast: 3 }, afterMs: 2 }
        rule: startElection
        claim: { type: all, conditions: [{ type: voted, server: 2, candidate: 2 }, { type: voted, server: 3, candidate: 3 }, { type: voted, server: 5, candidate: 5 }] }
        highlight: votes RequestVote
        en: All three time out before any RequestVote reaches them. Each becomes a candidate in term 1 and spends its only vote on itself.
        zh: 三个节点都在收到别人的 RequestVote 之前超时，同时成为任期 1 的 Candidate，各自把唯一的一票投给了自己。
      - at: { when: &counted { type: all, conditions: [{ type: voted, server: 4, candidate: 5 }, { type: not, condition: { type: any, conditions: [{ type: message, kind: RequestVoteReply, from: 1, to: 3 }, { type: message, kind: RequestVoteReply, from: 4, to: 5 }] } }] } }
        rule: grantVote
        claim: { type: all, conditions: [*counted, { type: voted, server: 1, candidate: 3 }, { type: roles, role: candidate, atLeast: 3 }] }
        highlight: votes
        en: S1 and S4 each vote for the first candidate that asks. S3 and S5 have two votes each, S2 has one, and winning takes three. This is a *split vote*.
        zh: S1 和 S4 各自投给最先来拉票的 Candidate。S3、S5 各得两票，S2 一票，而当选需要三票。这就是*选票瓜分*。
      - at: { when: { type: not, condition: { type: any, conditions: [{ type: message, kind: RequestVote }, { type: message, kind: RequestVoteReply }] } } }
        predict:
          en: Every vote of term 1 has been cast. How does Raft break the tie?
          zh: 任期 1 的票已经全部投出。Raft 如何打破僵局？
          options:
            - { en: The lowest server ID wins, zh: 编号最小的节点当选 }
            - { en: S2 passes its vote on, zh: S2 把票转投给别人 }
            - { en: It holds a new election, zh: 重新选举, correct: true }
          reason:
            en: Only a majority can elect a leader, and a vote cannot be taken back. But a new term gives every server a new vote.
            zh: 只有多数派才能选出 Leader，投出的票也不能收回。但进入新任期后，每个节点又有了一票。
        claim: { type: all, conditions: [{ type: term, server: 3, term: 1 }, { type: roles, role: candidate, atLeast: 3 }, { type: not, condition: { type: leader } }] }
        highlight: timeouts
        en: All replies are in, and term 1 has no leader. The three stay candidates and wait for their timers. Every server has drawn a *new* random timeout, and S3's is the shortest, at 162 ms.
        zh: 投票结果已全部返回，任期 1 没有选出 Leader。三个节点仍是 Candidate，各自等待超时。每个节点都*重新*随机取了超时，其中 S3 的最短，是 162 ms。
      - at: { when: { type: leader } }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 3, term: 2 }, { type: roles, role: follower, atLeast: 4 }] }
        highlight: S3 votes
        en: S3 times out first, and its requests arrive before any other timer expires. It wins term 2. The split vote cost one more timeout and nothing else.
        zh: S3 最先超时，它的请求赶在其他节点超时之前送达，于是赢得任期 2。选票瓜分的代价只是多等了一次超时。
    takeaway:
      en: Random timeouts usually let one server ask for votes before the others start. A split vote can still happen, but every attempt uses new timeouts, so it rarely repeats (§5.2).
      zh: 随机超时让某个节点通常能抢在别人之前拉票。选票瓜分仍可能发生，但每一轮都重新取值，所以很少连续出现（§5.2）。

  main/off:
    steps:
      - at: { line: start }
        claim: { type: roles, role: follower, atLeast: 5 }
        highlight: timeouts
        en: Without randomness, all five servers have the same election timeout, 150 ms. They also started at the same time.
        zh: 去掉随机之后，五个节点的选举超时都是 150 ms，而且它们是同时启动的。
      - at: { when: { type: roles, role: candidate, atLeast: 5 }, afterMs: 8 }
        rule: startElection
        claim: { type: all, conditions: [{ type: voted, server: 1, candidate: 1 }, { type: voted, server: 5, candidate: 5 }, { type: message, kind: RequestVote, atLeast: 20 }] }
        highlight: votes
        en: All five time out together, and each votes for itself. Every RequestVote in flight will be refused, because no server has a vote left in term 1.
        zh: 五个节点同时超时，各投自己一票。任期 1 已经没有多余的票，路上的每一条 RequestVote 都会被拒绝。
      - at: { when: { type: term, server: 5, term: 2 }, afterMs: 8 }
        rule: startElection
        claim: { type: all, conditions: [{ type: roles, role: candidate, atLeast: 5 }, { type: term, server: 1, term: 2 }] }
        highlight: timeouts
        en: They all wait another 150 ms and try again in term 2, at the same instant. Nothing has changed, so the vote splits the same way.
        zh: 大家又都等了 150 ms，在同一瞬间发起任期 2 的选举。条件没有任何变化，选票再次被瓜分。
      - at: { when: { type: term, server: 5, term: 4 }, afterMs: 8 }
        rule: startElection
        claim: { type: all, conditions: [{ type: roles, role: candidate, atLeast: 5 }, { type: log, server: 1, terms: [] }] }
        highlight: votes
        en: Term 4, and still no leader. Every server and every link works, yet no client can write anything. This goes on for as long as the timers stay in step.
        zh: 到了任期 4，还是没有 Leader。节点和网络都完全正常，客户端却什么也写不进去。只要定时器保持同步，就会一直这样下去。
    takeaway:
      en: With equal timeouts, servers that tie once can tie forever. No data is damaged, but the cluster is unavailable. Randomness breaks the symmetry (§5.2, §9.3).
      zh: 超时相同时，平票一次就可能永远平票。数据不会出错，但集群不可用。随机性的作用就是打破这种对称（§5.2、§9.3）。
