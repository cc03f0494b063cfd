# How a learner might ask for each lesson, by symptom as well as by name. Only the search reads this.
# Every lesson needs at least three in each language. Synonyms of single words belong in www/app/search/vocabulary.ts.

one-log-one-order:
  en:
    - What is the log for, and why not just copy the state?
    - "Two clients write at the same time: which write comes first?"
    - Must the application be deterministic to run on Raft?
    - Replicas end up with different values after the same commands
  zh:
    - 日志有什么用，直接同步状态不行吗
    - 多个客户端同时写入，谁先谁后
    - 上层应用必须是确定性的吗，能用随机数和当前时间吗
    - 各副本执行了相同的命令，结果却不一样

replay-after-crash:
  en:
    - Which state must be saved to disk, and which is volatile?
    - Are commitIndex and lastApplied persisted, or reset to 0 on restart?
    - Entries are applied again after a reboot
    - How is the state machine rebuilt when a crashed server comes back?
  zh:
    - 哪些状态要持久化，哪些可以只放在内存里
    - commitIndex 和 lastApplied 重启后归零，不用存盘吗
    - 重启后日志又被应用了一遍
    - 宕机的节点如何通过回放日志恢复状态机

runaway-leader:
  en:
    - A follower falls further and further behind under load
    - How many AppendEntries may be in flight at once?
    - Can the leader send the next batch before the last one is acknowledged?
    - Memory and queues grow because a follower cannot keep up
  zh:
    - 压力一大，Follower 就越落越远
    - 在途的 AppendEntries 最多能有多少
    - 不等响应就连续发送下一批日志可以吗
    - Follower 处理不过来，消息积压、内存上涨

replicas-are-not-throughput:
  en:
    - The cluster got slower after we added servers
    - Does Raft scale horizontally?
    - Is the leader a performance bottleneck?
    - When do I need sharding or Multi-Raft?
  zh:
    - 加了节点，写入反而更慢
    - Raft 能水平扩展吗，集群越大性能越好吗
    - Leader 会成为性能瓶颈吗
    - 什么时候需要分片或 Multi-Raft

forget-the-vote:
  en:
    - A server votes twice in the same term after a restart
    - What is votedFor for, and does it have to be on disk?
    - Two leaders are elected in the same term
    - What if a voter crashes and forgets whom it chose?
  zh:
    - 节点重启后在同一任期投了两次票
    - votedFor 有什么用，不存盘行不行
    - 同一个任期选出了两个 Leader
    - 投完票就宕机，忘了投给谁会怎样

forget-the-term:
  en:
    - Does currentTerm have to be saved to disk?
    - The term goes back to 0 after a restart
    - Can the term be recovered from the last log entry?
    - May a term number ever decrease or be used twice?
  zh:
    - currentTerm 不存盘会出什么问题
    - 重启后任期回到了 0
    - 能不能从最后一个条目推出当前任期
    - 任期号可以回退或重复吗

ack-before-fsync:
  en:
    - Committed data is gone after a power failure
    - May a follower reply before the entry is written to disk?
    - Is it safe to turn off fsync, or to keep the log in memory only?
    - "All servers crash at once: is anything lost?"
  zh:
    - 断电重启后，已提交的数据丢了
    - Follower 能先响应再写磁盘吗
    - 关掉 fsync 或者日志只放内存安全吗
    - 所有节点同时宕机，数据还在吗

commit-before-own-fsync:
  en:
    - Can the leader write to its disk in parallel with replication?
    - Must the majority that commits an entry include the leader?
    - The followers have acknowledged an entry that the leader has not persisted yet
  zh:
    - Leader 写本地磁盘和复制日志可以并行吗
    - 提交所需的多数派必须包含 Leader 自己吗
    - Follower 都确认了，Leader 自己还没持久化

persist-when-talking:
  en:
    - At which points in the code should I call persist?
    - Do I save the state before or after sending the reply?
    - "Syncing after every change is too slow: can it be deferred?"
    - When exactly must state reach stable storage?
  zh:
    - 代码里应该在哪几处做持久化
    - 先落盘还是先发送响应
    - 每次修改都刷盘太频繁，能推迟或合并吗
    - 状态最晚什么时候必须写入磁盘

