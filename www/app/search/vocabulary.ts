// The words that the search ignores, treats as equal or takes for a concept. English ones match in any regular inflection.

/** Words that say nothing about which lesson is meant. */
export const FILLERS = `
  a about actually also am an and any anything are as at be because been being but by can cannot could did do does doesn
  don e each even ever exactly explain for from g get got had happen has have how i if in into is isn it its just like may
  me mean might must my need of on or our please purpose question really s shall should since so some something such t than
  that the their them then there these they thing this those to understand use us was way we were what when where whether
  which while who why will with won would wouldn you your raft algorithm protocol paper section
  的 了 吗 呢 吧 啊 是 在 和 与 或 把 被 就 都 也 还 又 会 能 要 有 对 给 中 里 时 它 我 这 那 个 一个 某个 这个 那个 这些 那些 它们
  我们 什么 为什么 为何 怎么 怎么办 怎样 怎么样 如何 是否 是不是 会不会 能不能 要不要 有没有 需不需要 行不行 可以 可能 能否 需要
  应该 必须 如果 那么 但是 但 而 或者 还是 以及 因为 所以 时候 情况 问题 请问 请教 哪 哪些 哪个 进行 发生 出现 导致 造成 已经 到底
  作用 有什么用 意思 理解 处理 使用 算法 协议 论文 机制 啥 为啥 咋 咋办 嘛 呀 干嘛 干什么 做什么 怎么回事 万一 假如 假设 要是 的话
  突然 一下 这样 这种 那种 然后 而且 其实 究竟 具体 关于 对于 疑问 有人 大家 是什么 开始 某些 有些 一些 原理`
  .trim()
  .split(/\s+/);

/** Everyday words that tell no lesson from another. */
export const GENERAL = `
  anybody anyone become became come came go goes went gave give given good bad help him his her he she here kind know knew known let
  look made make much now ok okay out over people put quite rather said say see saw seem seen somebody somehow someone sort start
  still suddenly suppose sure take taken took tell told think thought too try turn up very want well wonder yes`
  .trim()
  .split(/\s+/);

/**
 * Adjectives whose forms in -er and -est count as the adjective itself. A rule for all words would take "leader" for "lead" and
 * "request" for "requ". "late" and "early" are left out, since "later", "latest" and "earlier" mean something else here.
 */
export const ADJECTIVES = `
  big brief busy cheap close costly deep easy fast few flaky fresh full great hard healthy heavy high large lazy light long loose
  low near new noisy old quick quiet rare risky safe short simple slow small soon stale strict strong tight tiny weak wide young`
  .trim()
  .split(/\s+/);

/** Words that say where something happens. Most questions have some, and they rarely tell which lesson is meant. */
export const SETTING = 'server cluster system etcd consul'.split(' ');

/** Before a word of the setting, a number belongs to the setting too. */
export const NUMBERS = 'one two three four five seven'.split(' ');

/** Roles and small words. They help to rank the lessons, but with the setting they do not yet make a question. */
export const BACKGROUND = `
  leader follower candidate client replica after again all always another before keep never no not only other own without
  一次, 一直, 之前, 之后, 任何, 其他, 无法, 没有, 自己, 不能, 不会`;

