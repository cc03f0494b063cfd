version: 1
id: task-replicas-are-not-throughput
title: { en: Keep up with 400 writes a second, zh: 跟上每秒 400 次写入 }
lessons: [replicas-are-not-throughput]
brief:
  en: Each disk syncs 200 times a second, with one entry per sync. Clients send 400 writes a second, and the queue grows. You may change the number of running servers, or how they write.
  zh: 每块磁盘每秒能刷盘 200 次，每次只写一个条目。客户端每秒写入 400 次，队列越来越长。你可以改变运行中的节点数，也可以改变它们写盘的方式。
start: { lesson: replicas-are-not-throughput, step: 1 }
highlight: durable
allow:
  - { type: crash, server: [4, 5] }
  - { type: restart, server: [4, 5] }
  - { type: setRule, rule: groupCommit, on: true }
goal:
  - hold: { type: operations, outcome: pending, atLeast: 0, atMost: 10 }
    ms: 300
    en: For 300 ms, keep at most 10 writes waiting.
    zh: 让等待中的写入不超过 10 个，并保持 300 ms。
  - en: Why does the cluster keep up now?
    zh: 集群现在为什么跟得上了？
    answer:
      - en: The servers divide the entries among themselves
        zh: 各节点分摊了条目
        reason:
          en: Every running server still stores every entry.
          zh: 每个运行中的节点仍然保存全部条目。
      - { en: One sync writes all entries that are waiting, zh: 一次刷盘写入所有排队的条目, correct: true }
      - en: Followers reply before they sync
        zh: Follower 不等刷盘就响应
        reason:
          en: That could lose committed entries. They still sync first.
          zh: 那样可能丢失已提交的条目。它们仍然先刷盘再响应。
deadEnds:
  - when: { type: unsynced, server: 1, atLeast: 200 }
    during: [1]
    en: 200 entries are waiting for S1's disk, and the queue keeps growing. With any number of servers, each disk writes only 200 entries a second.
    zh: S1 的磁盘前已经排了 200 个条目，队列还在变长。无论有几个节点，每块磁盘每秒都只能写 200 条。
hints:
  - en: Every server writes every entry, so their number does not matter. Switch on group commit.
    zh: 每个节点都要写全部条目，节点多少无关紧要。请打开组提交。
solution:
  - { type: setRule, rule: groupCommit, on: true }
  - wait
  - { type: answer, option: 2 }
explanation:
  en: "Every server stores every entry (§5.3), so the cluster writes no faster than one disk. Group commit makes each disk do more per sync: all entries that are waiting share the next one (dissertation §10.2.2). Four extra servers could not do that."
  zh: 每个节点都要保存全部条目（§5.3），所以集群不会比一块磁盘更快。组提交让所有排队的条目共用下一次刷盘，提高的是每块磁盘的效率（博士论文 §10.2.2）。这是多加四个节点做不到的。
  event: { kind: acted, data: { type: setRule } }
