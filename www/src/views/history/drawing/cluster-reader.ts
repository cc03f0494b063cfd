// Reads who led when, which requests were sent again, and the faults, for a story and for the Lab.

import { leaseEndMs } from '../../../analysis/clients/read-service.js';
import { isWrite } from '../../../analysis/clients/stale-reads.js';
import { leftOutByForce, peersOf } from '../../../analysis/cluster/forced-recovery.js';
import { isOldLeader, newestServer } from '../../../analysis/cluster/newest.js';
import { markersOf } from '../../../analysis/events/marker-feed.js';
import type { EventView, FrameServer, Marker } from '../../../analysis/index.js';
import { ROLE, STATUS } from '../../../engine/frame.js';
import { can, type Run, type RunState } from '../../../engine/run.js';
import type { Position } from '../../../scenario/presentation/story.js';
import { actionsIn, type Instant, type Leadership, type Period, type TimedAction } from './facts.js';

/** The events that change who leads, and the rare ones that can change whether a leader is an old one. */
const LEADER_EVENTS = [
  'becomeLeader',
  'becomeFollower',
  'crashed',
  'wiped',
  'forced',
  'configurationChanged',
  'entriesTruncated',
  'snapshotInstalled',
] as const;
/** The most events that the engine returns in one call. */
export const MAX_EVENTS = 1_000_000;

/** Each call reads only the steps that are new. The run must stay on one branch. */
export class ClusterReader {
  readonly leaderships: Leadership[] = [];
  /** By the id of their operation, oldest first. */
  readonly retries = new Map<number, { at: Instant; operation: number }[]>();
  /** Those of the whole branch. It is the same array until the branch has a new marker. */
  actions: readonly TimedAction[] = [];
  readonly #run: Run;
  readonly #readsLeases: boolean;
  /** The leaderships that have not ended, by server. */
  readonly #current = new Map<number, Leadership>();
  /** When each valid lease ends unless it is renewed. That is between two steps. */
  readonly #deadlines = new Map<Leadership, Instant>();
  #markers: readonly Marker[] = [];
  /** The highest term that has had a leader. */
  #highestTerm = 0;
  #step = -1;
  #nextEvent = 0;

  /** No event tells of a lease, so `withLeases` reads every step. That is too slow for a long run. */
  constructor(run: Run, { withLeases = false } = {}) {
    this.#run = run;
    this.#readsLeases = withLeases && run.experiment.cluster.options?.leaseDriftPermille !== undefined;
  }

