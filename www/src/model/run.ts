// What the views may ask of a run, whichever engine or file is behind it. This file imports only types, so that a run
// without wasm can use it.

import type { Cluster } from '../engine/cluster.js';

/** What only some runs can do. The shell offers a panel or a control only if the run has the abilities that it needs. */
export type Ability =
  /** Its servers run Raft, so they have terms, timers and logs. */
  | 'raft'
  /** It has events with their causes. */
  | 'events'
  /** It has the clients' operations. */
  | 'history'
  /** It takes actions, and continues past its last recorded step. */
  | 'act'
  /** It is a `Cluster`, with branches, rules, breakpoints, metrics, links and the tools of the Lab. */
  | 'cluster';

/**
 * The state of a run at one step. The methods are those of `Cluster`, where they are documented.
 *
 * Every run answers all of them. Where it lacks the ability, the answer is empty: no events, no operations, no rules.
 */
export interface RunState
  extends Pick<
    Cluster,
    | 'experiment'
    | 'frame'
    | 'log'
    | 'inspect'
    | 'messages'
    | 'events'
    | 'lastEvents'
    | 'explain'
    | 'lastDecision'
    | 'history'
    | 'violations'
    | 'expectations'
    | 'linesCarriedOut'
    | 'rules'
  > {}

/** A run with a current step. Without the ability `act`, `step` and `advanceTo` stop at its last recorded step. */
export interface Run
  extends RunState,
    Pick<
      Cluster,
      | 'seed'
      | 'markers'
      | 'commitTimes'
      | 'branches'
      | 'stepAt'
      | 'step'
      | 'advanceTo'
      | 'seek'
      | 'seekTime'
      | 'onChange'
      | 'dispose'
    > {
  readonly abilities: ReadonlySet<Ability>;
}

/** The methods that come with an ability. */
interface Methods {
  act: Pick<Cluster, 'act'>;
  cluster: Cluster;
}

/** Whether a run has an ability. If so, its type has the methods that come with it. */
export function can<A extends Ability>(
  run: Run | null,
  ability: A,
): run is Run & (A extends keyof Methods ? Methods[A] : { readonly [K in A]?: never }) {
  return run?.abilities.has(ability) ?? false;
}
