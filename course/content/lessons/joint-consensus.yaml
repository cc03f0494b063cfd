keywords: [joint consensus, membership change, configuration change, reconfiguration, "C_old,new", C_new, 联合共识, 成员变更, 配置变更, 扩缩容]

runs:
  main:
    label: { en: Old majority only, zh: 只有旧配置的多数派 }
    steps:
      - &learners
        at: { line: add-learner-s5, when: { type: all, conditions: [{ type: committed, server: 4, index: 3 }, { type: committed, server: 5, index: 3 }] } }
        rule: configuration
        claim: { type: config, server: 1, voters: [1, 2, 3], learners: [4, 5] }
        highlight: "S4 S5 #2-3"
        en: The set of voting servers is the *configuration*, and log entries change it. The old one, `C_old`, is S1, S2 and S3. S4 and S5 have joined as *learners*, which copy the log but do not vote.
        zh: 有投票权的节点集合叫*配置*，它通过日志条目来变更。旧配置 `C_old` 是 S1、S2、S3。S4 和 S5 已作为 *Learner* 加入：只复制日志，不投票。
      - at: { line: change-voters }
        rule: configuration
        claim: { type: config, server: 1, voters: [3, 4, 5], outgoing: [1, 2, 3] }
        highlight: "S1#4"
        en: The goal, `C_new`, is S3, S4 and S5. S1 first appends `C_old,new`, a *joint* configuration of both sets, and uses it at once.
        zh: 目标配置 `C_new` 是 S3、S4、S5。S1 先追加同时包含新旧两组节点的*联合*配置 `C_old,new`，并立即按它行事。
      - at: { line: after-change-voters }
        predict:
          main: ring
          en: A partition has cut off S4 and S5, so only S1, S2 and S3 will store the entry. That is every old server, and three of all five. Does the commit still need S4 or S5?
          zh: S4、S5 已被网络分区隔开，只有 S1、S2、S3 会保存这个条目：旧节点全部到齐，在五个节点中也过半了。提交还需要 S4 或 S5 吗？
          options:
            - { en: "Yes, one of the two", zh: 需要，至少其中一个, correct: true }
            - { en: "No, three of five is a majority", zh: 不需要，五个中的三个是多数派 }
          reason:
            en: In a joint configuration, every commit and every election needs two separate majorities, one of `C_old` and one of `C_new`.
            zh: 在联合配置下，每次提交和选举都要分别得到两个多数派：`C_old` 的多数派和 `C_new` 的多数派。
        rule: commitMajority
        claim: { type: all, conditions: [{ type: durable, server: 2, index: 4 }, { type: durable, server: 3, index: 4 }, { type: not, condition: { type: committed, server: 1, index: 4 } }] }
        highlight: "#4 configuration"
        en: All of `C_old` has the entry, but in `C_new` only S3 does, since S4 and S5 are cut off. So it stays uncommitted. The old servers can no longer decide anything by themselves.
        zh: "`C_old` 的三个节点都有了这个条目，但 S4、S5 被隔开，`C_new` 中只有 S3 有，所以无法提交。旧节点已经不能单独做任何决定了。"
      - &joint
        at: { line: s1-commits-4 }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: committed, server: 1, index: 4 }, { type: config, server: 1, voters: [3, 4, 5] }, { type: entry, server: 1, index: 5 }] }
        highlight: "#4 S1#5 copies:#4"
        en: The partition heals, both majorities store `C_old,new`, and it commits. No server can be elected by `C_old` alone any more, so it is safe for S1 to append `C_new`.
        zh: 分区恢复，两个多数派都保存了 `C_old,new`，它得以提交。从此谁也无法只靠 `C_old` 当选，S1 可以放心地追加 `C_new` 了。
      - &new
        at: { line: s1-is-follower }
        rule: leaveCluster
        claim: { type: all, conditions: [{ type: committed, server: 4, index: 5 }, { type: role, server: 1, role: follower }] }
        highlight: "#5 S1 copies:S1#5"
        en: "`C_new` needs only a majority of S3, S4 and S5, and it commits. S1 has led the change to its end, but is no longer a member, so it steps down."
        zh: "`C_new` 只需要 S3、S4、S5 中的多数派，很快就提交了。S1 主持完了这次变更，但它已不是集群成员，于是退位。"
      - &done
        at: { line: end }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 4, term: 2 }, { type: operation, client: a, outcome: ok }, { type: not, condition: { type: entry, server: 1, command: x=1 } }] }
        highlight: "client:a S3 S4 S5"
        en: The new members elect S4 and commit a write by themselves. S1 and S2 can be switched off. At no point could the old and the new servers each decide on their own.
        zh: 新成员选出 S4，并独立提交了一次写入，S1 和 S2 可以下线了。整个过程中，新旧两组节点从未能同时各自做决定。
    takeaway:
      en: Raft changes membership in two steps, from `C_old` to `C_old,new` to `C_new`. In between, every decision needs a majority of both sets, so there is never a moment when the two can act independently (§6, Figure 11).
      zh: Raft 分两步完成成员变更：从 `C_old` 到 `C_old,new`，再到 `C_new`。过渡期间，任何决定都需要新旧两个多数派同意，所以两组节点不会在同一时刻各自为政（§6，图 11）。

  other-half:
    steps:
      - *learners
      - at: { line: change-voters }
        rule: configuration
        claim: { type: config, server: 1, voters: [3, 4, 5], outgoing: [1, 2, 3] }
        highlight: "S1#4"
        main: ring
        en: S1 appends the joint configuration `C_old,new` to move to S3, S4 and S5. This time the partition cuts off S2 and S3, and leaves S1 with the two new servers.
        zh: 为了变更到 S3、S4、S5，S1 追加了联合配置 `C_old,new`。这一次被分区隔开的是 S2 和 S3，S1 身边是两个新节点。
      - at: { line: after-change-voters }
        rule: commitMajority
        claim: { type: all, conditions: [{ type: durable, server: 4, index: 4 }, { type: durable, server: 5, index: 4 }, { type: not, condition: { type: committed, server: 1, index: 4 } }, { type: config, server: 2, voters: [1, 2, 3], learners: [4, 5] }] }
        highlight: "#4 S2 S3 configuration"
        en: S4 and S5 are a majority of `C_new`, but in `C_old` only S1 has the entry, so it does not commit. It must not, because S2 and S3 still use `C_old` and could elect a leader of their own.
        zh: S4、S5 是 `C_new` 的多数派，但 `C_old` 中只有 S1 有这个条目，所以无法提交。也确实不该提交：S2、S3 仍在使用 `C_old`，完全可能另选一个 Leader。
      - *joint
      - *new
      - *done
    takeaway:
      en: A majority of the new servers is not enough either. Until `C_old,new` is committed, a majority of the old servers may know nothing of the change and carry on without them (§6).
      zh: 只有新配置的多数派同样不够。在 `C_old,new` 提交之前，旧配置的多数派可能对变更一无所知，并自行继续运行（§6）。
