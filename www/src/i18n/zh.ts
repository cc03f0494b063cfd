import type { Hit } from '../model/breakpoints.js';
import type {
  Appearance,
  FrameMessage,
  FrameServer,
  Happening,
  MessageKind,
  MessageView,
  RuleName,
  RuleView,
  ServerView,
  Words,
} from '../model/index.js';
import type { Mark } from '../model/timeline-marks.js';
import type { Strings } from './index.js';
import { decimal, tenths } from './numbers.js';
import { client } from './zh-client.js';
import { cluster } from './zh-cluster.js';
import { chineseCondition } from './zh-conditions.js';
import { chineseError } from './zh-errors.js';
import { chineseBlock, chineseEvent, chineseMessage } from './zh-events.js';
import { INVARIANTS } from './zh-facts.js';
import { logs } from './zh-logs.js';
import { tour } from './zh-tour.js';

/** 简体中文。协议本身的名称（RequestVote、nextIndex ……）沿用论文原文。 */
export const zh: Strings = {
  tag: 'zh-Hans',
  /** 场景文字的中文版本；没有时用英文。 */
  words: (text: Words): string => text.zh ?? text.en,

  // ------------------------------------------------------------ servers
  role: {
    follower: '跟随者',
    preCandidate: '预候选人',
    candidate: '候选人',
    leader: '领导者',
    crashed: '已崩溃',
    paused: '已冻结',
  } as Record<Appearance, string>,
  roleLetter: { follower: 'F', preCandidate: 'P', candidate: 'C', leader: 'L', crashed: '✕', paused: '‖' } as Record<
    Appearance,
    string
  >,
  term: '任期',
  termShort: (term: number): string => `T${term}`,
  votedFor: (id: number): string => `投给 S${id}`,
  votes: (granted: number, voters: number): string => `得票 ${granted}/${voters}`,
  serverLabel: (server: FrameServer, look: Appearance): string =>
    `S${server.id}，${zh.role[look]}，任期 ${server.term}，日志到 ${server.lastIndex}，已提交到 ${server.commitIndex}`,
  serverTitle: (id: number, look: Appearance): string => `服务器 ${id} · ${zh.role[look]}`,
  ringLabelCompact: '集群。上下键在服务器、消息和链路之间移动。',
  ringLabel:
    '集群。用上下方向键在服务器、消息和链路之间移动；圈住一些服务器或在它们之间划线可将其切开；从一台服务器拖到另一台可改变两者的链路。',

  // ------------------------------------------------------------ messages and links
  messageLabel: (message: FrameMessage, kind: string): string =>
    `${kind}，从服务器 ${message.from} 到 ${message.to}，任期 ${message.term}${message.success < 0 ? '' : message.success === 1 ? '，同意' : '，拒绝'}${message.entries > 0 ? `，${message.entries} 个条目` : ''}`,
  messageName: (message: { kind: MessageKind; from: number; to: number; id: number }): string =>
    `S${message.from} 到 S${message.to} 的 ${message.kind}（消息 ${message.id}）`,
  linkTitle: (a: number, b: number): string => `链路 S${a} – S${b}`,
  messageGone: '这条消息已经送达或丢失。',
  more: (count: number): string => `还有 ${count} 条`,
  held: '扣留中',
  arrives: (timeMs: number): string => `${zh.ms(timeMs)} 到达`,
  deliver: '送达',
  drop: '丢弃',
  duplicate: '复制',
  delay: (ms: number): string => `+${ms} 毫秒`,
  hold: '扣留',
  release: '放行',
  cut: '切断',
  mend: '修复',
  cutOneWay: (a: number, b: number): string => `仅切断 S${a} → S${b}`,
  mendOneWay: (a: number, b: number): string => `修复 S${a} → S${b}`,
  legendLabel: '消息的形状',
  legend: {
    requestVote: 'RequestVote',
    preVote: 'PreVote',
    appendEntries: 'AppendEntries',
    heartbeat: '心跳',
    yes: '回复：同意',
    no: '回复：拒绝',
    installSnapshot: 'InstallSnapshot',
    timeoutNow: 'TimeoutNow',
    readIndex: 'ReadIndex',
  },

  // ------------------------------------------------------------ inspector
  nothingSelected: '请选择一台服务器、一条消息或一条链路。',
  crash: '崩溃',
  restart: '重启',
  pauseServer: '冻结',
  resume: '解冻',
  timeout: '触发超时',
  heartbeat: '立即发心跳',
  propose: '在此提议',
  proposal: (index: number): string => `p=${index}`,
  none: '无',
  onDisk: (value: string | number): string => `（磁盘上：${value}）`,
  lastEntry: (index: number, term: number): string => (index === 0 ? '空' : `索引 ${index}，任期 ${term}`),
  leaderKnown: '所知的领导者',
  voters: '投票成员',
  configuration: ({ voters, votersOutgoing, learners }: ServerView['configuration']): string =>
    [
      servers(voters),
      votersOutgoing.length > 0 ? `以及 ${servers(votersOutgoing)} 的多数派（联合共识）` : '',
      learners.length > 0 ? `学习者 ${servers(learners)}` : '',
    ]
      .filter((part) => part !== '')
      .join(' · ') || '不属于任何集群',
  snapshot: '快照',
  snapshotFact: ({ lastIncludedIndex, lastIncludedTerm, bytes }: NonNullable<ServerView['snapshot']>): string =>
    `到索引 ${lastIncludedIndex}，任期 ${lastIncludedTerm}，${bytes} 字节`,
  takingSnapshot: '正在生成快照',
  upTo: (index: number): string => `到索引 ${index}`,
  lease: '租约',
  leaseHeld: '有效：读操作无需一轮心跳',
  progressWord: ({ state, snapshot, catchUp }: ServerView['progress'][number]): string =>
    [
      snapshot ? `${state} ${snapshot.sent} / ${snapshot.total} 字节` : state,
      catchUp ? `学习者，${catchUp.rounds} 轮${catchUp.caughtUp ? '，已追上' : ''}` : '',
    ]
      .filter((part) => part !== '')
      .join(' · '),
  progressCaption: '这位领导者对其他服务器的了解',
  peer: '对方',
  progressState: '状态',
  stateMachine: '状态机',
  empty: '空',
  sentAt: '发送于',
  arrivesAt: '到达于',
  whySent: '为什么发送它？',

  // ------------------------------------------------------------ events
  stallTitle: '为什么没有动静？',
  why: '为什么？',
  happened: (event: Happening): string => chineseEvent(event),
  messageLine: ({ data }: MessageView): string => chineseMessage(data),
  hindrances: ({ id, commitBlock, transferBlock, readBlock }: ServerView): string[] => [
    ...(commitBlock ? [chineseBlock.commit(id, commitBlock)] : []),
    ...(transferBlock ? [chineseBlock.transfer(id, transferBlock)] : []),
    ...(readBlock ? [chineseBlock.read(id, readBlock)] : []),
  ],
  close: '关闭',

  // ------------------------------------------------------------ transport
  transportLabel: '播放',
  play: '播放',
  pause: '暂停',
  toStart: '回到开头',
  toEnd: '到已运行部分的末尾',
  stepBack: '后退一步',
  stepForward: '前进一步',
  stepOf: (step: number, head: number): string => `第 ${step} 步，共 ${head} 步`,
  scrubber: '运行中的时刻',
  speed: '速度',
  speedValue: (speed: number): string => {
    if (speed === Number.POSITIVE_INFINITY) return '全速';
    if (speed < 0.95) return `实时的 1/${Math.round(1 / speed)}`;
    return speed < 1.05 ? '实时' : `实时的 ${Math.round(speed)} 倍`;
  },
  hurry: '平静，加速',
  hurryHint: '没有传输中的消息：这一段以六倍速度播放',
  ms: (timeMs: number): string => `${tenths(timeMs)} 毫秒`,
  fork: '分叉',
  markName: ({ kind, term, server, broken }: Mark): string =>
    `${MARKS[kind]}${broken ? `：${zh.invariantName(broken.invariant, broken.name)}` : ''}${kind === 'election' || kind === 'leader' ? `，任期 ${term}` : ''}${server === null ? '' : `，S${server}`}`,
  noMark: (direction: number): string => (direction > 0 ? '之后没有标记。' : '之前没有标记。'),
  forkHint: '从这一刻开一条新分支；旧分支保留',
  branch: '分支',
  branchTitle,

  // ------------------------------------------------------------ faults and clients
  faultsLabel: '故障',
  partition: '分区',
  heal: '恢复',
  partitionTitle: '把集群切开',
  partitionHint:
    '用数字键或在这里选出一侧，然后按 Enter。也可以在环上划一条线，或圈住一些服务器。M 选中有焦点的服务器。',
  cutApart: '切开',
  cancel: '取消',
  client: '客户端',
  writeLabel: '以客户端身份发出请求',
  key: '键',
  value: '值',

  cluster,
  form: client,
  logs,
  tour,
  panelWords: () => import('./zh-panels.js').then(({ panelWords }) => panelWords),
  author: () => import('./zh-author.js').then(({ author }) => author),
  contrast: () => import('./zh-contrast.js').then(({ contrast }) => contrast),

  // ------------------------------------------------------------ rules, violations, expectations
  modified: (count: number): string => `改动过的 Raft：关闭了 ${count} 条规则`,
  modifiedWithout: (rules: RuleName[]): string =>
    `改动过的 Raft：已关闭 ${rules.slice(0, 2).join('、')}${rules.length > 2 ? ' 等' : ''}`,
  checks: '检查项',
  modifiedHint: (rules: string[]): string => `这不是论文中的 Raft。关闭过：${rules.join('；')}`,
  tryRule: (name: string, on: boolean): string => `${name}：${on ? '开' : '关'}`,
  ruleName: (rule: RuleName): string => RULES[rule]?.[0] ?? rule,
  ruleProtects: ({ name, protects }: RuleView): string => RULES[name]?.[1] ?? protects,
  section: (text: string): string => text.replace('dissertation', '博士论文'),
  invariantName: (id: string, name: string): string => INVARIANTS[id] ?? name,
  claims: (held: number, all: number): string => `目前 ${all} 条断言中有 ${held} 条成立`,
  expectation: { pending: '尚无定论', held: '成立', failed: '不成立' },
  claim: ({ condition, text }) =>
    condition === null ? `没有做成：${chineseError({ code: '', message: text })}` : chineseCondition(condition),
  error: chineseError,

  // ------------------------------------------------------------ from run to run
  visits: {
    found: '这是为你找到的一次运行。你自己的已保留。',
    file: '这次运行来自文件。你自己的已保留。',
    preview: '这是你的场景的预览。你自己的运行已保留。',
    anew: '这是一次新的运行。你自己的已保留。',
    other: '这又是你自己的运行了。另一次也已保留。',
    back: '回到我的运行',
    toOther: '去另一次运行',
    backOnce: '回到前一次运行',
    isBack: '这又是你自己的运行了。',
  },
  resumed: '你的运行和离开时一样。“重新开始”会开始新的一次。',
  opening: (name: string): string => `正在打开 ${name}……`,
  oneFile: '请一次只打开一个文件。',
  dropHere: '把录制、场景或轨迹放到这里',
  stoppedAt: ({ ids, step }: Hit): string => `停在断点 ${ids.join('、')}，第 ${step} 步。`,
  noBreakpoint: '没有启用的断点。',
  searching: '正在运行到下一次命中……',
  notFound: (step: number): string => `直到第 ${decimal(step)} 步都没有命中断点。你已回到原处。`,

  // ------------------------------------------------------------ the whole
  panels: {
    inspect: '检视',
    messages: '消息',
    events: '事件',
    why: '为什么',
    diagram: '时空图',
    rules: '规则',
    history: '客户端',
    metrics: '度量',
    chaos: '混沌',
    explorer: '探索',
    branches: '分支',
    breakpoints: '断点',
    author: '编写',
    share: '分享',
  },
  layouts: { sandbox: '沙盒', lab: '实验室' },
  layoutsLabel: '视图',
  closeSheet: '关闭',
  legendTitle: '图例',
  panelsLabel: '详情',
  reset: '重新开始',
  copyLink: '复制指向这次运行的链接',
  linkCopied: '链接已复制。',
  copied: '已复制',
  help: '键盘快捷键',
  loading: '正在启动集群……',
  longRun: (steps: number, full: boolean): string =>
    `已记录 ${decimal(steps)} 步。${full ? '一个页面最多只能保存这么多：请重新开始，或回到过去再操作。' : '按播放键继续。'}`,
  ended: '实验结束。按播放键看接下来会发生什么。',
  moreDeeds: '这里还能发生什么',
  undo: '撤销',
  redo: '重做',
  undone: '回到之前的一刻。“重做”可再次前进。',
  redone: '再次前进。',
  nothingToUndo: '你还没有对这次运行做过可以撤销的事。',
  nothingToRedo: '没有可以重做的。',
  forked: (branch: string): string => `你改变了过去：现在是 ${branch}。`,
  panicTitle: '这是 raft-playground 的一个缺陷',
  panicText:
    '这个集群的引擎在工作中途停止了。它显示的内容已不可信，因此不再显示。请附上下面的文字报告这个问题；用它可以重现同一次运行。',
  freshInstance: '启动一个全新的集群',
  reportLabel: '供报告使用的种子和操作',
  copyReport: '复制报告',
  loadTitle: '无法启动这个集群',
  loadText: '引擎或场景无法加载。',
  tryAgain: '重试',

  // ------------------------------------------------------------ spoken announcements
  saysLeader: (id: number, term: number): string => `服务器 ${id} 成为任期 ${term} 的领导者。`,
  saysNoLeader: '没有领导者。',
  saysCommitted: (index: number): string => `条目 ${index} 已提交。`,
  saysViolation: (name: string): string => `违反了${name}。`,
  saysState: (playing: boolean): string => (playing ? '正在播放。' : '已暂停。'),
};

