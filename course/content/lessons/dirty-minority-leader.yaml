keywords: [longer log, longest log, up-to-date, lastLogTerm, dirty entries, minority leader, 最长日志, 日志新旧, 脏数据, 少数派 Leader]

runs:
  main:
    compare: { steps: [6, 6], facts: [{ of: operation, client: a }], highlight: "client:a #3" }
    steps:
      - &dirty
        at: { line: propose-dirty-5, when: { type: entry, server: 2, command: dirty=5 } }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: log, server: 2, terms: [1, 1, 1, 1, 1, 1] }, { type: not, condition: { type: committed, server: 1, index: 2 } }] }
        highlight: "S1#2-6 S2#2-6 copies:S1#6"
        en: S1 leads term 1, but a partition leaves it with only S2. It appends five entries. Two copies out of five cannot commit them.
        zh: S1 是任期 1 的 Leader，但网络分区后身边只剩 S2。它追加了五个条目，两份副本不足以提交。
      - &clean
        at: { line: heal }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: status, server: 3, status: crashed }, { type: log, server: 4, terms: [1, 2, 2] }, { type: log, server: 1, terms: [1, 1, 1, 1, 1, 1] }] }
        highlight: "S4#3 S5#3 client:a"
        main: logs
        en: The other side elects S3 in term 2 and commits x = clean for client a. Then S3 crashes and the network heals. S1, which check-quorum has made step down, has six entries, and S4 and S5 have three.
        zh: 另一侧选出任期 2 的 Leader S3，为客户端 a 提交了 x = clean。随后 S3 宕机，网络恢复。S1 已按 Check-Quorum 退位，它有六个条目，S4、S5 只有三个。
      - &asks
        at: { line: timeout-s1, afterMs: 8 }
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 1, role: candidate }, { type: term, server: 1, term: 3 }] }
        highlight: "RequestVote S1#6 vote:S1>S4"
        main: logs
        en: "S1 tries term 2, in which S4 and S5 have already voted, and then term 3. Its RequestVote describes its last entry: index 6, term 1."
        zh: S1 先竞选任期 2，但 S4、S5 在该任期已投过票，于是它再竞选任期 3。RequestVote 里带着它最后一个条目的信息：索引 6，任期 1。
      - at: { afterMs: 40 }
        predict:
          en: S1's log is twice as long as those of S4 and S5. Do they refuse it their votes?
          zh: S1 的日志是 S4、S5 的两倍长。它们会拒绝投票给 S1 吗？
          options:
            - { en: "No, it has more entries than they do", zh: 不会，它的条目比它们都多 }
            - { en: "Yes, its last term is lower", zh: 会，它的最后任期较低, correct: true }
          reason:
            en: The term of the last entry is compared first. Length matters only when those terms are equal.
            zh: 先比较最后一个条目的任期，任期相同时才比较长度。
        rule: voteLog
        claim: { type: all, conditions: [{ type: not, condition: { type: leader } }, { type: voted, server: 2, candidate: 1 }, { type: voted, server: 4 }, { type: voted, server: 5 }, { type: term, server: 4, term: 3 }] }
        highlight: "votes S1#6 S4#3 vote:S1>S4"
        main: logs
        en: "S4 and S5 refuse: their logs end in term 2, and S1's in term 1. S1 has only its own vote and S2's, however many entries it collected."
        zh: S4、S5 拒绝了：它们的日志以任期 2 结尾，S1 的以任期 1 结尾。无论攒了多少条目，S1 都只有自己和 S2 这两票。
      - at: { line: timeout-s4, when: { type: all, conditions: [{ type: entry, server: 1, command: x=clean }, { type: entry, server: 2, command: x=clean }] } }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 4, term: 4 }, { type: not, condition: { type: entry, server: 1, command: dirty=1 } }, { type: not, condition: { type: entry, server: 2, command: dirty=1 } }] }
        highlight: "S1#2-4 S2#2-4"
        en: S4 wins term 4 with its shorter log. It overwrites the five uncommitted entries on S1 and S2.
        zh: 日志更短的 S4 赢得任期 4，覆盖了 S1、S2 上那五个未提交的条目。
      - at: { line: a-op-ok }
        rule: readIndex
        claim: { type: all, conditions: [{ type: read, client: a, value: clean }, { type: not, condition: { type: violation } }] }
        highlight: "client:a"
        en: Client a reads x and gets clean. The committed write survived, and only entries that were never committed are gone.
        zh: 客户端 a 读到 x 等于 clean。已提交的写入完好无损，消失的只是从未提交的条目。
    takeaway:
      en: A longer log need not be more up to date. A cut-off leader can add any number of entries, but only in its old term, so it loses to every server that has an entry from a later term (§5.4.1).
      zh: 日志较长不等于较新。被隔离的 Leader 可以追加任意多的条目，但它们都属于旧任期，比不过任何拥有更高任期条目的节点（§5.4.1）。

  main/off:
    steps:
      - *dirty
      - *clean
      - *asks
      - at: { when: { type: leader, server: 1, term: 3 } }
        rule: voteLog
        claim: { type: all, conditions: [{ type: voted, server: 4, candidate: 1 }, { type: not, condition: { type: entry, server: 1, command: x=clean } }, { type: violation, invariant: I4 }] }
        highlight: "votes S4#3"
        en: Without the election restriction, S4 and S5 vote without comparing logs. S1 wins term 3, although it lacks the committed x = clean.
        zh: 去掉选举限制后，S4、S5 投票时不再比较日志。S1 缺少已提交的 x = clean，却赢得了任期 3。
      - at: { when: { type: all, conditions: [{ type: committed, server: 1, index: 7 }, { type: entry, server: 4, command: dirty=5 }, { type: entry, server: 5, command: dirty=5 }] } }
        rule: truncate
        claim: { type: all, conditions: [{ type: not, condition: { type: entry, server: 4, command: x=clean } }, { type: not, condition: { type: entry, server: 5, command: x=clean } }] }
        highlight: "S4#2-6 S5#2-6"
        en: S1 makes the other logs match its own. Its five old entries replace x = clean on S4 and S5, and are committed.
        zh: S1 让其他日志向自己看齐。它的五个旧条目覆盖了 S4、S5 上的 x = clean，并被提交。
      - at: { line: a-op-ok }
        rule: readIndex
        claim: { type: all, conditions: [{ type: read, client: a }, { type: operation, client: a, outcome: ok }] }
        highlight: "client:a"
        en: Client a reads x and finds it unset, although its write had succeeded. Even electing S4 has not brought the entry back.
        zh: 客户端 a 明明写入成功，再读 x 却发现它不存在。即使后来换成 S4 当选，这个条目也回不来了。
    takeaway:
      en: A leader forces its log on everyone, so the election is the only chance to protect committed entries. Without the log comparison, a leader from the minority side erases them (§5.4.1).
      zh: Leader 会把自己的日志强加给所有节点，所以选举是保护已提交条目的唯一机会。不比较日志，来自少数派的 Leader 就会抹掉它们（§5.4.1）。
