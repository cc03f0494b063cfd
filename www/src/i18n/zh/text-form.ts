import type { Phrase } from '../phrases.js';

/** Chinese for the errors of the text form. */
export const TEXT_FORM: readonly Phrase[] = [
  [/^there is no command (".*")$/, (word) => `没有 ${word} 这条命令`],
  [/^there is no command (".*") \(a caption starts with >\)$/, (word) => `没有 ${word} 这条命令（说明文字以 > 开头）`],
  [/^unexpected (".*") \(example: (.+)\)$/, (word, example) => `此处不应出现 ${word}（示例：${example}）`],
  [/^the line is incomplete \(example: (.+)\)$/, (example) => `该行不完整（示例：${example}）`],
  [/^(".*") is not a whole number from (\d+) to (\d+)$/, (word, min, max) => `${word} 不是 ${min} 到 ${max} 的整数`],
  [/^(".*") is not a time from 0ms to (\w+)$/, (word, max) => `${word} 不是 0ms 到 ${max} 之间的时长`],
  [/^(".*") is not a server such as S1$/, (word) => `${word} 不是节点名，节点名形如 S1`],
  [/^(".*") is set twice$/, (word) => `${word} 重复设置`],
  [/^"start" takes a caption number or a time$/, () => '"start" 后面须为说明文字的序号或时间'],
  [/^timeouts are at least (\w+), the shorter one first$/, (min) => `选举超时至少为 ${min}，且较短的写在前面`],
  [/^a built-in scenario takes no more actions or captions$/, () => '内置场景不能再添加操作或说明文字'],
  [/^the text form has at most (\d+) characters, not (\d+)$/, (max, got) => `文本最多 ${max} 个字符，当前有 ${got} 个`],
  [/^the text form has at most (\d+) lines$/, (max) => `文本最多 ${max} 行`],
  [/^a line has at most (\d+) characters$/, (max) => `每行最多 ${max} 个字符`],
  [/^this run is too long for the text form; .+$/, () => '运行过长，请缩短等待时间或减少节点'],
  [/^there is no server (S\d+); they are S1 to (S\d+)$/, (id, last) => `节点 ${id} 不存在，现有节点为 S1 到 ${last}`],
  [/^(S\d+): the log is already compacted up to (\d+)$/, (id, index) => `${id} 在索引 ${index} 之后没有可压缩的日志`],
  [/^(S\d+): it does not know yet who belongs to the cluster$/, (id) => `${id} 尚未获知集群配置`],
  [/^(S\d+) is named twice$/, (id) => `${id} 出现了两次`],
  [/^a partition needs two groups, separated by \|$/, () => '网络分区至少需要两组节点，用 | 分隔'],
  [/^no server can win an election here$/, () => '此时没有节点能当选 Leader'],
  [/^(S\d+) cannot win an election here$/, (id) => `此时 ${id} 无法当选 Leader`],
  [
    /^(S\d+) cannot win an election here \(to show the attempt: (.+)\)$/,
    (id, line) => `此时 ${id} 无法当选 Leader（如需演示落选，请写 ${line}）`,
  ],
  [/^(S\d+) is already a member$/, (id) => `${id} 已是集群成员`],
  [/^(S\d+) is not a member$/, (id) => `${id} 不是集群成员`],
  [
    /^the leader cannot (add|remove) (S\d+) here$/,
    (change, id) => `此时 Leader 无法${change === 'add' ? '添加' : '移除'} ${id}`,
  ],
];
