version: 1
id: task-removed-server-disrupts
title: { en: When does vote stickiness end?, zh: 投票粘性何时失效？ }
lessons: [removed-server-disrupts]
brief:
  en: S4 was removed, but does not know it. With vote stickiness, S2 and S3 ignore its requests. The minimum election timeout is one second. Get them to listen to S4.
  zh: S4 已被移除，自己却不知道。由于投票粘性，S2 和 S3 会忽略它的请求。最小选举超时是一秒。请设法让它们理会 S4。
start: { lesson: removed-server-disrupts, step: 3, cluster: { options: { electionTimeoutMs: [1000, 600000] } } }
allow:
  - { type: crash, server: 1 }
  - { type: timeout, server: [2, 4] }
goal:
  - reach:
      type: all
      conditions:
        - { type: not, condition: { type: term, server: 2, term: 1 } }
        - { type: not, condition: { type: term, server: 3, term: 1 } }
    en: Make S2 and S3 adopt S4's term.
    zh: 让 S2 和 S3 采用 S4 的任期。
  - en: They no longer ignore S4. Can it win?
    zh: 它们不再忽略 S4 了。S4 能当选吗？
    answer:
      - en: Yes, it has the highest term
        zh: 能，它的任期最高
        reason:
          en: A high term makes others update theirs. A vote also needs an up-to-date log.
          zh: 任期高只会让别人更新任期，想得到选票还要日志足够新。
      - en: No, its log lacks entry 2
        zh: 不能，它的日志缺少条目 2
        correct: true
  - reach: { type: leader }
    en: Get a leader elected.
    zh: 选出一个 Leader。
deadEnds:
  - when: { type: role, server: 2, role: candidate }
    during: [1]
    en: S2 has raised its term by itself. Undo, and let the new term come from S4.
    zh: S2 自己抬高了任期。请撤销，让新任期来自 S4。
hints:
  - en: They ignore S4 as long as they have heard from a leader within the last second.
    zh: 只要一秒之内收到过 Leader 的消息，它们就会忽略 S4。
  - en: Crash S1, wait two seconds, and time out S4. Afterwards, time out S2.
    zh: 让 S1 宕机，等两秒，再触发 S4 超时。之后再触发 S2 超时。
solution:
  - { type: crash, server: 1 }
  - { type: wait, ms: 1000 }
  - { type: wait, ms: 1000 }
  - { type: timeout, server: 4 }
  - wait
  - { type: answer, option: 2 }
  - { type: timeout, server: 2 }
  - wait
explanation:
  en: Vote stickiness lasts only for the minimum election timeout after the last message from a leader (§6). After that, S2 and S3 adopted S4's term, which deposed nobody. They still refused the vote, because S4 lacks the entry that removed it (§5.4.1).
  zh: 投票粘性只在收到 Leader 消息后的最小选举超时内有效（§6）。过了这段时间，S2 和 S3 会采用 S4 的任期，但此时已没有 Leader 可被赶下台。它们依然拒绝投票，因为 S4 缺少移除它的那个条目（§5.4.1）。
  event: { kind: voteDenied, server: 2, data: { candidate: 4 } }
