import type { Wanted, Wants } from '../../engine/arguments.js';
import type { Failure } from '../../model/index.js';
import { first, type Phrase } from '../phrases.js';
import { DOCUMENTS } from './documents.js';
import { HISTORY_ERRORS } from './history-files.js';
import { TEXT_FORM } from './text-form.js';

/**
 * An error in Chinese. Its `message` stays English for scripts. The Chinese text comes from its code, its details or a pattern
 * that matches the message; an unrecognized message is appended untranslated.
 */
export function chineseError({ code, message, details }: Failure): string {
  const [, mistake, suggestion] = /^(.+); did you mean ("[^"]*")\?$/s.exec(message) ?? [];
  if (mistake) return `${chineseError({ code, message: mistake, details })}；是否想写 ${suggestion}？`;
  const said = Object.hasOwn(CODES, code) ? CODES[code] : undefined;
  if (WHOLE.has(code) && said) return said;
  const { reason, ...numbers } = Object(details);
  const template = typeof reason === 'string' && Object.hasOwn(REASONS, reason) ? REASONS[reason] : undefined;
  if (template) return template(numbers);
  if (isAboutArgument(details)) {
    const { path, wanted, got, suggestion } = details;
    const said = (WANTED[wanted.type] as (wanted: Wanted) => string)(wanted);
    return `${path} ${said}${got === undefined || wanted.type === 'leftOut' ? '' : `，而不是 ${got}`}${suggestion ? `；是否想写 ${suggestion}？` : ''}`;
  }
  const recognised = first(DOCUMENTS, message) ?? first(MESSAGES, message) ?? atPath(message);
  if (recognised) return recognised;
  return said ? `${said}：${message}` : message;
}

/** Translates a message that starts with a path in a document, and keeps the path. */
function atPath(message: string): string | null {
  const [, path = '', what = ''] = /^([\w$-]+(?:[.[][\w$-]+\]?)*): (.+)$/s.exec(message) ?? [];
  const said = first(DOCUMENTS, what) ?? first(MESSAGES, what);
  return said && `${path}：${said}`;
}

/** The meaning of each error code. */
export const CODES: Record<string, string> = {
  unknownServer: '节点不存在',
  unknownMessage: '消息不在传输中：它已送达、已丢弃，或从未发出',
  unknownRule: '规则不存在',
  unknownMoment: '分支、步骤或事件不存在',
  unknownHighlight: '无法识别的高亮目标',
  unknownView: '视图不存在',
  unknownScenario: '场景不存在',
  serverCrashed: '节点已宕机，请先重启',
  serverRunning: '节点正在运行',
  refused: '操作被拒绝',
  outOfRange: '数值超出范围',
  tooManyServers: '节点数量超出范围',
  tooLarge: '超出大小限制',
  tooManyBranches: '分支数量已达上限，请先删除部分分支',
  invalidScenario: '场景无效',
  unsupportedVersion: '不支持该版本',
  invalidRecordedRun: '回放文件无效',
  ruleIsRecorded: '回放文件的规则不能切换',
  invalidHistory: '客户端历史无效',
  invalidLink: '链路或网络分区无效',
  needsJudges: '此操作需要一致性检查器，当前引擎未包含该模块',
  unsupportedByDesign: '该复制方案不支持此功能',
  invalidArgument: '参数无效',
  badLink: '链接已损坏：复制时可能被截断',
  unsupportedLink: '不支持该版本的链接',
  loadFailed: '加载失败',
  disposed: '对象已释放',
  engineBusy: '引擎正停在一次调用中，请先在调试器里继续执行',
  notReady: '集群尚未就绪',
  internal: '内部错误',
  panic: '引擎异常终止，这是 raft-playground 的 bug',
};

/** The errors that give a reason, and its numbers, in their details. */
const REASONS: Record<string, (numbers: Record<string, number>) => string> = {
  recordedRunNotJson: () => '回放文件不是合法的 JSON，可能已被截断',
  recordedRunTooLarge: ({ characters, steps }) => `回放文件最多 ${characters} 个字符、${steps} 步`,
  recordedRunVersion: ({ version, known }) => `回放文件的版本是 ${version}，当前程序只支持版本 ${known}`,
};

/** Codes whose messages add no information. */
const WHOLE = new Set([
  'tooManyBranches',
  'ruleIsRecorded',
  'needsJudges',
  'badLink',
  'unsupportedLink',
  'disposed',
  'engineBusy',
  'notReady',
]);

interface ArgumentDetails {
  path: string;
  wanted: Wanted;
  /** The value that was given, if it has a short form. */
  got?: string;
  /** A valid name that is spelt similarly. */
  suggestion?: string;
}

function isAboutArgument(details: unknown): details is ArgumentDetails {
  return typeof details === 'object' && details !== null && 'wanted' in details;
}

/** What an argument must be. */
const WANTED: { [K in keyof Wants]: (wanted: Wants[K]) => string } = {
  integer: ({ min, max }) => `须为 ${min} 到 ${max} 的整数`,
  number: ({ min, max }) => `须为 ${min} 到 ${max} 的数`,
  boolean: () => '须为 true 或 false',
  text: ({ most }) => `须为不超过 ${most} 个字符的字符串`,
  unicode: () => '须为合法的 Unicode 文本，不能含孤立的代理项',
  json: () => '须为 JSON 数据，不能含循环引用、bigint 或过深的嵌套',
  depth: ({ most }) => `最多嵌套 ${most} 层`,
  function: () => '须为函数',
  oneOf: ({ names }) => `须为以下之一：${names.join('、')}`,
  list: ({ most }) => `须为不超过 ${most} 项的数组`,
  pair: () => '须为包含两个数的数组',
  range: () => '的第一个数不能大于第二个',
  object: () => '须为普通对象',
  leftOut: ({ known }) => `是未知字段（可用字段：${known.join('、')}）`,
  given: () => '是必填项',
  atLeast: ({ min }) => `须不小于 ${min}`,
  fitting: () => '须符合格式对该位置的规定',
};

