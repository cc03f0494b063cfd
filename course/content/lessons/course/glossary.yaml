# The terms that lessons link to. `also` has synonyms and other forms; an English plural in -s needs no entry.
# A `basic` term is in almost every lesson, so other terms are linked before it.

- id: consensus
  lesson: one-log-one-order
  en:
    term: Consensus
    also: []
    text: Getting several servers to agree on a value, and never to go back on it, even if some of them fail. Raft agrees on a sequence of commands.
  zh:
    term: 共识
    also: []
    text: 让多个节点对某个值达成一致，即使部分节点故障，结果也不会再改变。Raft 要达成一致的是一串命令及其顺序。

- id: state-machine
  lesson: one-log-one-order
  en:
    term: State machine
    also: [replicated state machine]
    text: The application that runs on every server, here a key-value store. It is deterministic, so the same commands in the same order give the same state.
  zh:
    term: 状态机
    also: [复制状态机]
    text: 运行在每个节点上的应用，这里是一个键值存储。它是确定性的：按相同顺序执行相同的命令，就得到相同的状态。

- id: log-entry
  lesson: normal-operation
  basic: true
  en:
    term: Log entry
    also: [log entries]
    text: One command, stored with its position in the log (its index) and the term of the leader that created it.
  zh:
    term: 日志条目
    also: [日志项]
    text: 日志中的一条记录，包含一条命令、它在日志中的位置（索引），以及创建它的 Leader 的任期。

- id: leader
  lesson: normal-operation
  basic: true
  en:
    term: Leader
    also: []
    text: The server that takes client requests and decides their order in the log. A term has at most one leader.
  zh:
    term: Leader
    also: [领导者, 主节点]
    text: 接收客户端请求并决定日志顺序的节点。每个任期至多有一个 Leader。

- id: follower
  lesson: first-election
  basic: true
  en:
    term: Follower
    also: []
    text: A server that only answers leaders and candidates. It starts an election if it hears from no leader for too long.
  zh:
    term: Follower
    also: [跟随者]
    text: 只响应 Leader 和 Candidate 请求的节点。长时间收不到 Leader 的消息，它就发起选举。

- id: candidate
  lesson: first-election
  basic: true
  en:
    term: Candidate
    also: []
    text: A server that has started an election and is asking for votes. It becomes leader if a majority votes for it.
  zh:
    term: Candidate
    also: [候选人, 候选者]
    text: 已发起选举、正在请求投票的节点。得到多数派的选票就成为 Leader。

- id: term
  lesson: first-election
  basic: true
  en:
    term: Term
    also: [currentTerm]
    text: A numbered period that starts with an election. Every message carries the sender's term, so a server can tell when it, or the sender, is out of date.
  zh:
    term: 任期
    also: [currentTerm]
    text: 从一次选举开始的一段时间，编号递增。每条消息都带有发送方的任期，节点据此判断自己或对方是否已经过期。

- id: majority
  lesson: quorum-overlap
  basic: true
  en:
    term: Majority
    also: [majorities, quorum]
    text: More than half of the voting servers, such as 3 of 5. Any two majorities have at least one server in common.
  zh:
    term: 多数派
    also: [过半, 法定人数, quorum]
    text: 超过半数的投票成员，例如 5 个中的 3 个。任意两个多数派至少有一个公共节点。

- id: heartbeat
  lesson: first-election
  en:
    term: Heartbeat
    also: []
    text: An AppendEntries message with no entries. The leader sends one at regular intervals to keep followers from starting an election.
  zh:
    term: 心跳
    also: []
    text: 不带日志条目的 AppendEntries。Leader 定期发送心跳，Follower 收到后就不会发起选举。

- id: election-timeout
  lesson: timeout-bounds
  en:
    term: Election timeout
    also: [election timer]
    text: How long a server waits to hear from a leader before it starts an election. It is drawn at random each time.
  zh:
    term: 选举超时
    also: [选举计时器, 选举定时器]
    text: 节点等待 Leader 消息的时限，超过就发起选举。它的长度每次都重新随机选取。

- id: request-vote
  lesson: first-election
  en:
    term: RequestVote
    also: []
    text: The message in which a candidate asks for a vote. It carries the candidate's term and the index and term of its last entry.
  zh:
    term: RequestVote
    also: [投票请求]
    text: Candidate 请求投票的 RPC，带有它的任期，以及最后一个条目的索引和任期。

