version: 1
id: task-stored-is-not-committed
title:
  en: Four copies, and still lost
  zh: 四份副本照样丢失
lessons: [stored-is-not-committed]
brief:
  en: x = old is on three disks. S5 has x = rival at the same index, from a later term. S1 and S5 are down, and the network is partitioned. Give x = old a fourth copy, and then overwrite it anyway.
  zh: x = old 保存在三块磁盘上，S5 在同一索引上有任期更大的 x = rival。S1 和 S5 已宕机，网络处于分区状态。请给 x = old 增加第四份副本，然后照样把它覆盖掉。
start:
  lesson: stored-is-not-committed
  step: 3
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - heal
  - { type: timeout, server: [2, 4, 5] }
  - { type: crash, server: 2 }
  - { type: restart, server: [2, 5] }
goal:
  - reach: { type: entry, server: 4, command: x=old }
    en: Get x = old to S4.
    zh: 把 x = old 复制到 S4。
  - reach: { type: entry, server: 4, command: x=rival }
    en: Replace it there with x = rival.
    zh: 再用 x = rival 覆盖 S4 上的这个条目。
  - en: An entry on four of five disks is being overwritten. Does Raft allow that?
    zh: 五块磁盘中有四块保存的条目正在被覆盖。Raft 允许这样吗？
    answer:
      - en: No, an entry on a majority must survive
        zh: 不允许，多数派上的条目必须保留
        reason:
          en: Only a committed entry must survive. No leader committed x = old.
          zh: 必须保留的只是已提交的条目，而没有哪个 Leader 提交过 x = old。
      - en: Yes, it was never committed
        zh: 允许，它从未提交
        correct: true
      - en: Yes, because S1 will restore it when it restarts
        zh: 允许，因为 S1 重启后会恢复它
        reason:
          en: Entries flow only from the leader. S1's copy would be overwritten too.
          zh: 条目只会从 Leader 流向 Follower，S1 的副本同样会被覆盖。
deadEnds:
  - when: { type: entry, server: 5, command: x=old }
    en: The leader has overwritten x = rival, and S5 had the only copy. Undo, and crash the leader before you restart S5.
    zh: Leader 覆盖了 x = rival，而它唯一的副本就在 S5 上。请撤销，先让 Leader 宕机再重启 S5。
  - when: { type: entry, server: 4, command: x=rival }
    during: [1]
    en: x = rival has reached S4 first. Undo, and elect a server that has x = old before S5 returns.
    zh: x = rival 先到了 S4。请撤销，在 S5 恢复之前，先让持有 x = old 的节点当选。
hints:
  - en: S4 has an empty log and cannot win. Heal the network and elect S2, which will copy the entry to S4.
    zh: S4 的日志是空的，无法当选。恢复网络并让 S2 当选，它会把条目复制给 S4。
  - en: Then crash S2 and restart S5. Time out S5 until its term is higher than everyone else's.
    zh: 然后让 S2 宕机，重启 S5，反复触发 S5 超时，直到它的任期高于其他节点。
solution:
  - heal
  - { type: timeout, server: 2 }
  - wait
  - { type: crash, server: 2 }
  - { type: restart, server: 5 }
  - { type: timeout, server: 5 }
  - { type: timeout, server: 5 }
  - { type: timeout, server: 5 }
  - wait
  - { type: answer, option: 2 }
explanation:
  en: Voters compare last terms, not numbers of copies. S5's log ends in term 2, which beats term 1 on any number of servers. No leader had committed x = old, so no server applied it and no client was told that it succeeded (§5.4.2, Figure 8).
  zh: 投票比较的是最后一个条目的任期，而不是副本数。S5 的日志以任期 2 结尾，无论多少节点持有任期 1 的条目都比不过它。没有 Leader 提交过 x = old，所以没有节点应用过它，也没有客户端被告知写入成功（§5.4.2，图 8）。
  event: { kind: entriesTruncated, server: 4 }
