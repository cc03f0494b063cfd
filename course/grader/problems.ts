// The failures and notes that the host and the checks report, in English and Chinese.

import { COMMITS } from './problems/commits.js';
import { ELECTIONS } from './problems/elections.js';
import { INTERFACE } from './problems/interface.js';
import { LOGS } from './problems/logs.js';
import { PERSISTENCE } from './problems/persistence.js';
import { PROGRESS } from './problems/progress.js';
import { SNAPSHOTS } from './problems/snapshots.js';
import type { Wording } from './problems/wording.js';
import type { Pair } from './symptoms/consequences.js';
import type { Problem, Text } from './types.js';

export type { Expected } from './problems/interface.js';

const PROBLEMS = { ...INTERFACE, ...ELECTIONS, ...LOGS, ...COMMITS, ...PERSISTENCE, ...SNAPSHOTS, ...PROGRESS };

export type Code = keyof typeof PROBLEMS;
export type Values<C extends Code> = Parameters<(typeof PROBLEMS)[C]>[0];
export const CODES = Object.keys(PROBLEMS) as Code[];

/** A note violates no invariant. */
export function problem<C extends Code>(code: C, values: Values<C>, level: 'failure' | 'note' = 'failure'): Problem {
  const { text, consequence, cost, hint, see, facts } = (PROBLEMS[code] as (values: unknown) => Wording)(values);
  const isNote = level === 'note';
  return {
    code,
    values: values as Problem['values'],
    text: textOf(text, isNote ? cost : consequence),
    ...(hint && { hint: textOf(hint) }),
    ...(see && { rule: see[0], lesson: see[1] }),
    ...(see?.[2] && !isNote && { invariant: see[2] }),
    ...(facts && !isNote && { facts }),
  };
}

export const textOf = ([en, zh]: Pair, more?: Pair): Text =>
  more ? { en: `${en} ${more[0]}`, zh: zh + more[1] } : { en, zh };
