import type { Phrase } from '../phrases.js';

/** Why a history file is refused. */
export const HISTORY_ERRORS: readonly Phrase[] = [
  [
    /^:?\w+: (?:transactions are not supported|the transaction workload|a transaction or another)/,
    () => '不支持事务（可用 Elle 检查），只支持寄存器和键值存储的单键操作',
  ],
  [/^this event has no log prefix/, () => '这个事件没有日志前缀，而前面的事件有。请给所有事件都加上前缀，或全部去掉'],
  [
    /^no operations found; /,
    () => '没有找到操作。支持 history-jsonl，以及 Jepsen 的 history.edn、history.txt、JSON 和日志',
  ],
];

/** What the reader of a history file skipped or assumed. */
export const HISTORY_WARNINGS: readonly Phrase[] = [
  [/^skipped unknown fields: (.+)$/, (names) => `已跳过未知字段：${names}`],
  [/^skipped processes that are not clients: (.+)$/, (names) => `已跳过不是客户端的进程：${names}`],
  [/^events without a log prefix .* line (\d+)$/, (line) => `已跳过没有日志前缀的事件，第一个在第 ${line} 行`],
  [/^:time decreases on line (\d+);/, (line) => `第 ${line} 行的 :time 变小了；排序依据是行的先后，不是 :time`],
  [
    /^:time contradicts .* line (\d+);/,
    (line) => `第 ${line} 行的 :time 与行的先后矛盾，现按行的先后检查。如果各进程共用一个时钟，请先按 :time 排序`,
  ],
  [/^a missing :value .* line (\d+)$/, (line) => `缺少的 :value 按 nil 处理，第一处在第 ${line} 行`],
  [
    /^a :fail or :info with another :f .* line (\d+)$/,
    (line) => `:f 与调用不同的 :fail 或 :info 仍视为该调用的结果，第一处在第 ${line} 行`,
  ],
];
