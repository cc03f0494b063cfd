keywords: [2f+1, fault tolerance, cluster size, odd number of servers, even number, quorum size, how many nodes, 容错, 奇数节点, 偶数节点, 集群规模, 节点数, 过半]

runs:
  main:
    versus: four
    label: { en: 5 servers, zh: 5 个节点 }
    compare: { steps: [3, 3], facts: [{ of: running }, { of: operation }], highlight: "client:a #4 copies:#4" }
    steps:
      - at: { line: a-writes-x-0, when: { type: operation, client: a, number: 1, outcome: ok }, afterMs: 30 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: roles, role: follower, atLeast: 4 }, { type: entry, server: 5, index: 2, command: x=0 }, { type: committed, server: 1, index: 2 }] }
        highlight: "#2"
        en: Five servers are up, and x = 0 is committed. A majority is more than half, so every commit needs three of them.
        zh: 5 个节点都在运行，x = 0 已提交。多数派必须超过半数，所以每次提交需要 3 个节点。
      - at: { line: a-writes-x-1, when: { type: operation, client: a, number: 2, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: status, server: 5, status: crashed }, { type: committed, server: 1, index: 3 }] }
        highlight: "S5 #3"
        en: S5 crashes, and x = 1 commits as quickly as ever. The leader waits for a majority, not for everyone.
        zh: S5 宕机，x = 1 照常提交，速度不受影响。Leader 只等多数派，不等所有节点。
      - at: { line: a-writes-x-2, when: { type: operation, client: a, number: 3, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: status, server: 4, status: crashed }, { type: status, server: 5, status: crashed }, { type: committed, server: 1, index: 4 }, { type: entry, server: 3, index: 4 }] }
        highlight: "#4"
        en: Two servers have crashed, one after another. The remaining three are exactly a majority, so x = 2 still commits. There is no server to spare.
        zh: 2 个节点相继宕机。剩下的 3 个刚好是多数派，x = 2 仍能提交，但已经没有余量了。
      - at: { line: a-writes-x-last, afterMs: 30 }
        predict:
          en: One more crash will stop this cluster. Would three crashes also stop a cluster of six?
          zh: 再宕机一个，这个集群就无法工作了。换成六个节点，宕机三个也会停止工作吗？
          options:
            - { en: "Yes, just as with five", zh: 会，和五个节点一样, correct: true }
            - { en: "No, three would be left", zh: 不会，还剩下三个节点 }
          reason:
            en: A majority of six is four. The sixth server raises the quorum by one, so it adds no fault tolerance.
            zh: 六个节点的多数派是四个。第六个节点让多数派也多了一个，容错能力并没有提高。
        rule: commitMajority
        claim: { type: all, conditions: [{ type: status, server: 3, status: crashed }, { type: entry, server: 2, index: 5, command: x=last }, { type: not, condition: { type: committed, server: 1, index: 5 } }, { type: operation, client: a, outcome: pending }] }
        highlight: "#5 client:a copies:#5"
        main: logs
        en: S3 crashes too. The next write reaches only two of five servers, and cannot commit. The client waits in vain.
        zh: S3 也宕机了。下一个写入只能到达 5 个节点中的 2 个，无法提交。客户端等不到结果。
    takeaway:
      en: To survive f failures, the remaining servers must be a majority, which takes 2f + 1 in all. Five survive two (§5.1). An even size needs a larger majority and survives no more failures than the odd size below it.
      zh: 要容忍 f 个故障，剩下的节点必须仍是多数派，所以总共需要 2f + 1 个，五个节点能容忍两个（§5.1）。偶数个节点的多数派更大，容错能力却和少一个节点时相同。

  three:
    steps:
      - at: { line: a-writes-x-0, when: { type: operation, client: a, number: 1, outcome: ok }, afterMs: 30 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: roles, role: follower, atLeast: 2 }, { type: entry, server: 3, index: 2, command: x=0 }, { type: committed, server: 1, index: 2 }] }
        highlight: "#2"
        en: Three servers are up, and x = 0 is committed. A majority is more than half, so every commit needs two of them.
        zh: 3 个节点都在运行，x = 0 已提交。多数派必须超过半数，所以每次提交需要 2 个节点。
      - at: { line: a-writes-x-1, when: { type: operation, client: a, number: 2, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: status, server: 3, status: crashed }, { type: status, server: 3, status: crashed }, { type: committed, server: 1, index: 3 }, { type: entry, server: 2, index: 3 }] }
        highlight: "#3"
        en: S3 has crashed. The remaining two are exactly a majority, so x = 1 still commits. There is no server to spare.
        zh: S3 宕机了。剩下的 2 个刚好是多数派，x = 1 仍能提交，但已经没有余量了。
      - at: { line: a-writes-x-last, afterMs: 30 }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: status, server: 2, status: crashed }, { type: entry, server: 1, index: 4, command: x=last }, { type: not, condition: { type: committed, server: 1, index: 4 } }, { type: operation, client: a, outcome: pending }] }
        highlight: "#4 client:a copies:#4"
        main: logs
        en: S2 crashes too. The next write reaches only one of three servers, and cannot commit. The client waits in vain.
        zh: S2 也宕机了。下一个写入只能到达 3 个节点中的 1 个，无法提交。客户端等不到结果。
    takeaway:
      en: Three servers survive one failure, and are the smallest cluster that survives any. While one is down for maintenance, no other may fail (§2).
      zh: 三个节点能容忍一个故障，是具备容错能力的最小集群。但其中一个停机维护时，就不能再有任何故障（§2）。

  four:
    steps:
      - at: { line: a-writes-x-0, when: { type: operation, client: a, number: 1, outcome: ok }, afterMs: 30 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: roles, role: follower, atLeast: 3 }, { type: entry, server: 4, index: 2, command: x=0 }, { type: committed, server: 1, index: 2 }] }
        highlight: "#2"
        en: Four servers are up, and x = 0 is committed. A majority is more than half, so every commit needs three of them. That is one more than a cluster of three needs.
        zh: 4 个节点都在运行，x = 0 已提交。多数派必须超过半数，所以每次提交需要 3 个节点。这比 3 节点的集群多一个。
      - at: { line: a-writes-x-1, when: { type: operation, client: a, number: 2, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: status, server: 4, status: crashed }, { type: status, server: 4, status: crashed }, { type: committed, server: 1, index: 3 }, { type: entry, server: 3, index: 3 }] }
        highlight: "#3"
        en: S4 has crashed. The remaining three are exactly a majority, so x = 1 still commits. There is no server to spare.
        zh: S4 宕机了。剩下的 3 个刚好是多数派，x = 1 仍能提交，但已经没有余量了。
      - at: { line: a-writes-x-last, afterMs: 30 }
        rule: commitMajority
        claim: { type: all, conditions: [{ type: status, server: 3, status: crashed }, { type: entry, server: 2, index: 4, command: x=last }, { type: not, condition: { type: committed, server: 1, index: 4 } }, { type: operation, client: a, outcome: pending }] }
        highlight: "#4 client:a copies:#4"
        main: logs
        en: "S3 crashes too. The next write reaches only two of four servers, and cannot commit. Exactly half is not enough: the other half could be running behind a partition, and say the same."
        zh: S3 也宕机了。下一个写入只能到达 4 个节点中的 2 个，无法提交。刚好一半是不够的：另一半也许只是被分区隔开，同样可以自称有一半。
    takeaway:
      en: Four servers survive one failure, the same as three. The extra server is one more that can fail, and one more that each commit waits for (§2).
      zh: 4 个节点只能容忍 1 个故障，和 3 个节点一样。多出来的节点只是多了一个故障点，还让每次提交多等一个确认（§2）。

  six:
    steps:
      - at: { line: a-writes-x-0, when: { type: operation, client: a, number: 1, outcome: ok }, afterMs: 30 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: roles, role: follower, atLeast: 5 }, { type: entry, server: 6, index: 2, command: x=0 }, { type: committed, server: 1, index: 2 }] }
        highlight: "#2"
        en: Six servers are up, and x = 0 is committed. A majority is more than half, so every commit needs four of them. That is one more than a cluster of five needs.
        zh: 6 个节点都在运行，x = 0 已提交。多数派必须超过半数，所以每次提交需要 4 个节点。这比 5 节点的集群多一个。
      - at: { line: a-writes-x-2, when: { type: operation, client: a, number: 3, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: status, server: 5, status: crashed }, { type: status, server: 6, status: crashed }, { type: committed, server: 1, index: 4 }, { type: entry, server: 4, index: 4 }] }
        highlight: "#4"
        en: Two servers have crashed, one after another. The remaining four are exactly a majority, so x = 2 still commits. There is no server to spare.
        zh: 2 个节点相继宕机。剩下的 4 个刚好是多数派，x = 2 仍能提交，但已经没有余量了。
      - at: { line: a-writes-x-last, afterMs: 30 }
        rule: commitMajority
        claim: { type: all, conditions: [{ type: status, server: 4, status: crashed }, { type: entry, server: 3, index: 5, command: x=last }, { type: not, condition: { type: committed, server: 1, index: 5 } }, { type: operation, client: a, outcome: pending }] }
        highlight: "#5 client:a"
        en: "S4 crashes too. The next write reaches only three of six servers, and cannot commit. Exactly half is not enough: the other half could be running behind a partition, and say the same."
        zh: S4 也宕机了。下一个写入只能到达 6 个节点中的 3 个，无法提交。刚好一半是不够的：另一半也许只是被分区隔开，同样可以自称有一半。
    takeaway:
      en: Six servers survive two failures, the same as five. The extra server is one more that can fail, and one more that each commit waits for (§2).
      zh: 6 个节点只能容忍 2 个故障，和 5 个节点一样。多出来的节点只是多了一个故障点，还让每次提交多等一个确认（§2）。

  seven:
    steps:
      - at: { line: a-writes-x-0, when: { type: operation, client: a, number: 1, outcome: ok }, afterMs: 30 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: roles, role: follower, atLeast: 6 }, { type: entry, server: 7, index: 2, command: x=0 }, { type: committed, server: 1, index: 2 }] }
        highlight: "#2"
        en: Seven servers are up, and x = 0 is committed. A majority is more than half, so every commit needs four of them.
        zh: 7 个节点都在运行，x = 0 已提交。多数派必须超过半数，所以每次提交需要 4 个节点。
      - at: { line: a-writes-x-3, when: { type: operation, client: a, number: 4, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: status, server: 5, status: crashed }, { type: status, server: 7, status: crashed }, { type: committed, server: 1, index: 5 }, { type: entry, server: 4, index: 5 }] }
        highlight: "#5"
        en: Three servers have crashed, one after another. The remaining four are exactly a majority, so x = 3 still commits. There is no server to spare.
        zh: 3 个节点相继宕机。剩下的 4 个刚好是多数派，x = 3 仍能提交，但已经没有余量了。
      - at: { line: a-writes-x-last, afterMs: 30 }
        rule: commitMajority
        claim: { type: all, conditions: [{ type: status, server: 4, status: crashed }, { type: entry, server: 3, index: 6, command: x=last }, { type: not, condition: { type: committed, server: 1, index: 6 } }, { type: operation, client: a, outcome: pending }] }
        highlight: "#6 client:a copies:#6"
        main: logs
        en: S4 crashes too. The next write reaches only three of seven servers, and cannot commit. The client waits in vain.
        zh: S4 也宕机了。下一个写入只能到达 7 个节点中的 3 个，无法提交。客户端等不到结果。
    takeaway:
      en: Seven servers survive three failures. Each further failure costs two more servers, and one more acknowledgement for every commit (§2).
      zh: 七个节点能容忍三个故障。每多容忍一个故障，就要多两个节点，每次提交也要多等一个确认（§2）。

  eight:
    steps:
      - at: { line: a-writes-x-0, when: { type: operation, client: a, number: 1, outcome: ok }, afterMs: 30 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: roles, role: follower, atLeast: 7 }, { type: entry, server: 8, index: 2, command: x=0 }, { type: committed, server: 1, index: 2 }] }
        highlight: "#2"
        en: Eight servers are up, and x = 0 is committed. A majority is more than half, so every commit needs five of them. That is one more than a cluster of seven needs.
        zh: 8 个节点都在运行，x = 0 已提交。多数派必须超过半数，所以每次提交需要 5 个节点。这比 7 节点的集群多一个。
      - at: { line: a-writes-x-3, when: { type: operation, client: a, number: 4, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: status, server: 6, status: crashed }, { type: status, server: 8, status: crashed }, { type: committed, server: 1, index: 5 }, { type: entry, server: 5, index: 5 }] }
        highlight: "#5"
        en: Three servers have crashed, one after another. The remaining five are exactly a majority, so x = 3 still commits. There is no server to spare.
        zh: 3 个节点相继宕机。剩下的 5 个刚好是多数派，x = 3 仍能提交，但已经没有余量了。
      - at: { line: a-writes-x-last, afterMs: 30 }
        rule: commitMajority
        claim: { type: all, conditions: [{ type: status, server: 5, status: crashed }, { type: entry, server: 4, index: 6, command: x=last }, { type: not, condition: { type: committed, server: 1, index: 6 } }, { type: operation, client: a, outcome: pending }] }
        highlight: "#6 client:a"
        en: "S5 crashes too. The next write reaches only four of eight servers, and cannot commit. Exactly half is not enough: the other half could be running behind a partition, and say the same."
        zh: S5 也宕机了。下一个写入只能到达 8 个节点中的 4 个，无法提交。刚好一半是不够的：另一半也许只是被分区隔开，同样可以自称有一半。
    takeaway:
      en: Eight servers survive three failures, the same as seven. The extra server is one more that can fail, and one more that each commit waits for (§2).
      zh: 8 个节点只能容忍 3 个故障，和 7 个节点一样。多出来的节点只是多了一个故障点，还让每次提交多等一个确认（§2）。

  nine:
    steps:
      - at: { line: a-writes-x-0, when: { type: operation, client: a, number: 1, outcome: ok }, afterMs: 30 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: roles, role: follower, atLeast: 8 }, { type: entry, server: 9, index: 2, command: x=0 }, { type: committed, server: 1, index: 2 }] }
        highlight: "#2"
        en: Nine servers are up, and x = 0 is committed. A majority is more than half, so every commit needs five of them.
        zh: 9 个节点都在运行，x = 0 已提交。多数派必须超过半数，所以每次提交需要 5 个节点。
      - at: { line: a-writes-x-4, when: { type: operation, client: a, number: 5, outcome: ok } }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: status, server: 6, status: crashed }, { type: status, server: 9, status: crashed }, { type: committed, server: 1, index: 6 }, { type: entry, server: 5, index: 6 }] }
        highlight: "#6"
        en: Four servers have crashed, one after another. The remaining five are exactly a majority, so x = 4 still commits. There is no server to spare.
        zh: 4 个节点相继宕机。剩下的 5 个刚好是多数派，x = 4 仍能提交，但已经没有余量了。
      - at: { line: a-writes-x-last, afterMs: 30 }
        rule: commitMajority
        claim: { type: all, conditions: [{ type: status, server: 5, status: crashed }, { type: entry, server: 4, index: 7, command: x=last }, { type: not, condition: { type: committed, server: 1, index: 7 } }, { type: operation, client: a, outcome: pending }] }
        highlight: "#7 client:a"
        en: S5 crashes too. The next write reaches only four of nine servers, and cannot commit. The client waits in vain.
        zh: S5 也宕机了。下一个写入只能到达 9 个节点中的 4 个，无法提交。客户端等不到结果。
    takeaway:
      en: Nine servers survive four failures, but the leader sends every entry to eight followers. That is rarely worth it, and five is the typical size (§5.1).
      zh: 九个节点能容忍四个故障，但 Leader 要把每个条目发给八个 Follower。这通常并不划算，典型的规模是五个节点（§5.1）。
