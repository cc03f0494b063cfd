keywords: [reset election timer, reset election timeout, restart the timer, election deadline, 重置选举计时器, 重置选举超时, 重置定时器]

runs:
  main:
    steps:
      - at: { line: s2-hears-s1 }
        rule: followLeader
        server: 2
        claim: { type: all, conditions: [{ type: leader, server: 1 }, { type: entry, server: 2, index: 2, command: x=1 }, { type: status, server: 3, status: crashed }] }
        highlight: S2 timeouts
        en: The ring around S2 is its election timer. An AppendEntries from the current leader has just reset it. That is the first of three events that do. S3 is down, and has missed x = 1.
        zh: S2 外面的圆环是它的选举定时器，刚被现任 Leader 的 AppendEntries 重置。能重置它的事件共有三种，这是第一种。S3 已宕机，错过了 x = 1。
      - at: { line: timeout-s3 }
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 3, role: candidate }, { type: status, server: 1, status: crashed }, { type: term, server: 2, term: 1 }] }
        highlight: S3 RequestVote timeouts
        en: S1 has crashed, and S3 is back. S3 starts an election, and resets its own timer for it. That is the second event. The timer of S2 has been running since the last heartbeat.
        zh: S1 宕机，S3 重启。S3 发起选举，同时重置自己的定时器，这是第二种。S2 的定时器从最后一次心跳起一直在走。
      - at: { line: s2-refuses }
        predict:
          en: S2 will adopt the higher term, but refuse its vote, because S3 lacks x = 1. What happens to the timer of S2?
          zh: S2 会采用更高的任期，但 S3 缺少 x = 1，所以它会拒绝投票。S2 的定时器会怎样？
          options:
            - { en: A new term resets it, zh: 任期变了，所以重置 }
            - { en: It keeps running, zh: 不重置，继续计时, correct: true }
            - { en: It stops, zh: 停止计时 }
          reason:
            en: If a refused request reset the timer, a candidate that cannot win could keep delaying the server that can.
            zh: 如果被拒绝的请求也能重置定时器，一个注定落选的 Candidate 就能不断推迟真正能当选的节点。
        rule: voteLog
        claim: { type: all, conditions: [{ type: term, server: 2, term: 2 }, { type: voted, server: 2 }, { type: role, server: 2, role: follower }] }
        highlight: S2 timeouts vote:S3>S2
        en: S2 moves to term 2 and refuses the vote. Its timer keeps running. Neither a higher term nor a refused request resets it.
        zh: S2 进入任期 2，拒绝投票，定时器继续走。更高的任期和被拒绝的请求都不会重置它。
      - at: { line: s2-times-out }
        rule: electionTimeout
        claim: { type: all, conditions: [{ type: role, server: 2, role: candidate }, { type: term, server: 2, term: 3 }, { type: term, server: 3, term: 2 }] }
        highlight: S2 timeouts
        en: So S2 times out on schedule, before S3 can try again, and starts the election of term 3.
        zh: 于是 S2 按时超时，赶在 S3 再次尝试之前发起了任期 3 的选举。
      - at: { line: s3-votes }
        rule: grantVote
        claim: { type: voted, server: 3, candidate: 2 }
        highlight: S3 timeouts vote:S2>S3
        en: S3 *grants* its vote, and resets its timer. That is the third event. It gives S2 time to win and to send its first heartbeat.
        zh: S3 *投出选票*，同时重置定时器，这是第三种。这样 S2 才有时间当选并发出第一次心跳。
    takeaway:
      en: A server resets its election timer when it hears from the current leader, starts an election, or grants a vote (Figure 2, §5.2). A rejected AppendEntries counts if its term is current. A message from an old term and a refused vote do not.
      zh: 节点只在三种情况下重置选举定时器：收到现任 Leader 的消息、发起选举、投出选票（图 2，§5.2）。AppendEntries 只要任期没有过期，即使日志不匹配也算。旧任期的消息和被拒绝的投票请求都不算。
