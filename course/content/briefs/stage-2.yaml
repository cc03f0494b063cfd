name: { en: Replication, zh: 日志复制 }
title: { en: Replicate the log, zh: 复制日志 }
summary:
  en: Copy the leader's log to the followers, commit what a majority stores, and apply the same commands in the same order everywhere.
  zh: 把 Leader 的日志复制给 Follower，提交多数派已保存的条目，让所有节点按相同顺序应用相同的命令。

brief:
  en: |
    Continue with your code from stage 1. Its tests still run.

    ### State

    The host also reads `log`, an array of `{ term, command }` that starts empty, and `commitIndex`, which starts at 0 and never decreases. **Indexes start at 1:** entry `i` is `log[i - 1]`. Index 0 means "before the first entry", and its term is 0.

    A new leader sets two numbers for each peer: `nextIndex`, the next entry to send, to its last index + 1; and `matchIndex`, the last entry known to be stored there, to 0.

    ### Voting

    `RequestVote` carries the index and term of the candidate's last entry. [Refuse the vote if your log is more up to date](rule:voteLog): your last term is higher, or the last terms are equal and your log is longer.

    ### Leader

    Other roles ignore `onPropose` and `AppendEntriesReply`. Check the role after the term, since a reply can make you step down.

    1. `onPropose(command)` [appends](rule:appendCommand) `{ term: currentTerm, command }`. Send it at once, or with the next heartbeat. A leader never changes or removes its entries.
    2. Every `AppendEntries`, heartbeats included, [carries the entries](rule:sendEntries) from that peer's `nextIndex` on. `prevLogIndex` is `nextIndex - 1`, `prevLogTerm` is the term of that entry, and `leaderCommit` is your `commitIndex`.
    3. On a successful reply of your term, [raise `matchIndex`](rule:recordMatch) to the reply's `matchIndex`, a field that your follower adds (see below), and set `nextIndex` to `matchIndex + 1`. Replies can be late or duplicated, so never lower `matchIndex`.
    4. On a refusal of your term, [lower `nextIndex`](rule:backUp) by one, but not below `matchIndex + 1`, and send again.
    5. After a successful reply, raise `commitIndex` to the highest index that [a majority stores](rule:commitMajority), yourself included, **and** whose entry [has your current term](rule:commitOwnTerm). That commits all earlier entries too. [Figure 8](lesson:figure-8) shows why the term matters.

    ### Follower

    An `AppendEntries` of your term restarts the election timer, even if you refuse it. Then:

    1. [Refuse it](rule:consistencyCheck) with `success: false` unless you have an entry at `prevLogIndex` with the term `prevLogTerm`. Index 0 always matches. Check heartbeats too.
    2. The new entries belong at `prevLogIndex + 1` and after. Skip those that you have with the same term. At the first whose term differs, [remove yours from there on](rule:truncate). [Append the rest](rule:appendNew). Remove nothing without such a conflict.
    3. [Raise `commitIndex`](rule:followCommit) to `Math.min(leaderCommit, prevLogIndex + entries.length)`, if that is higher.
    4. Reply with `success: true`. The leader cannot tell which request a reply answers, so add a field of your own:

    ```js
    { type: 'AppendEntriesReply', term, success: true,
      matchIndex: prevLogIndex + entries.length }
    ```

    ### Every server

    Whenever `commitIndex` rises, call [`ctx.apply(index, command)`](rule:apply) for each newly committed entry, once and in order.

    A new leader may append a [no-op](lesson:why-no-op), an entry with `command: null`, to commit earlier entries sooner. Apply it like any other.
  zh: |
    在第 1 阶段的代码上继续写，之前的测试仍会运行。

    ### 状态

    宿主还会读取 `log` 和 `commitIndex`。`log` 是 `{ term, command }` 的数组，初始为空；`commitIndex` 从 0 开始，只增不减。**日志索引从 1 开始**，条目 `i` 是 `log[i - 1]`。索引 0 表示第一个条目之前的位置，任期记为 0。

    新 Leader 为每个节点初始化两个值：`nextIndex` 是下一个要发送的条目，初始为自己的最后索引加一；`matchIndex` 是已确认对方保存的最后一个条目，初始为 0。

    ### 投票

    `RequestVote` 要带上 Candidate 最后一个条目的索引和任期。[自己的日志比对方新就拒绝投票](rule:voteLog)：最后条目的任期大的更新；任期相同时，日志长的更新。

    ### Leader

    其他角色忽略 `onPropose` 和 `AppendEntriesReply`。响应可能让 Leader 退位，所以要先比较任期，再检查角色。

    1. `onPropose(command)` 把 `{ term: currentTerm, command }` [追加到日志](rule:appendCommand)，可以立即发送，也可以等下一次心跳。Leader 从不修改或删除自己的条目。
    2. 每个 `AppendEntries`（包括心跳）都[带上](rule:sendEntries)从对方 `nextIndex` 开始的条目。`prevLogIndex` 是 `nextIndex - 1`，`prevLogTerm` 是该条目的任期，`leaderCommit` 是自己的 `commitIndex`。
    3. 收到当前任期的成功响应：把 [`matchIndex` 推进](rule:recordMatch)到响应里的 `matchIndex`（这个字段由 Follower 添加，见下文），`nextIndex` 设为 `matchIndex + 1`。响应可能迟到或重复，所以 `matchIndex` 不能回退。
    4. 收到当前任期的拒绝：把 [`nextIndex` 减一](rule:backUp)后重发，最低退到 `matchIndex + 1`。
    5. 每次收到成功响应后，找出[多数派（含自己）已保存](rule:commitMajority)、**并且**[属于当前任期](rule:commitOwnTerm)的最大索引，把 `commitIndex` 推进到那里，之前的条目随之提交。为什么要看任期，见 [Figure 8](lesson:figure-8)。

    ### Follower

    收到当前任期的 `AppendEntries`，无论是否接受，都先重置选举定时器。然后：

    1. 如果 `prevLogIndex` 处没有条目，或者任期不是 `prevLogTerm`，就以 `success: false` [拒绝](rule:consistencyCheck)。索引 0 总是匹配。心跳也要做这项检查。
    2. 新条目从 `prevLogIndex + 1` 开始逐个比对：已有且任期相同的跳过；遇到任期不同的，[从这里截断](rule:truncate)自己的日志；再[追加剩下的条目](rule:appendNew)。没有冲突就不能截断。
    3. 如果 `Math.min(leaderCommit, prevLogIndex + entries.length)` 比 `commitIndex` 大，就[推进到这个值](rule:followCommit)。
    4. 响应 `success: true`。Leader 无法知道响应对应哪个请求，所以要自己加一个字段：

    ```js
    { type: 'AppendEntriesReply', term, success: true,
      matchIndex: prevLogIndex + entries.length }
    ```

    ### 所有节点

    `commitIndex` 推进后，对每个新提交的条目按顺序调用一次 [`ctx.apply(index, command)`](rule:apply)。

    新 Leader 可以追加一条 [no-op](lesson:why-no-op)（`command: null` 的条目），让旧任期的条目尽早提交。no-op 同样要应用。

