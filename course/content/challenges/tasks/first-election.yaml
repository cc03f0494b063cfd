version: 1
id: task-first-election
title: { en: Replace the leader, zh: 换一个 Leader }
lessons: [first-election]
brief:
  en: S5 leads term 1, and its heartbeats keep restarting the followers' timers. Stop the heartbeats, and watch the timers.
  zh: S5 是任期 1 的 Leader，它的心跳不断重置各 Follower 的定时器。让心跳停下来，观察这些定时器。
start: { lesson: first-election, step: 5 }
highlight: timeouts
allow:
  - { type: crash, server: 5 }
  - { type: restart, server: 5 }
goal:
  - reach:
      type: any
      conditions:
        - { type: leader, server: 1 }
        - { type: leader, server: 2 }
        - { type: leader, server: 3 }
        - { type: leader, server: 4 }
    en: Get another server elected.
    zh: 让另一个节点当选。
  - en: What decided which server started the election?
    zh: 由哪个节点发起选举，是什么决定的？
    answer:
      - en: S5 named its successor
        zh: S5 指定了继任者
        reason:
          en: A crashed server sends nothing. The followers only noticed the silence.
          zh: 宕机的节点发不出任何消息，Follower 只是发现心跳停了。
      - { en: Its random timer expired first, zh: 它的随机定时器最先到期, correct: true }
      - en: The order of the server ids
        zh: 节点编号的顺序
        reason:
          en: Ids play no part. Any follower may start an election.
          zh: 编号不起作用，任何 Follower 都可以发起选举。
  - reach:
      type: all
      conditions:
        - { type: role, server: 5, role: follower }
        - { type: not, condition: { type: term, server: 5, term: 1 } }
    en: Bring S5 back as a follower in the new term.
    zh: 让 S5 回来，成为新任期的 Follower。
hints:
  - en: Crash S5, and let it play until a timer has expired.
    zh: 让 S5 宕机，然后继续运行，直到有定时器到期。
  - en: Restart S5. The next heartbeat tells it the new term.
    zh: 重启 S5，下一次心跳会告诉它新的任期。
solution:
  - { type: crash, server: 5 }
  - wait
  - wait
  - { type: answer, option: 2 }
  - { type: restart, server: 5 }
  - wait
explanation:
  en: Without heartbeats, the first timer to expire made its server a candidate in term 2. A majority is three of five, so the election did not need S5 (§5.2). S5 restarted as a follower, and adopted the higher term from the first message that it received (§5.1).
  zh: 心跳停止后，定时器最先到期的节点成为任期 2 的 Candidate。五个节点中三个就是多数派，选举不需要 S5（§5.2）。S5 重启后是 Follower，收到第一条消息就采用了更高的任期（§5.1）。
  event: { kind: becomeLeader, data: { term: 2 } }
