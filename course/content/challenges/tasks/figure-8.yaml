version: 1
id: task-figure-8
title:
  en: Make x = 2 safe from S5
  zh: 让 S5 再也覆盖不了 x = 2
lessons: [figure-8]
brief:
  en: "This is (c). A majority stores x = 2, but S5, which is down and cut off, could still win and overwrite it. Play ending (e): make x = 2 safe, and then give S5 its best chance."
  zh: 现在是 (c)：多数派保存着 x = 2，但已宕机且被隔离的 S5 仍可能当选并覆盖它。请走出结局 (e)：先让 x = 2 变得安全，再给 S5 最好的机会。
start: { lesson: figure-8, step: 3, cluster: { options: { electionTimeoutMs: [600000, 600001] } } }
allow:
  - { type: propose, server: 1, command: x=4 }
  - { type: crash, server: 1 }
  - heal
  - { type: restart, server: 5 }
  - { type: timeout, server: 5 }
goal:
  - reach: { type: committed, server: 1, index: 2 }
    en: Get x = 2 committed.
    zh: 让 x = 2 提交。
  - reach:
      type: all
      conditions:
        - { type: role, server: 5, role: candidate }
        - { type: entry, server: 5, index: 2, term: 3 }
        - { type: voted, server: 2 }
        - { type: voted, server: 3 }
        - type: not
          condition:
            type: any
            conditions: [{ type: message, kind: RequestVote }, { type: message, kind: RequestVoteReply }]
    en: S5, still with x = 3, asks for votes in a term in which S2 and S3 have not voted.
    zh: 让仍持有 x = 3 的 S5 请求投票，且 S2、S3 在该任期还没有投过票。
  - en: In ending (d), S2 and S3 voted for S5. Why do they refuse now?
    zh: 在结局 (d) 中，S2 和 S3 投给了 S5。这次为什么拒绝？
    answer:
      - en: They know that x = 2 is committed
        zh: 它们知道 x = 2 已经提交
        reason:
          en: A vote never looks at `commitIndex`. They would refuse even if they had not heard of the commit.
          zh: 投票从不参考 `commitIndex`。即使不知道已经提交，它们也会拒绝。
      - en: Their last entry has a later term than S5's
        zh: 它们最后一个条目的任期比 S5 的大
        correct: true
      - en: Their logs are longer than S5's
        zh: 它们的日志比 S5 的长
        reason:
          en: Length matters only when the last terms are equal. Here they differ.
          zh: 只有最后的任期相同时才比较长度，而这里任期不同。
      - en: They have already voted for S1
        zh: 它们已经投给了 S1
        reason:
          en: That was in term 4. In the new term they are free to vote.
          zh: 那是任期 4 的事，进入新任期后它们可以重新投票。
deadEnds:
  - when: { type: entry, server: 5, index: 2, term: 2 }
    en: S1 has replaced S5's x = 3 with x = 2, so S5 is no longer a rival. Undo, and crash S1 before S5 can hear from it.
    zh: S1 已经用 x = 2 覆盖了 S5 的 x = 3，S5 不再构成威胁。请撤销，在 S5 收到 S1 的消息之前让 S1 宕机。
  - when: { type: not, condition: { type: leader, server: 1, term: 4 } }
    during: [1]
    en: S1 is no longer leader, and it never committed x = 2. Undo, and let it commit an entry of term 4 first.
    zh: S1 还没提交 x = 2 就不再是 Leader 了。请撤销，先让它提交一个任期 4 的条目。
hints:
  - en: S1 counts copies only for an entry of its own term. Give it one.
    zh: S1 只对当前任期的条目按副本数提交，请给它一个这样的条目。
  - en: After the commit, crash S1, heal the network and restart S5.
    zh: 提交之后，让 S1 宕机，恢复网络，再重启 S5。
  - en: Time out S5 twice. Its first try is term 4, in which the others have already voted for S1.
    zh: 触发 S5 超时两次。它第一次尝试的是任期 4，其他节点在该任期已经投给了 S1。
solution:
  - { type: propose, server: 1, command: x=4 }
  - wait
  - { type: crash, server: 1 }
  - heal
  - { type: restart, server: 5 }
  - { type: timeout, server: 5 }
  - { type: timeout, server: 5 }
  - wait
  - { type: answer, option: 2 }
explanation:
  en: With x = 4, the logs of S1, S2 and S3 end in term 4, and S5's ends in term 3. Every majority includes one of those three, so S5 cannot win with this log in any term. That is why committing an entry of the current term makes all earlier entries safe (§5.4.2, Figure 8).
  zh: 有了 x = 4，S1、S2、S3 的日志都以任期 4 结尾，而 S5 的以任期 3 结尾。任何多数派都包含这三者之一，所以凭这份日志，S5 在哪个任期都无法当选。正因如此，提交一个当前任期的条目，之前的所有条目就都安全了（§5.4.2，图 8）。
  event: { kind: voteDenied, server: 2, data: { candidate: 5, reason: { type: logBehind } } }
