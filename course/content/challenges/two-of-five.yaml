version: 1
id: two-of-five
title: { en: Survive three crashes out of five, zh: 五个节点倒下三个，照常写入 }
level: medium
lessons: [one-at-a-time, no-majority-no-progress]
brief:
  en: S4 and S5 are gone for good, and S3 is about to fail too. Five servers tolerate only two crashes. Prepare the cluster, crash S3, and still commit a write.
  zh: S4 和 S5 已经彻底损坏，S3 也快撑不住了，而五个节点只能容忍两个宕机。请先做好准备，再让 S3 宕机，并且仍能提交写入。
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
      - { do: { type: crash, server: 4 } }
      - { do: { type: crash, server: 5 } }
allow:
  - { type: changeMembership, remove: [3, 4, 5] }
  - { type: crash, server: 3 }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
goal:
  - { move: { type: crash, server: 3 }, en: Crash S3, zh: 让 S3 宕机 }
  - { move: { type: clientWrite }, en: Then write `x=1`, zh: 然后写入 `x=1` }
  - { reach: { type: operation, client: a, outcome: ok }, en: The client gets OK, zh: 客户端收到 OK }
deadEnds:
  - when: { type: config, server: 1, voters: [1, 2, 4, 5] }
    en: A configuration counts as soon as it is in the log. This one needs three of four voters, and only two of them are running. Not even the change itself can commit.
    zh: 配置一写入日志就生效。新配置需要四个投票成员中的三个，可其中只有两个在运行，连这次变更本身都提交不了。
  - when: { type: all, conditions: [{ type: status, server: 3, status: crashed }, { type: config, server: 1, voters: [1, 2, 3, 4, 5] }] }
    en: Two of five servers are no majority. It is too late to shrink the cluster, because a membership change needs a majority too.
    zh: 五个节点只剩两个，构不成多数派。现在缩容已经晚了，成员变更同样需要多数派。
  - when: { type: all, conditions: [{ type: status, server: 3, status: crashed }, { type: any, conditions: [{ type: config, server: 1, voters: [1, 2, 3, 4] }, { type: config, server: 1, voters: [1, 2, 3, 5] }] }] }
    en: A majority of four is still three. Removing one server was not enough.
    zh: 四个节点的多数派仍然是三个，只移除一个节点还不够。
hints:
  - en: A majority is counted among the voters of the configuration, whether they run or not.
    zh: 多数派按配置中的投票成员计算，不管它们是否在运行。
  - en: Remove S5 and wait, then remove S4 and wait. Two of three are a majority.
    zh: 移除 S5，等待；再移除 S4，等待。三个节点中的两个就是多数派。
solution:
  - { type: changeMembership, remove: 5 }
  - wait
  - { type: changeMembership, remove: 4 }
  - wait
  - { type: crash, server: 3 }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - wait
explanation:
  en: A dead voter raises the size of a majority and never helps to reach one. Each removal committed while a majority was still running, and S1 and S2 are a majority of what is left (dissertation §4.1). Remove failed servers while you still can.
  zh: 宕机的投票成员只会抬高多数派的门槛，却出不了力。趁多数派还在，逐个提交移除操作，S1 和 S2 就成了剩余成员中的多数派（博士论文 §4.1）。坏掉的节点要趁早移除。
  event: { kind: returned, data: { outcome: ok } }
