import type { Fact } from '../model/index.js';
import type { Finding } from '../panels/why/stalls.js';
import type { PanelWords } from './index.js';
import { zh } from './zh.js';
import { branches } from './zh-branches.js';
import { breakpoints } from './zh-breakpoints.js';
import { diagram } from './zh-diagram.js';
import { chineseFact } from './zh-facts.js';
import { findingInChinese } from './zh-findings.js';
import { givenLogs } from './zh-given-logs.js';
import { history } from './zh-history.js';
import { chaos, explorer, lab } from './zh-lab.js';
import { metrics } from './zh-metrics.js';
import { share } from './zh-share.js';

/** 面板、帮助和文件所用的文字，首次打开其中之一时才加载。 */
export const panelWords: PanelWords = {
  givenLogs,
  // ------------------------------------------------------------ messages and events
  messagesLabel: '传输中的消息',
  noMessages: '没有传输中的消息。',
  eventsLabel: '事件，最新的在前',
  noEvents: '还没有发生任何事。',
  showDetails: '显示所有细节',
  whyTitle: '为什么会这样？',
  debugThis: '调试此事件',
  debugLoading: '正在加载调试版引擎…',
  debugDone: (step) => `已在调试版引擎中重放第 ${step} 步。先打开浏览器的开发者工具，即可在这一步暂停。`,
  whyHint: '最初的原因在最前。选择一行即可跳到那一刻。',

  // ------------------------------------------------------------ why
  whyHow: '选择一台服务器、一条链路、一条消息或一个事件，再按“为什么？”，即可一路追溯到起点。',
  earlierCauses: (count: number): string => `更早的 ${count} 个原因`,
  youAreHere: '此刻',
  sinceStart: (id: number): string => `S${id} 从一开始就是跟随者：它还没有遇到任何事。`,
  overLink: {
    title: (a: number, b: number): string => `S${a} 与 S${b} 之间最近的消息`,
    untouched: (a: number, b: number): string => `S${a} 与 S${b} 之间的链路没有被动过：它和开始时一样。`,
    silent: '最近没有消息经过它。',
  },
  nothingStuck: '没有任何阻塞。',
  stopsAll: '这使一切停滞：',
  sinceStep: (step: number): string => `自第 ${step} 步起`,
  finding: (found: Finding): string => findingInChinese(found),

  deeds: {
    what: '发生什么',
    number: '多少',
    go: '让它发生',
    nothing: '请选择一台服务器或一条链路。',
  },

  // ------------------------------------------------------------ violations
  violationLabel: '一条安全性质被破坏',
  violated: (name: string): string => `违反了${name}`,
  fact: (fact: Fact): string => chineseFact(fact),
  goThere: (timeMs: number): string => `跳到 ${zh.ms(timeMs)}`,
  alsoViolated: '同时被破坏：',

  // ------------------------------------------------------------ rules
  rulesIntro: 'Raft 的每一道保障都可以关掉。独立的检查器会指出什么因此被破坏。',

  // ------------------------------------------------------------ keyboard
  keysTitle: '键盘',
  keysHint: '焦点在演示区内时快捷键起作用；若页面专为它而设，焦点不在别处时也起作用。',
  keys: [
    ['Space K', '播放、暂停'],
    ['← →', '后退一步、前进一步'],
    ['Shift ← →', '十步；向前时遇断点即停'],
    ['Home End', '到开头；到结尾，遇断点即停'],
    [', .', '到上一个、下一个标记：选举、故障、违例'],
    ['N', '运行到下一个断点'],
    ['1–9', '选择一台服务器'],
    ['↑ ↓', '在环中：下一台服务器、消息或链路'],
    ['C', '让所选服务器崩溃或重启'],
    ['T', '让它的选举定时器到期'],
    ['P', '分区：选出一侧，按 Enter 切开'],
    ['M', '把有焦点或选中的服务器标入分区的一侧'],
    ['L', '选中服务器的链路：切断、单向、变慢、丢包'],
    ['Q', '显示或隐藏最近一次选举与提交的多数派'],
    ['H', '恢复所有链路'],
    ['+ − 0', '在客户端的操作之间：放大、缩小、整个运行'],
    ['W', '发送客户端表单里的内容'],
    ['Y', '为什么会这样，为什么没有动静'],
    ['R A', '编写场景：录制或停止，为此刻加说明'],
    ['Ctrl+Z Ctrl+Shift+Z', '撤销你对运行所做的事；重做'],
    ['F', '分叉：在此开一条新分支'],
    ['← → ↑ ↓', '在时空图中：沿泳道、到起因、沿消息'],
    ['+ − 0 [ ]', '在时空图中：缩放、全程、选段的起点和终点'],
    ['O Enter', '在时空图中：展开静默时段、跳到该时刻'],
    ['F2 Delete', '在分支中：改名、删除；Ctrl+Z 撤销'],
    ['← → ↑ ↓ Page Home End', '在日志中：逐个条目、逐屏移动，到首个、到最后一个'],
    ['?', '本说明'],
  ] as [string, string][],

  diagram,
  history,
  metrics,
  lab,
  chaos,
  explorer,
  branches,
  breakpoints,
  share,
};
