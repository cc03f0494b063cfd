version: 1
id: task-redraw-every-time
title: { en: Force a second tie, zh: 再制造一次平票 }
lessons: [redraw-every-time]
brief:
  en: S3 is down, and S1 and S2 have tied in term 1. Make them tie again. Then leave them alone, and watch their timers.
  zh: S3 已宕机，S1 和 S2 在任期 1 打成平票。让它们再平一次，然后不再干预，观察它们的定时器。
start: { lesson: redraw-every-time, step: 2 }
highlight: timeouts
allow:
  - { type: timeout, server: [1, 2] }
goal:
  - reach:
      type: all
      conditions:
        - { type: role, server: 1, role: candidate }
        - { type: role, server: 2, role: candidate }
        - type: any
          conditions:
            - { type: all, conditions: [{ type: term, server: 1, term: 2 }, { type: term, server: 2, term: 2 }] }
            - { type: all, conditions: [{ type: term, server: 1, term: 3 }, { type: term, server: 2, term: 3 }] }
    en: Make both servers candidates in the same new term.
    zh: 让两个节点在同一个新任期里都成为 Candidate。
  - reach: { type: leader }
    en: Let them elect a leader by themselves.
    zh: 让它们自己选出 Leader。
  - en: What broke the tie?
    zh: 是什么打破了平局？
    answer:
      - en: One of them gave up and changed its vote
        zh: 其中一个放弃并改投了对方
        reason:
          en: A vote cannot change within a term. The leader won a later term.
          zh: 同一任期内不能改票，Leader 是在之后的任期当选的。
      - en: The timeouts that they drew at startup
        zh: 它们启动时取的超时
        reason:
          en: Those were equal, 246 ms each, and would have tied again.
          zh: 那两个值相同，都是 246 ms，只会再次平票。
      - en: Each drew a new random timeout, and one expired first
        zh: 它们各自重新随机取了超时，其中一个先到期
        correct: true
  - limit: 2
    of: [timeout]
    en: Force at most two timeouts.
    zh: 最多手动触发两次超时。
deadEnds:
  - when: { type: leader }
    during: [1]
    en: One server asked first, and got the other's vote. Time out both before you let it play.
    zh: 一个节点先开口，拿到了对方的票。请先触发两个节点超时，再继续运行。
hints:
  - en: Time is paused. Time out S1 and S2, then let it play until one wins.
    zh: 时间是暂停的。触发 S1 和 S2 超时，然后继续运行，直到有一个当选。
solution:
  - { type: timeout, server: 1 }
  - { type: timeout, server: 2 }
  - wait
  - wait
  - { type: answer, option: 3 }
explanation:
  en: Both servers drew a new timeout as they became candidates. One timer expired early enough for its request to arrive before the other expired, and that server won. A tie has no effect on the next draw, so ties rarely repeat (§5.2).
  zh: 两个节点成为 Candidate 时都重新取了超时。其中一个先到期，它的请求赶在对方超时之前送达，于是当选。平票不影响下一次取值，所以很少连续出现（§5.2）。
  event: { kind: becomeLeader }
