version: 1
id: replace-every-server
title: { en: Replace every server while it serves, zh: 不停服，换掉所有节点 }
level: hard
lessons: [joint-consensus, transfer-leadership, catch-up-first, leader-removes-itself]
brief:
  en: Move the cluster from S1, S2 and S3 to the empty servers S4, S5 and S6. A client keeps writing, and gives up after half a second. An election timeout takes at least two seconds, so you cannot afford one.
  zh: 把集群从 S1、S2、S3 迁到空节点 S4、S5、S6。客户端一直在写入，最多只等 0.5 秒。选举超时至少要 2 秒，所以一次也等不起。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      spares: 3
      seed: 1
      options: { electionTimeoutMs: [2000, 3000], heartbeatMs: 100 }
      network: { latencyMs: [10, 10] }
      clients: { timeoutMs: 500, retries: 2, backoffMs: 50 }
      load: { clients: 1, thinkMs: 400, keys: 1, startMs: 200 }
    script:
      - { do: { type: timeout, server: 1 } }
      - { atMs: 260 }
allow:
  - { type: changeMembership, addLearner: [4, 5, 6] }
  - { type: changeMembership, voters: [4, 5, 6] }
  - { type: changeMembership, voters: [1, 2, 3, 4, 5, 6] }
  - { type: changeMembership, addVoter: [4, 5, 6] }
  - transferLeadership
goal:
  - reach: &moved
      type: any
      conditions:
        - { type: all, conditions: [{ type: leader, server: 4 }, { type: config, server: 4, voters: [4, 5, 6] }] }
        - { type: all, conditions: [{ type: leader, server: 5 }, { type: config, server: 5, voters: [4, 5, 6] }] }
        - { type: all, conditions: [{ type: leader, server: 6 }, { type: config, server: 6, voters: [4, 5, 6] }] }
    en: S4, S5 and S6 are the only voters, and one of them leads
    zh: 投票成员只剩 S4、S5、S6，且其中之一是 Leader
  - { hold: *moved, ms: 1000, en: They keep serving the client for 1 s, zh: 它们继续为客户端服务 1 秒 }
deadEnds:
  - when: { type: any, conditions: [{ type: operations, outcome: fail }, { type: operations, outcome: unknown }] }
    en: A write found no leader, and the client gave up. A leader that removes itself steps down, and the others wait for an election timeout.
    zh: 有一次写入找不到 Leader，客户端放弃了。Leader 把自己移除后会退位，其他节点要等到选举超时才会接手。
hints:
  - en: A new server joins as a learner first. Wait after each change, because only one can be in progress.
    zh: 新节点要先以 Learner 身份加入。同一时间只能进行一次变更，所以每次变更后都要等待。
  - en: Hand over the leadership before S1 is removed. Only a voter can take it.
    zh: 移除 S1 之前先移交领导权，而且只有投票成员才能接任。
  - en: Add the three learners, make all six voters, transfer the leadership to S4, and change the voters to S4, S5 and S6.
    zh: 添加三个 Learner，让六个节点都成为投票成员，把领导权移交给 S4，最后把投票成员改为 S4、S5、S6。
solution:
  - { type: changeMembership, addLearner: 4 }
  - wait
  - { type: changeMembership, addLearner: 5 }
  - wait
  - { type: changeMembership, addLearner: 6 }
  - wait
  - { type: changeMembership, voters: [1, 2, 3, 4, 5, 6] }
  - wait
  - { type: transferLeadership, target: 4 }
  - wait
  - { type: changeMembership, voters: [4, 5, 6] }
  - wait
  - wait
explanation:
  en: The learners copied the log before they counted for a majority (dissertation §4.2.1). Joint consensus changed several voters at once while writes went on (§6). The transfer started an election at once, so nobody waited for a timeout (dissertation §3.10).
  zh: Learner 先追上日志，之后才计入多数派（博士论文 §4.2.1）。联合共识一次更换多个投票成员，期间写入照常进行（§6）。领导权移交会立即触发选举，不必等待超时（博士论文 §3.10）。
  event: { kind: becomeLeader }
