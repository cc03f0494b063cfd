keywords: [failed command, apply error, compare-and-set, CAS, rollback, deterministic state machine, 应用失败, 执行失败, 回滚, 确定性, 状态机报错]

runs:
  main:
    steps:
      - at: { line: both-sent, afterMs: 5 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: state, server: 1, key: x, value: "1" }, { type: operation, client: a, outcome: pending }, { type: operation, client: b, outcome: pending }, { type: log, server: 1, terms: [1, 1, 1, 1] }] }
        highlight: client:a client:b S1#3-4 state
        main: logs
        en: x is 1. Client a asks to change it from 1 to 2, and client b from 1 to 3. S1 appends both commands without evaluating them.
        zh: x 现在是 1。客户端 a 要把它从 1 改成 2，客户端 b 要从 1 改成 3。S1 不做任何比较，直接把两条命令追加到日志。
      - at: { line: s1-applies }
        predict:
          en: Only one of the two can succeed. What happens to entry 4?
          zh: 两条命令只有一条能成功。条目 4 会怎样？
          options:
            - { en: It is never committed, zh: 永远不会提交 }
            - { en: "It commits, and is then removed from the log", zh: 先提交，再从日志里删除 }
            - { en: It commits and stays in the log, zh: 提交，并留在日志里, correct: true }
          reason:
            en: Committing fixes the place of a command in the order. It says nothing about its result.
            zh: 提交只确定命令在顺序中的位置，与执行结果无关。
        rule: apply
        claim: { type: all, conditions: [{ type: committed, server: 1, index: 4 }, { type: state, server: 1, key: x, value: "2" }, { type: operation, client: b, outcome: ok }] }
        highlight: client:a client:b S1#4 state
        en: Both entries commit, and S1 applies them in order. Entry 3 sets x to 2. Entry 4 expects 1, so it changes nothing, and client b is told of the mismatch.
        zh: 两个条目都提交了，S1 按顺序应用。条目 3 把 x 改成 2。条目 4 预期的值是 1，所以什么也不改，客户端 b 得知值不匹配。
      - at: { line: all-apply }
        rule: apply
        claim: { type: all, conditions: [{ type: state, server: 2, key: x, value: "2" }, { type: state, server: 3, key: x, value: "2" }, { type: committed, server: 2, index: 4 }, { type: committed, server: 3, index: 4 }] }
        highlight: "#4 state"
        en: "S2 and S3 apply the same entries. Nobody tells them that entry 4 failed: they make the same comparison in the same state, and also keep x = 2."
        zh: S2 和 S3 应用同样的条目。没有人通知它们条目 4 失败了：它们在相同的状态上做相同的比较，结果同样是 x = 2。
      - at: { line: next-write }
        rule: apply
        claim: { type: all, conditions: [{ type: state, server: 1, key: y, value: "1" }, { type: agree }, { type: operation, client: b, outcome: ok }] }
        highlight: "#5 client:b state"
        en: The log goes on. Client b writes y = 1, and every server applies it as entry 5.
        zh: 日志照常往下走。客户端 b 写入 y = 1，它作为条目 5 被所有节点应用。
      - at: { line: restart-s3 }
        claim: { type: all, conditions: [{ type: state, server: 3, key: x }, { type: log, server: 3, terms: [1, 1, 1, 1, 1] }] }
        highlight: S3 state disk:S3
        main: logs
        en: S3 crashes and restarts. It has its log, but its state machine is empty.
        zh: S3 宕机后重启。日志还在，状态机是空的。
      - at: { line: end }
        rule: apply
        claim: { type: all, conditions: [{ type: state, server: 3, key: x, value: "2" }, { type: agree }] }
        highlight: S3#4 state
        en: S3 replays the log. Entry 4 fails again, and S3 ends with x = 2 like the others.
        zh: S3 重放日志，条目 4 再次失败，最终和其他节点一样得到 x = 2。
    takeaway:
      en: "A refusal is a result like any other: a deterministic state machine reaches it on every server, so nothing is rolled back (§2). An error on one server only, such as a full disk, is different. That server must retry or stop, and never skip the entry."
      zh: 被拒绝也是一种执行结果：状态机是确定性的，每个节点都会得到它，所以无需回滚（§2）。只发生在个别节点上的错误（如磁盘写满）则不同，该节点只能重试或停机，绝不能跳过这个条目。
