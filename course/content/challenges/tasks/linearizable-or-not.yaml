version: 1
id: task-linearizable-or-not
title: { en: Make the history non-linearizable, zh: 让历史不再满足线性一致性 }
lessons: [linearizable-or-not]
brief:
  en: So far, one order explains every operation. S3 is still cut off. Add a read by client f that has no place in any such order.
  zh: 到目前为止，所有操作都能排成一个合法的顺序。S3 仍被隔离。请让客户端 f 做一次读，使它无法排进任何合法的顺序。
start:
  lesson: linearizable-or-not
  step: 4
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
show: ring history
highlight: state
allow:
  - { type: clientRead, client: f, key: x, server: [1, 2, 3], mode: local }
  - heal
goal:
  - reach: { type: history, level: linearizable, holds: false }
    en: Complete a read that makes the history non-linearizable.
    zh: 完成一次读，使历史不满足线性一致性。
  - en: Client f read 1. Why can that read not be ordered right after the write of 1?
    zh: 客户端 f 读到了 1。为什么不能把它紧排在写入 1 之后？
    answer:
      - en: A read at a follower never counts
        zh: Follower 上的读一律不合法
        reason:
          en: Linearizability looks only at calls and answers, not at which server answered.
          zh: 线性一致性只看调用和响应，不关心是哪个节点作答。
      - en: Clients b and c have already read at that place in the order
        zh: 那个位置已被客户端 b 和 c 的读占用
        reason:
          en: They read 2, and any number of reads can follow one write.
          zh: 它们读到的是 2，而且一次写入之后可以排任意多次读。
      - en: It began after the later writes had completed
        zh: 它开始时，后面的写入已经完成
        correct: true
  - reach:
      type: all
      conditions:
        - { type: state, server: 3, key: x, value: "3" }
        - { type: read, client: f, value: "3" }
    en: Bring S3 up to date, and let client f read 3.
    zh: 让 S3 追上进度，并让客户端 f 读到 3。
  - en: Is the history linearizable again?
    zh: 这段历史恢复线性一致了吗？
    answer:
      - en: Yes
        zh: 是
        reason:
          en: The read of 1 is still in the history, and still has no place in the order.
          zh: 读到 1 的那次操作还在历史里，依然无处可排。
      - { en: No, zh: 否, correct: true }
deadEnds:
  - when:
      type: all
      conditions:
        - { type: state, server: 3, key: x, value: "3" }
        - { type: not, condition: { type: operation, client: f, outcome: pending } }
    during: [1]
    en: S3 has caught up, so every server answers 3. Undo, and read while it is cut off.
    zh: S3 已经追上，所有节点都会返回 3。请撤销，趁它被隔离时读。
hints:
  - en: Which server still has an old value? A request needs time to get there and back.
    zh: 哪个节点还留着旧值？请求往返需要时间，别忘了继续运行。
  - en: Read at S3 and let it play. Later, heal the partition, wait a second, and read again.
    zh: 读 S3 并继续运行。之后恢复网络，等一秒，再读一次。
solution:
  - { type: clientRead, client: f, key: x, server: 3, mode: local }
  - wait
  - { type: answer, option: 3 }
  - { type: heal }
  - { type: wait, ms: 1000 }
  - { type: clientRead, client: f, key: x, server: 3, mode: local }
  - wait
  - { type: answer, option: 2 }
explanation:
  en: "An operation must take effect between its call and its answer (§8). During client f's whole read, the latest write was x = 3, so 1 fits nowhere. Linearizability is a property of the whole history: later correct answers cannot repair it."
  zh: 每个操作都必须在调用与响应之间的某一刻生效（§8）。客户端 f 读的整个期间，最新的写入都是 x = 3，所以读到 1 无处可排。线性一致性是整段历史的性质，之后的正确响应无法弥补。
  event: { kind: returned, data: { client: f, result: "1" } }
