// The interface.

import { capitalize } from '../../../www/src/util/capitalize.js';
import type { Pair } from '../symptoms/consequences.js';
import { type N, OFFSET, type S, type Wordings } from './wording.js';

const EXPECTED = {
  boolean: ['true or false', 'true 或 false'],
  count: ['a whole number, 0 or more', '非负整数'],
  duration: ['a number of milliseconds, 0 or more', '非负的毫秒数'],
  entries: ['an array of { term, command }', '由 { term, command } 组成的数组'],
  entry: ['{ term, command } with a term of 1 or more', '{ term, command }，且 term 至少为 1'],
  json: ['a value that JSON can hold', '可以用 JSON 表示的值'],
  messageType: [
    "'RequestVote', 'AppendEntries' or 'InstallSnapshot', or one of them followed by 'Reply'",
    "'RequestVote'、'AppendEntries'、'InstallSnapshot' 之一，或在其后加上 'Reply'",
  ],
  object: ['an object', '对象'],
  peer: ['one of the numbers in ctx.peers', 'ctx.peers 中的某个编号'],
  role: ["'follower', 'candidate' or 'leader'", "'follower'、'candidate' 或 'leader'"],
  snapshot: ['{ index, term, data }', '{ index, term, data }'],
  string: ['a string', '字符串'],
  vote: ['the number of a server, or null', '节点编号或 null'],
} satisfies Record<string, Pair>;

export type Expected = keyof typeof EXPECTED;

