version: 1
id: serve-a-stale-read
title: { en: Serve a stale read, zh: 制造一次过期读 }
level: medium
lessons: [stale-read, read-index]
without: readIndex
brief:
  en: In this cluster, a leader answers reads from its own state without asking anybody. Make a client read `old` after the write of `new` has completed. No server times out unless you tell it to.
  zh: 这个集群的 Leader 不向任何节点确认，直接用本地状态响应读请求。请让客户端在 `new` 写入完成之后，仍然读到 `old`。节点不会自行超时，选举由你发起。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false, readIndex: false }
      options: { electionTimeoutMs: [600000, 1200000], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { do: { type: timeout, server: 1 } }
      - { when: { type: committed, server: 3, index: 1 }, do: { type: clientWrite, client: a, key: x, value: old } }
      - { when: { type: committed, server: 3, index: 2 } }
      - { afterMs: 30 }
highlight: state
allow:
  - timeout
  - isolate
  - heal
  - { type: clientWrite, client: a, key: x, value: new }
  - { type: clientRead, client: b, key: x }
goal:
  - { reach: { type: operations, client: a, outcome: ok, atLeast: 2 }, en: Client a gets OK for `x=new`, zh: 客户端 a 写入 `x=new` 并收到 OK }
  - reach: { type: all, conditions: [{ type: read, client: b, value: old }, { type: violation, invariant: I29 }] }
    en: After that, client b reads `old`
    zh: 此后，客户端 b 读到 `old`
deadEnds:
  - when: { type: all, conditions: [{ type: state, server: 1, key: x, value: new }, { type: state, server: 2, key: x, value: new }, { type: state, server: 3, key: x, value: new }] }
    en: Every server has applied `new`. None is left that could answer `old`.
    zh: 所有节点都已应用 `new`，没有节点还能返回 `old` 了。
hints:
  - en: Only a leader answers reads. You need one that does not know that it has been replaced.
    zh: 只有 Leader 会响应读请求。你需要一个不知道自己已被取代的 Leader。
  - en: Isolate S1 and elect S2. Write at S2, then read at S1.
    zh: 隔离 S1，让 S2 当选。向 S2 写入，再从 S1 读取。
solution:
  - { type: isolate, server: 1 }
  - { type: timeout, server: 2 }
  - wait
  - { type: clientWrite, client: a, key: x, value: new, server: 2 }
  - wait
  - { type: clientRead, client: b, key: x, server: 1 }
explanation:
  en: The old leader had not heard of the new term, and answered from a state that was out of date. With ReadIndex, a leader first exchanges heartbeats with a majority (§8). A replaced leader cannot get that confirmation, so it never answers.
  zh: 旧 Leader 不知道已有新任期，用过时的状态作了响应。使用 ReadIndex 时，Leader 要先与多数派交换一轮心跳（§8）。已被取代的 Leader 得不到确认，也就不会返回旧值。
  moment:
    en: Client b gets `old`, after the write of `new` has completed.
    zh: 写入 `new` 已经完成，客户端 b 却读到了 `old`。
  event: { kind: violated, data: { invariant: I29 } }
withRule:
  en: The old leader must confirm its leadership with a majority first. It cannot, so the read gets no answer.
  zh: 旧 Leader 必须先向多数派确认自己的身份。它得不到确认，读请求也就不会返回。
  event: { kind: called, data: { client: b } }
