keywords: [asymmetric partition, one-way link, partial partition, flapping link, gray failure, 非对称分区, 单向链路, 单向故障, 链路抖动]

runs:
  main:
    label: { en: Leader hears nobody, zh: Leader 收不到消息 }
    compare: { steps: [4, 4], facts: [{ of: leaders }, { of: operation, client: a }] }
    steps:
      - &cut
        at: { line: cut-s5-s1, when: { type: message, kind: AppendEntries, from: 1 }, afterMs: 4 }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: roles, role: follower, atLeast: 4 }] }
        highlight: "S1 AppendEntries AppendEntriesReply"
        en: Every link into S1 fails, but the links out of it still work. Its heartbeats reach the followers, and their replies are lost.
        zh: 所有通向 S1 的链路都断了，从它发出的方向却仍然正常。心跳能到达 Follower，响应则全部丢失。
      - at: { when: { type: not, condition: { type: leader, server: 1 } } }
        predict:
          en: S1 can no longer commit anything. Which server can notice that?
          zh: S1 已经无法提交任何条目。谁能发现这一点？
          options:
            - { en: "Only S1, by the missing replies", zh: 只有收不到响应的 S1, correct: true }
            - { en: "The followers, by timing out", zh: Follower，它们会超时 }
          reason:
            en: The followers still get heartbeats, so to them the leader looks healthy. Only S1 can tell that replies are missing.
            zh: Follower 仍能收到心跳，在它们看来 Leader 一切正常。只有 S1 知道响应没有回来。
        rule: checkQuorum
        claim: { type: all, conditions: [{ type: role, server: 1, role: follower }, { type: not, condition: { type: leader } }, { type: term, server: 2, term: 1 }] }
        highlight: S1
        en: No majority has answered for an election timeout, so check-quorum makes S1 step down. What matters is that its heartbeats stop.
        zh: 整整一个选举超时都没有多数派的响应，Check-Quorum 让 S1 退位。关键在于，它的心跳从此停了。
      - at: { when: { type: leader } }
        rule: winElection
        claim: { type: leader, server: 4, term: 2 }
        highlight: S4
        en: Now the followers can time out. The four of them can talk to each other, and they elect S4 in term 2.
        zh: 这下 Follower 才有机会超时。它们四个彼此连通，选出了任期 2 的 Leader S4。
      - at: { line: a-writes-x-1, when: { type: operation, client: a, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 4, index: 3 }, { type: term, server: 1, term: 1 }] }
        highlight: "client:a #3"
        en: Client a's write commits without S1. S1 can still send, but its PreVote requests get no answers, so it never raises its term and disturbs nobody.
        zh: 客户端 a 的写入不靠 S1 也提交了。S1 仍能发消息，但它的 PreVote 得不到响应，任期不会增加，也就干扰不了别人。
    takeaway:
      en: A leader that can send but not receive commits nothing, yet its heartbeats prevent elections. Check-quorum makes it step down (dissertation §6.2), and pre-vote keeps it from disrupting its successor (dissertation §9.6).
      zh: 只能发不能收的 Leader 无法提交，它的心跳却压住了选举。Check-Quorum 让它退位（博士论文 §6.2），Pre-Vote 则防止它干扰继任者（博士论文 §9.6）。

  main/off:
    steps:
      - *cut
      - at: { line: after-cut-s5-s1 }
        rule: followLeader
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: roles, role: follower, atLeast: 4 }] }
        highlight: "timeouts S1 AppendEntries"
        en: Three seconds later, nothing has changed. Without check-quorum S1 stays leader, and each heartbeat resets the followers' election timers.
        zh: 三秒过去，毫无变化。没有 Check-Quorum，S1 一直是 Leader，它的每次心跳都会重置 Follower 的选举定时器。
      - at: { line: after-a-writes-x-1 }
        rule: appendNew
        claim: { type: all, conditions: [{ type: entry, server: 2, index: 2, command: x=1 }, { type: entry, server: 3, index: 2, command: x=1 }, { type: entry, server: 4, index: 2, command: x=1 }, { type: entry, server: 5, index: 2, command: x=1 }, { type: not, condition: { type: committed, server: 1, index: 2 } }, { type: operation, client: a, outcome: pending }] }
        highlight: "#2 client:a"
        main: logs
        en: Client a writes x = 1, and all five servers store it. But S1 receives no acknowledgments, so it cannot commit the entry.
        zh: 客户端 a 写入 x = 1，五个节点都保存了它。可是 S1 收不到确认，无法提交。
      - at: { when: { type: operation, client: a, outcome: unknown } }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: not, condition: { type: committed, server: 1, index: 2 } }] }
        highlight: "client:a S1"
        en: The client times out. Four healthy servers could form a majority, but none will start an election. The outage lasts until someone repairs the network or stops S1.
        zh: 客户端超时了。四个正常的节点本可以组成多数派，却没有一个会发起选举。除非有人修好网络或停掉 S1，服务会一直中断。
    takeaway:
      en: Heartbeats show that the leader can send, not that it can commit. Without check-quorum, a one-way failure can stall the cluster indefinitely although a majority is connected (dissertation §6.2).
      zh: 心跳只能证明 Leader 发得出消息，不能证明它能提交。没有 Check-Quorum，即使多数派彼此连通，单向故障也能让集群无限期停摆（博士论文 §6.2）。

  flapping-link:
    compare: { steps: [4, 3], facts: [{ of: leaders }] }
    steps:
      - &flap
        at: { line: cut-s1-s5 }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: role, server: 5, role: follower }] }
        highlight: S1-S5
        en: This time only the direction from S1 to S5 fails, on and off, for 600 ms at a time. S5 misses heartbeats that everyone else receives.
        zh: 这次只有 S1 到 S5 这一个方向时断时续，每次断 600 ms。别的节点都能收到心跳，只有 S5 收不到。
      - at: { when: { type: message, kind: PreVoteReply, to: 5 }, afterMs: 4 }
        rule: stickiness
        claim: { type: all, conditions: [{ type: role, server: 5, role: preCandidate }, { type: term, server: 5, term: 1 }, { type: leader, server: 1, term: 1 }] }
        highlight: S5 PreVoteReply
        en: S5 times out and sends PreVote. The others have just heard from the leader, so they say no (*vote stickiness*). S5 stays in term 1.
        zh: S5 超时后发出 PreVote。其他节点刚收到过 Leader 的心跳，都不同意（*投票粘性*）。S5 的任期仍是 1。
      - at: { line: reconnect-s1-s5, when: { type: role, server: 5, role: follower } }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: term, server: 5, term: 1 }] }
        highlight: "S1-S5 AppendEntries:S1>S5"
        en: The link comes back. S5 receives a heartbeat and follows S1 again, as if nothing had happened.
        zh: 链路恢复。S5 收到心跳，重新跟随 S1，就像什么都没发生过。
      - at: { line: reconnect-s1-s5-again, when: { type: role, server: 5, role: follower } }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: term, server: 5, term: 1 }] }
        highlight: S1
        en: The link fails and recovers again, and S1 still leads term 1. The bad link affects only S5.
        zh: 链路又断了一次再恢复，S1 依然是任期 1 的 Leader。这条坏链路只影响了 S5 自己。
    takeaway:
      en: With pre-vote, one server's view is not enough to start an election. A majority must agree that the leader is gone (dissertation §9.6).
      zh: 有了 Pre-Vote，单个节点的判断不足以发起选举，必须有多数派都认为 Leader 已经失联（博士论文 §9.6）。

  flapping-link/off:
    steps:
      - *flap
      - at: { line: reconnect-s1-s5 }
        rule: stickiness
        claim: { type: all, conditions: [{ type: term, server: 5, term: 3 }, { type: leader, server: 1, term: 1 }] }
        highlight: S5
        en: Without pre-vote, S5 has started two real elections and is in term 3. The others ignored its requests because they can hear S1 (*vote stickiness*). Now the link comes back.
        zh: 没有 Pre-Vote，S5 已发起两次正式选举，任期涨到 3。其他节点能收到 S1 的心跳，没有理会它的请求（*投票粘性*）。现在链路恢复了。
      - at: { when: { type: not, condition: { type: leader, server: 1 } } }
        rule: higherTerm
        claim: { type: all, conditions: [{ type: role, server: 1, role: follower }, { type: not, condition: { type: leader } }] }
        highlight: S1 S5
        en: S5 rejects S1's next heartbeat, and the reply carries its higher term. S1 must step down. Until the next election ends, no client can write.
        zh: S5 拒绝了 S1 的下一次心跳，响应里带着更高的任期，S1 只能退位。在下一次选举结束之前，客户端都无法写入。
      - at: { when: { type: leader } }
        rule: winElection
        claim: { type: leader, server: 5, term: 5 }
        highlight: S5
        en: S5 itself wins term 5. One unreliable link has caused an outage and replaced a leader that could reach a majority the whole time.
        zh: S5 自己赢得了任期 5。仅仅一条不稳定的链路，就造成了服务中断，还换掉了一个始终能连通多数派的 Leader。
    takeaway:
      en: Without pre-vote, a single follower that misses heartbeats can raise its term and depose a working leader (dissertation §9.6).
      zh: 没有 Pre-Vote，一个收不到心跳的 Follower 就能抬高任期，赶走正常工作的 Leader（博士论文 §9.6）。
