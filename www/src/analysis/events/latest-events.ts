import type { EventQuery } from '../../engine/cluster.js';
import type { RunState } from '../../engine/run.js';
import type { EventView } from '../index.js';

interface Search {
  branch: number;
  headStep: number;
  /** How many events were searched. */
  events: number;
  found: readonly EventView[];
}

const searches = new WeakMap<RunState, Map<string, Search>>();

/** `run.lastEvents(query)` for a view that asks at every step: it searches only the events since the same query was last made. */
export function latestEvents(
  run: RunState,
  query: Pick<EventQuery, 'server' | 'kinds' | 'limit'>,
): readonly EventView[] {
  const { branch, headStep, events } = run.frame().header;
  const known = searches.get(run) ?? new Map<string, Search>();
  const key = JSON.stringify(query);
  const last = known.get(key);
  const isValid = last?.branch === branch && last.headStep <= headStep && last.found.every(({ id }) => id < events);
  const found = isValid
    ? [...run.lastEvents({ ...query, since: Math.min(last.events, events) }), ...last.found].slice(0, query.limit ?? 1)
    : run.lastEvents(query);
  searches.set(run, known.set(key, { branch, headStep, events, found }));
  return found;
}
