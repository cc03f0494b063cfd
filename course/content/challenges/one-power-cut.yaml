version: 1
id: one-power-cut
title: { en: Lose a write with one crash, zh: 只宕机一次，丢掉一次写入 }
level: hard
lessons: [ack-before-fsync, case-ack-before-sync]
without: persistLog
brief:
  en: These followers acknowledge entries before they are on disk, and their disks are slow. Lose an acknowledged write with a single crash. No server times out unless you tell it to.
  zh: 这里的 Follower 不等条目落盘就确认，而且磁盘很慢。只用一次宕机，让一次已确认的写入丢失。节点不会自行超时，选举由你发起。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false, persistLog: false }
      options: { electionTimeoutMs: [600000, 1200000], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { do: { type: timeout, server: 1 } }
      - { when: { type: committed, server: 3, index: 1 } }
      - { afterMs: 30 }
      - { do: { type: setDiskLatency, server: 2, ms: 150 } }
      - { do: { type: setDiskLatency, server: 3, ms: 150 } }
highlight: durable
allow:
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - timeout
  - isolate
  - heal
  - crash
  - restart
goal:
  - { reach: { type: operation, client: a, outcome: ok }, en: The client gets OK for `x=1`, zh: 客户端写入 `x=1` 并收到 OK }
  - { reach: { type: violation, invariant: I4 }, en: A later leader does not have that entry, zh: 之后的某个 Leader 没有这个条目 }
  - { limit: 1, of: [crash], en: Crash only once, zh: 只宕机一次 }
  - { limit: 1, of: [clientWrite], en: Write only once, zh: 只写入一次 }
deadEnds:
  - when: { type: all, conditions: [{ type: any, conditions: [{ type: durable, server: 2, index: 2 }, { type: durable, server: 3, index: 2 }] }, { type: any, conditions: [{ type: entry, server: 2, index: 2, term: 1 }, { type: entry, server: 3, index: 2, term: 1 }] }] }
    en: The entry has reached a follower's disk. Two of three disks have it, so no crash can lose it.
    zh: 条目已在一个 Follower 上落盘。三块磁盘中有两块存着它，宕机再也丢不掉它了。
hints:
  - en: A crash erases only one copy. Make sure that the other follower never gets one.
    zh: 一次宕机只能抹掉一个副本，所以别让另一个 Follower 收到条目。
  - en: Isolate S3 and write. As soon as the client has its OK, crash and restart S2. Then let S2 and S3 hold an election without S1.
    zh: 隔离 S3 后写入。客户端一收到 OK，就让 S2 宕机并重启。然后撇开 S1，让 S2 和 S3 选举。
solution:
  - { type: isolate, server: 3 }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - wait
  - { type: crash, server: 2 }
  - { type: restart, server: 2 }
  - heal
  - { type: isolate, server: 1 }
  - { type: timeout, server: 3 }
  - wait
best:
  moves:
    - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
    - { type: wait, until: change }
    - { type: crash, server: 2 }
    - { type: timeout, server: 3 }
    - { type: restart, server: 2 }
    - wait
    - wait
  reason:
    en: A higher term does the work of a partition. Time out S3 as soon as S2 has the entry, and S3 ignores its own copy, which is from term 1.
    zh: 更高的任期可以代替网络分区。S2 刚收到条目就触发 S3 超时，S3 便会忽略发给自己的那份任期 1 的消息。
explanation:
  en: The leader counted a copy that was only in memory. One crash left the committed entry on a single server, and the other two elected a leader without it. A Raft follower persists entries before it acknowledges them (Figure 2).
  zh: Leader 把一个只在内存里的副本算进了多数派。一次宕机之后，已提交的条目只剩一份，另外两个节点便选出了没有它的 Leader。Raft 要求 Follower 先持久化条目，再确认（Figure 2）。
  event: { kind: violated, data: { invariant: I4 } }
withRule:
  en: The follower answers only when the entry is on its disk. The client waits longer for its OK, and the crash loses nothing.
  zh: Follower 等条目落盘后才确认。客户端要多等一会儿才收到 OK，但宕机不会丢失任何数据。
  event: { kind: writeDurable, server: 2 }
