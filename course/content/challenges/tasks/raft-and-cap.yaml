version: 1
id: task-raft-and-cap
title: { en: Get an answer from the minority, zh: 让少数派给出响应 }
lessons: [raft-and-cap]
brief:
  en: S3 is cut off and has x = old. The majority has committed x = new. Get a value from S3 during the partition. Then get the current value from it.
  zh: S3 被隔离，状态里是 x = old，多数派已经提交了 x = new。请先在分区期间从 S3 读到一个值，再从它读到最新的值。
start: { lesson: raft-and-cap, step: 2, cluster: { options: { electionTimeoutMs: [600000, 600001] } } }
highlight: state
allow:
  - { type: clientRead, client: b, key: x, server: 3, mode: [readIndex, local] }
  - heal
goal:
  - reach: { type: read, client: b, value: old }
    en: Get client b a value from S3 before S3 catches up.
    zh: 在 S3 追上之前，让客户端 b 从它读到一个值。
  - en: What would any algorithm need for S3 to answer "new"?
    zh: 无论用什么算法，S3 要返回 new 都离不开什么？
    answer:
      - en: Clocks that are exactly in sync
        zh: 各节点的时钟完全同步
        reason: { en: A clock cannot tell S3 which value was written., zh: 时钟无法告诉 S3 写入的是什么值。 }
      - en: S3 as the leader
        zh: 由 S3 担任 Leader
        reason: { en: A leader that is cut off cannot see the other side's writes either., zh: 被隔离的 Leader 同样看不到另一侧的写入。 }
      - { en: A message from the other side, zh: 来自另一侧的消息, correct: true }
  - reach: { type: read, client: b, value: new }
    en: Get client b the current value from S3.
    zh: 让客户端 b 从 S3 读到最新的值。
deadEnds:
  - when: { type: state, server: 3, key: x, value: new }
    during: [1]
    en: S3 has caught up. Undo, and read before you heal the partition.
    zh: S3 已经追上了。请撤销，先读取，再恢复网络。
hints:
  - en: A local read needs no other server.
    zh: 本地读不需要其他节点参与。
  - en: Heal the partition, wait until S3 has x = new, and read again.
    zh: 恢复网络，等 S3 有了 x = new，再读一次。
solution:
  - { type: clientRead, client: b, key: x, server: 3, mode: local }
  - wait
  - { type: answer, option: 3 }
  - { type: heal }
  - wait
  - { type: clientRead, client: b, key: x, server: 3, mode: readIndex }
  - wait
explanation:
  en: While S3 is cut off, it can return an old value or none at all. A local read does the first, and ReadIndex the second (§8). Once the partition heals, a read can be both available and linearizable.
  zh: 被隔离期间，S3 要么返回旧值，要么给不出值：本地读是前者，ReadIndex 是后者（§8）。网络恢复之后，读请求就能兼得可用性和线性一致性。
  event: { kind: commitAdvanced, server: 3 }
