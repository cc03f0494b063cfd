version: 1
id: task-write-all
title: { en: Stop the writes without a crash, zh: 不让节点宕机，也能卡住写入 }
lessons: [write-all]
brief:
  en: All three servers are running and have x = 1. S1 acknowledges a write once every server has stored it. Block a write by cutting one link, and then repair it.
  zh: 三个节点都在运行，都有 x = 1。S1 要等每个节点都保存之后才确认写入。切断一条链路来卡住一次写入，然后再恢复它。
start: { lesson: write-all, step: 2 }
allow:
  - cut
  - mend
  - { type: clientWrite, client: b, key: x, value: "2", server: 1 }
goal:
  - hold: { type: operation, client: b, outcome: pending }
    ms: 500
    en: Client b writes x = 2 and has no answer after 500 ms.
    zh: 客户端 b 写入 x = 2，过了 500 ms 仍没有响应。
  - reach: { type: all, conditions: [{ type: state, server: 2, key: x, value: "2" }, { type: state, server: 3, key: x, value: "2" }] }
    en: Get x = 2 onto every server.
    zh: 让每个节点都得到 x = 2。
  - en: Would a Raft leader with one of its two links cut have kept the client waiting too?
    zh: 换成 Raft 的 Leader，两条链路断了一条，也会让客户端一直等吗？
    answer:
      - { en: "No, one follower and the leader are enough", zh: 不会，Leader 加一个 Follower 就够了, correct: true }
      - en: Yes, until the link was back
        zh: 会，要等到链路恢复
        reason: { en: "Raft waits for a majority, which is two of three servers.", zh: Raft 只等多数派，也就是三个节点中的两个。 }
deadEnds:
  - when: { type: operations, client: b, outcome: ok }
    during: [1]
    en: The write reached every server and completed. Undo, and cut a link that it needs.
    zh: 写入到达了每个节点，已经完成。请撤销，切断一条它必须经过的链路。
hints:
  - en: Only S1 sends copies, so the link between S2 and S3 carries nothing.
    zh: 只有 S1 会发送副本，S2 与 S3 之间的链路上没有消息。
  - en: Cut S1 from S2, write, and let it play. Then reconnect them and let it play again.
    zh: 切断 S1 与 S2 之间的链路，写入，继续运行。然后恢复链路，再继续运行。
solution:
  - { type: cut, a: 1, b: 2 }
  - { type: clientWrite, client: b }
  - wait
  - { type: mend, a: 1, b: 2 }
  - wait
  - { type: answer, option: 1 }
explanation:
  en: S1 cannot tell a cut link from a crash, and must wait in both cases. It resends the copy until the link is back. Raft needs only a majority, so one unreachable server out of three delays nothing (§2).
  zh: S1 分不清链路中断和节点宕机，两种情况下都只能等待，并不断重发副本，直到链路恢复。Raft 只需要多数派，三个节点里有一个联系不上，不会耽误任何写入（§2）。
  event: { kind: keeps, data: { value: "2" } }
