name: { en: Snapshots, zh: 快照 }
title: { en: Compact the log, zh: 压缩日志 }
summary:
  en: Replace applied entries with a snapshot, and send it to a follower that needs entries you have discarded.
  zh: 用快照取代已应用的条目；Follower 需要的条目已被丢弃时，改发快照。

brief:
  en: |
    ### State

    The host also reads `snapshot`, which is `{ index, term, data }`: the last entry that it covers, and the state machine at that entry. Start with `{ index: 0, term: 0, data: null }`. Pass `data` on unchanged.

    `log` holds only the entries after the snapshot. **Entry `i` is `log[i - snapshot.index - 1]`**, and the last index is `snapshot.index + log.length`. The term at `snapshot.index` is `snapshot.term`: votes and `prevLogTerm` need it when `log` is empty.

    Persist `snapshot` in the same call as the other fields. After a restart, take it from `saved` too. If its index is above 0, call [`ctx.restore(index, data)`](rule:restore), and start `commitIndex` and your last applied index at `snapshot.index`.

    ### Compaction

    The host calls `onCompact(index, data)` on any server, with an index that it has applied. Ignore the call if `index <= snapshot.index`. Otherwise [make that the snapshot](rule:compact), with the term of entry `index`. Discard the entries up to `index`, keep the rest, and persist.

    ### Leader

    If a peer's `nextIndex` is at or below `snapshot.index`, [send the snapshot](rule:sendSnapshot), whole, in place of `AppendEntries`. The reply has no `success`: in your term, always handle it like a successful `AppendEntriesReply`. As there, `matchIndex` is a field of your own.

    ```js
    { type: 'InstallSnapshot', term, lastIncludedIndex, lastIncludedTerm, data }
    { type: 'InstallSnapshotReply', term, matchIndex: lastIncludedIndex }
    ```

    ### Follower

    1. If the term of an `InstallSnapshot` is stale, [reply with your term](rule:snapshotTerm) and `matchIndex: 0`, and stop. Otherwise it comes from the leader: become a follower and restart the election timer.
    2. If `lastIncludedIndex <= commitIndex`, you have [nothing to install](rule:snapshotIsNew). Reply with `matchIndex: lastIncludedIndex`, and stop. The state machine must never move back.
    3. If you have an entry at `lastIncludedIndex` with the term `lastIncludedTerm`, [keep the entries after it](rule:installSnapshot). Otherwise discard the whole log.
    4. Set `snapshot` and persist. Call `ctx.restore(lastIncludedIndex, data)`, and set `commitIndex` and your last applied index to `lastIncludedIndex`. Then reply.

    An `AppendEntries` can start inside your snapshot, with `prevLogIndex < snapshot.index`. Those entries are committed, so they match the leader's. Let the consistency check pass, skip the entries up to `snapshot.index`, and handle the rest as before.
  zh: |
    ### 状态

    宿主还会读取 `snapshot`，即 `{ index, term, data }`：快照覆盖的最后一个条目的索引和任期，以及状态机在那一刻的内容。初始值是 `{ index: 0, term: 0, data: null }`。`data` 原样传递即可。

    `log` 只保存快照之后的条目。**条目 `i` 是 `log[i - snapshot.index - 1]`**，最后索引是 `snapshot.index + log.length`。`snapshot.index` 处的任期是 `snapshot.term`，`log` 为空时，投票和 `prevLogTerm` 都要用到它。

    `snapshot` 要和其他字段在同一次调用中持久化。重启时同样从 `saved` 恢复它；如果它的索引大于 0，就调用 [`ctx.restore(index, data)`](rule:restore)，`commitIndex` 和已应用的索引都从 `snapshot.index` 开始。

    ### 日志压缩

    宿主会在任意节点上调用 `onCompact(index, data)`，`index` 是该节点已应用的索引。如果 `index <= snapshot.index`，直接忽略。否则用它[生成快照](rule:compact)，任期取条目 `index` 的任期；丢弃 `index` 及之前的条目，保留其余部分，然后持久化。

    ### Leader

    某个节点的 `nextIndex` 小于或等于 `snapshot.index` 时，不发 `AppendEntries`，改为[发送完整的快照](rule:sendSnapshot)。它的响应没有 `success` 字段：只要属于当前任期，一律按成功的 `AppendEntriesReply` 处理。其中的 `matchIndex` 同样是你自己加的字段。

    ```js
    { type: 'InstallSnapshot', term, lastIncludedIndex, lastIncludedTerm, data }
    { type: 'InstallSnapshotReply', term, matchIndex: lastIncludedIndex }
    ```

    ### Follower

    1. 如果 `InstallSnapshot` 的任期已过期，只[响应自己的任期](rule:snapshotTerm)和 `matchIndex: 0`。否则它来自 Leader：转为 Follower，重置选举定时器。
    2. 如果 `lastIncludedIndex <= commitIndex`，[无需安装](rule:snapshotIsNew)，响应 `matchIndex: lastIncludedIndex` 后直接返回。状态机绝不能回退。
    3. 如果 `lastIncludedIndex` 处有条目，且任期是 `lastIncludedTerm`，就[保留它之后的条目](rule:installSnapshot)；否则丢弃整个日志。
    4. 更新 `snapshot` 并持久化。调用 `ctx.restore(lastIncludedIndex, data)`，把 `commitIndex` 和已应用的索引设为 `lastIncludedIndex`，最后响应。

    `AppendEntries` 的起点可能落在快照内部，即 `prevLogIndex < snapshot.index`。快照里的条目都已提交，必然与 Leader 一致，所以一致性检查直接通过：跳过 `snapshot.index` 及之前的条目，其余照常处理。

lessons: [compaction, install-snapshot, stale-snapshot]
rules: [compact, sendSnapshot, snapshotTerm, snapshotIsNew, installSnapshot, restore]

hints:
  - en: Add the offset first, and check that stage 3 still passes. Look at every `log.length`, `log[…]` and `log.slice` in your code.
    zh: 先只加上偏移，确认第 3 阶段仍能通过。代码里每一处 `log.length`、`log[…]` 和 `log.slice` 都要检查。
  - en: The order matters in `onCompact` and when you install a snapshot. Read the term and cut the log with the old `snapshot.index`, and only then assign the new snapshot.
    zh: 在 `onCompact` 和安装快照时要注意顺序：先按旧的 `snapshot.index` 取任期、裁剪日志，再给 `snapshot` 赋新值。
  - en: Choose between `InstallSnapshot` and `AppendEntries` inside the function that sends to a peer. The next heartbeat then repeats a lost snapshot.
    zh: 在向节点发送消息的那个函数里决定发 `InstallSnapshot` 还是 `AppendEntries`，丢失的快照就会随下一次心跳重发。
  - en: The leader may compact again while a snapshot is in flight. Take `matchIndex` from the reply, not from your current `snapshot.index`.
    zh: 快照还在传输时，Leader 可能又做了一次压缩。`matchIndex` 要取自响应，不能用自己当前的 `snapshot.index`。
