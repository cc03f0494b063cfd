version: 1
id: task-install-snapshot
title:
  en: Catch up without InstallSnapshot
  zh: 不靠 InstallSnapshot 追上进度
lessons: [install-snapshot]
brief:
  en: S3 is down and has missed five writes. One of the other two servers is short of disk space and must compact its log. Choose which, so that S3 can still catch up without a snapshot transfer.
  zh: S3 宕机，错过了 5 次写入。另外两个节点中要有一个压缩日志来腾出磁盘空间。请选对节点，让 S3 不必传输快照也能追上。
start:
  lesson: install-snapshot
  step: 1
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
highlight: state
allow:
  - { type: snapshot, server: [1, 2] }
  - { type: restart, server: 3 }
goal:
  - reach: { type: any, conditions: [{ type: snapshot, server: 1, index: 6 }, { type: snapshot, server: 2, index: 6 }] }
    en: Compact one log while S3 is down.
    zh: 趁 S3 宕机，压缩一个节点的日志。
  - reach: { type: state, server: 3, key: x, value: "3" }
    en: Bring S3 up to x = 3, without InstallSnapshot.
    zh: 不用 InstallSnapshot，让 S3 追到 x = 3。
  - en: When does a leader have to send InstallSnapshot?
    zh: Leader 什么时候必须发送 InstallSnapshot？
    answer:
      - en: Whenever a follower restarts
        zh: 每当 Follower 重启时
        reason:
          en: S3 has just restarted, and AppendEntries was enough.
          zh: S3 刚刚重启过，只靠 AppendEntries 就追上了。
      - en: When it has discarded entries that a follower needs
        zh: 它已丢弃 Follower 需要的条目时
        correct: true
      - en: As soon as any server in the cluster has taken a snapshot
        zh: 只要集群中有任何一个节点生成过快照
        reason:
          en: S2 has taken one. The leader does not even know about it.
          zh: S2 就生成过快照，Leader 对此毫不知情。
deadEnds:
  - when: { type: status, server: 3, status: up }
    during: [1]
    en: S3 is back before any log was compacted. Undo, and take the snapshot first.
    zh: 还没压缩日志，S3 就重启了。请撤销，先生成快照。
  - when: { type: message, kind: InstallSnapshot }
    during: [2]
    en: S1 has discarded the entries that S3 needs, so it sends its snapshot. Undo, and leave the leader's log alone.
    zh: S1 已丢弃 S3 需要的条目，只好发送快照。请撤销，不要压缩 Leader 的日志。
hints:
  - en: From which server does S3 get its entries?
    zh: S3 的条目是从哪个节点得到的？
  - en: Take the snapshot on S2, restart S3, and wait a second.
    zh: 让 S2 生成快照，重启 S3，然后等一秒。
solution:
  - { type: snapshot, server: 2 }
  - { type: restart, server: 3 }
  - { type: wait, ms: 1000 }
  - { type: answer, option: 2 }
explanation:
  en: Entries flow only from the leader, so only its log matters. S1 still had entries 2 to 6 and sent them with AppendEntries. InstallSnapshot is needed only when a follower's `nextIndex` falls within the part that the leader has discarded (§7).
  zh: 条目只会从 Leader 流向 Follower，所以只有 Leader 的日志起作用。S1 还保留着条目 2 到 6，用 AppendEntries 就能补齐。只有 Follower 的 `nextIndex` 落在 Leader 已丢弃的范围内，才需要 InstallSnapshot（§7）。
  event: { kind: entriesAppended, server: 3 }
