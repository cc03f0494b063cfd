version: 1
id: task-isolated-leader
title: { en: Keep the leader with the fewest links, zh: 用最少的链路保住 Leader }
lessons: [isolated-leader]
brief:
  en: S1 has just been cut off from all four followers. Check-quorum is on, so it will soon step down. Reconnect only as many links as it needs.
  zh: S1 刚与四个 Follower 全部断开。Check-Quorum 已打开，它很快就会退位。请只恢复它必需的那几条链路。
start: { lesson: isolated-leader, step: 1 }
highlight: S1
allow:
  - { type: mend, a: 1, b: [2, 3, 4, 5] }
  - { type: cut, a: 1, b: [2, 3, 4, 5] }
goal:
  - hold: { type: leader, server: 1, term: 1 }
    ms: 1000
    en: Keep S1 leader for 1 s.
    zh: 让 S1 继续当 1 秒 Leader。
  - reach: { type: not, condition: { type: leader, server: 1, term: 1 } }
    en: Then make it step down by cutting a link.
    zh: 然后切断一条链路，让它退位。
  - en: From how many followers must S1 hear to stay leader?
    zh: S1 要收到几个 Follower 的响应才能留任？
    answer:
      - en: One
        zh: 一个
        reason:
          en: S1 and one follower are two of five. That is where it stepped down.
          zh: S1 加一个 Follower 只占五个里的两个，它正是这时退位的。
      - { en: Two, zh: 两个, correct: true }
      - en: Three
        zh: 三个
        reason:
          en: S1 counts itself as part of the majority.
          zh: S1 把自己也算在多数派里。
  - limit: 2
    of: [mend]
    en: Reconnect at most two links.
    zh: 最多恢复两条链路。
deadEnds:
  - when: { type: not, condition: { type: leader, server: 1, term: 1 } }
    during: [1]
    en: "S1 has stepped down: too few followers answered it. Reconnect enough links before you let it play."
    zh: 响应的 Follower 太少，S1 退位了。请先恢复足够的链路，再继续运行。
hints:
  - en: S1 needs a majority of five, and counts itself.
    zh: S1 需要五个节点中的多数派，它自己也算一个。
  - en: Reconnect any two links, and let it play. Then cut one of them, and let it play again.
    zh: 任选两条链路恢复并继续运行，然后切断其中一条，再继续运行。
solution:
  - { type: mend, a: 1, b: 2 }
  - { type: mend, a: 1, b: 3 }
  - wait
  - { type: cut, a: 1, b: 3 }
  - wait
  - wait
  - { type: answer, option: 2 }
explanation:
  en: With two followers, S1 has a majority and passes check-quorum. Those two also refuse the others' PreVote, because they still hear from S1. With one follower, S1 can commit nothing, and it soon steps down (dissertation §6.2).
  zh: 有两个 Follower，S1 就有多数派，能通过 Check-Quorum。这两个节点还能收到 S1 的消息，所以也会拒绝其他节点的 PreVote。只剩一个 Follower 时，S1 什么也提交不了，很快就会退位（博士论文 §6.2）。
  event: { kind: becomeFollower, server: 1 }