function servers(ids: readonly number[]): string {
  return ids.map((id) => `S${id}`).join(' ');
}

/** 每条规则的名称，以及它保护什么。 */
const RULES: Record<RuleName, [name: string, protects: string]> = {
  persistVote: ['投票先落盘再发出', '服务器在每个任期至多投一票，重启前后也不例外。'],
  persistTerm: ['任期先落盘再使用', '重启的服务器不会退回到更早的任期。'],
  persistLog: ['条目先落盘再确认', '已确认的条目在断电后仍然存在。'],
  majority: ['由多数派决定', '任意两个多数派都有共同的服务器。'],
  randomisedTimeout: ['选举超时是随机的', '服务器很少在同一时刻成为候选人。'],
  redrawTimeout: ['每次重新抽取超时', '两个候选人平票时，下一次抽取会打破僵局。'],
  stepDownOnHigherTerm: ['遇到更高任期就成为跟随者', '被取代的领导者不再以领导者自居。'],
  preVote: ['预投票', '赢不了选举的服务器不会打扰领导者。'],
  checkQuorum: ['失去多数派的领导者退位', '联系不到多数派的领导者会在一个选举超时内退位。'],
  voteStickiness: ['能听到领导者时不投票', '跟随者仍能听到的领导者不会被罢免。'],
  consistencyCheck: ['AppendEntries 的一致性检查', '两份日志若有一个条目一致，则之前的条目全部一致。'],
  fastBackup: ['快速回退 nextIndex', '修复分歧的日志只需每个任期探测一次，而不是每个条目一次。'],
  truncateOnConflict: ['只在冲突时截断', '迟到的消息不会删除已经确认的条目。'],
  electionRestriction: ['选举限制', '领导者拥有所有已提交的条目。'],
  commitCurrentTermOnly: ['只靠计数提交当前任期的条目', '无论接下来由谁领导，已提交的都不会消失。'],
  noOp: ['新领导者提交一个空操作', '新领导者无需等待客户端，就能提交继承来的条目。'],
  flowControl: ['流量控制', '慢的跟随者不会让队列无限增长。'],
  readIndex: ['领导者答复读之前先确认自己仍在领导', '读能看到在它开始之前已确认的每一次写。'],
  retainSuffix: ['保留快照之后的条目', '迟到的快照不会删除已经确认的条目。'],
  jointConsensus: ['联合共识', '任何时刻都不会有两个不相交的多数派各自作出决定。'],
  noOpBeforeConfig: ['领导者变更成员之前先提交一个条目', '新领导者的变更不会与旧领导者留下的变更相争。'],
  catchUpBeforeVote: ['新服务器先追上再投票', '新服务器在追赶期间不会削弱集群。'],
  honestNodes: ['没有服务器投两次票', '没有服务器在一个任期内投票给两个候选人。'],
  copyOnWrite: ['服务器生成快照时继续工作', '正在生成快照的服务器继续答复请求。'],
  groupCommit: ['等待中的写入共用一次落盘', '慢磁盘不会让每个条目都等待之前的所有条目。'],
  clientSessions: ['重复的命令只执行一次', '客户端重发的命令只执行一次。'],
  sessionGuarantee: ['客户端读到的内容从不倒退', '无论询问哪台服务器，客户端读到的内容都不会倒退。'],
};

const MARKS: Record<Mark['kind'], string> = {
  election: '选举',
  leader: '新领导者',
  fault: '故障',
  violation: '违例',
};

/** 引擎起的名字是 main 和 branch 1；读者起的名字原样显示。 */
function branchTitle(name: string): string {
  if (name === 'main') return '主线';
  const number = /^branch (\d+)$/.exec(name)?.[1];
  return number === undefined ? name : `分支 ${number}`;
}
