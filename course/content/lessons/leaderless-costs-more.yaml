keywords: [round trip, RTT, message rounds, leaderless, 往返, 消息轮次, 无主, 两阶段]

runs:
  main:
    view: diagram
    steps:
      - at: { line: a-writes-x-1, afterMs: 10 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: operation, client: a, outcome: pending }, { type: message, kind: AppendEntries, from: 1, to: 2 }] }
        highlight: AppendEntries
        main: diagram
        en: S1 is the leader, and every message takes 20 ms. Client a writes x = 1. S1 needs nobody's permission to choose an index, so it sends the entry straight away.
        zh: S1 是 Leader，每条消息耗时 20 ms。客户端 a 写入 x = 1。条目放在哪个索引由 S1 说了算，所以它直接发出条目。
      - at: { line: after-a-writes-x-1 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: committed, server: 1, index: 2 }] }
        highlight: "#2 client:a"
        main: diagram
        en: "The replies are back, and x = 1 is committed. With a leader in place, a write costs one round trip: 40 ms."
        zh: 响应返回，x = 1 提交。有 Leader 时，一次写入只需一次往返，即 40 ms。
      - at: { line: timeout-s2, afterMs: 10 }
        rule: startElection
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: role, server: 2, role: candidate }, { type: message, kind: RequestVote, from: 2, to: 3 }] }
        highlight: RequestVote
        main: diagram
        en: S1 has crashed, so nobody has the right to append. S2 must first win that right from a majority. This is round one, like the prepare phase of Paxos.
        zh: S1 宕机后，谁都无权追加条目。S2 必须先从多数派那里争得这个权利。这是第一轮，相当于 Paxos 的 Prepare 阶段。
      - at: { line: b-writes-x-2, afterMs: 10 }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: not, condition: { type: committed, server: 2, index: 3 } }, { type: message, kind: AppendEntries, from: 2, to: 3 }] }
        highlight: "AppendEntries S2#3"
        main: diagram
        en: After 40 ms S2 has the votes, but has committed nothing. Round two replicates its first entry, a no-op, like the accept phase of Paxos. Client b's x = 2 queues behind it.
        zh: 40 ms 后 S2 拿到了选票，但还什么都没提交。第二轮复制它的第一个条目 no-op，相当于 Paxos 的 Accept 阶段。客户端 b 的 x = 2 排在后面。
      - at: { when: { type: committed, server: 2, index: 3 } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: operation, client: b, outcome: pending }] }
        highlight: "#3"
        main: diagram
        en: "S2's first entry commits 80 ms after the election began: two round trips. Without a lasting leader, every command would cost this much."
        zh: 从发起选举算起，S2 的第一个条目用了 80 ms 才提交，也就是两次往返。如果没有长期在任的 Leader，每条命令都得付出这个代价。
      - at: { when: { type: operation, client: b, outcome: ok } }
        predict:
          en: S2 now sends x = 2. How many more round trips does it need?
          zh: 接下来 S2 发送 x = 2。还需要几次往返？
          options:
            - { en: Two again, zh: 仍然是两次 }
            - { en: One, zh: 一次, correct: true }
          reason:
            en: The votes hold for the whole term, not for one entry. The first round is not repeated.
            zh: 选票对整个任期有效，而不是只对一个条目有效，所以第一轮不必重复。
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 2, index: 4 }, { type: leader, server: 2, term: 2 }] }
        highlight: "#4 client:b"
        main: diagram
        en: x = 2 commits after one more round trip, 40 ms. S2 paid for the election once, and every further write in its term skips that round.
        zh: 再经过一次往返（40 ms），x = 2 就提交了。选举的代价 S2 只付一次，本任期内之后的写入都省掉了那一轮。
    takeaway:
      en: "Agreement takes two rounds: one to win the right to propose, and one to replicate. A stable leader does the first once per term, so each command needs only one round trip to a majority (§5.3, §9.3)."
      zh: 达成一致需要两轮：先争得提议权，再复制。稳定的 Leader 每个任期只做一次第一轮，所以每条命令只需与多数派往返一次（§5.3、§9.3）。
