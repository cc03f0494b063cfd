version: 1
id: task-split-vote
title: { en: Cause a split vote, zh: 制造一次选票瓜分 }
lessons: [split-vote]
brief:
  en: Five followers have no leader yet. Here they time out only when you say so, and every message takes 20 ms. So the requests of the first candidate always arrive first. Hold an election that nobody wins.
  zh: 五个 Follower 还没有 Leader。这里的节点只在你触发时才会超时，每条消息都走 20 ms，所以第一个 Candidate 的请求总是最先到达。请制造一场没有赢家的选举。
start: { lesson: split-vote, step: 0, cluster: { options: { electionTimeoutMs: [600000, 600001] }, network: { latencyMs: [20, 20] } } }
highlight: votes
allow:
  - timeout
goal:
  - hold:
      type: all
      conditions:
        - { type: roles, role: candidate, atLeast: 2 }
        - { type: not, condition: { type: leader } }
        - { type: not, condition: { type: message } }
    ms: 50
    en: Let an election end with all replies in, and no leader.
    zh: 让一场选举的响应全部返回，却没有选出 Leader。
  - reach: { type: leader }
    en: Then get a leader elected.
    zh: 然后选出一个 Leader。
  - en: Why could a later election succeed?
    zh: 后来的选举为什么能成功？
    answer:
      - { en: A new term gave every server a new vote, zh: 进入新任期，每个节点又有了一票, correct: true }
      - en: The winner added up its votes from both terms
        zh: 当选者把两个任期的票加在了一起
        reason:
          en: A vote counts only in the term in which it was cast.
          zh: 选票只在投出它的那个任期有效。
      - en: Fewer votes are needed after a tie
        zh: 平票之后，当选所需的票数变少了
        reason:
          en: "It always takes a majority: three of five."
          zh: 当选始终需要多数派，即五票中的三票。
deadEnds:
  - when: { type: leader }
    during: [1]
    en: "A candidate got three votes: its own, and those of two followers. Leave fewer followers to vote for it."
    zh: 有个 Candidate 拿到了三票：自己的一票，加上两个 Follower 的。请少留几个 Follower 给它投票。
hints:
  - en: A candidate votes for itself. All followers vote for the first candidate. How many may remain?
    zh: Candidate 投给自己，Follower 都投给第一个 Candidate。最多能留下几个 Follower？
  - en: Time out four servers before you let it play. Afterwards, time out just one.
    zh: 先触发四个节点超时，再继续运行。之后只触发一个。
solution:
  - { type: timeout, server: 1 }
  - { type: timeout, server: 2 }
  - { type: timeout, server: 3 }
  - { type: timeout, server: 4 }
  - wait
  - { type: timeout, server: 2 }
  - wait
  - { type: answer, option: 1 }
explanation:
  en: Each candidate voted for itself, and too few followers were left to give one of them three votes. In a new term every server could vote again, and a candidate with a head start won. Random timeouts usually give one server that head start (§5.2).
  zh: 每个 Candidate 都投给了自己，剩下的 Follower 不够让任何一个凑齐三票。进入新任期后大家可以重新投票，抢先一步的 Candidate 就赢了。随机超时的作用，正是让某个节点通常能抢先一步（§5.2）。
  event: { kind: voteDenied, data: { term: 1 } }
