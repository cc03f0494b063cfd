keywords: [election timeout, heartbeat interval, broadcastTime, MTBF, timing, tuning, failover time, failure detection, 选举超时, 心跳间隔, 超时设置, 故障切换, 故障检测]

runs:
  main:
    label: { en: 150–300 ms, zh: 150 到 300 ms }
    steps:
      - at: { line: a-writes-x-1, afterMs: 150 }
        rule: heartbeat
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: roles, role: follower, atLeast: 4 }] }
        highlight: timeouts
        en: S1 sends a heartbeat every 50 ms, and a round trip takes about 15 ms. Timeouts are drawn from 150 to 300 ms, which is at least ten round trips and three heartbeats. So one late or lost heartbeat does not start an election.
        zh: S1 每 50 ms 发一次心跳，一次往返约 15 ms。选举超时在 150 到 300 ms 之间随机取值，至少是往返时间的十倍、心跳间隔的三倍，所以偶尔一次心跳迟到或丢失不会引发选举。
      - at: { line: after-crash-s1 }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: roles, role: follower, atLeast: 4 }] }
        highlight: S1 timeouts
        en: S1 crashed 100 ms ago, and nobody has reacted. To a follower, a dead leader and a slow network look the same. It can only wait for its timeout.
        zh: S1 已经宕机 100 ms，还没有节点做出反应。在 Follower 看来，Leader 宕机和网络变慢没有区别，它只能等到超时。
      - at: { when: { type: roles, role: candidate, atLeast: 2 }, afterMs: 1 }
        predict:
          en: Which setting mostly decides how long the cluster has no leader?
          zh: 集群没有 Leader 的时间主要取决于哪个参数？
          options:
            - { en: The heartbeat interval, zh: 心跳间隔 }
            - { en: The network latency, zh: 网络延迟 }
            - { en: The election timeout, zh: 选举超时, correct: true }
          reason:
            en: Nothing happens until the first timer expires. The election itself takes only one round trip.
            zh: 第一个定时器到期之前，什么都不会发生。选举本身只需要一次往返。
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 5, role: candidate }, { type: role, server: 3, role: candidate }, { type: roles, role: follower, atLeast: 2 }] }
        highlight: S5 S3 RequestVote
        en: S5 times out 160 ms after the crash, and S3 just after it. The range is much wider than the network latency, so S2 and S4 are still followers, and vote for the first to ask.
        zh: 宕机 160 ms 后 S5 超时，S3 紧随其后。超时的取值范围远大于网络延迟，所以 S2 和 S4 仍是 Follower，把票投给先来拉票的那个。
      - at: { line: after-crash-s1-again }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 5, term: 2 }, { type: roles, role: follower, atLeast: 3 }] }
        view: metrics
        highlight: S5 chart:elections chart:downtime
        en: S5 leads term 2. The outage after the crash lasted a little under 200 ms. Most of it was waiting for a timeout; the vote took one round trip.
        zh: S5 成为任期 2 的 Leader。这次宕机造成的中断不到 200 ms，大部分时间花在等待超时上，投票只用了一次往返。
    takeaway:
      en: The timeout must be well above the heartbeat interval and the round trip, or healthy leaders are deposed. Its range must be wider than a round trip, or votes split. Beyond that, a longer timeout only means a longer outage (§5.6, §9.3).
      zh: 选举超时要远大于心跳间隔和往返时间，否则正常的 Leader 也会被赶下台；取值范围要大于一次往返，否则选票会被瓜分。在此之上，超时越长，故障后的中断就越久（§5.6、§9.3）。

  too-long:
    steps:
      - at: { line: a-writes-x-1, afterMs: 150 }
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: roles, role: follower, atLeast: 4 }] }
        highlight: timeouts
        en: Timeouts are ten times as long here, 1,500 to 3,000 ms. While S1 is healthy this costs nothing, and false alarms are very unlikely.
        zh: 这里的选举超时是原来的十倍，1500 到 3000 ms。S1 正常时这没有任何代价，也几乎不会误判。
      - at: { line: after-crash-s1 }
        claim: { type: all, conditions: [{ type: status, server: 1, status: crashed }, { type: roles, role: follower, atLeast: 4 }] }
        highlight: S1 timeouts
        en: S1 crashed 1.2 s ago. Four healthy servers could elect a leader in one round trip, but all are still waiting. No write can commit.
        zh: S1 已经宕机 1.2 秒。四个正常的节点只需一次往返就能选出 Leader，却都还在等待，任何写入都无法提交。
      - at: { line: leader-elected }
        rule: winElection
        claim: { type: leader, server: 5, term: 2 }
        view: metrics
        highlight: S5 chart:elections chart:downtime
        en: S5 finally times out and wins. The same crash cost 1.8 s of downtime instead of 0.2 s.
        zh: S5 终于超时并当选。同样一次宕机，中断时间从 0.2 秒变成了 1.8 秒。
    takeaway:
      en: When the leader crashes, the cluster is unavailable for about one election timeout. A long timeout is safe, but slow to recover (§5.6).
      zh: Leader 宕机后，集群大约有一个选举超时的时间不可用。超时设得长不影响安全性，但恢复得慢（§5.6）。

  too-much-alike:
    steps:
      - at: { afterMs: 140 }
        claim: { type: roles, role: follower, atLeast: 5 }
        highlight: timeouts
        en: Timeouts are drawn from 150 to 155 ms, and a message takes 40 ms. The first server to time out has a head start of at most 5 ms.
        zh: 选举超时在 150 到 155 ms 之间取值，而消息在路上要 40 ms。最先超时的节点最多只领先 5 ms。
      - at: { when: { type: roles, role: candidate, atLeast: 5 }, afterMs: 15 }
        rule: startElection
        claim: { type: all, conditions: [{ type: roles, role: candidate, atLeast: 5 }, { type: message, kind: RequestVote, atLeast: 20 }] }
        highlight: votes
        en: All five become candidates before the first RequestVote arrives. Each has voted for itself, so nobody can win term 1.
        zh: 第一条 RequestVote 还没送达，五个节点就都成了 Candidate。每个节点都投了自己，任期 1 不可能有人当选。
      - at: { line: end }
        rule: startElection
        claim: { type: all, conditions: [{ type: not, condition: { type: leader } }, { type: term, server: 1, term: 6 }, { type: term, server: 5, term: 6 }] }
        view: metrics
        highlight: chart:downtime chart:elections
        en: "Every term goes the same way. After one second the cluster is in term 6: 30 elections have been started, and none was won."
        zh: 之后每个任期都是如此。一秒后集群已到任期 6，一共发起了 30 次选举，没有一次成功。
    takeaway:
      en: Randomness helps only if the first candidate can reach the others before they time out too. Make the range several times as wide as the network latency (§5.2, §9.3).
      zh: 只有第一个 Candidate 的请求能赶在别人超时之前送达，随机才有意义。取值范围应当是网络延迟的好几倍（§5.2、§9.3）。

  too-short:
    steps:
      - at: { line: leader-elected }
        rule: winElection
        claim: { type: leader, server: 1, term: 1 }
        highlight: S1 timeouts
        en: S1 wins term 1. Timeouts are only 41 to 60 ms here, while a message takes anything from 5 to 60 ms.
        zh: S1 赢得任期 1。这里的选举超时只有 41 到 60 ms，而消息在路上要 5 到 60 ms 不等。
      - at: { when: { type: role, server: 3, role: candidate }, afterMs: 3 }
        rule: startElection
        claim: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: term, server: 3, term: 2 }, { type: message, kind: AppendEntries, from: 1, to: 3 }] }
        highlight: S3 AppendEntries:S1>S3
        en: S1 is healthy, and its first heartbeat to S3 is still in flight. But S3 has already timed out and starts an election for term 2.
        zh: S1 一切正常，它发给 S3 的第一次心跳还在路上。可 S3 已经超时，发起了任期 2 的选举。
      - at: { when: { type: term, server: 1, term: 2 } }
        rule: higherTerm
        server: 1
        claim: { type: all, conditions: [{ type: role, server: 1, role: follower }, { type: not, condition: { type: leader } }] }
        highlight: S1
        en: S1 sees the higher term and steps down. Nothing has failed, yet the cluster has lost its leader.
        zh: S1 看到更高的任期，只好退位。没有发生任何故障，集群却失去了 Leader。
      - at: { line: after-leader-elected }
        claim: { type: all, conditions: [{ type: not, condition: { type: leader, server: 1, term: 1 } }, { type: not, condition: { type: violation } }] }
        view: metrics
        highlight: chart:downtime chart:elections
        en: Candidates often time out before their votes return, too. In five seconds, over 200 elections were started and fewer than 30 were won. The cluster had no leader most of the time.
        zh: Candidate 也常常等不到选票返回就再次超时。五秒内发起了 200 多次选举，成功的不到 30 次，集群大部分时间都没有 Leader。
    takeaway:
      en: A timeout close to the network latency turns ordinary delays into elections. Raft stays safe, but makes little progress. Keep the timeout an order of magnitude above the round trip (§5.6).
      zh: 选举超时与网络延迟相当时，普通的延迟也会引发选举。Raft 依然安全，但几乎无法工作。选举超时应当比往返时间高一个数量级（§5.6）。

explore:
  sliders:
    - { en: Shortest election timeout, zh: 选举超时下限, min: 50, max: 2000, step: 10, unit: ms, set: [/cluster/options/electionTimeoutMs/0] }
    - { en: Longest election timeout, zh: 选举超时上限, min: 50, max: 2000, step: 10, unit: ms, set: [/cluster/options/electionTimeoutMs/1] }
    - { en: Longest network latency, zh: 网络延迟上限, min: 10, max: 300, step: 10, unit: ms, set: [/cluster/network/latencyMs/1] }
  readouts: [elections, downtime]
