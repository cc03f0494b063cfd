// What can be wrong with the learner's file as JavaScript, apart from Raft.

import { ProblemError } from '../problem-error.js';
import type { Text } from '../types.js';

type Wording = (detail: string) => Text;

const WORDINGS = {
  syntax: (detail) => ({ en: `Syntax error: ${detail}.`, zh: `语法错误：${detail}。` }),
  noDefaultExport: () => ({
    en: 'The file has no default export. Declare your node with export default class Raft.',
    zh: '文件没有默认导出。请用 export default class Raft 声明节点。',
  }),
  notAClass: () => ({
    en: 'The default export is not a class. Export the class itself: export default class Raft.',
    zh: '默认导出的不是类。请导出类本身：export default class Raft。',
  }),
  import: () => ({
    en: 'Your node cannot import other modules. Keep all of its code in this file.',
    zh: '节点不能导入其他模块。请把全部代码写在这个文件里。',
  }),
  async: (detail) => ({
    en: `${detail} cannot be used: handlers are synchronous. A reply arrives as a later call of onMessage, so keep what you need until then in a field.`,
    zh: `不能使用 ${detail}：处理函数必须是同步的。响应会通过之后的 onMessage 调用送达，届时要用的数据请存入字段。`,
  }),
  realTimer: (detail) => ({
    en: `${detail} uses real time, but your node runs in simulated time. Use ctx.setTimer(name, ms) and ctx.clearTimer(name), and do the work in onTimer(name).`,
    zh: `${detail} 使用真实时间，而节点运行在模拟时间里。请改用 ctx.setTimer(name, ms) 和 ctx.clearTimer(name)，并在 onTimer(name) 中处理。`,
  }),
  endlessLoop: () => ({
    en: 'This loop does not end. Check its condition. A handler cannot wait: no message arrives and no time passes until it returns.',
    zh: '这个循环不会结束，请检查循环条件。处理函数不能等待：它返回之前，消息不会送达，时间也不会前进。',
  }),
  endlessRecursion: () => ({
    en: 'This function calls itself without end, directly or through other functions. To try again later, set a timer and return.',
    zh: '这个函数直接或间接地无限调用自身。如果要稍后重试，请设置定时器后返回。',
  }),
} satisfies Record<string, Wording>;

export type SourceErrorCode = keyof typeof WORDINGS;
export const SOURCE_CODES = Object.keys(WORDINGS) as SourceErrorCode[];

/** The learner's file cannot be loaded, or did something that the simulation cannot follow. */
export class SourceError extends ProblemError {
  readonly code: SourceErrorCode;
  /** From 1. */
  readonly column: number | null;

  /** `detail` is the parser's message, or the name that was used. */
  constructor(code: SourceErrorCode, detail = '', line: number | null = null, column: number | null = null) {
    super({ code, values: { detail, column }, text: WORDINGS[code](detail) }, line === null ? [] : [line]);
    this.name = 'SourceError';
    this.code = code;
    this.column = column;
  }
}
