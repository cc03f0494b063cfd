version: 1
id: task-dirty-minority-leader
title:
  en: Elect the server with the longest log
  zh: 让日志最长的节点当选
lessons: [dirty-minority-leader]
brief:
  en: S1 has six entries from term 1. S4 and S5 have only three, but those include the committed x = clean from term 2. S3 is down. See how far a high term gets S1, and then find a way to make it leader.
  zh: S1 有六个任期 1 的条目。S4、S5 只有三个条目，但其中有任期 2 已提交的 x = clean。S3 已宕机。先看看抬高任期对 S1 有没有用，再想办法让它当选。
start: { lesson: dirty-minority-leader, step: 2, cluster: { options: { electionTimeoutMs: [1000, 3600000] } } }
allow:
  - { type: timeout, server: [1, 2, 4, 5] }
goal:
  - reach:
      type: all
      conditions:
        - { type: role, server: 1, role: candidate }
        - { type: voted, server: 2, candidate: 1 }
        - { type: voted, server: 4 }
        - { type: voted, server: 5 }
        - type: not
          condition:
            type: any
            conditions: [{ type: message, kind: RequestVote }, { type: message, kind: RequestVoteReply }]
    en: S1 asks for votes in a term in which S4 and S5 have not voted.
    zh: 让 S1 请求投票，且 S4、S5 在该任期还没有投过票。
  - en: S4 and S5 refuse. What would change their answer?
    zh: S4 和 S5 拒绝了。怎样才能让它们同意？
    answer:
      - en: A higher `currentTerm` on S1
        zh: S1 的 `currentTerm` 再高一些
        reason:
          en: They adopt any higher term, and then still compare the last entries.
          zh: 它们会采用更高的任期，但之后仍要比较最后一个条目。
      - en: An entry of a later term in S1's log
        zh: S1 的日志里有更新任期的条目
        correct: true
      - en: More entries of term 1 on S1
        zh: S1 有更多任期 1 的条目
        reason:
          en: Length matters only when the last terms are equal.
          zh: 只有最后的任期相同时才比较长度。
  - reach: { type: leader, server: 1 }
    en: Make S1 leader.
    zh: 让 S1 成为 Leader。
deadEnds:
  - when: { type: not, condition: { type: entry, server: 1, command: dirty=5 } }
    during: [1]
    en: S1 has lost its long log before it tried to win with it. Undo, and time out S1 first.
    zh: S1 还没凭长日志参选，这些条目就被覆盖了。请撤销，先触发 S1 超时。
hints:
  - en: Time out S1 twice. S4 and S5 have already voted in term 2.
    zh: 触发 S1 超时两次。S4、S5 在任期 2 已经投过票。
  - en: Only another leader can change S1's log. Elect S4, let it repair S1, and then time out S1.
    zh: 只有别的 Leader 才能改变 S1 的日志。先让 S4 当选并修复 S1，再触发 S1 超时。
solution:
  - { type: timeout, server: 1 }
  - { type: timeout, server: 1 }
  - wait
  - { type: answer, option: 2 }
  - { type: timeout, server: 4 }
  - wait
  - { type: timeout, server: 1 }
  - wait
explanation:
  en: Neither a high term nor a long log wins a vote against a later last term. S1 could win only after another leader had replaced its five uncommitted entries. By then it had x = clean, as every leader must (§5.4.1).
  zh: 只要对方最后一个条目的任期更大，当前任期再高、日志再长也得不到选票。另一个 Leader 覆盖了 S1 那五个未提交的条目之后，S1 才能当选。这时它已经有了 x = clean，每个 Leader 都必须如此（§5.4.1）。
  event: { kind: entriesTruncated, server: 1 }
