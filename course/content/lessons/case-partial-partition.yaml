keywords: [Cloudflare, etcd outage, partial partition, partial network failure, omission fault, liveness, pre-vote, check-quorum, postmortem, 部分网络分区, 交换机故障, 活性, 反复选举, 故障复盘]

incident:
  sources:
    - title: "Cloudflare: A Byzantine failure in the real world"
      url: https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/
    - title: "Howard and Abraham: Raft does not Guarantee Liveness in the face of Network Faults"
      url: https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/
  omitted:
    en: "This is the paper's Raft with a cleanly cut link, not etcd behind a faulty switch. S2's slow timer is our assumption. Here writes can commit between elections, while Cloudflare reports that etcd was read-only until the switch recovered, after six minutes. The database failover that this triggered is not modelled: the API and dashboard were impaired for over six hours."
    zh: 这里运行的是论文中的 Raft，链路是彻底断开的，而不是故障交换机后面的 etcd。S2 超时较慢是我们的假设。这里两次选举之间还能提交写入，而据 Cloudflare 的报告，etcd 一直只读，直到交换机在六分钟后恢复。由此触发的数据库主备切换也没有模拟：API 和控制台受影响超过六小时。
  remedy:
    en: "Use all three: pre-vote and vote stickiness protect a leader that has a majority, and check-quorum removes one that does not."
    zh: 三者一起用：Pre-Vote 和投票粘性保护仍有多数派支持的 Leader，Check-Quorum 让失去多数派的 Leader 退位。

