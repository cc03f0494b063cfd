version: 1
id: task-lease-and-clock
title:
  en: Make a lease outlive its leader
  zh: 让租约比 Leader 活得更久
lessons: [lease-and-clock]
brief:
  en: S1 is cut off and holds a lease that allows for 25% clock drift. S2 and S3 refuse all votes for 1000 ms after its last heartbeat. Pausing a server also stops its clock. Get a stale value out of S1.
  zh: S1 被隔离，持有的租约预留了 25% 的时钟漂移余量。在它最后一次心跳之后的 1000 ms 内，S2 和 S3 拒绝一切投票。暂停节点时，它的时钟也会停止。请从 S1 读出一个过期的值。
start: { lesson: lease-and-clock, step: 2, cluster: { options: { electionTimeoutMs: [1000, 3600000] } } }
highlight: state
allow:
  - { type: pause, server: 1 }
  - { type: resume, server: 1 }
  - { type: timeout, server: 2 }
  - { type: clientWrite, client: w, key: x, value: new, server: 2 }
  - { type: clientRead, client: b, key: x, server: 1, mode: lease }
goal:
  - reach:
      type: all
      conditions: [{ type: state, server: 2, key: x, value: new }, { type: operation, client: w, outcome: ok }]
    en: Client w writes x = new through a new leader.
    zh: 客户端 w 通过新 Leader 写入 x = new。
  - reach: { type: tally, of: staleReads }
    en: After that, client b reads "old" from S1.
    zh: 在这之后，客户端 b 从 S1 读到“old”。
  - en: What would have prevented this stale read, however long the pause?
    zh: 无论暂停多久，哪种做法都能避免这次过期读？
    answer:
      - en: A larger margin for clock drift
        zh: 更大的漂移余量
        reason:
          en: A clock that stands still for long enough exceeds any margin.
          zh: 时钟停得足够久，任何余量都不够。
      - en: A round of heartbeats before answering
        zh: 响应之前先进行一轮心跳
        correct: true
      - en: Turning on check-quorum
        zh: 开启 CheckQuorum
        reason:
          en: It is already on, but it runs on the same stopped clock.
          zh: 它本来就开着，但用的是同一个停住的时钟。
deadEnds:
  - when: { type: role, server: 1, role: follower }
    during: [1, 2]
    en: S1's clock kept running, so its lease has expired and it has stepped down. Undo, and stop its clock while the lease is valid.
    zh: S1 的时钟一直在走，租约已过期，它也退位了。请撤销，趁租约有效时让它的时钟停下。
hints:
  - en: S1 measures the lease on its own clock. Pause it before any time passes.
    zh: S1 用自己的时钟计算租约，请在时间前进之前暂停它。
  - en: Wait 1 s, so that S3 will vote. Then time out S2, and write once it leads.
    zh: 等待 1 秒，S3 才肯投票。然后触发 S2 超时，等它当选后写入。
  - en: When the write has completed, resume S1 and read at once.
    zh: 写入完成后，让 S1 恢复运行并立即读取。
solution:
  - { type: pause, server: 1 }
  - { type: wait, ms: 1000 }
  - { type: timeout, server: 2 }
  - wait
  - { type: clientWrite, client: w, key: x, value: new, server: 2 }
  - wait
  - { type: resume, server: 1 }
  - { type: clientRead, client: b, key: x, server: 1, mode: lease }
  - { type: answer, option: 2 }
explanation:
  en: By S1's clock almost no time had passed, so it trusted a lease that had long expired. A lease is safe only if clock drift is bounded, and a suspended virtual machine can break any bound. ReadIndex asks a majority instead of a clock (§8, dissertation §6.4.1).
  zh: 按 S1 的时钟，时间几乎没有流逝，于是它相信了一份早已过期的租约。只有时钟漂移有上界，租约才安全，而虚拟机挂起可以突破任何上界。ReadIndex 询问的是多数派，不依赖时钟（§8，博士论文 §6.4.1）。
  event: { kind: returned, data: { client: b, result: old } }
