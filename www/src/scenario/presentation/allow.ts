// The attribute and option line `allow`: the moves that a user can make in a figure.

import { errorsOf } from '../../engine/error.js';
import { closestName } from '../../engine/spelling.js';
import { isFullControls } from './attribute-values.js';

export const ALLOW_WORDS = ['crash', 'write', 'read', 'partition', 'snapshot', 'buttons'] as const;
export type AllowWord = (typeof ALLOW_WORDS)[number];

/** The errors about `allow`. */
export const ALLOW = {
  noSuchAllowWord: ['invalidScenario', 'allow does not take "{word}" (it takes {known})'],
  allowNeedsView: [
    'invalidScenario',
    'allow needs ring or rows for the taps and caption for the results; add {views} to show',
  ],
  allowWithCompare: ['invalidScenario', 'allow cannot be used with compare, because a move changes only one run'],
  allowWithControls: ['invalidScenario', 'allow cannot be used with {option}, which has its own actions'],
  allowWithWorkload: ['invalidScenario', 'allow cannot be used with a workload, because the cluster never settles'],
  allowWithManualNetwork: ['invalidScenario', 'allow cannot be used with a manual network, which delivers no message'],
  allowWithForeignRun: [
    'invalidScenario',
    'allow cannot be used with this recorded run, because the engine cannot continue it',
  ],
  buttonNeedsView: ['invalidScenario', 'button needs the views ring (or rows) and caption; add {views} to show'],
  buttonWithCompare: ['invalidScenario', 'button cannot be used with compare, because a press changes only one run'],
  buttonWithControls: ['invalidScenario', 'button cannot be used with {option}, which has its own actions'],
} as const;

export const allowError = errorsOf(ALLOW);

/** Words that people try, by the word that allows that move. The first two of each may stand beside it. */
const SYNONYMS: Record<AllowWord, string[]> = {
  crash: ['restart', 'resume', 'kill', 'stop', 'pause'],
  write: ['set', 'put', 'append'],
  read: ['get'],
  partition: ['heal', 'split', 'isolate', 'cut'],
  snapshot: ['compact', 'compaction'],
  buttons: [],
};

/** The words of a value of `allow`. A value with nothing but signs, such as `[]`, is one word. */
export const allowWordsIn = (value: string): string[] =>
  value.toLowerCase().match(/[^\s,，、;；.。|/+&[\](){}"']+/g) ?? value.match(/[^\s,，、]+/g) ?? ['crash', 'write'];

/**
 * The moves that a value of `allow` names, in the order of `ALLOW_WORDS`. An empty value means `crash write`. `all` means the first
 * five, and never more.
 *
 * @throws {RaftError} For an unknown word, with `details.word` and, if one is close, `details.suggestion`.
 */
export function parseAllow(value: string): AllowWord[] {
  const words = allowWordsIn(value);
  const moves = ALLOW_WORDS.filter((one, at) => words.includes(one) || (at < 5 && words.includes('all')));
  // These words add nothing to a move that is allowed.
  const implied = moves.flatMap((one) => [one, 'all', ...SYNONYMS[one].slice(0, 2)]);
  const word = words.find((one) => !implied.includes(one) && (one !== 'and' || one === words[0]));
  if (word === undefined) return moves;
  const others = ALLOW_WORDS.filter((one) => !moves.includes(one));
  const suggestion = others.find((one) => SYNONYMS[one].includes(word)) ?? closestName(word, others);
  const known = ALLOW_WORDS.join(', ');
  throw allowError('noSuchAllowWord', { word, known, suggestion }, { option: 'allow', word, suggestion });
}

/** Throws if a figure has `allow` with an unknown word, or beside an attribute that rules it out. */
export function checkAllow(attribute: (name: string) => string | null | undefined): void {
  const read = (name: string): string | undefined => attribute(name) ?? undefined;
  const value = read('allow');
  if (value === undefined) return;
  parseAllow(value);
  const details = { option: 'allow' };
  // A `button` line implies this value, so its author may never have written `allow`.
  const refusal = (why: 'WithCompare' | 'WithControls' | 'NeedsView', args = {}) =>
    allowError(`${value === 'buttons' ? 'button' : 'allow'}${why}`, args as never, details);
  if (read('compare') !== undefined) throw refusal('WithCompare');
  const option =
    (read('challenge') !== undefined && 'challenge') ||
    (read('layout') === 'lesson' && 'layout="lesson"') ||
    (isFullControls(read('controls')) && 'controls="full"');
  if (option) throw refusal('WithControls', { option });
  const shown = read('show')?.split(/\s+/);
  const needed = shown?.includes('rows') ? ['caption'] : ['ring', 'caption'];
  const missing = needed.filter((view) => shown && !shown.includes(view));
  if (missing.length > 0) throw refusal('NeedsView', { views: missing.join(' ') });
}
