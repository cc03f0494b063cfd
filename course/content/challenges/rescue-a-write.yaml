version: 1
id: rescue-a-write
title: { en: Rescue a write, zh: 救回一次写入 }
level: easy
lessons: [success-failure-unknown, indirect-commit]
brief:
  en: S1 stored `x=1` and crashed before any other server had a copy. The client does not know what became of its write. Make it take effect, without writing again. No server times out unless you tell it to.
  zh: S1 刚存下 `x=1` 就宕机了，其他节点都没有副本，客户端也不知道写入是否成功。不重新写入，你能让它生效吗？节点不会自行超时，选举由你发起。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false }
      options: { electionTimeoutMs: [600000, 1200000], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { do: { type: timeout, server: 1 } }
      - { when: { type: committed, server: 3, index: 1 } }
      - { afterMs: 30 }
      - { do: { type: partition, groups: [[1], [2, 3]] } }
      - { do: { type: clientWrite, client: a, key: x, value: "1", server: 1 } }
      - { afterMs: 30, do: { type: crash, server: 1 } }
      - { afterMs: 30, do: { type: heal } }
allow: [timeout, restart]
goal:
  - { reach: { type: committed, server: 1, index: 2, term: 1 }, en: "`x=1` is committed", zh: "`x=1` 被提交" }
  - en: A client's write times out. What may the client conclude?
    zh: 客户端的写入超时了，它能得出什么结论？
    answer:
      - en: The write has failed
        zh: 写入失败了
        reason: { en: You have just made such a write take effect., zh: 你刚刚就让这样一次写入生效了。 }
      - en: The write will take effect when the leader is back
        zh: 等 Leader 恢复后，写入一定会生效
        reason: { en: "Had S2 or S3 won the election, its no-op would have replaced the entry.", zh: 如果当选的是 S2 或 S3，这个条目就会被它的 no-op 覆盖。 }
      - { en: "Nothing: it may take effect or not", zh: 无法判断：可能生效，也可能不生效, correct: true }
deadEnds:
  - when: { type: all, conditions: [{ type: entry, server: 2, index: 2 }, { type: entry, server: 3, index: 2 }, { type: not, condition: { type: entry, server: 2, index: 2, term: 1 } }] }
    en: Another leader has put its own entry at index 2 on a majority. `x=1` can never take that place.
    zh: 另一个 Leader 已把自己的条目复制到多数派的索引 2，`x=1` 再也没有机会了。
hints:
  - en: The entry is still on the disk of S1. A leader never deletes its own entries.
    zh: 条目还在 S1 的磁盘上，而 Leader 从不删除自己的条目。
  - en: Restart S1, and let it win the next election.
    zh: 重启 S1，让它赢得下一次选举。
solution:
  - { type: restart, server: 1 }
  - { type: timeout, server: 1 }
  - wait
  - { type: answer, option: 3 }
explanation:
  en: S1 won again and committed a no-op of its new term, which also committed `x=1` before it (§5.4.2). Any other winner would have overwritten the write. The next election decides what becomes of an uncommitted entry, so a timeout means *unknown*, not *failed*.
  zh: S1 再次当选，提交了新任期的 no-op，排在它前面的 `x=1` 也随之提交（§5.4.2）。换成别的节点当选，这次写入就会被覆盖。未提交条目的去留取决于之后的选举，所以超时意味着*结果未知*，而不是*失败*。
  moment:
    en: S1 commits its new no-op, and `x=1` with it.
    zh: S1 提交了新的 no-op，`x=1` 也随之提交。
  event: { kind: commitAdvanced, server: 1, data: { to: 3 } }
