// What a generated caption is about, so that "Debug this" need not guess. Scripts, links and addresses store it as one word.

import type { RuleId } from '../../analysis/algorithm/rules.js';
import type { Run } from '../../engine/run.js';
import { displayOf } from './display.js';

/** The rule that a caption tells of, the server that applied it, and the step in which it did. */
export interface CaptionSubject {
  step: number;
  server: number;
  rule: RuleId;
}

/** For a caption that tells of no rule of Raft, such as that of a crash. */
const NONE = 'none';

export const formatSubject = (subject: CaptionSubject | null): string =>
  subject ? `S${subject.server}-${subject.rule}-step${subject.step}` : NONE;

/** The inverse of `formatSubject`. It is `undefined` for a missing or damaged word. An unknown rule is simply never found in the run. */
export function parseSubject(word: unknown): CaptionSubject | null | undefined {
  if (word === NONE) return null;
  const [, server, rule, step] = /^S(\d{1,2})-([a-zA-Z]+)-step(\d{1,9})$/.exec(String(word)) ?? [];
  return rule ? { step: Number(step), server: Number(server), rule: rule as RuleId } : undefined;
}

/** The word that a run has for the caption with this number. */
export function storedSubject(run: Run, number: number): string | undefined {
  const captions = displayOf(run).captions ?? run.experiment.script?.filter(({ caption }) => caption);
  return captions?.[number - 1]?.subject;
}