runs:
  main:
    label: { en: One broken link, zh: 一条链路中断 }
    steps:
      - at: { line: written }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 3, term: 1 }, { type: operation, client: a, outcome: ok }, { type: log, server: 1, terms: [1] }, { type: log, server: 2, terms: [1, 1] }] }
        highlight: S1-S3 client:a timeouts copies:#2
        en: This is the paper's Raft. The link between S1 and the leader, S3, breaks. S3 and S2 are a majority, so x = 1 still commits. We make S2 slow to time out.
        zh: 这里运行的是论文中的 Raft。S1 与 Leader S3 之间的链路中断。S3 和 S2 构成多数派，x = 1 照常提交。我们让 S2 的选举超时比别人慢。
      - at: { line: s1-campaigns, afterMs: 4 }
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 1, role: candidate }, { type: term, server: 1, term: 2 }, { type: leader, server: 3, term: 1 }] }
        highlight: S1 RequestVote:S1>S2
        en: S1 hears no heartbeats, so it starts an election in term 2. Its request can reach only S2.
        zh: S1 收不到心跳，于是发起任期 2 的选举。它的请求只能到达 S2。
      - at: { line: refused }
        predict:
          en: S1 lacks x = 1, so it cannot win. What happens to the leader?
          zh: S1 缺少 x = 1，不可能当选。Leader 会怎样？
          options:
            - { en: "Nothing: S1 cannot reach it", zh: 不受影响，S1 连不上它 }
            - { en: It has to step down, zh: 被迫退位, correct: true }
            - { en: It tells S1 to stop, zh: 通知 S1 停止 }
          reason:
            en: A higher term spreads through every server that sees it, whether or not the candidate gets a vote.
            zh: 不管 Candidate 有没有拿到票，更高的任期都会经由见过它的节点传播开。
        rule: higherTerm
        server: 3
        claim: { type: all, conditions: [{ type: not, condition: { type: leader } }, { type: term, server: 2, term: 2 }, { type: term, server: 3, term: 2 }, { type: voted, server: 2 }, { type: operation, client: b, outcome: fail }] }
        highlight: S3 client:b vote:S1>S2
        en: S2 refuses the vote, but adopts term 2. Its next reply carries that term to S3, which steps down. There is no leader, and client b's write is refused.
        zh: S2 拒绝投票，但任期升到了 2。它的下一个响应把这个任期带给 S3，S3 随即退位。集群没有 Leader，客户端 b 的写入被拒绝。
      - at: { line: re-elected }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 3, term: 3 }, { type: voted, server: 2, candidate: 3 }] }
        highlight: S3 S1-S3 timeouts
        en: S3 times out before S2 does, and wins term 3. But S1 still cannot hear it. Had S2 won, it could have reached both.
        zh: S3 比 S2 先超时，赢得任期 3，可 S1 依然收不到它的消息。如果当选的是 S2，它本可以连通两边。
      - at: { line: deposed-again }
        rule: higherTerm
        server: 3
        claim: { type: all, conditions: [{ type: not, condition: { type: leader } }, { type: term, server: 3, term: 6 }, { type: log, server: 3, terms: [1, 1, 3, 5] }] }
        highlight: S1 S3 S3#3-4
        en: S1 deposes S3 again in term 4, and again in term 6. The log has gained only no-ops. Nothing is lost, but no leader lasts.
        zh: S1 在任期 4 和任期 6 又两次迫使 S3 退位，日志里只多了 no-op。数据没有丢，但没有哪一任 Leader 能维持下去。
      - at: { line: end }
        rule: stickiness
        claim: { type: all, conditions: [{ type: leader, server: 3, term: 7 }, { type: role, server: 1, role: preCandidate }, { type: operation, client: b, outcome: ok }] }
        highlight: S1 S3 client:b vote:S1>S2
        en: Now we switch on pre-vote and vote stickiness. S1 must ask before it raises its term, and S2 refuses. S3 wins term 7 and stays leader, and x = 2 commits.
        zh: 现在打开 Pre-Vote 和投票粘性。S1 必须先询问才能增加任期，而 S2 不同意。S3 赢得任期 7 后一直在位，x = 2 提交成功。
    takeaway:
      en: A connected majority does not guarantee a stable leader. Pre-vote with vote stickiness stops the disruption (dissertation §9.6). In their reply to Cloudflare, Howard and Abraham show with five servers that this is not yet enough.
      zh: 多数派互通并不能保证 Leader 稳定。Pre-Vote 加投票粘性可以消除这种干扰（博士论文 §9.6）。不过 Howard 和 Abraham 在回应 Cloudflare 的文章里用五个节点说明：这还不够。

  five-servers:
    compare: { steps: [4, 3], facts: [{ of: leaders }, { of: operation, client: a }] }
    steps:
      - at: { line: links-fail }
        claim: { type: all, conditions: [{ type: leader, server: 4, term: 1 }, { type: status, server: 5, status: crashed }] }
        highlight: S4-S1 S4-S3 S5
        en: This is Howard and Abraham's example, with pre-vote, vote stickiness and check-quorum on. S5 crashes, and the leader, S4, can reach only S2. S1, S2 and S3 are still connected.
        zh: 这是 Howard 和 Abraham 的例子，Pre-Vote、投票粘性和 Check-Quorum 都已打开。S5 宕机，Leader S4 只连得上 S2，而 S1、S2、S3 仍然互通。
      - at: { when: { type: not, condition: { type: leader, server: 4 } } }
        rule: checkQuorum
        claim: { type: all, conditions: [{ type: not, condition: { type: leader } }, { type: role, server: 4, role: follower }] }
        highlight: S4
        en: S4 has heard from only one follower for a whole election timeout. Two of five is no majority, so check-quorum makes it step down.
        zh: 整整一个选举超时内，S4 只收到一个 Follower 的响应。五个里的两个不够多数派，Check-Quorum 让它退位。
      - at: { when: { type: leader, server: 2, term: 2 } }
        rule: winElection
        claim: { type: leader, server: 2, term: 2 }
        highlight: S2 votes
        en: The heartbeats to S2 stop, so S2 is free to take part in an election. It wins term 2.
        zh: S2 不再收到心跳，可以参与选举了。它赢得了任期 2。
      - at: { line: written }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: committed, server: 2, index: 3 }] }
        highlight: client:a copies:#3
        en: Client a writes x = 1, and it commits, although the links are still broken.
        zh: 链路依然是断的，但客户端 a 写入的 x = 1 提交成功。
    takeaway:
      en: Check-quorum removes a leader that cannot reach a majority, so the servers that can are free to elect another (dissertation §6.2).
      zh: Check-Quorum 让连不上多数派的 Leader 退位，互通的多数派才能另选 Leader（博士论文 §6.2）。

  five-servers/off:
    steps:
      - at: { line: links-fail }
        claim: { type: all, conditions: [{ type: leader, server: 4, term: 1 }, { type: status, server: 5, status: crashed }] }
        highlight: S4-S1 S4-S3 S5
        en: The same failure, with pre-vote and vote stickiness but without check-quorum. S5 is down, and the leader, S4, can reach only S2.
        zh: 同样的故障，有 Pre-Vote 和投票粘性，但没有 Check-Quorum。S5 宕机，Leader S4 只连得上 S2。
      - at: { line: later }
        predict:
          en: S1, S2 and S3 are a connected majority. Do they elect a new leader?
          zh: S1、S2、S3 是互通的多数派，它们能选出新 Leader 吗？
          options:
            - { en: "Yes, after one timeout", zh: 能，超时一次就行 }
            - { en: "No, S2 stays with S4", zh: 不能，S2 仍然跟随 S4, correct: true }
          reason:
            en: Vote stickiness protects any leader that a server still hears, even one that can commit nothing.
            zh: 只要还能听到 Leader，投票粘性就会保护它，哪怕它什么也提交不了。
        rule: stickiness
        claim: { type: all, conditions: [{ type: leader, server: 4, term: 1 }, { type: role, server: 1, role: preCandidate }, { type: role, server: 3, role: preCandidate }, { type: role, server: 2, role: follower }] }
        highlight: "S1 S3 S2-S4 vote:S1>S2 AppendEntries:S4>S2"
        en: S1 and S3 keep asking for pre-votes. Each needs S2's, but S2 still gets heartbeats from S4 and supports neither.
        zh: S1 和 S3 不停地发起 Pre-Vote。它们都需要 S2 的支持，可 S2 还能收到 S4 的心跳，谁也不支持。
      - at: { line: written }
        rule: commitMajority
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: pending }, { type: entry, server: 2, index: 2, command: x=1 }, { type: not, condition: { type: committed, server: 4, index: 2 } }] }
        highlight: client:a copies:#2
        en: Client a writes x = 1 at S4. The entry gets two copies and needs three. S4 cannot commit, and nobody can replace it.
        zh: 客户端 a 向 S4 写入 x = 1。这个条目只有两份副本，而提交需要三份。S4 提交不了，别人也取代不了它。
    takeaway:
      en: Pre-vote with vote stickiness can keep a useless leader in place for as long as the fault lasts. The remedy is to add check-quorum (dissertation §6.2).
      zh: 只要故障不消失，Pre-Vote 加投票粘性就可能让一个无法工作的 Leader 一直在位。解决办法是再加上 Check-Quorum（博士论文 §6.2）。
