// The entries that Replicate has left on only some servers. A story usually turns on what becomes of them.

import type { Run } from '../../engine/run.js';
import type { RecordedMove } from '../../model/directed-move.js';
import { entryIn } from '../../model/entry-history.js';
import type { LogEntryView } from '../../model/index.js';
import { logHas } from '../../model/milestones/index.js';
import type { Tally } from '../../model/reach/connectivity.js';
import { Reach } from '../../model/reach/reach.js';
import { stateAt } from '../../model/step-events.js';

/** An entry, and the servers that store it at `step`. */
export interface StagedEntry {
  entry: LogEntryView;
  step: number;
  holders: number[];
  tally: Tally;
}

/** The first index that a server got during a move, or else its last one. */
export function firstReplicated(run: Run, { begin, end }: RecordedMove, server: number): number {
  const since = stateAt(run, begin).frame().header.events;
  const state = stateAt(run, end);
  const { header, servers } = state.frame();
  const indexes = state
    .lastEvents({ since, server, kinds: ['entriesAppended'], limit: header.events })
    .flatMap(({ kind, data }) => (kind === 'entriesAppended' ? data.first : []));
  return Math.min(servers[server - 1]?.lastIndex ?? 0, ...indexes);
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
  return { entry, step: end, holders: holders.map(({ id }) => id), tally };
}

/** Each entry once, as the last move that staged it has left it. */
export function stagedEntries(run: Run, moves: readonly RecordedMove[]): StagedEntry[] {
  const all = moves.flatMap((move) => stagedEntry(run, move) ?? []);
  return [...new Map(all.map((one) => [`${one.entry.index} ${one.entry.term}`, one])).values()];
}
