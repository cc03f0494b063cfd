version: 1
id: task-network-blip
title:
  en: A stale leader that hears nothing
  zh: 收不到任何消息的旧 Leader
lessons: [network-blip]
brief:
  en: S1 is paused and cut off, and still believes that it leads term 1. S2 leads term 2. Resume S1 and write through it, but keep the partition for now. Check-quorum is on.
  zh: S1 处于暂停和隔离状态，仍以为自己是任期 1 的 Leader，而 S2 已是任期 2 的 Leader。请让 S1 恢复运行并通过它写入，但暂时不要恢复网络。CheckQuorum 已开启。
start:
  lesson: network-blip
  step: 2
  cluster: { options: { electionTimeoutMs: [1000, 3600000] }, clients: { timeoutMs: 600000 } }
allow:
  - { type: resume, server: 1 }
  - { type: clientWrite, client: b, key: x, value: old, server: 1 }
  - heal
goal:
  - reach: { type: entry, server: 1, command: x=old }
    en: S1 accepts x = old from client b.
    zh: S1 接受客户端 b 的 x = old。
  - reach: { type: all, conditions: [{ type: role, server: 1, role: follower }, { type: term, server: 1, term: 1 }] }
    en: S1 steps down without learning of term 2.
    zh: S1 在不知道任期 2 的情况下退位。
  - en: What made S1 step down?
    zh: S1 为什么退位？
    answer:
      - en: No majority answered it in time
        zh: 没有及时收到多数派的响应
        correct: true
      - en: A follower rejected x = old
        zh: 有 Follower 拒绝了 x = old
        reason:
          en: A rejection would have carried term 2, and S1 is still in term 1.
          zh: 拒绝的响应会带上任期 2，而 S1 还在任期 1。
      - en: Its term reached a time limit
        zh: 它的任期到期了
        reason:
          en: A term has no time limit. A leader that hears from a majority can lead indefinitely.
          zh: 任期没有时限。只要能联系到多数派，Leader 可以一直当下去。
  - reach: { type: not, condition: { type: entry, server: 1, command: x=old } }
    en: Get x = old out of S1's log.
    zh: 让 x = old 从 S1 的日志中消失。
deadEnds:
  - when: { type: term, server: 1, term: 2 }
    during: [1, 2]
    en: S1 has learned of term 2 from another server. Undo, and keep the partition until it steps down.
    zh: S1 从别的节点得知了任期 2。请撤销，在它退位之前保持分区。
  - when: { type: role, server: 1, role: follower }
    during: [1]
    en: S1 has stepped down and accepts no more writes. Undo, and write right after you resume it.
    zh: S1 已经退位，不再接受写入。请撤销，让它恢复运行后立即写入。
hints:
  - en: Resume S1, write, and wait. Heal the network only at the end.
    zh: 让 S1 恢复运行，写入，然后等待。最后再恢复网络。
solution:
  - { type: resume, server: 1 }
  - { type: clientWrite, client: b, key: x, value: old, server: 1 }
  - wait
  - wait
  - { type: answer, option: 1 }
  - heal
  - wait
explanation:
  en: Alone, S1 can append but never commit. Check-quorum makes it step down after an election timeout without a majority (dissertation §6.2). In the paper it would stay leader until it saw term 2. Either way, the new leader overwrites x = old, and client b never gets an OK (§5.3).
  zh: 孤立的 S1 可以追加条目，却永远无法提交。一个选举超时内联系不到多数派，CheckQuorum 就让它退位（博士论文 §6.2）；按论文的做法，它会一直当到看见任期 2 为止。无论哪种情况，x = old 都会被新 Leader 覆盖，客户端 b 不会收到成功响应（§5.3）。
  event: { kind: becomeFollower, server: 1, data: { reason: { type: noQuorum } } }
