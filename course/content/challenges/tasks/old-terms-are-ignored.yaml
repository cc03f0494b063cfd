version: 1
id: task-old-terms-are-ignored
title: { en: Write through the old leader, zh: 通过旧 Leader 写入 }
lessons: [old-terms-are-ignored]
brief:
  en: The network has just healed. S2 leads term 2, but S1 has not heard of it, and still acts as leader of term 1. Get one more write into its log before it finds out.
  zh: 网络刚刚恢复。S2 是任期 2 的 Leader，但 S1 还不知道，仍以任期 1 的 Leader 自居。趁它还没发现，再往它的日志里写一条。
start:
  lesson: old-terms-are-ignored
  step: 4
  cluster: { options: { electionTimeoutMs: [600000, 600001] }, rules: { preVote: false, checkQuorum: false, voteStickiness: false } }
allow:
  - { type: clientWrite, client: c, key: x, value: late, server: [1, 2] }
goal:
  - reach: { type: all, conditions: [{ type: leader, server: 1, term: 1 }, { type: entry, server: 1, command: x=late }] }
    en: Get S1 to append x = late in term 1.
    zh: 让 S1 在任期 1 追加 x = late。
  - reach:
      type: all
      conditions:
        - { type: role, server: 1, role: follower }
        - { type: not, condition: { type: operation, client: c, outcome: pending } }
    en: Let it play until client c has its result.
    zh: 继续运行，直到客户端 c 得到结果。
  - en: How many other servers stored S1's entry?
    zh: 有几个其他节点保存了 S1 的这个条目？
    answer:
      - { en: None, zh: 一个也没有, correct: true }
      - en: All of them, after x = new
        zh: 全都保存了，排在 x = new 之后
        reason:
          en: Only S2 can add entries in term 2, and S1 does not forward what it has appended.
          zh: 任期 2 里只有 S2 能添加条目，S1 也不会转发自己追加过的内容。
      - en: Those that heard from S1 before S2's next heartbeat
        zh: 在 S2 下一次心跳之前收到它的那些节点
        reason:
          en: They are all in term 2 already, and reject any request from term 1.
          zh: 它们早已进入任期 2，会拒绝任期 1 的任何请求。
deadEnds:
  - when: { type: not, condition: { type: leader, server: 1, term: 1 } }
    during: [1]
    en: S1 has seen term 2 and stepped down. Write to S1 before you let it play.
    zh: S1 已经看到任期 2 并退位了。请先向 S1 写入，再继续运行。
  - when: { type: entry, server: 2, command: x=late }
    during: [1, 2]
    en: That write went to S2, the current leader. Send it only to S1.
    zh: 这次写入发给了现任 Leader S2。请只发给 S1。
hints:
  - en: Time is paused. Send the write to S1 now, then let it play.
    zh: 时间是暂停的。现在就向 S1 写入，然后继续运行。
solution:
  - { type: clientWrite, client: c, key: x, value: late, server: 1 }
  - wait
  - wait
  - { type: answer, option: 1 }
explanation:
  en: S1 appended the write, but its AppendEntries carried term 1, and every other server was in term 2. They rejected it (§5.1). S1 learned of the higher term, stepped down and replaced its uncommitted entries. Client c was told that its write failed.
  zh: S1 追加了这次写入，但它的 AppendEntries 带的是任期 1，而其他节点都已在任期 2，于是全部拒绝（§5.1）。S1 得知更高的任期后退位，未提交的条目也被替换。客户端 c 得到的结果是写入失败。
  event: { kind: entriesTruncated, server: 1 }
