version: 1
id: force-a-snapshot
title: { en: Make the leader send a snapshot, zh: 让 Leader 发送快照 }
level: easy
lessons: [install-snapshot, compaction]
brief:
  en: A leader repairs a follower with log entries whenever it can. Leave S1 no choice but to send S3 a snapshot.
  zh: 只要还有可能，Leader 就会用日志条目帮 Follower 追赶。请让 S1 别无选择，只能给 S3 发快照。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false }
      options: { electionTimeoutMs: [600000, 1200000], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { do: { type: timeout, server: 1 } }
      - { when: { type: committed, server: 3, index: 1 } }
      - { afterMs: 30 }
highlight: state
allow:
  - { type: clientWrite, client: a, key: x, value: ["1", "2"], server: 1 }
  - { type: snapshot, server: [1, 2] }
  - { type: crash, server: [2, 3] }
  - restart
goal:
  - { reach: { type: snapshot, server: 3, index: 1 }, en: S3 installs a snapshot from the leader, zh: S3 安装了 Leader 发来的快照 }
hints:
  - en: S3 must need an entry that S1 has discarded.
    zh: 要让 S3 需要的条目恰好已被 S1 丢弃。
  - en: Crash S3 and commit a write without it. Take a snapshot on S1 before you restart S3.
    zh: 让 S3 宕机，趁它不在时提交一次写入。先在 S1 上生成快照，再重启 S3。
solution:
  - { type: crash, server: 3 }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - wait
  - { type: snapshot, server: 1 }
  - { type: restart, server: 3 }
  - wait
explanation:
  en: The snapshot replaced the entry that S3 needed next, so S1 had to send InstallSnapshot (§7). Here one missed entry cost a copy of the whole state. That is why real systems keep some of the log behind a snapshot.
  zh: S3 接下来需要的条目已被快照取代，S1 只好发送 InstallSnapshot（§7）。哪怕只差一个条目，也得传输整个状态。所以实际系统生成快照后，通常还会保留一段旧日志。
  event: { kind: snapshotInstalled, server: 3 }
