version: 1
id: task-quorum-overlap
title: { en: Take away the shared server, zh: 拿掉交集里的节点 }
lessons: [quorum-overlap]
brief:
  en: x = 1 is committed on S1, S2 and S3. S1 is down and S2 is cut off, so only S3 connects the write to S4 and S5. Crash S3 too. Servers time out only when you say so.
  zh: x = 1 已提交，保存在 S1、S2、S3 上。S1 宕机，S2 被隔离，S4 和 S5 只能通过 S3 得到这次写入。现在让 S3 也宕机。这里的节点只在你触发时才会超时。
start: { lesson: quorum-overlap, step: 4, cluster: { options: { electionTimeoutMs: [600000, 600001] } } }
highlight: "votes #2"
allow:
  - { type: crash, server: 3 }
  - { type: timeout, server: [2, 4, 5] }
  - heal
goal:
  - reach:
      type: all
      conditions:
        - { type: status, server: 3, status: crashed }
        - { type: not, condition: { type: term, server: 4, term: 2 } }
        - { type: not, condition: { type: term, server: 5, term: 2 } }
        - type: any
          conditions:
            - { type: all, conditions: [{ type: voted, server: 4, candidate: 4 }, { type: voted, server: 5, candidate: 4 }] }
            - { type: all, conditions: [{ type: voted, server: 4, candidate: 5 }, { type: voted, server: 5, candidate: 5 }] }
    en: With S3 down, let S4 or S5 vote for the other in a new term.
    zh: 在 S3 宕机时，让 S4 或 S5 在新任期投票给对方。
  - en: These two servers are no majority. What would become of x = 1 if they could elect a leader?
    zh: 这两个节点凑不成多数派。假如它们也能选出 Leader，x = 1 会怎样？
    answer:
      - en: "Nothing: a committed entry is safe under any leader"
        zh: 不受影响，已提交的条目在任何 Leader 下都安全
        reason:
          en: It is safe only because every election includes a server that has it. These two do not.
          zh: 它之所以安全，是因为每次选举都有保存着它的节点参与，而这两个节点都没有。
      - en: The new leader would fetch it later
        zh: 新 Leader 之后会把它取回来
        reason:
          en: Entries flow only from the leader to followers.
          zh: 条目只会从 Leader 流向 Follower。
      - en: The new leader would overwrite it with its own entry
        zh: 会被新 Leader 用自己的条目覆盖
        correct: true
  - reach: { type: leader }
    en: Get a leader elected while S1 and S3 are down.
    zh: 在 S1 和 S3 宕机的情况下选出 Leader。
deadEnds:
  - when: { type: leader }
    during: [1]
    en: S2 has won, and will pass x = 1 on. First let S4 and S5 try without it.
    zh: S2 已经当选，会把 x = 1 复制出去。请先让 S4 和 S5 自己试一次。
hints:
  - en: Crash S3, time out S4, and let it play.
    zh: 让 S3 宕机，触发 S4 超时，然后继续运行。
  - en: The third vote must be S2's, and S2 will not give it to a shorter log. Heal the network, and time out S2. Its term is behind, so it may need a second try.
    zh: 第三票只能来自 S2，而 S2 不会投给日志更短的节点。恢复网络，触发 S2 超时。它的任期落后，可能要试两次。
solution:
  - { type: crash, server: 3 }
  - { type: timeout, server: 4 }
  - wait
  - { type: answer, option: 3 }
  - { type: heal }
  - { type: timeout, server: 2 }
  - wait
  - { type: timeout, server: 2 }
  - wait
explanation:
  en: S4 and S5 lack x = 1, and are not a majority. A leader of theirs would put its own entry at index 2. Every third voter has x = 1 and refuses them, so the winner was S2, which has the write (§5.4.1).
  zh: S4 和 S5 都没有 x = 1，也凑不成多数派。要是它们能选出 Leader，索引 2 就会被写上别的条目。第三个投票者无论是谁，都有 x = 1，都会拒绝它们，所以当选的是持有这次写入的 S2（§5.4.1）。
  event: { kind: becomeLeader, server: 2 }