- id: voted-for
  lesson: forget-the-vote
  en:
    term: votedFor
    also: []
    text: The candidate that a server voted for in its current term. It is kept on disk, so that a restart cannot lead to a second vote.
  zh:
    term: votedFor
    also: []
    text: 节点在当前任期把票投给了谁。它必须持久化，否则节点重启后可能再投一次。

- id: split-vote
  lesson: split-vote
  en:
    term: Split vote
    also: []
    text: An election in which several candidates share the votes and none gets a majority. The term ends without a leader.
  zh:
    term: 选票瓜分
    also: [分票, 平票, split vote]
    text: 多个 Candidate 分走了选票，谁都没有过半。这个任期选不出 Leader，只能重新选举。

- id: step-down
  lesson: higher-term-wins
  en:
    term: Step down
    also: [steps down, stepped down, deposed]
    text: To stop being leader or candidate and become a follower, usually after seeing a higher term.
  zh:
    term: 退位
    also: []
    text: Leader 或 Candidate 变回 Follower，通常是因为看到了更高的任期。

- id: pre-vote
  lesson: rejoining-disrupts
  en:
    term: Pre-vote
    also: [PreVote]
    text: A trial election that changes no term. A server starts the real one only if a majority would vote for it.
  zh:
    term: PreVote
    also: [预投票, Pre-Vote]
    text: 正式选举前的一轮试探，不增加任期。只有多数派表示愿意投票，节点才真正发起选举。

- id: check-quorum
  lesson: isolated-leader
  en:
    term: Check quorum
    also: [CheckQuorum]
    text: A leader steps down if it has not heard from a majority within an election timeout.
  zh:
    term: CheckQuorum
    also: [Check Quorum]
    text: Leader 如果在一个选举超时内没有收到多数派的响应，就主动退位。

- id: append-entries
  lesson: normal-operation
  en:
    term: AppendEntries
    also: []
    text: The message in which a leader sends log entries and its commitIndex to a follower.
  zh:
    term: AppendEntries
    also: []
    text: Leader 向 Follower 复制日志条目、同时告知 commitIndex 的 RPC。

- id: commit
  lesson: normal-operation
  basic: true
  en:
    term: Committed
    also: [commit]
    text: An entry is committed when no future leader can lack it. A leader commits an entry of its own term once a majority stores it, and all earlier entries with it.
  zh:
    term: 提交
    also: []
    text: 已提交的条目会出现在以后每一任 Leader 的日志里。当前任期的条目复制到多数派后即可提交，它之前的条目也随之提交。

- id: commit-index
  lesson: indirect-commit
  en:
    term: commitIndex
    also: [commit index]
    text: The highest index that a server knows to be committed. Followers learn it from the leader, so theirs can lag behind.
  zh:
    term: commitIndex
    also: []
    text: 节点已知的最大已提交索引。Follower 从 Leader 那里得知这个值，所以可能暂时落后。

- id: apply
  lesson: normal-operation
  basic: true
  en:
    term: Apply
    also: [applies, applied, lastApplied]
    text: To execute the command of a committed entry on the state machine. Every server applies entries in log order.
  zh:
    term: 应用
    also: [lastApplied]
    text: 在状态机上执行已提交条目中的命令。每个节点都按日志顺序应用。

- id: consistency-check
  lesson: consistency-check
  en:
    term: Consistency check
    also: [prevLogIndex, prevLogTerm]
    text: A follower accepts new entries only if its log has the entry just before them, with the same index and term.
  zh:
    term: 一致性检查
    also: [prevLogIndex, prevLogTerm]
    text: Follower 先核对新条目的前一条：自己的日志里有索引和任期都相同的条目，才接受新条目。

- id: next-index
  lesson: consistency-check
  en:
    term: nextIndex
    also: []
    text: The index of the next entry that the leader will send to a follower. The leader lowers it when the consistency check fails.
  zh:
    term: nextIndex
    also: []
    text: Leader 接下来要发给某个 Follower 的条目索引。一致性检查失败时，Leader 把它往回退。

- id: match-index
  lesson: slow-follower
  en:
    term: matchIndex
    also: []
    text: The highest index up to which the leader knows that a follower's log matches its own. The leader uses it to decide what is committed.
  zh:
    term: matchIndex
    also: []
    text: Leader 已确认某个 Follower 与自己一致的最大索引。Leader 根据各节点的 matchIndex 推进 commitIndex。

