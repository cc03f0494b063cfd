version: 1
id: task-zookeeper-sessions
title: { en: Make a replica hold back a read, zh: 让副本推迟一次读请求 }
lessons: [zookeeper-sessions]
brief:
  en: S3 is cut off with x = 4, and has just given that answer to client two. S1 has moved on to x = 5. Without any new write, make S3 stop answering this client.
  zh: S3 被隔离，停留在 x = 4，并且刚把这个值返回给客户端 two。S1 上已经是 x = 5。不做任何新的写入，让 S3 不再立即答复这个客户端。
start:
  lesson: zookeeper-sessions
  step: 2
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
highlight: state
allow:
  - { type: clientRead, client: two, key: x, server: [1, 3], mode: session }
  - heal
goal:
  - reach: { type: operation, client: two, outcome: pending }
    en: Make a read by client two wait at S3.
    zh: 让客户端 two 的读请求在 S3 上等待。
  - en: S3 answered this client before. Why does it wait this time?
    zh: S3 之前答复过这个客户端，这次为什么要等？
    answer:
      - en: S3 has noticed that it cannot reach the leader
        zh: S3 发现自己联系不上 Leader
        reason:
          en: A session read does not involve the leader. S3 was already cut off when it answered 4.
          zh: 会话读不经过 Leader。S3 返回 4 的时候就已经被隔离了。
      - en: The client has seen zxid 3, and S3 has not
        zh: 客户端见过 zxid 3，而 S3 还没有
        correct: true
      - en: S1 has told S3 that its value is stale
        zh: S1 通知 S3 它的值已过期
        reason:
          en: No message from S1 reaches S3. Only the client has talked to both.
          zh: S1 的消息到不了 S3，只有客户端与两边都通信过。
  - reach:
      type: all
      conditions:
        - { type: state, server: 3, key: x, value: "5" }
        - { type: operation, client: two, outcome: ok }
    en: Let S3 catch up, so that client two gets its answer.
    zh: 让 S3 追上进度，使客户端 two 得到响应。
deadEnds:
  - when: { type: state, server: 3, key: x, value: "5" }
    during: [1]
    en: S3 has caught up, so no read has to wait. Undo, and leave it cut off for now.
    zh: S3 已经追上，读请求不必再等。请撤销，先让它保持隔离。
hints:
  - en: A client sends the highest zxid that it has seen with each read.
    zh: 客户端每次读都会带上自己见过的最大 zxid。
  - en: Read at S1 first, and then at S3. After the question, heal the partition and wait a second.
    zh: 先读 S1，再读 S3。答完题后恢复网络，等一秒。
solution:
  - { type: clientRead, client: two, key: x, server: 1, mode: session }
  - { type: clientRead, client: two, key: x, server: 3, mode: session }
  - { type: answer, option: 2 }
  - { type: heal }
  - { type: wait, ms: 1000 }
explanation:
  en: "Reading 5 at S1 raised the client's last zxid to 3. S3 had reached only 2, so answering would have taken the client back in time. The guarantee is per client: it covers what this client has read or written, on any server (dissertation §6.4.1)."
  zh: 在 S1 读到 5 之后，客户端的 zxid 升到了 3。S3 只到 2，此时作答会让客户端看到的数据倒退。这项保证以客户端为单位，涵盖它在任何节点上读过或写过的内容（博士论文 §6.4.1）。
  event: { kind: returned, data: { client: two, result: "5" } }