fsync-ceiling:
  en:
    - Writes are slow because each one waits for the disk
    - How does batching improve performance?
    - How many writes per second can Raft do?
    - Is disk latency the bottleneck for throughput?
  zh:
    - 每次写入都等磁盘，性能很差
    - 批量写入为什么能提高吞吐量
    - Raft 每秒能处理多少写入，QPS 上限是多少
    - 磁盘延迟是不是性能瓶颈

single-point-of-failure:
  en:
    - What is Raft, and what problem does it solve?
    - Why do we need consensus or replication at all?
    - The service is down whenever its only machine is
    - Where should a beginner start?
  zh:
    - Raft 是什么，解决了什么问题
    - 为什么需要共识算法和多副本
    - 唯一的机器一挂，服务就不可用
    - 什么是 Raft，零基础入门从哪里开始

two-f-plus-one:
  en:
    - How many servers can fail before the cluster stops?
    - "Why an odd number of servers: is 4 better than 3?"
    - Should I run three, five or seven servers?
    - Do crashed servers still count toward the size of the majority?
  zh:
    - 集群最多能挂几个节点
    - 节点数为什么是奇数，4 个比 3 个更可靠吗
    - 部署三个、五个还是七个节点
    - 计算多数派时，宕机的节点算不算

two-servers:
  en:
    - Can a cluster of two servers tolerate a failure?
    - One of two servers crashed, and the other never becomes leader
    - What is the minimum cluster size for high availability?
    - Is a pair of machines enough for failover?
  zh:
    - 两个节点的集群能容错吗
    - 两台挂了一台，剩下的选不出 Leader
    - 高可用最少需要几个节点
    - 双机部署能自动切换吗

no-majority-no-progress:
  en:
    - The leader cannot reach a majority, and writes hang
    - "Most servers are dead: can the surviving minority keep working?"
    - Elections repeat forever and no leader is elected
    - How does the cluster recover after losing quorum?
  zh:
    - Leader 联系不上多数派，写入一直卡住
    - 一半以上的节点挂了，剩下的少数派还能工作吗
    - 一直在选举，就是选不出 Leader
    - 失去多数派之后集群如何恢复

majority-lost:
  en:
    - What if a majority is lost for good?
    - Two of three servers are permanently destroyed
    - Can I force the surviving server to become leader?
  zh:
    - 多数派永久丢失了怎么办
    - 三个节点中两个彻底损毁，再也起不来
    - 能强制幸存的节点成为 Leader 吗

raft-and-cap:
  en:
    - Is Raft CP or AP in terms of CAP?
    - Where does Raft stand in the CAP theorem?
    - Does Raft choose consistency or availability?
  zh:
    - Raft 在 CAP 里属于 CP 还是 AP
    - Raft 和 CAP 定理是什么关系
    - 一致性和可用性，Raft 选哪个

quorum-overlap:
  en:
    - Why more than half, and not exactly half or fewer?
    - Why do any two majorities intersect?
    - Is the majority counted over all servers or only those that are up?
    - Could a smaller quorum work?
  zh:
    - 为什么必须超过半数，正好一半不行吗
    - 任意两个多数派为什么一定有交集
    - 多数派按全部节点算，还是按存活节点算
    - 法定人数能不能再少一点

split-brain:
  en:
    - Two servers both think that they are the leader
    - What happens to writes on the minority side of a partition?
    - "The network splits in two: which side keeps working?"
    - How does Raft prevent split brain?
  zh:
    - 两个节点都认为自己是 Leader，出现双主
    - 分区时，少数派一侧的写入会怎样
    - 网络断成两半，哪一边还能提供服务
    - Raft 如何防止脑裂

partition-heals:
  en:
    - What happens when the partition ends and the old leader rejoins?
    - Entries that the old leader accepted have disappeared
    - Are uncommitted entries rolled back or merged?
    - Is a client's request lost if it was never replicated?
  zh:
    - 网络恢复后，旧 Leader 重新加入会怎样
    - 旧 Leader 收下的条目不见了
    - 未提交的条目是回滚还是合并
    - 还没复制出去的客户端请求会丢吗

first-election:
  en:
    - What is an election, and who becomes the first leader when the cluster starts?
    - How do followers notice that the leader has died?
    - What are heartbeats for?
    - How many votes does a candidate need, and does it vote for itself?
    - Why is there at most one leader per term?
  zh:
    - 如何选主，集群刚启动时的流程是怎样的
    - Follower 怎么发现 Leader 挂了
    - 心跳有什么用，选举定时器何时重置
    - Candidate 需要多少票，会投给自己吗
    - 为什么每个任期最多一个 Leader
    - 其他节点如何知道谁当选了

