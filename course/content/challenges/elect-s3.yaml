version: 1
id: elect-s3
title: { en: Make S3 the leader, zh: 让 S3 当上 Leader }
level: easy
lessons: [first-election, election-restriction]
brief:
  en: The leader S1 has crashed for good, and you want S3 to succeed it. But S3 was down when `x=1` was written. No server times out unless you tell it to.
  zh: Leader S1 宕机且无法恢复，你想让 S3 接任。可是写入 `x=1` 时 S3 恰好不在线。节点不会自行超时，选举由你发起。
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
      - { do: { type: crash, server: 3 } }
      - { do: { type: propose, server: 1, command: x=1 } }
      - { when: { type: committed, server: 2, index: 2 } }
      - { afterMs: 30, do: { type: crash, server: 1 } }
      - { afterMs: 30, do: { type: restart, server: 3 } }
allow:
  - timeout
goal:
  - { reach: { type: leader, server: 3 }, en: S3 is the leader, zh: S3 成为 Leader }
hints:
  - en: S3 needs the vote of S2. Compare their logs.
    zh: S3 需要 S2 的那一票。比较一下两者的日志。
  - en: Only a leader can give S3 the entry that it lacks. Let S2 lead first, then time out S3.
    zh: 只有 Leader 能帮 S3 补上缺少的条目。先让 S2 当选，再让 S3 超时。
solution:
  - { type: timeout, server: 2 }
  - wait
  - { type: timeout, server: 3 }
  - wait
explanation:
  en: S2 led first and brought the log of S3 up to date, so it could then give S3 its vote. It refuses any candidate whose log is less up to date, however high the term (§5.4.1). Entries flow only from a leader, so another server had to lead first.
  zh: S2 先当选并帮 S3 补齐了日志，之后才肯把票投给 S3。只要 Candidate 的日志比自己旧，任期再高，S2 也不会投票（§5.4.1）。日志只从 Leader 流向 Follower，所以必须先由别的节点当选。
  event: { kind: voteGranted, server: 2, data: { candidate: 3 } }
