import { withoutRepeatedCalls } from '../../analysis/events/event-rows.js';
import type { Action, EventView, Marker, ViolationView } from '../../analysis/index.js';
import { compactionBehind } from '../../analysis/logs/snapshot-need.js';
import type { Run } from '../../engine/run.js';

/** The events that explain one event, oldest first. */
export interface Chain {
  events: readonly EventView[];
  /** The ids of those that are not direct causes, but conditions without which it would not have happened this way. */
  background: ReadonlySet<number>;
}

/**
 * The causes of an event. A missing message causes nothing, so the engine's chain never holds the partition behind a violation:
 * for a violation, and for the reply that reveals it, the link faults in force and the election that its server missed are added.
 * So is the compaction that made a snapshot necessary.
 */
export function chainOf(run: Run, id: number, markers: readonly Marker[], violations: readonly ViolationView[]): Chain {
  const causes = run.explain(id);
  const last = causes.at(-1);
  const violation = violations.find(
    ({ event, step }) => event === id || (last?.kind === 'returned' && step === last.step),
  );
  const before = markers.filter((marker) => marker.id < id);
  const faults = violation ? [...linkFaults(before), ...missedElection(violation, before)] : [];
  const ids = [...faults, compactionBehind(run, causes)].flatMap((one) => one?.id ?? []);
  const background = new Set(ids.filter((one) => !causes.some((cause) => cause.id === one)));
  const added = [...background].flatMap((one) => run.explain(one).slice(-1));
  return { events: withoutRepeatedCalls([...causes, ...added].sort((a, b) => a.id - b.id)), background };
}

/** The partitions, cuts and holds that nothing has undone by the last of these markers. */
function linkFaults(markers: readonly Marker[]): Marker[] {
  let faults: (Marker & { event: 'acted' })[] = [];
  for (const marker of markers) {
    if (marker.event !== 'acted') continue;
    const { type } = marker.data;
    if (type === 'partition' || type === 'cut' || type === 'holdLink' || type === 'flap') faults.push(marker);
    else faults = faults.filter(({ data }) => !undoes(marker.data, data));
  }
  return faults;
}

function undoes(action: Action, fault: Action): boolean {
  if (action.type === 'heal') return true;
  const isPair =
    (action.type === 'mend' && (fault.type === 'cut' || fault.type === 'flap')) ||
    (action.type === 'releaseLink' && fault.type === 'holdLink');
  if (!isPair || !('a' in action) || !('a' in fault)) return false;
  const isSameWay = action.a === fault.a && action.b === fault.b;
  if (action.oneWay) return isSameWay && fault.oneWay === true;
  return isSameWay || (action.a === fault.b && action.b === fault.a);
}

/** For a stale read: the latest election, if a server other than the one that answered won it. */
function missedElection({ invariant, servers }: ViolationView, markers: readonly Marker[]): Marker[] {
  const election = invariant === 'I29' ? markers.findLast(({ kind }) => kind === 'leader') : undefined;
  return election && !servers.includes(election.server ?? 0) ? [election] : [];
}
