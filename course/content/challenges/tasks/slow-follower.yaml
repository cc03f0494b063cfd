version: 1
id: task-slow-follower
title:
  en: Depend on the slow follower
  zh: 只能依靠慢 Follower
lessons: [slow-follower]
brief:
  en: The link to S3 loses 80% of its messages, and S3 is far behind. So far S2 has made up the majority. Take S2 away and write again. If it takes too long, repair the link by setting its loss to 0%.
  zh: 通往 S3 的链路会丢失 80% 的消息，S3 已经落后很多，多数派一直靠 S2 凑齐。请去掉 S2 再写入一次。如果等得太久，可以把丢包率设为 0% 来修好链路。
start:
  lesson: slow-follower
  step: 3
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
    clients: { timeoutMs: 600000 }
allow:
  - { type: crash, server: 2 }
  - { type: clientWrite, client: b, key: y, value: "1", server: 1 }
  - { type: setLoss, a: 1, b: 3, permille: 0 }
goal:
  - reach: { type: status, server: 2, status: crashed }
    en: Crash S2.
    zh: 让 S2 宕机。
  - reach: { type: operation, client: b, outcome: ok }
    en: Client b writes y = 1 and gets OK.
    zh: 客户端 b 写入 y = 1，并收到成功响应。
  - en: What did S3 have to store before y = 1 could commit?
    zh: y = 1 提交之前，S3 必须保存哪些条目？
    answer:
      - en: Only y = 1
        zh: 只需要 y = 1
        reason:
          en: A log has no gaps. S3 accepts an entry only after the one before it.
          zh: 日志不能有空洞，S3 有了前一个条目才会接受下一个。
      - en: y = 1 and every entry before it
        zh: y = 1 以及它之前的所有条目
        correct: true
      - en: Nothing, because S1 no longer counts the crashed S2
        zh: 什么都不需要，S1 已经不再把宕机的 S2 计算在内
        reason:
          en: A crash does not change the membership. A majority is still two of three.
          zh: 宕机不会改变集群成员，多数派仍然是三个中的两个。
deadEnds:
  - when: { type: entry, server: 2, command: y=1 }
    during: [1]
    en: S2 has stored y = 1, so this write does not depend on S3. Undo, and crash S2 first.
    zh: S2 已经保存了 y = 1，这次写入用不着 S3 了。请撤销，先让 S2 宕机。
hints:
  - en: Crash S2, then write. Each retry to S3 may be lost, so you may have to wait several times.
    zh: 先让 S2 宕机再写入。发给 S3 的每次重试都可能丢失，也许要多等几次。
  - en: Set the loss on the link to 0% to speed things up.
    zh: 把链路的丢包率设为 0%，可以快一些。
solution:
  - { type: crash, server: 2 }
  - { type: clientWrite, client: b, key: y, value: "1", server: 1 }
  - { type: setLoss, a: 1, b: 3, permille: 0 }
  - wait
  - { type: answer, option: 2 }
explanation:
  en: Without S2, the only majority is S1 and S3. The write had to wait until S3 had caught up on the whole log. A slow follower costs nothing only while the others form a majority, which is why the leader never stops retrying (§5.3).
  zh: 没有了 S2，唯一的多数派就是 S1 和 S3，写入只能等 S3 补齐整个日志。只有其余节点能凑成多数派时，慢 Follower 才不影响延迟，所以 Leader 从不停止重试（§5.3）。
  event: { kind: returned, data: { client: b, outcome: ok } }
