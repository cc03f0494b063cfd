import type { Strings } from '../../index.js';

const range = (first: number, last: number): string => (first === last ? `${first}` : `${first}–${last}`);

export const logOverview: Strings['logOverview'] = {
  heading: (first, last) => `索引 ${range(first, last)}`,
  hint: '点击、滚动或使用方向键，即可显示这些条目。',
  band: (place, facts) => `${place}${facts.join('，')}`,
  entries: (count, firstTerm, lastTerm) =>
    `${count} 个条目，任期 ${firstTerm === lastTerm ? firstTerm : `${firstTerm} 至 ${lastTerm}`}`,
  termFrom: (term, index) => `任期 ${term} 从索引 ${index} 开始`,
  committedThrough: (index) => `已提交到索引 ${index}`,
  noEntries: '没有条目',
  conflict: (index) => `从索引 ${index} 起冲突`,
  end: (index) => `日志止于索引 ${index}`,
  snapshot: '快照',
  why: {
    overwritten: (first, last, names) => `${names.join('、')} 的条目 ${range(first, last)} 被覆盖`,
    conflict: (first, last, names) => `${names.join('、')} 的条目 ${range(first, last)} 有冲突`,
    violation: (index) => `索引 ${index} 处违反安全性`,
    selected: (index, _, [name]) => `已选中 ${name} 的条目 ${index}`,
    change: (index) => `索引 ${index} 的成员变更尚未完成`,
  },
  beforeEntries: (why) => `${why}：`,
  overwrittenEntry: (term, text, remark) => `任期 ${term}，${text}${remark && `，${remark}`}`,
  more: (count) => `另有 ${count} 处`,
};
