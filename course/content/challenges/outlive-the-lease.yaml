version: 1
id: outlive-the-lease
title: { en: Fool a lease, zh: 骗过租约 }
level: hard
lessons: [lease-and-clock]
brief:
  en: Every rule is on. After a round of heartbeats, followers support no other candidate for 1 s, so S1 answers reads on its own for a little less than that. Get a stale read out of it. You control the clocks and the timeouts.
  zh: 所有规则都已开启。每轮心跳之后，Follower 在 1 秒内不会支持其他 Candidate，所以 S1 可以在略短于 1 秒的租约内直接响应读请求。请让它返回过期数据。时钟和超时由你控制。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      options: { electionTimeoutMs: [1000, 1200000], heartbeatMs: 100, leaseDriftPermille: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { atMs: 1000, do: { type: timeout, server: 1 } }
      - { when: { type: committed, server: 3, index: 1 }, do: { type: clientWrite, client: a, key: x, value: old } }
      - { when: { type: committed, server: 3, index: 2 } }
      - { afterMs: 30 }
highlight: state
allow:
  - { type: setClockRate, server: 1, permille: [250, 2000] }
  - { type: isolate, server: 1 }
  - { type: timeout, server: [2, 3] }
  - { type: clientWrite, client: a, key: x, value: new }
  - { type: clientRead, client: b, key: x, server: 1, mode: lease }
goal:
  - { reach: { type: operations, client: a, outcome: ok, atLeast: 2 }, en: Client a gets OK for `x=new`, zh: 客户端 a 写入 `x=new` 并收到 OK }
  - reach: { type: all, conditions: [{ type: read, client: b, value: old }, { type: violation, invariant: I29 }] }
    en: After that, client b reads `old` from S1
    zh: 此后，客户端 b 从 S1 读到 `old`
deadEnds:
  - when: { type: state, server: 1, key: x, value: new }
    en: S1 has applied `new` itself. The write must go through another leader.
    zh: S1 自己已经应用了 `new`。这次写入得交给另一个 Leader。
  - when: { type: role, server: 1, role: follower }
    en: By its own clock, S1 has heard no majority for too long. Its lease is over, and it has stepped down.
    zh: 按 S1 自己的时钟，它已经太久没联系上多数派：租约到期，它也退位了。
hints:
  - en: S1 measures the lease on its own clock. When would it believe that less time has passed than really has?
    zh: S1 用自己的时钟计算租约。什么情况下，它以为过去的时间比实际的短？
  - en: Slow down the clock of S1, isolate it, and wait 1 s. Elect S2, write there, and read at S1.
    zh: 调慢 S1 的时钟，隔离它，等待 1 秒。选出 S2 并向它写入，再从 S1 读取。
solution:
  - { type: setClockRate, server: 1, permille: 250 }
  - { type: isolate, server: 1 }
  - { type: wait, ms: 1000 }
  - { type: timeout, server: 2 }
  - wait
  - { type: clientWrite, client: a, key: x, value: new, server: 2 }
  - wait
  - { type: clientRead, client: b, key: x, server: 1, mode: lease }
explanation:
  en: The followers' promise had run out, but by its slow clock S1 still held the lease. This lease allows for 10% of clock drift, and you gave it far more. A lease makes safety depend on clocks. ReadIndex costs a round trip and needs no clock (dissertation §6.4.1).
  zh: Follower 的承诺早已到期，可按 S1 的慢时钟，租约仍然有效。这个租约只容许 10% 的时钟漂移，而你制造的漂移远超于此。租约让安全性依赖时钟；ReadIndex 多花一次往返，却不依赖时钟（博士论文 §6.4.1）。
  event: { kind: violated, data: { invariant: I29 } }
