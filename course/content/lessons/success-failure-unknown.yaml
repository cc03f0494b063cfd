keywords: [client timeout, unknown outcome, indeterminate, ambiguous result, 客户端超时, 结果未知, 三态, 不确定]

runs:
  main:
    versus: lost
    label: { en: Write survives, zh: 写入生效 }
    compare: { steps: [4, 4], facts: [{ of: operation, client: c }, { of: copies, command: z=1 }] }
    steps:
      - &definite
        at: { line: after-b-writes-y-1 }
        rule: refuseRequest
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: operation, client: b, outcome: fail }, { type: state, server: 1, key: x, value: "1" }, { type: state, server: 1, key: y }] }
        highlight: client:a client:b
        en: Two clients have definite answers. The leader committed x = 1 and told a OK. Follower S2 refused the write of b without appending it, so y = 1 will never take effect.
        zh: 两个客户端都得到了确定的结果：Leader 提交了 x = 1，告诉 a 成功；Follower S2 直接拒绝了 b，没有写日志，y = 1 永远不会生效。
      - at: { line: crash-s1 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: entry, server: 2, index: 3, command: z=1 }, { type: operation, client: c, outcome: pending }] }
        highlight: "client:c #3"
        en: Client c writes z = 1. S1 sends the entry to the followers, then crashes before it can answer.
        zh: 客户端 c 写入 z = 1。S1 把条目发给了 Follower，还没来得及响应就宕机了。
      - at: { when: { type: operation, client: c, outcome: unknown } }
        claim: { type: all, conditions: [{ type: entry, server: 3, index: 3, command: z=1 }, { type: state, server: 2, key: z }] }
        highlight: "client:c #3"
        main: logs
        en: "Client c loses its connection and gives up: the outcome is *unknown*, as after a timeout. You can see z = 1 in every log, uncommitted. The client cannot."
        zh: 客户端 c 的连接断了，只好放弃：和超时一样，*结果未知*。你能看到 z = 1 在每份日志里，尚未提交；客户端却什么也看不到。
      - at: { line: converged }
        predict:
          en: Client c has given up. Can z = 1 still take effect?
          zh: 客户端 c 已经放弃，z = 1 还可能生效吗？
          options:
            - { en: "Yes, under the next leader", zh: 会，下一任 Leader 可以提交它, correct: true }
            - { en: "No, giving up cancels it", zh: 不会，放弃就等于取消 }
          reason:
            en: Giving up, like a timeout, happens only in the client. The entry is still in the logs, and a new leader that has it will commit it.
            zh: 放弃和超时一样，只发生在客户端。条目还在日志里，持有它的新 Leader 会把它提交。
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: state, server: 1, key: z, value: "1" }, { type: state, server: 2, key: z, value: "1" }, { type: operation, client: c, outcome: unknown }] }
        highlight: "client:c #3 state"
        en: S2 becomes leader and commits z = 1 along with its own no-op. The write takes effect *after* its client gave up, and nobody tells the client.
        zh: S2 当选后，z = 1 随它的 no-op 一起提交。写入在客户端放弃*之后*才生效，而且没有人会通知客户端。
    takeaway:
      en: "A timeout is not a failure: the write may have taken effect, may do so later, or may never. To get a definite answer, retry it with the same serial number (§8)."
      zh: 超时不等于失败：写入可能已经生效，可能稍后生效，也可能永远不生效。要得到确定的结果，就用同一个序列号重试（§8）。

  lost:
    steps:
      - *definite
      - at: { line: crash-s1 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: log, server: 2, terms: [ 1, 1 ] }, { type: operation, client: c, outcome: pending }] }
        highlight: client:c S1#3
        en: Client c writes z = 1. This time a partition keeps the entry from leaving S1, and then S1 crashes.
        zh: 客户端 c 写入 z = 1。这次条目被网络分区挡住，只留在 S1 上，随后 S1 宕机。
      - at: { when: { type: operation, client: c, outcome: unknown } }
        claim: { type: all, conditions: [{ type: log, server: 2, terms: [ 1, 1 ] }, { type: log, server: 3, terms: [ 1, 1 ] }] }
        highlight: client:c S1#3
        en: "Client c gives up. It has seen exactly what it saw in the other run: one request, and no answer."
        zh: 客户端 c 放弃了。它看到的和另一种情形完全一样：发出请求，没有响应。
      - at: { line: converged }
        rule: truncate
        claim: { type: all, conditions: [{ type: log, server: 1, terms: [ 1, 1, 2 ] }, { type: state, server: 1, key: z }, { type: operation, client: c, outcome: unknown }] }
        highlight: S1#3 client:c
        main: logs
        en: S2 becomes leader without the entry. When S1 restarts, S2's no-op overwrites z = 1. This write never takes effect.
        zh: 没有这个条目的 S2 当选。S1 重启后，z = 1 被 S2 的 no-op 覆盖，这次写入永远不会生效。
    takeaway:
      en: An uncommitted entry may be overwritten (§5.3). The client cannot tell this run from the one in which its write survives, so it must treat a timeout as unknown.
      zh: 未提交的条目可能被覆盖（§5.3）。客户端分不清写入是丢了还是生效了，所以只能把超时当作“结果未知”。
