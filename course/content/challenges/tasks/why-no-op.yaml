version: 1
id: task-why-no-op
title:
  en: Hold up the no-op
  zh: 拦住 no-op
lessons: [why-no-op]
brief:
  en: S1 and S5 are down. S2 has just been elected and sent its no-op, and client b is waiting to read x. Keep the no-op from committing, and then find another way to commit it.
  zh: S1 和 S5 已宕机。S2 刚刚当选并发出了 no-op，客户端 b 正等着读取 x。请先阻止 no-op 提交，再另想办法让它提交。
start:
  lesson: why-no-op
  step: 3
  cluster: { options: { electionTimeoutMs: [600000, 600001] }, clients: { timeoutMs: 600000 } }
allow:
  - { type: cut, a: 2, b: [3, 4] }
  - { type: restart, server: [1, 5] }
goal:
  - hold: { type: not, condition: { type: committed, server: 2, index: 3 } }
    ms: 1000
    en: Keep the no-op uncommitted for one second.
    zh: 让 no-op 在 1 秒内一直无法提交。
  - en: Client a was told that x = 1 succeeded. What does S2 know about that entry?
    zh: 客户端 a 已被告知 x = 1 写入成功。对于这个条目，S2 知道些什么？
    answer:
      - en: "Nothing: it is not in its log"
        zh: 一无所知：日志里没有它
        reason:
          en: It is at index 2. Without it, S2 could not have won.
          zh: 它就在索引 2。没有它，S2 不可能当选。
      - en: It has the entry, but cannot tell whether it is committed
        zh: 有这个条目，但不知道它是否已提交
        correct: true
      - en: That it is committed
        zh: 知道它已经提交
        reason:
          en: S1 crashed before it told anyone. S2's `commitIndex` is still 1.
          zh: S1 还没通知任何节点就宕机了，S2 的 `commitIndex` 仍然是 1。
  - reach: { type: read, client: b, value: "1" }
    en: Get client b its answer.
    zh: 让客户端 b 读到结果。
  - limit: 1
    of: [cut]
    en: Cut at most one link.
    zh: 最多切断一条链路。
deadEnds:
  - when: { type: committed, server: 2, index: 3 }
    during: [1]
    en: The no-op has reached a majority and is committed. Undo, and cut a link before it arrives.
    zh: no-op 已经到达多数派并提交。请撤销，在它送达之前切断链路。
hints:
  - en: Only three servers are running, so S2 needs both S3 and S4.
    zh: 只有三个节点在运行，S3 和 S4 缺一不可。
  - en: Cut the link between S2 and S3, and wait. Later, restart S1 or S5 to make a majority again.
    zh: 切断 S2 与 S3 之间的链路并等待。之后重启 S1 或 S5，重新凑成多数派。
solution:
  - { type: cut, a: 2, b: 3 }
  - wait
  - { type: answer, option: 2 }
  - { type: restart, server: 5 }
  - wait
explanation:
  en: Winning an election gives a leader every committed entry, but does not tell it which entries those are. S2 found out only when a third server stored its no-op. It then applied x = 1 and could answer the read (§8).
  zh: 当选保证了 Leader 拥有所有已提交的条目，却没有告诉它哪些已经提交。直到第三个节点保存了 no-op，S2 才确定这一点，随后应用 x = 1 并响应读请求（§8）。
  event: { kind: commitAdvanced, server: 2, data: { to: 3 } }
