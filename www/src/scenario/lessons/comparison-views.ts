// Which views the two pictures of a lesson's comparison have.

import type { Comparison, ExtraView, Fact } from './lesson.js';
import type { MainView } from './main-view.js';

export interface ComparisonViews {
  /** Shown below the ring, where there is room for both. */
  below: MainView;
  /** Shown in any case. It has the last fact, which is the outcome. */
  main: MainView;
}

const FACT_VIEWS: Record<Fact['of'], MainView> = {
  operation: 'ring',
  ownWrite: 'ring',
  leaders: 'ring',
  running: 'ring',
  state: 'ring',
  voters: 'ring',
  copies: 'logs',
  overwritten: 'logs',
  entries: 'logs',
  unsynced: 'logs',
  uncommitted: 'logs',
  roundTrips: 'logs',
  completed: 'metrics',
  latency: 'metrics',
};

/** The view in which a fact can be seen. */
export const viewOfFact = ({ of }: Fact, below: MainView): MainView =>
  of === 'operation' && below === 'history' ? below : FACT_VIEWS[of];

/** `ofSteps` are the extra views of the two steps. Both pictures get the same views, so that they can be compared. */
export function comparisonViews({ view, facts }: Comparison, ofSteps: (string | undefined)[]): ComparisonViews {
  const below = view ?? (ofSteps.findLast(Boolean) as ExtraView | undefined) ?? 'logs';
  return { below, main: viewOfFact(facts.at(-1) as Fact, below) };
}
