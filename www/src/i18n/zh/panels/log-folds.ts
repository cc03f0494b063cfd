import type { Strings } from '../../index.js';

export const logFolds: Strings['logFolds'] = {
  hint: '点击折叠处，或用方向键移入，即可展开其中的条目。',
  fold: (place, facts) => `${place}${facts.join('，')}`,
  entries: (count, firstTerm, lastTerm) =>
    `已折叠 ${count} 个条目，任期 ${firstTerm === lastTerm ? firstTerm : `${firstTerm} 至 ${lastTerm}`}`,
  noEntries: '没有条目',
  configurations: (indexes) => `索引 ${indexes.join('、')} 是配置条目`,
  conflict: (index) => `从索引 ${index} 起冲突`,
  overwritten: (first, last) => `条目 ${first === last ? first : `${first} 至 ${last}`} 已被覆盖`,
  end: (index) => `日志止于索引 ${index}`,
};