/** Each row lists words with one meaning. The first stands for all of them, in the manual's search too. */
export const SYNONYMS = [
  'server, node, machine, peer, host, 节点, 结点, 服务器, 机器, 参与者, 主机, 实例',
  'leader, leadership, 领导者, 领导人, 领导, 主节点, 领袖, 群首',
  'follower, 跟随者, 追随者, 从节点, 备机, 从机, 跟从者',
  'candidate, 候选人, 候选者, 竞选者',
  'learner, non voting, nonvoting, 学习者',
  'client, 客户端',
  'cluster, 集群',
  'term, 任期, 任期号, 任期数',
  'log, 日志',
  'entry, 条目, 日志项, 条日志',
  'index, 索引',
  'statemachine, state machine, fsm, 状态机',
  'state, 状态',
  'elect, 选举, 选主, 竞选, 选出, 当选, reelect, 选上, 推选, 大选',
  'vote, 投票, 选票, 票, ballot, 拉票',
  'majority, quorum, half, more than half, most, 多数派, 大多数, 多数, 过半, 半数, 一半, 超过半数, 半数以上, 大部分, 法定人数',
  'minority, 少数派, 少数',
  'commit, 提交',
  'uncommitted, 未提交, not committed, 没提交, 没有提交',
  'apply, 应用',
  'execute, 执行',
  'append, 追加',
  'replicate, 复制',
  'replica, 副本',
  'persist, save, stable storage, 持久化, 持久, 保存, 落盘, 存盘',
  'fsync, flush, 刷盘',
  'disk, 磁盘, 硬盘, hard drive, ssd, hdd, 盘',
  'crash, die, died, dying, dead, kill, down, go down, goes down, went down, gone, offline',
  'crash, 宕机, 崩溃, 挂了, 挂掉, 挂, 宕, 死机, 死了, 死掉, 停了, 停掉, 停机, 离线',
  'stuck, hang, hung, stall, block, unavailable, nothing works, not work, stop working, 卡住, 卡死, 阻塞, 不可用',
  'fail, failure, 失败, 故障',
  'restart, reboot, 重启, 再启动, 重新启动, 重起',
  'recover, recovery, restore, rebuild, rebuilt, 恢复, 重建',
  'partition, 分区, 网络分区',
  'isolated, disconnected, cut off, unreachable, 隔离, 失联, 断网, 连不上, 联系不上, 孤立, 掉线, 脱网',
  'stepdown, step down, resign, 退位, 下台, abdicate, stand down, step aside, 卸任, 下野',
  'timeout, time out, 超时',
  'timer, 定时器, 计时器',
  'heartbeat, 心跳',
  'random, randomize, randomise, 随机',
  'snapshot, 快照',
  'compact, 压缩',
  'truncate, 截断, 截掉',
  'delete, discard, erase, no longer has, no longer have, 删除, 删掉, 丢弃, 清理, 已经没有',
  'overwrite, overwritten, 覆盖, overwrote, 覆写, 冲掉',
  'conflict, mismatch, 冲突',
  'lose, lost, loss, 丢失, 丢, 丢掉, 遗失',
  'configuration, config, 配置',
  'member, membership, 成员',
  'add, adding, added, join, 添加, 加入, 新增, 增添, 加一台, 加一个',
  'remove, get rid of, 去掉, 移除, 移出, 剔除, 踢掉, 踢出, 摘除',
  'read, 读, 读取',
  'write, written, wrote, 写, 写入',
  'request, 请求',
  'reply, respond, response, answer, 响应, 回复, 回应, 应答, 答复',
  'send, sent, 发送',
  'receive, 收到, 接收, 接收到',
  'reject, refuse, deny, 拒绝, decline, 驳回',
  'retry, resend, 重试, 重发, 重新尝试, retransmit, try again, 重传, 再试',
  'duplicate, 重复',
  'wait, 等待',
  'reset, 重置, 重设, 刷新, 重新计时',
  'increase, increment, grow, rise, 增长, 增加, 递增, 上涨, 增大, 变大, 自增',
  'value, data, 值, 数据',
  'long, 很久, 长时间, 最长, 更长, 较长, 太长, 过长, 很长, 太久',
  'behind, lag, 落后, trail, 滞后, 掉队',
  'late, delayed, 迟到',
  'old, previous, earlier, earliest, former, prior, 旧, 老, 前任, 上一任',
  'new, 新',
  'stale, outdated, 过期, out of date, obsolete, 过时, 陈旧',
  'high, great, 更高, 最高, 较高, 太高, 很高',
  'large, big, huge, 更大, 最大, 较大, 太大, 很大, 过大',
  'low, 更低, 最低, 较低, 太低, 很低',
  'small, tiny, 更小, 最小, 较小, 太小, 很小, 过小',
  'short, brief, 最短, 更短, 较短, 太短, 过短, 很短',
  'slow, sluggish, laggy, 慢, 缓慢, 迟缓',
  'fast, quick, rapid, speedy, 快, 快速, 迅速',
  'latest, most recent, more recent, up to date, 最新, 较新, 更新的',
  'postpone, defer, put off, push back, hold off, stave off, 推迟, 延后, 延缓, 推后',
  'latency, 延迟, 时延, 延时',
  'throughput, 吞吐, 吞吐量',
  'broken, broke, corrupt, damage, 损坏, 坏, 坏掉, 报废, 损毁',
  'forget, forgot, forgotten, 忘, 忘记, 忘掉, 遗忘',
  'empty, blank, 空的, 为空, 空白',
  'twice, 两次, 两遍',
  'tie, tied, 平票, 平局',
  'rollback, roll back, 回滚',
  'rejoin, reconnect, come back, comes back, came back, 重新加入, 重新连上, 重连, 回来',
  'pause, 暂停, 停顿',
  'network, 网络',
  'message, 消息, 报文',
  'memory, ram, 内存',
  'command, 命令, 指令',
  'error, 错误, 报错, 出错',
  'order, 顺序, 次序',
  'change, 变更, 修改, 改变, 更改',
  'replace, swap, 替换, 更换, 换掉',
  'choose, chose, chosen, pick, 选择, 挑选',
  'interval, 间隔',
  'strong, 强',
  'evennumber, even number, 偶数, 双数',
  'oddnumber, odd number, 奇数, 单数',
  'same, equal, identical, 相同, 相等, 同样, 同一, 一样',
  'prevent, avoid, 防止, 避免',
  'guarantee, ensure, 保证, 确保',
  'all, every, everything, 所有, 全部',
  'one, 一台',
  'two, 2, 两个, 两台',
  'three, 3, 三个, 三台',
  'four, 4, 四个, 四台',
  'five, 5, 五个, 五台',
  'differ, difference, versus, vs, 区别, 不同, 差别, 差异',
  'linearizable, linearizability, linearisable, 线性一致, 线性一致性',
  'consistent, consistency, 一致, 一致性',
  'inconsistent, diverge, 不一致',
  'lease, 租约',
  'clock, 时钟, 系统时间',
  'session, 会话',
  'performance, 性能, 效率',
  'safe, safety, 安全, 安全性',
  'proof, prove, 证明',
  'byzantine, 拜占庭',
  'figure, fig, 图',
  'noop, no op, 空日志, 空条目',
  'prevote, pre vote, 预投票',
  'appendentries, append entries, appendentry',
  'requestvote, request vote, vote request, 投票请求',
  'installsnapshot, install snapshot, 安装快照',
  'readindex, read index',
  'commitindex, commit index',
  'nextindex, next index',
  'matchindex, match index',
  'lastapplied, last applied',
  'votedfor, votefor',
].map((row) => row.split(', '));

