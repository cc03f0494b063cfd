version: 1
id: task-stale-read
title:
  en: Read from a replaced leader
  zh: 向已被取代的 Leader 读取
lessons: [stale-read]
brief:
  en: S1 is cut off and has x = old, and still believes that it leads. S2 has committed x = new in term 2. Ask S1 for x. Then reconnect it to S3 only, so that it never hears from the new leader.
  zh: S1 被隔离，状态里是 x = old，仍以为自己是 Leader。S2 已在任期 2 提交了 x = new。请向 S1 读取 x，然后只恢复它与 S3 的链路，让它始终收不到新 Leader 的消息。
start:
  lesson: stale-read
  step: 3
  cluster: { options: { electionTimeoutMs: [600000, 600001] }, clients: { timeoutMs: 600000 } }
highlight: state
allow:
  - { type: clientRead, client: a, key: x, server: [1, 2] }
  - { type: mend, a: 1, b: 3 }
goal:
  - hold: { type: all, conditions: [{ type: operation, client: a, outcome: pending }, { type: leader, server: 1 }] }
    ms: 500
    en: Client a asks S1, and waits for half a second.
    zh: 客户端 a 向 S1 读取，并等待半秒。
  - reach: { type: role, server: 1, role: follower }
    en: Make S1 step down.
    zh: 让 S1 退位。
  - en: Which message told S1 about term 2?
    zh: 是哪条消息让 S1 得知了任期 2？
    answer:
      - en: A heartbeat from S2
        zh: S2 的心跳
        reason:
          en: The link between S1 and S2 is still cut, and S3 forwards nothing.
          zh: S1 与 S2 之间的链路仍然断着，S3 也不会转发消息。
      - en: A RequestVote from S3
        zh: S3 的 RequestVote
        reason:
          en: S3 follows S2 and has started no election.
          zh: S3 是 S2 的 Follower，没有发起选举。
      - en: S3's reply to its heartbeat
        zh: S3 对它的心跳的响应
        correct: true
  - reach: { type: read, client: a, value: new }
    en: Get client a the current value.
    zh: 让客户端 a 读到最新的值。
deadEnds:
  - when: { type: role, server: 1, role: follower }
    during: [1]
    en: S1 has stepped down too soon. Undo, and let the read wait before you reconnect the link.
    zh: S1 退位得太早了。请撤销，先让读请求等一会儿，再恢复链路。
hints:
  - en: Read at S1 and wait, then reconnect S1 and S3.
    zh: 向 S1 读取并等待，然后恢复 S1 与 S3 之间的链路。
  - en: S1 refuses the read when it steps down. Read again at S2.
    zh: S1 退位时会拒绝这次读取，请再向 S2 读一次。
solution:
  - { type: clientRead, client: a, key: x, server: 1 }
  - wait
  - { type: mend, a: 1, b: 3 }
  - wait
  - { type: answer, option: 3 }
  - { type: clientRead, client: a, key: x, server: 2 }
  - wait
explanation:
  en: S1 may answer only after a majority has confirmed its leadership. Any majority includes a server that is already in term 2, and every reply carries the term. So the check either gets no answer or deposes S1. It never returns "old" (§5.1, §8).
  zh: S1 必须先由多数派确认 Leader 身份，才能响应读请求。任何多数派里都有已进入任期 2 的节点，而每条响应都带着任期。所以这次确认要么等不到结果，要么让 S1 退位，绝不会返回“old”（§5.1，§8）。
  event: { kind: becomeFollower, server: 1, data: { reason: { type: higherTerm, from: 3 } } }
