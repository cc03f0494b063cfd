keywords: [log replication, AppendEntries, commit, commitIndex, apply, state machine, write path, 日志复制, 提交, 应用, 状态机, 写入流程]

runs:
  main:
    steps:
      - at: { line: set-latency-s1-s3 }
        rule: noOp
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: roles, role: follower, atLeast: 2 }, { type: log, server: 3, terms: [1] }] }
        highlight: "S1 #1"
        en: S1 is the leader, and S2 and S3 are its *followers*. Each log has one *entry* so far, a no-op. That is an empty entry, which every new leader starts with.
        zh: S1 是 Leader，S2 和 S3 是它的 *Follower*。每份日志目前只有一个*条目*：no-op，即每个新 Leader 上任时写入的空条目。
      - at: { line: a-writes-x-1, afterMs: 10 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: log, server: 1, terms: [1, 1] }, { type: message, kind: AppendEntries, atLeast: 2 }, { type: operation, client: a, outcome: pending }] }
        highlight: "client:a S1#2 AppendEntries"
        en: Client a asks the leader to set x = 1. S1 appends the command to its log at *index* 2 and sends it to both followers in an AppendEntries message. The client waits.
        zh: 客户端 a 请求 Leader 写入 x = 1。S1 把命令追加到日志的*索引* 2 处，再通过 AppendEntries 消息发给两个 Follower。客户端继续等待。
      - at: { line: s2-stores-x-1, afterMs: 10 }
        rule: appendNew
        claim: { type: all, conditions: [{ type: durable, server: 2, index: 2 }, { type: log, server: 3, terms: [1] }, { type: message, kind: AppendEntriesReply, from: 2 }] }
        highlight: "S2#2 AppendEntriesReply:S2>S1"
        en: S2 writes the entry to its disk and replies. The entry is not final yet. The link to S3 is slow, so its copy is still on the way.
        zh: S2 把条目写入磁盘，然后响应。此时条目还没有最终确定。通往 S3 的链路较慢，发给它的那份还在路上。
      - at: { line: s1-commits-2 }
        predict:
          en: S2's reply is about to arrive, but S3 does not have the entry. May S1 answer the client?
          zh: S2 的响应马上就到，但 S3 还没收到这个条目。S1 可以答复客户端吗？
          options:
            - { en: "No, it must wait for S3", zh: 不行，必须等 S3 }
            - { en: "Yes, two copies are enough", zh: 可以，两份副本就够了, correct: true }
          reason:
            en: Raft waits for a *majority*, more than half of the servers, and the leader counts itself. If it waited for all, one slow or crashed server would block every write.
            zh: Raft 只等*多数派*，即过半的节点，Leader 自己也算在内。如果要等所有节点，任何一个节点变慢或宕机都会卡住全部写入。
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 1, index: 2 }, { type: operation, client: a, outcome: ok }, { type: state, server: 1, key: x, value: "1" }, { type: log, server: 3, terms: [1] }] }
        highlight: "client:a S1#2 state copies:#2"
        main: logs
        en: "Two of three servers store the entry, so S1 *commits* it: the entry is now permanent, and its dashed border turns solid. S1 *applies* it to its *state machine*, here a key-value table, and answers OK."
        zh: 三个节点中已有两个保存了该条目，S1 于是*提交*它：条目从此不可撤销，边框由虚线变为实线。S1 把它*应用*到*状态机*（这里是一张键值表），并返回成功。
      - at: { when: { type: message, kind: AppendEntries, from: 1, to: 2 }, afterMs: 8 }
        claim: { type: all, conditions: [{ type: message, kind: AppendEntries, to: 2 }, { type: not, condition: { type: committed, server: 2, index: 2 } }] }
        highlight: "AppendEntries:S1>S2 commit"
        main: logs
        en: The followers do not know that yet. The bar in each log is that server's `commitIndex`, the last entry that it knows to be committed. Only S1's is at 2, and its next AppendEntries pass that on.
        zh: Follower 还不知道这件事。每份日志里的竖线是该节点的 `commitIndex`，即它已知的最后一个已提交条目。现在只有 S1 的到了 2，接下来的 AppendEntries 会把它带给 Follower。
      - at: { line: s2-applies-x-1 }
        rule: followCommit
        claim: { type: all, conditions: [{ type: agree }, { type: state, server: 2, key: x, value: "1" }, { type: state, server: 3, key: x, value: "1" }] }
        highlight: "#2 state"
        main: logs
        en: Both followers learn of the commit and apply the entry too. The letter A marks `lastApplied`, the last entry that a server has applied. All run the same commands in the same order, so all three have x = 1.
        zh: 两个 Follower 得知条目已提交，也各自应用了它。字母 A 标出 `lastApplied`，即节点已应用的最后一个条目。所有节点按相同顺序执行相同的命令，所以三个节点上都是 x = 1。
    takeaway:
      en: The leader appends a command, replicates it, commits it once a majority stores it, applies it, and answers. That takes one round trip to the fastest majority, and slower followers catch up afterwards (§5.3).
      zh: 一次写入依次经过追加、复制、多数派保存后提交、应用、答复客户端。这只需要与最快的多数派往返一次，较慢的 Follower 随后再追上（§5.3）。
