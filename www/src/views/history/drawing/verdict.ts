// What a story's history claims at an instant. Only the checker calls it linearizable; a stale read is enough to refute that.

import { isStale, isViolation } from '../../../analysis/clients/history-check.js';
import type { Colour } from '../../../ui/graphics/palette.js';
import { MAX_LENGTH, shorten } from '../../../util/shorten.js';
import { findingColour } from '../../shared/clients/colours.js';
import { compare, type Instant } from './facts.js';
import type { Plan } from './plan/plan.js';
import { wordsOf } from './strings.js';

export interface Verdict {
  text: string;
  /** From the fullest to the shortest. */
  reasons: string[];
  colour: Colour;
}

export function verdictAt({ facts, check, values, layout }: Plan, now: Instant): Verdict | null {
  const words = wordsOf(layout.t);
  const answered = facts.operations.filter(({ to }) => to && compare(to, now) <= 0);
  const violation = answered.find(({ finding }) => isViolation(finding));
  if (violation) {
    const reasons = (isStale(violation.finding) ? words.byStaleRead : words.byAnswer)(shorten(violation.view.client));
    return { text: words.notLinearizable, reasons, colour: 'danger' };
  }
  const isLinearizable = check && now.step <= check.linearizableUntil;
  // A second execution takes precedence: the answers may be linearizable or allowed, but saying only that would hide the damage.
  const repeated = facts.operations.find(({ ranTwice }) => ranTwice && compare(ranTwice, now) <= 0);
  if (repeated) {
    const key = layout.shorten(repeated.view, MAX_LENGTH).key;
    const reasons = [...(isLinearizable ? [words.byUnnoticedRetry(key)] : []), words.byRetry(key)];
    return { text: words.executedTwice, reasons, colour: 'danger' };
  }
  const allowed = answered.find(({ finding }) => finding);
  if (allowed?.finding) {
    const reasons = words.bySession(shorten(allowed.view.client));
    return { text: words.allowedStale, reasons, colour: findingColour(allowed.finding) };
  }
  if (!isLinearizable || !answered.some(({ view }) => view.outcome === 'ok')) return null;
  return { text: words.linearizable, reasons: values.length > 0 ? words.byDots : words.byOrder, colour: 'leader' };
}
