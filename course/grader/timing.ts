// Finds out how a node keeps time and counts terms, by running it. Tests need that to drive it; no verdict depends on it.

import { ProblemError } from './problem-error.js';
import { World } from './simulation/world.js';
import type { NodeTiming, Program, Stage } from './types.js';

/** The elections that are timed. Their shortest timeout must come near the shortest that the node can draw. */
const SAMPLES = 32;

const OWN_CLOCK: NodeTiming = { hasElectionTimer: false, firstTerm: 0, emptyTerm: 0, timeoutMs: 0, graceMs: 0 };

const known = new WeakMap<Program, NodeTiming[]>();

export function timingOf(program: Program, stage: Stage): NodeTiming {
  const timings = known.get(program) ?? [];
  known.set(program, timings);
  timings[stage] ??= probe(program, stage);
  return timings[stage];
}

function probe(program: Program, stage: Stage): NodeTiming {
  const start = () => new World(program, { test: 'run', stage, servers: 3, seed: 1, actions: [], endMs: 0 }, OWN_CLOCK);
  const hasElectionTimer = timesOutOnDemand(start());
  const world = start();
  const host = world.server(1);
  const times: number[] = [];
  attempt(() => {
    world.start();
    for (let i = 0; i <= (hasElectionTimer ? 1 : SAMPLES); i++) {
      world.drop();
      if (hasElectionTimer) world.fire(1, 'election');
      else if (!world.runClock(1)) return;
      times.push(host.now);
    }
  });
  const firstTerm = world.calls[0]?.after.currentTerm ?? 0;
  const timeouts = times.slice(1).map((ms, i) => ms - (times[i] as number));
  const [claimed = 0, ...others] = new Set(
    world.calls.flatMap(({ sent }) =>
      sent.flatMap(({ message }) => ('lastLogTerm' in message ? message.lastLogTerm : [])),
    ),
  );
  return {
    hasElectionTimer,
    firstTerm,
    // No entry has a term below that of the first election, so such a claim beats no log.
    emptyTerm: others.length === 0 && claimed <= firstTerm + 1 ? claimed : 0,
    timeoutMs: Math.max(0, ...timeouts),
    graceMs: timeouts.length > 0 ? (Math.min(...timeouts) * 2) / 3 : 100,
  };
}

/**
 * Whether firing the timer `'election'` early starts an election: at the start, at a candidate, and after a heartbeat.
 * A node that times out in no way counts too, so that its failure speaks of the timer that the briefs teach.
 */
function timesOutOnDemand(world: World): boolean {
  const host = world.server(1);
  let isOnDemand = true;
  attempt(() => {
    world.start();
    for (const hearsLeader of [false, false, true]) {
      const term = host.state.currentTerm;
      const heartbeat = { term, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
      if (hearsLeader) world.inject(2, 1, { type: 'AppendEntries', ...heartbeat });
      const hasTimer = world.fire(1, 'election') !== undefined;
      if (host.state.currentTerm > term) continue;
      // An error while the clock runs comes from code that waited for the clock.
      isOnDemand = false;
      isOnDemand = !world.runClock(1) && (hasTimer || hearsLeader || host.state.role === 'candidate');
      return;
    }
  });
  return isOnDemand;
}

/** The tests report the problem, in their own order. */
function attempt(steps: () => void): void {
  try {
    steps();
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
  }
}
