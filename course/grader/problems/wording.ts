// What the wordings share. The manual lists each code with its doc comment, under the first line of its file.

import type { RuleId } from '../../../www/src/analysis/algorithm/rules.js';
import type { Fact } from '../../../www/src/engine/catalog/types.js';
import type { Pair } from '../symptoms/consequences.js';
import type { Message } from '../types.js';

export interface Wording {
  text: Pair;
  /** Ends the text of a failure. It is left out unless it can follow from what the node did. */
  consequence?: Pair | undefined;
  /** Ends the text of a note: what the paper does, and what the departure costs. */
  cost?: Pair;
  /** A failure of progress has none here, since its hint depends on the run. */
  hint?: Pair;
  see?: [rule: RuleId, lesson: string, invariant?: string];
  facts?: [Fact, Fact];
}

export type Wordings = Record<string, (values: never) => Wording>;

export type N<K extends string> = Record<K | 'server', number>;
export type S<K extends string> = Record<K, string>;
export type Sent = N<'to' | 'term'> & { type: Message['type'] };
export const ms = (time: number): string => `${Math.round(time)} ms`;

export const OFFSET: Pair = [
  'Entry i is log[i - 1], or log[i - snapshot.index - 1] once there is a snapshot.',
  '条目 i 是 log[i - 1]；有快照之后是 log[i - snapshot.index - 1]。',
];

export const OLD_SNAPSHOT: Pair = [
  'An InstallSnapshot can arrive late or twice. Ignore its contents if lastIncludedIndex is at most commitIndex.',
  'InstallSnapshot 可能迟到或重复。lastIncludedIndex 不大于 commitIndex 时，忽略其内容。',
];
