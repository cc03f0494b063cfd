import type { ExportFormat } from '../model/index.js';
import type { PanelWords } from './index.js';
import { decimal } from './numbers.js';

const n = (value: number): string => decimal(value);

/** 分享面板。 */
export const share: PanelWords['share'] = {
  link: '链接',
  linkField: '指向这次运行的链接',
  copy: '复制链接',
  linkLength: (length: number): string =>
    `${n(length)} 个字符：所做的一切、全部分支、此刻以及所选内容。运行就在链接里，不会上传任何东西。`,
  measuring: '正在计算……',
  linkLong: (length: number, max: number): string =>
    `${n(length)} 个字符。许多程序会在 ${n(max)} 个字符之后截断链接：最好以文件发送录制。`,
  linkTooLong: (length: number, max: number): string =>
    `这次运行需要 ${n(length)} 个字符，而链接最多容纳 ${n(max)} 个：请以文件发送录制。`,
  copiedLong: (length: number): string =>
    `链接已复制。它有 ${n(length)} 个字符，有些程序会将其截断；“分享”中可以取得文件。`,
  noClipboard: '此浏览器不允许网页复制：请选中文本后手动复制。',
  files: '文件',
  recording: '录制',
  recordingText: '整个运行及全部分支，可在此重新打开',
  formats: {
    'trace-json': '发生的一切，可在此重新打开，或用 raft-sim replay 核对',
    shiviz: '用于 ShiViz：带向量时钟的日志',
    mermaid: '用于 Markdown 页面的时序图',
    'chrome-trace': '用于 Perfetto：按时间排列的轨道',
    tla: '用于 TLC：etcd 的轨迹验证',
    'history-jsonl': '客户端的请求与答复，用于 raft-sim check',
    edn: '同上，用于 Jepsen 的检查器',
  } as Record<ExportFormat, string>,
  save: (what: string): string => `保存 ${what}`,
  untilNow: '除录制外，其余都讲述当前分支到此刻为止的过程。',
  modified: (rules: string): string => `${rules}。文件名中会注明，导出和图形内部也会注明。`,
  making: (format: string): string => `正在生成 ${format}……`,
  saved: (name: string): string => `已保存为 ${name}。`,
  figures: '图形',
  view: {
    ring: '环',
    timeline: '时间轴',
    logs: '日志',
    diagram: '时空图',
    history: '客户端',
    metrics: '度量',
    branches: '分支',
    explorer: '每个深度的状态数',
  },
  marks: { commit: '提交', fault: '故障', election: '选举', leader: '新领导者', violation: '违例' },
  figure: (view: string, format: string): string => `将${view}保存为 ${format}`,
  otherFigures: '与现在所见一致。保存时会短暂打开相应的标签页。',
  noFigure: (view) => `${view}还没有可看的内容。`,
  open: '打开',
  openFile: '打开文件……',
  openText: '录制、场景或轨迹。也可以把它拖放到演示台的任意位置。当前显示的运行会保留。',
  opened: (name: string): string => `已打开 ${name}。`,
  replayed: (name: string, events: number): string => `已重新运行 ${name}：全部 ${n(events)} 个事件都如其所述发生。`,
  diverged: (name: string, event: number, expected: string, got: string): string =>
    `已重新运行 ${name}，从事件 ${event} 起情况不同。轨迹写的是“${expected}”，实际发生的是“${got}”。`,
  tooLarge: (name: string, bytes: number, max: number): string =>
    `${name} 有 ${n(Math.ceil(bytes / 1e6))} MB；可以打开不超过 ${n(Math.floor(max / 1e5) / 10)} MB 的文件。`,
  emptyFile: (name: string): string => `${name} 是空的。`,
  unreadable: (name: string): string => `无法读取 ${name}。`,
  notJson: (name: string, why: string): string =>
    `${name} 不是 JSON，或在复制时被截断（${why}）。可以打开录制、场景或轨迹。`,
  foreign: (name: string): string => `${name} 是 JSON，但既不是本演示台的录制、场景，也不是轨迹。`,
  refused: (name: string, why: string): string => `无法打开 ${name}：${why}`,
  embed: '嵌入',
  embedText: '这段代码把这次运行放进另一个网页。脚本地址是本站的；使用构建文件的副本也可以。',
  embedField: '嵌入这次运行的 HTML',
  copyEmbed: '复制 HTML',
  embedCopied: 'HTML 已复制。',
  tooLongToKeep: '这次运行太长，刷新页面后无法保留。请在“分享”中把它保存为文件。',
  leftTooLongToKeep: '你离开的那次运行太长，刷新页面后无法保留。请回到那里，在“分享”中把它保存为文件。',
  begunAnew: '你的运行太长，无法保留，因此从头开始。其他一切和离开时一样。',
};
