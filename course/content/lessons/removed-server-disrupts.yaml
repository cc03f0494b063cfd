keywords: [disruptive server, removed server, leader stickiness, vote stickiness, 被移除的节点, 干扰选举, Leader 粘性]

runs:
  main:
    compare: { steps: [4, 5], facts: [{ of: leaders }] }
    steps:
      - &removed
        at: { line: s1-commits-2 }
        rule: configuration
        server: 1
        claim: { type: all, conditions: [{ type: config, server: 1, voters: [ 1, 2, 3 ] }, { type: config, server: 4, voters: [ 1, 2, 3, 4 ] }, { type: committed, server: 1, index: 2 }] }
        highlight: "S4 #2"
        en: Entry 2 removes S4. The leader stops sending to S4 as soon as it appends that entry, so S4 never learns that it was removed.
        zh: 条目 2 移除了 S4。Leader 一追加这个条目就不再给 S4 发消息，所以 S4 根本不知道自己已被移除。
      - &campaigns
        at: { line: timeout-s4, afterMs: 8 }
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 4, role: candidate }, { type: term, server: 4, term: 2 }, { type: message, kind: RequestVote, from: 4, to: 1 }] }
        highlight: S4 RequestVote
        en: Without heartbeats, S4 times out and asks for votes in term 2. Its log lacks entry 2, so it cannot win. But its term is higher than the leader's.
        zh: 收不到心跳的 S4 超时，以任期 2 发起选举。它缺少条目 2，不可能当选，但它的任期比 Leader 的高。
      - at: { line: after-timeout-s4 }
        predict:
          en: What should the servers do with this RequestVote?
          zh: 各节点应当如何处理这个 RequestVote？
          options:
            - { en: Ignore it and stay in term 1, zh: 忽略它，留在任期 1, correct: true }
            - { en: Adopt term 2 and refuse the vote, zh: 更新到任期 2，但拒绝投票 }
          reason:
            en: "Refusing the vote is not enough: adopting term 2 would already end the leadership of S1."
            zh: 只拒绝投票还不够：一旦更新到任期 2，S1 就不再是 Leader 了。
        rule: stickiness
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: term, server: 2, term: 1 }, { type: term, server: 3, term: 1 }, { type: term, server: 4, term: 2 }] }
        highlight: S1 S2 S3
        en: S2 and S3 heard from the leader within the minimum election timeout, so they ignore the request, term and all. So does S1, which is hearing from a majority. This is *vote stickiness*.
        zh: S2 和 S3 在最短选举超时内刚收到过 Leader 的消息，于是忽略这个请求，连任期也不更新。S1 与多数派保持着联系，同样不予理会。这就是*投票粘性*（vote stickiness）。
      - at: { line: end }
        rule: stickiness
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: term, server: 4, term: 4 }, { type: operation, client: a, outcome: ok }] }
        highlight: S4 client:a
        en: S4 keeps trying and reaches term 4, with no effect. S1 still leads term 1 and commits x = 1.
        zh: S4 不断重试，任期涨到了 4，却毫无影响。S1 仍是任期 1 的 Leader，照常提交了 x = 1。
    takeaway:
      en: A server ignores RequestVote while it has recently heard from a leader. Real elections are not delayed, because they start only after that timeout (§6, dissertation §4.2.3).
      zh: 节点只要最近收到过 Leader 的消息，就忽略 RequestVote。正常的选举本来就要等到超时之后才开始，因此不受影响（§6，博士论文 §4.2.3）。

  main/off:
    steps:
      - *removed
      - *campaigns
      - at: { line: after-timeout-s4 }
        rule: higherTerm
        server: 1
        claim: { type: all, conditions: [{ type: not, condition: { type: leader } }, { type: term, server: 1, term: 2 }, { type: term, server: 2, term: 2 }] }
        highlight: S1 S4
        en: The servers refuse the vote, but adopt term 2, so S1 steps down. A server that is not even a member has left the cluster without a leader.
        zh: 各节点拒绝投票，却更新到了任期 2，S1 因此退位。一个连成员都不是的节点，让集群失去了 Leader。
      - at: { line: after-timeout-s1 }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 3 }, { type: term, server: 4, term: 2 }] }
        highlight: S1 S4
        en: "S1 is elected again, in term 3. That solves nothing: S4 still gets no heartbeats, and its timer is running."
        zh: S1 在任期 3 再次当选，但问题没有解决：S4 依然收不到心跳，定时器还在走。
      - at: { line: after-timeout-s4-again }
        rule: higherTerm
        server: 1
        claim: { type: all, conditions: [{ type: not, condition: { type: leader } }, { type: term, server: 1, term: 4 }] }
        highlight: S1 S4
        en: S4 reaches term 4 and deposes S1 again. Each time, clients can write nothing until the next election ends. This goes on until somebody shuts S4 down.
        zh: S4 的任期涨到 4，再次把 S1 赶下台。每一次，客户端都要等选举结束才能写入。只要 S4 不关机，这就会一直重复。
    takeaway:
      en: A removed server cannot win, but its rising term can depose one leader after another. The data is safe; availability suffers (§6).
      zh: 被移除的节点无法当选，但它不断增长的任期会让 Leader 一再退位。数据是安全的，受损的是可用性（§6）。
