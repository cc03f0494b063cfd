import type { ExportFormat } from '../../model/index.js';
import type { PanelWords } from '../index.js';
import { decimal } from '../numbers.js';

const n = (value: number): string => decimal(value);

/** Strings of the Share dialog and of opening files. */
export const share: PanelWords['share'] = {
  linkField: '本次运行的链接',
  copy: '复制链接',
  linkLength: (length) => `${n(length)} 个字符。打开后停在当前时刻，不会上传任何数据。`,
  measuring: '正在生成链接…',
  linkLong: (length, max) => `${n(length)} 个字符。有些应用会截断超过 ${n(max)} 个字符的链接，建议使用录制文件。`,
  linkTooLong: (length, max) => `链接需要 ${n(length)} 个字符，超过上限 ${n(max)}。请改为保存录制文件。`,
  copiedLong: (length) => `链接已复制，共 ${n(length)} 个字符，可能被某些应用截断。也可以在“分享”中保存为文件。`,
  noClipboard: '剪贴板不可用。',
  copyByHand: '请手动复制选中的文本',
  post: '把这次运行放进文章',
  postText: '生成截至当前这一步的交互图，附带可编辑的说明。',
  saveRecording: '保存录制文件',
  recordingText: '包含完整的运行及所有分支，可在这里重新打开。',
  exports: '导出到其他工具',
  formats: {
    'trace-json': '全部事件，可在这里重新打开，或用 raft-sim replay 校验',
    shiviz: '带向量时钟的日志，用于 ShiViz',
    mermaid: '时序图，用于 Markdown',
    'chrome-trace': '时间线，用于 Perfetto',
    tla: 'etcd trace validation 格式的轨迹，用于 TLC',
    'history-jsonl': '客户端历史，用于 raft-sim check',
    edn: '客户端历史，用于 Jepsen 的检查器',
  } as Record<ExportFormat, string>,
  save: (what: string): string => `保存 ${what}`,
  untilNow: '导出的文件只包含当前分支截至此刻的内容。',
  modified: (rules) => `${rules}。文件名、导出内容和图片中都会注明。`,
  making: (format) => `正在导出 ${format}…`,
  saved: (name: string): string => `已保存为 ${name}。`,
  figures: '图片',
  view: {
    ring: '集群',
    timeline: '时间轴',
    logs: '日志',
    diagram: '时空图',
    history: '客户端历史',
    metrics: '指标',
    branches: '分支',
    explorer: '每个深度的状态数',
  },
  marks: { commit: '提交', fault: '故障', election: '选举', leader: '新 Leader', violation: '违例' },
  figure: (view: string, format: string): string => `将${view}保存为 ${format}`,
  otherFigures: '图片与面板当前显示的内容一致，保存时会短暂打开对应的面板。',
  noFigure: (view) => `${view}：暂无可导出的内容。`,
  openFile: '打开文件…',
  openText: '可以打开录制文件、场景、轨迹或客户端历史，也可以直接拖放到页面上。当前的运行会保留。',
  opened: (name: string): string => `已打开 ${name}。`,
  replayed: (name, events) => `已重放 ${name}，${n(events)} 个事件全部一致。`,
  diverged: (name, event, expected, got) =>
    `重放 ${name} 时从事件 ${event} 开始不一致：轨迹中是“${expected}”，重放结果是“${got}”。`,
  tooLarge: (name: string, bytes: number, max: number): string =>
    `${name} 有 ${n(Math.ceil(bytes / 1e6))} MB；可以打开不超过 ${n(Math.floor(max / 1e5) / 10)} MB 的文件。`,
  emptyFile: (name: string): string => `${name} 是空的。`,
  unreadable: (name: string): string => `无法读取 ${name}。`,
  notJson: (name: string, why: string): string =>
    `${name} 不是 JSON，或在复制时被截断（${why}）。可以打开录制、场景或轨迹。`,
  foreign: (name) => `${name} 是 JSON，但不是录制文件、场景或轨迹。`,
  refused: (name: string, why: string): string => `无法打开 ${name}：${why}`,
  embed: '嵌入完整界面的 HTML',
  embedText: '将这段代码粘贴到网页中即可嵌入本次运行。脚本从本站加载，也可以自行托管构建产物。',
  embedField: '嵌入这次运行的 HTML',
  copyEmbed: '复制 HTML',
  embedCopied: 'HTML 已复制。',
  tooLongToKeep: '这次运行太长，刷新页面后无法保留。请在“分享”中把它保存为文件。',
  leftTooLongToKeep: '上一次运行太长，刷新页面后无法保留。请返回该运行，在“分享”中保存为文件。',
  restarted: '运行太长，未能保存，已从头开始。其他内容均已恢复。',
};
