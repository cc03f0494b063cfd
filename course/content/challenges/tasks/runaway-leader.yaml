version: 1
id: task-runaway-leader
title: { en: Depend on the slow follower, zh: 只剩慢 Follower 可用时 }
lessons: [runaway-leader]
brief:
  en: Clients send 400 writes a second. S3's disk manages 50, and S3 is more than 300 entries behind. Make every commit depend on S3, and watch the throughput.
  zh: 客户端每秒写入 400 次，S3 的磁盘每秒只能写 50 条，已经落后 300 多个条目。让每次提交都离不开 S3，观察吞吐量。
start: { lesson: runaway-leader, step: 2 }
show: ring metrics
highlight: chart:throughput
allow:
  - { type: crash, server: 2 }
  - { type: restart, server: 2 }
goal:
  - hold: { type: status, server: 2, status: crashed }
    ms: 500
    en: Keep S2 down for 500 ms.
    zh: 让 S2 持续宕机 500 ms。
  - en: How fast did S1 commit new entries in those 500 ms?
    zh: 在这 500 ms 里，S1 提交新条目的速度是多少？
    answer:
      - en: 400 a second, as before
        zh: 和原来一样，每秒 400 条
        reason:
          en: S1's own copy is not a majority. It needs S3's too.
          zh: S1 自己的一份不够多数派，还需要 S3 的。
      - en: 50 a second, the speed of S3's disk
        zh: 每秒 50 条，即 S3 磁盘的速度
        reason:
          en: Not yet. S3 is still writing old entries, which S1 and S2 have already committed.
          zh: 还没到那一步。S3 仍在写旧条目，而那些条目早已由 S1 和 S2 提交。
      - { en: "Hardly any: commits all but stopped", zh: 几乎为零，提交基本停滞, correct: true }
  - reach:
      type: all
      conditions:
        - { type: status, server: 2, status: up }
        - { type: behind, server: 2, atLeast: 0, atMost: 20 }
    en: Let commits catch up with the load again.
    zh: 让提交重新跟上写入。
deadEnds:
  - when: { type: committed, server: 1, index: 1400 }
    during: [1]
    en: S1 and S2 keep committing without S3, which only falls further behind. Take S2 away.
    zh: S1 和 S2 不需要 S3 也能一直提交，S3 只会越落越远。请让 S2 宕机。
hints:
  - en: Crash S2 and let it play. Then look at the end of the throughput chart.
    zh: 让 S2 宕机并继续运行，然后看吞吐量曲线的末端。
  - en: S2's disk is fast. Restart it, and let it catch up.
    zh: S2 的磁盘很快，重启它，让它追上来。
solution:
  - { type: crash, server: 2 }
  - wait
  - { type: answer, option: 3 }
  - { type: restart, server: 2 }
  - wait
explanation:
  en: A commit needs a majority, and a follower stores entries in order (§5.3). After S2's last reply, nothing commits until S3 has written its backlog, which takes about 7 seconds or more. Flow control bounds S3's queue, but a follower that is far behind cannot stand in for another at once.
  zh: 提交需要多数派，而 Follower 只能按顺序保存条目（§5.3）。收到 S2 的最后一个响应之后，就得等 S3 写完积压的条目才能有新的提交，这至少要 7 秒左右。流量控制限制了 S3 的队列长度，但落后太多的 Follower 无法立刻顶替别人。
  event: { kind: crashed, server: 2 }
