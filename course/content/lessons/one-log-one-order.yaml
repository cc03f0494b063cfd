keywords: [replicated log, replicated state machine, state machine replication, total order, concurrent writes, deterministic, 复制状态机, 状态机复制, 全序, 并发写入, 确定性]

runs:
  main:
    steps:
      - at: { line: e-writes-x-e }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: log, server: 1, terms: [1, 1, 1, 1, 1, 1] }, { type: entry, server: 1, index: 2, command: x=a }, { type: entry, server: 1, index: 6, command: x=e }, { type: operations, outcome: pending, atLeast: 5 }] }
        highlight: S1#2-6
        en: Five clients write x at the same instant. All five requests go to the leader, S1, which appends them one after another. Each gets its own log index.
        zh: 五个客户端在同一时刻写 x。请求都发给 Leader S1，由它逐条追加到日志，每条得到一个自己的索引。
      - at: { line: at-5-ops-ok }
        rule: advanceCommit
        claim: { type: all, conditions: [{ type: operations, outcome: ok, atLeast: 5 }, { type: state, server: 1, key: x, value: e }, { type: not, condition: { type: agree } }] }
        highlight: "commit #2-6"
        en: A majority stores all five entries, so S1 commits and applies them. Messages take 5 to 40 ms, so the followers are at different points. None has the entries in a different order.
        zh: 五个条目都已复制到多数派，S1 提交并应用了它们。消息延迟在 5 到 40 ms 之间，各 Follower 进度不一，但条目的顺序不会有任何不同。
      - at: { when: { type: converged } }
        predict:
          en: The network delays and reorders messages. Which value of x will the followers end up with?
          zh: 网络会让消息延迟、乱序。各 Follower 最终的 x 是多少？
          options:
            - { en: Whichever write reaches each one last, zh: 看哪个写入最后到达自己 }
            - { en: x = e on all of them, zh: 全都是 x = e, correct: true }
          reason:
            en: A server applies entries by log index, not by time of arrival. The same commands in the same order give the same state.
            zh: 节点按日志索引应用条目，与到达的先后无关。同样的命令按同样的顺序执行，得到的状态必然相同。
        rule: apply
        claim: { type: all, conditions: [{ type: agree }, { type: state, server: 2, key: x, value: e }, { type: state, server: 5, key: x, value: e }] }
        highlight: "state #6"
        en: Every server has applied entries 2 to 6 in index order. The last of them is x = e, so all five have x = e.
        zh: 每个节点都按索引顺序应用了第 2 到 6 条。最后一条是 x = e，所以五个节点都得到 x = e。
      - at: { line: a-writes-y-a }
        rule: appendCommand
        claim: { type: all, conditions: [{ type: entry, server: 1, index: 7, command: y=e }, { type: entry, server: 1, index: 9, command: y=a }] }
        highlight: S1#7-9
        en: Now three clients write y, and this time e reaches the leader first and a last. Raft does not prefer any order for concurrent writes. It only makes all servers use the same one.
        zh: 接着三个客户端同时写 y，这次 e 最先到达 Leader，a 最后。并发写入哪种顺序都可以，Raft 只保证所有节点用的是同一种。
      - at: { line: at-8-ops-ok }
        rule: apply
        claim: { type: all, conditions: [{ type: agree }, { type: converged }, { type: state, server: 5, key: "y", value: a }] }
        highlight: "state #9"
        en: "The logs are identical again, and so are the states: x = e and y = a. The servers never compared their values. Agreeing on the log was enough."
        zh: 日志再次完全一致，状态也一样：x = e，y = a。节点之间从未比对过数据，就日志达成一致就够了。
    takeaway:
      en: "The leader's log does the job of the lock: it gives every command an index. Deterministic state machines that apply the same log reach the same state. This is a *replicated state machine* (§2, §5.3)."
      zh: Leader 的日志起到了锁的作用：它给每条命令排定一个索引。确定性的状态机应用同一份日志，就会得到同样的状态，这就是*复制状态机*（§2、§5.3）。