const listed = (names = ''): string => names.replaceAll(', ', '、');

const MESSAGES: readonly Phrase[] = [
  [
    /^line (\d+): (.+)$/,
    (line, what) => `第 ${line} 行：${first(MESSAGES, what ?? '') ?? first(DOCUMENTS, what ?? '') ?? what}`,
  ],
  ...TEXT_FORM,
  ...HISTORY_ERRORS,
  [/^what must be true all the while was not$/, () => '要求始终成立的条件被违反'],
  [/^what the line waits for did not come true in time$/, () => '等待条件成立超时'],
  [/^the script is not over after line (\d+)$/, (line) => `第 ${line} 行之后脚本仍未结束`],
  [/^the scenario does not say what breaks without the rule$/, () => '场景未声明关闭规则后会违反哪条性质'],
  [/^(\S+) is not broken without the rule$/, (what) => `关闭规则后并未违反 ${what}`],
  [/^(\S+) is broken in spite of the rule$/, (what) => `规则已开启，但仍违反了 ${what}`],
  [/^there is no server (\d+); they are 1 to (\d+)$/, (id, count) => `节点 ${id} 不存在，有效编号为 1 到 ${count}`],
  [/^S(\d+) is crashed; restart it first$/, (id) => `S${id} 已宕机，请先重启`],
  [/^S(\d+) is paused; resume it first$/, (id) => `S${id} 已暂停，请先恢复`],
  [/^S(\d+) is not crashed$/, (id) => `S${id} 未宕机`],
  [/^S(\d+) is not paused$/, (id) => `S${id} 未暂停`],
  [/^S(\d+) stands in two groups$/, (id) => `S${id} 不能同时属于两个分区`],
  [/^a link joins two servers, not S(\d+) to itself$/, (id) => `链路两端须为不同节点，不能都是 S${id}`],
  [/^rule must be on or off, got (".*")$/, (got) => `rule 须为 on 或 off，而不是 ${got}`],
  [/^preset must be paper or production, got (".*")$/, (got) => `preset 须为 paper 或 production，而不是 ${got}`],
  [/^(?:\S+: )?there is no rule (".*"|\S+|an? \w+)$/, (name) => `规则 ${name} 不存在`],
  [/^there is no scenario (".*")$/s, (name) => `场景 ${name} 不存在`],
  [/^scenario (".*") needs the (<[a-z-]+>) element$/, (name, tag) => `场景 ${name} 需要用 ${tag} 元素显示`],
  [/^(\S+) has no variant (".*"); it has: none$/, (id, name) => `${id} 没有任何变体，无法打开 ${name}`],
  [
    /^(\S+) has no variant (".*"); it has: (.+)$/,
    (id, name, known) => `${id} 没有变体 ${name}，可用的变体：${listed(known)}`,
  ],
  [/^the engine could not be loaded: (.+)$/, (why) => `无法加载引擎：${why}`],
  [/^a part of this page could not be loaded: (.+)$/, (why) => `页面的部分资源加载失败：${why}`],
  [
    /^the (?:engine of this cluster has failed|workshop has stopped), which is a bug in raft-playground \(([\s\S]+)\)$/,
    (trap) => `引擎异常终止，这是 raft-playground 的 bug（${trap}）`,
  ],
  [/^(\S+) could not be loaded: (.+)$/, (what, why) => `无法加载 ${what}：${why}`],
  [
    /^unknown highlight ("\S+")(; .+)?$/,
    (name, hint) => `无法识别高亮目标 ${name}${hint ? '；可以写 S2、#3、S1-S2 或 quorums' : ''}`,
  ],
  [/^a highlight has at most (\d+) characters$/, (most) => `高亮目标最多 ${most} 个字符`],
  [/^there is no view (".*"); the views are: (.+)$/s, (name, all) => `视图 ${name} 不存在，可用的视图：${listed(all)}`],
  [/^there is no view (".*")$/s, (name) => `视图 ${name} 不存在`],
  [/^there is no moment (".*")$/s, (name) => `时刻 ${name} 不存在`],
  [/^end (".*") is before start (".*")$/s, (end, start) => `end ${end} 早于 start ${start}`],
  [/^compare needs a scenario that names a rule$/, () => 'compare 要求场景指定一条规则'],
  [/^step (\d+) of the lesson is never reached$/, (step) => `课程的第 ${step} 步无法到达`],
  [/^there is no branch (\d+)$/, (id) => `分支 ${id} 不存在`],
  [/^(\S+) must be a function$/, (name) => `${name} 须为函数`],
  [/^there is no breakpoint (\d+)$/, (id) => `断点 ${id} 不存在`],
  [/^there are at most (\d+) breakpoints$/, (most) => `最多只能设置 ${most} 个断点`],
  [/^a breakpoint must name something to stop at$/, () => '断点必须至少指定一个条件'],
  [/^the first branch cannot be deleted$/, () => '第一个分支不能删除'],
  [/^(?:(.+): )?this is not JSON: (.+)$/, (where, why) => `${where ? `${where}：` : ''}这不是 JSON：${why}`],
];
