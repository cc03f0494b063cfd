keywords: [votedFor, persist vote, persistence, persistent state, hard state, double vote, Election Safety, 持久化, 持久化投票, 重复投票, 选举安全性]

runs:
  main:
    compare: { steps: [4, 4], facts: [{ of: leaders }], highlight: votes S1 S3 }
    steps:
      - at: { line: timeout-s3, afterMs: 5 }
        rule: startElection
        claim: { type: all, conditions: [{ type: voted, server: 1, candidate: 1 }, { type: voted, server: 3, candidate: 3 }, { type: term, server: 3, term: 1 }, { type: voted, server: 2 }] }
        highlight: votes RequestVote
        en: S1 and S3 cannot reach each other, and both are candidates in term 1. Each needs one more vote, so S2 decides the election.
        zh: S1 和 S3 互相不通，同时成了任期 1 的 Candidate。两者都还差一票，S2 投给谁，谁就当选。
      - at: { line: crash-s2 }
        rule: grantVote
        claim: { type: all, conditions: [{ type: status, server: 2, status: crashed }, { type: message, kind: RequestVoteReply, from: 2, to: 1 }, { type: message, kind: RequestVote, from: 3, to: 2 }] }
        highlight: S2 RequestVoteReply disk:S2
        en: S1's request arrives first. S2 writes `votedFor` = S1 to disk, sends its vote, and crashes. S3's request is still on its way.
        zh: S1 的请求先到。S2 把 `votedFor` = S1 写入磁盘，发出选票，随即宕机。S3 的请求还在路上。
      - at: { line: restart-s2, afterMs: 1 }
        claim: { type: all, conditions: [{ type: voted, server: 2, candidate: 1 }, { type: message, kind: RequestVote, from: 3, to: 2 }] }
        highlight: votes RequestVote:S3>S2 disk:S2
        main: logs
        en: S2 restarts just before S3's request arrives. It has read its term and `votedFor` back from disk.
        zh: S2 赶在 S3 的请求到达之前重启，从磁盘读回了任期和 `votedFor`。
      - at: { line: after-s1-leads }
        predict:
          en: S2 has restarted, and has not heard of any leader. Does its earlier vote still bind it?
          zh: S2 已经重启，也没听说有谁当选。它先前投出的票还算数吗？
          options:
            - { en: "Yes, for all of term 1", zh: 算，整个任期 1 都算, correct: true }
            - { en: "No, the crash cancelled it", zh: 不算，宕机后原来的票作废了 }
          reason:
            en: A vote that has been sent still counts. S1 cannot know that the voter has crashed since.
            zh: 发出去的票依然有效，S1 无从知道投票者后来宕机了。
        rule: voteOnce
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: role, server: 3, role: candidate }, { type: voted, server: 2, candidate: 1 }] }
        highlight: votes S1 vote:S3>S2
        en: S2 refuses S3, because its vote in term 1 is taken. The vote it sent before the crash has arrived, and S1 is the only leader.
        zh: S2 拒绝了 S3，因为它在任期 1 的票已经投出。宕机前发出的那一票也已送达，S1 成为唯一的 Leader。
      - at: { line: after-b-writes-x-2 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: operation, client: b, outcome: fail }, { type: state, server: 1, key: x, value: "1" }] }
        highlight: "client:a client:b #2"
        en: Client a writes x = 1 at S1, and it commits. Client b tries x = 2 at S3, and is refused. There is one leader, so there is one history.
        zh: 客户端 a 向 S1 写入 x = 1，提交成功。客户端 b 向 S3 写入 x = 2，被拒绝。只有一个 Leader，也就只有一份历史。
    takeaway:
      en: At most one candidate wins a term because any two majorities share a voter, and that voter votes once. It must keep this promise across a crash, so `votedFor` goes to disk before the reply is sent (Figure 2, §5.2).
      zh: 一个任期最多一人当选，是因为任意两个多数派必有共同的节点，而它只投一票。这个承诺在宕机后也必须有效，所以 `votedFor` 要先持久化，再发出响应（图 2、§5.2）。

  main/off:
    steps:
      - at: { line: timeout-s3, afterMs: 5 }
        rule: startElection
        claim: { type: all, conditions: [{ type: voted, server: 1, candidate: 1 }, { type: voted, server: 3, candidate: 3 }, { type: term, server: 3, term: 1 }, { type: voted, server: 2 }] }
        highlight: votes RequestVote disk:S1
        en: S1 and S3 cannot reach each other, and both are candidates in term 1, so S2 decides. In this run no server writes its vote to disk, which the checker already reports.
        zh: S1 和 S3 互相不通，同时成了任期 1 的 Candidate，胜负取决于 S2。这一次所有节点都不把投票写入磁盘，检查器已经报告了这一点。
      - at: { line: crash-s2 }
        rule: grantVote
        claim: { type: all, conditions: [{ type: status, server: 2, status: crashed }, { type: message, kind: RequestVoteReply, from: 2, to: 1 }] }
        highlight: S2 RequestVoteReply disk:S2
        en: S2 votes for S1, but keeps `votedFor` only in memory. It crashes while the vote is in flight.
        zh: S2 投给了 S1，但 `votedFor` 只记在内存里。选票还在路上，它就宕机了。
      - at: { line: restart-s2, afterMs: 1 }
        claim: { type: all, conditions: [{ type: voted, server: 2 }, { type: term, server: 2, term: 1 }] }
        highlight: votes RequestVote:S3>S2 disk:S2
        main: logs
        en: S2 restarts in term 1 with an empty `votedFor`. As far as it knows, it has not voted. S3's request is about to arrive.
        zh: S2 重启后仍在任期 1，`votedFor` 却是空的，它以为自己还没投过票。S3 的请求马上就到。
      - at: { line: after-s1-leads }
        rule: grantVote
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: leader, server: 3, term: 1 }, { type: violation, invariant: I1 }] }
        highlight: votes S1 S3 disk:S2
        en: S2 votes again, this time for S3. Both candidates count two votes out of three, and term 1 has *two leaders*.
        zh: S2 又投了一票，这次给了 S3。两个 Candidate 都拿到三票中的两票，任期 1 出现了*两个 Leader*。
      - at: { line: after-b-writes-x-2 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: operation, client: b, outcome: ok }, { type: state, server: 1, key: x, value: "1" }, { type: state, server: 3, key: x, value: "2" }] }
        highlight: "state #2"
        en: Each leader commits a different write at index 2. Both entries have term 1, so S2 takes the second for a duplicate and acknowledges it. Both clients are told OK, but S1 has x = 1 and S3 has x = 2.
        zh: 两个 Leader 在索引 2 各提交了一个写入。两个条目的任期都是 1，S2 把后一条当成重复消息，照样确认。两个客户端都收到成功，但 S1 上 x = 1，S3 上 x = 2。
    takeaway:
      en: A server that forgets its vote can elect two leaders in one term. That breaks Election Safety, and with it the rule that an index and a term identify one entry (Figure 3).
      zh: 忘记投票的节点可能在一个任期里选出两个 Leader。这违反了选举安全性，“索引和任期唯一确定一个条目”也随之失效（图 3）。
