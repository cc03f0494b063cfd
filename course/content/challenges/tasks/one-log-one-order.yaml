version: 1
id: task-one-log-one-order
title: { en: "Miss two writes, then catch up", zh: 错过两次写入，再追上来 }
lessons: [one-log-one-order]
brief:
  en: All five servers have x = e. Make S5 miss two writes to x, in the order that you choose. Then bring it back, and see which value it ends with.
  zh: 五个节点上都是 x = e。让 S5 错过对 x 的两次写入，先后顺序由你决定。然后重启它，看它最终得到哪个值。
start:
  lesson: one-log-one-order
  step: 3
  cluster: { options: { electionTimeoutMs: [600000, 600001] }, rules: { preVote: false, checkQuorum: false, voteStickiness: false } }
highlight: state
allow:
  - { type: crash, server: 5 }
  - { type: restart, server: 5 }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - { type: clientWrite, client: b, key: x, value: "2", server: 1 }
goal:
  - reach:
      type: all
      conditions:
        - { type: status, server: 5, status: crashed }
        - { type: entry, server: 1, command: x=1 }
        - { type: entry, server: 1, command: x=2 }
        - { type: operation, client: a, outcome: ok }
        - { type: operation, client: b, outcome: ok }
    en: While S5 is down, commit both x = 1 and x = 2.
    zh: 在 S5 宕机期间，提交 x = 1 和 x = 2。
  - reach: { type: all, conditions: [{ type: status, server: 5, status: up }, { type: converged }, { type: agree }] }
    en: Restart S5, and let it catch up.
    zh: 重启 S5，让它追上进度。
  - en: What decided the order in which S5 applied the two writes?
    zh: S5 应用这两次写入的顺序由什么决定？
    answer:
      - en: The time at which each reached S5
        zh: 它们到达 S5 的时间
        reason:
          en: The network may reorder messages, so arrival times would give servers different states.
          zh: 网络可能打乱消息顺序，按到达时间应用会让各节点的状态不一致。
      - en: "Nothing: it copied the leader's value of x"
        zh: 没有顺序，它直接复制了 Leader 的 x
        reason:
          en: S1 sent log entries, not values. Both writes are in S5's log.
          zh: S1 发送的是日志条目而不是值，两次写入都在 S5 的日志里。
      - { en: The indexes that S1 gave them in its log, zh: S1 在日志里给它们分配的索引, correct: true }
deadEnds:
  - when: { type: durable, server: 5, index: 7 }
    during: [1]
    en: S5 has received one of the writes. Crash it before you write, and keep it down until both are committed.
    zh: S5 已经收到了其中一次写入。请先让它宕机再写，并且等两次写入都提交后再重启。
hints:
  - en: Crash S5 first. The other four are still a majority.
    zh: 先让 S5 宕机，剩下四个节点仍是多数派。
  - en: Send both writes and let it play. Then restart S5, and let it play again.
    zh: 发出两次写入并继续运行，然后重启 S5，再继续运行。
solution:
  - { type: crash, server: 5 }
  - { type: clientWrite, client: b, key: x, value: "2", server: 1 }
  - { type: clientWrite, client: a, key: x, value: "1", server: 1 }
  - wait
  - { type: restart, server: 5 }
  - wait
  - wait
  - { type: answer, option: 3 }
explanation:
  en: S1 fixed the order when it appended the writes. S5 received the same entries at the same indexes, and applied them in index order. So it ends with the later write, like the others, however late it comes back (§5.3).
  zh: S1 追加这两次写入时，顺序就已经确定。S5 在相同的索引上收到相同的条目，再按索引依次应用。所以无论多晚回来，它都和其他节点一样，以后一次写入为准（§5.3）。
  event: { kind: commitAdvanced, server: 5, data: { to: 8 } }
