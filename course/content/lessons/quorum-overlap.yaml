keywords: [quorum, majority, quorum intersection, overlap, pigeonhole, 多数派, 过半, 法定人数, 交集, 鸽巢原理]

runs:
  main:
    steps:
      - at: { line: partition }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: committed, server: 5, index: 1 }] }
        highlight: S1 S2 S3
        en: A network fault, a *partition*, cuts S4 and S5 off. The leader, S1, still reaches S2 and S3. Any three of the five are a majority, also called a *quorum*.
        zh: 网络故障把 S4、S5 隔开了，这叫*网络分区*。Leader S1 仍能联系 S2 和 S3。五个节点中的任意三个都是多数派，也叫 *quorum*。
      - at: { when: { type: operation, client: a, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 1, index: 2 }, { type: durable, server: 3, index: 2 }, { type: log, server: 4, terms: [1] }, { type: log, server: 5, terms: [1] }] }
        highlight: "client:a S1#2 S2#2 S3#2 copies:#2"
        main: logs
        en: S1 commits x = 1 with copies on S1, S2 and S3, and client a gets OK. S4 and S5 know nothing of it.
        zh: x = 1 保存到 S1、S2、S3 之后，S1 将它提交，客户端 a 收到成功响应。S4 和 S5 对此一无所知。
      - at: { line: partition-again }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: not, condition: { type: leader } }] }
        highlight: S3 S4 S5
        en: Now the worst case. S1 crashes, and the partition shifts so that S2 is cut off instead. The only majority left is S3, S4 and S5.
        zh: 现在考虑最坏情况：S1 宕机，分区也变了，被隔开的换成了 S2。剩下唯一的多数派是 S3、S4、S5。
      - at: { line: after-timeout-s4 }
        predict:
          main: logs
          en: S4 times out first. Can the servers that never saw x = 1 elect a leader by themselves?
          zh: S4 最先超时。没见过 x = 1 的那些节点，能自己选出 Leader 吗？
          options:
            - { en: "Yes, they outnumber S3", zh: 能，它们比 S3 人多 }
            - { en: "No, they need S3", zh: 不能，必须有 S3 的票, correct: true }
          reason:
            en: A majority is counted among all five servers, reachable or not. Three of them store x = 1, so any three voters include at least one that does.
            zh: 多数派按全部五个节点计算，不管是否联系得上。其中三个保存了 x = 1，所以任取三个投票者，至少有一个持有它。
        rule: voteLog
        server: 3
        claim: { type: all, conditions: [{ type: voted, server: 5, candidate: 4 }, { type: term, server: 3, term: 2 }, { type: not, condition: { type: voted, server: 3, candidate: 4 } }, { type: not, condition: { type: leader } }] }
        highlight: "votes S3 S3#2 vote:S4>S3"
        main: logs
        en: S4 gets its own vote and S5's, one short. S3 refuses, because a server never votes for a candidate whose log is less up to date.
        zh: S4 只得到自己和 S5 的两票，还差一票。S3 拒绝了它：节点不会投票给日志比自己旧的 Candidate。
      - at: { when: { type: leader, server: 3 } }
        rule: winElection
        claim: { type: all, conditions: [{ type: voted, server: 4, candidate: 3 }, { type: voted, server: 5, candidate: 3 }, { type: entry, server: 3, index: 2, command: x=1 }] }
        highlight: quorums S3
        en: S3 runs next and wins. S1, S2 and S3 committed the entry; S3, S4 and S5 elected the leader. Two groups of three among five servers *must* share a member.
        zh: 接着 S3 发起选举并当选。提交条目的是 S1、S2、S3，选出 Leader 的是 S3、S4、S5。从五个节点里取两组三个，*必然*有交集。
      - at: { line: s3-leads }
        rule: appendNew
        claim: { type: all, conditions: [{ type: state, server: 4, key: x, value: "1" }, { type: state, server: 5, key: x, value: "1" }] }
        highlight: "S3#2 S4#2 S5#2"
        en: S3 copies x = 1 to S4 and S5. One shared server was enough to carry the write from the old majority to the new one.
        zh: S3 把 x = 1 复制给 S4 和 S5。只靠交集里的一个节点，这次写入就从旧的多数派传到了新的多数派。
    takeaway:
      en: Any two majorities share at least one server. So every election includes a voter that stores each committed entry (§5.4.1), and two candidates cannot both win the same term (§5.2).
      zh: 任意两个多数派至少有一个公共节点。因此，对每个已提交的条目，每次选举都有持有它的节点参与（§5.4.1）；同一任期也不可能有两个 Candidate 同时当选（§5.2）。
