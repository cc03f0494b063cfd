version: 1
id: task-one-way-link
title:
  en: Keep S1 in the lead
  zh: 保住 S1 的 Leader 地位
lessons: [one-way-link]
brief:
  en: S1 can send, but every link into it has failed. Check-quorum will soon make it step down. Reconnect as little as you can, so that it stays leader and can commit.
  zh: S1 发得出消息，但所有通向它的链路都断了，CheckQuorum 很快会让它退位。请恢复尽量少的链路，让它继续当 Leader，并且能够提交。
start: { lesson: one-way-link, step: 1 }
allow:
  - { type: mend, a: [2, 3, 4, 5], b: 1, oneWay: true }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
goal:
  - reach: { type: operation, client: a, outcome: ok }
    en: Client a writes x = 1 through S1 and gets OK.
    zh: 客户端 a 通过 S1 写入 x = 1，并收到成功响应。
  - hold: { type: leader, server: 1, term: 1 }
    ms: 1000
    en: S1 stays leader for another second.
    zh: S1 再保持 Leader 身份 1 秒。
  - en: Two followers still cannot reach S1. Why do they start no election?
    zh: 还有两个 Follower 的消息到不了 S1，它们为什么不发起选举？
    answer:
      - en: Their logs are less up to date
        zh: 它们的日志较旧
        reason:
          en: The direction from S1 works, so they store every entry.
          zh: 从 S1 出发的方向是通的，它们收到了所有条目。
      - en: They still receive its heartbeats
        zh: 它们仍然收得到 S1 的心跳
        correct: true
      - en: They time out, but their pre-votes are refused
        zh: 它们超时了，只是预投票被拒绝
        reason:
          en: They never time out. Each heartbeat resets their election timers.
          zh: 它们根本不会超时，每次心跳都会重置选举定时器。
  - limit: 2
    of: [mend]
    en: Reconnect at most two links.
    zh: 最多恢复两条链路。
deadEnds:
  - when: { type: not, condition: { type: leader, server: 1 } }
    en: S1 heard from no majority and has stepped down. Undo, and reconnect enough followers before time passes.
    zh: S1 收不到多数派的响应，已经退位。请撤销，在时间前进之前恢复足够多的链路。
hints:
  - en: S1 counts itself. How many more servers make a majority of five?
    zh: S1 自己算一个。五个节点的多数派还差几个？
  - en: Reconnect S2 → S1 and S3 → S1, then write and let it play.
    zh: 恢复 S2 → S1 和 S3 → S1，然后写入并继续运行。
solution:
  - { type: mend, a: 2, b: 1, oneWay: true }
  - { type: mend, a: 3, b: 1, oneWay: true }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - wait
  - wait
  - { type: answer, option: 2 }
explanation:
  en: S1 and two followers are a majority, which is enough both to commit and to pass check-quorum. The other two receive every heartbeat and entry. Only their replies are lost, and S1 does not need them (dissertation §6.2).
  zh: S1 加两个 Follower 就是多数派，既足以提交，也足以通过 CheckQuorum。另外两个节点收得到所有心跳和条目，丢失的只是它们的响应，而 S1 并不需要这些响应（博士论文 §6.2）。
  event: { kind: commitAdvanced, server: 1, data: { to: 2 } }
