keywords: [single point of failure, SPOF, availability, fault tolerance, failover, why Raft, 单点故障, 高可用, 容错, 故障转移]

runs:
  main:
    versus: three-servers
    label: { en: One server, zh: 单个节点 }
    compare: { steps: [3, 4], facts: [{ of: running }, { of: operation, client: b }] }
    steps:
      - at: { line: a-writes-x-1 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: operation, client: a, outcome: ok }, { type: entry, server: 1, index: 1, command: x=1 }] }
        highlight: "client:a S1#1"
        en: S1 is the only server, so it is the *leader*, the one that takes requests. Client a writes x = 1. S1 records it in its *log*, an ordered list of commands on disk, and answers OK.
        zh: S1 是唯一的节点，自然就是负责处理请求的 *Leader*。客户端 a 写入 x = 1，S1 把它记入*日志*（磁盘上按顺序排列的命令），然后返回成功。
      - at: { line: crash-s1 }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: durable, server: 1, index: 1 }] }
        highlight: "S1 S1#1"
        en: S1 crashes and loses everything in its memory. Its log, with x = 1 in it, is still on the disk.
        zh: S1 宕机，内存里的数据全部丢失。日志还在磁盘上，x = 1 也在其中。
      - at: { line: b-writes-x-2 }
        predict:
          en: The data is safe on disk. What happens when client b tries to write?
          zh: 数据还好好地在磁盘上。此时客户端 b 发起写入，结果会怎样？
          options:
            - { en: It fails until S1 is back, zh: S1 恢复之前都会失败, correct: true }
            - { en: It works but takes longer, zh: 能成功，只是慢一些 }
          reason:
            en: A disk keeps data, but it cannot answer requests. That takes a running server, and there is no other.
            zh: 磁盘只能保存数据，不能处理请求。处理请求需要一个正在运行的节点，而这里没有第二个。
        claim: { type: all, conditions: [{ type: operation, client: b, outcome: fail }, { type: not, condition: { type: leader } }] }
        highlight: "client:b S1"
        en: Client b's write fails. One crash has stopped the whole service, which makes S1 a *single point of failure*.
        zh: 客户端 b 写入失败。一个节点宕机，整个服务就停了，这就是*单点故障*。
      - at: { line: b-writes-x-3 }
        rule: apply
        claim: { type: all, conditions: [{ type: operation, client: b, outcome: ok }, { type: state, server: 1, key: x, value: "3" }] }
        highlight: "client:b S1"
        en: S1 restarts, replays its log and accepts writes again. Clients had to wait for the repair, and a broken disk would have lost everything. Now compare the run with three servers.
        zh: S1 重启，重放日志，重新接受写入。但修好之前客户端只能等着；要是磁盘坏了，数据就全没了。接下来对比三个节点的情况。
    takeaway:
      en: One server is easy to keep correct, but the service stops whenever it does. Raft keeps the same log on several servers, so the service runs as long as more than half of them are up and can communicate (§2).
      zh: 单个节点容易保证正确，但它一停，服务就停。Raft 在多个节点上维护同一份日志，只要过半节点存活且能互相通信，服务就可用（§2）。

  three-servers:
    steps:
      - at: { line: a-writes-x-1, when: { type: operation, client: a, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: entry, server: 2, index: 1, command: x=1 }, { type: entry, server: 3, index: 1, command: x=1 }] }
        highlight: "client:a #1"
        en: Now there are three servers. The leader, S1, copies x = 1 to the logs of the other two, its *followers*, and then answers OK.
        zh: 现在有三个节点。Leader S1 先把 x = 1 复制到另外两个节点（*Follower*）的日志里，再返回成功。
      - at: { line: crash-s1 }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: durable, server: 2, index: 1 }, { type: durable, server: 3, index: 1 }] }
        highlight: "S1 S2#1 S3#1"
        en: S1 crashes, just as before. This time two running servers still have x = 1.
        zh: 和刚才一样，S1 宕机了。但这一次，还有两个正在运行的节点保存着 x = 1。
      - at: { when: { type: leader, server: 2 } }
        rule: winElection
        claim: { type: voted, server: 3, candidate: 2 }
        highlight: S2
        en: The followers stop hearing from S1 and elect S2 as the new leader. It takes a fraction of a second, and no operator is involved.
        zh: Follower 收不到 S1 的消息，于是选出 S2 作为新 Leader。整个过程不到一秒，也不需要人工介入。
      - at: { line: b-op-ok }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operation, client: b, outcome: ok }, { type: status, server: 1, status: crashed }, { type: state, server: 3, key: x, value: "2" }] }
        highlight: "client:b #2"
        en: Client b writes x = 2 and gets OK while S1 is still down. Two of three servers are a *majority*, and a majority is all that Raft needs.
        zh: S1 仍未恢复，客户端 b 写入 x = 2 却收到了成功响应。三个节点中的两个构成*多数派*，Raft 只要有多数派就能工作。
    takeaway:
      en: Three servers survive the failure of any one, and five survive any two (§2). The price is that their logs must be kept the same, which is the problem that Raft solves.
      zh: 三个节点能容忍任意一个故障，五个节点能容忍两个（§2）。代价是必须让各节点的日志保持一致，这正是 Raft 要解决的问题。
