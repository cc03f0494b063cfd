// Reads what several views show about a cluster: state machines, clients, snapshot progress, partitions and link quality.

import { latestRequests, recentOperations } from '../../../analysis/clients/requests.js';
import { emptyChunksIn } from '../../../analysis/cluster/empty-chunks.js';
import { type ClusterMembership, drawnServers } from '../../../analysis/cluster/membership.js';
import type { Frame } from '../../../analysis/index.js';
import type { ClientFact, LinkQualities } from '../../../analysis/ring-facts.js';
import { ROLE, STATUS } from '../../../engine/frame.js';
import type { Run, RunState } from '../../../engine/run.js';
import type { GivenLogs } from '../../../scenario/given-logs.js';
import { displayOf } from '../../../scenario/presentation/display.js';

const MAX_VALUES = 8;
const SENDING_SNAPSHOT = 3;

export interface StateValue {
  key: string;
  value: string;
  /** The entry was only a label, such as `A`. */
  isLabel: boolean;
}

/** A server's state machine. */
export interface MachineState {
  /** Up to `MAX_VALUES`, in one order for all servers: the key that a client used last, then those in which servers differ. */
  values: readonly StateValue[];
  /** The total number of keys. */
  size: number;
}

export const NO_STATE: MachineState = { values: [], size: 0 };

/** The state machines and the clients at one step. */
export interface RingData {
  /** By server id. */
  states: ReadonlyMap<number, MachineState>;
  /** The client with the latest request first. */
  clients: readonly ClientFact[];
  /** The number of waiting clients besides those. */
  moreWaiting: number;
  /** By server id: the fraction of its snapshot that it has written. */
  written: ReadonlyMap<number, number>;
  /** The ids of the InstallSnapshot messages in flight that have no data. */
  emptyChunks: ReadonlySet<number>;
}

/** `named` are clients that a highlight names. They are shown even if others have made later requests. */
export function readData(run: Run, named: readonly string[], given?: GivenLogs): RingData {
  const operations = recentOperations(run);
  const keys = operations.map(({ key }) => key);
  const { labels } = displayOf(run);
  // The history that is generated for given logs has no clients, so its values are hidden. Only values that a client
  // wrote are shown.
  const isAuthored = ([key, value]: [string, string]) =>
    !given || operations.some((one) => one.key === key && one.value === value);
  const machines = run
    .frame()
    .servers.filter(({ lastApplied }) => lastApplied > 0)
    .map(({ id }) => [id, new Map(Object.entries(run.inspect(id).state).filter(isAuthored))] as const);
  const differs = (key: string) => new Set(machines.map(([, state]) => state.get(key))).size > 1;
  const rankOf = (key: string) =>
    keys.lastIndexOf(key) + keys.length * (key === keys.at(-1) ? 2 : 0) + (differs(key) ? keys.length + 1 : 0);
  const order = [...new Set(machines.flatMap(([, state]) => [...state.keys()]))]
    .sort()
    .reverse()
    .map((key) => ({ key, rank: rankOf(key) }))
    .sort((a, b) => b.rank - a.rank);
  const states = new Map(
    machines.map(([id, state]) => {
      const values = order
        .filter(({ key }) => state.has(key))
        .slice(0, MAX_VALUES)
        .map(({ key }) => {
          const value = state.get(key) ?? '';
          return { key, value, isLabel: value === '' && labels?.includes(key) === true };
        });
      return [id, { values, size: state.size }];
    }),
  );
  const clients = latestRequests(run, operations, named);
  const latest = new Map(operations.map((operation) => [operation.client, operation]));
  for (const { operation } of clients) latest.delete(operation.client);
  return {
    states,
    clients,
    moreWaiting: [...latest.values()].filter(({ outcome }) => outcome === null).length,
    written: snapshotsWritten(run),
    emptyChunks: emptyChunksIn(run),
  };
}

/** The progress of each server that is writing a snapshot, from 0 to 1. The duration is the cluster option `snapshotMs`. */
export function snapshotsWritten(run: RunState): Map<number, number> {
  const { header, servers } = run.frame();
  const durationMs = run.experiment.cluster.options?.snapshotMs || 1;
  const progress = (server: number) => {
    const [begun] = run.lastEvents({ server, kinds: ['snapshotBegun'] });
    return Math.min(1, (header.timeMs - (begun?.timeMs ?? header.timeMs)) / durationMs);
  };
  return new Map(servers.filter(({ takingSnapshot }) => takingSnapshot).map(({ id }) => [id, progress(id)]));
}

/** The sides of a partition: the groups of servers between which every link is cut both ways. Spares are left out. */
export function findPartitionGroups(frame: Frame, membership?: ClusterMembership): number[][] {
  const isCut = (from: number, to: number) => frame.cut(from, to) && !frame.link(from, to)?.flapping;
  const left = new Set(drawnServers(frame, membership).map(({ id }) => id));
  const groups: number[][] = [];
  for (const first of left) {
    const group = [first];
    left.delete(first);
    for (const a of group) {
      for (const b of left) if (!(isCut(a, b) && isCut(b, a)) && left.delete(b)) group.push(b);
    }
    groups.push(group.sort((a, b) => a - b));
  }
  return groups;
}

/**
 * The fraction of its snapshot that a leader has sent to a server. It is `null` if no leader is sending one, if the
 * link is cut and no chunk has got through, or if the server has already installed it and the leader does not know that
 * yet.
 */
export function snapshotProgress(frame: Frame, to: number): number | null {
  const receiver = frame.servers[to - 1];
  for (const { id, role, status, term, lastIncludedIndex } of frame.servers) {
    if (role !== ROLE.leader || status !== STATUS.up || !receiver || receiver.lastIncludedIndex >= lastIncludedIndex)
      continue;
    const { state, nextIndex, snapshotSent, snapshotTotal } = frame.progress(id, to);
    // During a transfer, nextIndex follows the snapshot that is sent, which may be older than the leader's latest.
    if (receiver.lastIncludedIndex >= nextIndex - 1) continue;
    const hasChunks = snapshotSent > 0 && receiver.term === term;
    if (frame.cut(id, to) && !hasChunks) continue;
    if (state === SENDING_SNAPSHOT) return snapshotSent / Math.max(1, snapshotTotal);
  }
  return null;
}

/**
 * If every link has been changed and most share one quality, makes that the usual quality. A change to the whole
 * network then marks no individual link.
 */
export function withCommonQuality(links: LinkQualities, servers: number): LinkQualities {
  const counts = new Map<string, number>();
  const directions = servers * (servers - 1);
  if (servers < 3 || links.special.size < directions) return links;
  for (const quality of links.special.values()) {
    const key = `${quality.latencyMs} ${quality.lossPermille}`;
    const count = (counts.get(key) ?? 0) + 1;
    if (count > directions / 2) return { ...links, usual: quality };
    counts.set(key, count);
  }
  return links;
}
