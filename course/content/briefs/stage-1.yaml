name: { en: Election, zh: 选举 }
title: { en: Elect a leader, zh: 选出 Leader }
summary:
  en: Elect at most one leader per term, keep it in place with heartbeats, and replace it when it fails.
  zh: 每个任期最多选出一个 Leader，靠心跳维持它的地位，它失联后能重新选举。

brief:
  en: |
    Your class is one server, and a cluster runs 3 to 5 instances of it. The host calls one handler at a time, and you act through `ctx`. Messages can be lost, delayed, reordered and duplicated.

    ### State

    The host reads three fields after every call: `role` (`'follower'`, `'candidate'` or `'leader'`), `currentTerm` and `votedFor`. A server starts as a follower in term 0, with `votedFor = null` and its election timer running. Add any other fields you need.

    ### Timers

    `ctx.setTimer(name, ms)` calls `onTimer(name)` once. Setting a timer again replaces it.

    - `'election'` always runs on a follower or candidate. [Draw a new timeout](rule:randomTimeout) of 150 to 300 ms with `ctx.random()` each time you set it.
    - Restart it only when you start an election, **grant** a vote, or get an `AppendEntries` of your term.
    - `'heartbeat'` runs on a leader. Set it to 50 ms when you win, and again each time it fires.
    - A timer keeps running when your role changes. Check `role` in `onTimer`, or call `ctx.clearTimer(name)`.

    ### Every message

    1. If its `term` is higher than yours, [adopt that term](rule:higherTerm), set `votedFor` to `null` and become a follower. If you were the leader, start the election timer. Then handle the message in your new role. This includes replies.
    2. If its `term` is lower, [refuse a request](rule:voteTerm) with a reply that carries your term and `voteGranted: false` or `success: false`, and [ignore a reply](rule:staleTerm).

    ### Election

    1. When the election timer fires on a follower or candidate, [start an election](rule:startElection): become a candidate, increment `currentTerm`, vote for yourself (`ctx.id`), restart the timer, and send `RequestVote` to each of `ctx.peers`.
    2. Answer every `RequestVote`. [Grant the vote](rule:voteOnce) if `votedFor` is `null` or is already that candidate, and record it in `votedFor`.
    3. A candidate [counts the votes](rule:countVote) granted in its current term, each server once. With [more than half of the cluster](rule:winElection), itself included, it becomes leader.
    4. A leader [sends a heartbeat](rule:heartbeat), an empty `AppendEntries`, to every peer: at once, and then every 50 ms. It starts no election.
    5. An `AppendEntries` of your term comes from the leader. [Become a follower](rule:yieldToLeader), restart the election timer and reply with `success: true`. Keep `votedFor`.

    ### Messages

    There is no log yet, so its fields are 0. Send with `ctx.send(to, message)`, and reply to the `from` of `onMessage(from, message)`. `term` is always the sender's `currentTerm`.

    ```js
    { type: 'RequestVote', term, lastLogIndex: 0, lastLogTerm: 0 }
    { type: 'RequestVoteReply', term, voteGranted }
    { type: 'AppendEntries', term, prevLogIndex: 0, prevLogTerm: 0,
      entries: [], leaderCommit: 0 }
    { type: 'AppendEntriesReply', term, success }
    ```

    In this stage and the next, a crash only pauses a server: it keeps its memory. To see an election first, open [the lesson](lesson:first-election).
  zh: |
    你写的类就是一个节点，集群由它的 3 到 5 个实例组成。宿主每次只调用一个处理函数，节点的所有操作都通过 `ctx` 完成。消息可能丢失、延迟、乱序或重复。

    ### 状态

    每次调用结束后，宿主会读取三个字段：`role`（`'follower'`、`'candidate'` 或 `'leader'`）、`currentTerm` 和 `votedFor`。节点启动时是任期 0 的 Follower，`votedFor = null`，选举定时器已经在计时。其他字段可以随意添加。

    ### 定时器

    `ctx.setTimer(name, ms)` 到期后调用一次 `onTimer(name)`。重复设置同名定时器会覆盖前一个。

    - Follower 和 Candidate 的 `'election'` 定时器必须一直在计时。每次设置时都用 `ctx.random()` 在 150 到 300 ms 之间[重新取值](rule:randomTimeout)。
    - 只在三种情况下重置它：发起选举、**投出**选票、收到当前任期的 `AppendEntries`。
    - `'heartbeat'` 定时器只用于 Leader：当选时设为 50 ms，每次触发后再重新设置。
    - 角色变化不会取消定时器。要么在 `onTimer` 里检查 `role`，要么调用 `ctx.clearTimer(name)`。

    ### 收到任何消息时

    1. 消息的 `term` 比自己的大：[更新任期](rule:higherTerm)，把 `votedFor` 置为 `null`，转为 Follower；原来是 Leader 的，还要启动选举定时器。然后以新的角色继续处理这条消息。响应也不例外。
    2. 消息的 `term` 比自己的小：是请求就[拒绝](rule:voteTerm)，响应里带上自己的任期，以及 `voteGranted: false` 或 `success: false`；是响应就[忽略](rule:staleTerm)。

    ### 选举

    1. Follower 或 Candidate 选举超时后[发起选举](rule:startElection)：转为 Candidate，`currentTerm` 加一，投票给自己（`ctx.id`），重置定时器，向 `ctx.peers` 中的每个节点发送 `RequestVote`。
    2. 每个 `RequestVote` 都要响应。如果 `votedFor` 是 `null`，或者正是这个 Candidate，就[投票给它](rule:voteOnce)，并记入 `votedFor`。
    3. Candidate 只[统计](rule:countVote)当前任期的赞成票，同一节点只算一票。算上自己，票数[超过集群的一半](rule:winElection)就成为 Leader。
    4. Leader 当选后立即向所有节点[发送心跳](rule:heartbeat)，即不带条目的 `AppendEntries`，之后每 50 ms 一次。Leader 不发起选举。
    5. 任期与自己相同的 `AppendEntries` 一定来自 Leader：[转为 Follower](rule:yieldToLeader)，重置选举定时器，响应 `success: true`。`votedFor` 保持不变。

    ### 消息

    这一阶段还没有日志，相关字段都填 0。用 `ctx.send(to, message)` 发送消息，响应发给 `onMessage(from, message)` 的 `from`。`term` 总是发送方的 `currentTerm`。

    ```js
    { type: 'RequestVote', term, lastLogIndex: 0, lastLogTerm: 0 }
    { type: 'RequestVoteReply', term, voteGranted }
    { type: 'AppendEntries', term, prevLogIndex: 0, prevLogTerm: 0,
      entries: [], leaderCommit: 0 }
    { type: 'AppendEntriesReply', term, success }
    ```

    在前两个阶段，宕机只是暂停节点，内存不会丢失。想先看一遍选举过程，可以打开[这节课](lesson:first-election)。

