// Counts of servers and of copies, and lists of servers.

import type { Tally } from '../../analysis/reach/connectivity.js';
import { capitalize } from '../../util/capitalize.js';

/** A longer list of servers is replaced by their number. */
const MAX_NAMES = 4;
const NUMBERS = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

export const NOUNS = { servers: 'server', voters: 'voter', old: 'old voter', new: 'new voter' };
export const NOUNS_ZH = { servers: '节点', voters: '投票成员', old: '旧投票成员', new: '新投票成员' };

export const spellOut = (number: number): string => NUMBERS[number] ?? String(number);
export const list = (items: string[]): string => new Intl.ListFormat('en-GB').format(items);

/** “3 of 5 servers”, or “the only voter”. */
export const outOf = (have: number, { total, of }: Pick<Tally, 'total' | 'of'>): string =>
  have === 1 && total === 1 ? `the only ${NOUNS[of]}` : `${have} of ${total} ${NOUNS[of]}${total === 1 ? '' : 's'}`;

/** Joins sentences. A count that follows a number is spelled out, because “term 3. 3 of 5” reads as 3.3. */
export const joinSentences = (sentences: readonly string[], space: string): string =>
  sentences
    .map((sentence, i) =>
      /\d\.$/.test(sentences[i - 1] ?? '')
        ? sentence.replace(/^(\d+) of (\d+ |.+?’s \d+ )/, (count) =>
            capitalize(count.replace(/(?<=^| )\d+(?= )/g, (number) => spellOut(+number))),
          )
        : sentence,
    )
    .join(space);

/** “5 个节点”. */
export const totalZh = ({ total, of }: Pick<Tally, 'total' | 'of'>): string => `${total} 个${NOUNS_ZH[of]}`;

/** Lists servers by name, or only counts them if they are many. `areAll` is true if these are all the servers on screen. */
export const listServers = {
  en: (names: string[], { areAll = false } = {}): string =>
    names.length > MAX_NAMES ? `${areAll ? 'all ' : ''}${spellOut(names.length)} servers` : list(names),
  zh: (names: string[], { areAll = false } = {}): string =>
    names.length > MAX_NAMES ? `${areAll ? '全部 ' : ''}${names.length} 个节点` : names.join('、'),
};

/**
 * Servers as the subject that begins a sentence. A count such as “five servers” gets a capital letter, and server names stay as they are.
 */
export const asSubject = (servers: string, count: number): string =>
  count > MAX_NAMES ? capitalize(servers) : servers;

const isAlone = ({ have, total, of }: Tally): boolean => have === 1 && total === 1 && of === 'servers';

export const copies = {
  en: (tally: Tally): string =>
    isAlone(tally)
      ? 'The only server has the only copy.'
      : `${capitalize(outOf(tally.have, tally))} ${tally.have === 1 ? 'has' : 'have'} a copy.`,
  zh(tally: Tally): string {
    if (isAlone(tally)) return '只有一个节点，也就只有一份副本。';
    if (tally.have === 1 && tally.total === 1) return `唯一的${NOUNS_ZH[tally.of]}已保存副本。`;
    return `${totalZh(tally)}中有 ${tally.have} 个保存了副本。`;
  },
};
