version: 1
id: split-the-cluster
title: { en: Split one cluster into two, zh: 把一个集群变成两个 }
level: hard
lessons: [two-majorities, joint-consensus]
without: jointConsensus
brief:
  en: S1, S2 and S3 vote, and S4 and S5 are learners. This cluster switches to new voters in one step, without joint consensus. Get two leaders that *both* commit. No server times out unless you tell it to.
  zh: S1、S2、S3 是投票成员，S4、S5 是 Learner。这个集群不经过联合共识，一步切换到新配置。请制造两个*都能*提交的 Leader。节点不会自行超时，选举由你发起。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      spares: 2
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false, jointConsensus: false }
      options: { electionTimeoutMs: [600000, 1200000], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { do: { type: timeout, server: 1 } }
      - { when: { type: committed, server: 3, index: 1 }, do: { type: changeMembership, addLearner: 4 } }
      - { when: { type: committed, server: 4, index: 2 }, do: { type: changeMembership, addLearner: 5 } }
      - { when: { type: committed, server: 5, index: 3 } }
      - { afterMs: 230 }
allow:
  - { type: changeMembership, server: 1, voters: [1, 2, 3, 4, 5] }
  - { type: partition, groups: [[1, 2, 3], [4, 5]] }
  - { type: partition, groups: [[1, 2], [3, 4, 5]] }
  - { type: partition, groups: [[1, 4, 5], [2, 3]] }
  - { type: partition, groups: [[1, 2, 4], [3, 5]] }
  - heal
  - timeout
goal:
  - { reach: { type: violation, invariant: I5 }, en: Two servers apply different entries at the same index, zh: 两个节点在同一索引应用了不同的条目 }
deadEnds:
  - when: { type: any, conditions: [{ type: config, server: 2, voters: [1, 2, 3, 4, 5] }, { type: config, server: 3, voters: [1, 2, 3, 4, 5] }] }
    en: Two of the three old voters know the new configuration. No majority is left that goes by the old one.
    zh: 三个旧成员中已有两个知道了新配置，凑不出还按旧配置行事的多数派了。
hints:
  - en: Find two of the three old voters and three of the five new voters that have no server in common.
    zh: 从三个旧成员中找两个，从五个新成员中找三个，让两组没有交集。
  - en: Separate S2 and S3 from the rest *before* the change. Then change the voters, and time out S2.
    zh: 在变更*之前*把 S2、S3 与其他节点隔开。然后变更投票成员，再让 S2 超时。
solution:
  - { type: partition, groups: [[1, 4, 5], [2, 3]] }
  - { type: changeMembership, server: 1, voters: [1, 2, 3, 4, 5] }
  - wait
  - { type: timeout, server: 2 }
  - wait
explanation:
  en: S1, S4 and S5 are a majority of the new voters, while S2 and S3, which never heard of the change, are a majority of the old ones. Each side committed its own entry. In joint consensus, the change needs a majority of the old voters *and* one of the new (§6, Figure 10).
  zh: S1、S4、S5 是新配置的多数派；S2、S3 不知道有变更，仍是旧配置的多数派。两边各自提交了不同的条目。联合共识要求变更*同时*得到新旧两个配置的多数派同意（§6，Figure 10）。
  moment:
    en: The two sides have applied different entries at the same index.
    zh: 两边在同一索引应用了不同的条目。
  event: { kind: violated, data: { invariant: I5 } }
withRule:
  en: The joint configuration also needs two of the old voters. S1 has only itself, so its side commits nothing.
  zh: 联合配置还需要两个旧成员同意，而 S1 这边只有它自己，所以什么也提交不了。
  event: { kind: configurationChanged, server: 1, data: { joint: true } }
