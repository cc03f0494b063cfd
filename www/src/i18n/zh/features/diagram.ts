import type { Cone } from '../../en/features/diagram.js';
import type { PanelWords } from '../../index.js';
import { decimal } from '../../numbers.js';

const ms = (timeMs: number): string => `${decimal(timeMs, 1)} 毫秒`;
const size = ({ events, lanes }: Cone): string => `${events} 个事件，涉及 ${lanes} 条泳道`;

/** The Chinese strings of the space-time diagram. */
export const diagram: PanelWords['diagram'] = {
  label:
    '时空图。左右键沿泳道移动，上键转到起因，下键沿消息转到接收方，Page Up 和 Page Down 切换泳道，回车键跳转到该事件。',
  hint: '选中事件可高亮它的前因和后果。拖动平移，Ctrl+滚轮缩放，Shift+拖动放大所选区间。',
  touchHint: '点按事件可高亮它的前因和后果。拖动平移，双指缩放。',
  worldLane: '操作',
  otherClients: '其他',
  tick: (timeMs) => `${decimal(timeMs, 1)} 毫秒`,
  foldShort: (idleMs) => `空闲 ${idleMs < 1_000 ? `${Math.round(idleMs)} 毫秒` : `${(idleMs / 1_000).toFixed(1)} 秒`}`,
  zoomIn: '放大',
  zoomOut: '缩小',
  fit: '全程',
  fitHint: '显示整次运行',
  follow: '跟随播放',
  fold: '折叠空闲时段',
  range: (fromMs, toMs) => `${ms(fromMs)}至 ${ms(toMs)}`,
  cones: (past, future) => `前因：${size(past)}（蓝色实线）。后果：${size(future)}（紫色虚线）。`,
  ways: { back: '起因', along: '引发', before: '本泳道上一个', after: '本泳道下一个' },
  go: '跳转到该事件',
};
