version: 1
id: task-compaction
title: { en: Where does a snapshot end?, zh: 快照止于哪个条目？ }
lessons: [compaction]
brief:
  en: S2 stores four entries, and its reply for the last one is still on its way to S1. Take a snapshot on S2 at this moment, and see how much of its log goes.
  zh: S2 存有 4 个条目，它对最后一个条目的响应还在发往 S1 的途中。此刻让 S2 生成快照，看看日志能压缩掉多少。
start:
  lesson: compaction
  step: 1
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
highlight: state
allow:
  - { type: snapshot, server: [1, 2, 3] }
goal:
  - reach: { type: snapshot, server: 2, index: 3 }
    en: Take a snapshot on S2 before any time passes.
    zh: 不要等待，立即让 S2 生成快照。
  - en: The snapshot ends at entry 3. Why did S2 keep entry 4?
    zh: 快照止于条目 3。S2 为什么保留了条目 4？
    answer:
      - en: A log must always keep its last entry
        zh: 日志必须保留最后一个条目
        reason:
          en: A log may be empty. The snapshot keeps the last index and term for the consistency check.
          zh: 日志可以为空。快照会保存最后的索引和任期，供一致性检查使用。
      - en: It needs permission from the leader
        zh: 需要 Leader 批准
        reason:
          en: Each server compacts on its own, and asks nobody.
          zh: 每个节点独立压缩日志，不需要征求同意。
      - en: It had not applied that entry
        zh: 它还没有应用这个条目
        correct: true
  - reach: { type: snapshot, server: 2, index: 4 }
    en: Get entry 4 into S2's snapshot.
    zh: 让 S2 的快照包含条目 4。
deadEnds:
  - when: { type: committed, server: 1, index: 4 }
    during: [1]
    en: Entry 4 has committed in the meantime. Undo, and take the snapshot first.
    zh: 条目 4 已经提交了。请撤销，先生成快照。
hints:
  - en: Compare S2's `commitIndex` with the length of its log.
    zh: 比较一下 S2 的 `commitIndex` 和日志长度。
  - en: Wait until S2 hears that entry 4 is committed, and take another snapshot.
    zh: 等 S2 得知条目 4 已提交，再生成一次快照。
solution:
  - { type: snapshot, server: 2 }
  - { type: answer, option: 3 }
  - { type: wait, ms: 1000 }
  - { type: snapshot, server: 2 }
explanation:
  en: A snapshot is a copy of the state machine, so it ends at `lastApplied`. Entry 4 was not yet committed, and a new leader could in principle replace such an entry. A snapshot cannot be rolled back, so it covers only committed entries (§7, Figure 12).
  zh: 快照是状态机的副本，所以止于 `lastApplied`。当时条目 4 尚未提交，而未提交的条目原则上可能被新 Leader 覆盖。快照无法回滚，因此只能包含已提交的条目（§7，图 12）。
  event: { kind: logCompacted, server: 2, data: { index: 3 } }
