// A symptom of a run without progress, and what the code that finds symptoms shares.

import type { Advice } from '../problems/advice.js';
import type { Call, Cluster, Server } from '../types.js';
import type { Pair } from './consequences.js';

export interface Symptom {
  text: Pair;
  advice: Advice;
  /** The call to debug. */
  call: Call | undefined;
}

export type Found = Symptom | undefined;
export type Calls = readonly Call[];

export const startsTerm = ({ packet, before, after }: Call): boolean =>
  !packet && after.currentTerm > before.currentTerm;

export const setsElectionTimer = ({ effects }: Call): boolean =>
  effects.some((effect) => effect.type === 'setTimer' && effect.name === 'election');

export const timeoutMs = ({ timing }: Cluster, servers: Server[]): number =>
  Math.max(300, timing.timeoutMs, ...servers.map(({ timers }) => timers.get('election')?.ms ?? 0));