three-outcomes:
  en:
    - What does a candidate do if it does not win?
    - A candidate receives AppendEntries from another leader
    - Must a candidate wait for every vote before it declares victory?
    - How does a server move between follower, candidate and leader?
  zh:
    - Candidate 没选上，接下来做什么
    - Candidate 收到了别的 Leader 的心跳
    - 要等所有选票都返回才能当选吗
    - Follower、Candidate、Leader 三种角色如何转换

split-vote:
  en:
    - "Two candidates get the same number of votes: who breaks the tie?"
    - Several followers time out at the same time and nobody wins
    - What if all servers use the same fixed timeout?
    - Can elections go on forever in a livelock?
  zh:
    - 两个 Candidate 票数相同，平票了怎么办
    - 多个节点同时发起选举，谁也没过半
    - 所有节点用同一个固定的超时时间会怎样
    - 选举会不会陷入活锁

election-timer-reset:
  en:
    - Which messages restart a follower's election timeout?
    - Do I reset the timer when I refuse a vote or see a higher term?
    - A candidate with an outdated log keeps the others from timing out
  zh:
    - 哪些消息会让 Follower 重新计时
    - 拒绝投票或看到更高的任期时，要重置定时器吗
    - 日志落后的 Candidate 不停拉票，别的节点一直不超时

redraw-every-time:
  en:
    - Is it enough to pick the random timeout once at startup?
    - The same two candidates tie again and again
    - Should the election timer get a new value each time it is reset?
  zh:
    - 随机超时只在启动时取一次行不行
    - 总是那两个 Candidate 反复平票
    - 每次重置选举定时器都要重新随机吗

higher-term-wins:
  en:
    - When is votedFor cleared?
    - What does a leader do with a RequestVote that has a higher term?
    - Can a follower change its vote, or vote for two candidates?
    - What is a term, and when does it increase?
  zh:
    - votedFor 什么时候清空
    - Leader 收到更高任期的投票请求，要立即退位吗
    - 一个节点能改票，或者投给两个 Candidate 吗
    - 任期是什么，什么时候增加

old-terms-are-ignored:
  en:
    - A delayed request or reply arrives from an earlier term
    - How does an old leader find out that it has been replaced?
    - A leader receives AppendEntries from another leader
    - Why does every RPC carry a term?
    - What makes a running leader stop leading?
  zh:
    - 收到了较小任期的请求或响应，怎么处理
    - 旧 Leader 如何得知已经有了新 Leader
    - 两个 Leader 互相收到对方的 AppendEntries
    - 为什么每个 RPC 都要带上任期

rejoining-disrupts:
  en:
    - The term of a disconnected server keeps growing
    - A follower comes back with a very high term and forces an election
    - A flaky server keeps making the leader step down
    - What problem does pre-vote solve?
  zh:
    - 被隔离的节点任期不断增大
    - Follower 带着很大的任期回来，触发重新选举
    - 网络抖动的节点总是打断 Leader
    - 预投票解决什么问题

isolated-leader:
  en:
    - Does a leader step down if nobody answers its heartbeats?
    - The leader cannot reach a majority but still thinks that it leads
    - Does the leader have a timeout of its own?
    - Clients are stuck on a leader that is cut off
  zh:
    - 收不到心跳响应，Leader 会主动退位吗
    - Leader 联系不上多数派，却还以为自己是 Leader
    - Leader 自己需要超时定时器吗
    - 客户端卡在失联的 Leader 上

timeout-bounds:
  en:
    - What if the election timeout is too small or too large?
    - The leader keeps changing although nothing has crashed
    - How do I choose the heartbeat interval, and why 150 to 300 ms?
    - How long is the service unavailable during an election?
  zh:
    - 选举超时太短或太长会怎样
    - 没有节点宕机，Leader 却频繁切换
    - 心跳间隔怎么设置，为什么是 150 到 300 毫秒
    - 选举期间服务有多久不可用

one-way-link:
  en:
    - The leader can send but cannot receive
    - Heartbeats arrive, yet nothing commits and nobody starts an election
    - A firewall drops packets in one direction only
  zh:
    - Leader 能发不能收
    - 心跳正常，却既不提交也不重新选举
    - 防火墙只拦了一个方向，网络单向不通