- id: no-op
  lesson: why-no-op
  en:
    term: No-op
    also: []
    text: An entry with no command, which a new leader appends at once. Committing it also commits the entries from earlier terms.
  zh:
    term: no-op
    also: [空日志, 空条目]
    text: 新 Leader 当选后立即追加的一个不含命令的条目。提交它，之前任期的条目也就一并提交了。

- id: election-restriction
  lesson: election-restriction
  en:
    term: Election restriction
    also: []
    text: A server refuses its vote to a candidate whose log is less up to date than its own. It compares the last entries' terms first, then the lengths.
  zh:
    term: 选举限制
    also: []
    text: 节点不给日志比自己旧的 Candidate 投票。先比较最后一个条目的任期，任期相同再比较日志长度。

- id: election-safety
  lesson: forget-the-vote
  en:
    term: Election Safety
    also: []
    text: The guarantee that at most one leader is elected in a term.
  zh:
    term: 选举安全性
    also: [Election Safety]
    text: Raft 的保证之一：每个任期至多选出一个 Leader。

- id: log-matching
  lesson: log-matching-proof
  en:
    term: Log Matching
    also: []
    text: The guarantee that two logs with an entry of the same index and term are identical up to that entry.
  zh:
    term: 日志匹配
    also: [Log Matching]
    text: Raft 的保证之一：两份日志若有索引和任期都相同的条目，那么到这一条为止的内容完全相同。

- id: leader-completeness
  lesson: leader-completeness-proof
  en:
    term: Leader Completeness
    also: []
    text: The guarantee that an entry committed in one term is in the log of every leader of a later term.
  zh:
    term: Leader 完备性
    also: [Leader Completeness]
    text: Raft 的保证之一：某个任期提交的条目，一定出现在之后所有任期的 Leader 的日志中。

- id: state-machine-safety
  lesson: figure-8
  en:
    term: State Machine Safety
    also: []
    text: The guarantee that no two servers apply different entries at the same index.
  zh:
    term: 状态机安全性
    also: [State Machine Safety]
    text: Raft 的保证之一：不会有两个节点在同一个索引上应用不同的条目。

- id: partition
  lesson: partition-heals
  basic: true
  en:
    term: Partition
    also: [network partition]
    text: A network failure that splits the servers into groups which cannot reach each other. The servers keep running.
  zh:
    term: 网络分区
    also: [分区]
    text: 一种网络故障：节点都还在运行，但被分成了互相无法通信的几组。

- id: split-brain
  lesson: split-brain
  en:
    term: Split brain
    also: []
    text: Two parts of a cluster both accept and complete writes, so their data diverges. Raft prevents it by requiring a majority.
  zh:
    term: 脑裂
    also: [split brain]
    text: 集群的两部分各自完成写入，数据从此不一致。Raft 要求多数派同意，以此避免脑裂。

- id: persistence
  lesson: ack-before-fsync
  en:
    term: Persistent state
    also: [persist, persisted, persistence, stable storage]
    text: "What a server must still have after a crash: currentTerm, votedFor and the log. It is on disk before any message that depends on it is sent."
  zh:
    term: 持久化
    also: [落盘]
    text: 把宕机后不能丢的状态写入磁盘，即 currentTerm、votedFor 和日志。依赖这些状态的消息要等写完才能发出。

- id: fsync
  lesson: fsync-ceiling
  en:
    term: fsync
    also: []
    text: The system call that waits until written data is really on disk. Data that has not been synced can be lost in a power failure.
  zh:
    term: fsync
    also: [刷盘]
    text: 等待数据真正写入磁盘的系统调用。还没有 fsync 的数据，断电时可能丢失。

- id: group-commit
  lesson: fsync-ceiling
  en:
    term: Group commit
    also: []
    text: Writing many entries with one fsync, so that they share its cost.
  zh:
    term: 组提交
    also: [group commit, 批量提交]
    text: 把多个条目合并到一次 fsync 中，分摊写盘的开销。

- id: linearizability
  lesson: linearizable-or-not
  en:
    term: Linearizability
    also: [linearizable]
    text: Every operation appears to take effect at one instant between its request and its reply. A read therefore sees every write that completed before it began.
  zh:
    term: 线性一致性
    also: [线性一致, 线性化]
    text: 每个操作都像是在请求与响应之间的某一瞬间生效。因此，读操作一定能看到在它开始之前完成的写入。

- id: stale-read
  lesson: stale-read
  en:
    term: Stale read
    also: []
    text: A read that returns an old value although a newer write had already completed.
  zh:
    term: 过期读
    also: [stale read]
    text: 新的写入已经完成，之后发起的读却返回了旧值。