export const INTERFACE = {
  /** A handler or the constructor throws. */
  exception: (v: N<never> & S<'role' | 'call' | 'text'>) => ({
    text: [
      `S${v.server}, a ${v.role}, threw an exception in ${v.call}. ${v.text}`,
      `S${v.server}（${capitalize(v.role)}）在 ${v.call} 中抛出了异常。${v.text}`,
    ],
    hint: !/undefined|null|RangeError/.test(v.text)
      ? [
          'Debug this call to see the values at that line and in its callers.',
          '调试这次调用，查看该行及其调用方的变量值。',
        ]
      : [
          'Debug this call to see the values at that line and in its callers. A wrong value often comes from an earlier call: look for a field that a message lacks, or an index outside the log or inside the snapshot.',
          '调试这次调用，查看该行及其调用方的变量值。错误的值常常来自更早的调用：检查消息是否缺少字段，索引是否超出日志范围或已被快照覆盖。',
        ],
  }),
  /** The class lacks a handler that the stage calls. */
  missingHandler: (v: S<'handler'>) => ({
    text: [`Your class has no method ${v.handler}.`, `你的类缺少 ${v.handler} 方法。`],
    hint: ['Add it, and check its spelling.', '请添加该方法，并检查拼写。'],
  }),
  /** A handler returns a promise. */
  asyncHandler: (v: S<'handler'>) => ({
    text: [
      `${v.handler} returned a promise, but handlers must be synchronous.`,
      `${v.handler} 返回了 Promise，但处理函数必须是同步的。`,
    ],
    hint: [
      'Remove async and await. ctx.persist is complete when it returns, and a reply arrives as a later call of onMessage.',
      '去掉 async 和 await。ctx.persist 返回时持久化已经完成；响应会通过之后的 onMessage 调用送达。',
    ],
  }),
  /** A field, a message or an argument of `ctx` has the wrong type or range. */
  malformed: (v: S<'path' | 'value'> & { expected: Expected }) => ({
    text: [
      `${v.path} is ${v.value}, but it must be ${EXPECTED[v.expected][0]}.`,
      `${v.path} 的值是 ${v.value}，但它必须是：${EXPECTED[v.expected][1]}。`,
    ],
    hint: malformedHint(v),
  }),
  /** One call uses `ctx` more than 2,000 times. */
  effectStorm: (v: N<'count'>) => ({
    text: [
      `S${v.server} used ctx more than ${v.count} times in one call.`,
      `S${v.server} 在一次调用中使用 ctx 超过 ${v.count} 次。`,
    ],
    hint: [
      'Look for a loop that does not end. No reply can arrive until your handler has returned.',
      '检查是否有无法结束的循环。处理函数返回之前，不会收到任何响应。',
    ],
  }),
  /** Messages multiply, or answer each other without end. */
  messageStorm: (v: N<'count' | 'inFlight'> & S<'sent' | 'cause'>) => ({
    text: [
      `A storm of messages: ${v.count} calls within one simulated second, and ${v.inFlight} messages in flight. In the last call, S${v.server} handled ${v.cause} and sent ${v.sent}.`,
      `消息风暴：一秒模拟时间内发生了 ${v.count} 次调用，有 ${v.inFlight} 条消息在途。最后一次调用中，S${v.server} 处理 ${v.cause} 后发送了 ${v.sent}。`,
    ],
    hint: [v.sent, v.cause].some((type) => type === 'InstallSnapshot' || type === 'InstallSnapshotReply')
      ? [
          "An InstallSnapshotReply of the current term is a success: raise that follower's matchIndex to the index of the snapshot that it got, and nextIndex past it. Otherwise the leader sends the snapshot forever.",
          '当前任期的 InstallSnapshotReply 表示成功：把该 Follower 的 matchIndex 提高到它收到的快照的索引，并把 nextIndex 移到快照之后。否则 Leader 会一直重发快照。',
        ]
      : [
          'After a reply, send again only to that follower, and only if it still lacks entries. If it rejects the same request forever, check how nextIndex changes.',
          '收到响应后，只在该 Follower 仍缺少条目时才向它再次发送。如果它一直拒绝同一个请求，请检查 nextIndex 的更新。',
        ],
  }),
  /** A timer fires after more than 15,000 calls in one simulated second. */
  timerStorm: (v: N<'count'> & S<'timer'>) => ({
    text: [
      `The timer '${v.timer}' of S${v.server} fired in the last of ${v.count} calls that the servers handled within one simulated second.`,
      `一秒模拟时间内，各节点共处理了 ${v.count} 次调用，最后一次由 S${v.server} 的定时器 '${v.timer}' 触发。`,
    ],
    hint: [
      'ctx.setTimer takes milliseconds: 150 to 300 for elections, 50 for heartbeats.',
      'ctx.setTimer 的单位是毫秒：选举超时取 150 到 300，心跳间隔取 50。',
    ],
  }),
  /** Two runs of the same trial differ. */
  notDeterministic: (_: object) => ({
    text: ['The same test ran twice and your code behaved differently.', '同一个测试运行了两次，你的代码表现不一致。'],
    hint: [
      'Take time and randomness only from ctx.now() and ctx.random(), and keep all state in the node, not in globalThis.',
      '时间和随机数只从 ctx.now() 和 ctx.random() 获取；状态都放在节点对象里，不要放在 globalThis 上。',
    ],
  }),
} satisfies Wordings;

function malformedHint({ path, value, expected }: S<'path' | 'value'> & { expected: Expected }): Pair {
  if (expected === 'entry' && value === 'undefined')
    return [
      `The array has a hole, so an index or a length is wrong. ${OFFSET[0]}`,
      `数组中有空位，说明某个下标或长度算错了。${OFFSET[1]}`,
    ];
  if (expected === 'entry')
    return [
      `The log starts with no placeholder, and a no-op has the command null. ${OFFSET[0]}`,
      `日志开头不放占位条目，no-op 的 command 为 null。${OFFSET[1]}`,
    ];
  if (expected === 'entries' && value === 'null')
    return ['An empty log or batch is [], and not null.', '空的日志或条目列表应为 []，而不是 null。'];
  if (/^(this|state)\./.test(path))
    return [
      'The tests read this field after every call, the constructor included.',
      '每次调用（包括构造函数）之后，测试都会读取这个字段。',
    ];
  return ['Check the name of the field and where its value comes from.', '请检查字段名，以及这个值的来源。'];
}
