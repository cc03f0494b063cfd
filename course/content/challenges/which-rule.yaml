version: 1
id: which-rule
title: { en: Which rule is missing?, zh: 少了哪条规则？ }
level: hard
lessons: [forget-the-vote, election-restriction, consistency-check, read-index] # All four, so that the links give nothing away.
without: consistencyCheck
secret: true
brief:
  en: "This cluster passes its tests, but its author left out one of four rules: persisting the vote, the election restriction, the consistency check of AppendEntries, or ReadIndex. Experiment until something breaks. No server times out unless you tell it to."
  zh: 这个集群通过了测试，但作者漏掉了四条规则中的一条：持久化投票、选举限制、AppendEntries 的一致性检查、ReadIndex。请动手做实验，直到它出错。节点不会自行超时，选举由你发起。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false, consistencyCheck: false }
      options: { electionTimeoutMs: [600000, 1200000], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { do: { type: timeout, server: 1 } }
      - { when: { type: committed, server: 3, index: 1 } }
      - { afterMs: 30 }
allow:
  - timeout
  - isolate
  - heal
  - crash
  - restart
  - { type: clientWrite, client: a, key: x, value: "1" }
  - { type: clientRead, client: b, key: x }
goal:
  - { reach: { type: violation }, en: Make the checker report a violation, zh: 让检查器报告一次违规 }
  - en: Which rule does this cluster lack?
    zh: 这个集群少了哪条规则？
    answer:
      - en: A vote is persisted before it is sent
        zh: 投票先持久化，再发送
        reason: { en: No server voted twice in one term., zh: 没有节点在同一任期投过两次票。 }
      - en: A voter refuses a candidate whose log is less up to date
        zh: 不给日志较旧的 Candidate 投票
        reason: { en: "A server that missed a committed entry loses its election here, as it should.", zh: 在这个集群里，缺少已提交条目的节点照样会落选。 }
      - { en: A follower checks the entry before the new ones, zh: Follower 检查新条目之前的那个条目, correct: true }
      - en: A leader confirms its leadership before a read
        zh: Leader 响应读请求前先确认自己的身份
        reason: { en: "An isolated leader answers no read here, as it should.", zh: 在这个集群里，被隔离的 Leader 并不会响应读请求。 }
hints:
  - en: Each rule matters only in its own situation. Try a restarted voter, a candidate that is behind, a read at a replaced leader, and two logs that conflict.
    zh: 每条规则只在特定情形下起作用。可以试试：投票后重启、让落后的节点参选、从已被取代的 Leader 读取、让两份日志发生冲突。
  - en: Give S1 an entry that nobody else has. Let another leader fill that index, and then send S1 only what comes after it.
    zh: 让 S1 存下一个别人都没有的条目，再让另一个 Leader 占用同一索引，之后只把更靠后的条目发给 S1。
  - en: Isolate S1 and write there. Elect S2, then S3, and heal the network.
    zh: 隔离 S1 并向它写入。先后选出 S2 和 S3，再恢复网络。
solution:
  - { type: isolate, server: 1 }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - { type: timeout, server: 2 }
  - wait
  - { type: timeout, server: 3 }
  - wait
  - heal
  - { type: wait, ms: 1000 }
  - { type: answer, option: 3 }
explanation:
  en: The consistency check is missing, so a follower accepted AppendEntries although its entry at `prevLogIndex` had another term than `prevLogTerm`. Raft rejects that request, and the leader goes back until the logs match (§5.3). Tests without conflicting logs never notice.
  zh: 少的是一致性检查：Follower 在 `prevLogIndex` 处的条目任期与 `prevLogTerm` 不符，却接受了 AppendEntries。Raft 会拒绝这样的请求，Leader 随后回退，直到双方日志吻合（§5.3）。测试里如果没有日志冲突，就发现不了这个问题。
  event: { kind: violated }
withRule:
  en: The follower rejects the AppendEntries. The leader goes back and replaces the conflicting entry.
  zh: Follower 拒绝了这个 AppendEntries。Leader 随后回退，覆盖冲突的条目。
  event: { kind: appendRejected }
