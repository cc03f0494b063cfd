version: 1
id: task-stale-snapshot
title: { en: Let the snapshot arrive first, zh: 让快照先到 }
lessons: [stale-snapshot]
brief:
  en: Messages from S1 to S2 arrive only when you deliver them. Older AppendEntries carry entries 2 and 3, and a newer InstallSnapshot covers entries 1 and 2. In the lesson the entries came first. Try the other order.
  zh: S1 发往 S2 的消息只有在你投递时才会送达。较早的 AppendEntries 带着条目 2 和 3，较晚的 InstallSnapshot 覆盖条目 1 和 2。课程里是条目先到，这次换个顺序。
start:
  lesson: stale-snapshot
  step: 2
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
highlight: state
allow:
  - { type: deliver, message: { kind: [AppendEntries, InstallSnapshot], from: 1, to: 2 } }
goal:
  - reach: { type: snapshot, server: 2, index: 2 }
    en: S2 installs the snapshot before it has entry 2.
    zh: 让 S2 在收到条目 2 之前安装快照。
  - reach:
      type: all
      conditions:
        - { type: entry, server: 2, command: y=2 }
        - { type: committed, server: 1, index: 3 }
    en: Get y = 2 to S2, so that S1 commits it.
    zh: 把 y = 2 送到 S2，使 S1 提交它。
  - en: One late AppendEntries carried entry 2, which the snapshot already covered. What did S2 do with that entry?
    zh: 有一条迟到的 AppendEntries 带着条目 2，而快照已经包含了它。S2 如何处理这个条目？
    answer:
      - en: It applied the entry a second time
        zh: 再应用一次
        reason:
          en: "`lastApplied` was already 2, and never goes back on a running server."
          zh: "`lastApplied` 已经是 2，节点运行期间它不会回退。"
      - en: It dropped the snapshot and stored the entry
        zh: 丢掉快照，改存这个条目
        reason:
          en: S2 still has its snapshot, and its log begins at index 3.
          zh: S2 的快照还在，日志从索引 3 开始。
      - { en: It skipped the entry, zh: 直接跳过, correct: true }
deadEnds:
  - when: { type: entry, server: 2, index: 2 }
    during: [1]
    en: Entry 2 arrived first, as in the lesson. Undo, and deliver the InstallSnapshot.
    zh: 条目 2 先到了，和课程里一样。请撤销，先投递 InstallSnapshot。
hints:
  - en: Deliver the InstallSnapshot first.
    zh: 先投递 InstallSnapshot。
  - en: Deliver two AppendEntries, and let the replies reach S1.
    zh: 再投递两条 AppendEntries，并让响应到达 S1。
solution:
  - { type: deliver, message: { kind: InstallSnapshot, from: 1, to: 2 } }
  - { type: deliver, message: { kind: AppendEntries, from: 1, to: 2 } }
  - { type: deliver, message: { kind: AppendEntries, from: 1, to: 2 } }
  - wait
  - { type: answer, option: 3 }
explanation:
  en: A snapshot covers only committed entries, so a late copy of one of them tells S2 nothing new. Entry 3 passed the consistency check against the last index and term of the snapshot. In either order, S2 ends with a snapshot up to entry 2, followed by entry 3 (§7, Figure 13).
  zh: 快照只包含已提交的条目，这些条目迟到的副本对 S2 没有新信息。条目 3 则凭快照记录的最后索引和任期通过了一致性检查。无论哪种顺序，S2 最终都是止于条目 2 的快照加上条目 3（§7，图 13）。
  event: { kind: snapshotInstalled, server: 2, data: { index: 2 } }
