keywords: [quorum, R + W > N, NWR, leaderless replication, Dynamo, last writer wins, read repair, ABD, compare-and-set, 法定人数, 无主复制, 读写仲裁, 读修复, 写冲突]

runs:
  main:
    versus: r1-w1
    sequel: unfinished-write
    label: { en: R = W = 2, zh: R = W = 2（有交集） }
    compare: { steps: [4, 3], facts: [{ of: operation }] }
    steps:
      - at: { line: cut-s1-s3 }
        claim: { type: all, conditions: [{ type: state, server: 3, key: x, value: "1" }, { type: agree }] }
        highlight: S1-S3 overlap
        en: There is no leader here, and any server can coordinate a request. All N = 3 replicas have x = 1. Now the link between S1 and S3 fails.
        zh: 这里没有 Leader，任何节点都可以协调请求。N = 3 个副本上都是 x = 1。现在 S1 和 S3 之间的链路断了。
      - at: { line: after-a-writes-x-2 }
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: state, server: 2, key: x, value: "2" }, { type: state, server: 3, key: x, value: "1" }] }
        highlight: S3 client:a overlap
        main: history
        en: Client a writes x = 2 through S1, which gives it a higher version number. W = 2 replicas store it, so the write is complete. S3 still has 1.
        zh: 客户端 a 通过 S1 写入 x = 2，S1 给它分配了更大的版本号。W = 2 个副本保存后，写入就完成了。S3 上仍是 1。
      - at: { line: after-b-reads-x }
        predict:
          en: Client b now reads x through S3, which missed the write and cannot reach S1. With R = 2, what will it get?
          zh: 客户端 b 现在通过 S3 读 x。S3 错过了这次写入，也联系不上 S1。R = 2 时会读到什么？
          options:
            - { en: The old value 1, zh: 旧值 1 }
            - { en: The new value 2, zh: 新值 2, correct: true }
            - { en: No answer, zh: 得不到响应 }
          reason:
            en: S3 needs a second copy besides its own. Two replicas have the write, so any two of the three include one of them.
            zh: 除了自己的副本，S3 还得再问一个。已有两个副本保存了新值，三个里任选两个，必然包含其中之一。
        claim: { type: all, conditions: [{ type: operation, client: b, outcome: pending }, { type: message, from: 2, to: 3, atLeast: 1 }] }
        highlight: S2-S3 client:b overlap
        en: S3 may not answer from its own copy alone, because a read needs R = 2 copies. It has asked the others, and S2's copy is on its way.
        zh: 读取需要 R = 2 个副本，S3 不能只凭自己的副本作答。它询问了其他节点，S2 的响应正在路上。
      - at: { line: end }
        claim: { type: all, conditions: [{ type: read, client: b, value: "2" }, { type: tally, of: staleReads, atMost: 0 }] }
        highlight: S2 client:b overlap
        main: history
        en: S3 returns the copy with the higher version, x = 2. The write reached S1 and S2, and the read used S2 and S3. With R + W > N, the two sets always share a server.
        zh: S3 返回版本号较大的 x = 2。写入到达的是 S1 和 S2，读取用的是 S2 和 S3。只要 R + W > N，这两个集合就一定有交集。
    takeaway:
      en: With R + W > N, a read sees every completed write. Raft's elections rely on the same overlap (§5.4.1). Overlap alone does not make concurrent operations linearizable, as the variants show. For that, Raft puts them in one log (§5.3).
      zh: R + W > N 保证读到已完成的写入，Raft 的选举也依赖同样的交集（§5.4.1）。但从几个变体可以看到，光有交集不能让并发操作满足线性一致性。为此，Raft 把操作排进同一份日志（§5.3）。

  r1-w1:
    steps:
      - at: { line: cut-s1-s3 }
        claim: { type: all, conditions: [{ type: state, server: 3, key: x, value: "1" }, { type: agree }] }
        highlight: S1-S3 overlap
        en: Now R = W = 1, so a server answers without waiting for any other. All replicas have x = 1, and the same link fails.
        zh: 这次 R = W = 1，节点不用等任何其他节点就能作答。三个副本都是 x = 1，断开的还是那条链路。
      - at: { line: a-writes-x-2 }
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: state, server: 1, key: x, value: "2" }, { type: state, server: 2, key: x, value: "1" }] }
        highlight: S1 client:a overlap
        en: Client a writes x = 2 and gets OK at once, while only S1 has it. The copy for S3 will never arrive.
        zh: 客户端 a 写入 x = 2，立刻收到成功响应，此时只有 S1 保存了它。发往 S3 的那份永远到不了。
      - at: { line: b-reads-x }
        claim: { type: all, conditions: [{ type: read, client: b, value: "1" }, { type: tally, of: staleReads, atLeast: 1 }] }
        highlight: S3 client:b overlap
        main: history
        en: Client b reads through S3, which answers from its own copy. It gets 1, a stale read. The read and the write had no server in common.
        zh: 客户端 b 通过 S3 读取，S3 直接返回自己的值 1。这是一次过期读：读和写没有任何共同的节点。
      - at: { line: reconnect-s1-s3 }
        claim: { type: all, conditions: [{ type: state, server: 1, key: x, value: "2" }, { type: state, server: 2, key: x, value: "3" }, { type: tally, of: conflicts, atLeast: 1, atMost: 1 }] }
        highlight: S1 S2 overlap
        en: Client b writes x = 3 through S3, which has never seen x = 2. S2 receives both conflicting versions and drops one. S1 still has 2, although the link is back.
        zh: 客户端 b 又通过 S3 写入 x = 3，而 S3 从未见过 x = 2。S2 收到两个冲突的版本，只能丢掉一个。链路虽已恢复，S1 上仍是 2。
    takeaway:
      en: With R + W ≤ N, requests are faster, but reads and writes can miss a completed write. Raft uses majorities, and any two majorities share a server (§5.4.1).
      zh: R + W ≤ N 时请求更快，但读和写都可能错过已完成的写入。Raft 使用多数派，任意两个多数派必有交集（§5.4.1）。

  two-writers:
    steps:
      - at: { line: after-b-writes-cart-bread }
        claim: { type: operations, outcome: pending, atLeast: 2 }
        highlight: client:a client:b overlap
        en: Two clients write the same cart at once, through different servers. Each coordinator first fetches the current version, and neither will see the other's write.
        zh: 两个客户端同时通过不同节点写同一个购物车。两个协调节点都先查询当前版本，谁也看不到对方的写入。
      - at: { line: after-b-writes-cart-bread-again }
        claim: { type: all, conditions: [{ type: state, server: 1, key: cart, value: milk }, { type: state, server: 3, key: cart, value: bread }] }
        highlight: S1 S3 overlap
        en: S1 stores milk and S3 stores bread, both under the same version number. Each sends its value to the other replicas.
        zh: S1 保存了 milk，S3 保存了 bread，两者的版本号相同。它们各自把值发给其他副本。
      - at: { line: after-b-writes-cart-bread-again-2 }
        claim: { type: all, conditions: [{ type: operations, outcome: ok, atLeast: 2 }, { type: agree }, { type: state, server: 1, key: cart, value: bread }, { type: tally, of: conflicts, atLeast: 1 }] }
        highlight: client:a client:b overlap
        main: history
        en: The higher server id breaks the tie, so every replica keeps bread. This rule is called *last writer wins*. Both clients get OK.
        zh: 版本号相同时节点编号大的胜出，所以每个副本都留下了 bread。这种规则叫*最后写入者胜*（LWW）。两个客户端都收到成功响应。
      - at: { line: end }
        claim: { type: read, client: c, value: bread }
        highlight: client:a client:c overlap
        main: history
        en: Client c reads bread. The milk was overwritten by a writer that never saw it, and client a is not told.
        zh: 客户端 c 读到 bread。milk 被一个从未见过它的写入覆盖了，客户端 a 对此毫不知情。
    takeaway:
      en: Quorums make the replicas agree by discarding one of two concurrent writes. Raft applies both, in log order (§5.3), so a command such as "add to the cart" sees the effect of the one before.
      zh: Quorum 靠丢弃一个并发写入来让副本一致。Raft 则按日志顺序依次应用两条命令（§5.3），“加入购物车”这样的命令总能看到前一条的结果。

  two-winners:
    steps:
      - at: { line: after-c-writes-lock-free }
        claim: { type: all, conditions: [{ type: state, server: 1, key: lock, value: free }, { type: agree }] }
        highlight: S1 S2 S3 overlap
        en: Every replica has lock = free. A client takes the lock with compare-and-set, which writes its name only if the value is still "free".
        zh: 每个副本上都是 lock = free。客户端用 CAS（比较并设置）加锁：只有值仍是 free，才写入自己的名字。
      - at: { line: after-b-cas-lock }
        claim: { type: all, conditions: [{ type: operations, outcome: pending, atLeast: 2 }, { type: state, server: 2, key: lock, value: free }, { type: agree }] }
        highlight: client:a client:b overlap
        en: Clients a and b try at the same time. Their coordinators, S1 and S3, first read a quorum. Every reply says "free".
        zh: 客户端 a 和 b 同时加锁。协调节点 S1 和 S3 先各自读取 R 个副本，每个响应都是 free。
      - at: { line: after-b-cas-lock-again }
        claim: { type: all, conditions: [{ type: state, server: 1, key: lock, value: a }, { type: state, server: 3, key: lock, value: b }] }
        highlight: S1 S3 overlap
        en: Both comparisons succeed, so both coordinators start to write. The read and the write are separate rounds, and nothing reserves the key in between.
        zh: 两边的比较都通过了，于是都开始写入。读和写是分开的两轮，中间没有任何机制阻止别人插进来。
      - at: { line: end }
        claim: { type: all, conditions: [{ type: operations, outcome: ok, atLeast: 3 }, { type: state, server: 1, key: lock, value: b }, { type: history, level: linearizable, holds: false }] }
        highlight: client:a client:b overlap
        main: history
        en: Both clients get OK, and both believe that they hold the lock. The replicas say b. No read was stale, yet the history is not linearizable.
        zh: 两个客户端都收到成功响应，都以为自己拿到了锁，而副本上记的是 b。没有发生过期读，这段历史却不满足线性一致性。
    takeaway:
      en: No choice of N, R and W makes compare-and-set atomic. Deciding who was first needs consensus. In Raft, every server applies the two commands in the same order, and the second one fails (§2).
      zh: 无论怎么选 N、R、W，都无法让 CAS 成为原子操作，判定谁先谁后需要共识。在 Raft 中，每个节点按相同顺序应用这两条命令，后一条必然失败（§2）。

  unfinished-write:
    steps:
      - &unfinished
        at: { line: cut-s1-s2 }
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: pending }, { type: state, server: 1, key: x, value: "2" }, { type: state, server: 2, key: x, value: "1" }] }
        highlight: S1 client:a overlap
        en: With R = W = 2, client a writes x = 2. S1 stores it, but both of its links fail before the copies arrive. The write is unfinished, on one replica of the two that it needs.
        zh: R = W = 2，客户端 a 写入 x = 2。S1 保存了它，但消息还没送达，S1 的两条链路就都断了。写入需要两个副本，现在只有一个，尚未完成。
      - at: { line: c-reads-x }
        claim: { type: all, conditions: [{ type: read, client: b, value: "2" }, { type: state, server: 2, key: x, value: "1" }] }
        highlight: S1 S2 client:b overlap:b
        en: The link to S2 returns. Client b reads from S1 and S2, and gets the newer copy, 2. After that, client c starts a read through S3.
        zh: S1 到 S2 的链路恢复了。客户端 b 读取 S1 和 S2，得到较新的值 2。在这之后，客户端 c 才开始通过 S3 读取。
      - at: { line: end }
        claim: { type: all, conditions: [{ type: read, client: c, value: "1" }, { type: operation, client: a, outcome: pending }, { type: history, level: linearizable, holds: false }] }
        highlight: client:b client:c
        main: history
        en: Client c reads from S2 and S3, and gets 1. It does not count as stale, since the write is still unfinished. But x went from 2 back to 1, which linearizability forbids.
        zh: 客户端 c 读取 S2 和 S3，得到 1。写入还没完成，所以这不算过期读；但 x 从 2 退回了 1，违反了线性一致性。
    takeaway:
      en: R + W > N is not enough. It covers only completed writes, and an unfinished one can appear and disappear. Raft applies an entry only once it is committed (§5.3), so no client sees a write that a later read could miss.
      zh: R + W > N 还不够：它只对已完成的写入有效，未完成的写入可能时隐时现。Raft 只应用已提交的条目（§5.3），所以一个值只要被读到过，之后的读取就不会错过它。

  write-back:
    steps:
      - *unfinished
      - at: { line: c-reads-x }
        claim: { type: all, conditions: [{ type: read, client: b, value: "2" }, { type: state, server: 2, key: x, value: "2" }] }
        highlight: S2 client:b overlap:b
        en: The link to S2 returns, and client b reads 2. With *write-back*, a read stores its result on W replicas before it returns, so S2 now has 2 as well.
        zh: S1 到 S2 的链路恢复后，客户端 b 读到 2。启用*回写*时，读取要先把结果写到 W 个副本才返回，所以 S2 上也是 2 了。
      - at: { line: end }
        claim: { type: all, conditions: [{ type: read, client: c, value: "2" }, { type: history, level: linearizable, holds: true }] }
        highlight: client:b client:c overlap
        main: history
        en: Client c reads from S2 and S3, and also gets 2. Once a value has been read, every later quorum contains it. The cost is a second round trip for each read.
        zh: 客户端 c 读取 S2 和 S3，同样得到 2。一个值只要被读到过，之后任意 R 个副本里都有它。代价是每次读取多一个往返。
    takeaway:
      en: Write-back makes plain reads and writes linearizable without a leader. This is the ABD algorithm. It still cannot do compare-and-set, whereas Raft's log can run any deterministic command (§2).
      zh: 加上回写，不需要 Leader 也能让普通读写满足线性一致性，这就是 ABD 算法。但它仍然做不了 CAS，而 Raft 的日志可以执行任何确定性的命令（§2）。

  lossy-network:
    steps:
      - at: { line: at-1-ops-ok }
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: not, condition: { type: agree } }] }
        highlight: client:a overlap
        en: Five replicas use R = W = 3 on a network that loses 30% of all messages. Client a's write of x = 1 is complete, although S2 does not have it yet.
        zh: 五个副本，R = W = 3，网络会丢掉 30% 的消息。客户端 a 写入 x = 1 已经完成，而 S2 还没有收到。
      - at: { line: at-5-ops-ok }
        claim: { type: all, conditions: [{ type: operations, client: a, outcome: ok, atLeast: 3, atMost: 3 }, { type: not, condition: { type: agree } }] }
        highlight: client:a overlap
        en: After each write, client b reads through another server. A coordinator stops resending once W replicas have confirmed, so they still disagree after the write of x = 3.
        zh: 每次写入后，客户端 b 都换一个节点读取。协调节点收到 W 个确认后就不再重发，所以 x = 3 写入完成时，各副本的值并不一致。
      - at: { line: end }
        claim: { type: all, conditions: [{ type: read, client: b, value: "8" }, { type: tally, of: staleReads, atMost: 0 }, { type: tally, of: conflicts, atMost: 0 }] }
        highlight: client:b overlap
        en: After eight writes and eight reads, there is no stale read and no conflict, because 3 + 3 > 5. Smaller quorums give no such guarantee.
        zh: 八次写入、八次读取之后，没有过期读，也没有写冲突，因为 3 + 3 > 5。R 或 W 再小一些，就没有这个保证了。
    takeaway:
      en: With one request at a time, any R and W with R + W > N are safe. Below that, a correct result is luck. Raft uses majorities both to commit and to elect, so both continue while a minority is down (§2).
      zh: 请求不并发时，只要 R + W > N 就不会出错；不满足时，结果正确只是运气。Raft 的提交和选举都使用多数派，因此少数节点宕机时两者都能继续（§2）。

explore:
  run: lossy-network
  sliders:
    - { en: N (replicas), zh: N（副本数）, min: 1, max: 5, step: 1, set: [/cluster/design/n] }
    - { en: R (read quorum), zh: R（读取的副本数）, min: 1, max: 5, step: 1, set: [/cluster/design/r] }
    - { en: W (write quorum), zh: W（写入的副本数）, min: 1, max: 5, step: 1, set: [/cluster/design/w] }
  readouts: [staleReads, conflicts]
