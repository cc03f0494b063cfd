import type { Wrong } from '../../../scenario/scenario-problem.js';
import type { AuthorWords } from '../../en/features/author.js';
import { decimal } from '../../numbers.js';
import { chineseCondition } from '../conditions.js';
import { chineseError } from '../errors.js';
import { INVARIANTS } from '../invariants.js';

const n = (value: number): string => decimal(value);
const ms = (value: number): string => `${decimal(value, 1)} ms`;
const kinds: Record<string, string> = {
  integer: '整数',
  number: '数字',
  string: '字符串',
  object: '对象 { … }',
  array: '数组 [ … ]',
  boolean: 'true 或 false',
};
const kind = (name: string): string => kinds[name] ?? name;

/** Strings of the author panel, loaded with it. */
export const author: AuthorWords = {
  intro: '把一次运行做成场景，用于文章或讲课。',
  how: [
    [
      '录制。',
      '在沙盒中让节点宕机、制造网络分区或写入数据，每个操作都会记为一步。回退后改用其他操作，步骤会随之更新。',
    ],
    ['添加说明。', '在任意时刻暂停，写下中英文说明。'],
    ['导出。', '保存为 JSON 文件、复制链接，或嵌入网页。读者看到的是实时运行的模拟。'],
  ],
  record: '录制',
  recordHint: '在沙盒中录制，本次运行中已有的操作也会包含在内',
  recordAgain: '重新录制',
  recordAgainHint: '基于当前运行创建新场景，可通过“撤销”恢复现有草稿',
  stop: '停止',
  stopHint: '停止录制并编辑场景',
  use: '使用当前运行',
  useHint: '用已有的操作创建场景',
  openJson: '打开 JSON…',
  recording: '正在录制',
  recorded: (steps) => `${n(steps)} 步`,
  caption: (timeMs) => `在 ${ms(timeMs)} 添加说明`,
  captionHint: '在当前时刻添加说明',
  undo: '撤销',
  about: '简介',
  title: 'Title',
  titleZh: '标题',
  question: 'Question it answers',
  questionZh: '要回答的问题',
  firstTitle: { en: 'My experiment', zh: '我的实验' },
  steps: '步骤',
  noSteps: '还没有步骤。请在沙盒中操作集群，或添加说明。',
  ofScript: (lines) => `场景原有的脚本（${n(lines)} 步）会保留。`,
  tooLong: (most) => `操作数超过了脚本上限（${n(most)} 步），请改用录制文件分享。`,
  earlier: (count) => `更早的 ${n(count)} 步`,
  ends: '场景结束',
  waits: (what) => `等待：${what}`,
  claims: (what) => `断言：${what}`,
  claimsOff: (what) => `断言（规则关闭时）：${what}`,
  meanwhile: (what) => `断言（等待期间）：${what}`,
  after: (timeMs) => `${ms(timeMs)} 之后`,
  at: (timeMs) => ms(timeMs),
  condition: (condition) => chineseCondition(condition),
  addCaption: '说明',
  addCaptionTo: (step) => `为第 ${step} 步添加说明`,
  captionOf: (step) => `第 ${step} 步的英文说明`,
  captionOfZh: (step) => `第 ${step} 步的中文说明`,
  captionField: 'What should the reader notice?',
  captionFieldZh: '读者应当注意什么？',
  moveUp: (step) => `将第 ${step} 步与上一步交换`,
  moveDown: (step) => `将第 ${step} 步与下一步交换`,
  remove: (step) => `删除第 ${step} 步`,
  claim: '断言',
  claimTitle: (timeMs) => `每次重放到 ${ms(timeMs)} 时必须成立的条件`,
  claimNone: '暂停运行后才能添加断言。',
  addClaim: '添加断言',
  preview: '预览',
  previewHint: '在沙盒中播放场景，你当前的运行会保留',
  rehearsing: '正在检查场景…',
  runs: (timeMs, claims) =>
    `时长 ${ms(timeMs)}。${claims.all === 0 ? '' : `断言通过 ${n(claims.held)} / ${n(claims.all)}。`}`,
  endless: '脚本过长，未检查到末尾。',
  goesWrong: '运行结果与脚本不符：',
  problem: ({ failure, claim, invariant }) => {
    if (claim) return `不成立：${chineseCondition(claim)}`;
    if (invariant) return `违反了“${INVARIANTS[invariant] ?? invariant}”`;
    return chineseError(failure);
  },
  diverges: (ms) => `从 ${ms} ms 起，重放与原运行不一致：有些事件只相隔几微秒，脚本无法保持它们的顺序。`,
  shareExact: '分享原始录制（不带说明）',
  refused: '场景无法运行：',
  give: '导出',
  save: '保存 JSON',
  copyLink: '复制链接',
  linkLength: (length) => `链接有 ${n(length)} 个字符。`,
  linkLong: (length, limit) =>
    `链接有 ${n(length)} 个字符。有些应用会截断超过 ${n(limit)} 个字符的链接，建议使用文件。`,
  linkTooLong: (length, max) => `链接需要 ${n(length)} 个字符，超过上限 ${n(max)}。请改为保存文件。`,
  embed: '嵌入网页',
  embedIn: '场景',
  embedInLink: '内联',
  embedInFile: '单独的文件',
  embedFileHint: (name) => `请将 JSON 保存为 ${name}，与网页放在同一目录。`,
  embedAs: '控件',
  embedFull: '完整',
  embedMini: '精简',
  embedField: '嵌入这个场景的 HTML',
  copyEmbed: '复制 HTML',
  edit: '编辑 JSON',
  editHide: '关闭编辑器',
  editor: '场景的 JSON',
  editHint: 'F8 跳到下一处错误。',
  loadingEditor: '正在加载编辑器…',
  fine: '没有错误。',
  mistakes: (count) => `${n(count)} 处错误。步骤列表显示的是最近一个有效版本。`,
  mistakesLabel: '错误',
  place: (line, path) => [line === 0 ? '' : `第 ${line} 行`, path].filter((part) => part !== '').join(' · '),
  wrong: (wrong) => wrongInWords(wrong),
  saysRecording: '正在录制，每个操作都会记为一步。',
  saysStopped: (steps) => `已创建场景，共 ${n(steps)} 步。`,
  saysMistakes: (count) => (count === 0 ? '没有错误。' : `JSON 中有 ${n(count)} 处错误。`),
  captionAdded: (timeMs) => `已在 ${ms(timeMs)} 添加说明。`,
  claimAdded: '已添加断言。',
  removed: (step) => `已删除第 ${step} 步。“撤销”可恢复。`,
  moved: (from, to) => `已将第 ${from} 步移到第 ${to} 步。`,
  undone: '已撤销。',
  nothingToUndo: '没有可撤销的操作。',
  phrases: {
    Diagnostics: '错误',
    'No diagnostics': '没有错误',
    close: '关闭',
    'Selection deleted': '已删除所选内容',
    'Control character': '控制字符',
  },
};

function wrongInWords(wrong: Wrong): string {
  switch (wrong.kind) {
    case 'json':
      return 'JSON 语法错误';
    case 'tooLarge':
      return `文本有 ${n(Math.ceil(wrong.bytes / 1e6))} MB，而场景最多 ${n(Math.floor(wrong.max / 1e6))} MB`;
    case 'unknown':
      return `未知字段 ${JSON.stringify(wrong.field)}`;
    case 'missing':
      return `缺少字段 ${JSON.stringify(wrong.field)}`;
    case 'type':
      return `必须是${wrong.wanted
        .filter((one) => one !== 'null')
        .map(kind)
        .join('或')}，而不是${kind(wrong.found)}`;
    case 'oneOf':
      return wrong.values.length === 1 ? `必须是 ${wrong.values[0]}` : `必须是以下之一：${wrong.values.join('、')}`;
    case 'least':
      return `至少为 ${wrong.limit}`;
    case 'most':
      return `最多为 ${wrong.limit}`;
    case 'items':
      return `必须有 ${wrong.limit} 项`;
    case 'shape':
      return '不符合任何一种允许的形式';
    case 'engine':
      return chineseError(wrong.failure);
  }
}
