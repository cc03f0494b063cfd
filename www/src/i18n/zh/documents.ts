import { type Phrase, part } from '../phrases.js';

/** Chinese for the engine's errors about documents (scenarios, recordings, traces) and rejected actions. */

const listed = (names = ''): string => names.replaceAll(', ', '、');

/** The kind of value that a field needs. */
const NEEDED: readonly Phrase[] = [
  [/^a whole number from (\S+) to (\S+)$/, (low, high) => `${low} 到 ${high} 的整数`],
  [/^a number of milliseconds from (\S+) to (\S+)$/, (low, high) => `${low} 到 ${high} 的毫秒数`],
  [/^a number from (\S+) to (\S+)$/, (low, high) => `${low} 到 ${high} 的数`],
  [/^a whole number$/, () => '整数'],
  [/^a number$/, () => '数'],
  [/^a name$/, () => '名称'],
  [/^a text$/, () => '文字'],
  [/^true or false$/, () => 'true 或 false'],
  [/^an object of rule names$/, () => '以规则名为键的对象'],
  [/^an object$/, () => '对象'],
  [/^a list of two$/, () => '两项的数组'],
  [/^a list$/, () => '数组'],
  [/^atLeast or atMost$/, () => 'atLeast 或 atMost'],
  [/^"(.+)"$/, (text) => `"${text}"`],
];

/** Where a JSON syntax error is. Browsers and the engine word this differently. */
const SYNTAX: readonly Phrase[] = [
  [/line (\d+) column (\d+)/, (line, column) => `第 ${line} 行第 ${column} 列有错`],
  [/at position (\d+)/, (at) => `第 ${at} 个字符处有错`],
  [/end of (?:JSON|data|the JSON|file|input)|EOF/i, () => '它在中途结束'],
];

/** Why a download failed. */
const LOADING: readonly Phrase[] = [
  [/^(\d{3})$/, (status) => `服务器返回 ${status}`],
  [/fetch|network|load failed/i, () => '网络不通，或地址不对'],
];

/** Why a design other than Raft does not support something. */
const LACKING: readonly Phrase[] = [
  [
    /^its messages have other kinds than those of Raft; name them by sender and receiver$/,
    () => '它的消息种类与 Raft 不同；请用发送者和接收者指明',
  ],
  [/^its messages have other kinds than those of Raft$/, () => '它的消息种类与 Raft 不同'],
  [/^its primary is fixed$/, () => '它的主节点是固定的'],
  [/^it has no primary$/, () => '它没有主节点'],
  [/^it knows no sessions that could catch up$/, () => '它没有可以追上进度的会话'],
  [/^it has no log$/, () => '它没有日志'],
  [/^it has no log to be replaced by a snapshot$/, () => '它没有可以用快照替换的日志'],
  [/^its servers are always the same$/, () => '它的节点始终不变'],
  [
    /^nobody hands over; an operator promotes a backup \(timeout\)$/,
    () => '不支持主动移交；由运维人员提升一个备份节点（timeout）',
  ],
  [/^its clocks are exact$/, () => '它的时钟总是准的'],
  [/^its disks write at once$/, () => '它的磁盘立刻写完'],
  [/^rules are those of Raft$/, () => '规则是 Raft 的规则'],
  [/^its servers keep a value at once$/, () => '它的节点立刻保存值'],
  [/^this is measured of Raft alone$/, () => '只有 Raft 才测量这一项'],
  [
    /^it has no terms, no log and no configuration, and the checker of Raft does not look at it$/,
    () => '它没有任期、日志和配置，Raft 的检查器不适用',
  ],
  [
    /^it knows no leases and no sessions; read in its own way \(readIndex\) or from a server's own copy \(local\)$/,
    () => '它没有租约和会话；请按它自己的方式读取（readIndex），或读某个节点自己的副本（local）',
  ],
];

