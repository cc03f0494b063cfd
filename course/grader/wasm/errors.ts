// What can be wrong with a learner's WebAssembly module, apart from Raft.

import { ProblemError } from '../problem-error.js';
import { textOf } from '../problems.js';
import type { Pair } from '../symptoms/consequences.js';
import { MAX_MEMORY_MB, MAX_MODULE_MB } from './limits.js';

const BUILD: Pair = [
  'Build with cargo build --release --target wasm32-unknown-unknown, or with go build -buildmode=c-shared after setting the environment variables GOOS to wasip1 and GOARCH to wasm. raft-playground new writes a project for either.',
  '请用 cargo build --release --target wasm32-unknown-unknown 构建；Go 则先把环境变量 GOOS 设为 wasip1、GOARCH 设为 wasm，再运行 go build -buildmode=c-shared。raft-playground new 可以生成这两种项目。',
];
const INTERFACE: Pair = [
  'The manual lists the exports, imports and outputs under "Nodes in Rust and Go". The glue that raft-playground new writes follows it.',
  '手册的 “Nodes in Rust and Go” 一页列出了全部导出、导入和输出。raft-playground new 生成的胶水代码符合这些要求。',
];

/** `call` is, for example, `S1.onTimer("election")`. */
type Wording = (detail: string, call: string) => [text: Pair, hint: Pair];

const WORDINGS = {
  notWasm: () => [['The file is not a WebAssembly module.', '该文件不是 WebAssembly 模块。'], BUILD],
  invalidWasm: (detail) => [
    [
      `The module is damaged, or needs a newer browser or Node: ${detail}.`,
      `模块已损坏，或需要更新的浏览器或 Node：${detail}。`,
    ],
    BUILD,
  ],
  moduleTooLarge: () => [
    [`The module is larger than ${MAX_MODULE_MB} MB.`, `模块超过了 ${MAX_MODULE_MB} MB。`],
    ['Build it optimised, and without debug information.', '请使用优化构建，并去掉调试信息。'],
  ],
  otherTarget: (detail) => [
    [`The module was built for another target: ${detail}.`, `模块的构建目标不对：${detail}。`],
    BUILD,
  ],
  missingExport: (detail) => [[`The module does not export ${detail}.`, `模块没有导出 ${detail}。`], INTERFACE],
  unknownImport: (detail) => [
    [`The module imports ${detail}, which the grader does not provide.`, `模块导入了 ${detail}，但评测器没有提供它。`],
    [
      'It provides the functions raft.read and raft.emit, and those of wasi_snapshot_preview1. Remove the code or library that needs another.',
      '评测器只提供 raft.read、raft.emit 和 wasi_snapshot_preview1 的函数。请去掉需要其他导入的代码或库。',
    ],
  ],
  malformedOutput: (detail, call) => [
    [
      `In ${call}, the module emitted something that is not an output: ${detail}`,
      `在 ${call} 中，模块给出的内容不是合法的输出：${detail}`,
    ],
    INTERFACE,
  ],
  noState: (_, call) => [
    [`In ${call}, the module returned without the output state.`, `在 ${call} 中，模块没有给出 state 输出就返回了。`],
    INTERFACE,
  ],
  badPointer: (detail, call) => [
    [
      `In ${call}, the module passed a range outside its memory: ${detail}.`,
      `在 ${call} 中，模块传入的范围超出了它的内存：${detail}。`,
    ],
    [
      'raft.read needs room for as many bytes as raft_call_v1 was given. raft.emit takes a pointer and a length in bytes.',
      'raft.read 需要的空间是 raft_call_v1 收到的字节数；raft.emit 的参数是指针和字节长度。',
    ],
  ],
  panic: (detail, call) => [
    [`Your node panicked in ${call}: ${detail}`, `你的节点在 ${call} 中 panic：${detail}`],
    panicHint(detail),
  ],
  trap: (detail, call) => [
    [`The module stopped in ${call}: ${detail}.`, `模块在 ${call} 中停止运行：${detail}。`],
    [
      'It reported no panic. Look for an exit, an abort, a failed allocation or recursion that overflows the stack.',
      '模块没有报告 panic。请检查是否调用了 exit 或 abort、内存分配是否失败，或递归是否导致栈溢出。',
    ],
  ],
  endlessLoop: (_, call) => [
    [`The call ${call} does not return.`, `调用 ${call} 没有返回。`],
    [
      'Check the conditions of its loops. A handler cannot sleep or wait: no message arrives and no time passes until it returns.',
      '请检查其中的循环条件。处理函数不能休眠或等待：它返回之前，消息不会送达，时间也不会前进。',
    ],
  ],
  endlessRecursion: (_, call) => [
    [`In ${call}, a function calls itself without end.`, `在 ${call} 中，某个函数无限调用自身。`],
    ['To try again later, set a timer and return.', '如果要稍后重试，请设置定时器后返回。'],
  ],
  memoryTooLarge: (_, call) => [
    [
      `In ${call}, the module needs more than ${MAX_MEMORY_MB} MB of memory.`,
      `在 ${call} 中，模块需要的内存超过了 ${MAX_MEMORY_MB} MB。`,
    ],
    [
      'Look for a loop that keeps allocating, or a length that is far too large.',
      '检查是否有不断分配内存的循环，或者过大的长度。',
    ],
  ],
} satisfies Record<string, Wording>;

function panicHint(detail: string): Pair {
  if (/deadlock|recursively acquire/.test(detail))
    return [
      'The handler waits for a lock, a channel or a goroutine that nothing will release. Look for a mutex that is locked twice or never unlocked. Handlers never run at the same time, so they need no locks.',
      '处理函数在等待永远不会就绪的锁、channel 或 goroutine。请检查是否重复加锁或忘记解锁。处理函数不会并发执行，因此不需要锁。',
    ];
  if (/index|range|bounds|subtract/.test(detail))
    return [
      'A wrong value often comes from an earlier call: look for an index outside the log or inside the snapshot, and print the values to the console.',
      '错误的值常常来自更早的调用：检查索引是否超出日志范围或已被快照覆盖，并把相关的值打印到控制台。',
    ];
  return [
    'Print the values at that line to the console. A wrong one may come from an earlier call.',
    '把该行用到的值打印到控制台。错误的值可能来自更早的调用。',
  ];
}

export type ModuleErrorCode = keyof typeof WORDINGS;
export const MODULE_CODES = Object.keys(WORDINGS) as ModuleErrorCode[];

export function moduleError(code: ModuleErrorCode, detail = '', call = ''): ProblemError {
  const [text, hint] = (WORDINGS[code] as Wording)(detail.slice(0, 500), call);
  return new ProblemError({
    code,
    values: { detail: detail.slice(0, 500), call },
    text: textOf(text),
    hint: textOf(hint),
  });
}
