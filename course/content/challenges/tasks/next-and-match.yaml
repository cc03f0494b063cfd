version: 1
id: task-next-and-match
title:
  en: Make nextIndex wrong
  zh: 让 nextIndex 猜错
lessons: [next-and-match]
brief:
  en: S2 has sent entries 5 and 6, and has already moved `nextIndex` to 7 for both followers. Make sure that neither gets them, and see which number S2 trusts.
  zh: S2 刚发出条目 5 和 6，并且已经把两个 Follower 的 `nextIndex` 推进到 7。请让它们都收不到这两个条目，看看 S2 相信哪个数字。
start: { lesson: next-and-match, step: 4, cluster: { options: { electionTimeoutMs: [600000, 600001] } } }
highlight: progress
allow:
  - { type: crash, server: [1, 3] }
  - { type: restart, server: [1, 3] }
goal:
  - hold:
      type: not
      condition:
        type: any
        conditions:
          - { type: entry, server: 1, index: 5 }
          - { type: entry, server: 3, index: 5 }
          - { type: committed, server: 2, index: 5 }
    ms: 1000
    en: Keep entries 5 and 6 from both followers for one second.
    zh: 让两个 Follower 在 1 秒内都收不到条目 5 和 6。
  - en: S2 has sent both entries to both followers. Why are they not committed?
    zh: S2 已经把两个条目发给了两个 Follower，为什么还不提交？
    answer:
      - en: "`matchIndex` is still 4 for both"
        zh: 两者的 `matchIndex` 都还是 4
        correct: true
      - en: "`nextIndex` has not passed 7"
        zh: "`nextIndex` 还没有超过 7"
        reason:
          en: "`nextIndex` decides what to send. It plays no part in committing."
          zh: "`nextIndex` 只决定发送什么，与提交无关。"
      - en: The entries are from an earlier term
        zh: 它们是旧任期的条目
        reason:
          en: S2 created them in its current term, 2.
          zh: 它们是 S2 在当前任期 2 创建的。
  - reach: { type: committed, server: 2, index: 6 }
    en: Get entry 6 committed.
    zh: 让条目 6 提交。
deadEnds:
  - when: { type: any, conditions: [{ type: entry, server: 1, index: 5 }, { type: entry, server: 3, index: 5 }] }
    during: [1]
    en: A follower has received entry 5. Undo, and stop both followers before the messages arrive.
    zh: 有 Follower 收到了条目 5。请撤销，在消息到达之前让两个 Follower 都宕机。
hints:
  - en: Crash S1 and S3 before you wait.
    zh: 先让 S1 和 S3 宕机，再等待。
  - en: Restart one follower, and watch S2's `nextIndex` for it go back.
    zh: 重启一个 Follower，观察 S2 如何回退它的 `nextIndex`。
solution:
  - { type: crash, server: 1 }
  - { type: crash, server: 3 }
  - wait
  - { type: answer, option: 1 }
  - { type: restart, server: 1 }
  - wait
explanation:
  en: "`nextIndex` = 7 was a guess, and it was wrong. The restarted follower rejected the next AppendEntries, so S2 went back to 5 and sent the entries again. Only the acknowledgment raised `matchIndex`, and only `matchIndex` counts towards a commit (Figure 2)."
  zh: "`nextIndex` = 7 只是猜测，而且猜错了。重启后的 Follower 拒绝了下一条 AppendEntries，S2 于是退回 5 重新发送。收到确认后 `matchIndex` 才会增加，而提交只看 `matchIndex`（图 2）。"
  event: { kind: nextIndexMovedBack, server: 2, data: { nextIndex: 5 } }
