keywords: [pre-vote, prevote, pre-candidate, disruptive server, term inflation, rejoin, 预投票, 预选举, 任期暴涨, 重新加入]

runs:
  main:
    compare: { steps: [5, 5], facts: [{ of: leaders }, { of: operation, client: a }] }
    steps:
      - &cut
        at: { line: partition }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: role, server: 5, role: follower }, { type: term, server: 5, term: 1 }] }
        highlight: S5
        en: S1 leads term 1, and S5 is cut off. The other four are a majority and carry on. S5 hears no more heartbeats, so it will time out.
        zh: S1 是任期 1 的 Leader，S5 被隔离了。其余四个节点仍是多数派，照常工作。S5 收不到心跳，很快就会超时。
      - at: { when: { type: message, kind: PreVote, from: 5 }, afterMs: 4 }
        rule: preVote
        claim: { type: all, conditions: [{ type: role, server: 5, role: preCandidate }, { type: term, server: 5, term: 1 }] }
        highlight: S5 PreVote
        en: S5 times out, but does not raise its term yet. It first sends PreVote, which asks "would you vote for me?" and changes nothing on any server.
        zh: S5 超时了，但先不增加任期，而是发出 PreVote，询问“如果我参选，你会投给我吗”。这个询问不改变任何节点的状态。
      - at: { line: after-partition }
        predict:
          en: S5 keeps timing out for two seconds, every 150 to 300 ms. Which term is it in then?
          zh: S5 每隔 150 到 300 ms 超时一次，持续两秒。之后它的任期是多少？
          options:
            - { en: Term 2, zh: "2" }
            - { en: Still term 1, zh: 仍然是 1, correct: true }
            - { en: About term 10, zh: 10 左右 }
          reason:
            en: A real election, with a new term, starts only after a majority has answered yes to PreVote.
            zh: 只有多数派同意了 PreVote，节点才会增加任期、发起正式选举。
        rule: preVote
        claim: { type: all, conditions: [{ type: term, server: 5, term: 1 }, { type: role, server: 5, role: preCandidate }, { type: leader, server: 1, term: 1 }] }
        highlight: S5
        en: Two seconds later S5 is still in term 1. It has asked again and again, but without a majority's consent it never starts a real election.
        zh: 两秒过去，S5 仍在任期 1。它问了一次又一次，但得不到多数派的同意，就不会发起正式选举。
      - at: { line: heal, when: { type: role, server: 5, role: follower } }
        rule: followLeader
        server: 5
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: term, server: 5, term: 1 }] }
        highlight: S1 S5
        en: The network heals. S5 receives a heartbeat from term 1, which is its own term, and simply follows S1 again.
        zh: 网络恢复。S5 收到任期 1 的心跳，与自己的任期相同，于是重新跟随 S1。
      - at: { when: { type: operation, client: a, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: committed, server: 1, index: 2 }] }
        highlight: "client:a #2"
        en: Client a writes just after S5's return, and the write commits at once. There was no election and no outage.
        zh: S5 刚回来，客户端 a 就发起写入，并且立刻提交成功。没有选举，服务也没有中断。
    takeaway:
      en: Without pre-vote, an isolated server raises its term at every timeout, and that term later forces the leader to step down. With pre-vote it raises its term only if a majority would vote for it (dissertation §9.6).
      zh: 没有 Pre-Vote 时，被隔离的节点每次超时都增加任期，回来后就会迫使 Leader 退位。有了 Pre-Vote，只有多数派愿意投票时它才增加任期（博士论文 §9.6）。

  main/off:
    steps:
      - *cut
      - at: { when: { type: term, server: 5, term: 2 }, afterMs: 4 }
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 5, role: candidate }, { type: leader, server: 1, term: 1 }] }
        highlight: S5 RequestVote
        en: Without pre-vote, S5 starts a real election and moves to term 2. Its requests reach nobody, so it will time out and try again.
        zh: 没有 Pre-Vote，S5 直接发起正式选举，进入任期 2。它的请求谁也收不到，只能超时后再来一次。
      - at: { line: after-partition }
        rule: startElection
        claim: { type: all, conditions: [{ type: term, server: 5, term: 10 }, { type: leader, server: 1, term: 1 }] }
        highlight: S5 S1
        en: After two seconds of failed elections S5 is in term 10. The rest of the cluster is healthy and still in term 1.
        zh: 两秒里选举接连失败，S5 的任期涨到了 10。集群的其余节点一切正常，仍在任期 1。
      - at: { line: heal, when: { type: not, condition: { type: leader, server: 1 } } }
        rule: higherTerm
        claim: { type: all, conditions: [{ type: role, server: 1, role: follower }, { type: not, condition: { type: leader } }, { type: not, condition: { type: term, server: 1, term: 1 } }] }
        highlight: S1 S5
        en: The network heals, and S5 rejects S1's heartbeat with its higher term. A leader that sees a higher term must step down, so S1 does.
        zh: 网络恢复后，S5 拒绝了 S1 的心跳，响应里带着更高的任期。Leader 看到更高的任期必须退位，S1 也不例外。
      - at: { line: a-writes-x-1 }
        rule: refuseRequest
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: fail }, { type: not, condition: { type: leader } }] }
        highlight: "client:a"
        en: Client a tries to write and is refused. All five servers are up and connected, but there is no leader until someone times out and wins. Followers that have just heard from S1 ignore S5 (*vote stickiness*).
        zh: 客户端 a 的写入被拒绝了。五个节点都在运行，网络也通畅，但在有节点超时并当选之前，集群没有 Leader。刚收到过 S1 心跳的 Follower 不理会 S5（*投票粘性*）。
      - at: { when: { type: leader } }
        rule: winElection
        claim: { type: leader, server: 4, term: 12 }
        highlight: S4
        en: S4 finally wins term 12. No data was lost, but the return of one follower caused an outage and an election that nobody needed.
        zh: 最终 S4 赢得任期 12。数据没有丢，但仅仅因为一个 Follower 重新连上，集群就中断了服务，白白选举了一次。
    takeaway:
      en: A higher term always deposes the leader, even if it comes from a server that only failed to get elected. This costs availability, not safety (dissertation §9.6).
      zh: 更高的任期总能让 Leader 退位，哪怕它来自一个屡选屡败的节点。受损的是可用性，而不是安全性（博士论文 §9.6）。
