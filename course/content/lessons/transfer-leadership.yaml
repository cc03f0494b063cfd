keywords: [leadership transfer, transfer leader, TimeoutNow, handover, rolling restart, graceful shutdown, Leader 转移, 领导权转移, 领导权移交, 切主, 滚动重启]

runs:
  main:
    versus: crash
    label: { en: Transfer first, zh: 先移交 }
    view: metrics
    compare: { steps: [4, 3], facts: [{ of: leaders }] }
    steps:
      - &busy
        at: { line: timeout-s1, when: { type: committed, server: 1, index: 90 } }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: operations, outcome: ok, atLeast: 89 }] }
        highlight: "S1 chart:throughput"
        en: S1 is the leader, and clients send 100 writes a second. S1 needs to be shut down for maintenance.
        zh: S1 是 Leader，客户端每秒发来 100 次写入。现在需要停掉 S1 做维护。
      - at: { line: transfer-to-s2 }
        rule: transfer
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: behind, server: 2, atLeast: 1 }] }
        highlight: "S2 chart:throughput"
        en: S1 is told to hand over to S2. It stops accepting writes and first lets S2 catch up, so that no voter can find S2's log out of date.
        zh: S1 收到指令，要把领导权移交给 S2。它先停止接受写入，让 S2 追上日志，这样就不会有节点嫌 S2 的日志旧。
      - at: { when: { type: message, kind: TimeoutNow, from: 1, to: 2 }, afterMs: 4 }
        predict:
          en: S2 has every entry. How does it become leader?
          zh: S2 已经拥有全部条目。它怎样成为 Leader？
          options:
            - { en: S1 appoints it for the rest of term 1, zh: 由 S1 指定，接任任期 1 }
            - { en: It wins an election in a new term, zh: 在新任期里赢得选举, correct: true }
          reason:
            en: A term has at most one leader. A transfer only makes an ordinary election start early, so it needs no new safety argument.
            zh: 一个任期至多一个 Leader。移交只是让一次普通的选举提前开始，所以不需要新的安全性论证。
        rule: transfer
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: behind, server: 2, atLeast: 0, atMost: 0 }] }
        highlight: "TimeoutNow chart:throughput"
        en: S1 sends TimeoutNow. It tells S2 to start an election immediately, instead of waiting 300 to 600 ms for its timer.
        zh: S1 发出 TimeoutNow，让 S2 立刻发起选举，而不必等 300 到 600 ms 的选举超时。
      - at: { when: { type: leader, server: 2, term: 2 } }
        rule: winElection
        claim: { type: role, server: 1, role: follower }
        highlight: "S2 chart:throughput"
        en: S2 wins term 2, 40 ms after the transfer began. S1 saw the higher term and stepped down. It can now be stopped like any follower.
        zh: 移交开始 40 ms 后，S2 赢得任期 2。S1 看到更高的任期已经退位，现在可以像普通 Follower 一样停机了。
      - at: { afterMs: 150 }
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: operations, outcome: fail, atLeast: 8, atMost: 8 }, { type: operations, outcome: unknown, atLeast: 0, atMost: 0 }] }
        highlight: "chart:throughput"
        en: Writes are flowing again. Five were refused during the handover, and those can safely be retried. No client was left unsure whether its write took effect.
        zh: 写入恢复了。移交期间有五次写入被拒绝，它们都可以放心重试。没有哪个客户端搞不清自己的写入是否生效。
    takeaway:
      en: The leader stops taking writes, brings its successor up to date and sends it TimeoutNow. The gap is a few message delays instead of an election timeout (dissertation §3.10).
      zh: Leader 先停止接受写入，让继任者追上日志，再发送 TimeoutNow。服务的间断只有几次消息延迟，而不是一整个选举超时（博士论文 §3.10）。

  crash:
    view: metrics
    steps:
      - *busy
      - at: { line: crash-s1 }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: operations, outcome: unknown, atLeast: 2, atMost: 2 }] }
        highlight: "S1 chart:throughput"
        en: This time S1 is simply stopped. Two writes were in progress, and their clients cannot know whether they took effect.
        zh: 这次直接停掉 S1。有两次写入正在进行，它们的客户端无从知道写入是否生效。
      - at: { afterMs: 200 }
        claim: { type: all, conditions: [{ type: not, condition: { type: leader } }, { type: roles, role: follower, atLeast: 2 }, { type: operations, outcome: fail, atLeast: 22 }] }
        highlight: "chart:throughput"
        en: 200 ms later there is still no leader, and every write is refused. S2 and S3 do nothing until an election timeout of 300 to 600 ms expires.
        zh: 200 ms 过去，仍然没有 Leader，所有写入都被拒绝。在 300 到 600 ms 的选举超时到期之前，S2 和 S3 什么也不会做。
      - at: { when: { type: leader } }
        rule: winElection
        claim: { type: leader, server: 2, term: 2 }
        highlight: "S2 chart:throughput"
        main: metrics
        en: S2 times out and wins term 2. Most of the outage was spent waiting to detect a failure that the operator knew about in advance.
        zh: S2 超时并赢得任期 2。中断的大部分时间都花在等待发现故障上，而这个“故障”运维人员事先就知道。
      - at: { afterMs: 150 }
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: operations, outcome: fail, atLeast: 45, atMost: 45 }, { type: operations, outcome: unknown, atLeast: 2, atMost: 2 }] }
        highlight: "chart:throughput"
        en: Writes are flowing again. The outage cost 42 refused writes and two with an unknown outcome, compared with five refusals for a transfer.
        zh: 写入恢复了。这次中断导致 42 次写入被拒绝，另有两次结果未知；而先移交只有五次被拒绝。
    takeaway:
      en: Stopping a leader is safe, but the cluster is unavailable for about an election timeout (§9.3). For planned maintenance, transfer leadership first (dissertation §3.10).
      zh: 直接停掉 Leader 是安全的，但集群会有大约一个选举超时的时间不可用（§9.3）。计划内的维护应当先移交领导权（博士论文 §3.10）。
