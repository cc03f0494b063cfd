keywords: [stored vs committed, replicated but not committed, uncommitted entry, on a majority, 已复制未提交, 未提交条目, 已存储]

runs:
  main:
    versus: vanishes
    label: { en: It survives, zh: 条目保留 }
    compare: { steps: [6, 5], facts: [{ of: copies, command: x=old }] }
    steps:
      - &old
        at: { line: crash-s1 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: entry, server: 2, index: 1, command: x=old }, { type: log, server: 3, terms: [] }] }
        highlight: "S1#1 S2#1"
        en: S1 appends x = old in term 1, copies it only to S2, and crashes. As in Figure 8, leaders add no no-op here.
        zh: S1 在任期 1 追加了 x = old，只复制给 S2 就宕机了。与图 8 一样，这里的 Leader 不写 no-op。
      - &rival
        at: { line: crash-s5 }
        rule: winElection
        claim: { type: all, conditions: [{ type: status, server: 5, status: crashed }, { type: durable, server: 5, index: 1 }, { type: term, server: 3, term: 2 }, { type: log, server: 3, terms: [] }] }
        highlight: "S5#1"
        en: S5 wins term 2 with the votes of S3 and S4. It appends x = rival at the same index, and crashes before anyone gets a copy.
        zh: S5 靠 S3、S4 的票赢得任期 2，在同一个索引上追加了 x = rival，还没复制出去就宕机了。
      - &stored
        at: { line: crash-s1-again }
        rule: appendNew
        claim: { type: all, conditions: [{ type: durable, server: 1, index: 1 }, { type: entry, server: 2, index: 1, command: x=old }, { type: entry, server: 3, index: 1, command: x=old }, { type: not, condition: { type: committed, server: 2, index: 1 } }, { type: status, server: 1, status: crashed }] }
        highlight: "S1#1 S2#1 S3#1 copies:S1#1"
        en: S1 returns, wins term 3, copies x = old to S3 and crashes again. The entry is on three of five disks. It was never committed, because it is not from S1's current term.
        zh: S1 重启后赢得任期 3，把 x = old 复制给 S3，然后再次宕机。这个条目已在五块磁盘中的三块上，但它不属于 S1 的当前任期，所以从未提交。
      - at: { line: timeout-s2, when: { type: leader, server: 2, term: 4 } }
        predict:
          en: x = old is on a majority of disks. What will happen to it?
          zh: x = old 已经在多数派的磁盘上。它的结局会是什么？
          options:
            - { en: It depends on who is elected, zh: 取决于谁当选, correct: true }
            - { en: It is certain to commit, zh: 一定会提交 }
            - { en: It is certain to be discarded, zh: 一定会被丢弃 }
          reason:
            en: S2 or S3 would keep it. But S5's log ends in a higher term, so S5 could also be elected, and would overwrite it.
            zh: S2 或 S3 当选会保留它。但 S5 的日志以更高的任期结尾，同样可能当选，那样它就会被覆盖。
        rule: winElection
        claim: { type: all, conditions: [{ type: entry, server: 2, index: 1, command: x=old }, { type: status, server: 5, status: crashed }] }
        highlight: "S2 S2#1"
        en: In this ending S5 stays down, and S2 wins term 4. S2 has x = old, and a leader never deletes its own entries.
        zh: 在这个结局里，S5 没有及时重启，S2 赢得任期 4。S2 保存着 x = old，而 Leader 从不删除自己的条目。
      - at: { line: s2-commits-2 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 2, index: 2 }, { type: entry, server: 4, index: 1, command: x=old }] }
        highlight: "S2#1-2"
        en: S2 commits x = new in its own term, and x = old commits along with it. Only from this moment is x = old safe.
        zh: S2 提交了当前任期的 x = new，x = old 随之提交。从这一刻起，x = old 才真正安全。
      - at: { line: restart-s5, when: { type: entry, server: 5, index: 1, command: x=old } }
        rule: truncate
        claim: { type: all, conditions: [{ type: not, condition: { type: entry, server: 5, command: x=rival } }, { type: not, condition: { type: violation } }] }
        highlight: "S5#1"
        en: S5 restarts too late to be elected, and its x = rival is overwritten. In the other ending, S5 comes back first.
        zh: S5 重启得太晚，已经不可能当选，它的 x = rival 被覆盖了。在另一个结局里，S5 会抢先回来。
    takeaway:
      en: Being stored on a majority is not enough. An entry commits only when a leader gets an entry of its own term, this one or a later one, onto a majority. Until then it may survive or vanish (§5.4.2, Figure 8).
      zh: 仅仅保存在多数派上还不够。只有 Leader 把一个当前任期的条目（它本身或它之后的条目）复制到多数派，它才算提交。在此之前，保留和消失都有可能（§5.4.2，图 8）。

  vanishes:
    steps:
      - *old
      - *rival
      - *stored
      - at: { line: timeout-s5, when: { type: leader, server: 5, term: 4 } }
        rule: winElection
        claim: { type: all, conditions: [{ type: voted, server: 2, candidate: 5 }, { type: voted, server: 3, candidate: 5 }, { type: entry, server: 5, index: 1, command: x=rival }] }
        highlight: "votes S5#1 vote:S5>S3"
        main: logs
        en: In this ending S5 restarts and times out first. Its log ends in term 2, and those of S2 and S3 in term 1. Even they vote for it, and it wins term 4.
        zh: 在这个结局里，S5 重启后最先超时。它的日志以任期 2 结尾，S2、S3 的以任期 1 结尾，所以连它们也投给了 S5。S5 赢得任期 4。
      - at: { when: { type: committed, server: 5, index: 2 } }
        rule: truncate
        claim: { type: all, conditions: [{ type: entry, server: 2, index: 1, command: x=rival }, { type: entry, server: 3, index: 1, command: x=rival }, { type: not, condition: { type: violation } }] }
        highlight: "#1"
        en: "S5 overwrites x = old on S2 and S3, and commits its own entries. No guarantee is broken: no server applied x = old, and nobody was told that it succeeded."
        zh: S5 覆盖了 S2、S3 上的 x = old，并提交了自己的条目。这不违反任何保证：没有节点应用过 x = old，也没有谁被告知它写入成功。
    takeaway:
      en: An uncommitted entry can be overwritten even when a majority stores it. That is why a leader answers a client only after the commit, and why a client that gets no answer cannot assume either outcome (§5.4.2, Figure 8).
      zh: 未提交的条目即使在多数派上也可能被覆盖。所以 Leader 必须等提交之后才响应客户端，而没收到响应的客户端不能对结果做任何假设（§5.4.2，图 8）。
