version: 1
id: task-fsync-ceiling
title: { en: "Build a disk queue, then drain it", zh: 让磁盘队列堆积，再清空它 }
lessons: [fsync-ceiling]
brief:
  en: Clients send 400 writes a second, and a sync takes 10 ms. With group commit, the disks keep up. Dotted entries are waiting for the disk.
  zh: 客户端每秒写入 400 次，一次刷盘要 10 ms。开着组提交时磁盘跟得上。虚线条目表示还在等待落盘。
start: { lesson: fsync-ceiling, step: 1 }
highlight: durable
allow:
  - { type: setRule, rule: groupCommit, on: [false, true] }
goal:
  - reach: { type: unsynced, server: 1, atLeast: 100 }
    en: Get 100 entries waiting for S1's disk.
    zh: 让 100 个条目排队等待 S1 的磁盘。
  - reach: { type: unsynced, server: 1, atLeast: 0, atMost: 10 }
    en: Bring that queue down to 10 or fewer.
    zh: 把这个队列缩短到 10 个以内。
  - en: How long did S1's queue take to drain, once group commit was on?
    zh: 打开组提交后，S1 的队列用了多久才清空？
    answer:
      - en: "About a second: 10 ms for each entry"
        zh: 大约一秒，每个条目 10 ms
        reason:
          en: That is the cost without group commit. Undo the last wait, and see how far the clock goes back.
          zh: 那是没有组提交时的开销。撤销最后一次等待，看看时间退回了多少。
      - { en: "At most 20 ms: one or two syncs", zh: 最多 20 ms，也就是一两次刷盘, correct: true }
      - en: "No time: the entries were dropped"
        zh: 不花时间，条目被丢弃了
        reason:
          en: The entries are still in the log, and they are on disk.
          zh: 这些条目仍在日志里，而且已经落盘。
deadEnds:
  - when: { type: committed, server: 1, index: 1000 }
    during: [1]
    en: 1,000 entries are committed, and no long queue has formed. With group commit on, the disks keep up however long you wait.
    zh: 已经提交了 1000 个条目，队列仍然很短。只要开着组提交，等多久磁盘都跟得上。
hints:
  - en: Switch off group commit and let it play. Then switch it on again, and watch the clock.
    zh: 关闭组提交并继续运行，然后重新打开，留意时间。
solution:
  - { type: setRule, rule: groupCommit, on: false }
  - wait
  - { type: setRule, rule: groupCommit, on: true }
  - wait
  - { type: answer, option: 2 }
explanation:
  en: With one entry per sync, a disk writes 100 entries a second, and the queue grows by 300 a second. With group commit, the next sync takes everything that is waiting. A longer queue only makes a larger batch (dissertation §10.2.2).
  zh: 每次刷盘只写一个条目时，磁盘每秒写 100 条，队列每秒增长 300 条。有了组提交，下一次刷盘会带上所有排队的条目，队列越长，只是批量越大（博士论文 §10.2.2）。
  event: { kind: acted, data: { type: setRule, on: true } }
