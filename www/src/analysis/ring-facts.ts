// The types of what the ring shows besides the frame, such as quorums, link qualities, clients and lost messages, and their helpers.

import type { Finding } from './clients/history-check.js';
import type { Action, OperationView, Scenario } from './index.js';

/** What the ring shows of a run besides its current frame. */
export interface RingFacts {
  quorums: Quorums;
  links: LinkQualities;
}

/** The quorums of the last election and the last commit. */
export interface Quorums {
  election: Election | null;
  commit: Commit | null;
}

export interface Election {
  leader: number;
  term: number;
  /** The servers whose votes it counted. */
  servers: readonly number[];
}

export interface Commit {
  leader: number;
  index: number;
  /** The servers that the leader knew to store the entry when it committed it. */
  servers: readonly number[];
}

/** The servers that are in both quorums. */
export function sharedBy({ election, commit }: Quorums): number[] {
  return election && commit ? election.servers.filter((id) => commit.servers.includes(id)) : [];
}

/** How one direction between two servers carries messages. */
export interface LinkQuality {
  latencyMs: readonly [min: number, max: number];
  lossPermille: number;
}

export interface LinkQualities {
  /** The quality of a link that has not been changed. */
  usual: LinkQuality;
  /** Those that differ, by `directionKey`. */
  special: ReadonlyMap<number, LinkQuality>;
}

/** The network's own defaults, as the engine has them. */
const LATENCY_MS: readonly [number, number] = [10, 20];

export function usualQuality(network: Scenario['cluster']['network']): LinkQuality {
  return { latencyMs: network?.latencyMs ?? LATENCY_MS, lossPermille: network?.lossPermille ?? 0 };
}

export function directionKey(from: number, to: number): number {
  return from * 32 + to;
}

export function qualityOf({ usual, special }: LinkQualities, from: number, to: number): LinkQuality {
  return special.get(directionKey(from, to)) ?? usual;
}

export const isSlow = (quality: LinkQuality, usual: LinkQuality): boolean => quality.latencyMs[1] > usual.latencyMs[1];
export const isLossy = (quality: LinkQuality, usual: LinkQuality): boolean => quality.lossPermille > usual.lossPermille;
export const isSpecial = (quality: LinkQuality, usual: LinkQuality): boolean =>
  quality.lossPermille !== usual.lossPermille || quality.latencyMs.some((ms, i) => ms !== usual.latencyMs[i]);

/** The state of one direction of a link. */
export interface WayState {
  cut: boolean;
  held: boolean;
  flapping: boolean;
  slow: boolean;
  lossy: boolean;
  /** `null` where it equals the rest of the network. */
  latencyMs: LinkQuality['latencyMs'] | null;
  lossPermille: number | null;
}

/** A server's place in the configuration, unless it is an ordinary voter. The first three are the halves of a joint one. */
export type Membership = 'old' | 'new' | 'both' | 'learner' | 'outsider';

/** A membership change that a server has refused. It leaves no entry, so the views show it among the clients' requests. */
export interface RefusedChange {
  kind: 'refusedChange';
  /** The word for the operator. */
  client: string;
  calledMs: number;
  returnedMs: number;
  outcome: 'fail';
  /** The words for the change, and for why it was refused. */
  request: string;
  answer: string;
}

/** A client with its latest operation, or the operator with a refused change. */
export interface ClientFact<Operation = OperationView | RefusedChange> {
  operation: Operation;
  /** The server that got the request. */
  server: number | null;
  /** Why its answer is not linearizable. */
  finding?: Finding | undefined;
  /** The server has crashed since it answered. A post then draws no line to it. */
  serverCrashed?: boolean;
}

/** A message that did not arrive. */
export interface Loss {
  message: number;
  kind: number;
  entries: number;
  from: number;
  to: number;
  why: 'chance' | 'cut' | 'crashed' | 'dropped' | 'full';
  timeMs: number;
  /** How far it had come: 0 at its sender, 1 at its receiver. */
  progress: number;
}

/** How long a lost message is shown, in simulated time. */
export const LOSS_SHOWN_MS = 40;

/** The facts of a run in which nothing has happened. */
export const NO_FACTS: RingFacts = {
  quorums: { election: null, commit: null },
  links: { usual: usualQuality(undefined), special: new Map() },
};

/** What the ring shows for a baseline design, in place of Raft's roles, terms and messages. */
export interface DesignLabels {
  /** A server's role, and the text in place of its term, which may be empty. */
  server(id: number): { role: string; tag: string };
  message(id: number): string;
  /** The menu items in place of the election timeout. */
  failover(id: number): { label: string; action: Action }[];
}
