version: 1
id: task-rejoining-disrupts
title: { en: Challenge a healthy leader, zh: 挑战健康的 Leader }
lessons: [rejoining-disrupts]
brief:
  en: The network is healthy, and S1 leads term 1. Pre-vote is on. See what a needless timeout does, and then what it takes to start a real election.
  zh: 网络正常，S1 是任期 1 的 Leader，Pre-Vote 已打开。先看一次多余的超时会造成什么，再看怎样才能发起真正的选举。
start: { lesson: rejoining-disrupts, step: 4 }
highlight: PreVote
allow:
  - { type: timeout, server: 3 }
  - { type: crash, server: 1 }
goal:
  - reach: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: message, kind: PreVoteReply, to: 3 }] }
    en: While S1 leads, let a PreVote from S3 reach another server.
    zh: 在 S1 仍是 Leader 时，让 S3 的 PreVote 到达其他节点。
  - hold: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: role, server: 3, role: follower }] }
    ms: 100
    en: Let it play until S3 follows S1 again.
    zh: 继续运行，直到 S3 重新跟随 S1。
  - en: Whose term did that timeout raise?
    zh: 这次超时抬高了谁的任期？
    answer:
      - en: Only S3's
        zh: 只有 S3 的
        reason:
          en: S3 raises its term only after a majority has agreed to its PreVote.
          zh: 多数派同意 PreVote 之后，S3 才会增加任期。
      - { en: Nobody's, zh: 谁的都没有, correct: true }
      - en: That of every server that S3 asked
        zh: S3 问过的每个节点的
        reason:
          en: A PreVote changes nothing on the server that receives it.
          zh: PreVote 不会改变接收方的任何状态。
  - reach: { type: all, conditions: [{ type: leader }, { type: not, condition: { type: leader, term: 1 } }] }
    en: Get a leader elected in a higher term.
    zh: 在更高的任期选出 Leader。
deadEnds:
  - when: { type: status, server: 1, status: crashed }
    during: [1, 2]
    en: S1 is down, so an election is justified. First try while the others can still hear it.
    zh: S1 已经宕机，这时选举是正当的。请先在大家还能收到它心跳的时候试一次。
hints:
  - en: Time out S3, and let it play.
    zh: 触发 S3 超时，然后继续运行。
  - en: Servers agree to a PreVote only once they have stopped hearing from the leader. Crash S1.
    zh: 节点收不到 Leader 的消息之后才会同意 PreVote。让 S1 宕机。
solution:
  - { type: timeout, server: 3 }
  - wait
  - wait
  - { type: answer, option: 2 }
  - { type: crash, server: 1 }
  - wait
explanation:
  en: The others had recently heard from S1, so they refused S3's PreVote. No term changed, and S3 became a follower again. Once S1 was really gone, a majority agreed, and a real election followed (dissertation §9.6).
  zh: 其他节点刚收到过 S1 的消息，所以拒绝了 S3 的 PreVote。任期都没有变，S3 也变回了 Follower。等 S1 真的宕机，多数派才同意，真正的选举随之开始（博士论文 §9.6）。
  event: { kind: voteDenied, data: { candidate: 3, preVote: true } }
