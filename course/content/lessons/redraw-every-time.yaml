keywords: [randomized timeout, redraw, fixed timeout, random seed, livelock, 随机超时, 重新随机, 固定超时, 活锁]

runs:
  main:
    compare: { steps: [4, 4], facts: [{ of: leaders }] }
    steps:
      - &equal-draws
        at: { line: crash-s3, afterMs: 200 }
        claim: { type: all, conditions: [{ type: status, server: 3, status: crashed }, { type: roles, role: follower, atLeast: 2 }] }
        highlight: timeouts
        en: S3 is down, so a leader needs the votes of both S1 and S2. Each has drawn a timeout between 150 and 300 ms. By bad luck, both drew 246 ms.
        zh: S3 宕机了，想当选必须同时拿到 S1 和 S2 的票。两者各自在 150 到 300 ms 之间随机取超时，不巧都取到了 246 ms。
      - at: { when: { type: roles, role: candidate, atLeast: 2 }, afterMs: 5 }
        predict:
          en: S1 and S2 are about to tie. What will their timeouts be for the next attempt?
          zh: S1 和 S2 即将平票。下一轮它们的超时会是多少？
          options:
            - { en: 246 ms again, zh: 还是 246 ms }
            - { en: Two new random values, zh: 两个新的随机值, correct: true }
            - { en: "Twice as long, 492 ms", zh: 加倍，492 ms }
          reason:
            en: Any fixed rule would give both servers the same value again. Only a new random draw can separate them.
            zh: 任何固定的规则都会让两者再次得到相同的值，只有重新随机才能把它们错开。
        rule: randomTimeout
        claim: { type: all, conditions: [{ type: voted, server: 1, candidate: 1 }, { type: voted, server: 2, candidate: 2 }, { type: term, server: 1, term: 1 }] }
        highlight: timeouts
        en: "They time out together and each votes for itself, so term 1 is a tie. But both drew again as they became candidates: S1 has 214 ms now, and S2 has 155 ms."
        zh: 两者同时超时，各投自己一票，任期 1 注定平票。但成为 Candidate 时它们都重新取了值：S1 是 214 ms，S2 是 155 ms。
      - at: { when: { type: term, server: 2, term: 2 }, afterMs: 5 }
        rule: startElection
        claim: { type: all, conditions: [{ type: role, server: 2, role: candidate }, { type: term, server: 1, term: 1 }, { type: message, kind: RequestVote, from: 2, to: 1 }] }
        highlight: timeouts RequestVote:S2>S1
        en: S2's 155 ms are over, 59 ms before S1's timer would expire. It starts term 2 alone, and its request needs only 10 ms.
        zh: S2 的 155 ms 先到期，比 S1 早 59 ms。它独自发起任期 2 的选举，而请求只要 10 ms 就能送达。
      - at: { when: { type: leader }, afterMs: 2 }
        rule: winElection
        claim: { type: all, conditions: [{ type: leader, server: 2, term: 2 }, { type: voted, server: 1, candidate: 2 }] }
        highlight: S2 votes
        en: S1 votes for S2, which becomes leader. The unlucky draw cost one election, and has no effect on any later one.
        zh: S1 投给了 S2，S2 当选。那次不走运的取值只耽误了一轮选举，对以后没有任何影响。
    takeaway:
      en: A candidate draws a new timeout at the start of every election (§5.2). Each attempt is then independent of the last, so a long run of ties is very unlikely.
      zh: Candidate 每次发起选举都重新随机取超时（§5.2）。每一轮都与上一轮无关，所以连续平票的概率会迅速变小。

  main/off:
    steps:
      - *equal-draws
      - at: { when: { type: roles, role: candidate, atLeast: 2 }, afterMs: 5 }
        rule: randomTimeout
        claim: { type: all, conditions: [{ type: voted, server: 1, candidate: 1 }, { type: voted, server: 2, candidate: 2 }, { type: term, server: 1, term: 1 }] }
        highlight: timeouts
        en: They time out together and each votes for itself, so term 1 is a tie. Each keeps the value that it drew at startup, 246 ms.
        zh: 两者同时超时，各投自己一票，任期 1 平票。它们继续沿用启动时取到的 246 ms。
      - at: { when: { type: term, server: 2, term: 2 }, afterMs: 5 }
        rule: startElection
        claim: { type: all, conditions: [{ type: voted, server: 1, candidate: 1 }, { type: voted, server: 2, candidate: 2 }, { type: term, server: 1, term: 2 }] }
        highlight: timeouts RequestVote
        en: After 246 ms, both start term 2 at the same instant. The timeouts were random once, but they are constants now.
        zh: 246 ms 后，两者又在同一瞬间发起任期 2 的选举。超时当初是随机的，现在却成了常量。
      - at: { when: { type: term, server: 2, term: 5 }, afterMs: 5 }
        rule: startElection
        claim: { type: all, conditions: [{ type: roles, role: candidate, atLeast: 2 }, { type: term, server: 1, term: 5 }, { type: log, server: 1, terms: [] }] }
        highlight: timeouts
        en: Term 5, and the same tie. A majority is running and connected, yet there is no leader, and no client can write.
        zh: 到了任期 5，还是平票。多数派明明都在运行，网络也通畅，却始终没有 Leader，客户端什么也写不了。
    takeaway:
      en: "A timeout that is drawn only once makes bad luck permanent: two servers with equal values can tie in every term. Draw again whenever the timer is reset (§5.2)."
      zh: 超时只取一次，坏运气就会一直持续：取值相同的两个节点可能每个任期都平票。每次重置定时器都应重新取值（§5.2）。