  readUpTo(end: Position): void {
    const run = this.#run;
    const markers = markersOf(run);
    if (markers !== this.#markers) this.actions = actionsIn(markers, run.experiment.cluster);
    this.#markers = markers;
    if (end.step > this.#step) {
      const last = run.frame().header.step === end.step ? run : run.at(end.step);
      const events = last.lastEvents({
        kinds: [...LEADER_EVENTS, 'resent'],
        since: this.#nextEvent,
        limit: MAX_EVENTS,
      });
      this.#nextEvent = last.frame().header.events;
      this.#readRetries(events, end);
      if (can(run, 'raft')) this.#readSteps(events, end);
      this.#step = end.step;
    }
    this.#expireLeases(end);
  }

  #readRetries(events: readonly EventView[], end: Position): void {
    const byClients = events.flatMap(({ kind, data, step, timeMs }) =>
      kind === 'resent' ? { at: { step, timeMs }, operation: data.operation } : [],
    );
    // The action `clientRetry` sends its client's last write again, and has no event `resent`.
    const byUser = this.actions.flatMap(({ at, action }) =>
      action.type === 'clientRetry' && this.#step < at.step && at.step <= end.step
        ? { at, operation: lastWrite(this.#run.at(at.step), action.client) }
        : [],
    );
    for (const retry of [...byClients, ...byUser].sort((a, b) => a.at.step - b.at.step))
      this.retries.set(retry.operation, [...(this.retries.get(retry.operation) ?? []), retry]);
  }

  #readSteps(events: readonly EventView[], end: Position): void {
    const eventsAt = Map.groupBy(events, ({ step }) => step);
    const readsEachStep = this.#readsLeases || !can(this.#run, 'events');
    const matters = ({ kind, server }: EventView) =>
      kind === 'becomeFollower' ? this.#current.has(server ?? 0) : kind !== 'resent';
    for (let step = this.#step + 1; step <= end.step; step++) {
      const event = eventsAt.get(step)?.find(matters);
      if (!event && step > 0 && !readsEachStep) continue;
      this.#catchUp(step - 1, end);
      this.#readStep(step, end, event);
    }
    this.#catchUp(end.step, end);
  }

  /** Reads the skipped steps after all if a leader has become old in one of them, because a peer got an entry of a later term. */
  #catchUp(last: number, end: Position): void {
    const isOverdue = ({ server, term, successor }: Leadership) => {
      if (successor || term >= this.#highestTerm) return false;
      const state = this.#run.at(last);
      return successorOf(state.frame().servers[server - 1] as FrameServer, state) !== undefined;
    };
    if (this.#step < last && [...this.#current.values()].some(isOverdue))
      while (this.#step < last) this.#readStep(this.#step + 1, end);
  }

  #readStep(step: number, end: Position, event?: EventView): void {
    const state = this.#run.at(step);
    const now = { step, timeMs: event?.timeMs ?? Math.min(end.timeMs, state.frame().header.timeMs) };
    this.#expireLeases(now);
    for (const server of state.frame().servers) this.#readServer(server, state, now);
    this.#step = step;
  }

  #readServer(server: FrameServer, state: RunState, now: Instant): void {
    const { id, role, status, term } = server;
    const leads = role === ROLE.leader && status !== STATUS.crashed;
    const successor = leads ? successorOf(server, state) : undefined;
    let leadership = this.#current.get(id);
    if (leadership && (!leads || leadership.term !== term || (leadership.successor && !successor))) {
      this.#endLease(leadership, now, false);
      leadership.to = now;
      leadership = undefined;
      this.#current.delete(id);
    }
    if (!leads) return;
    if (!leadership) {
      leadership = { server: id, term, from: now, to: null, successor: null, leases: [] };
      this.leaderships.push(leadership);
      this.#current.set(id, leadership);
      this.#highestTerm = Math.max(this.#highestTerm, term);
    }
    if (successor) leadership.successor ??= { server: successor.id, at: now };
    const timeMs = this.#readsLeases ? leaseEndMs(state, id) : null;
    if (timeMs === null) this.#endLease(leadership, now, true);
    else {
      if (!this.#deadlines.has(leadership)) leadership.leases.push({ from: now, to: null });
      this.#deadlines.set(leadership, { step: now.step, timeMs });
    }
  }

  #expireLeases({ timeMs }: Instant): void {
    for (const [leadership, deadline] of this.#deadlines)
      if (deadline.timeMs < timeMs) this.#endLease(leadership, deadline, true);
  }

  #endLease(leadership: Leadership, to: Instant, hasExpired: boolean): void {
    if (this.#deadlines.delete(leadership)) Object.assign(leadership.leases.at(-1) as Period, { to, hasExpired });
  }
}

/** The newest server of a leader's own cluster, if that leader is an old one. A pause changes nothing about that. */
function successorOf(leader: FrameServer, state: RunState): FrameServer | undefined {
  const [running, frame] = [{ ...leader, status: STATUS.up }, state.frame()];
  // Finding the clusters is slow, and most leaders are not old in any of them.
  if (!isOldLeader(running, frame)) return undefined;
  const peers = peersOf(leader.id, frame, leftOutByForce(state));
  if (!isOldLeader(running, frame, peers)) return undefined;
  return newestServer(frame.servers.filter(({ id }) => peers.includes(id)));
}

function lastWrite(state: RunState, client: string): number {
  let since = state.frame().header.clients - 1;
  while (since > 0 && !state.history({ since, limit: 1 }).some((one) => one.client === client && isWrite(one))) since--;
  return since;
}
