keywords: [check-quorum, checkquorum, check quorum, isolated leader, leader step down, 孤立的 Leader, Leader 被隔离, 主动退位]

runs:
  main:
    compare: { steps: [4, 4], facts: [{ of: leaders }, { of: operation, client: a }] }
    steps:
      - &cut
        at: { line: partition }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: roles, role: follower, atLeast: 4 }] }
        highlight: "S1 AppendEntriesReply"
        en: S1 leads term 1 and is cut off from all four followers. Nothing tells it so. Its heartbeats just stop being answered.
        zh: 任期 1 的 Leader S1 与四个 Follower 全部失联。没有谁会通知它，只是它的心跳再也没有响应了。
      - at: { when: { type: not, condition: { type: leader, server: 1 } } }
        predict:
          en: S1 cannot hear about any newer term. In basic Raft, as in the paper's Figure 2, when would it step down?
          zh: S1 无从得知新的任期。按论文图 2 的基本 Raft，它什么时候退位？
          options:
            - { en: Not until the partition heals, zh: 分区恢复之前都不会, correct: true }
            - { en: After one election timeout, zh: 一个选举超时之后 }
            - { en: When the others elect a leader, zh: 其他节点选出新 Leader 时 }
          reason:
            en: In basic Raft only a higher term deposes a leader, and no message can reach S1. Check-quorum adds a second way.
            zh: 在基本 Raft 中，只有更高的任期能让 Leader 退位，而 S1 收不到任何消息。Check-Quorum 补上了第二种途径。
        rule: checkQuorum
        claim: { type: all, conditions: [{ type: role, server: 1, role: follower }, { type: term, server: 1, term: 1 }] }
        highlight: S1
        en: With *check-quorum*, a leader checks once per election timeout that a majority has answered it. Nobody has, so S1 steps down by itself, still in term 1.
        zh: 开启 *Check-Quorum* 后，Leader 每过一个选举超时就检查一次：多数派是否响应过自己。S1 没收到任何响应，于是主动退位，任期仍是 1。
      - at: { when: { type: leader, server: 3, term: 2 } }
        rule: winElection
        claim: { type: all, conditions: [{ type: roles, role: leader, atLeast: 1, atMost: 1 }, { type: term, server: 1, term: 1 }] }
        highlight: S3
        en: The followers miss the heartbeats and elect S3 in term 2. They would have done so whether or not S1 stepped down.
        zh: Follower 们收不到心跳，选出了任期 2 的 Leader S3。无论 S1 是否退位，这场选举都会发生。
      - at: { line: a-writes-x-1 }
        rule: refuseRequest
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: fail }, { type: not, condition: { type: entry, server: 1, command: x=1 } }, { type: leader, server: 3, term: 2 }] }
        highlight: "client:a S1"
        en: Client a sends a write to S1 and is refused at once. It knows that nothing was written, and can try another server straight away.
        zh: 客户端 a 向 S1 写入，立刻被拒绝。它明确知道这次写入没有生效，可以马上换一个节点重试。
    takeaway:
      en: With check-quorum, a leader steps down if no majority has answered it within an election timeout. Safety does not depend on this. It keeps clients from waiting on a leader that cannot commit (dissertation §6.2).
      zh: 有了 Check-Quorum，Leader 在一个选举超时内得不到多数派的响应就主动退位。安全性并不依赖它，它的作用是不让客户端空等一个无法提交的 Leader（博士论文 §6.2）。

  main/off:
    steps:
      - *cut
      - at: { when: { type: leader, server: 3, term: 2 } }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: roles, role: leader, atLeast: 2, atMost: 2 }] }
        highlight: "S1 S3 AppendEntries:S1>S2 AppendEntries:S1>S3 AppendEntries:S1>S4 AppendEntries:S1>S5"
        en: The others elect S3 in term 2. Without check-quorum, S1 stays leader of term 1 and keeps sending heartbeats that never arrive.
        zh: 其余节点选出了任期 2 的 Leader S3。没有 Check-Quorum，S1 继续当着任期 1 的 Leader，不停发送永远到不了的心跳。
      - at: { line: a-writes-x-1 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: pending }, { type: entry, server: 1, command: x=1 }, { type: not, condition: { type: committed, server: 1, index: 2 } }] }
        highlight: "client:a S1#2"
        en: Client a sends a write to S1, which accepts it. The entry can never reach a majority, so the client waits, although S3 could have served it.
        zh: 客户端 a 向 S1 写入，S1 接受了。这个条目不可能复制到多数派，客户端只能干等，而 S3 本可以处理它。
      - at: { when: { type: operation, client: a, outcome: unknown } }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: not, condition: { type: committed, server: 1, index: 2 } }] }
        highlight: "client:a S1"
        en: The client times out without learning whether its write took effect. S1 still calls itself leader, and will keep the next client waiting too.
        zh: 客户端等到超时，也不知道写入是否生效。S1 仍自认为是 Leader，下一个客户端还会被它拖住。
    takeaway:
      en: An isolated leader commits nothing, so the data stays safe. But without check-quorum it keeps accepting requests that it cannot complete for as long as the partition lasts (dissertation §6.2).
      zh: 被隔离的 Leader 什么也提交不了，所以数据是安全的。但没有 Check-Quorum，只要分区还在，它就会不断接受自己无法完成的请求（博士论文 §6.2）。