leaderless-costs-more:
  en:
    - Why does Raft need a leader at all?
    - Can consensus work without a leader or elections?
    - How many round trips does a write cost?
  zh:
    - Raft 为什么需要 Leader
    - 没有 Leader、不做选举也能达成共识吗
    - 一次写入需要几轮 RTT

normal-operation:
  en:
    - When is an entry committed, and when is it applied or executed?
    - "How do followers learn that an entry is committed: is there a separate commit message?"
    - When does the leader answer the client?
    - What is the difference between append, commit and apply?
  zh:
    - 条目什么时候提交，什么时候应用到状态机
    - Follower 怎么知道条目已提交，需要单独发消息通知吗
    - Leader 什么时候给客户端返回成功
    - 追加、提交和应用有什么区别

slow-follower:
  en:
    - Does the leader wait for all followers to reply?
    - What happens when a follower crashes or does not answer?
    - Does the leader retry a failed AppendEntries forever?
    - Does one slow machine raise the latency of writes?
  zh:
    - Leader 要等所有 Follower 响应吗
    - Follower 宕机或没有响应会怎样
    - AppendEntries 发送失败，Leader 会无限重试吗
    - 一台慢机器会拖慢写入吗

consistency-check:
  en:
    - What are prevLogIndex and prevLogTerm for?
    - A follower rejects AppendEntries because its log does not match
    - How does a follower with missing or wrong entries catch up?
    - How do logs that have diverged become the same again?
  zh:
    - prevLogIndex 和 prevLogTerm 有什么用
    - 日志不匹配，Follower 拒绝了 AppendEntries
    - Follower 缺了条目或条目冲突，怎么补齐
    - 各节点的日志不一致，最后如何变得一致

next-and-match:
  en:
    - Why keep both nextIndex and matchIndex?
    - Is matchIndex always nextIndex minus one?
    - How does the leader compute commitIndex from matchIndex?
    - How are they initialized after an election, and updated on a reply?
  zh:
    - nextIndex 和 matchIndex 只留一个行不行
    - matchIndex 总是等于 nextIndex 减一吗
    - Leader 如何根据 matchIndex 算出 commitIndex
    - 当选后这两个值如何初始化，收到响应后如何修改

fast-backup:
  en:
    - Decrementing nextIndex one entry at a time is too slow
    - A follower that is far behind needs many retries to catch up
    - How does the leader use conflictTerm and conflictIndex?
    - Could the leader use binary search to find the match?
  zh:
    - nextIndex 每次减一太慢，如何优化
    - Follower 落后很多，要重试很多次才能对齐
    - Leader 如何使用 conflictTerm 和 conflictIndex
    - 能用二分查找定位冲突的位置吗

figure-7:
  en:
    - How can the logs of followers come to differ from the leader's?
    - Can a follower have more entries than the new leader?
    - Which of the servers (a) to (f) could win an election?
  zh:
    - Follower 的日志怎么会和 Leader 不一样
    - Follower 的条目可能比新 Leader 还多吗
    - (a) 到 (f) 中哪些节点能赢得选举

only-truncate-on-conflict:
  en:
    - AppendEntries arrive out of order or twice
    - Should a follower delete everything after prevLogIndex?
    - A heartbeat or a delayed RPC removed entries that were acknowledged
  zh:
    - AppendEntries 乱序或重复到达怎么办
    - Follower 能直接删掉 prevLogIndex 之后的全部条目吗
    - 心跳或迟到的 RPC 删掉了已确认的条目

leader-append-only:
  en:
    - Can a leader delete or overwrite its own entries?
    - Can I cancel or undo a proposal that has not committed?
    - Why does the leader not roll back when replication fails?
  zh:
    - Leader 能删除或覆盖自己的条目吗
    - 还没提交的提案可以取消吗
    - 复制失败时 Leader 为什么不回滚

election-restriction:
  en:
    - Can a server that is missing committed entries become leader?
    - How does a voter decide which log is more up to date?
    - What are lastLogTerm and lastLogIndex in RequestVote for?
    - Under which conditions is a vote granted or refused?
  zh:
    - 日志落后、数据不全的节点能当选吗
    - 投票时如何比较谁的日志较新
    - RequestVote 里的 lastLogTerm 和 lastLogIndex 有什么用
    - 满足什么条件才会投票

