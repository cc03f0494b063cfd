version: 1
id: task-follower-reads
title: { en: A stale read from an up-to-date log, zh: 日志是最新的，也会读到旧值吗？ }
lessons: [follower-reads]
brief:
  en: The write of x = new has just completed. S3 is cut off, but S2 is connected and stores the entry. Find out whether that makes a local read at S2 safe.
  zh: x = new 刚刚写入完成。S3 被隔离了，S2 则连接正常，也存有这个条目。在 S2 上做本地读是否就安全了？
start:
  lesson: follower-reads
  step: 2
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
highlight: state
allow:
  - { type: clientRead, client: b, key: x, server: 2, mode: [local, readIndex] }
goal:
  - reach: { type: read, client: b, value: old }
    en: Get client b to read "old" from S2.
    zh: 让客户端 b 从 S2 读到 old。
  - en: S2 had x = new in its log. Why did it answer "old"?
    zh: S2 的日志里已有 x = new，为什么还返回 old？
    answer:
      - en: It had not heard that the entry is committed
        zh: 它还不知道这个条目已提交
        correct: true
      - en: The entry cannot commit until S3 stores it too
        zh: S3 也存下这个条目之后才能提交
        reason:
          en: S1 and S2 are a majority. S1 had already committed the entry and answered client w.
          zh: S1 和 S2 已是多数派。S1 早已提交该条目，并答复了客户端 w。
      - en: Followers never apply entries
        zh: Follower 从不应用条目
        reason:
          en: Every server applies committed entries. That is how S2 got x = old.
          zh: 每个节点都会应用已提交的条目，S2 的 x = old 就是这么来的。
  - reach: { type: read, client: b, value: new }
    en: Get client b to read "new" from S2.
    zh: 让客户端 b 从 S2 读到 new。
deadEnds:
  - when: { type: state, server: 2, key: x, value: new }
    during: [1]
    en: S2 has heard from the leader and applied x = new. Undo, and make a local read at once.
    zh: S2 已收到 Leader 的消息并应用了 x = new。请撤销，立即做一次本地读。
hints:
  - en: Make the local read before any time passes.
    zh: 不要等待，立即做本地读。
  - en: The next heartbeat carries the new `commitIndex`. Let it play, and read again.
    zh: 下一次心跳会带来新的 `commitIndex`。继续运行，然后再读一次。
solution:
  - { type: clientRead, client: b, key: x, server: 2, mode: local }
  - { type: answer, option: 1 }
  - wait
  - { type: clientRead, client: b, key: x, server: 2, mode: local }
explanation:
  en: A read sees the state machine, not the log. A follower applies an entry only when a later AppendEntries tells it that the entry is committed (§5.3). So even a healthy follower lags behind completed writes. A ReadIndex read waits until that gap is closed (dissertation §6.4).
  zh: 读请求看到的是状态机，不是日志。Follower 要等后续的 AppendEntries 告知条目已提交，才会应用它（§5.3），所以健康的 Follower 也会落后于已完成的写入。ReadIndex 读会等它追上再返回（博士论文 §6.4）。
  event: { kind: commitAdvanced, server: 2, data: { to: 3 } }
