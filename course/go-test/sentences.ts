// The sentences of events for which the engine's own would claim that the lab acted correctly.

import type { Words } from '../../www/src/analysis/index.js';

const ROLES = { follower: 'Follower', candidate: 'Candidate', leader: 'Leader' };

export const roleSentence = (who: string, role: keyof typeof ROLES, term: number): Words => ({
  en: `${who} becomes ${role === 'leader' ? '' : 'a '}${role} in term ${term}`,
  zh: `${who} 成为任期 ${term} 的 ${ROLES[role]}`,
});

export function removalSentence(who: string, first: number, last: number, commitIndex: number): Words {
  const isCommitted = first <= commitIndex;
  return {
    en: `${who} deletes ${first === last ? `entry ${first}` : `entries ${first} to ${last}`}${isCommitted ? `, although its commitIndex is ${commitIndex}` : ''}`,
    zh: `${who} 删除条目 ${first === last ? first : `${first} 到 ${last}`}${isCommitted ? `，而它的 commitIndex 已是 ${commitIndex}` : ''}`,
  };
}
