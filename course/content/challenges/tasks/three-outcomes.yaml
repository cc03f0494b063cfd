version: 1
id: task-three-outcomes
title: { en: Keep a candidate from learning the result, zh: 让 Candidate 无从得知选举结果 }
lessons: [three-outcomes]
brief:
  en: S3 has won term 2, and its AppendEntries is on the way to S2, the other candidate. S1 is down, and S2 cannot reach S4 or S5. Keep S2 campaigning without disturbing S3.
  zh: S3 赢得了任期 2，它的 AppendEntries 正发往另一个 Candidate S2。S1 已宕机，S2 连不上 S4 和 S5。让 S2 一直竞选下去，但不要影响 S3。
start:
  lesson: three-outcomes
  step: 4
  cluster: { options: { electionTimeoutMs: [600000, 600001] }, rules: { preVote: false, checkQuorum: false, voteStickiness: false } }
highlight: S2 votes
allow:
  - { type: cut, a: 2, b: 3 }
  - { type: drop, message: { kind: AppendEntries, from: 3, to: 2 } }
  - { type: timeout, server: 2 }
goal:
  - hold:
      type: all
      conditions:
        - { type: role, server: 2, role: candidate }
        - { type: not, condition: { type: term, server: 2, term: 2 } }
        - { type: not, condition: { type: term, server: 2, term: 3 } }
        - { type: leader, server: 3, term: 2 }
    ms: 300
    en: Keep S2 a candidate in term 4 or later for 300 ms, while S3 leads.
    zh: 让 S2 成为任期 4 或更高任期的 Candidate 并保持 300 ms，其间 S3 仍是 Leader。
  - en: How will S2's elections end while it is cut off?
    zh: 只要 S2 还被隔离，它的选举会怎样结束？
    answer:
      - en: It wins once its term is high enough
        zh: 任期够高之后它就会当选
        reason:
          en: A high term brings no votes. S2 has one, and needs three.
          zh: 任期高换不来选票。S2 只有一票，而当选需要三票。
      - en: It gives up and becomes a follower
        zh: 它会放弃，变回 Follower
        reason:
          en: That takes a message from a leader or from a higher term, and none arrives.
          zh: 那需要收到 Leader 或更高任期的消息，而它什么也收不到。
      - { en: "Each times out, and another begins", zh: 每次都以超时告终，然后重新开始, correct: true }
deadEnds:
  - when: { type: not, condition: { type: leader, server: 3, term: 2 } }
    during: [1]
    en: S2's higher term has reached S3, which stepped down. Cut their link before you time out S2.
    zh: S2 更高的任期传到了 S3，S3 退位了。请先切断它们之间的链路，再触发 S2 超时。
hints:
  - en: "Dropping one message is not enough: heartbeats follow. Cut the link between S2 and S3."
    zh: 只丢一条消息不够，后面还有心跳。请切断 S2 和 S3 之间的链路。
  - en: Each timeout raises S2's term by one. Time it out twice, and let it play.
    zh: 每超时一次，S2 的任期加一。触发两次超时，然后继续运行。
solution:
  - { type: cut, a: 2, b: 3 }
  - { type: timeout, server: 2 }
  - { type: timeout, server: 2 }
  - wait
  - { type: answer, option: 3 }
explanation:
  en: "Winning takes votes, and learning of another winner takes a message. A candidate that hears nothing has only the third outcome left: it times out and tries again in a higher term (§5.2, Figure 4). The majority carries on without it."
  zh: 当选需要选票，得知别人当选需要消息。什么都收不到的 Candidate 只剩第三种结局：超时，换更高的任期再试（§5.2、图 4）。多数派则照常工作。
  event: { kind: becomeCandidate, server: 2, data: { term: 4 } }
