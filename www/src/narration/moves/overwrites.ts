// Says that a leader has overwritten an entry which a majority stored, as in Figure 8.

import { stateAt } from '../../analysis/events/step-events.js';
import type { EventView } from '../../analysis/index.js';
import { entryIn } from '../../analysis/logs/entry-history.js';
import { holding } from '../../analysis/logs/holding.js';
import { Reach } from '../../analysis/reach/reach.js';
import type { Run } from '../../engine/run.js';
import type { UserMove } from '../../moves/user-move.js';
import { overwritten } from '../phrases/logs.js';
import type { Situation } from './situation.js';

/** Only this many of the latest truncations are read. */
const MAX_TRUNCATIONS = 32;

type TruncationEvent = Extract<EventView, { kind: 'entriesTruncated' }>;

/** The first entry that a server has removed. By Log Matching, no later one had more copies. */
interface Truncation {
  server: number;
  leader: number;
  index: number;
  term: number;
  /** Whether a majority stored the entry just before. */
  wasOnMajority: boolean;
}

/** Reading an earlier step is slow, so each truncation is read once for a move. */
const known = new WeakMap<UserMove, Map<string, Truncation>>();

/** Describes the latest such overwrite since the move. It names every server that has lost the entry so far. */
export function describeMajorityOverwrite(now: Situation): string | undefined {
  const { run, move, before } = now;
  const query = { kinds: ['entriesTruncated'] as const, limit: MAX_TRUNCATIONS };
  const events = run.lastEvents(query) as TruncationEvent[];
  const recent = events.filter(({ id }) => id >= before.events);
  const cache = known.get(move) ?? new Map<string, Truncation>();
  known.set(move, cache);
  const read = (event: TruncationEvent): Truncation => {
    const key = `${run.frame().header.branch} ${event.id}`;
    const truncation = cache.get(key) ?? readTruncation(run, event);
    cache.set(key, truncation);
    return truncation;
  };
  for (const event of recent) {
    const { leader, index, term } = read(event);
    // Only the first server to remove the entry may have seen it on a majority, and it may have done so before the move.
    const alike = events
      .filter(({ data }) => data.first === index)
      .map(read)
      .filter((one) => one.term === term);
    const ids = new Set(alike.flatMap((one) => (one.leader === leader ? one.server : [])));
    if (!leader || !alike.some(({ wasOnMajority }) => wasOnMajority)) continue;
    const servers = now.names([...ids].sort((a, b) => a - b));
    return overwritten[now.language]({ leader: now.name(leader), index, term, servers, wasOnMajority: true });
  }
  return undefined;
}

function readTruncation(run: Run, event: TruncationEvent): Truncation {
  const server = event.server ?? 0;
  const index = event.data.first;
  const leader = stateAt(run, event.step).frame().servers[server - 1]?.leader ?? 0;
  const step = event.step - 1;
  const entry = entryIn(stateAt(run, step), server, index) ?? { index, term: 0 };
  const { term } = entry;
  const holders = run.frame().servers.filter(({ id }) => holding(run, id, entry, { step }) === 'onDisk');
  const { have, total } = new Reach(run, stateAt(run, step), { about: server }).tally(holders);
  return { server, leader, index, term, wasOnMajority: 2 * have > total };
}
