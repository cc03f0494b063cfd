import type { Wanted, Wants } from '../engine/arguments.js';
import type { Failure } from '../model/index.js';
import { first, type Phrase } from './phrases.js';
import { DOCUMENTS } from './zh-documents.js';

/**
 * What went wrong, in Chinese. The message of an error is for scripts and stays English; what its code alone does not say is
 * made from its details, recognised by its pattern, or follows as it is.
 */
export function chineseError({ code, message, details }: Failure): string {
  const [, mistake, suggestion] = /^(.+); did you mean ("[^"]*")\?$/s.exec(message) ?? [];
  if (mistake) return `${chineseError({ code, message: mistake, details })}；是否想写 ${suggestion}？`;
  const said = Object.hasOwn(CODES, code) ? CODES[code] : undefined;
  if (WHOLE.has(code) && said) return said;
  if (isAboutArgument(details)) {
    const { path, wanted, got, suggestion } = details;
    const said = (WANTED[wanted.type] as (wanted: Wanted) => string)(wanted);
    return `${path} ${said}${got === undefined ? '' : `，而不是 ${got}`}${suggestion ? `；是否想写 ${suggestion}？` : ''}`;
  }
  const recognised = first(DOCUMENTS, message) ?? first(MESSAGES, message) ?? atPath(message);
  if (recognised) return recognised;
  return said ? `${said}：${message}` : message;
}

/** The place in a document stays as it is written there. */
function atPath(message: string): string | null {
  const [, path = '', what = ''] = /^([\w$-]+(?:[.[][\w$-]+\]?)*): (.+)$/s.exec(message) ?? [];
  const said = first(DOCUMENTS, what) ?? first(MESSAGES, what);
  return said && `${path}：${said}`;
}

/** 每个错误代码的意思。 */
export const CODES: Record<string, string> = {
  unknownServer: '没有这台服务器',
  unknownMessage: '没有这样的在途消息：它已送达、已丢弃，或从未发出',
  unknownRule: '没有这条规则',
  unknownMoment: '没有这个分支、步骤或事件',
  unknownScenario: '没有这个场景',
  serverCrashed: '服务器已崩溃，只能重启',
  serverRunning: '服务器正在运行',
  refused: '被拒绝',
  outOfRange: '数值超出范围',
  tooManyServers: '服务器数量不对',
  tooLarge: '太长或太大',
  tooManyBranches: '分支已达上限；请先删除一些',
  invalidScenario: '场景写得不对',
  unsupportedVersion: '版本太新或太旧，这里读不了',
  invalidHistory: '客户端历史写得不对',
  invalidLink: '链路或分区不成立',
  needsJudges: '需要裁决历史，而这个引擎没有裁判',
  unsupportedByDesign: '这种设计没有这个功能',
  invalidArgument: '参数不对',
  badLink: '链接已损坏：复制时可能被截断',
  unsupportedLink: '链接来自另一个版本',
  loadFailed: '无法加载',
  disposed: '它已被释放',
  engineBusy: '引擎正暂停在一次调用中，请先在调试器里继续执行',
  notReady: '集群尚未就绪',
  internal: '内部错误',
  panic: '引擎停止了，这是 raft-playground 的缺陷',
};

