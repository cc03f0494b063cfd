import { serverList } from '../../../engine/wording/notation.js';
import type { PanelWords } from '../../index.js';
import { decimal, tenths } from '../../numbers.js';

const ms = (timeMs: number): string => `${tenths(timeMs)} 毫秒`;

/** The Chinese strings of the client history panel. */
export const history: PanelWords['history'] = {
  chartLabel: '客户端操作的时间线。方向键切换操作，回车键跳转到调用时刻，加号和减号缩放。',
  none: '还没有客户端操作。请先在沙盒中发起一次读或写。',
  outcome: { ok: '成功', fail: '失败', unknown: '结果未知', pending: '等待响应' },
  kind: { get: '读取', put: '写入', append: '追加', cas: '比较并交换', delete: '删除', sync: '同步' },
  mode: { readIndex: '线性一致读', lease: '租约读', local: '本地读', session: '会话读' },
  operationLabel: (client, text, outcome, when) => `客户端 ${client}：${text}，${outcome}，${when}`,
  clump: (operations, unsuccessful) =>
    `${operations} 个操作${unsuccessful > 0 ? `，其中 ${unsuccessful} 个失败或结果未知` : ''}。点击放大。`,
  called: (timeMs) => `调用于 ${ms(timeMs)}`,
  returned: (timeMs) => `返回于 ${ms(timeMs)}`,
  gaveUp: (timeMs) => `${ms(timeMs)}时放弃等待`,
  took: (durationMs) => `耗时 ${ms(durationMs)}`,
  server: (id) => `由 S${id} 处理`,
  point: (number, key) => `在${key === null ? '全序' : `键 ${key} 的顺序`}中排第 ${number}`,
  pointAt: (timeMs) => `约在 ${ms(timeMs)}生效`,
  unplaced: '无法排入任何合法顺序',
  moment: (timeMs) => `${ms(timeMs)}时`,
  leader: (id, term) => `S${id} 是任期 ${term} 的 Leader`,
  oldLeader: (id, term) => `S${id} 仍自认为是任期 ${term} 的 Leader`,
  noLeader: '没有 Leader',
  open: (operations) => `${operations} 个操作进行中`,
  lastFault: (text, timeMs) => `${text}（发生于 ${ms(timeMs)}）`,
  held: {
    title: '状态机：',
    at: (servers) => `（节点 ${serverList(servers)}）`,
    more: (keys) => `另有 ${keys} 个键`,
    nothing: '状态机为空。',
    nobodyUp: '没有节点在运行。',
  },
  goToCall: '跳转到调用',
  goToReturn: '跳转到响应',
  hint: '悬停或用方向键选择操作可查看详情，点击可跳转到该时刻。',

  check: '检查一致性',
  checkAgain: '重新检查',
  cancel: '取消',
  checking: (decided, all) => `正在检查……已完成 ${decided}/${all} 个级别`,
  summary: { holds: '满足线性一致性。', violated: '不满足线性一致性。', exhausted: '未能判定是否满足线性一致性。' },
  checked: ({ operations, keys, failed, unknown }) =>
    `已检查 ${decimal(keys)} 个键上的 ${decimal(operations)} 个操作（${decimal(failed)} 个失败，${decimal(unknown)} 个结果未知）。`,
  dots: '圆点表示最长的合法操作顺序。',
  outdated: (step, wasLinearizable) =>
    `上次检查到第 ${decimal(step)} 步${wasLinearizable ? '，当时没有发现违规' : ''}，此后历史又有更新。`,
  failed: (why) => `检查失败：${why}`,
  firstError: '第一个错误',
  noError: '没有错误。',
  noFailure: '没有失败的操作。要确认返回值是否正确，请检查一致性。',
  zoomIn: '放大',
  zoomOut: '缩小',
  zoomAll: '显示全部',
  follow: '跟随播放',

  levels: '一致性级别',
  verdict: { holds: '满足', violated: '违反', exhausted: '搜索预算内未能判定' },
  level: {
    linearizable: '线性一致性',
    sequential: '顺序一致性',
    'monotonic-reads': '单调读',
    'monotonic-writes': '单调写',
    'read-your-writes': '读己之写',
    'writes-follow-reads': '写跟随读',
  },
  guarantee: {
    linearizable: '每个操作都在调用与响应之间的某一瞬间生效。',
    sequential: '所有操作能排成一个全序，且保持各客户端自身的顺序。',
    'monotonic-reads': '客户端不会读到比之前更旧的值。',
    'monotonic-writes': '同一客户端的写入按发出顺序可见。',
    'read-your-writes': '客户端总能读到自己之前的写入。',
    'writes-follow-reads': '客户端的写入排在它已读到的写入之后。',
  },
  why: (verdict) => (verdict === 'exhausted' ? '搜索预算已用完。' : '以下操作无法排成合法顺序：'),
  showOrder: '显示顺序',
  operationAt: (calledMs) => `${ms(calledMs)}时调用的操作`,

  file: {
    open: '打开历史文件…',
    openHint: '支持 Jepsen 或 Maelstrom 的历史（EDN、history.txt、日志、JSON）和 JSON Lines，也可以直接拖入页面。',
    close: '返回本次运行的历史',
    initial: '初始值',
    initialHint: '第一个操作之前每个键的值，例如 0、nil 或 "text"',
    nilMatchesAny: 'nil 匹配任意值',
    nilHint: '与 Knossos 一致：读到 nil 视为结果未知。不勾选时，读到 nil 表示键未设置。',
    tryInitial: (value) => `没有哪次写入能解释读到的 ${value}。如果每个键的初始值是 ${value}，请填入“初始值”。`,
    tryNil: '这里把读到 nil 视为“键未设置”。如需与 Knossos 一致，请勾选“nil 匹配任意值”。',
    warnings: (warnings) => `${warnings} 条警告`,
    chartLabel: '文件中的客户端操作。方向键切换操作，加号和减号缩放。',
    hint: '悬停或用方向键选择操作，可查看它在文件中的行号。',
    event: (position) => `事件 ${decimal(position)}`,
    location: ({ line, returnLine, index }) =>
      `第 ${returnLine === null || returnLine === line ? line : `${line}、${returnLine}`} 行${index === null ? '' : `，:index ${index}`}`,
  },
};