figure-8:
  en:
    - Why can't a leader commit an entry from a previous term by counting its copies?
    - An entry on a majority was overwritten
    - Why does the commit rule check that the entry's term equals currentTerm?
    - Why can S5 still be elected in (d)?
  zh:
    - Leader 为什么不能直接提交之前任期的日志
    - 已经复制到多数派的条目被覆盖了
    - 提交时为什么要检查条目的任期等于 currentTerm
    - (d) 中 S5 为什么还能当选

figure-8-e:
  en:
    - Why can S5 no longer win in (e)?
    - When does an entry from an earlier term become safe?
    - How does one entry of the current term protect the older ones?
  zh:
    - (e) 中 S5 为什么不能再当选
    - 旧任期的条目什么时候才安全
    - 当前任期的一个条目如何保护它之前的条目

why-no-op:
  en:
    - Why does a leader append an empty command right after its election?
    - Old entries stay uncommitted until a client writes something
    - commitIndex is stuck after a leader change
    - How does a new leader know which entries are committed?
  zh:
    - Leader 当选后为什么马上追加空日志
    - 没有新的写入，旧条目就一直不提交
    - 换主后 commitIndex 不再推进
    - 新 Leader 怎么知道哪些条目已提交

indirect-commit:
  en:
    - What does a new leader do with uncommitted entries from earlier terms?
    - Does committing an entry commit all those before it?
    - Do inherited entries keep their term?
  zh:
    - 新 Leader 如何处理前任留下的未提交条目
    - 提交一个条目，会顺带提交它之前的条目吗
    - 继承来的条目会改任期吗

stored-is-not-committed:
  en:
    - Is replicated the same as committed?
    - "The leader crashes before it commits: does the entry survive?"
    - Can an uncommitted entry still take effect later?
  zh:
    - 已复制和已提交是一回事吗
    - Leader 在提交之前宕机，条目会保留还是丢失
    - 未提交的条目以后还可能生效吗

commit-then-crash:
  en:
    - The leader commits and crashes before it tells the followers
    - "The client got a success, then the leader died: is the data safe?"
    - Only the old leader knew that the entry was committed
  zh:
    - Leader 提交后还没通知 Follower 就宕机了
    - 客户端收到成功后 Leader 挂了，数据会丢吗
    - 只有旧 Leader 知道条目已经提交

dirty-minority-leader:
  en:
    - Why not elect the server with the longest log?
    - Why compare the last term before the length?
    - "The old leader has many uncommitted entries: can it win again?"
  zh:
    - 日志最长的节点为什么不一定当选
    - 为什么先比任期，再比长度
    - 旧 Leader 积攒了很多未提交的条目，还能再当选吗

network-blip:
  en:
    - The leader pauses for garbage collection and wakes up after a new election
    - A client writes to a leader that has already been replaced
    - Can a deposed leader still commit?
  zh:
    - Leader 因为 GC 停顿，醒来时已经换主
    - 客户端把写请求发给了已被取代的 Leader
    - 旧 Leader 不知道自己过期了，还能提交吗

leader-completeness-proof:
  en:
    - How do you prove that Raft is safe?
    - Why can a committed entry never be lost or overwritten?
    - I do not follow the safety argument by contradiction in §5.4.3
  zh:
    - 如何证明 Raft 的安全性
    - 已提交的条目为什么永远不会丢失或被覆盖
    - §5.4.3 的反证法看不懂

log-matching-proof:
  en:
    - Can two entries have the same index and term but different commands?
    - Why is it enough to check only the previous entry?
    - Can the log have gaps or holes?
    - How does the induction for Log Matching work?
  zh:
    - 索引和任期都相同的两个条目，内容可能不同吗
    - 为什么只检查前一个条目就够了
    - 日志里可以有空洞吗
    - 如何用归纳法证明日志匹配性质

success-failure-unknown:
  en:
    - My request timed out, but the value was written anyway
    - "The leader crashes before it replies: is the client's request lost?"
    - Does an error mean that the write failed?
    - What should a client do when it gets no answer?
  zh:
    - 请求超时了，数据却写进去了
    - Leader 还没响应就宕机，客户端的请求丢了吗
    - 返回错误或异常就代表写入失败吗
    - 客户端收不到响应该怎么办

not-the-leader:
  en:
    - What if a client sends its request to a follower?
    - Do followers forward writes to the leader?
    - I get a not leader error
    - Which server should a client connect to after a failover?
  zh:
    - 客户端把请求发给了 Follower 会怎样
    - Follower 会把写请求转发给 Leader 吗
    - 报错说当前节点不是 Leader
    - 换主后客户端该连哪个节点

