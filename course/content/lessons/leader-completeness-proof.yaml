keywords: [Leader Completeness, safety argument, safety proof, proof by contradiction, Figure 9, Leader 完备性, 安全性证明, 反证法, 图 9]

runs:
  main:
    steps:
      - at: { line: a-writes-x-1, when: { type: operation, client: a, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 1, index: 2 }, { type: entry, server: 2, index: 2, command: x=1 }, { type: entry, server: 3, index: 2, command: x=1 }, { type: log, server: 5, terms: [1] }] }
        highlight: "S1#2 S2#2 S3#2"
        en: "The premise: the leader of term T commits an entry of that term. Here T is 1, and S1 has committed x = 1. So a majority stores it: S1, S2 and S3."
        zh: 前提：任期 T 的 Leader 提交了一个本任期的条目。这里 T = 1，S1 提交了 x = 1，因此多数派 S1、S2、S3 都保存着它。
      - at: { line: timeout-s5, afterMs: 8 }
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 5, role: candidate }, { type: term, server: 5, term: 2 }, { type: not, condition: { type: entry, server: 5, command: x=1 } }, { type: status, server: 1, status: crashed }] }
        highlight: S5 RequestVote
        en: Suppose that some later leader lacks the entry, and let U be the first such term. Leaders never delete entries, so it lacked it as a candidate. S5 tries to be that leader, with S1 down and S2 cut off.
        zh: 假设之后有 Leader 缺少这个条目，取其中最小的任期 U。Leader 从不删除条目，所以它参选时就没有。现在 S1 宕机、S2 被隔离，S5 想成为这样的 Leader。
      - at: { when: { type: term, server: 3, term: 2 } }
        rule: voteLog
        claim: { type: entry, server: 3, index: 2, command: x=1 }
        highlight: "S3 S3#2"
        en: "S5 needs a majority, and any majority includes one of S1, S2 and S3. Call it *the voter*: here, S3. It stored x = 1 before this request, since from now on it rejects term 1. No leader before U would have removed it."
        zh: S5 需要多数票，而任何多数派都包含 S1、S2、S3 之一，称之为*投票者*，这里是 S3。它必定先存下 x = 1 再收到拉票，否则会拒绝任期 1；U 之前的 Leader 也不会删掉该条目。
      - at: { afterMs: 30 }
        predict:
          en: The voter votes only for a log at least as up to date as its own. Both logs end in term 1. What would S5 need?
          zh: 投票者只投给不比自己旧的日志。两份日志都以任期 1 结尾，S5 需要什么才能得到这一票？
          options:
            - { en: A higher current term, zh: 更高的当前任期 }
            - { en: A log at least as long, zh: 至少同样长的日志, correct: true }
          reason:
            en: With equal last terms, length decides. But entries of one term come from one leader, so a log that long would contain x = 1.
            zh: 最后任期相同就比长度。可同一任期的条目都出自同一个 Leader，日志若有那么长，就必然包含 x = 1。
        claim: { type: all, conditions: [{ type: not, condition: { type: leader } }, { type: voted, server: 3 }, { type: voted, server: 4, candidate: 5 }, { type: term, server: 3, term: 2 }] }
        highlight: "votes S3#2 S5#1"
        main: logs
        en: "Case 1: the last terms are equal. To get the vote, the candidate's log must be at least as long as the voter's, and then it contains x = 1: a contradiction. S5's log is shorter, so S3 refuses."
        zh: 情形一：最后任期相同。要拿到这一票，Candidate 的日志至少得和投票者一样长，那它就包含 x = 1，与假设矛盾。S5 的日志更短，所以 S3 拒绝了它。
      - at: { line: timeout-s3, when: { type: leader, server: 3, term: 3 } }
        rule: winElection
        claim: { type: all, conditions: [{ type: entry, server: 3, index: 2, command: x=1 }, { type: voted, server: 4, candidate: 3 }, { type: voted, server: 5, candidate: 3 }] }
        highlight: quorums
        en: S3, which has the entry, can win. The majority that stored x = 1 and the majority that elected S3 share exactly one server, the voter. One is enough.
        zh: 拥有该条目的 S3 则可以当选。保存 x = 1 的多数派与选出 S3 的多数派，交集恰好只有投票者一个节点，而一个就够了。
      - at: { when: { type: log, server: 5, terms: [1, 1, 3] } }
        rule: appendNew
        server: 5
        claim: { type: all, conditions: [{ type: entry, server: 5, index: 2, command: x=1 }, { type: log, server: 2, terms: [1, 1] }] }
        highlight: "S5#2-3"
        en: "Case 2: the candidate's last term is higher than the voter's. That last entry came from a leader between T and U, which had x = 1. By Log Matching, x = 1 came with it, as it just did for S5."
        zh: 情形二：Candidate 的最后任期比投票者高。这个条目来自 T 与 U 之间的某个 Leader，而它拥有 x = 1。根据日志匹配性质，x = 1 必然一并到来，就像 S5 刚才那样。
      - at: { line: s5-leads }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 5, term: 4 }, { type: voted, server: 2, candidate: 5 }, { type: entry, server: 5, index: 2, command: x=1 }, { type: log, server: 2, terms: [1, 1] }] }
        highlight: "S2 S5#2-3"
        en: S3 crashes, and S5 wins term 4. This time S2 is the voter, and agrees because S5's last term is higher. But S5 now has x = 1. Both cases contradict the assumption, so no term U exists.
        zh: S3 宕机，S5 赢得任期 4。这次的投票者是 S2，它因 S5 的最后任期更高而投了票，可 S5 此时已经有 x = 1 了。两种情形都与假设矛盾，所以 U 不存在。
    takeaway:
      en: The majority that stored a committed entry and the majority that elects a later leader share a voter. That voter accepts only a log at least as up to date as its own, and every such log contains the entry (§5.4.3, Figure 9).
      zh: 保存已提交条目的多数派，与选出后续 Leader 的多数派，至少有一个共同的投票者。它只接受不比自己旧的日志，而这样的日志必然包含该条目（§5.4.3，图 9）。