/** Codes whose messages say nothing more. */
const WHOLE = new Set([
  'tooManyBranches',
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
  /** What was given instead, if a word can say it. */
  got?: string;
  /** A valid name that is spelt similarly. */
  suggestion?: string;
}

function isAboutArgument(details: unknown): details is ArgumentDetails {
  return typeof details === 'object' && details !== null && 'wanted' in details;
}

/** 参数应当是什么。 */
const WANTED: { [K in keyof Wants]: (wanted: Wants[K]) => string } = {
  integer: ({ min, max }) => `须为 ${min} 到 ${max} 的整数`,
  number: ({ min, max }) => `须为 ${min} 到 ${max} 的数`,
  boolean: () => '须为 true 或 false',
  text: ({ most }) => `须为不超过 ${most} 个字符的文字`,
  unicode: () => '须为合法的 Unicode 文本，不能含孤立的代理项',
  json: () => '须为 JSON 数据，不能含循环引用、bigint 或过深的嵌套',
  depth: ({ most }) => `最多嵌套 ${most} 层`,
  function: () => '须为函数',
  oneOf: ({ names }) => `须为以下之一：${names.join('、')}`,
  list: ({ most }) => `须为不超过 ${most} 项的数组`,
  pair: () => '须为两个数的数组',
  range: () => '的第一个数不能大于第二个',
  object: () => '须为普通对象',
  leftOut: ({ known }) => `须去掉（已知的字段：${known.join('、')}）`,
  given: () => '必须给出',
};

const listed = (names = ''): string => names.replaceAll(', ', '、');

const MESSAGES: readonly Phrase[] = [
  [/^line (\d+): (.+)$/, (line, what) => `第 ${line} 行：${first(MESSAGES, what ?? '') ?? what}`],
  [/^what must be true all the while was not$/, () => '应当一直成立的条件没有保持'],
  [/^what the line waits for did not come true in time$/, () => '这一行等待的条件没有及时成立'],
  [/^the script is not over after line (\d+)$/, (line) => `第 ${line} 行之后脚本还没有结束`],
  [/^the scenario does not say what breaks without the rule$/, () => '场景没有写明关掉规则会破坏什么'],
  [/^(\S+) is not broken without the rule$/, (what) => `关掉规则后 ${what} 并没有被破坏`],
  [/^(\S+) is broken in spite of the rule$/, (what) => `规则开着，${what} 仍被破坏`],
  [/^there is no server (\d+); they are 1 to (\d+)$/, (id, count) => `没有服务器 ${id}；编号为 1 到 ${count}`],
  [/^S(\d+) is crashed; restart it first$/, (id) => `S${id} 已崩溃；请先重启它`],
  [/^S(\d+) is paused; resume it first$/, (id) => `S${id} 已冻结；请先解冻它`],
  [/^S(\d+) is not crashed$/, (id) => `S${id} 没有崩溃`],
  [/^S(\d+) is not paused$/, (id) => `S${id} 没有冻结`],
  [/^S(\d+) stands in two groups$/, (id) => `S${id} 同时在两组里`],
  [/^a link joins two servers, not S(\d+) to itself$/, (id) => `链路连接两台服务器，不能把 S${id} 连到自身`],
  [/^rule must be on or off, got (".*")$/, (got) => `rule 须为 on 或 off，而不是 ${got}`],
  [/^(?:\S+: )?there is no rule (".*"|\S+|an? \w+)$/, (name) => `没有规则 ${name}`],
  [/^there is no scenario (".*"); there are (.+)$/, (name, known) => `没有场景 ${name}；现有：${listed(known)}`],
  [/^there is no such design (".*"); there are (.+)$/, (name, known) => `没有设计 ${name}；现有：${listed(known)}`],
  [/^(\S+) has no variant (".*"); it has: none$/, (id, name) => `${id} 没有变体 ${name}，也没有别的变体`],
  [
    /^(\S+) has no variant (".*"); it has: (.+)$/,
    (id, name, known) => `${id} 没有变体 ${name}；现有：${listed(known)}`,
  ],
  [/^the engine could not be loaded: (.+)$/, (why) => `无法加载引擎：${why}`],
  [/^a part of this page could not be loaded: (.+)$/, (why) => `无法加载页面的一部分：${why}`],
  [
    /^the (?:engine of this cluster has failed|workshop has stopped), which is a bug in raft-playground \(([\s\S]+)\)$/,
    (trap) => `引擎停止了，这是 raft-playground 的缺陷（${trap}）`,
  ],
  [/^(\S+) could not be loaded: (.+)$/, (what, why) => `无法加载 ${what}：${why}`],
  [/^there is no branch (\d+)$/, (id) => `没有分支 ${id}`],
  [/^(\S+) must be a function$/, (name) => `${name} 须为函数`],
  [/^there is no breakpoint (\d+)$/, (id) => `没有断点 ${id}`],
  [/^there are at most (\d+) breakpoints$/, (most) => `最多 ${most} 个断点`],
  [/^a breakpoint must name something to stop at$/, () => '断点必须至少指定一个条件'],
  [/^the first branch cannot be deleted$/, () => '第一个分支不能删除'],
  [/^(?:(.+): )?this is not JSON: (.+)$/, (where, why) => `${where ? `${where}：` : ''}这不是 JSON：${why}`],
];