export const DOCUMENTS: readonly Phrase[] = [
  [/^(\S+) could not be loaded: (.+)$/, (what, why) => `无法加载 ${what}：${part(LOADING, why)}`],
  [/^(.+) is needed here, not (.+)$/, (wanted, got) => `这里需要${part(NEEDED, wanted)}，而不是 ${got}`],
  [/^(.+) is needed here$/, (wanted) => `这里需要${part(NEEDED, wanted)}`],
  [/^this field is missing$/, () => '缺少这个字段'],
  [/^unknown field; known here: (.+)$/, (known) => `未知字段；这里已知：${listed(known)}`],
  [/^unknown field$/, () => '未知字段'],
  [/^this rule is there twice, in two spellings$/, () => '这条规则以两种写法出现了两次'],
  [/^(.+) is none of: (.+)$/, (got, known) => `${got} 不在其中：${listed(known)}`],
  [
    /^this is not (a whole trace in )?JSON: (.+)$/,
    (trace, why) => `这不是${trace ? '完整的轨迹 ' : ' '}JSON：${part(SYNTAX, why)}`,
  ],
  [
    /^the (?:document|trace) has (\d+) bytes, at most (\d+) are allowed$/,
    (size, most) => `文档有 ${size} 字节，最多允许 ${most}`,
  ],
  [/^the text has (\d+) bytes, at most (\d+) are allowed$/, (size, most) => `文字有 ${size} 字节，最多允许 ${most}`],
  [/^this build reads (?:\S+) of version (\S+), not (\S+)$/, (known, got) => `这里读版本 ${known}，读不了版本 ${got}`],

  [/^there is no action (".*")$/, (name) => `没有动作 ${name}`],
  [/^there is no condition (".*")$/, (name) => `没有条件 ${name}`],
  [/^there is no design (".*"); there are (.+)$/, (name, known) => `没有设计 ${name}；现有：${listed(known)}`],
  [/^(.+) is no rule; the rules are (.+)$/, (name, known) => `没有规则 ${name}；现有：${listed(known)}`],
  [
    /^(".*") is no name of what can break here; there are (.+)$/,
    (name, known) => `${name} 不是可检查的性质；现有：${listed(known)}`,
  ],
  [
    /^exactly one change is needed: (.+), or voters with learners$/,
    (known) => `须恰好有一项变更：${listed(known)}，或 voters 与 learners`,
  ],
  [/^conditions nest at most (\d+) deep$/, (most) => `条件最多嵌套 ${most} 层`],
  [/^(\S+) is not measured for each server$/, (name) => `${name} 不按节点测量`],
  [/^(\S+) needs a server$/, (name) => `${name} 需要指明节点`],

  [/^a cluster has 1 to (\d+) servers, not (\d+)$/, (most, got) => `集群有 1 到 ${most} 个节点，而不是 ${got}`],
  [
    /^(\d+) servers and (\d+) spares are more than (\d+)$/,
    (servers, spares, most) => `${servers} 个节点加 ${spares} 个备用节点，超过了 ${most}`,
  ],
  [/^a snapshot is taken after at least one entry$/, () => '至少有一个条目之后才能生成快照'],
  [/^a seed is at most (\d+)$/, (most) => `种子最大为 ${most}`],
  [/^(\d+) out of a thousand is more than all$/, (got) => `千分比 ${got} 超出范围`],
  [/^the shortest latency is longer than the longest$/, () => '最短延迟大于最长延迟'],
  [/^a client waits at least 1 ms$/, () => '客户端至少等待 1 ms'],
  [/^a client tries again at most (\d+) times$/, (most) => `客户端最多重试 ${most} 次`],
  [/^a load is 0 to (\d+) requests per second$/, (most) => `负载为每秒 0 到 ${most} 个请求`],
  [/^a load has at most (\d+) clients$/, (most) => `负载最多有 ${most} 个客户端`],
  [
    /^a load is an open loop \(requestsPerSecond\) or a closed one \(clients\)$/,
    () => '负载要么是开环（requestsPerSecond），要么是闭环（clients）',
  ],
  [/^a weight is at most (\d+)$/, (most) => `权重最大为 ${most}`],
  [/^at least one weight is above 0$/, () => '至少有一个权重大于 0'],
  [/^a load has 1 to (\d+) keys$/, (most) => `负载有 1 到 ${most} 个键`],
  [/^the load ends before it starts$/, () => '负载在开始之前就结束了'],
  [/^a clock rate is (\d+) to (\d+), not (\d+)$/, (low, high, got) => `时钟速率为 ${low} 到 ${high}，而不是 ${got}`],
  [
    /^a clock jumps by (-\d+) to (\d+) ms, not (-?\d+)$/,
    (low, high, got) => `时钟跳变 ${low} 到 ${high} ms，而不是 ${got}`,
  ],
  [
    /^a flapping link works and is cut for at least (.+) at a time$/,
    (least) => `时断时续的链路每次至少通或断 ${least}`,
  ],

  [/^a script has at most (\d+) lines, not (\d+)$/, (most, got) => `脚本最多 ${most} 行，而不是 ${got}`],
  [/^the id is too long$/, () => 'id 太长'],
  [/^a scenario has at most (\d+) variants, not (\d+)$/, (most, got) => `场景最多 ${most} 个变体，而不是 ${got}`],
  [
    /^the id of a variant is made of lowercase letters, digits and hyphens$/,
    () => '变体的 id 由小写字母、数字和连字符组成',
  ],
  [/^there are two variants (".*")$/, (id) => `有两个变体 ${id}`],
  [/^exactly one branch is needed here$/, () => '这里须恰好有一个分支'],
  [/^actions stand in the order of their steps$/, () => '动作须按步骤的顺序排列'],
  [/^actions stand in the order of their steps, up to (\d+)$/, (last) => `动作须按步骤的顺序排列，到第 ${last} 步为止`],
  [/^every branch but the first leaves one that comes before it$/, () => '除第一个外，每个分支都须从它之前的分支分出'],
  [/^this branch has no event (\d+)$/, (id) => `这个分支没有事件 ${id}`],
  [
    /^this branch has (\d+) steps, there is no step (\d+)$/,
    (count, step) => `这个分支有 ${count} 步，没有第 ${step} 步`,
  ],
  [/^a run has at most (\d+) branches$/, (most) => `一次运行最多有 ${most} 个分支`],
  [
    /^a run of (\d+) steps is too long, at most (\d+) are allowed$/,
    (got, most) => `${got} 步的运行太长，最多允许 ${most} 步`,
  ],
  [
    /^nothing is left to happen after step (\d+) of (\d+)$/,
    (step, steps) => `共 ${steps} 步，第 ${step} 步之后已没有可执行的事件`,
  ],

  [
    /^message (\d+) is not in flight: it was delivered or lost, or never sent$/,
    (id) => `消息 ${id} 不在途中：它已送达或丢失，或从未发出`,
  ],
  [/^no message in flight is (.+)$/, (which) => `途中没有这样的消息：${which}`],
  [/^name both ends of the link, or none for all links$/, () => '请写明链路的两端；都不写则指所有链路'],
  [
    /^a key has at least one character, none of them = or a control character$/,
    () => '键至少有一个字符，且不含 = 或控制字符',
  ],
  [/^a client's name has no control character in it$/, () => '客户端的名字不含控制字符'],
  [
    /^client (.+) belongs to the load and asks by itself; choose another name$/,
    (client) => `客户端 ${client} 属于负载，会自行发出请求；请换个名字`,
  ],
  [/^client (.+) has not written anything$/, (client) => `客户端 ${client} 还没有写过`],
  [/^client (.+) knows what became of its last write$/, (client) => `客户端 ${client} 知道上次写入的结果`],
  [/^S(\d+) does nothing but take a snapshot; wait until it is taken$/, (id) => `S${id} 正忙于生成快照；请等它完成`],
  [/^S(\d+) is primary already$/, (id) => `S${id} 已是主节点`],
  [/^S(\d+) is a backup; the primary copies$/, (id) => `S${id} 是备份；由主节点复制`],

  [/^the design (\S+) cannot do this: (.+)$/, (name, why) => `设计 ${name} 做不到：${part(LACKING, why)}`],
  [
    /^this is never true of the design (\S+): (.+)$/,
    (name, why) => `这在设计 ${name} 中永远不成立：${part(LACKING, why)}`,
  ],
  [/^the design (\S+) has no such setting; it is one of Raft$/, (name) => `设计 ${name} 没有这项设置；它属于 Raft`],
  [/^rules and what breaks without them are those of Raft$/, () => '规则及其保证的性质只适用于 Raft'],
  [
    /^(?:these servers follow Raft, which|this world is of Raft; the design \S+) has (?:a world|one) of its own$/,
    () => 'Raft 与其他设计使用不同的模拟器',
  ],
  [/^a round of copying begins some time after the last one$/, () => '复制间隔须大于零'],
  [
    /^a backup must bear a silence of more than (.+), the time between two rounds of copying$/,
    (time) => `备份节点的超时时间须大于复制间隔 ${time}`,
  ],
  [/^(\d+) servers cannot keep (\d+) copies$/, (servers, copies) => `${servers} 个节点存不下 ${copies} 份副本`],
  [/^at least one server keeps copies$/, () => '至少有一个节点保存副本'],
  [
    /^a quorum has 1 to (\d+) of the \d+ copies, not (\d+)$/,
    (most, got) => `法定人数为 ${most} 份副本中的 1 到 ${most} 份，而不是 ${got}`,
  ],
];
