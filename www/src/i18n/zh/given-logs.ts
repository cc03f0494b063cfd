import type { LogsErrorDetails, SkippedKind } from '../../workshop.js';
import type { PanelWords } from '../index.js';

/** 对给定日志的分析。 */
export const givenLogs: PanelWords['givenLogs'] = {
  hint: '每行一个节点，依次写出各日志条目的任期，也可以粘贴表格、列表或 JSON。最多 7 个节点，每个节点最多 16 条。',
  field: '日志',
  analyze: '分析',
  analyzing: '正在分析……',
  asRead: (servers) => `读到 ${servers} 个节点：`,
  skipped: ({ line, kind, text }) => `已跳过第 ${line} 行的${SKIPPED[kind]}：${text}`,
  whoCanWin: (majority) => `谁能赢得下一次选举？当选需要 ${majority} 票。`,
  wins: (name, votes) => `${name} 可以当选：${votes} 票`,
  loses: (name, votes) => `${name} 无法当选：${votes} 票`,
  vote: (voter, granted, reason) => `${voter} ${granted ? '同意' : '拒绝'}：${reason}`,
  overwrites: (name, from, terms) => `当选后会从索引 ${from} 起覆盖 ${name} 的日志（任期 ${terms.join(' ')}）。`,
  survives: (entries) =>
    entries === 0 ? '没有哪个条目一定会保留。' : `之后的每个 Leader 都有索引 ${entries} 及之前的日志，它们一定会保留。`,
  reachable: 'Raft 可以产生这组日志。',
  withoutNoOp: '这段历史要求 Leader 当选后不追加 no-op，与论文图 2 一致。',
  open: '打开这段历史',
  impossible(found, name) {
    switch (found.property) {
      case 'monotoneLog':
        return `不可能出现：同一份日志中任期不会变小，但 ${name(found.server)} 在索引 ${found.index} 处变小了。`;
      case 'logMatching':
        return `违反日志匹配（Log Matching）：${found.servers.map(name).join(' 和 ')} 在索引 ${found.index} 处任期都是 ${found.term}，索引 ${found.differsAt} 处却不同。`;
      case 'electionSafety':
        return `违反选举安全性（Election Safety）：任期 ${found.term} 在 ${found.servers.map(name).join(' 和 ')} 上分别从索引 ${found.firstIndexes.join(' 和 ')} 开始，这意味着同一任期有两个 Leader。`;
      case 'electionRestriction':
        return `违反选举限制：任期 ${found.term} 的 Leader 参选时日志是 [${found.candidateLog.join(' ')}]，日志比它新的节点太多，它得不到多数派的选票。`;
    }
  },
  undecided: (reason, budget) =>
    reason === 'budgetExhausted'
      ? `无法判定：搜索了 ${budget} 个状态，既没有找到历史，也没有发现矛盾。`
      : '无法判定：既没有找到历史，也没有发现矛盾。',
  unreadable: (details) => `第 ${details.line} 行：${problem(details)}`,
};

const SKIPPED: Record<SkippedKind, string> = { title: '标题', header: '表头', note: '备注' };

function problem(details: LogsErrorDetails): string {
  switch (details.reason) {
    case 'noLogs':
      if (details.onlyComments) return '每一行都是注释，所以没有读到日志。请删掉日志前面的 # 或 //。';
      return '没有日志。请每行写一个节点，例如“S1: 1 1 2”。';
    case 'textTooLong':
      return `文本超过 ${details.limit} 字节。`;
    case 'tooManyServers':
      return `节点超过 ${details.limit} 个。`;
    case 'tooManyEntries':
      return `日志超过 ${details.limit} 条。`;
    case 'notATerm':
      return `“${details.found}”不是任期。请每行写一个节点，例如“S1: 1 1 2”。`;
    case 'termOutOfRange':
      return `任期的范围是 1 到 ${details.limit}，不能是 ${details.found}。请用空格或逗号分隔任期。`;
    case 'invalidName':
      return `“${details.found}”不能作为节点名，请用不超过 ${details.limit} 个字母、数字或空格，例如“S1: 1 1 2”。`;
    case 'duplicateName':
      return `有两个节点都叫 ${details.name}。请每行写一个节点，并使用不同的名字，例如“S1: 1 1 2”。`;
    case 'ambiguousLine':
      if (mixesSeparators(details.found))
        return `“${details.found}”既可以按逗号、也可以按空格分成多份日志。请用分号分隔，例如“1 1; 1 1; 1”。`;
      return `无法判断“${details.found}”是不是节点。日志请写成“S1: [1 1 2]”或“S1: []”，其他内容请在行首加 #。`;
    case 'missingEntry':
      return `索引 ${details.index} 处为空，后面却还有条目。Raft 日志不能有空洞。`;
    case 'wrongIndex':
      return `索引必须从 1 开始连续编号，但第 ${details.index} 个是“${details.found}”。请从第一个条目写起。`;
    case 'unknownColumn':
      return `“${details.found}”这一列既不是索引也不是日志。请只保留节点名和各条目的任期。`;
    case 'unevenRow':
      return `这一行有 ${details.found} 格，节点却有 ${details.servers} 个。没有条目的位置请写 -。`;
    case 'unusualName':
      return `“${details.found}”的命名方式与其他节点不同。如果它是节点，请改成同样的命名；否则请在行首加 #。`;
    case 'joinedTerms':
      return `${details.found} 可能是多个任期，也可能是一个。请写成“${[...details.found].join(' ')}”或“[${details.found}]”。`;
    case 'mixedTerms':
      return `“${details.found}”可能是当前任期，也可能是日志条目。如果是当前任期，请删掉；否则请统一各条目的写法。`;
    case 'nonVoter':
      return `“${details.found}”表示没有投票权的节点，但分析时每份日志都算一票。请去掉这个节点。`;
    case 'commentInWord':
      return `“${details.found}”中的 # 或 // 紧跟在文字之后。如果是注释，请在它前面加空格；否则请删掉这个符号。`;
  }
}

/** Whether a text is numbers with a comma alone between some, and spaces alone between others. */
function mixesSeparators(text: string): boolean {
  return /^\d+((,| +)\d+)+$/.test(text) && text.includes(',') && text.includes(' ');
}