lessons: [normal-operation, consistency-check, next-and-match, only-truncate-on-conflict, election-restriction, figure-8, fast-backup]
rules:
  - voteLog
  - appendCommand
  - sendEntries
  - consistencyCheck
  - truncate
  - appendNew
  - followCommit
  - recordMatch
  - backUp
  - commitMajority
  - commitOwnTerm
  - advanceCommit
  - apply

hints:
  - en: Write `lastIndex()`, `termAt(index)` and `entriesFrom(index)`, and do all index arithmetic there. Let `termAt(0)` return 0. In stage 4 the log gets an offset, and few other places will have to change.
    zh: 先写好 `lastIndex()`、`termAt(index)` 和 `entriesFrom(index)`，把下标换算都放在里面，并让 `termAt(0)` 返回 0。第 4 阶段日志会有偏移，到时其他地方几乎不用改。
  - en: Use one function, `sendAppend(peer)`, for heartbeats, new commands and retries. The next heartbeat then repairs any lost message. Do not send after every successful reply, or the two servers never stop.
    zh: 心跳、新命令和重试都用同一个函数 `sendAppend(peer)`，丢失的消息就会由下一次心跳补上。不要每收到成功响应就再发一次，否则两个节点会不停地互发消息。
  - en: Take `matchIndex` from the reply, never from your own log or `nextIndex`, which may have changed since you sent the request. The follower must not report its log's length either, since its last entries may be from another leader.
    zh: "`matchIndex` 要取自响应，不要用自己的日志长度或 `nextIndex` 推算，它们在请求发出后可能已经变了。Follower 也不能直接报告日志长度，因为末尾的条目可能来自别的 Leader。"
  - en: A delayed `AppendEntries` can arrive after a newer one. If you always cut the log at `prevLogIndex`, it removes entries that you have already acknowledged.
    zh: 过期的 `AppendEntries` 可能比新的晚到。如果总是在 `prevLogIndex` 处截断，就会删掉已经确认过的条目。
  - en: "To commit, try each index from the last down to `commitIndex + 1`. Take the first whose term is `currentTerm` and for which 1 + the number of peers with `matchIndex >= index` is more than half of the cluster."
    zh: "提交时从最后一个索引往前试到 `commitIndex + 1`，取第一个满足条件的：任期等于 `currentTerm`，且 `matchIndex >= index` 的节点数加上自己超过集群的一半。"
