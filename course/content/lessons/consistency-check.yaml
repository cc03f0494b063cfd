keywords: [consistency check, nextIndex, matchIndex, prevLogIndex, prevLogTerm, Log Matching, log repair, conflict, 一致性检查, 日志匹配, 日志冲突, 日志修复, 截断]

runs:
  main:
    compare: { steps: [6, 5], facts: [{ of: state, key: x }], highlight: "state S1 S1#2-3" }
    steps:
      - &diverged
        at: { line: propose-x-3, when: { type: committed, server: 3, index: 3 } }
        claim: { type: all, conditions: [{ type: log, server: 1, terms: [1, 1, 1] }, { type: log, server: 3, terms: [1, 2, 2] }, { type: leader, server: 2, term: 2 }] }
        highlight: "#2-3"
        en: S1 was cut off while leading term 1, and appended two entries that never committed. The others elected S2 and committed different ones. Each entry is marked with the term that created it.
        zh: S1 在任期 1 担任 Leader 时被隔离，追加的两个条目一直没能提交。其他节点选出 S2，在相同位置提交了别的条目。每个条目都标有创建它的任期。
      - &guess
        at: { line: s3-leads }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 3, term: 3 }, { type: progress, leader: 3, follower: 1, nextIndex: 4 }] }
        highlight: progress S1
        en: S2 crashes, and S3 wins term 3. For each follower a leader keeps `nextIndex`, the next entry to send. S3 starts by assuming that every log matches its own, so it picks 4, its new no-op.
        zh: S2 宕机，S3 赢得任期 3。Leader 为每个 Follower 维护 `nextIndex`，即下一个要发送的条目。S3 先假定大家的日志都和自己一致，于是从 4（它的 no-op）开始。
      - &sent
        at: { line: heal, when: { type: message, kind: AppendEntries, from: 3, to: 1 }, afterMs: 5 }
        claim: { type: all, conditions: [{ type: message, kind: AppendEntries, from: 3, to: 1 }, { type: progress, leader: 3, follower: 1, nextIndex: 4 }, { type: log, server: 1, terms: [1, 1, 1] }] }
        highlight: "AppendEntries:S3>S1 S3#3 S1#3 append:S3>S1"
        main: logs
        en: The partition heals, and S3 sends entry 4 to S1. Every AppendEntries also names the entry just before the new ones, here `prevLogIndex` = 3 and `prevLogTerm` = 2.
        zh: 分区恢复，S3 把条目 4 发给 S1。每条 AppendEntries 还会指明新条目的前一个条目，这里是 `prevLogIndex` = 3、`prevLogTerm` = 2。
      - at: { when: { type: progress, leader: 3, follower: 1, nextIndex: 3 }, afterMs: 5 }
        predict:
          en: S1 has three entries, so entry 4 would fit at the end. Does S1 accept it?
          zh: S1 正好有三个条目，条目 4 可以接在末尾。S1 会接受吗？
          options:
            - { en: "No, its entry 3 is different", zh: 不会，它的条目 3 对不上, correct: true }
            - { en: "Yes, there is no gap", zh: 会，中间没有空缺 }
          reason:
            en: A follower accepts entries only if it has the previous entry with the same index *and* term. S1's entry 3 is from term 1, not term 2.
            zh: 只有前一个条目的索引*和*任期都对得上，Follower 才接受新条目。S1 的条目 3 来自任期 1，而不是任期 2。
        rule: consistencyCheck
        server: 1
        claim: { type: all, conditions: [{ type: log, server: 1, terms: [1, 1, 1] }, { type: progress, leader: 3, follower: 1, nextIndex: 3 }] }
        highlight: "progress S3#2 S1#2 append:S3>S1"
        en: S1 rejects the message. This is the *consistency check*. S3 lowers `nextIndex` to 3 and tries again, this time naming entry 2 of term 2.
        zh: S1 拒绝了这条消息，这就是*一致性检查*。S3 把 `nextIndex` 减到 3 再试，这次指明的前一个条目是任期 2 的条目 2。
      - at: { when: { type: progress, leader: 3, follower: 1, nextIndex: 2 }, afterMs: 5 }
        rule: consistencyCheck
        claim: { type: all, conditions: [{ type: log, server: 1, terms: [1, 1, 1] }, { type: progress, leader: 3, follower: 1, nextIndex: 2 }] }
        highlight: "progress S3#1 S1#1 append:S3>S1"
        en: S1's entry 2 is also from term 1, so it rejects again. `nextIndex` drops to 2. The message now in flight names entry 1 of term 1, which both logs have.
        zh: S1 的条目 2 同样来自任期 1，再次拒绝。`nextIndex` 减到 2。正在路上的这条消息指明的是任期 1 的条目 1，这一条两边都有。
      - at: { when: { type: progress, leader: 3, follower: 1, matchIndex: 4 } }
        rule: truncate
        claim: { type: all, conditions: [{ type: log, server: 1, terms: [1, 2, 2, 3] }, { type: state, server: 1, key: x, value: "3" }] }
        highlight: "progress S1#2-4"
        en: The check passes. S1 deletes its two conflicting entries and takes entries 2 to 4 from the leader. S3 records in `matchIndex` that the logs now agree up to 4.
        zh: 检查通过。S1 截断两个冲突的条目，换上 Leader 的条目 2 到 4。S3 用 `matchIndex` 记下：两份日志到索引 4 为止已经一致。
    takeaway:
      en: A follower accepts entries only after one that matches the leader's, and the leader lowers `nextIndex` until it finds that match. So if two logs have an entry with the same index and term, they are identical up to it. This is the Log Matching Property (§5.3).
      zh: 前一个条目与 Leader 匹配，Follower 才接受新条目；Leader 不断回退 `nextIndex`，直到找到匹配点。因此，两份日志只要有一个条目的索引和任期相同，到它为止的内容就完全相同。这就是日志匹配性质（§5.3）。

  main/off:
    steps:
      - *diverged
      - *guess
      - *sent
      - at: { line: s1-stores-4 }
        rule: consistencyCheck
        claim: { type: all, conditions: [{ type: log, server: 1, terms: [1, 1, 1, 3] }, { type: violation, invariant: I3 }] }
        highlight: "S1#2-4 S3#2-4"
        en: Without the check, S1 appends entry 4 behind its own old entries and reports success. The two logs end in the same entry but differ before it, and the leader cannot tell.
        zh: 没有一致性检查，S1 直接把条目 4 接在自己的旧条目后面，并报告成功。两份日志末尾相同，前面却不同，而 Leader 无从得知。
      - at: { line: after-s1-stores-4 }
        rule: followCommit
        server: 1
        claim: { type: all, conditions: [{ type: state, server: 1, key: x, value: "2" }, { type: state, server: 3, key: x, value: "3" }] }
        highlight: state S1
        en: The leader says that entries 1 to 4 are committed, so S1 applies the ones that it has. It ends up with x = 2, while the other running servers have x = 3.
        zh: Leader 通知说条目 1 到 4 都已提交，S1 就应用了自己手里的那几条。结果它得到 x = 2，其他存活节点却是 x = 3。
      - at: { line: a-op-ok }
        rule: readIndex
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: read, client: a, value: "2" }] }
        highlight: "client:a S1"
        en: Later S1 becomes leader, and client a reads x. It gets 2, from a write that no majority ever stored. The committed value is 3.
        zh: 后来 S1 成为 Leader，客户端 a 读 x，得到 2。这次写入从未被多数派保存过，真正提交的值是 3。
    takeaway:
      en: Without the consistency check, a successful reply says nothing about the earlier entries. Logs diverge unnoticed, and servers apply different commands (§5.3).
      zh: 没有一致性检查，成功的响应就说明不了前面的条目是否一致。日志会悄悄分叉，各节点执行不同的命令（§5.3）。
