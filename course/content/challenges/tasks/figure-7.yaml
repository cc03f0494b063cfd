version: 1
id: task-figure-7
title:
  en: Stop (a) from winning
  zh: 让 (a) 无法当选
lessons: [figure-7]
brief:
  en: These are the logs of Figure 7, with S2 to S7 as (a) to (f). With all seven running, S2 can win. Crash one other server so that it cannot. Pre-vote is off, and servers time out only when you tell them to.
  zh: 这是图 7 的日志，S2 到 S7 对应 (a) 到 (f)。七个节点都在运行时，S2 可以当选。请让另一个节点宕机，使它无法当选。预投票已关闭，节点只在你触发时才会超时。
start:
  lesson: figure-7
  step: 1
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - { type: crash, server: [1, 3, 4, 5, 6, 7] }
  - { type: timeout, server: [1, 2, 4, 5] }
goal:
  - reach:
      type: all
      conditions:
        - { type: role, server: 2, role: candidate }
        - type: not
          condition:
            type: any
            conditions: [{ type: message, kind: RequestVote }, { type: message, kind: RequestVoteReply }]
        - type: any
          conditions:
            - type: all
              conditions:
                - { type: status, server: 3, status: crashed }
                - { type: voted, server: 6, candidate: 2 }
                - { type: voted, server: 7, candidate: 2 }
            - type: all
              conditions:
                - { type: status, server: 6, status: crashed }
                - { type: voted, server: 3, candidate: 2 }
                - { type: voted, server: 7, candidate: 2 }
            - type: all
              conditions:
                - { type: status, server: 7, status: crashed }
                - { type: voted, server: 3, candidate: 2 }
                - { type: voted, server: 6, candidate: 2 }
    en: S2 runs for election, gets every vote that it can, and still falls short.
    zh: S2 发起选举，拿到它能拿到的所有选票，却仍然不够。
  - en: While that server is down, who can still win?
    zh: 在那个节点宕机期间，还有谁能当选？
    answer:
      - en: Only S5
        zh: 只有 S5
        reason:
          en: A winner need not have the most up-to-date log. It needs four votes.
          zh: 当选不需要日志最新，只需要四票。
      - en: S4 and S5
        zh: S4 和 S5
        reason:
          en: Count the votes for S1 too. Its log is ahead of S2's.
          zh: 再数一数 S1 的票，它的日志比 S2 的新。
      - en: S1, S4 and S5
        zh: S1、S4 和 S5
        correct: true
      - en: Nobody
        zh: 谁都不能
        reason:
          en: Six servers are running, and four are a majority.
          zh: 还有六个节点在运行，四个就是多数派。
  - reach: { type: leader }
    en: Get a leader elected.
    zh: 选出一个 Leader。
  - limit: 1
    of: [crash]
    en: Crash at most one server.
    zh: 最多让一个节点宕机。
deadEnds:
  - when: { type: leader, server: 2 }
    during: [1]
    en: S2 has won with the votes of S3, S6 and S7. Undo, and take one of those votes away.
    zh: S2 靠 S3、S6、S7 的票当选了。请撤销，去掉其中一票。
  - when:
      type: any
      conditions: [{ type: leader, server: 1 }, { type: leader, server: 4 }, { type: leader, server: 5 }]
    during: [1]
    en: Another server has won before S2 could lose. Undo, and let S2 run alone.
    zh: S2 还没有落选，别的节点就当选了。请撤销，让 S2 单独参选。
hints:
  - en: "Who votes for S2? Compare the last entry of each log with S2's: first the term, then the index."
    zh: 谁会投给 S2？把各日志的最后一个条目与 S2 的比较：先比任期，再比索引。
  - en: Crash S7, time out S2 and let it play. Afterwards, time out S1.
    zh: 让 S7 宕机，触发 S2 超时并继续运行，之后再触发 S1 超时。
solution:
  - { type: crash, server: 7 }
  - { type: timeout, server: 2 }
  - wait
  - { type: answer, option: 3 }
  - { type: timeout, server: 1 }
  - wait
explanation:
  en: S1, S4 and S5 have more up-to-date logs than S2 and refuse it, so S2 needs all of S3, S6 and S7. A majority is four of seven, however many are down. S1 can spare one of those three, because S2 votes for it too. S4 and S5 can spare more (§5.4.1, Figure 7).
  zh: S1、S4、S5 的日志比 S2 新，都会拒绝它，所以 S3、S6、S7 的票一张也不能少。无论多少节点宕机，多数派都是七个中的四个。S1 还能得到 S2 的票，少一张也够；S4 和 S5 的余地更大（§5.4.1，图 7）。
  event: { kind: voteDenied, data: { candidate: 2, reason: { type: logBehind } } }
