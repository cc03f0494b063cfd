version: 1
id: task-timeout-bounds
title: { en: "Pause the leader, briefly and for long", zh: 让 Leader 短暂停顿和长时间停顿 }
lessons: [timeout-bounds]
brief:
  en: S1 sends a heartbeat every 50 ms, and election timeouts are 150 to 300 ms. Pause S1, as a garbage collector might. Try a short pause first, then a long one.
  zh: S1 每 50 ms 发一次心跳，选举超时是 150 到 300 ms。像垃圾回收那样暂停 S1，先试短的，再试长的。
start: { lesson: timeout-bounds, step: 1 }
highlight: timeouts
allow:
  - { type: pause, server: 1 }
  - { type: resume, server: 1 }
goal:
  - hold: { type: status, server: 1, status: paused }
    ms: 80
    en: Pause S1 for 80 ms.
    zh: 让 S1 暂停 80 ms。
  - hold: { type: all, conditions: [{ type: status, server: 1, status: up }, { type: leader, server: 1, term: 1 }] }
    ms: 300
    en: Resume it, and see it lead for another 300 ms.
    zh: 恢复 S1，看它继续当 300 ms 的 Leader。
  - reach:
      type: all
      conditions:
        - { type: status, server: 1, status: paused }
        - { type: any, conditions: [{ type: leader, server: 2 }, { type: leader, server: 3 }, { type: leader, server: 4 }, { type: leader, server: 5 }] }
    en: Pause S1 until another server is elected.
    zh: 再次暂停 S1，直到另一个节点当选。
  - en: When does a pause start an election?
    zh: 停顿到什么程度会引发选举？
    answer:
      - en: As soon as one heartbeat is missed
        zh: 只要错过一次心跳
        reason:
          en: The short pause was longer than the heartbeat interval, and nothing happened.
          zh: 那次短暂停顿已经超过了心跳间隔，却什么也没发生。
      - en: When the followers find that S1 has really failed
        zh: Follower 确认 S1 真的故障时
        reason:
          en: S1 never failed. Followers cannot tell a pause from a crash.
          zh: S1 并没有故障，Follower 分不清停顿和宕机。
      - { en: When the silence outlasts an election timeout, zh: 收不到心跳的时间超过选举超时, correct: true }
deadEnds:
  - when:
      type: any
      conditions:
        - { type: not, condition: { type: term, server: 2, term: 1 } }
        - { type: not, condition: { type: term, server: 3, term: 1 } }
        - { type: not, condition: { type: term, server: 4, term: 1 } }
        - { type: not, condition: { type: term, server: 5, term: 1 } }
    during: [1, 2]
    en: "That pause was too long: a follower has timed out. Resume S1 as soon as the 80 ms are over."
    zh: 停顿太久，已经有 Follower 超时了。80 ms 一到就请恢复 S1。
hints:
  - en: Pause S1 and let it play. The run stops after 80 ms, so that you can resume S1.
    zh: 暂停 S1 并继续运行。80 ms 后运行会自动停下，这时恢复 S1。
  - en: The second time, let it play until there is a new leader.
    zh: 第二次暂停后一直运行，直到选出新 Leader。
solution:
  - { type: pause, server: 1 }
  - wait
  - { type: resume, server: 1 }
  - wait
  - { type: pause, server: 1 }
  - wait
  - { type: answer, option: 3 }
explanation:
  en: The short pause delayed a heartbeat, but no timer expired. The long one outlasted a follower's election timeout, and the cluster replaced a leader that had not failed. Set the timeout above the longest pause that you want to tolerate (§5.6).
  zh: 短暂的停顿推迟了心跳，但没有定时器到期。长时间的停顿超过了某个 Follower 的选举超时，集群换掉了一个并未故障的 Leader。选举超时应当大于你打算容忍的最长停顿（§5.6）。
  event: { kind: becomeLeader }
