version: 1
id: task-two-majorities
title: { en: Finish the change with one link, zh: 只恢复一条链路，完成成员变更 }
lessons: [two-majorities]
brief:
  en: S3 leads a change from three voters to five. S3, S4 and S5 store the joint entry at index 4, but S1 and S2 are cut off from them. You may reconnect one link.
  zh: Leader S3 正在把投票成员从 3 个扩到 5 个。S3、S4、S5 已存有索引 4 的联合配置条目，但 S1、S2 与它们断开了。你只能恢复一条链路。
start:
  lesson: two-majorities
  step: 2
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow: [mend]
goal:
  - reach: { type: committed, server: 3, index: 4 }
    en: Commit the joint entry.
    zh: 提交联合配置条目。
  - en: Three of five servers already had the entry. What was missing?
    zh: 5 个节点中早已有 3 个存有该条目，之前还缺什么？
    answer:
      - en: A majority of S1, S2 and S3
        zh: S1、S2、S3 中的多数派
        correct: true
      - en: A fourth copy, on any server
        zh: 任意节点上的第 4 份副本
        reason:
          en: What counts is which servers store it. S1, S2 and S3 alone would be a majority of both sets.
          zh: 关键在于哪些节点存有它。只要 S1、S2、S3 三个，就同时构成新旧两个多数派。
      - en: A majority of the five new voters
        zh: 5 个新投票成员中的多数派
        reason:
          en: S3, S4 and S5 were that majority. A server uses a configuration as soon as it is in its log.
          zh: S3、S4、S5 已经是这个多数派。配置一写入日志就生效。
  - reach: { type: committed, server: 3, index: 5 }
    en: Let S3 commit the entry that ends the change.
    zh: 让 S3 提交结束这次变更的条目。
  - limit: 1
    of: [mend]
    en: Reconnect only one link.
    zh: 只恢复一条链路。
hints:
  - en: Followers do not forward entries to each other.
    zh: Follower 之间不会互相转发条目。
  - en: Reconnect S3 to S1 or S2, and let it play.
    zh: 恢复 S3 与 S1 或 S2 的链路，然后继续运行。
solution:
  - { type: mend, a: 1, b: 3 }
  - wait
  - { type: answer, option: 1 }
  - wait
explanation:
  en: "`C_old,new` commits only with a majority of the old voters and a majority of the new ones. Among the old three, only S3 had it, so one more was enough. S3 then appended `C_new` at index 5, which needs only three of the five (§6, Figure 11)."
  zh: "`C_old,new` 必须同时得到新旧两组投票成员的多数派才能提交。旧的三个节点里只有 S3 存有它，再多一个就够了。随后 S3 在索引 5 追加 `C_new`，它只需要 5 个节点中的 3 个（§6，图 11）。"
  event: { kind: commitAdvanced, server: 3, data: { to: 4 } }