executed-twice:
  en:
    - The same command is in the log twice
    - How are duplicate client requests detected?
    - A retry incremented the counter twice
    - Why do requests need a client id and a sequence number to be idempotent?
  zh:
    - 同一个命令在日志里出现了两次
    - 客户端重复发送的请求如何去重
    - 超时重试导致重复扣款
    - 如何用客户端 ID 和序列号保证幂等

failed-command:
  en:
    - The state machine returns an error from apply
    - Can a committed entry be rolled back or skipped?
    - Apply succeeds on the leader but fails on a follower
    - Should a command be validated before it is proposed?
  zh:
    - 状态机 apply 时报错怎么办
    - 已提交的条目能回滚或跳过吗
    - Leader 应用成功，Follower 应用失败
    - 命令要先校验再写入日志吗

stale-read:
  en:
    - I read an old value after a successful write
    - Why can't the leader just answer reads from memory?
    - A partitioned leader returns outdated data
    - Do reads need a majority too?
  zh:
    - 写入成功后却读到了旧值
    - Leader 为什么不能直接读本地数据
    - 被分区的旧 Leader 返回了过期数据
    - 读请求也需要多数派确认吗

read-index:
  en:
    - Do read-only requests have to go through the log?
    - How do I implement linearizable reads efficiently?
    - Why does the leader send heartbeats before it answers a get?
  zh:
    - 只读请求也必须写入日志吗
    - 如何高效地实现线性一致读
    - Leader 处理 Get 之前为什么要发一轮心跳

lease-and-clock:
  en:
    - Can the leader serve reads with no network round trip?
    - Does Raft depend on synchronized clocks?
    - Are lease reads safe under clock skew or drift?
    - How do lease reads differ from ReadIndex?
  zh:
    - 读请求能不能完全不走网络
    - Raft 依赖时钟同步吗
    - 时钟漂移时 Lease Read 还安全吗
    - 租约读和 ReadIndex 有什么区别

read-before-no-op:
  en:
    - Can a newly elected leader serve reads immediately?
    - Reads block or return old data right after a leader change
    - The new leader has not yet applied everything that was committed
  zh:
    - 刚当选的 Leader 能马上处理读请求吗
    - 换主之后，读请求阻塞或读到旧值
    - 新 Leader 还没应用完已提交的条目

follower-reads:
  en:
    - Can clients read from a follower?
    - Different servers return different values
    - How do I spread read load over the replicas?
  zh:
    - 可以从 Follower 读数据吗
    - 从不同节点读到的值不一样
    - 如何做读写分离，让副本分担读压力

zookeeper-sessions:
  en:
    - Are ZooKeeper reads linearizable?
    - How does ZAB differ from Raft?
    - What do zxid and sync do?
    - "A client switches servers: can it see older data?"
  zh:
    - ZooKeeper 的读是强一致的吗
    - ZAB 和 Raft 有什么区别
    - zxid 和 sync 有什么用
    - 客户端换了节点，会读到更旧的数据吗

consistency-ladder:
  en:
    - Is Raft strongly consistent or eventually consistent?
    - How does sequential consistency differ from linearizability?
    - A client does not see its own write
    - A second read returns an older value than the first
  zh:
    - Raft 是强一致还是最终一致
    - 顺序一致性和线性一致性有什么区别
    - 客户端读不到自己刚写的值
    - 第二次读到的值比第一次还旧

linearizable-or-not:
  en:
    - What does linearizable mean, with an example?
    - What may a read return while a write is in progress?
    - How do Jepsen and Porcupine check a history?
  zh:
    - 举例说明什么是线性一致
    - 读写并发时，读到新值还是旧值
    - Jepsen 和 Porcupine 如何检查历史

snapshot-is-the-table:
  en:
    - Does the log grow forever and fill the disk?
    - What data does a snapshot contain?
    - Why do we need snapshots, and what do they save?
    - Restarts take too long because the whole log is replayed
  zh:
    - 日志会无限增长，把磁盘占满吗
    - 快照里保存的是什么数据
    - 为什么需要快照
    - 日志太大，重启回放太慢

compaction:
  en:
    - When and how often should a server take a snapshot?
    - Which log entries are safe to delete?
    - Do followers take their own snapshots, or does the leader tell them to?
    - What are lastIncludedIndex and lastIncludedTerm for?
  zh:
    - 多久生成一次快照，触发条件是什么
    - 哪些条目可以安全地清理
    - Follower 自己做快照，还是听 Leader 的
    - lastIncludedIndex 和 lastIncludedTerm 有什么用

