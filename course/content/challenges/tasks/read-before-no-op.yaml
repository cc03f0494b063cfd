version: 1
id: task-read-before-no-op
title: { en: Read before the no-op commits, zh: 抢在 no-op 提交之前读 }
lessons: [read-before-no-op]
brief:
  en: Client a was told that x = 1 is written. S2 is the new leader, but a partition holds up its no-op, so it makes client b wait. See what a local read, which does not wait, returns.
  zh: 客户端 a 已得知 x = 1 写入成功。S2 是新 Leader，但网络分区让它的 no-op 无法提交，客户端 b 只能等待。试试不做等待的本地读会返回什么。
start:
  lesson: read-before-no-op
  step: 3
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
highlight: state
allow:
  - { type: clientRead, client: c, key: x, server: 2, mode: local }
  - heal
goal:
  - reach: { type: read, client: c }
    en: Make client c miss the completed write.
    zh: 让客户端 c 漏掉那次已完成的写入。
  - en: S2 is the real leader. Why did it answer that x is not set?
    zh: S2 是真正的 Leader，为什么却回答 x 不存在？
    answer:
      - en: The entry was lost when S1 crashed
        zh: S1 宕机时这个条目丢了
        reason:
          en: Look at index 2 in S2's log. A leader has every committed entry.
          zh: 看看 S2 日志的索引 2。Leader 一定持有所有已提交的条目。
      - en: The entry was never committed
        zh: 这个条目从未提交
        reason:
          en: S1 committed it before it answered client a.
          zh: S1 是先提交，再答复客户端 a 的。
      - en: It has not applied the entry
        zh: 它还没有应用这个条目
        correct: true
  - reach: { type: read, client: c, value: "1" }
    en: Get the same read to return 1.
    zh: 让同样的读请求返回 1。
deadEnds:
  - when: { type: state, server: 2, key: x, value: "1" }
    during: [1]
    en: The no-op has committed, and S2 has applied x = 1. Undo, and read before that.
    zh: no-op 已提交，S2 也应用了 x = 1。请撤销，在这之前读。
hints:
  - { en: Read before you heal the partition., zh: 先读，再恢复网络。 }
  - en: S2 applies x = 1 when its no-op commits. Heal the partition, let it play, and read again.
    zh: no-op 提交后，S2 才会应用 x = 1。恢复网络，继续运行，然后再读一次。
solution:
  - { type: clientRead, client: c, key: x, server: 2, mode: local }
  - { type: answer, option: 3 }
  - { type: heal }
  - wait
  - { type: clientRead, client: c, key: x, server: 2, mode: local }
explanation:
  en: S1 crashed before it told anyone that entry 2 was committed. S2 stored x = 1, but with `commitIndex` 1 it had not applied it. Committing the no-op also commits everything before it. A new leader must therefore hold back reads until then (§8).
  zh: S1 还没告诉别人条目 2 已提交就宕机了。S2 存有 x = 1，但 `commitIndex` 只有 1，所以没有应用它。no-op 一提交，之前的条目也随之提交，因此新 Leader 必须等到这时才能处理读请求（§8）。
  event: { kind: commitAdvanced, server: 2, data: { to: 3 } }
