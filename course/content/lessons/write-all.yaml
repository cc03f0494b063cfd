keywords: [write-all, synchronous replication, primary-backup, ROWA, why majority, availability, 全同步复制, 同步复制, 主备复制, 为什么是多数派, 可用性]

runs:
  main:
    label: { en: Backup down, zh: 备节点宕机 }
    steps:
      - at: { line: after-a-writes-x-1 }
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: pending }, { type: message, from: 1, atLeast: 2 }] }
        highlight: "S1 client:a"
        en: This cluster does not run Raft. S1 is a fixed primary. It stores client a's write of x = 1 and sends it to both other servers.
        zh: 这个集群运行的不是 Raft。S1 是固定的主节点，它保存客户端 a 写入的 x = 1，再发给另外两个节点。
      - at: { line: after-a-writes-x-1-again }
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: agree }] }
        highlight: "client:a"
        en: Both have confirmed, so S1 answers OK. An acknowledged write is on every server, and any one disk is enough to recover it.
        zh: 两个节点都确认后，S1 才返回成功。已确认的写入保存在每个节点上，只要还剩一块磁盘就能恢复。
      - at: { line: b-reads-x }
        predict:
          en: Now S3 crashes, and client a writes x = 2. Two of the three servers are running. What does the client get?
          zh: 接下来 S3 宕机，客户端 a 写入 x = 2。三个节点中还有两个在运行，客户端会得到什么？
          options:
            - { en: OK once S2 has stored it, zh: S2 写入后收到成功响应 }
            - { en: No answer, zh: 得不到响应, correct: true }
          reason:
            en: The primary promises that every server has an acknowledged write. It cannot keep that promise without S3.
            zh: 主节点承诺已确认的写入在每个节点上都有。少了 S3，它就无法兑现。
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: pending }, { type: status, server: 3, status: crashed }, { type: state, server: 2, key: x, value: "2" }, { type: read, client: b, value: "2" }] }
        highlight: "S3 client:a"
        en: S1 and S2 both have x = 2, and client b can read it. But a full second later, client a is still waiting, because S3 has not confirmed.
        zh: S1 和 S2 都已保存 x = 2，客户端 b 也能读到。但 S3 没有确认，整整一秒过去了，客户端 a 还在等。
      - at: { line: after-c-writes-y-1 }
        claim: { type: operations, outcome: unknown, atLeast: 2, atMost: 2 }
        highlight: "client:a client:c"
        en: Client a times out. So does client c, which writes another key. One failed server stops all writes, so each server you add makes an outage more likely.
        zh: 客户端 a 超时了，写另一个键的客户端 c 也超时了。一个节点故障就让所有写入停摆，所以节点越多，越容易不可用。
      - at: { line: end }
        claim: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: agree }, { type: state, server: 3, key: y, value: "1" }] }
        highlight: "S3 client:a"
        en: S3 restarts and receives what it missed, including the writes that timed out. Only now can client a write x = 3. Nothing was lost, but writes were down for as long as S3 was.
        zh: S3 重启后补齐了缺失的写入，包括已经超时的那些。客户端 a 这才写入了 x = 3。数据没有丢，但 S3 宕机多久，写入就停了多久。
    takeaway:
      en: Waiting for every replica lets any one server stop all writes. Raft waits only for a majority, so a minority can be slow or down (§2). The election restriction ensures that each new leader still has every committed entry (§5.4.1).
      zh: 等待所有副本，意味着任何一个节点都能卡住全部写入。Raft 只等多数派，少数节点变慢或宕机都不影响服务（§2）；再由选举限制保证新 Leader 拥有全部已提交的条目（§5.4.1）。

  all-up:
    steps:
      - at: { line: c-writes-x-2 }
        claim: { type: all, conditions: [{ type: operations, outcome: pending, atLeast: 2 }, { type: state, server: 1, key: x, value: "2" }] }
        highlight: "S1 client:a client:c"
        en: In this run no server fails. Client a writes x = 1, and client c writes x = 2 before a has its answer. Both writes pass through S1, which decides their order.
        zh: 这次没有节点故障。客户端 a 写 x = 1，还没等到响应，客户端 c 又写了 x = 2。两次写入都经过 S1，顺序由它决定。
      - at: { line: d-reads-x }
        claim: { type: all, conditions: [{ type: agree }, { type: read, client: d, value: "2" }, { type: operation, client: c, outcome: ok }] }
        highlight: "client:d"
        en: Both writes are acknowledged, and every server ends with the one that S1 ordered last. Client d reads x = 2.
        zh: 两次写入都已确认，每个节点上留下的都是 S1 排在后面的那一次。客户端 d 读到 x = 2。
      - at: { line: b-reads-x }
        claim: { type: all, conditions: [{ type: read, client: b, value: "3" }, { type: history, level: linearizable, holds: true }] }
        highlight: "client:a client:b"
        en: Client a writes x = 3, and client b reads it. Every read in the history returned the latest value, as if there were a single server.
        zh: 客户端 a 写入 x = 3，客户端 b 随后读到了它。历史中每次读取返回的都是最新值，就像只有一个节点。
    takeaway:
      en: While all servers run, one primary that orders all requests is linearizable. Raft's leader orders them in the same way (§5.3). The rest of Raft exists to keep working when servers fail.
      zh: 没有故障时，由一个主节点给所有请求排序就能满足线性一致性。Raft 的 Leader 也是这样排序的（§5.3），其余机制都是为了在故障时继续工作。

  primary-down:
    steps:
      - at: { line: crash-s1 }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: state, server: 2, key: x, value: "1" }, { type: agree }] }
        highlight: S1
        en: Client a has written x = 1 to all three servers. This time the server that crashes is the primary, S1.
        zh: 客户端 a 已把 x = 1 写到三个节点上。这次宕机的是主节点 S1。
      - at: { line: a-writes-x-2 }
        claim: { type: operation, client: a, outcome: fail }
        highlight: "S2 client:a"
        en: Client a sends x = 2 to S2, which refuses it. Only S1 accepts writes, and this design has no way to choose another primary.
        zh: 客户端 a 把 x = 2 发给 S2，遭到拒绝。只有 S1 能接受写入，而这种设计没有更换主节点的办法。
      - at: { line: b-reads-x }
        claim: { type: read, client: b, value: "1" }
        highlight: "S2 client:b"
        en: Client b can still read x = 1 from S2. The data has survived, but it cannot change until S1 returns.
        zh: 客户端 b 仍能从 S2 读到 x = 1。数据还在，但 S1 恢复之前无法修改。
    takeaway:
      en: A fixed primary is a single point of failure. In Raft, the remaining majority elects a new leader and continues (§5.2).
      zh: 固定的主节点是单点故障。在 Raft 中，剩下的多数派会选出新 Leader，继续提供服务（§5.2）。