install-snapshot:
  en:
    - A follower is so far behind that the leader no longer has its entries
    - When does the leader send a snapshot instead of AppendEntries?
    - How does a server that was offline for a long time catch up?
    - Is sending a large snapshot expensive?
  zh:
    - Follower 落后太多，需要的条目已被快照删掉
    - Leader 什么时候发送快照，而不是复制日志
    - 离线很久的节点如何追上
    - 传输大快照的开销大吗

copy-on-write:
  en:
    - Does taking a snapshot block writes?
    - Writing a large snapshot takes so long that the server times out
    - The state changes while the snapshot is being written
    - Why fork to snapshot in the background?
  zh:
    - 生成快照会阻塞写入吗
    - 快照写得太久，节点卡顿甚至超时
    - 快照写到一半，状态被修改了
    - 为什么用 fork 在后台异步做快照

stale-snapshot:
  en:
    - A follower receives a snapshot that is older than its own state
    - Should InstallSnapshot discard the whole log, or only a prefix?
    - A snapshot arrives late, twice or out of order
  zh:
    - Follower 收到的快照比自己的状态还旧
    - 安装快照时清空整个日志，还是只删前缀
    - 快照迟到、重复或乱序怎么办

snapshot-carries-config:
  en:
    - Why does a snapshot include the member list?
    - A server has the wrong peers after restoring a snapshot
    - The configuration entry was compacted away
  zh:
    - 快照为什么要包含成员列表
    - 从快照恢复后，集群成员不对
    - 配置条目被压缩掉了怎么办

snapshot-carries-sessions:
  en:
    - Must the deduplication table be in the snapshot?
    - A duplicate is executed after a restart from a snapshot
    - Where do client sequence numbers go when the log is compacted?
  zh:
    - 去重表要不要写进快照
    - 从快照恢复后，重复的请求又执行了一次
    - 日志压缩后，客户端的序列号存在哪里

two-majorities:
  en:
    - Why not just edit the configuration on each server and restart?
    - Adding several servers at once produced two leaders
    - What is unsafe about going from three servers to five directly?
  zh:
    - 直接修改各节点的配置再重启不行吗
    - 一次添加多个节点，出现了脑裂
    - 从三个节点直接扩到五个有什么风险

joint-consensus:
  en:
    - How do I add or remove servers while the cluster is running?
    - What do C_old,new and C_new stand for?
    - Does a configuration take effect when it is appended or when it is committed?
    - What if the leader crashes in the middle of a membership change?
  zh:
    - 如何不停机地扩容、缩容或替换节点
    - C_old,new 和 C_new 分别是什么
    - 新配置是追加时生效，还是提交后生效
    - 成员变更到一半，Leader 宕机了怎么办

one-at-a-time:
  en:
    - Why is it safe to add or remove only one server at a time?
    - Can two membership changes be in progress together?
    - Is there something simpler than joint consensus?
  zh:
    - 每次只增删一个节点为什么是安全的
    - 能同时进行两次成员变更吗
    - 单步变更和联合共识有什么区别

one-at-a-time-bug:
  en:
    - What was the bug in the dissertation's membership change?
    - A new leader refuses a configuration change right after its election
    - An uncommitted configuration is overwritten, or comes back in a later term
  zh:
    - 博士论文里的单步变更有什么缺陷
    - 刚当选的 Leader 拒绝成员变更
    - 未提交的配置被覆盖，或在之后的任期又出现

catch-up-first:
  en:
    - Commits stall after a new server is added
    - What must be true before a server joins the cluster as a voter?
    - When has a new member caught up enough?
  zh:
    - 添加新节点后，提交卡住了
    - 新节点满足什么条件才能加入集群并参与投票
    - 日志追到什么程度才算追上

leader-removes-itself:
  en:
    - What if the leader is not in the new configuration?
    - Can I remove the current leader from the cluster?
    - When does a removed leader step down, and does it count toward the majority?
  zh:
    - Leader 不在新配置里怎么办
    - 可以把当前的 Leader 移出集群吗
    - 被移除的 Leader 何时退位，还算在多数派里吗

