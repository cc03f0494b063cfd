import type { Condition } from '../model/index.js';
import type { Wrong } from '../model/scenario-problem.js';
import type { AuthorWords } from './en-author.js';
import { decimal } from './numbers.js';
import { chineseCondition } from './zh-conditions.js';
import { chineseError } from './zh-errors.js';
import { INVARIANTS } from './zh-facts.js';

const n = (value: number): string => decimal(value);
const ms = (value: number): string => `${decimal(value, 1)} 毫秒`;
const kinds: Record<string, string> = {
  integer: '整数',
  number: '数字',
  string: '文本',
  object: '对象 { … }',
  array: '列表 [ … ]',
  boolean: 'true 或 false',
};
const kind = (name: string): string => kinds[name] ?? name;

/** 编写面板：把一次运行变成场景。 */
export const author: AuthorWords = {
  intro: '把一次运行变成场景，用于你的文章或讲座。',
  how: [
    ['录制。', '播放、使其崩溃、切断、写入：你做的每件事都成为一步。回到过去换一种做法，步骤也随之改变。'],
    ['说明看点。', '停在某一时刻，用 English 和中文加上说明。'],
    ['送出去。', '作为 JSON 文件、链接，或放进你网页的 HTML。打开它的人会真正运行它。'],
  ],
  record: '录制',
  recordHint: '从这次运行的开头算起：已做过的也包括在内',
  recordAnew: '重新录制',
  recordAnewHint: '用当前显示的运行编写新场景；“撤销”可恢复这一个',
  stop: '停止',
  stopHint: '把录制的内容变成场景',
  use: '直接使用这次运行',
  useHint: '把到目前为止所做的一切变成场景',
  openJson: '打开 JSON……',
  recording: '正在录制',
  recorded: (steps) => `已有 ${n(steps)} 步`,
  caption: (timeMs) => `在 ${ms(timeMs)} 加说明`,
  captionHint: '说明读者在当前时刻应当注意什么',
  undo: '撤销',
  about: '关于什么',
  title: 'Title',
  titleZh: '标题',
  question: 'The question that it answers',
  questionZh: '它回答的问题',
  firstTitle: { en: 'My experiment', zh: '我的实验' },
  steps: '步骤',
  noSteps: '到目前为止还没有手动操作。请操作集群，或在运行的某一时刻加上说明。',
  ofScript: (lines) => `这个实验的脚本有 ${n(lines)} 行，会保留。`,
  tooLong: (most) => `这次运行中的手动操作超出了脚本的上限（${n(most)} 步）。可以把它作为录制来分享。`,
  earlier: (count) => `更早的 ${n(count)} 步`,
  ends: '到此结束。',
  waits: (what) => `等到${what}`,
  claims: (what) => `必须成立：${what}`,
  claimsOff: (what) => `关闭规则时必须成立：${what}`,
  meanwhile: (what) => `其间必须一直成立：${what}`,
  after: (timeMs) => `${ms(timeMs)} 之后`,
  at: (timeMs) => ms(timeMs),
  condition: (condition) => inWords(condition),
  addCaption: '说明',
  addCaptionTo: (step) => `为第 ${step} 步加上说明`,
  captionOf: (step) => `第 ${step} 步的英文说明`,
  captionOfZh: (step) => `第 ${step} 步的中文说明`,
  captionField: 'What should the reader notice?',
  captionFieldZh: '读者应当注意什么？',
  moveUp: (step) => `提前第 ${step} 步，与上一步对调`,
  moveDown: (step) => `推后第 ${step} 步，与下一步对调`,
  remove: (step) => `删除第 ${step} 步`,
  claim: '断言',
  claimTitle: (timeMs) => `在 ${ms(timeMs)} 成立、并且每次运行都必须成立的事`,
  claimNone: '此刻没有可以断言的事。',
  addClaim: '加上断言',
  preview: '预览',
  previewHint: '从头运行这个场景；你自己的运行会保留',
  rehearsing: '正在试运行……',
  runs: (timeMs, claims) =>
    `运行 ${ms(timeMs)}${claims.all === 0 ? '' : `；${n(claims.all)} 条断言中有 ${n(claims.held)} 条成立`}。`,
  endless: '脚本很长：没有试到最后。',
  goesWrong: '实际情况与所写的不符：',
  trouble: ({ text, claim, invariant }) => {
    if (claim) return `不成立：${chineseCondition(claim)}`;
    if (invariant) return `违反了${INVARIANTS[invariant] ?? invariant}`;
    return chineseError({ code: '', message: text });
  },
  otherwise: '再次运行时，结局与你看到的不同：有些事发生在同一微秒内。请看预览。',
  refused: '还不能运行：',
  give: '送出去',
  save: '保存 JSON',
  copyLink: '复制链接',
  linkLength: (length) => `链接有 ${n(length)} 个字符。`,
  linkLong: (length, limit) => `链接有 ${n(length)} 个字符；超过 ${n(limit)} 个，有些程序会将其截断。用文件更稳妥。`,
  linkTooLong: (length, max) => `链接会有 ${n(length)} 个字符，而最多只能有 ${n(max)} 个：请送出文件。`,
  embed: '放进网页的 HTML',
  embedIn: '场景',
  embedInLink: '写在 HTML 里',
  embedInFile: '放在网页旁的文件里',
  embedFileHint: (name) => `把 JSON 以 ${name} 为名保存到网页所在的文件夹。`,
  embedAs: '控件',
  embedFull: '全部',
  embedMini: '适合一栏文字',
  embedField: '嵌入这个场景的 HTML',
  copyEmbed: '复制 HTML',
  edit: '编辑 JSON',
  editHide: '关闭编辑器',
  editor: '场景的 JSON',
  editHint: 'F8 跳到下一处错误。',
  loadingEditor: '正在加载编辑器……',
  fine: '没有错误。',
  mistakes: (count) => `${n(count)} 处错误。上面的步骤来自最后一份没有错误的文本。`,
  mistakesLabel: '错误',
  place: (line, path) => [line === 0 ? '' : `第 ${line} 行`, path].filter((part) => part !== '').join(' · '),
  wrong: (wrong) => wrongInWords(wrong),
  saysRecording: '正在录制。你做的每件事都成为一步。',
  saysStopped: (steps) => `得到一个 ${n(steps)} 步的场景。`,
  saysMistakes: (count) => (count === 0 ? '没有错误。' : `JSON 中有 ${n(count)} 处错误。`),
  captionAdded: (timeMs) => `在 ${ms(timeMs)} 加了说明。`,
  claimAdded: '已加上断言。',
  removed: (step) => `已删除第 ${step} 步。“撤销”可恢复。`,
  moved: (from, to) => `第 ${from} 步现在是第 ${to} 步。“撤销”可恢复。`,
  undone: '已撤销。',
  nothingToUndo: '没有可以撤销的。',
  phrases: {
    Diagnostics: '错误',
    'No diagnostics': '没有错误',
    close: '关闭',
    'Selection deleted': '已删除所选内容',
    'Control character': '控制字符',
  },
};