lessons: [first-election, split-vote, redraw-every-time, higher-term-wins, old-terms-are-ignored]
rules:
  - electionTimeout
  - randomTimeout
  - startElection
  - voteTerm
  - voteOnce
  - grantVote
  - countVote
  - winElection
  - heartbeat
  - appendTerm
  - followLeader
  - yieldToLeader
  - higherTerm
  - staleTerm

hints:
  - en: Compare terms once, at the top of `onMessage`, before you look at the type. After that, the message's term is either yours or stale.
    zh: 在 `onMessage` 开头统一比较任期，再按类型分发。这样后面只剩两种情况：任期相同，或者消息已过期。
  - en: "Keep the votes in a `Set` of server ids, and start a new one for each election. A counter would count a duplicated reply twice. The cluster has `ctx.peers.length + 1` servers, and 2 of 4 is no majority."
    zh: "用 `Set` 记录投了赞成票的节点，每次选举都新建一个。用计数器的话，重复的响应会被算两次。集群共有 `ctx.peers.length + 1` 个节点，4 个节点中的 2 个不算多数派。"
  - en: A vote can arrive after you have won or lost. Count it only if you are still a candidate and its term is yours.
    zh: 选票可能在选举结束后才到。只有自己仍是 Candidate、任期也相同时才计票。
  - en: Clear `votedFor` only when the term increases. A candidate that follows the leader of its own term has already voted in that term.
    zh: 只有任期变大时才清空 `votedFor`。Candidate 在同一任期内转为 Follower 时，这个任期的票已经投过了。
  - en: Timers outlive roles. Clear `'election'` when you become leader. When a leader steps down, clear `'heartbeat'` and set `'election'`. A follower or candidate that only sees a higher term leaves its timer running.
    zh: 角色变了，定时器不会自动取消。成为 Leader 时清除 `'election'`；Leader 退位时清除 `'heartbeat'` 并启动 `'election'`。Follower 或 Candidate 仅仅看到更大的任期时，不要重置定时器。
