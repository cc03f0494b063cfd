version: 1
id: task-replay-after-crash
title: { en: Recover from a total power failure, zh: 从全体断电中恢复 }
lessons: [replay-after-crash]
brief:
  en: All three servers have x = 3, but only in memory. Crash them all, so that none remembers x or `commitIndex`. Then get the value back. Servers time out only when you say so.
  zh: 三个节点上都是 x = 3，但这个值只在内存里。让它们全部宕机，谁都不再记得 x 和 `commitIndex`，然后把值找回来。这里的节点只在你触发时才会超时。
start:
  lesson: replay-after-crash
  step: 4
  cluster: { options: { electionTimeoutMs: [600000, 600001] }, rules: { preVote: false, checkQuorum: false, voteStickiness: false } }
highlight: state
allow:
  - crash
  - restart
  - timeout
goal:
  - reach:
      type: all
      conditions:
        - { type: status, server: 1, status: crashed }
        - { type: status, server: 2, status: crashed }
        - { type: status, server: 3, status: crashed }
    en: Have all three servers down at once.
    zh: 让三个节点同时处于宕机状态。
  - reach:
      type: all
      conditions:
        - { type: state, server: 1, key: x, value: "3" }
        - { type: state, server: 2, key: x, value: "3" }
        - { type: state, server: 3, key: x, value: "3" }
    en: Get x = 3 back on all three.
    zh: 让三个节点都恢复 x = 3。
  - en: What had to be committed before x = 3 came back?
    zh: x = 3 恢复之前，必须先提交什么？
    answer:
      - { en: A no-op of the new leader's own term, zh: 新 Leader 本任期的 no-op, correct: true }
      - en: A new copy of the write x = 3
        zh: 重新写入的一条 x = 3
        reason:
          en: No client wrote again. The original entry is still at index 4.
          zh: 没有客户端重新写入，原来的条目仍在索引 4。
      - en: "Nothing: a server applies its log when it restarts"
        zh: 什么都不用，节点重启时就会应用日志
        reason:
          en: A restarted server has `commitIndex` 0, and cannot tell which entries are safe to apply.
          zh: 重启后 `commitIndex` 是 0，节点无法判断哪些条目可以应用。
hints:
  - en: A restart brings back the log, but only a leader can say how much of it is committed.
    zh: 重启能找回日志，但其中多少已经提交，只有 Leader 能确定。
  - en: Restart all three, time out one of them, and let it play.
    zh: 重启三个节点，触发其中一个超时，然后继续运行。
solution:
  - { type: crash, server: 1 }
  - { type: crash, server: 2 }
  - { type: crash, server: 3 }
  - { type: restart, server: 1 }
  - { type: restart, server: 2 }
  - { type: restart, server: 3 }
  - { type: timeout, server: 2 }
  - wait
  - wait
  - { type: answer, option: 1 }
explanation:
  en: The logs survived, but `commitIndex` restarted at 0. The new leader committed a no-op of its own term, which also commits every entry before it (§5.4.2, §8). Each server then replayed its log and reached x = 3.
  zh: 日志都还在，但 `commitIndex` 回到了 0。新 Leader 提交了本任期的 no-op，它之前的条目也随之提交（§5.4.2、§8）。各节点随后重放日志，得到 x = 3。
  event: { kind: commitAdvanced, data: { from: 0 } }
