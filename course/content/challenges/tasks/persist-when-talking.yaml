version: 1
id: task-persist-when-talking
title: { en: Crash a follower before it syncs, zh: 在刷盘之前让 Follower 宕机 }
lessons: [persist-when-talking]
brief:
  en: S2 has entries 2 to 17 only in memory, so they are dotted. Sixteen clients are waiting for them. Make S2 lose entries, and see who notices.
  zh: S2 的条目 2 到 17 还只在内存里，所以画成虚线。十六个客户端正等着它们。让 S2 丢掉一些条目，看看谁会受影响。
start: { lesson: persist-when-talking, step: 3 }
highlight: durable
allow:
  - { type: crash, server: 2 }
  - { type: restart, server: 2 }
goal:
  - reach:
      type: all
      conditions:
        - { type: status, server: 2, status: crashed }
        - { type: not, condition: { type: durable, server: 2, index: 17 } }
    en: Crash S2 before entry 17 is on its disk.
    zh: 在条目 17 落盘之前让 S2 宕机。
  - reach:
      type: all
      conditions:
        - { type: status, server: 2, status: up }
        - { type: durable, server: 2, index: 17 }
        - { type: committed, server: 2, index: 17 }
    en: Restart S2, and let it catch up to entry 17.
    zh: 重启 S2，让它追到条目 17。
  - en: Did any client lose a write?
    zh: 有客户端的写入丢失了吗？
    answer:
      - en: Yes, those in the entries that S2 lost
        zh: 有，S2 丢掉的那些条目里的写入
        reason:
          en: S1 and S3 kept those entries, and S2 has them again.
          zh: S1 和 S3 保存着那些条目，S2 也已经重新收到了。
      - en: No, S2 had acknowledged none of the entries that it lost
        zh: 没有，S2 丢掉的条目都还没有确认过
        correct: true
deadEnds:
  - when: { type: durable, server: 2, index: 17 }
    during: [1]
    en: S2 has finished its sync, so a crash would lose none of these entries. Crash it before you let it play.
    zh: S2 已经刷完盘，再宕机也丢不掉这些条目。请先让它宕机，再继续运行。
hints:
  - en: Time is paused. Crash S2 now, restart it, and look at its log before you let it play.
    zh: 时间是暂停的。现在就让 S2 宕机并重启，先看一眼它的日志，再继续运行。
solution:
  - { type: crash, server: 2 }
  - { type: restart, server: 2 }
  - wait
  - wait
  - { type: answer, option: 2 }
explanation:
  en: S2 lost only entries that it had not acknowledged, so S1 had never counted those copies. To S1, the crash looked like lost messages, and it sent the entries again. State must be on disk before the reply that depends on it, and no earlier (Figure 2).
  zh: S2 丢掉的都是还没确认过的条目，S1 从未把这些副本计算在内。在 S1 看来，这次宕机和丢了几条消息没有区别，重发即可。状态只需在依赖它的响应发出之前落盘，不必更早（图 2）。
  event: { kind: crashed, server: 2 }
