version: 1
id: tie-the-vote
title: { en: Tie the vote, zh: 让选举打成平局 }
level: easy
lessons: [split-vote, three-outcomes]
brief:
  en: Four servers have no leader yet, and you decide which message arrives first. Arrange a tie of two votes against two. Then get the cluster out of it.
  zh: 四个节点还没有 Leader，哪条消息先到由你决定。请安排一场二比二的平局，再让集群走出僵局。
start:
  scenario:
    version: 5
    cluster:
      servers: 4
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false }
      options: { electionTimeoutMs: [600000, 1200000], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { afterMs: 10 }
show: ring
highlight: votes
allow:
  - { type: timeout, server: [1, 2] }
  - { type: deliver, message: { kind: RequestVote } }
goal:
  - reach:
      type: all
      conditions:
        - { type: voted, server: 1, candidate: 1 }
        - { type: voted, server: 2, candidate: 2 }
        - type: any
          conditions:
            - { type: all, conditions: [{ type: voted, server: 3, candidate: 1 }, { type: voted, server: 4, candidate: 2 }] }
            - { type: all, conditions: [{ type: voted, server: 3, candidate: 2 }, { type: voted, server: 4, candidate: 1 }] }
        - { type: all, conditions: [{ type: term, server: 1, term: 1 }, { type: term, server: 2, term: 1 }] }
    en: S3 and S4 vote for different candidates in term 1
    zh: 在任期 1，S3 和 S4 把票投给不同的 Candidate
  - { reach: { type: leader }, en: The cluster gets a leader after all, zh: 集群最终选出 Leader }
deadEnds:
  - when: { type: leader, term: 1 }
    en: Term 1 has a winner. Its requests reached both S3 and S4 first.
    zh: 任期 1 已经分出胜负：S3 和 S4 都先收到了同一个 Candidate 的请求。
  - when: { type: any, conditions: [{ type: term, server: 1, term: 2 }, { type: term, server: 2, term: 2 }] }
    during: [1]
    en: A second timeout has started term 2, before term 1 was tied.
    zh: 任期 1 还没打成平局，第二次超时就开启了任期 2。
hints:
  - en: A server votes for the first candidate that asks. Start both candidates before you let any time pass.
    zh: 节点会把票投给第一个来拉票的 Candidate。先让两个节点都超时，不要急着等待。
  - en: Deliver the request of S1 to S3, and that of S2 to S4. To end the tie, time out one of them again.
    zh: 把 S1 的请求送达 S3，把 S2 的请求送达 S4。要打破平局，就让其中一个再超时一次。
solution:
  - { type: timeout, server: 1 }
  - { type: timeout, server: 2 }
  - { type: deliver, message: { kind: RequestVote, from: 1, to: 3 } }
  - { type: deliver, message: { kind: RequestVote, from: 2, to: 4 } }
  - wait
  - { type: timeout, server: 2 }
  - wait
best:
  moves:
    - { type: timeout, server: 1 }
    - { type: timeout, server: 2 }
    - { type: deliver, message: { kind: RequestVote, from: 2, to: 4 } }
    - wait
    - { type: timeout, server: 2 }
    - wait
  reason:
    en: S1 sent its requests first, so it gets the vote of S3 without help. Only one request of S2 has to overtake.
    zh: S1 先发出请求，不用干预也能得到 S3 的选票。只需让 S2 的一个请求抢先送达。
explanation:
  en: Each server votes once per term, so nothing can break a tie within the term. It simply has no leader. The next timeout starts a new term with new votes. Raft randomizes the timeouts so that one candidate usually starts alone (§5.2).
  zh: 每个节点在一个任期只投一票，所以平局在本任期内无解，这个任期就没有 Leader。下一次超时会开启新任期，大家重新投票。Raft 把超时时间随机化，就是为了让某个 Candidate 多半能独自先出发（§5.2）。
  event: { kind: becomeLeader }
