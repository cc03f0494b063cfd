version: 1
id: task-transfer-leadership
title: { en: Hand over to a crashed server, zh: 把领导权移交给宕机的节点 }
lessons: [transfer-leadership]
brief:
  en: S1 is the leader, and the election timeout is 300 to 600 ms. Start a transfer to a server that is down, and see what happens to writes.
  zh: S1 是 Leader，选举超时为 300 到 600 ms。把领导权移交给一个已宕机的节点，看看写入会怎样。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      rules: { preVote: false }
      options: { electionTimeoutMs: [300, 600], heartbeatMs: 50 }
      network: { latencyMs: [10, 10] }
    script:
      - { atMs: 20, do: { type: timeout, server: 1 } }
      - { when: { type: converged }, afterMs: 175 }
allow:
  - { type: crash, server: 3 }
  - { type: transferLeadership, server: 1, target: [2, 3] }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - { type: wait, ms: 100 }
goal:
  - reach:
      type: all
      conditions:
        - { type: status, server: 3, status: crashed }
        - { type: operation, client: a, outcome: fail }
    en: With S3 down, make S1 refuse a write.
    zh: 在 S3 宕机时，让 S1 拒绝一次写入。
  - reach: { type: operation, client: a, outcome: ok }
    en: Get S1 to complete a write again.
    zh: 让 S1 重新完成一次写入。
  - en: What ended the transfer?
    zh: 这次移交是怎么结束的？
    answer:
      - en: S3 declined it
        zh: S3 拒绝了移交
        reason: { en: S3 is down and sends nothing., zh: S3 已宕机，不会发出任何消息。 }
      - en: S1 was elected again in a new term
        zh: S1 在新任期再次当选
        reason:
          en: S1 never stepped down. It is still in term 1.
          zh: S1 从未退位，仍在任期 1。
      - en: S1 gave up after an election timeout
        zh: S1 等了一个选举超时后放弃
        correct: true
  - reach: { type: leader, server: 2 }
    en: Hand over to a server that can take over.
    zh: 把领导权移交给能接手的节点。
deadEnds:
  - when: { type: not, condition: { type: leader, server: 1 } }
    during: [1, 2]
    en: The transfer has worked, and S1 is no longer leader. Undo, crash S3, and then transfer to S3.
    zh: 移交成功，S1 已不是 Leader。请撤销，先让 S3 宕机，再移交给它。
hints:
  - en: A leader refuses writes while a transfer is under way.
    zh: 移交进行期间，Leader 会拒绝写入。
  - en: Crash S3, transfer to it, and write at once. Wait a second, and write again.
    zh: 让 S3 宕机，移交给它，并立即写入。等一秒后再写一次。
solution:
  - { type: crash, server: 3 }
  - { type: transferLeadership, server: 1, target: 3 }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - { type: wait, ms: 1000 }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - wait
  - { type: answer, option: 3 }
  - { type: transferLeadership, server: 1, target: 2 }
  - wait
explanation:
  en: A leader refuses writes during a transfer, so that its successor can catch up. It cannot tell a crashed successor from a slow one. So it aborts the transfer after one election timeout, here 300 ms, and accepts writes again (dissertation §3.10).
  zh: 移交期间 Leader 拒绝写入，好让接任者追上日志。它分不清对方是宕机还是太慢，所以等满一个选举超时（这里是 300 ms）就中止移交，恢复写入（博士论文 §3.10）。
  event: { kind: transferAborted, server: 1, data: { target: 3 } }
