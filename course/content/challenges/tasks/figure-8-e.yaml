version: 1
id: task-figure-8-e
title:
  en: Stop one copy short
  zh: 只差一份副本
lessons: [figure-8-e]
brief:
  en: S1 leads term 4, and a majority stores x = 2. In ending (e), x = 4 reaches S2 and S3. Find out what happens if it reaches only S2. S5 is down, and S4 and S5 are cut off.
  zh: S1 是任期 4 的 Leader，多数派保存着 x = 2。在结局 (e) 中，x = 4 复制到了 S2 和 S3。如果它只到达 S2 会怎样？S5 已宕机，S4 和 S5 都被隔离。
start:
  lesson: figure-8-e
  step: 2
  cluster:
    rules: { preVote: false, checkQuorum: false, voteStickiness: false }
    options: { electionTimeoutMs: [600000, 600001] }
allow:
  - { type: cut, a: 1, b: [2, 3] }
  - { type: propose, server: 1, command: x=4 }
  - { type: crash, server: 1 }
  - heal
  - { type: restart, server: 5 }
  - { type: timeout, server: 5 }
goal:
  - hold: { type: entry, server: 2, command: x=4 }
    ms: 100
    en: Get x = 4 to S2, and keep it from the other followers for 100 ms.
    zh: 把 x = 4 复制到 S2，并在 100 ms 内不让其他 Follower 收到。
  - en: With these copies, can x = 2 still be overwritten?
    zh: 有了这些副本，x = 2 还可能被覆盖吗？
    answer:
      - en: No, three servers store x = 2
        zh: 不可能，三个节点保存着 x = 2
        reason:
          en: x = 2 is from term 2, and a log that ends there is behind S5's, which ends in term 3.
          zh: x = 2 属于任期 2，副本再多也挡不住日志以任期 3 结尾的 S5。
      - en: No, an entry of term 4 follows it
        zh: 不可能，它后面已经有任期 4 的条目
        reason:
          en: That entry must itself be on a majority.
          zh: 那个条目自己必须先复制到多数派。
      - en: Yes, only two servers store x = 4
        zh: 可能，只有两个节点保存着 x = 4
        correct: true
  - reach: { type: all, conditions: [{ type: leader, server: 5 }, { type: entry, server: 5, index: 2, term: 3 }] }
    en: Elect S5 while it still has x = 3.
    zh: 让仍持有 x = 3 的 S5 当选。
deadEnds:
  - when:
      type: any
      conditions: [{ type: entry, server: 3, command: x=4 }, { type: entry, server: 4, command: x=4 }]
    en: Another follower has received x = 4. Undo, and keep S1 from reaching S3 and S4.
    zh: 又有一个 Follower 收到了 x = 4。请撤销，不要让 S1 联系到 S3 和 S4。
  - when: { type: entry, server: 5, index: 2, term: 2 }
    en: S1 has replaced S5's x = 3 with x = 2, so S5 is no longer a rival. Undo, and crash S1 before S5 can hear from it.
    zh: S1 已经用 x = 2 覆盖了 S5 的 x = 3，S5 不再构成威胁。请撤销，在 S5 收到 S1 的消息之前让 S1 宕机。
  - when:
      type: all
      conditions:
        - { type: not, condition: { type: leader, server: 1, term: 4 } }
        - { type: not, condition: { type: message, kind: AppendEntries, to: 2 } }
    during: [1]
    en: S1 is no longer leader and cannot send x = 4. Undo, and replicate it first.
    zh: S1 已不是 Leader，无法再发送 x = 4。请撤销，先完成复制。
hints:
  - en: Cut the link between S1 and S3 before you propose x = 4.
    zh: 先切断 S1 与 S3 之间的链路，再提议 x = 4。
  - en: Crash S1 before you heal the network. Then restart S5 and time it out twice, because term 4 is taken.
    zh: 先让 S1 宕机，再恢复网络。然后重启 S5 并触发两次超时，因为任期 4 的票已经投出去了。
solution:
  - { type: cut, a: 1, b: 3 }
  - { type: propose, server: 1, command: x=4 }
  - wait
  - { type: answer, option: 3 }
  - { type: crash, server: 1 }
  - heal
  - { type: restart, server: 5 }
  - { type: timeout, server: 5 }
  - { type: timeout, server: 5 }
  - wait
explanation:
  en: S2's log ends in term 4, so it refuses S5. But the logs of S3 and S4 end in terms below 3, and their votes are enough. S5 can now overwrite both x = 2 and x = 4. An old entry is safe only once an entry of the leader's term is on a *majority* (§5.4.2, Figure 8).
  zh: S2 的日志以任期 4 结尾，所以拒绝 S5。但 S3、S4 最后一个条目的任期都小于 3，有它们的票就够了，S5 接下来可以覆盖 x = 2 和 x = 4。只有当前任期的条目到达*多数派*，旧条目才安全（§5.4.2，图 8）。
  event: { kind: voteGranted, server: 3, data: { candidate: 5 } }
