keywords: [Byzantine, Byzantine fault tolerance, Byzantine generals, BFT, PBFT, 3f+1, malicious node, equivocation, crash fault, 拜占庭, 拜占庭将军, 拜占庭容错, 恶意节点, 作恶]

runs:
  main:
    compare: { steps: [3, 3], facts: [{ of: leaders }] }
    steps:
      - &two-candidates
        at: { line: timeout-s2, afterMs: 4 }
        rule: startElection
        claim: { type: all, conditions: [{ type: voted, server: 1, candidate: 1 }, { type: voted, server: 2, candidate: 2 }, { type: message, kind: RequestVote, from: 1, to: 3 }, { type: message, kind: RequestVote, from: 2, to: 3 }] }
        highlight: S3 RequestVote
        en: S1 and S2 cannot reach each other, and both ask S3 for its vote in term 1. Neither can check what S3 tells the other.
        zh: S1 和 S2 互相不通，都在任期 1 向 S3 拉票。S3 对另一方说了什么，它们谁也无法核实。
      - at: { when: { type: voted, server: 3, candidate: 1 }, afterMs: 5 }
        rule: voteOnce
        claim: { type: all, conditions: [{ type: voted, server: 3, candidate: 1 }, { type: message, kind: RequestVoteReply, from: 3, to: 1 }, { type: message, kind: RequestVoteReply, from: 3, to: 2 }] }
        highlight: votes RequestVoteReply
        en: S3 follows the protocol. It grants its vote to S1, which asked first, and refuses S2.
        zh: S3 遵守协议：把票投给先来的 S1，拒绝了 S2。
      - at: { line: after-timeout-s2 }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: role, server: 2, role: candidate }] }
        highlight: S3 votes
        en: S1 wins. The two possible majorities, S1 with S3 and S2 with S3, share only S3. Having one leader depends entirely on that server's honesty.
        zh: S1 当选。两个可能的多数派是 S1 加 S3、S2 加 S3，交集只有 S3。Leader 是否唯一，完全取决于这一个节点是否诚实。
      - at: { line: end }
        predict:
          en: Suppose that one of five servers may lie. Could it cause two leaders in one term?
          zh: 假如五个节点中有一个可能说谎，它能让同一任期出现两个 Leader 吗？
          options:
            - { en: "No, four honest servers outvote it", zh: 不能，四个诚实节点占多数 }
            - { en: "Yes, one liar is enough", zh: 能，一个就够了, correct: true }
          reason:
            en: Two majorities of five can also share just one server. If that one votes for both candidates, both win.
            zh: 五个节点的两个多数派，交集同样可能只有一个节点。只要它给两边都投票，两边就都能当选。
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: operation, client: b, outcome: fail }, { type: not, condition: { type: violation } }] }
        highlight: client:a client:b
        en: "S1 commits client a's write, and S2 refuses client b's. All is well, because Raft's assumption holds: a server may stop, but it never lies."
        zh: S1 提交了客户端 a 的写入，S2 拒绝了客户端 b。一切正常，因为 Raft 的假设成立：节点可能停止，但不会说谎。
    takeaway:
      en: Raft tolerates crashes, not *Byzantine* faults (§2). Surviving f liars takes another protocol, such as PBFT, with 3f + 1 servers and quorums of 2f + 1. Any two quorums then share f + 1 servers, so at least one is honest.
      zh: Raft 容忍的是宕机，而不是*拜占庭故障*（§2）。要容忍 f 个说谎者，得换用 PBFT 之类的协议：共 3f + 1 个节点，每次需要 2f + 1 个同意。这样任意两组的交集至少有 f + 1 个节点，其中必有诚实的。

  main/off:
    steps:
      - *two-candidates
      - at: { when: { type: voted, server: 3, candidate: 2 }, afterMs: 5 }
        rule: voteOnce
        claim: { type: all, conditions: [{ type: term, server: 3, term: 1 }, { type: message, kind: RequestVoteReply, from: 3, to: 1 }, { type: message, kind: RequestVoteReply, from: 3, to: 2 }] }
        highlight: S3 RequestVoteReply
        en: "S3 lies: it grants its one vote of term 1 to both candidates. Each reply looks perfectly valid. A server that can behave arbitrarily has a *Byzantine fault*."
        zh: S3 说谎了：它把任期 1 仅有的一票同时投给了两个 Candidate，每条响应看上去都完全合法。节点可能做出任意行为，这类故障叫*拜占庭故障*。
      - at: { line: after-timeout-s2 }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: leader, server: 2, term: 1 }, { type: violation, invariant: I1 }] }
        highlight: S1 S2
        en: S1 and S2 each count two votes out of three. Both followed the protocol, and both now lead term 1.
        zh: S1 和 S2 各得三票中的两票。它们都严格遵守了协议，却同时成了任期 1 的 Leader。
      - at: { line: end }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: operation, client: b, outcome: ok }, { type: state, server: 1, key: x, value: "1" }, { type: state, server: 2, key: x, value: "2" }] }
        highlight: "state #2"
        en: "S3 acknowledges both leaders' entries at index 2. Both clients are told OK, and the two honest servers disagree: S1 has x = 1, and S2 has x = 2."
        zh: 两个 Leader 在索引 2 的日志都得到了 S3 的确认。两个客户端都收到成功，两个诚实节点的状态却不一致了：S1 上 x = 1，S2 上 x = 2。
    takeaway:
      en: One liar breaks Raft, which assumes non-Byzantine failures (§2). Tolerating it would take 3f + 1 = 4 servers and quorums of three, so that two quorums share an honest server. It would also take a protocol that does not trust the leader.
      zh: Raft 假设没有拜占庭故障（§2），一个说谎者就能破坏它。要容忍这一个，需要 3f + 1 = 4 个节点、每次 3 个同意，两组的交集里才必有诚实节点；此外，协议也不能再无条件信任 Leader。
