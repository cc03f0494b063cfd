version: 1
id: task-case-stale-after-election
title: { en: Is the no-op enough?, zh: 只有 no-op 就够了吗？ }
lessons: [case-stale-after-election]
brief:
  en: x = 1 was committed, and then all servers restarted with an empty state. In this cluster a new leader does append a no-op. Try to get an empty read from the leader anyway.
  zh: x = 1 提交之后，所有节点都重启了，状态机为空。这个集群的新 Leader 会追加 no-op。试试能否仍从 Leader 读到空值。
start:
  lesson: case-stale-after-election
  step: 2
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
highlight: state
allow:
  - { type: timeout, server: 2 }
  - { type: clientRead, client: c, key: x, server: 2, mode: [local, readIndex] }
goal:
  - reach: { type: leader, server: 2 }
    en: Elect S2.
    zh: 让 S2 当选。
  - move: { type: clientRead, client: c, key: x, server: 2, mode: local }
    en: Make a local read at the new leader before its no-op commits.
    zh: 在 no-op 提交之前，对新 Leader 做一次本地读。
  - en: The read found x not set. What does the fix need besides the no-op?
    zh: 这次读的结果是 x 不存在。除了 no-op，修复还需要什么？
    answer:
      - en: "Nothing: the read was not stale"
        zh: 不需要，这不算过期读
        reason:
          en: The write of x = 1 had completed long before the read began.
          zh: 读开始之前，x = 1 早已写入完成。
      - en: A check with a majority that S2 is still leader
        zh: 向多数派确认 S2 仍然是 Leader
        reason:
          en: Reads need that check too, but S2 is the real leader. Its state was behind.
          zh: 读请求确实也需要这项检查，但 S2 就是真正的 Leader，问题在于它的状态落后。
      - en: Reads must wait until the no-op is applied
        zh: 读请求必须等到 no-op 被应用
        correct: true
  - reach: { type: read, client: c, value: "1" }
    en: Get client c to read 1.
    zh: 让客户端 c 读到 1。
deadEnds:
  - when: { type: committed, server: 2, index: 3 }
    during: [2]
    en: The no-op has committed, and S2 has x = 1 again. Undo, and make a local read as soon as S2 wins.
    zh: no-op 已提交，S2 恢复了 x = 1。请撤销，在 S2 刚当选时就做本地读。
hints:
  - en: Time out S2, and let it play. The run stops at the moment when S2 wins.
    zh: 触发 S2 超时并继续运行，S2 一当选就会停下。
  - en: For the last part, use the read that is not local. It waits for the no-op.
    zh: 最后一步请用非本地读，它会等待 no-op 提交。
solution:
  - { type: timeout, server: 2 }
  - wait
  - { type: clientRead, client: c, key: x, server: 2, mode: local }
  - { type: answer, option: 3 }
  - { type: clientRead, client: c, key: x, server: 2, mode: readIndex }
  - wait
explanation:
  en: The no-op needs a round trip to commit. Until then, the leader has every committed entry in its log, but not in its state. The no-op only keeps that period short. To be correct, reads must also wait for it, as ReadIndex reads do (§8).
  zh: no-op 需要一次往返才能提交。在此之前，Leader 的日志里有全部已提交的条目，状态机里却没有。no-op 只能缩短这段时间；要保证正确，读请求还必须像 ReadIndex 那样等它提交（§8）。
  event: { kind: commitAdvanced, server: 2, data: { to: 3 } }
