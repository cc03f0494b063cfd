import type { Wanted, Wants } from '../../engine/arguments.js';
import { type Failure, fill } from '../../engine/error.js';
import { withServerNames } from '../../engine/failure.js';
import type { ErrorCode } from '../../generated/glue.js';
import { REASONS } from './reasons.js';
import { chineseRefusal } from './refusals.js';

/** An error in Chinese, made from its data. Only an error without a reason shows its English message. */
export function chineseError({ code, message, details, reason = '', args = {} }: Failure): string {
  const { path = '', line, wanted, got, reason: refusal, suggestion = args.suggestion } = Object(details);
  const hint = (name: string) => (suggestion ? `；是否想写 ${name}？` : '');
  if (wanted) {
    const said = (WANTED[(wanted as Wanted).type] as (wanted: Wanted) => string)(wanted);
    const instead = got === undefined || wanted.type === 'leftOut' ? '' : `，而不是 ${got}`;
    const field = path.replace(`line ${line}: `, `第 ${line} 行：`);
    return `${field} ${said}${instead}${hint(suggestion)}`.trimStart();
  }
  if (!Object.hasOwn(REASONS, reason)) return Object.hasOwn(CODES, code) ? `${CODES[code]}：${message}` : message;
  // Where there is a line, the path may start with it: `line 3: :value`.
  const place = line === undefined ? [path] : [`第 ${line} 行`, path.replace(/^line \d+(: |$)/, '')];
  const said =
    reason === 'requestRefused' && refusal
      ? `S${args.server}：${chineseRefusal(refusal)}${args.call ? `；请先调用 ${args.call}` : ''}`
      : fill(REASONS[reason as keyof typeof REASONS], (name) =>
          name === 'known' ? args.known?.replaceAll(', ', '、') : args[name],
        );
  const isOfElection = reason === 'cannotWin' || reason === 'nobodyWins';
  const restart = args.restart ? `；请在这一行之前写：restart ${args.restart}` : '';
  const upgrade =
    isOfElection && args.version ? `；如果这段文本在旧版本中能运行，可加一行 "version ${args.version}"` : '';
  const side = args.comparedRule ? `（规则 ${args.comparedRule} ${args.side === 'on' ? '开启' : '关闭'}时）` : '';
  const advice = side + hint(`"${suggestion}"`) + upgrade;
  return [...place.filter(Boolean), withServerNames(said + restart, Object(details).names) + advice].join('：');
}

/** The meaning of each error code. */
const CODES: Record<ErrorCode, string> & Record<string, string> = {
  unknownServer: '节点不存在',
  unknownMessage: '消息不在传输中：它已送达、已丢弃，或从未发出',
  unknownRule: '规则不存在',
  unknownMoment: '分支、步骤或事件不存在',
  unknownHighlight: '无法识别的高亮目标',
  unknownView: '视图不存在',
  unknownChallenge: '挑战不存在',
  unknownScenario: '场景不存在',
  serverCrashed: '节点已宕机，请先重启',
  serverRunning: '节点正在运行',
  refused: '操作被拒绝',
  outOfRange: '数值超出范围',
  tooManyServers: '节点数量超出范围',
  tooLarge: '超出大小限制',
  tooManyBranches: '分支数量已达上限，请先删除部分分支',
  invalidChallenge: '挑战文件无效',
  invalidScenario: '场景无效',
  unsupportedVersion: '不支持该版本',
  invalidRecordedRun: '回放文件无效',
  invalidHistory: '客户端历史无效',
  invalidLink: '链路或网络分区无效',
  needsCheckers: '此操作需要一致性检查器，当前引擎未包含该模块',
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

/** What an argument must be. */
const WANTED: { [K in keyof Wants]: (wanted: Wants[K]) => string } = {
  integer: ({ min, max }) => `须为 ${min} 到 ${max} 的整数`,
  number: ({ min, max }) => `须为 ${min} 到 ${max} 的数`,
  boolean: () => '须为 true 或 false',
  text: ({ most }) => `须为不超过 ${most} 个字符的字符串`,
  unicode: () => '须为合法的 Unicode 文本，不能含孤立的代理项',
  json: () => '须为 JSON 数据，不能含 NaN、bigint、函数或循环引用',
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