- id: read-index
  lesson: read-index
  en:
    term: ReadIndex
    also: []
    text: A way to serve a read without a log entry. The leader notes its commitIndex, confirms its leadership with a majority, and answers once it has applied that index.
  zh:
    term: ReadIndex
    also: []
    text: 不写日志的线性一致读：Leader 记下当前的 commitIndex，向多数派确认自己仍是 Leader，等应用到该索引后再返回结果。

- id: lease
  lesson: lease-and-clock
  en:
    term: Lease
    also: [leader lease, lease read]
    text: A period in which a leader assumes that no other can be elected, and answers reads by itself. It is safe only if clock drift is bounded.
  zh:
    term: 租约
    also: [lease]
    text: Leader 认定不会有新 Leader 产生的一段时间，其间可以直接处理读请求。前提是时钟漂移有上限。

- id: client-session
  lesson: executed-twice
  en:
    term: Client session
    also: [exactly once]
    text: The state machine's record of a client's latest request number and its result. A retried request gets that result instead of running again.
  zh:
    term: 客户端会话
    also: [去重表]
    text: 状态机为每个客户端记录的最新请求序号及其结果。重试的请求直接得到这个结果，不会再执行一次。

- id: snapshot
  lesson: snapshot-is-the-table
  en:
    term: Snapshot
    also: []
    text: A copy of the state machine as of one log index. It replaces all entries up to that index.
  zh:
    term: 快照
    also: []
    text: 状态机在某个日志索引处的完整副本，可以代替该索引及之前的所有条目。

- id: compaction
  lesson: compaction
  en:
    term: Log compaction
    also: [compaction]
    text: Discarding the entries that a snapshot covers, so that the log does not grow forever.
  zh:
    term: 日志压缩
    also: []
    text: 丢弃快照已经包含的条目，避免日志无限增长。

- id: install-snapshot
  lesson: install-snapshot
  en:
    term: InstallSnapshot
    also: []
    text: The message in which a leader sends its snapshot to a follower that needs entries the leader has discarded.
  zh:
    term: InstallSnapshot
    also: []
    text: Follower 需要的条目已被压缩掉时，Leader 用这个 RPC 把快照发给它。

- id: copy-on-write
  lesson: copy-on-write
  en:
    term: Copy-on-write
    also: []
    text: A snapshot shares memory with the live state, and a part is copied only when it changes. Writes can continue while the snapshot is saved.
  zh:
    term: 写时复制
    also: [copy-on-write]
    text: 快照与当前状态共用内存，某部分被修改时才复制它。这样生成快照期间仍能处理写入。

- id: configuration
  lesson: two-majorities
  en:
    term: Configuration
    also: [membership change]
    text: The set of servers that form the cluster. A membership change replaces it by means of a log entry.
  zh:
    term: 成员变更
    also: [集群配置]
    text: 增加或移除节点，也就是改变集群配置。新配置作为一个条目复制到各个节点。

- id: joint-consensus
  lesson: joint-consensus
  en:
    term: Joint consensus
    also: [joint configuration]
    text: The middle phase of a membership change. Elections and commits need a majority of the old configuration and a majority of the new one.
  zh:
    term: 联合共识
    also: [共同一致, joint consensus]
    text: 成员变更的过渡阶段：选举和提交都要同时得到旧配置的多数派和新配置的多数派同意。

- id: learner
  lesson: learners
  en:
    term: Learner
    also: [non-voting member]
    text: A server that receives the log but does not vote or count towards a majority. A new server catches up as a learner.
  zh:
    term: Learner
    also: [学习者]
    text: 只接收日志、不投票也不计入多数派的节点。新节点先以 Learner 身份追赶日志。

- id: leadership-transfer
  lesson: transfer-leadership
  en:
    term: Leadership transfer
    also: [TimeoutNow]
    text: A planned change of leader. The leader brings a follower up to date, then tells it to start an election at once.
  zh:
    term: 领导权移交
    also: [TimeoutNow, Leader 转移, 领导权转移]
    text: 有计划地更换 Leader：先让目标节点追上日志，再通知它立即发起选举。

- id: byzantine
  lesson: byzantine
  en:
    term: Byzantine fault
    also: [Byzantine]
    text: A server that breaks the protocol, for example by lying. Raft tolerates crashes and lost messages, but not this.
  zh:
    term: 拜占庭故障
    also: [拜占庭]
    text: 节点不遵守协议，例如发送虚假消息。Raft 能容忍宕机和丢包，但不能容忍这类故障。