function inWords(condition: Condition): string | null {
  switch (condition.type) {
    case 'leader': {
      const { server, term } = condition;
      return `${server === undefined ? '有服务器' : ` S${server} `}是领导者${term === undefined ? '' : `（任期 ${term}）`}`;
    }
    case 'committed': {
      const { server, index, term } = condition;
      return `${server === undefined ? '' : ` S${server} 处`}条目 ${index}${term === undefined ? '' : `（任期 ${term}）`}已提交`;
    }
    case 'state': {
      const { server, key, value } = condition;
      return value === undefined ? ` S${server} 没有 ${key}` : ` S${server} 有 ${key} = ${value}`;
    }
    case 'status':
      return ` S${condition.server} ${STATUS[condition.status]}`;
    case 'role':
      return ` S${condition.server} 是${ROLE[condition.role]}`;
    case 'term':
      return ` S${condition.server} 处于任期 ${condition.term}`;
    case 'converged':
      return '所有服务器一致';
    case 'violation':
      return condition.invariant === undefined ? '某条安全性质被破坏' : `${condition.invariant} 被破坏`;
    case 'roles': {
      const { role, atLeast, atMost } = condition;
      return atLeast === undefined || atMost !== undefined ? null : `至少有 ${atLeast} 台服务器是${ROLE[role]}`;
    }
    case 'not': {
      if (condition.condition.type === 'violation' && condition.condition.invariant === undefined) {
        return '没有安全性质被破坏';
      }
      if (condition.condition.type === 'leader' && condition.condition.server === undefined) return '没有领导者';
      const inner = inWords(condition.condition);
      return inner && `并非：${inner}`;
    }
    case 'all':
    case 'any': {
      const parts = condition.conditions.map(inWords);
      return parts.includes(null) ? null : parts.join(condition.type === 'all' ? '，并且' : '，或者');
    }
    default:
      return null;
  }
}

const STATUS = { up: '在运行', crashed: '已崩溃', paused: '已冻结' };
const ROLE = { follower: '跟随者', preCandidate: '预候选人', candidate: '候选人', leader: '领导者' };

function wrongInWords(wrong: Wrong): string | null {
  switch (wrong.kind) {
    case 'json':
      return '这不是 JSON：此处缺少或多出了什么';
    case 'tooLarge':
      return `文本有 ${n(Math.ceil(wrong.bytes / 1e6))} MB，而场景最多 ${n(Math.floor(wrong.max / 1e6))} MB`;
    case 'unknown':
      return `此处没有字段 ${JSON.stringify(wrong.field)}`;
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
      return null;
  }
}
