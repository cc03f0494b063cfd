version: 1
id: task-election-timer-reset
title: { en: Try to hold back a timer, zh: 试着拖住定时器 }
lessons: [election-timer-reset]
brief:
  en: S2 has just refused S3, whose log is less up to date. The timers run by themselves. Time out S3 again, so that S2 gets another request, and see whether that delays S2.
  zh: S3 的日志较旧，S2 刚刚拒绝了它。各节点的定时器都在走。再触发一次 S3 超时，让 S2 再收到一个请求，看看能否拖住 S2。
start: { lesson: election-timer-reset, step: 3 }
highlight: timeouts
allow:
  - { type: timeout, server: 3 }
goal:
  - reach: { type: all, conditions: [{ type: term, server: 2, term: 3 }, { type: role, server: 2, role: follower }, { type: voted, server: 2 }] }
    en: S2 refuses S3 again, in term 3.
    zh: 让 S2 在任期 3 再次拒绝 S3。
  - reach: { type: leader, server: 2 }
    en: Let the timers run until there is a leader.
    zh: 让定时器继续走，直到选出 Leader。
  - en: Suppose that every RequestVote reset the timer. What could S3 then cause?
    zh: 假如每个 RequestVote 都会重置定时器，S3 可能造成什么后果？
    answer:
      - { en: A long time without a leader, zh: 集群长时间没有 Leader, correct: true }
      - en: The loss of the committed x = 1
        zh: 已提交的 x = 1 丢失
        reason: { en: S2 would still refuse its vote. No timer decides who may win., zh: S2 仍然会拒绝投票。谁有资格当选，与定时器无关。 }
      - en: Two leaders in one term
        zh: 同一任期出现两个 Leader
        reason: { en: "Each server would still vote once per term, whatever its timer does.", zh: 无论定时器怎么走，每个节点在一个任期内仍然只投一票。 }
deadEnds:
  - when: { type: role, server: 2, role: candidate }
    during: [1]
    en: S2 has timed out before it refused S3 in term 3. Start over, time out S3 once, and then wait.
    zh: S2 还没在任期 3 拒绝 S3 就超时了。请重新开始，触发一次 S3 超时，然后等待。
hints:
  - en: Time out S3 once. Then let time pass, and watch the ring around S2.
    zh: 触发一次 S3 超时，然后让时间前进，留意 S2 外面的圆环。
solution:
  - { type: timeout, server: 3 }
  - wait
  - { type: wait, ms: 1000 }
  - { type: answer, option: 1 }
explanation:
  en: A refused request does not reset the timer, so S2 timed out on schedule and won. Only a granted vote, the current leader or an election of its own resets it (Figure 2). Other resets cost availability, not safety.
  zh: 被拒绝的请求不会重置定时器，所以 S2 按时超时并当选。只有投出选票、收到现任 Leader 的消息、自己发起选举才会重置（图 2）。多余的重置损害的是可用性，而不是安全性。
  event: { kind: becomeCandidate, server: 2 }
