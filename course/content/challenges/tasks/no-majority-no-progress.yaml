version: 1
id: task-no-majority-no-progress
title: { en: Resume with the other majority, zh: 用另一个多数派恢复服务 }
lessons: [no-majority-no-progress]
brief:
  en: x = before is committed. x = during is only on S1 and S2, and its client has timed out. Bring the cluster back without these two, and see what becomes of each write.
  zh: x = before 已经提交。x = during 只在 S1 和 S2 上，写它的客户端已经超时。不靠这两个节点恢复集群，看看两次写入各自的结局。
start: { lesson: no-majority-no-progress, step: 4 }
highlight: "#2-3"
allow:
  - { type: crash, server: [1, 2] }
  - restart
goal:
  - reach:
      type: all
      conditions:
        - { type: status, server: 1, status: crashed }
        - { type: status, server: 2, status: crashed }
        - type: any
          conditions:
            - { type: committed, server: 3, index: 3 }
            - { type: committed, server: 4, index: 3 }
            - { type: committed, server: 5, index: 3 }
    en: With S1 and S2 down, let a new leader commit an entry.
    zh: 在 S1 和 S2 宕机时，让新 Leader 提交一个条目。
  - reach:
      type: all
      conditions:
        - { type: status, server: 1, status: up }
        - { type: status, server: 2, status: up }
        - { type: committed, server: 1, index: 3 }
        - { type: committed, server: 2, index: 3 }
    en: Restart S1 and S2, and let them catch up.
    zh: 重启 S1 和 S2，让它们追上进度。
  - en: Which of the two writes are in the logs now?
    zh: 现在日志里还有哪次写入？
    answer:
      - en: Both
        zh: 两次都在
        reason:
          en: Look at index 3. The new leader's no-op has replaced x = during.
          zh: 看看索引 3，新 Leader 的 no-op 已经取代了 x = during。
      - { en: Only x = before, zh: 只有 x = before, correct: true }
      - en: Neither
        zh: 都不在了
        reason:
          en: x = before was committed, so every later leader has it. It is at index 2.
          zh: x = before 已经提交，之后的每一任 Leader 都有它，就在索引 2。
deadEnds:
  - when:
      type: any
      conditions:
        - { type: entry, server: 3, command: x=during }
        - { type: entry, server: 4, command: x=during }
        - { type: entry, server: 5, command: x=during }
    during: [1]
    en: S1 or S2 has won, and passed x = during on. Crash both before the others come back.
    zh: S1 或 S2 当选了，并把 x = during 复制了出去。请先让它们都宕机，再重启其他节点。
hints:
  - en: Crash S1 and S2, then restart S3, S4 and S5. They time out by themselves.
    zh: 让 S1 和 S2 宕机，再重启 S3、S4、S5，它们会自行超时。
  - en: S1 and S2 may return with a higher term, and force another election. Let it play until all logs are the same.
    zh: S1 和 S2 回来时任期可能更高，会再引发一次选举。继续运行，直到所有日志一致。
solution:
  - { type: crash, server: 1 }
  - { type: crash, server: 2 }
  - { type: restart, server: 3 }
  - { type: restart, server: 4 }
  - { type: restart, server: 5 }
  - wait
  - { type: restart, server: 1 }
  - { type: restart, server: 2 }
  - wait
  - wait
  - { type: answer, option: 2 }
explanation:
  en: x = before was committed, so every majority includes a server that has it (§5.4). x = during was on only two servers. The new leader committed another entry at index 3, and S1 and S2 deleted theirs (§5.3). Its client had never been told OK.
  zh: x = before 已经提交，任何多数派里都有节点保存着它（§5.4）。x = during 只在两个节点上，新 Leader 在索引 3 提交了别的条目，S1 和 S2 只好截断自己的（§5.3）。写它的客户端从未收到成功的响应。
  event: { kind: entriesTruncated, server: 1 }