removed-server-disrupts:
  en:
    - A server that left the cluster keeps starting elections
    - Why do followers ignore vote requests while they have a leader?
    - Must I shut down a server after removing it from the configuration?
    - What is leader stickiness?
  zh:
    - 已经移出集群的节点不断发起选举
    - Leader 还在时，Follower 为什么忽略投票请求
    - 节点移除后必须关机吗
    - 投票粘性有什么用

learners:
  en:
    - What is a non-voting member or observer for?
    - How do I add a new server without hurting availability?
    - Does a learner count toward the quorum, and when is it promoted?
  zh:
    - 不参与投票的只读副本有什么用
    - 新节点加入集群的流程是怎样的
    - Learner 算在多数派里吗，什么条件下可以转正

transfer-leadership:
  en:
    - How do I make a particular server the leader?
    - How do I restart the leader for maintenance or a rolling upgrade?
    - Can a leader hand over gracefully?
  zh:
    - 如何指定某个节点当 Leader
    - 停机维护或滚动升级时，Leader 怎么处理
    - 如何主动、平滑地切主

wiped-disk:
  en:
    - "A server's disk died: how do I replace it?"
    - Can I delete the data directory and restart with the same id?
    - A server lost or corrupted its log and wants to rejoin
  zh:
    - 节点的硬盘损坏，换盘后怎么恢复
    - 清空数据目录后，能用原来的 ID 重启吗
    - 日志丢失或损坏的节点如何重新加入

raft-vs-paxos:
  en:
    - How does Raft compare with Paxos?
    - What is the difference between Raft and Multi-Paxos?
    - Is Raft just a variant of Paxos?
    - Why was Raft designed when Paxos already existed?
  zh:
    - Raft 和 Paxos 有什么区别
    - Raft 与 Multi-Paxos 的对比
    - Raft 是 Paxos 的变种吗
    - 已经有了 Paxos，为什么还要设计 Raft

write-all:
  en:
    - Why not require every server to store a write?
    - One dead replica blocks all writes
    - How does Raft differ from synchronous replication or two-phase commit?
  zh:
    - 能不能要求所有节点都写入成功才返回
    - 一个副本宕机，所有写入都被阻塞
    - Raft 和全同步复制、两阶段提交有什么区别

async-primary:
  en:
    - Why not use a primary with a standby, as MySQL or Redis do?
    - Recent writes are missing after promoting the backup
    - What if the primary answers first and replicates later?
  zh:
    - 用 MySQL、Redis 那样的主从复制不行吗
    - 备库升为主库后，最近的写入丢了
    - 先返回成功再复制会怎样

read-write-quorums:
  en:
    - How does Raft differ from Dynamo or Cassandra quorums?
    - Are quorum reads and writes strongly consistent without a leader?
    - How do I choose N, R and W?
  zh:
    - Raft 和 Dynamo、Cassandra 的 quorum 有什么区别
    - 没有 Leader，只靠多数派读写能做到强一致吗
    - N、R、W 应该怎么取值

byzantine:
  en:
    - What if a server is malicious or has been hacked?
    - Can an attacker forge messages or fake a vote?
    - How does Raft differ from PBFT, and can a blockchain use it?
  zh:
    - 节点作恶或被攻击者控制了怎么办
    - 有人伪造消息或篡改日志会怎样
    - Raft 和 PBFT 有什么区别，能用于区块链吗

case-partial-partition:
  en:
    - What caused the Cloudflare etcd outage?
    - One follower cannot reach the leader, but both reach a third server
    - A faulty switch causes endless elections
    - Does Raft guarantee liveness under a partial partition?
  zh:
    - Cloudflare 的 etcd 事故是怎么回事
    - 一个 Follower 连不上 Leader，但和其他节点都通
    - 交换机故障导致不停地选举
    - 部分分区时 Raft 还能保证活性吗

case-ack-before-sync:
  en:
    - Has etcd ever lost data in the real world?
    - A single-node cluster lost a write after it was killed
    - Is a cluster of one server durable?
  zh:
    - etcd 真的丢过数据吗
    - 单节点集群被 kill 之后丢了写入
    - 单机部署能保证持久性吗

case-stale-after-election:
  en:
    - What did Jepsen find in Redis-Raft?
    - Keys are missing just after the whole cluster restarts
    - Has a missing no-op caused a real bug?
  zh:
    - Jepsen 在 Redis-Raft 里发现了什么
    - 整个集群重启后，短时间内读不到数据
    - 漏掉 no-op 引发过真实的 bug 吗
