version: 1
id: apply-twice
title: { en: Apply a command twice, zh: 让一条命令执行两次 }
level: medium
lessons: [executed-twice]
without: clientSessions
brief:
  en: This cluster has no client sessions. The client appends one `$` to `x`, and retries only if it never learns the outcome. Make it pay twice. No server times out unless you tell it to.
  zh: 这个集群没有客户端会话。客户端向 `x` 追加一个 `$`，只有在结果未知时才会重试。请让它被扣两次款。节点不会自行超时，选举由你发起。
start:
  scenario:
    version: 5
    cluster:
      servers: 3
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false, clientSessions: false }
      options: { electionTimeoutMs: [600000, 1200000], heartbeatMs: 100 }
      network: { latencyMs: [20, 20] }
    script:
      - { do: { type: timeout, server: 1 } }
      - { when: { type: committed, server: 3, index: 1 } }
      - { afterMs: 30 }
highlight: state
allow:
  - { type: clientAppend, client: a, key: x, value: $, server: auto }
  - { type: clientRetry, client: a, server: auto }
  - crash
  - restart
  - timeout
goal:
  - { reach: { type: operation, client: a, outcome: unknown }, en: The client does not learn the outcome of its append, zh: 客户端无法得知追加的结果 }
  - { reach: { type: violation, invariant: I30 }, en: "A server applies the command twice: `x` is `$$`", zh: 某个节点把命令应用了两次，`x` 变成 `$$` }
  - { limit: 1, of: [clientAppend], en: "Append only once, not counting retries", zh: 只追加一次（重试不算） }
deadEnds:
  - when: { type: all, conditions: [{ type: operation, client: a, outcome: ok }, { type: not, condition: { type: violation, invariant: I30 } }] }
    en: The command ran once and the client got OK, so it has no reason to retry.
    zh: 命令只执行了一次，客户端也收到了 OK，不会再重试。
hints:
  - en: The entry must survive, but the answer must not.
    zh: 要让条目保留下来，却让响应发不出去。
  - en: Append, and crash S1 while its AppendEntries are on their way. Elect another leader, then retry.
    zh: 追加之后，趁 AppendEntries 还在路上让 S1 宕机。选出新 Leader，再重试。
solution:
  - { type: clientAppend, client: a, key: x, value: $ }
  - { type: crash, server: 1 }
  - wait
  - { type: timeout, server: 2 }
  - wait
  - { type: clientRetry, client: a }
  - wait
explanation:
  en: The first entry survived its leader, and the retry added a second one. Raft committed both, because to the log they are two commands. With sessions, each command has a serial number, and the state machine skips one that it has already applied (§8).
  zh: 第一个条目在 Leader 宕机后保留了下来，重试又追加了第二个。对日志来说这是两条命令，Raft 把它们都提交了。有了会话，每条命令都带序列号，状态机会跳过已经应用过的命令（§8）。
  event: { kind: violated, data: { invariant: I30 } }
withRule:
  en: The state machine recognizes the serial number of the retry, and does not apply the command again.
  zh: 状态机认出了重试请求的序列号，不会再次应用这条命令。
  event: { kind: returned, data: { outcome: ok } }
