keywords: [wiped disk, disk loss, empty disk, data directory deleted, amnesia, replace a server, same id, 磁盘损坏, 清空数据目录, 换盘, 替换节点, 节点 ID]

runs:
  main:
    versus: old-id
    label: { en: Under a new id, zh: 使用新的 ID }
    compare: { steps: [5, 5], facts: [{ of: operation, client: a }] }
    steps:
      - at: { line: written }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: status, server: 3, status: crashed }, { type: committed, server: 1, index: 2 }, { type: entry, server: 2, index: 2, command: x=1 }] }
        highlight: client:a S3 copies:#2
        en: While S3 is down, client a writes x = 1. S1 and S2 store it, which is a majority, and the client is told that it succeeded.
        zh: S3 宕机期间，客户端 a 写入 x = 1。S1 和 S2 存下了它，构成多数派，客户端得知写入成功。
      - at: { line: s3-back }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: status, server: 2, status: crashed }, { type: log, server: 3, terms: [1] }] }
        highlight: S2 S3#1
        en: S2's disk dies, and we never start S2 again. Its row shows only what it used to store. Before we can add a replacement, S1 crashes, and S3 returns without x = 1.
        zh: S2 的磁盘损坏，我们不再启动它，图中那一行只是它曾经存过的内容。还没来得及加入替换节点，S1 就宕机了。S3 重启，但它没有 x = 1。
      - at: { line: no-leader }
        predict:
          en: Suppose we start an empty server under a new id. Can it help S3 win an election?
          zh: 如果用新的 ID 启动一个空节点，它能帮 S3 当选吗？
          options:
            - { en: "Yes, it takes the place of S2", zh: 能，它顶替了 S2 的位置 }
            - { en: "No, it has no vote", zh: 不能，它没有投票权, correct: true }
          reason:
            en: The voters are still S1, S2 and S3. Only a membership change, made by a leader, gives a new server a vote.
            zh: 投票成员仍是 S1、S2、S3。只有 Leader 发起成员变更，新节点才能获得投票权。
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 3, role: candidate }, { type: not, condition: { type: leader } }, { type: voted, server: 4 }] }
        highlight: S3 votes
        en: "S3 times out, but has only its own vote. The cluster is unavailable, and that protects the write: only S1 still has it."
        zh: S3 超时，却只有自己的一票。集群暂时不可用，而这恰恰保护了那次写入：现在只有 S1 还存着它。
      - at: { line: caught-up }
        rule: configuration
        server: 1
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 3 }, { type: config, server: 1, voters: [1, 2, 3], learners: [4] }, { type: entry, server: 4, index: 2, command: x=1 }] }
        highlight: S4 S4#2
        en: S1 restarts and wins an election. It adds the empty replacement as a learner, under the new id S4, and sends it the whole log, including x = 1.
        zh: S1 重启并赢得选举。它把空的替换节点以新 ID S4 添加为 Learner，发去全部日志，其中包括 x = 1。
      - at: { line: end }
        rule: configuration
        server: 1
        claim: { type: all, conditions: [{ type: config, server: 1, voters: [1, 3, 4] }, { type: read, client: a, value: "1" }, { type: not, condition: { type: violation } }] }
        highlight: client:a S4
        en: S4 has caught up, so a membership change makes it a voter and removes S2. Client a reads x = 1. Nothing was lost.
        zh: S4 追上之后，一次成员变更让它成为投票成员，同时移除 S2。客户端 a 读到 x = 1，没有丢失任何数据。
    takeaway:
      en: A server that has lost its disk is a new server. It joins under a new id, and votes only once it has caught up (dissertation §3.8, dissertation §4.2.1).
      zh: 丢了磁盘的节点就是一个新节点：换新的 ID 加入，追上日志之后才能投票（博士论文 §3.8、博士论文 §4.2.1）。

  old-id:
    steps:
      - at: { line: written }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: status, server: 3, status: crashed }, { type: committed, server: 1, index: 2 }, { type: entry, server: 2, index: 2, command: x=1 }] }
        highlight: client:a S3 copies:#2
        en: While S3 is down, client a writes x = 1. S1 and S2 store it, which is a majority, and the client is told that it succeeded.
        zh: S3 宕机期间，客户端 a 写入 x = 1。S1 和 S2 存下了它，构成多数派，客户端得知写入成功。
      - at: { line: s2-back }
        claim: { type: all, conditions: [{ type: log, server: 2, terms: [] }, { type: term, server: 2, term: 0 }, { type: voted, server: 2 }, { type: violation, invariant: I6 }] }
        highlight: S2 votes copies:S1#2
        main: logs
        en: "S2 restarts with nothing: no log, no vote, term 0. Only one copy of the committed entry is left. (The simulator stages this with a disk that never kept any write.)"
        zh: S2 重启后一片空白：没有日志，没有投票记录，任期为 0。已提交的条目只剩一份副本。（模拟器用一块从未真正落盘的磁盘来模拟换盘。）
      - at: { line: s3-asks, afterMs: 10 }
        rule: startElection
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: role, server: 3, role: candidate }, { type: log, server: 3, terms: [1] }, { type: message, kind: RequestVote, from: 3, to: 2 }] }
        highlight: S1 vote:S3>S2
        en: S1 crashes before it can repair S2. S3 returns without x = 1, times out, and asks S2 for its vote.
        zh: S1 还没来得及补齐 S2 的日志就宕机了。没有 x = 1 的 S3 重启、超时，向 S2 拉票。
      - at: { line: s3-leads }
        predict:
          en: S2 once acknowledged x = 1, which S3 lacks. How does it vote?
          zh: S2 确认过 x = 1，而 S3 没有这个条目。S2 会怎么投票？
          options:
            - { en: It refuses, zh: 拒绝 }
            - { en: It votes for S3, zh: 投给 S3, correct: true }
            - { en: It waits until it has caught up, zh: 等自己追上日志再说 }
          reason:
            en: A voter can only compare the log that it has now. S2 does not know that it has lost anything.
            zh: 投票者只能拿现有的日志来比较，S2 并不知道自己丢过数据。
        rule: grantVote
        claim: { type: all, conditions: [{ type: leader, server: 3, term: 2 }, { type: voted, server: 2, candidate: 3 }, { type: violation, invariant: I4 }] }
        highlight: S3#2 vote:S3>S2
        en: S2 grants the vote, because any log is as up to date as an empty one. S3 becomes leader without the committed entry, and puts its no-op at index 2.
        zh: 任何日志都不比空日志旧，于是 S2 投了赞成票。缺少已提交条目的 S3 当选，并把 no-op 写在索引 2。
      - at: { line: end }
        rule: truncate
        claim: { type: all, conditions: [{ type: operation, client: a, number: 1, outcome: ok }, { type: read, client: a }, { type: log, server: 1, terms: [1, 2] }] }
        highlight: S1#2 client:a
        main: logs
        en: S1 returns, and S3 overwrites the last copy. Client a reads x and finds nothing. An acknowledged write is lost.
        zh: S1 重启后，最后一份副本被 S3 覆盖。客户端 a 读不到 x，已确认的写入丢失了。
    takeaway:
      en: Two majorities always share a server, but that helps only if the server remembers (§5.4.1). With an empty disk and its old id, it votes as if it had promised nothing. Add it as a new learner instead.
      zh: 两个多数派必有共同的节点，但前提是这个节点还记得自己的承诺（§5.4.1）。带着空盘沿用旧 ID，它投票时就像从未承诺过一样。正确的做法是作为新的 Learner 加入。
