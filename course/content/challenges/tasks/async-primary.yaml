version: 1
id: task-async-primary
title: { en: Fail over without losing the write, zh: 故障切换，但不丢写入 }
lessons: [async-primary]
brief:
  en: S1 is the primary. It acknowledges a write at once, and here it replicates only when you tell it to. Write x = 2, then replace S1 so that the value survives.
  zh: S1 是主节点，收到写入就立即响应，而且只在你下令时才复制。先写入 x = 2，再换掉 S1，并且保住这个值。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      design: { type: asyncPrimary, copyMs: 600000 }
      network: { latencyMs: [10, 10] }
    script:
      - { atMs: 10, do: { type: clientWrite, client: a, key: x, value: "1" } }
      - { afterMs: 10, do: { type: heartbeat, server: 1 } }
      - { afterMs: 30 }
allow:
  - { type: clientWrite, client: a, key: x, value: "2", server: 1 }
  - { type: heartbeat, server: 1 }
  - { type: crash, server: 1 }
  - { type: timeout, server: [2, 3] }
  - { type: clientRead, client: b, key: x, server: [2, 3] }
goal:
  - reach: { type: operations, client: a, outcome: ok, atLeast: 2 }
    en: Client a writes x = 2 and gets OK.
    zh: 客户端 a 写入 x = 2，并收到成功响应。
  - reach: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: read, client: b, value: "2" }] }
    en: With S1 crashed, client b reads x = 2 from a new primary.
    zh: S1 宕机后，客户端 b 从新的主节点读到 x = 2。
  - en: When could S1 have answered OK without risking the write?
    zh: S1 要等到什么时候再返回成功，这次写入才不会有丢失的风险？
    answer:
      - en: As soon as the write was on its own disk
        zh: 写入保存到它自己的磁盘之后
        reason: { en: The new primary cannot read the disk of a crashed server., zh: 新的主节点读不到宕机节点的磁盘。 }
      - en: As soon as it had sent a copy to each of the backups
        zh: 向每个备节点发出副本之后
        reason: { en: "A message can be lost, and S1 would not know.", zh: 消息可能丢失，而 S1 无从得知。 }
      - { en: Once its successor had confirmed the copy, zh: 继任者确认收到副本之后, correct: true }
deadEnds:
  - when:
      type: all
      conditions:
        - { type: status, server: 1, status: crashed }
        - { type: message, from: 1, atMost: 0 }
        - { type: not, condition: { type: any, conditions: [{ type: state, server: 2, key: x, value: "2" }, { type: state, server: 3, key: x, value: "2" }] } }
    en: S1 is down, and no backup has x = 2. Undo, and let the write reach a backup first.
    zh: S1 已宕机，而没有任何备节点持有 x = 2。请撤销，先让写入到达备节点。
hints:
  - en: Look at the backups after the OK. Do they have x = 2?
    zh: 收到成功响应后看看备节点，它们有 x = 2 吗？
  - en: Replicate from S1 and let the copy arrive. Then crash S1, promote S2 and read from it.
    zh: 让 S1 立即复制，等副本送达。然后让 S1 宕机，把 S2 升为主节点，再从它读取。
solution:
  - { type: clientWrite, client: a }
  - { type: heartbeat, server: 1 }
  - wait
  - { type: crash, server: 1 }
  - { type: timeout, server: 2 }
  - { type: clientRead, client: b, server: 2 }
  - { type: answer, option: 3 }
explanation:
  en: The write survived only because the copy arrived before the promotion. The OK came earlier, so it promised nothing. Raft answers once a majority has stored the entry (§5.3), and elects only a server that has it (§5.4.1).
  zh: 写入之所以保住，只是因为副本赶在切换之前送达了。成功响应发得更早，其实什么也保证不了。Raft 等多数派保存条目之后才响应（§5.3），而且只有持有该条目的节点才能当选（§5.4.1）。
  event: { kind: tookOver }
