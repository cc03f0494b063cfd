// What an attempt needs of a run, whichever engine is behind it.

import type { Condition, EventView, Scenario } from '../../www/src/analysis/index.js';
import type { RunWith } from '../../www/src/engine/run.js';
import { Cluster } from '../../www/src/engine.js';
import { loadModule } from '../../www/src/store/failure.js';

/** An event of Raft or of a baseline design. */
export interface RunEvent {
  id: number;
  step: number;
  timeMs: number;
  kind: string;
  server: number | null;
  data: unknown;
}

export interface Simulation {
  run: RunWith<'act'>;
  holds(condition: Condition): boolean;
  /** Returns a test of whether something that a learner would notice has changed since this call. */
  watch(): () => boolean;
  /** Continues from the current step on a new branch, so that the later steps are not replayed. */
  fork(): void;
  /** The events from an id up to the current step. */
  events(since: number): RunEvent[];
}

/** The events that end a wait. */
export const CHANGES: readonly EventView['kind'][] = [
  ...([
    'becomeFollower',
    'becomePreCandidate',
    'becomeCandidate',
    'becomeLeader',
    'voteGranted',
    'voteDenied',
  ] as const),
  ...(['entriesAppended', 'entriesTruncated', 'commitAdvanced', 'applied', 'returned'] as const),
  ...(['logCompacted', 'snapshotInstalled', 'configurationChanged'] as const),
];

export const isBaseline = ({ cluster }: Scenario): boolean => {
  const { design = 'raft' } = Object(cluster);
  return (design?.type ?? design) !== 'raft';
};

/** `checkers` selects the larger engine, which can evaluate `history` conditions. */
export async function openSimulation(scenario: Scenario, checkers = false): Promise<Simulation> {
  if (isBaseline(scenario)) return (await loadModule(import('./baseline.js'))).openBaseline(scenario);
  const run = await Cluster.fromScenario(scenario, { checkers });
  return {
    run,
    holds: (condition) => run.runUntil(condition, { maxSteps: 0 }).held,
    watch() {
      const since = run.frame().header.events;
      return () => run.lastEvents({ since, kinds: CHANGES }).length > 0;
    },
    fork: () => void run.fork(),
    events: (since) => run.events({ since }),
  };
}
