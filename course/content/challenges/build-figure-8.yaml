version: 1
id: build-figure-8
title: { en: Build Figure 8 yourself, zh: 亲手复现 Figure 8 }
level: hard
lessons: [figure-8, figure-8-e]
without: commitCurrentTermOnly
brief:
  en: Here a leader commits any entry that a majority stores, even one of an earlier term, and it appends no no-op. Get an entry committed, and then elect a leader that lacks it. No server times out unless you tell it to.
  zh: 这里的 Leader 只要看到条目已复制到多数派就提交，哪怕它来自旧任期；当选后也不追加 no-op。请先让一个条目被提交，再选出一个没有它的 Leader。节点不会自行超时，选举由你发起。
start:
  scenario:
    version: 5
    cluster:
      servers: 5
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false, noOp: false, commitCurrentTermOnly: false }
      options: { electionTimeoutMs: [600000, 1200000], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { do: { type: timeout, server: 2 } }
      - { when: { type: leader, server: 2 }, do: { type: propose, server: 2, command: x=1 } }
      - { when: { type: committed, server: 5, index: 1 } }
      - { afterMs: 30, do: { type: timeout, server: 1 } }
      - { when: { type: leader, server: 1 } }
      - { afterMs: 90 }
allow:
  - { type: timeout, server: [1, 5] }
  - { type: isolate, server: [1, 5] }
  - heal
  - { type: clientWrite, client: a, key: x, value: "2", server: 1 }
  - { type: clientWrite, client: b, key: x, value: "3", server: 5 }
goal:
  - { reach: { type: entry, server: 1, index: 2, term: 2 }, en: S1 stores `x=2` at index 2, zh: S1 在索引 2 存入 `x=2` }
  - { reach: { type: entry, server: 5, index: 2, command: x=3 }, en: S5 stores `x=3` at the same index, zh: S5 在同一索引存入 `x=3` }
  - { reach: { type: committed, server: 1, index: 2, term: 2 }, en: S1 leads again and commits `x=2`, zh: S1 再次当选并提交 `x=2` }
  - { reach: { type: violation, invariant: I4 }, en: S5 becomes leader without that committed entry, zh: 没有这个已提交条目的 S5 当选 }
deadEnds:
  - when: { type: entry, server: 5, index: 2, term: 2 }
    en: "`x=2` has reached S5 too, so nobody is left to overwrite it. Keep S1 and S5 apart whenever S1 leads."
    zh: "`x=2` 已经复制到 S5，再没有节点能覆盖它了。S1 担任 Leader 时，别让它联系到 S5。"
  - when: { type: entry, server: 3, index: 2, command: x=3 }
    during: [1, 2, 3]
    en: "`x=3` has reached the followers. Its term is later than that of `x=2`, so they will not vote for S1 with `x=2`."
    zh: "`x=3` 已经复制给了 Follower。它的任期比 `x=2` 大，带着 `x=2` 的 S1 再也拿不到它们的票。"
  - when: { type: committed, server: 1, index: 2, term: 2 }
    during: [2]
    en: "`x=2` was committed before S5 had an entry of a later term. S5 can no longer win without it."
    zh: S5 还没有更高任期的条目，`x=2` 就提交了。没有它，S5 不可能再当选。
  - when: { type: all, conditions: [{ type: entry, server: 3, index: 3 }, { type: not, condition: { type: entry, server: 3, index: 3, term: 2 } }] }
    during: [3, 4]
    en: The followers have an entry of the new term of S1, so they will refuse S5. That is Figure 8(e), the safe ending.
    zh: Follower 已经有了 S1 新任期的条目，不会再投票给 S5。这正是 Figure 8(e)，安全的那种结局。
hints:
  - en: Isolate each of the two leaders *before* it gets its write, so that the entry stays on that server.
    zh: 两个 Leader 都要*先*隔离、再接收写入，这样条目才会只留在它自己那里。
  - en: A leader that was cut off must hear of the new term and step down before it can run again. Heal, isolate the other one, and wait until it is a follower.
    zh: 被隔离过的 Leader 要先得知新任期并退位，才能再次参选。恢复网络，隔离另一个，等它变回 Follower。
  - en: Isolate S1 and write there. Elect S5. Heal, isolate S5 and write there. Wait, and elect S1. Heal, isolate S1, wait, and elect S5.
    zh: 隔离 S1 并向它写入；选出 S5；恢复网络，隔离 S5 并向它写入；等待，再选出 S1；恢复网络，隔离 S1，等待，最后选出 S5。
solution:
  - { type: isolate, server: 1 }
  - { type: clientWrite, client: a, key: x, value: "2", server: 1 }
  - { type: timeout, server: 5 }
  - wait
  - heal
  - { type: isolate, server: 5 }
  - { type: clientWrite, client: b, key: x, value: "3", server: 5 }
  - wait
  - { type: timeout, server: 1 }
  - wait
  - heal
  - { type: isolate, server: 1 }
  - wait
  - { type: timeout, server: 5 }
  - wait
best:
  moves:
    - { type: timeout, server: 5 }
    - { type: clientWrite, client: a, key: x, value: "2", server: 1 }
    - wait
    - { type: isolate, server: 5 }
    - { type: clientWrite, client: b, key: x, value: "3", server: 5 }
    - { type: timeout, server: 1 }
    - wait
    - heal
    - { type: isolate, server: 1 }
    - wait
    - { type: timeout, server: 5 }
    - wait
  reason:
    en: Time out S5 *before* the write. The followers move to the new term first and ignore the entry, so S1 need not be isolated.
    zh: 在写入*之前*先触发 S5 超时。Follower 先进入新任期，随后忽略这个条目，因此不必隔离 S1。
explanation:
  en: A majority stored `x=2`, but voters compare last terms, and the entry of S5 had the later one. So copies alone do not make an old entry safe. A Raft leader counts copies only for entries of its own term, and those commit everything before them (§5.4.2, Figure 8).
  zh: 多数派都存有 `x=2`，但投票比较的是最后一个条目的任期，而 S5 的更大。可见旧任期的条目即使复制到多数派也不安全。Raft 的 Leader 只凭副本数提交本任期的条目，更早的条目随之间接提交（§5.4.2，Figure 8）。
  moment:
    en: S5 becomes leader, although it lacks the committed `x=2`.
    zh: S5 当选，可它没有已提交的 `x=2`。
  event: { kind: violated, data: { invariant: I4 } }
withRule:
  en: S1 does not commit an entry of an earlier term by counting its copies. The entry may still be overwritten, but it was never committed.
  zh: S1 不会仅凭副本数提交旧任期的条目。这个条目仍可能被覆盖，但它从未被提交。
  event: { kind: commitBlocked, data: { reason: { type: olderTerm } } }
