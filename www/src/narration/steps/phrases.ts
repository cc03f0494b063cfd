// The parts that sentences of several subjects share.

import type { VoterCount } from '../../analysis/cluster/majority.js';
import type { MessageData } from '../../engine/catalog/types.js';
import { exactMs } from '../../engine/wording/notation.js';
import type { Language } from '../../util/language.js';

/** A sentence, or a part of one, in every language. */
export type Phrase = Record<Language, string>;

export const say = (en: string, zh: string): Phrase => ({ en, zh });

export const NOTHING = say('', '');

export const joinSentences = (first: Phrase, second: Phrase | undefined): Phrase =>
  second ? say(`${first.en} ${second.en}`, first.zh + second.zh) : first;

export const timeRange = (minMs: number, maxMs = minMs): string =>
  minMs === maxMs ? exactMs(minMs) : `${Number(minMs.toFixed(3))}–${exactMs(maxMs)}`;

export const entries = ({ first, last }: { first: number; last: number }): Phrase =>
  first === last ? say(`entry ${first}`, `条目 ${first}`) : say(`entries ${first}–${last}`, `条目 ${first}–${last}`);

/** The noun for a message. In Chinese it may end in a Latin letter, so put it before punctuation. */
export function messageNoun({ kind, entries }: MessageData): Phrase {
  if (kind.endsWith('Reply')) return say('reply', '响应');
  if (kind === 'AppendEntries' && entries === 0) return say('heartbeat', '心跳');
  if (kind === 'RequestVote') return say('vote request', '投票请求');
  if (kind === 'PreVote') return say('pre-vote request', '预投票请求');
  return say(kind, ` ${kind}`);
}

export function voterCounts(counts: readonly VoterCount[]): Phrase {
  const en = counts.map(({ of, have, voters }) => `${have} of ${voters.length}${of === 'all' ? '' : ` ${of}`}`);
  const sets = { all: '投票成员', old: '旧配置', new: '新配置' };
  const zh = counts.map(({ of, have, voters }) => `${sets[of]} ${have}/${voters.length}`);
  return say(`${en.join(' and ')} voters`.replace(/^1 of 1 voters$/, 'the only voter'), zh.join('，'));
}
