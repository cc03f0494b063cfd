/** A violation as a client experiences it. */
export type Anomaly =
  /** `got` is older than `missed`, whose write had completed before the read began. `null`: the key was not set. */
  | { kind: 'staleValue'; client: string; got: string | null; missed: string }
  /** The read was answered from a stale state, but its value does not show that, or has not arrived yet. */
  | { kind: 'staleState'; client: string; key: string; server: number }
  | { kind: 'executedTwice'; client: string; first: number; second: number };
