version: 1
id: task-leaderless-costs-more
title:
  en: Three writes at once
  zh: 同时发出三次写入
lessons: [leaderless-costs-more]
brief:
  en: S1 is leader, and a round trip to a follower takes 40 ms. Send it three writes without waiting for an answer in between, and watch the clock.
  zh: S1 是 Leader，它与 Follower 之间往返一次需要 40 ms。请连续发出三次写入，中间不等响应，并留意时间。
start:
  lesson: leaderless-costs-more
  step: 2
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - { type: clientWrite, client: b, key: x, value: "2", server: 1 }
  - { type: clientWrite, client: c, key: x, value: "3", server: 1 }
  - { type: clientWrite, client: d, key: x, value: "4", server: 1 }
goal:
  - reach: { type: operations, outcome: pending, atLeast: 3 }
    en: Three clients wait for their writes at the same time.
    zh: 三个客户端同时在等待写入结果。
  - reach: { type: not, condition: { type: operations, outcome: pending } }
    en: All three get an answer.
    zh: 三个客户端都收到响应。
  - en: How long did the last of the three wait?
    zh: 最后发出的那次写入等了多久？
    answer:
      - en: "40 ms: one round trip"
        zh: 40 ms：一次往返
        correct: true
      - en: "80 ms: two round trips"
        zh: 80 ms：两次往返
        reason:
          en: Only a server that must first win an election needs two rounds. S1 already leads.
          zh: 需要先赢得选举的节点才要两轮，而 S1 已经是 Leader。
      - en: "120 ms: one round trip for each write"
        zh: 120 ms：每次写入各一次往返
        reason:
          en: S1 sent each entry at once, without waiting for the one before it to commit.
          zh: S1 收到写入就立即发出条目，并不等前一个条目提交。
hints:
  - en: Time passes only when you wait. Let b, c and d write first.
    zh: 只要不等待，时间就不会前进。先让 b、c、d 都发出写入。
solution:
  - { type: clientWrite, client: b, key: x, value: "2", server: 1 }
  - { type: clientWrite, client: c, key: x, value: "3", server: 1 }
  - { type: clientWrite, client: d, key: x, value: "4", server: 1 }
  - wait
  - { type: answer, option: 1 }
explanation:
  en: A stable leader gives each write the next index and sends it at once, so the round trips overlap. This is pipelining. The consistency check keeps the entries in order on each follower (§5.3, dissertation §10.2.2).
  zh: 稳定的 Leader 给每次写入分配下一个索引并立即发出，几次往返因此可以重叠，这就是流水线（pipelining）。一致性检查保证条目在 Follower 上不会乱序（§5.3，博士论文 §10.2.2）。
  event: { kind: commitAdvanced, server: 1, data: { to: 5 } }
