// Writes the captions for the safety violations and the lost writes.

import { type CaptionDraft, groupAdjacent } from './draft.js';
import { subjectOfStep } from './subjects.js';

/**
 * Adds captions for the violations and lost writes after a step. One violation usually causes many more, so between two moves,
 * each invariant gets only one caption, and no sentence is repeated.
 */
export function tellViolations(draft: CaptionDraft, afterStep: number): void {
  const all = [...draft.milestones('violation'), ...draft.milestones('lost')]
    .filter(({ step }) => step > afterStep)
    .sort((a, b) => a.step - b.step);
  for (const interval of groupAdjacent(all, ([first], { step }) => step <= draft.beforeNextMove(first?.step ?? 0))) {
    const [invariants, told] = [new Set<string>(), new Set<string>()];
    for (const one of interval) {
      if (one.type === 'violation' && invariants.has(one.invariant)) continue;
      if (one.type === 'violation') invariants.add(one.invariant);
      draft.seekTo(one.step);
      const texts = draft.describe(['violation'], one.step - 1).filter((text) => !told.has(text));
      for (const text of texts) told.add(text);
      draft.add('violation', ...texts);
      draft.about('violation', subjectOfStep(draft, one.step));
    }
  }
}
