// The entries that Replicate has left on only some servers. A story usually turns on what becomes of them.

import { stateAt } from '../../analysis/events/step-events.js';
import type { LogEntryView } from '../../analysis/index.js';
import { entryIn } from '../../analysis/logs/entry-history.js';
import { logHas } from '../../analysis/logs/log-has.js';
import type { Tally } from '../../analysis/reach/connectivity.js';
import { Reach } from '../../analysis/reach/reach.js';
import type { RecordedMove } from '../../analysis/staging-move.js';
import type { Run, RunState } from '../../engine/run.js';

/** An entry, and the servers that store it at `step`. */
export interface StagedEntry {
  entry: LogEntryView;
  /** The entries up to this index have the same term and the same holders. */
  last: number;
  step: number;
  holders: number[];
  tally: Tally;
}

/** Whether any server but those named stores an entry of the leader's log, or has compacted it. */
export function isStoredElsewhere(state: RunState, leader: number, index: number, receiver = leader): boolean {
  const entry = entryIn(state, leader, index);
  const others = state.frame().servers.filter(({ id }) => id !== leader && id !== receiver);
  return !entry || others.some(({ id }) => logHas(state, id, entry) !== false);
}

/**
 * The first index that a server got during a move. For the leader, it is the first that nobody else stores. If there is
 * none, it is the server's last index.
 */
export function firstReplicated(run: Run, { begin, end, servers: [leader] }: RecordedMove, server: number): number {
  const before = stateAt(run, begin).frame();
  const since = before.header.events;
  const firstLacking = (before.servers[server - 1]?.lastIndex ?? 0) + 1;
  const state = stateAt(run, end);
  const { header, servers } = state.frame();
  let first = servers[server - 1]?.lastIndex ?? 0;
  if (server === leader) {
    while (first > 1 && !isStoredElsewhere(state, leader, first - 1)) first--;
    return first;
  }
  const appended = state
    .lastEvents({ since, server, kinds: ['entriesAppended'], limit: header.events })
    .flatMap(({ kind, data }) => (kind === 'entriesAppended' ? data.first : []));
  return Math.min(first, firstLacking, ...appended);
}

/** The first entry that the move has replicated and that no server knows to be committed. */
export function stagedEntry(run: Run, recorded: RecordedMove): StagedEntry | undefined {
  const { move, outcome, end } = recorded;
  if (move.kind !== 'replicate' || outcome !== 'done') return undefined;
  const first = firstReplicated(run, recorded, move.server);
  const state = stateAt(run, end);
  const { servers } = state.frame();
  const receiver = servers[move.server - 1];
  const entry = entryIn(state, move.server, Math.max(first, ...servers.map(({ commitIndex }) => commitIndex + 1)));
  if (!entry || !receiver) return undefined;
  const network = new Reach(run, state);
  const holders = servers.filter(({ id }) => logHas(state, id, entry));
  const tally = network.tally(holders, network.configurationOf(receiver));
  const isAlike = (next: LogEntryView | undefined): boolean =>
    next?.term === entry.term && holders.every(({ id }) => logHas(state, id, next));
  let last = entry.index;
  while (isAlike(entryIn(state, move.server, last + 1))) last++;
  return { entry, last, step: end, holders: holders.map(({ id }) => id), tally };
}
