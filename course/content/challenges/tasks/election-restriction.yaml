version: 1
id: task-election-restriction
title: { en: Can a high term win the vote?, zh: 任期够高就能得到选票吗？ }
lessons: [election-restriction]
brief:
  en: S1 is down, and S2 has refused to vote for S3, whose log lacks x = 1. Keep timing out S3, so that its term rises. Then get the cluster a leader.
  zh: S1 已宕机。S3 的日志里没有 x = 1，S2 刚刚拒绝了它。继续触发 S3 超时，抬高它的任期，然后再让集群选出 Leader。
start: { lesson: election-restriction, step: 3, cluster: { options: { electionTimeoutMs: [600000, 600001] } } }
allow: [timeout]
goal:
  - reach:
      type: all
      conditions:
        - { type: role, server: 3, role: candidate }
        - { type: voted, server: 2 }
        - { type: not, condition: { type: term, server: 2, term: 2 } }
        - { type: not, condition: { type: term, server: 2, term: 3 } }
    en: Let S3 ask S2 for its vote in term 4 or later.
    zh: 让 S3 在任期 4 或更高的任期向 S2 请求投票。
  - en: S2 has adopted S3's term. Why has it still not voted?
    zh: S2 已经采用了 S3 的任期，为什么还是没有投票？
    answer:
      - en: It has already voted in this term
        zh: 它在这个任期已经投过票
        reason: { en: A new term clears `votedFor`. S2 is free to vote., zh: 进入新任期会清空 `votedFor`，S2 是可以投票的。 }
      - { en: S3's last entry is behind its own, zh: S3 的最后一个条目比它的旧, correct: true }
      - en: S3's term is not yet high enough
        zh: S3 的任期还不够高
        reason: { en: "The vote compares the terms of the last log entries, and a timeout adds no entry.", zh: 投票比较的是最后一个日志条目的任期，而超时不会增加条目。 }
  - reach: { type: leader }
    en: Get a leader elected.
    zh: 选出一个 Leader。
deadEnds:
  - when: { type: entry, server: 3, command: x=1 }
    during: [1]
    en: S2 has copied x = 1 to S3, so S3 is no longer behind. Undo, and time out S3 before you elect S2.
    zh: S2 已经把 x = 1 复制给了 S3，S3 不再落后。请撤销，先触发 S3 超时，再让 S2 当选。
hints:
  - en: Time out S3 twice, and let its request arrive.
    zh: 触发 S3 超时两次，再让它的请求送达。
  - en: Only a server that has x = 1 can win. Time out S2.
    zh: 只有持有 x = 1 的节点才能当选，请触发 S2 超时。
solution:
  - { type: timeout, server: 3 }
  - { type: timeout, server: 3 }
  - wait
  - { type: answer, option: 2 }
  - { type: timeout, server: 2 }
  - wait
explanation:
  en: A timeout raises a candidate's term, but not its `lastLogTerm` or `lastLogIndex`. S2 compares only those two, so it refuses S3 in every term. S2 has the committed entry and can win (§5.4.1).
  zh: 超时只会抬高 Candidate 的任期，不会改变 `lastLogTerm` 和 `lastLogIndex`。S2 比较的正是后两者，所以在任何任期都会拒绝 S3。S2 持有已提交的条目，可以当选（§5.4.1）。
  event: { kind: voteDenied, server: 2, data: { candidate: 3 } }