/**
 * For each concept, as the lessons name it, the words of someone who does not know that name. A query with one of them also asks
 * for the concept. Unlike a synonym, the word keeps its own meaning. `a + b` stands for these words or their synonyms, in either
 * language and any order, close together.
 */
export const EVERYDAY_WORDS: Record<string, string> = {
  // The log and the state machine
  consensus: 'agree, agreement, same page, 达成一致, 商量, 协商, 意见统一',
  'total order': 'who goes first, what order, which order, race condition, interleave, 先后, 排序, 排队, 竞态',
  concurrent: 'simultaneous, same time, same moment, 同一时间, 同一时刻, 一起写',
  deterministic: 'nondeterministic, unpredictable, side effect, random + command, 副作用, 不可预测',
  log: 'journal, ledger, diary, 账本, 流水账',
  'failed command': `throws an, an exception, invalid + command, illegal + command, error + execute, fail + execute,
    抛异常, 非法, 不合法`,
  rollback: 'undo, revert, take back, retract, withdraw, abort, call off, 撤销, 撤回, 反悔, 收回, 作废',
  'flow control': `overwhelm, flood, swamp, overload, throttle, rate limit, pile up, congestion, drown, 限流, 限速,
    堆积, 过载, 压垮, 拥塞, 吃不消, 扛不住`,
  scalability: `scale out, more + server, hundred + server, thousand + server, dozen + server, 加机器, 堆机器,
    横向扩展, 越多越, 上百, 上千`,
  throughput: 'qps, tps, iops, per second, capacity, 每秒, 并发量',

  // Persistence
  'crash recovery': 'boot, power cycle, bring back, revive, resurrect, back online, 开机, 复活, 拉起, 重新上线',
  persist: 'remember, write down, durable, nonvolatile, 记住, 记得, 记下, 存下, 存起来',
  'double vote': 'vote + twice, forget + vote, 一票多投, 投两票, 多投',
  'power loss': `blackout, power cut, power outage, power off, power goes, power went, pull the plug, electricity,
    停电, 没电, 拔电源, 跳闸`,
  'disk loss': `reformat, reinstall, reimage, format + disk, broken + disk, replace + disk, new + disk, delete + disk,
    lose + disk, 格式化, 重装, 误删, 换盘, 删库, 失忆`,
  batching: `bundle, bulk, coalesce, amortize, combine + write, merge + write, 打包, 攒一批, 攒起来, 组提交, 凑一批,
    合并写, 成批`,
  'parallel write': 'meanwhile + disk, simultaneous + disk, own + disk, 边写边发, 自己 + 磁盘',

  // Majorities
  'single point of failure': 'redundancy, redundant, spare, one machine enough, 冗余, 只有一台, 只用一台',
  beginner:
    'newbie, novice, eli5, raft tutorial, raft intro, raft basics, introduction to raft, 新手, 初学, 小白, 科普',
  'fault tolerance': 'withstand, resilient, afford + lose, many + crash, many + fail, 扛住, 挂几, 坏几, 挂多少, 承受',
  'cluster size': `how many servers, how many machines, how many replicas, how many members, four + server,
    six + server, large + cluster, small + cluster, few + server, 几台, 多少台, 几个节点, 多少个节点,
    节点数量, 节点个数`,
  'two servers': 'pair + server, couple + server, two + replica, 俩, 双节点, 一主一备, 一主一从',
  'quorum loss': `survivor, last one standing, majority + crash, majority + fail, majority + lose, enough + alive,
    只剩, 幸存, 凑不够, 凑不齐, 不够半数`,
  'quorum intersection': 'in common, 51, fifty percent, 重叠, 重合, 相交, 公共节点',
  partition: `netsplit, cable, unplug, split + network, cut + network, broken + network, 网线, 光缆, 光纤, 断开, 割裂,
    网络中断, 网断`,
  'split brain': `two leaders, 2 leaders, 两个 leader, 两个领导, multiple + leader, several leaders, both leaders,
    dual + leader, rival + leader, two + master, 多主, 双主, 两个主, 多个 leader, 多个领导, 各自为政`,
  'partition heals': `reunite, mend, repair + network, fix + network, recover + network, recover + partition,
    rejoin + network, 愈合, 网络好了, 网络通了`,

  // Elections
  leader: 'master, boss, chief, coordinator, captain, in charge, 老大, 头儿, 协调者, 主库, 说了算',
  follower: 'slave, secondary, subordinate, 小弟, 从库, 下属',
  'leader election': 'campaign, nominate, appoint, choose + leader, choose + master, choose + boss, 推举, 参选, 选老大',
  term: 'epoch, era, reign, tenure, 纪元, 朝代, 届',
  heartbeat: 'ping, keepalive, keep alive, pulse, health check, sign of life, 保活, 探活, 健康检查',
  timer: 'countdown, stopwatch, alarm, deadline, 倒计时, 闹钟',
  'election outcome': 'concede, loser, defeat, lose + election, candidate + lose, 败选, 输了, 输掉, 认输, 没选上',
  'reset election timer': `postpone + election, delay + election, suppress + election, prevent + election,
    postpone + timeout, extend + timeout, reset + countdown, refresh + timer, renew + timer, snooze, 抑制,
    阻止 + 选举`,
  'split vote': `stalemate, dead heat, tiebreak, a draw, deadlock + election, deadlock + vote, equal votes,
    same number of votes, 分票, 打平, 平手, 僵局, 僵持, 势均力敌, 不分胜负, 一样多`,
  'randomized timeout': 'dice, coin, stagger, reroll, 骰子, 错开, 打散',
  'vote again': 'revote, change + mind, change + vote, switch + vote, 改投, 改主意, 再投',
  'higher term': 'large + term, 任期大, 任期高',
  'stale term':
    'low + term, small + term, stale + term, ancient + message, stale + message, old + message, 任期低, 任期小',
  'step down': `demote, dethrone, overthrow, oust, unseat, topple, retire, relinquish, 罢免, 推翻, 降级, 降为, 赶下,
    篡位`,
  'pre-vote': `straw poll, dry run, trial + election, mock + election, needless + election, unnecessary + election,
    term + skyrocket, term + explode, term + inflate, term + climb, 试探, 预选, 飙升, 暴增, 疯涨`,
  'disruptive server': `troublemaker, disturb, interrupt + leader, interfere, harass, pester, annoy, 捣乱, 骚扰, 打扰,
    扰乱, 搅局`,
  'isolated leader': `leader + alone, leader + lonely, leader + stranded, leader + lone, 光杆司令, 孤岛, 落单,
    孤家寡人`,
  'timeout tuning': `millisecond, impatient, too sensitive, false alarm, false positive, churn, thrash,
    frequent + election, constant + election, constantly + election, 误判, 太敏感, 调参, 调优, 频繁选, 频繁换`,
  'failure detection': 'notice + crash, detect + crash, detect + fail, still alive, 感知, 察觉, 还活着',
  'one-way link': `unidirectional, half open, half duplex, deaf, mute, inbound, outbound, 单通, 单边, 只出不进,
    只进不出, 只能发, 只能收`,
  'flapping link': `intermittent, unstable + network, unreliable + network, flaky + network, spotty, on and off,
    时断时续, 时好时坏, 不稳定`,
  leaderless: 'decentralized, peer to peer, democratic, without + leader, 去中心, 无中心, 对等',
  'round trip': 'hop, back and forth, 来回, 几跳',

  // Replication and commitment
  'log replication': `propagate, broadcast, distribute + entry, copy + entry, lifecycle, life of a, journey,
    end to end, 同步日志, 日志同步, 广播, 分发, 传播, 全过程`,
  committed: 'is final, becomes final, irrevocable, set in stone, 敲定, 板上钉钉, 定下来',
  'slow follower': `slow + replica, slow + server, slow + member, weak + server, laggard, slowpoke, dawdle,
    unresponsive, weakest link, hold up, hold back, drag, 拖后腿, 拖累, 短板, 木桶`,
  'packet loss': 'lossy, drop + message, drop + packet, lose + message, 包丢, 丢包',
  'log repair': `reconcile, resync, realign, out of sync, back in sync, fix + log, disagree + log, 对不上, 纠正, 修正,
    修补, 补上, 对齐`,
  'nextIndex matchIndex': 'bookmark, cursor, pointer, keep track, how far, 进度, 指针, 游标, 复制到哪, 同步到哪',
  'fast log backtracking': `rewind, back up faster, step back, walk back, jump back, one by one, 回溯, 往回, 倒着,
    逐条, 一条一条, 一条条`,
  'reordered messages': 'wrong order, shuffle, jumble, overtake, scramble, udp, 颠倒, 后发先至, 打乱, 错序',
  holes: 'skip + index, contiguous, consecutive, 不连续, 是连续, 必须连续, 缺口, 跳号, 断档',
  'election restriction': `eligible, ineligible, qualify, entitled, behind + elect, behind + win, stale + candidate,
    latest + log, fresh + log, 资格, 门槛, 够格`,
  'longer log': 'most entries, more entries, large + log + win, short + log, 日志多, 日志最多, 条目最多, 日志长',
  'inherited entries': 'leftover, left over, left behind, predecessor, orphan, carry over, 遗留, 残留, 留下的, 烂摊子',
  'no-op': `dummy, placeholder, nop, barrier, empty + command, empty + entry, useless + entry, 占位, 空命令, 空指令,
    空记录`,
  'uncommitted entry': `limbo, half done, half finished, halfway, tentative, unconfirmed, pending + entry, 悬而未决,
    半途, 写了一半`,
  'lost write': 'vanish, disappear, evaporate, lose + data, missing + data, 消失, 不见, 没了, 蒸发',
  'GC pause': `freeze, frozen, froze, asleep, sleep, suspend, hibernate, hiccup, glitch, stop the world, wake, woke,
    假死, 僵死, 僵尸, 睡, 休眠, 挂起, 冻结, 卡顿, 苏醒, 垃圾回收`,
  'safety proof': 'theorem, convince, formal, mathematical, rigorous, 正确性, 推导, 论证, 数学, 定理, 凭什么',

  // Clients and reads
  client: 'user, caller, customer, app, 用户, 调用方, 业务方',
  'unknown outcome': `unsure, uncertain, in doubt, did it go through, went through, silence, never + reply,
    never + hear, 没回音, 石沉大海, 成没成功, 成功没, 有没有成功, 不知道结果`,
  redirect: `proxy, route, reroute, load balancer, locate + leader, discover + leader, find the leader,
    who is the leader, which is the leader, wrong server, wrong node, 找错, 发错, 连错, 路由, 代理, 负载均衡, 转给,
    找主`,
  'duplicate request': `double charge, double click, double spend, dedupe, dedup, resubmit, charge + twice,
    pay + twice, execute + twice, apply + twice, request + twice, repeat + request, 扣两次, 扣了两次, 防重, 判重,
    多次执行, 执行多次`,
  read: 'query, fetch, lookup, look up, retrieve, 查询, 查到, 查数据',
  write: 'insert, 插入, 更新数据',
  'stale read': 'old + data, stale + data, dirty + read, cache + read, wrong + value, latest + read, 读不到最新, 脏读',
  ReadIndex: `cheap + read, fast + read, optimize + read, skip + log + read, bypass + log, 不走日志, 绕过日志,
    不写日志, 加速读`,
  'clock drift': `ntp, wall time, leap second, wrong + clock, slow + clock, fast + clock, wrong + time, 时间不准, 时间不一,
    钟不准, 时间不同步, 对时, 校时, 时间跳变, 回拨, 闰秒`,
  'follower read': `offload, read + replica, read + slave, read + secondary, read + near, read + close, 就近, 分流,
    分摊, 读从`,
  'consistency models': `causal, weak + consistency, weak + guarantee, level + consistency, back in time, time travel,
    因果, 弱一致, 一致性级别, 时光倒流`,
  linearizability: 'atomic, single copy, one copy, instantaneous, knossos, strict + consistency, 原子, 瞬间生效',
  ZooKeeper: 'zk, 动物园',

  // Snapshots
  snapshot: 'dump, savepoint, save point, image, photo, 镜像, 存档, 转储',
  'log compaction': `trim, prune, purge, clean up, cleanup, housekeeping, shrink + log, delete + old + log,
    delete + old + entry, throw away, retention, 裁剪, 瘦身, 精简, 修剪, 清除, 回收日志`,
  'log size': `bloat, balloon, disk space, out of space, full + disk, huge + log, endless + log, infinite + log, 膨胀,
    撑爆, 爆满, 写满, 磁盘满, 空间不, 越来越大`,
  InstallSnapshot: `far + behind, way behind, ship + snapshot, transfer + snapshot, download + snapshot, full + sync,
    long + offline, week + offline, day + offline, month + offline, 全量, 差太多, 落后太多`,
  'copy-on-write': `nonblocking, non blocking, snapshot + pause, snapshot + freeze, snapshot + stall,
    snapshot + background, snapshot + serve, 边写边, 不停服, 后台`,

  // Membership
  'membership change': `resize, reconfigure, expand + cluster, enlarge, shrink + cluster, downsize, migrate, relocate,
    replace + server, 迁移, 搬迁, 搬家, 伸缩, 扩充, 缩减`,
  member: 'roster, lineup, 名单',
  'joint consensus': `transitional + configuration, intermediate + configuration, two + step + change,
    two + phase + change, 过渡, 共同一致, 中间状态, 中间配置`,
  'catch up': `newcomer, warm up, up to speed, onboard, fresh + server, empty + server, 新来的, 新人, 预热, 赶上,
    追平, 跟上`,
  'removed server': 'kick, evict, expel, banish, eject, decommission, 开除, 除名, 驱逐, 下线',
  learner: `spectator, bystander, apprentice, trainee, passive, witness, shadow, without + vote, 旁听, 旁观, 观察者,
    见习, 实习, 只同步, 无投票权`,
  'leadership transfer': `hand off, handoff, switchover, successor, pass the baton, drain, prefer + leader,
    move + leader, priority, manual + leader, planned maintenance, 让位, 禅让, 交接, 移交, 让贤, 接班, 转让, 优先级,
    手动切`,
  failover: 'take over, takes over, took over, takeover, fail over, 接管, 接替, 顶上',

  // Other designs and real failures
  'write-all': `unanimous, unanimity, wait + everyone, wait + everybody, 2pc, wait + all + replica, 全票, 全员,
    一致同意, 一个不少`,
  'asynchronous replication': `async, fire and forget, postgres, postgresql, binlog, semi sync, lazy + replicate,
    半同步, 主备, 热备`,
  Dynamo: 'riak, scylla, dynamodb, sloppy, tunable, 可调',
  Byzantine: `cheat, lie, lied, lying, liar, dishonest, deceive, deceptive, fraud, falsify, tamper, spoof, bogus,
    counterfeit, impostor, imposter, impersonate, pretend, rogue, evil, traitor, betray, sabotage, adversary, hostile,
    hacker, compromised, hijack, untrusted, untrustworthy, misbehave, bad actor, bribe, collude, security, virus,
    malware, 造假, 作弊, 撒谎, 说谎, 骗, 欺诈, 作假, 虚假, 假消息, 假数据, 谎报, 冒充, 假冒, 伪装, 叛徒, 叛变, 背叛,
    内鬼, 内奸, 坏人, 使坏, 黑客, 被黑, 入侵, 劫持, 不诚实, 不老实, 不可信, 串通, 病毒`,
  postmortem: `incident, real life, real world, war story, horror story, case study, disaster, 事故, 案例, 踩坑, 翻车,
    教训, 真实`,
  'single node': 'standalone, solo, single + machine, 单机, 单节点, 单实例, 单副本',
};
