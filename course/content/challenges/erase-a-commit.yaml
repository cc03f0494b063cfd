version: 1
id: erase-a-commit
title: { en: Elect a server that missed a write, zh: 让漏掉写入的节点当选 }
level: medium
lessons: [leader-completeness-proof, quorum-overlap]
brief:
  en: "`x=1` is committed on S1, S2 and S3, and S1 has crashed. Try to make S5 the leader before it gets that entry. You control crashes, the network and every timeout. Then say how it can be done, if at all."
  zh: "`x=1` 已在 S1、S2、S3 上提交，随后 S1 宕机。试着让 S5 在拿到这个条目之前当选。宕机、网络和超时都由你控制。试过之后再回答：能不能做到，怎样做到？"
start:
  scenario:
    version: 5
    cluster:
      servers: 5
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false }
      options: { electionTimeoutMs: [600000, 1200000], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { do: { type: timeout, server: 1 } }
      - { when: { type: committed, server: 5, index: 1 } }
      - { afterMs: 30 }
      - { do: { type: partition, groups: [[1, 2, 3], [4, 5]] } }
      - { do: { type: clientWrite, client: a, key: x, value: "1", server: 1 } }
      - { when: { type: committed, server: 3, index: 2 } }
      - { afterMs: 30, do: { type: crash, server: 1 } }
highlight: votes
allow: [timeout, crash, restart, isolate, heal]
goal:
  - { reach: { type: voted, server: 4, candidate: 5 }, en: Get S4 to vote for S5, zh: 让 S4 投票给 S5 }
  - reach:
      type: any
      conditions:
        - { type: message, kind: RequestVoteReply, from: 1, to: 5 }
        - { type: message, kind: RequestVoteReply, from: 2, to: 5 }
        - { type: message, kind: RequestVoteReply, from: 3, to: 5 }
    en: "Ask for one more vote: make S1, S2 or S3 send an answer"
    zh: 再争取一票：让 S1、S2 或 S3 发出答复
  - en: Keep trying as long as you like. How can S5 win without `x=1`?
    zh: 你可以继续尝试。没有 `x=1` 的 S5 怎样才能当选？
    answer:
      - en: Crash S2 and S3 too, so that S4 and S5 are all the servers that are left
        zh: 让 S2 和 S3 也宕机，这样集群里就只剩 S4 和 S5
        reason: { en: Crashed servers still count. S5 needs three votes out of five., zh: 宕机的节点仍然计入总数，S5 还是需要五票中的三票。 }
      - en: Time out S5 until its term is far above all others
        zh: 让 S5 反复超时，直到任期远高于其他节点
        reason: { en: "Voters adopt the higher term, but they compare the terms of the last *entries*. Timeouts add no entry.", zh: 其他节点会跟进任期，但投票时比较的是最后一个*条目*的任期，而超时不会产生条目。 }
      - en: "It is impossible: every majority has a server that stores `x=1` and refuses"
        zh: 不可能：任何多数派里都有存着 `x=1` 的节点，它会拒绝投票
        correct: true
      - en: "It is impossible: S2 and S3 have voted for S1, and a server never changes its vote"
        zh: 不可能：S2 和 S3 已经投给了 S1，而节点从不改投别人
        reason: { en: A vote binds a server for one term only. Look at why they refused., zh: 一张票只在一个任期内有效。看看它们拒绝的真正原因。 }
deadEnds:
  - when: { type: entry, server: 5, index: 2, term: 1 }
    en: A new leader has copied `x=1` to S5. It may win now, but not without the write.
    zh: 新 Leader 已把 `x=1` 复制给 S5。它现在可以当选，但已经带上了这次写入。
hints:
  - en: S5 can reach only S4. Heal the network, time out S5, and see what each voter says.
    zh: S5 目前只能联系到 S4。恢复网络，让 S5 超时，看看各节点怎么答复。
  - en: Can you choose three of the five servers without S1, S2 or S3?
    zh: 从五个节点里选三个，能同时避开 S1、S2 和 S3 吗？
solution:
  - heal
  - { type: timeout, server: 5 }
  - wait
  - wait
  - { type: answer, option: 3 }
explanation:
  en: It is impossible, because the entry is on a majority, a winner needs a majority, and any two majorities share a server. That server keeps the entry across restarts, and refuses a candidate whose log is less up to date. This is Leader Completeness (§5.4.3).
  zh: 这是不可能的，因为条目存在于多数派上，当选也需要多数派，而任意两个多数派必有交集。交集中的节点即使重启也不会丢掉条目，并且会拒绝日志较旧的 Candidate。这就是 Leader 完备性（§5.4.3）。
  event: { kind: voteDenied, data: { candidate: 5, reason: { type: logBehind } } }
