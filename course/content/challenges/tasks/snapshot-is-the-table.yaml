version: 1
id: task-snapshot-is-the-table
title: { en: Restart with nothing to replay, zh: 重启后无需重放 }
lessons: [snapshot-is-the-table]
brief:
  en: All servers have applied 182 entries, and their snapshots end at entry 150. Give S2 a newer snapshot, and compare its restart with S3's.
  zh: 所有节点都已应用 182 个条目，快照都止于条目 150。给 S2 生成一份更新的快照，再比较它和 S3 的重启过程。
start:
  lesson: snapshot-is-the-table
  step: 3
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
highlight: state
allow:
  - { type: snapshot, server: 2 }
  - { type: crash, server: [2, 3] }
  - restart
goal:
  - reach: { type: snapshot, server: 2, index: 182 }
    en: Empty S2's log without losing data.
    zh: 在不丢数据的前提下清空 S2 的日志。
  - reach:
      type: all
      conditions:
        - { type: status, server: 2, status: crashed }
        - { type: status, server: 3, status: crashed }
    en: Have S2 and S3 down at the same time.
    zh: 让 S2 和 S3 同时处于宕机状态。
  - reach:
      type: all
      conditions:
        - { type: status, server: 2, status: up }
        - { type: status, server: 3, status: up }
        - { type: agree }
    en: Bring both back, until their state equals S1's.
    zh: 重启它们，直到状态与 S1 相同。
  - en: How many entries did each have to replay?
    zh: 它们各自重放了多少个条目？
    answer:
      - en: "S2: 32, S3: 32"
        zh: S2：32，S3：32
        reason:
          en: The new snapshot of S2 already contains the effect of entries 151 to 182.
          zh: S2 的新快照已经包含了条目 151 到 182 的效果。
      - { en: "S2: 0, S3: 32", zh: S2：0，S3：32, correct: true }
      - en: "S2: 0, S3: 182"
        zh: S2：0，S3：182
        reason:
          en: S3 has a snapshot too. It covers entries 1 to 150.
          zh: S3 也有快照，覆盖了条目 1 到 150。
hints:
  - en: A snapshot replaces every entry that the server has applied.
    zh: 快照可以取代节点已应用的全部条目。
  - en: Take a snapshot on S2. Crash S2 and S3, restart both, and let it play.
    zh: 让 S2 生成快照，再让 S2 和 S3 宕机并重启，然后继续运行。
solution:
  - { type: snapshot, server: 2 }
  - { type: crash, server: 2 }
  - { type: crash, server: 3 }
  - { type: restart, server: 2 }
  - { type: restart, server: 3 }
  - wait
  - { type: answer, option: 2 }
explanation:
  en: A restarted server loads its snapshot and replays only the entries after it. S2 had its whole table at once. S3 started from entry 150, and replayed 32 entries once the leader told it that they were committed. Frequent snapshots cost disk writes, but shorten a restart (§7).
  zh: 节点重启时先加载快照，只重放快照之后的条目。S2 一启动就有完整的表；S3 从条目 150 起步，等 Leader 告知提交位置后又重放了 32 个条目。快照越频繁，写盘越多，重启也越快（§7）。
  event: { kind: commitAdvanced, server: 3, data: { from: 150, to: 182 } }
