keywords: [Redis-Raft, RedisRaft, Jepsen, empty read, stale read after restart, no-op, postmortem, 重启后读到空值, 过期读, 空状态机, 故障复盘]

incident:
  sources:
    - title: "Jepsen: Redis-Raft 1b3fbf6"
      url: https://jepsen.io/analyses/redis-raft-1b3fbf6
    - title: RedisRaft issue 18
      url: https://github.com/RedisLabs/redisraft/issues/18
    - title: RedisRaft pull request 22
      url: https://github.com/RedisLabs/redisraft/pull/22
  omitted:
    en: "Jepsen ran five servers with lists as values, and killed some of them a second time. Redis-Raft's read path is not modelled: this Raft refuses a ReadIndex read at that point, so a local read stands in for it. The analysis found 21 issues in all."
    zh: Jepsen 用的是五个节点，值是列表，重启后还再次杀掉了部分节点。这里没有模拟 Redis-Raft 的读流程：本实现在这种状态下会拒绝 ReadIndex 读，所以用本地读代替。那份报告一共发现了 21 个问题。
  remedy:
    en: Append a no-op after every election, as the fix to Redis-Raft did, and serve reads by ReadIndex, which waits until that entry is committed and applied.
    zh: 每次选举后追加 no-op（Redis-Raft 的修复就是这样做的），并用 ReadIndex 处理读请求，等这个条目提交并应用之后再回答。

runs:
  main:
    compare: { steps: [5, 4], facts: [{ of: operation, client: c }], highlight: "client:c state" }
    steps:
      - at: { line: written }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: state, server: 1, key: x, value: "1" }, { type: state, server: 3, key: x, value: "1" }] }
        highlight: "client:a #2 state"
        en: First, the correct behaviour. Client a writes x = 1, and all three servers commit and apply it.
        zh: 先看正确的行为。客户端 a 写入 x = 1，三个节点都提交并应用了它。
      - at: { line: restarted }
        claim: { type: all, conditions: [{ type: state, server: 1, key: x }, { type: state, server: 2, key: x }, { type: state, server: 3, key: x }, { type: entry, server: 2, index: 2, command: x=1 }, { type: not, condition: { type: committed, server: 2, index: 1 } }] }
        highlight: commit state disk:S2
        main: logs
        en: All servers crash and restart. The logs are intact, but `commitIndex` and the state machines were in memory. No server knows what is committed.
        zh: 所有节点宕机后重启。日志完好，但 `commitIndex` 和状态机都在内存里，现在没有哪个节点知道哪些条目已经提交。
      - at: { line: b-reads }
        rule: readOwnTerm
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: log, server: 2, terms: [1, 1, 2] }, { type: state, server: 2, key: x }, { type: operation, client: b, outcome: pending }] }
        highlight: S2#3 client:b state disk:S2
        en: S2 wins the election and appends a no-op. Client b sends a ReadIndex read. S2 makes it wait, because its state is still empty.
        zh: S2 当选并追加 no-op。客户端 b 发来 ReadIndex 读。S2 的状态机还是空的，所以先让它等待。
      - at: { line: b-done }
        predict:
          en: x = 1 is in every log. What lets S2 apply it again?
          zh: 每个节点的日志里都有 x = 1。S2 靠什么才能重新应用它？
          options:
            - { en: Asking the followers for their commitIndex, zh: 询问 Follower 的 commitIndex }
            - { en: Committing an entry of its own term, zh: 提交一个本任期的条目, correct: true }
            - { en: Counting its copies, zh: 数一数它的副本 }
          reason:
            en: The followers have forgotten too, and a leader may not commit an entry of an earlier term by counting copies.
            zh: Follower 同样不记得了，而 Leader 不能靠统计副本数来提交旧任期的条目。
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: read, client: b, value: "1" }, { type: committed, server: 2, index: 3 }, { type: state, server: 2, key: x, value: "1" }] }
        highlight: S2#2-3 client:b state
        en: The no-op commits, and with it everything before it. S2 applies x = 1 again, and only then answers client b.
        zh: no-op 提交，它之前的条目随之提交。S2 重新应用 x = 1，然后才回答客户端 b。
      - at: { line: c-reads }
        claim: { type: all, conditions: [{ type: read, client: c, value: "1" }, { type: not, condition: { type: tally, of: staleReads } }] }
        highlight: client:c state
        en: Later, client c makes a local read at S2, which skips all checks. The state is rebuilt by now, so it gets 1.
        zh: 稍后，客户端 c 在 S2 上做一次不经任何检查的本地读。状态机已经恢复，它读到 1。
    takeaway:
      en: A new leader has every committed entry, but learns which ones they are only by committing one of its own (§8). Redis-Raft lacked this no-op.
      zh: 新 Leader 拥有全部已提交的条目，但只有提交一个本任期的条目，才能知道是哪些（§8）。Redis-Raft 当时缺的正是这个 no-op。

  main/off:
    steps:
      - at: { line: restarted }
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: state, server: 2, key: x }, { type: entry, server: 2, index: 1, command: x=1 }, { type: not, condition: { type: committed, server: 2, index: 1 } }] }
        highlight: "#1 commit state disk:S2"
        main: logs
        en: Here a new leader does not append a no-op. As before, x = 1 was committed, and then all servers restarted with their logs and an empty state.
        zh: 这一次 Leader 不追加 no-op。和刚才一样，x = 1 提交之后所有节点重启，日志还在，状态机是空的。
      - at: { line: s2-leads }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: log, server: 2, terms: [1] }, { type: state, server: 2, key: x }] }
        highlight: S2 copies:#1
        en: S2 wins term 2. All three servers store x = 1, but it is from term 1, so S2 may not commit it by counting copies.
        zh: S2 赢得任期 2。三个节点都存有 x = 1，但它属于任期 1，S2 不能靠统计副本数来提交它。
      - at: { line: b-reads }
        rule: refuseRequest
        claim: { type: all, conditions: [{ type: operation, client: b, outcome: fail }, { type: state, server: 2, key: x }] }
        highlight: client:b state
        en: "Client b's ReadIndex read is refused: this implementation serves none until the leader has committed an entry of its term. To see the bug, we need a read without that check."
        zh: 客户端 b 的 ReadIndex 读被拒绝：在 Leader 提交本任期的条目之前，本实现不处理这种读。要重现那个 bug，需要一次不做这项检查的读。
      - at: { line: c-reads }
        claim: { type: all, conditions: [{ type: read, client: c }, { type: tally, of: staleReads }, { type: state, server: 2, key: x }, { type: entry, server: 2, index: 1, command: x=1 }] }
        highlight: client:c S2#1 state disk:S2
        en: Client c makes a *local* read at S2, and is told that x is not set. The write is in every log, but nothing will apply it until somebody writes again.
        zh: 客户端 c 在 S2 上做*本地读*，得到的结果是 x 不存在。这次写入明明在每个节点的日志里，但只要没有新的写入，它就不会被应用。
    takeaway:
      en: No data was lost, and S2 is the real leader, yet the read is stale. A leader must commit a no-op first, and reads must wait for it, as ReadIndex reads do (§8).
      zh: 数据没有丢，S2 也确实是 Leader，读到的却是过期的值。Leader 必须先提交 no-op，读请求也必须像 ReadIndex 那样等它提交（§8）。
