version: 1
id: task-not-the-leader
title:
  en: Write to a follower
  zh: 向 Follower 写入
lessons: [not-the-leader]
brief:
  en: S1 is the leader. Client b sends its write only to the server that you choose, and follows no hint by itself. See what a follower does with it.
  zh: S1 是 Leader。客户端 b 只会把写入发给你选定的节点，不会自己按提示改找别的节点。看看 Follower 会怎样处理。
start:
  lesson: not-the-leader
  step: 3
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
    clients: { retries: 0 }
allow:
  - { type: clientWrite, client: b, key: y, value: "1", server: [1, 2, 3] }
goal:
  - reach: { type: operation, client: b, outcome: fail }
    en: Send y = 1 to a follower, and wait for the answer.
    zh: 把 y = 1 发给一个 Follower，并等待响应。
  - en: Can client b be sure that this request will never take effect?
    zh: 客户端 b 能确定这个请求永远不会生效吗？
    answer:
      - en: No, the follower forwards it to S1
        zh: 不能，Follower 会把它转发给 S1
        reason:
          en: Some systems forward requests. Here, as in the paper, the follower refuses.
          zh: 有些系统会转发请求，但这里与论文一样，Follower 直接拒绝。
      - en: Yes, it was never appended to a log
        zh: 能，它从未写入任何日志
        correct: true
      - en: No, that follower may be elected later
        zh: 不能，这个 Follower 以后可能当选
        reason:
          en: The follower has kept nothing of the request.
          zh: Follower 没有保留这个请求的任何内容。
  - reach: { type: operation, client: b, outcome: ok }
    en: Get client b an OK.
    zh: 让客户端 b 写入成功。
hints:
  - en: "Write at S2 or S3 first. Afterwards, do what the hint in the refusal says: go to the leader."
    zh: 先向 S2 或 S3 写入，之后按拒绝响应中的提示去找 Leader。
solution:
  - { type: clientWrite, client: b, key: y, value: "1", server: 2 }
  - wait
  - { type: answer, option: 2 }
  - { type: clientWrite, client: b, key: y, value: "1", server: 1 }
  - wait
explanation:
  en: Only the leader appends client commands. A follower refuses without changing its log, and names the leader that it knows. Unlike a timeout, this refusal is a definite failure, so the client can safely send the write elsewhere (§8).
  zh: 只有 Leader 会追加客户端的命令。Follower 直接拒绝，不改动日志，并告知它所知道的 Leader。与超时不同，这种拒绝是确定的失败，客户端可以放心地改发给别的节点（§8）。
  event: { kind: returned, data: { client: b, outcome: fail } }
