version: 1
id: task-single-point-of-failure
title: { en: Bring the only server back, zh: 恢复唯一的节点 }
lessons: [single-point-of-failure]
brief:
  en: S1, the only server, has crashed and lost everything in its memory, including x = 1. Get the service running again, and watch the value of x.
  zh: 唯一的节点 S1 宕机了，内存里的一切都已丢失，包括 x = 1。请恢复服务，并留意 x 的值。
start: { lesson: single-point-of-failure, step: 2 }
highlight: state
allow:
  - { type: restart, server: 1 }
  - { type: clientWrite, client: b, key: y, value: "2", server: 1 }
goal:
  - reach: { type: leader, server: 1 }
    en: Restart S1, and let it become leader again.
    zh: 重启 S1，等它重新成为 Leader。
  - reach:
      type: all
      conditions:
        - { type: operation, client: b, outcome: ok }
        - { type: state, server: 1, key: x, value: "1" }
    en: Write y = 2, and get OK.
    zh: 写入 y = 2，并得到成功的响应。
  - en: S1 has x = 1 again. Where did it come from?
    zh: S1 上又有了 x = 1，它是从哪里来的？
    answer:
      - en: Client a sent it again
        zh: 客户端 a 重发了一次
        reason:
          en: Client a got its OK before the crash, and has sent nothing since.
          zh: 客户端 a 在宕机前就收到了成功的响应，之后没再发过请求。
      - { en: From the log on S1's disk, zh: 来自 S1 磁盘上的日志, correct: true }
      - en: From another server
        zh: 来自其他节点
        reason:
          en: There is no other server.
          zh: 这里没有其他节点。
hints:
  - en: "After the restart, let it play: S1 needs a moment to elect itself. A write before that fails."
    zh: 重启后先继续运行，S1 要过一会儿才会选自己为 Leader，在此之前的写入会失败。
solution:
  - { type: restart, server: 1 }
  - wait
  - { type: clientWrite, client: b, key: y, value: "2", server: 1 }
  - { type: answer, option: 2 }
explanation:
  en: S1 rebuilt its state by applying the commands in its log, in order (§2). The disk saved the data, but nobody was served while S1 was down. Had the disk broken, there would have been no other copy.
  zh: S1 按顺序应用日志里的命令，重建了状态（§2）。磁盘保住了数据，但 S1 宕机期间服务完全中断。要是磁盘也坏了，就再没有别的副本。
  moment:
    en: S1 replays its log, and has x = 1 again.
    zh: S1 重放日志，x = 1 又回来了。
  event: { kind: commitAdvanced, server: 1, data: { from: 0 } }
