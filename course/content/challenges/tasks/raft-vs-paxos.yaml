version: 1
id: task-raft-vs-paxos
title: { en: A tie that Paxos cannot have, zh: Paxos 不会出现的平票 }
lessons: [raft-vs-paxos]
brief:
  en: S1 is down, and S2 and S3 are both in term 2. Make them split the vote. Then get x = 1 to S3.
  zh: S1 已宕机，S2 和 S3 都在任期 2。先让它们瓜分选票，再让 S3 得到 x = 1。
start: { lesson: raft-vs-paxos, step: 3, cluster: { options: { electionTimeoutMs: [600000, 600001] } } }
allow: [timeout]
goal:
  - reach:
      type: all
      conditions:
        - { type: roles, role: candidate, atLeast: 2 }
        - { type: not, condition: { type: message, kind: RequestVote } }
        - { type: not, condition: { type: message, kind: RequestVoteReply } }
    en: Let S2 and S3 refuse each other as candidates of the same term.
    zh: 让 S2 和 S3 在同一任期参选，并互相拒绝。
  - en: Why can this tie not happen in Paxos?
    zh: 为什么 Paxos 不会出现这样的平票？
    answer:
      - { en: Each term belongs to one server, zh: 每个任期只属于一个节点, correct: true }
      - en: The server with the longer log wins
        zh: 日志更长的节点获胜
        reason: { en: A Paxos voter compares only terms. The logs play no part in its decision., zh: Paxos 投票时只比较任期，不看日志。 }
      - en: It needs no majority
        zh: 它不需要多数派
        reason: { en: A Paxos candidate needs the votes of a majority too., zh: Paxos 的 Candidate 同样需要多数派的选票。 }
  - reach: { type: state, server: 3, key: x, value: "1" }
    en: Get S3 to apply x = 1.
    zh: 让 S3 应用 x = 1。
deadEnds:
  - when: { type: leader }
    during: [1]
    en: The election has a winner. Undo, and time out both servers before you wait.
    zh: 这次选举有了胜者。请撤销，先触发两个节点超时，再等待。
hints:
  - en: Time out both servers before any request arrives.
    zh: 在请求送达之前，触发两个节点超时。
  - en: After the tie, time out only S2, which has x = 1.
    zh: 平票之后，只触发持有 x = 1 的 S2 超时。
solution:
  - { type: timeout, server: 2 }
  - { type: timeout, server: 3 }
  - wait
  - { type: answer, option: 1 }
  - { type: timeout, server: 2 }
  - wait
  - wait
explanation:
  en: Raft candidates can share a term, and each votes for itself. Random timeouts make such ties rare (§5.2). Paxos candidates always have different terms, and the higher term prevails (Howard and Mortier, 2020).
  zh: Raft 的多个 Candidate 可以处在同一任期，各自投票给自己。随机超时让这种平票很少发生（§5.2）。Paxos 的 Candidate 任期各不相同，任期大的胜出（Howard 和 Mortier，2020）。
  event: { kind: voteDenied, server: 3, data: { candidate: 2 } }
