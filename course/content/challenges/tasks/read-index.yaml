version: 1
id: task-read-index
title:
  en: Two reads, one reply
  zh: 两次读取，一条响应
lessons: [read-index]
brief:
  en: S1 has sent heartbeats to confirm its leadership for client a's read. Hold that read up, add a second one, and then complete both with as few servers as you can. Check-quorum is off, so S1 stays leader.
  zh: 为了客户端 a 的读请求，S1 已发出心跳来确认 Leader 身份。请拖住这次读取，再加上一次读取，然后用尽量少的节点完成它们。CheckQuorum 已关闭，S1 不会退位。
start:
  lesson: read-index
  step: 2
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
    clients: { timeoutMs: 600000 }
highlight: state
allow:
  - { type: crash, server: [2, 3] }
  - { type: restart, server: [2, 3] }
  - { type: clientRead, client: b, key: x, server: 1, mode: readIndex }
goal:
  - hold:
      type: all
      conditions: [{ type: operation, client: a, outcome: pending }, { type: operation, client: b, outcome: pending }]
    ms: 500
    en: Clients a and b both wait for half a second.
    zh: 客户端 a 和 b 同时等待半秒。
  - reach: { type: all, conditions: [{ type: read, client: a, value: "1" }, { type: read, client: b, value: "1" }] }
    en: Both get a value.
    zh: 两个客户端都读到值。
  - en: S1 had x = 1 all along. What did it need from the follower?
    zh: S1 一直都有 x = 1，它需要 Follower 提供什么？
    answer:
      - en: Proof that it is still the leader
        zh: 证明它仍然是 Leader
        correct: true
      - en: The follower's value of x, to compare with its own
        zh: Follower 上 x 的值，用来与自己的比较
        reason:
          en: A reply to a heartbeat carries no values. S1 answers from its own state.
          zh: 心跳的响应不带任何值，S1 用自己的状态作答。
      - en: A copy of a log entry for each read
        zh: 为每次读取保存一个日志条目
        reason:
          en: The reads added no entry. The log still ends at index 2.
          zh: 读取没有增加条目，日志仍然止于索引 2。
  - limit: 1
    of: [restart]
    en: Restart at most one server.
    zh: 最多重启一个节点。
deadEnds:
  - when: { type: operation, client: a, outcome: ok }
    during: [1]
    en: A follower replied, which makes a majority with S1, and client a has its answer. Undo, and stop both followers first.
    zh: 有 Follower 响应了，加上 S1 就是多数派，客户端 a 已经读到结果。请撤销，先让两个 Follower 都宕机。
hints:
  - en: Crash S2 and S3 before the heartbeats arrive, and let client b read.
    zh: 在心跳到达之前让 S2 和 S3 宕机，再让客户端 b 读取。
  - en: After the wait, restart either follower.
    zh: 等待之后，重启任意一个 Follower。
solution:
  - { type: crash, server: 2 }
  - { type: crash, server: 3 }
  - { type: clientRead, client: b, key: x, server: 1, mode: readIndex }
  - wait
  - { type: restart, server: 2 }
  - wait
  - { type: answer, option: 1 }
explanation:
  en: S1 could not tell crashed followers from followers that had elected someone else. One reply in its own term made a majority and ruled that out. The heartbeat was sent after both reads had arrived, so it confirmed both at once (§8, dissertation §6.4).
  zh: S1 分不清 Follower 是宕机了，还是已经另选了 Leader。一条同任期的响应凑成了多数派，排除了后一种可能。这次心跳是在两个读请求到达之后发出的，所以一次就确认了两者（§8，博士论文 §6.4）。
  event: { kind: readsConfirmed, server: 1, data: { reads: 2 } }
