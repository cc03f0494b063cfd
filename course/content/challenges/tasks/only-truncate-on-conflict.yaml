version: 1
id: task-only-truncate-on-conflict
title:
  en: Undo a write with an old message
  zh: 用过期消息抹掉一次写入
lessons: [only-truncate-on-conflict]
brief:
  en: Here a follower cuts its log to match every AppendEntries, even without a conflict. S3 is cut off, and an old message to S2, which carries only x = 1, is still held in the network. Use it to lose a new write. Heartbeats are minutes apart, so they will not interfere.
  zh: 这里的 Follower 即使没有冲突，也会按每条 AppendEntries 截断日志。S3 被隔离，网络里还暂扣着一条发往 S2 的旧消息，其中只有 x = 1。请利用它让一次新的写入丢失。心跳间隔长达数分钟，不会造成干扰。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false }
      options: { electionTimeoutMs: [600000, 600001], heartbeatMs: 200000 }
      network: { latencyMs: [20, 20] }
    script:
      - { atMs: 20, do: { type: timeout, server: 1 } }
      - { afterMs: 200, do: { type: partition, groups: [[1, 2], [3]] } }
      - { do: { type: propose, server: 1, command: x=1 } }
      - { afterMs: 1, do: { type: duplicate, message: { kind: AppendEntries, from: 1, to: 2, pick: newest } } }
      - { do: { type: hold, message: { kind: AppendEntries, from: 1, to: 2, pick: newest } } }
      - { afterMs: 200 }
without: truncateOnConflict
allow:
  - { type: clientWrite, client: b, key: x, value: "2", server: 1 }
  - { type: deliver, message: { kind: AppendEntries, from: 1, to: 2 } }
  - heal
  - { type: timeout, server: [2, 3] }
goal:
  - reach: { type: operation, client: b, outcome: ok }
    en: Client b writes x = 2 and gets OK.
    zh: 客户端 b 写入 x = 2，并收到成功响应。
  - reach: { type: not, condition: { type: entry, server: 2, command: x=2 } }
    en: S2 deletes x = 2.
    zh: S2 删除 x = 2。
  - reach: { type: violation, invariant: I4 }
    en: A server that lacks x = 2 becomes leader.
    zh: 一个没有 x = 2 的节点成为 Leader。
deadEnds:
  - when: { type: entry, server: 3, command: x=2 }
    en: S3 has x = 2 too, so it stays on a majority whatever S2 does. Undo, and heal the network later.
    zh: S3 也有了 x = 2，无论 S2 怎么做，它都还在多数派上。请撤销，晚一点再恢复网络。
  - when: { type: not, condition: { type: term, server: 2, term: 1 } }
    during: [1, 2]
    en: S2 has left term 1 and will reject the old message. Undo, and hold the election last.
    zh: S2 已经离开任期 1，会拒绝那条旧消息。请撤销，最后再发起选举。
  - when: { type: not, condition: { type: message, kind: AppendEntries, from: 1, to: 2 } }
    during: [1]
    en: The old message has arrived too early. Undo, and deliver it after the write.
    zh: 旧消息到得太早了。请撤销，等写入完成后再送达。
  - when: { type: entry, server: 2, command: x=2 }
    during: [3]
    en: S1 has sent x = 2 to S2 again. Undo, and start an election before that happens.
    zh: S1 又把 x = 2 发给了 S2。请撤销，赶在这之前发起选举。
hints:
  - en: The old message does harm only after S2 has acknowledged the write.
    zh: 只有在 S2 确认写入之后，旧消息才会造成破坏。
  - en: Write and wait. Then deliver the old message, heal the network and time out S2.
    zh: 写入并等待，然后送达旧消息，恢复网络，再触发 S2 超时。
solution:
  - { type: clientWrite, client: b, key: x, value: "2", server: 1 }
  - wait
  - { type: deliver, message: { kind: AppendEntries, from: 1, to: 2 } }
  - heal
  - { type: timeout, server: 2 }
  - wait
explanation:
  en: S1 committed x = 2 because S2 had acknowledged it. The old message made S2 delete it again, which left one copy of three. S2 and S3 could then elect a leader without it. A follower may truncate only at a real conflict (§5.3, Figure 2).
  zh: S1 是凭 S2 的确认提交 x = 2 的。旧消息让 S2 又删掉了它，三个节点中只剩一份副本，S2 和 S3 于是能选出没有它的 Leader。Follower 只能在真正冲突的位置截断日志（§5.3，图 2）。
  event: { kind: entriesTruncated, server: 2 }
withRule:
  en: S2 already has x = 1 at that index with the same term. There is no conflict, so it keeps everything after it.
  zh: S2 在该索引上已有任期相同的 x = 1，没有冲突，所以之后的条目全部保留。
  event: { kind: appendAccepted, server: 2, data: { matchIndex: 2 } }
