name: { en: Persistence, zh: 持久化 }
title: { en: Survive a crash, zh: 宕机后恢复 }
summary:
  en: A crash erases a server's memory. Persist the term, the vote and the log before you send anything that depends on them.
  zh: 宕机会清空内存。任期、投票和日志必须先持久化，再发送依赖它们的消息。

brief:
  en: |
    From this stage on, a crash destroys your object, its timers and its state machine. A restart calls `new Raft(ctx, saved)`, where `saved` is the last value given to `ctx.persist`, or `null`.

    ### Persist

    ```js
    const { currentTerm, votedFor, log } = this;
    this.ctx.persist({ currentTerm, votedFor, log });
    ```

    Each call copies the whole state and replaces the previous one. Call it after you change:

    - [`currentTerm`](rule:persistTerm): when you start an election or see a higher term;
    - [`votedFor`](rule:persistVote): when you vote, for yourself too;
    - [`log`](rule:persistLog): when you append or truncate, as leader or follower.

    ### Persist first

    Calls to `ctx` take effect in order, and **a crash can fall between any two**, even within one handler. A message that was sent before the crash still arrives. So persist before you:

    - send any message in a new term, even a refusal. Otherwise you could [return to an earlier term](lesson:forget-the-term);
    - send a `RequestVote` or grant a vote. Otherwise you could [vote twice in a term](lesson:forget-the-vote);
    - reply with `success: true`. Otherwise the leader [counts an entry that you can lose](lesson:ack-before-fsync);
    - count your own log toward a majority, as leader.

    The simple rule is: change, persist, then send or apply.

    ### Restart

    1. Take `currentTerm`, `votedFor` and `log` from `saved`, if there is one.
    2. Start as a follower, with the election timer running.
    3. Start `commitIndex` and your last applied index at 0. The state machine is empty, so [apply the log again](lesson:replay-after-crash) from entry 1, as you learn what is committed.
  zh: |
    从这一阶段起，宕机会销毁节点对象、定时器和状态机。重启时宿主调用 `new Raft(ctx, saved)`，`saved` 是最后一次传给 `ctx.persist` 的值，从未保存过则为 `null`。

    ### 持久化

    ```js
    const { currentTerm, votedFor, log } = this;
    this.ctx.persist({ currentTerm, votedFor, log });
    ```

    每次调用都会复制完整的状态，并覆盖上一次的内容。下列字段变化后都要调用：

    - [`currentTerm`](rule:persistTerm)：发起选举，或看到更大的任期时；
    - [`votedFor`](rule:persistVote)：投票时，包括投给自己；
    - [`log`](rule:persistLog)：追加或截断时，Leader 和 Follower 都一样。

    ### 先持久化，再发送

    对 `ctx` 的调用按顺序生效，**宕机可能发生在任意两次调用之间**，即使它们在同一个处理函数里。宕机前发出的消息仍会送达。所以下列操作之前必须先持久化：

    - 在新任期发送任何消息（包括拒绝），否则重启后可能[退回旧任期](lesson:forget-the-term)；
    - 发送 `RequestVote` 或投出选票，否则可能[在同一任期投两次票](lesson:forget-the-vote)；
    - 响应 `success: true`，否则 Leader 会[把可能丢失的条目计入多数派](lesson:ack-before-fsync)；
    - Leader 把自己的日志计入多数派。

    最简单的做法是固定顺序：修改状态，持久化，再发送或应用。

    ### 重启

    1. 如果有 `saved`，从中恢复 `currentTerm`、`votedFor` 和 `log`。
    2. 以 Follower 身份启动，并启动选举定时器。
    3. `commitIndex` 和已应用的索引都从 0 开始。状态机是空的，得知哪些条目已提交后，要从条目 1 起[重新应用](lesson:replay-after-crash)。

lessons: [forget-the-vote, forget-the-term, ack-before-fsync, persist-when-talking, replay-after-crash]
rules: [persistTerm, persistVote, persistLog, apply]

hints:
  - en: Write one `save()` method that persists all three fields. Then find every assignment to `currentTerm` or `votedFor` and every change to `log`, and call it before the next `ctx.send`.
    zh: 写一个 `save()` 方法，一次保存三个字段。然后找出所有修改 `currentTerm`、`votedFor` 和 `log` 的地方，在下一次 `ctx.send` 之前调用它。
  - en: A vote does not always come with a new term. If you persist only when the term changes, you lose a vote that you grant later in that term.
    zh: 投票不一定伴随任期变化。如果只在任期变化时持久化，同一任期内稍后投出的票就会丢失。
  - en: A log can change and keep its length, when one conflicting entry replaces another. Do not compare lengths to decide whether to persist.
    zh: 冲突的条目被替换后，日志内容变了，长度却可能不变。不要靠比较长度来决定是否持久化。
  - en: The leader's own entries need saving too, in `onPropose` and for a no-op. After a restart, do not apply the whole saved log, since its last entries may never be committed.
    zh: Leader 自己追加的条目也要保存，包括 `onPropose` 的命令和 no-op。重启后不要直接应用整个日志，末尾的条目可能永远不会提交。
