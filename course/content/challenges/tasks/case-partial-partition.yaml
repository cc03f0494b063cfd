version: 1
id: task-case-partial-partition
title: { en: Stop the disruption without a repair, zh: 不修链路，也让集群稳定下来 }
lessons: [case-partial-partition]
brief:
  en: The link between S1 and S3 is broken, and S1 keeps deposing S3. Pre-vote and vote stickiness are off, and the timers run by themselves. Find a leader that lasts.
  zh: S1 与 S3 之间的链路断了，S1 一次次把 S3 赶下台。Pre-Vote 和投票粘性都没有开启，定时器会自行超时。请找出一个能稳定在任的 Leader。
start: { lesson: case-partial-partition, step: 5, cluster: { options: { heartbeatMs: 20 } } }
allow: [timeout]
goal:
  - hold: { type: leader, server: 2 }
    ms: 2000
    en: Keep one server leader for two seconds.
    zh: 让同一个节点连续担任 Leader 两秒。
  - en: Why has S1 stopped starting elections?
    zh: S1 为什么不再发起选举了？
    answer:
      - en: S2 ignores its requests
        zh: S2 忽略了它的请求
        reason:
          en: That would be vote stickiness, which is off. S1 sends no requests at all.
          zh: 那是投票粘性的作用，而它没有开启。S1 根本没再发出请求。
      - { en: It gets heartbeats again, zh: 它又能收到心跳了, correct: true }
      - en: Its log is too far behind
        zh: 它的日志落后太多
        reason:
          en: A server with an old log cannot win, but it still times out. Besides, S1 has caught up.
          zh: 日志旧的节点无法当选，但照样会超时。何况 S1 已经追上了。
hints:
  - en: Which server can reach both of the others?
    zh: 哪个节点能同时联系到另外两个？
  - en: Time out S2, and let it play. If it does not win, time it out again.
    zh: 触发 S2 超时，然后继续运行。如果没有当选，就再触发一次。
solution:
  - { type: timeout, server: 2 }
  - wait
  - { type: answer, option: 2 }
explanation:
  en: S1 timed out only because it could not hear the leader. S2 reaches both servers, so its heartbeats reset both election timers (§5.2). Raft does not prefer a well-connected leader, so without pre-vote and vote stickiness this outcome is a matter of luck (dissertation §9.6).
  zh: S1 超时，只是因为收不到 Leader 的消息。S2 与两个节点都连通，它的心跳能重置双方的选举定时器（§5.2）。Raft 并不会优先选择连通性好的节点，没有 Pre-Vote 和投票粘性，能否稳定下来全凭运气（博士论文 §9.6）。
  event: { kind: becomeLeader, server: 2 }
