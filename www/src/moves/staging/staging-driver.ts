// Advances a cluster during a staging move, while it keeps unwanted elections from starting.

import { mayCampaign } from '../../analysis/cluster/campaigns.js';
import type { FrameMessage, FrameServer } from '../../analysis/index.js';
import { hasLeases } from '../../analysis/milestones/index.js';
import { isCandidate, isUp } from '../../analysis/reach/connectivity.js';
import { Reach } from '../../analysis/reach/reach.js';
import type { MoveOutcome, MoveResult } from '../../analysis/staging-move.js';
import { MESSAGE_KIND, ROLE } from '../../engine/frame.js';
import type { Cluster } from '../../engine.js';

const DEFAULT_TIMEOUTS_MS = [150, 300] as const;
/** A move ends after this many of the longest election timeouts, or about this many steps. */
export const MAX_TIMEOUTS = 12;
const MAX_STEPS = 20_000;
/** The engine's limit. */
const MAX_CLOCK_JUMP_MS = 60_000;
/** A timer is held within its last tick, because a clock that stands still also prolongs vote stickiness. */
const LAST_MOMENT_MS = 0.1;
/** Half the resolution of simulated time. */
const EPSILON_MS = 0.0005;
/** So many of the latest actions are searched for clocks that still stand. */
const RECENT_ACTIONS = 100;

const { requestVote, requestVoteReply, preVote, preVoteReply, timeoutNow, appendEntries, installSnapshot } =
  MESSAGE_KIND;
const VOTING: readonly number[] = [requestVote, requestVoteReply, preVote, preVoteReply, timeoutNow];

export const result = (outcome: MoveOutcome, servers: readonly FrameServer[] = []): MoveResult => ({
  outcome,
  servers: servers.map(({ id }) => id).sort((a, b) => a - b),
});

/** It never looks ahead, since an action before a recorded step would fork the run. */
export class StagingDriver {
  readonly run: Cluster;
  /** As of the last `survey()`. Its servers are those of the run's frame, so their fields are current. */
  network: Reach;
  readonly #shortestMs: number;
  readonly #longestMs: number;
  readonly #deadlineMs: number;
  #stepsLeft = MAX_STEPS;
  /** The servers whose elections could disturb the move. */
  #contenders: FrameServer[] = [];
  /** The servers that have neither heard from a leader nor restarted for the shortest timeout, on their own clocks. */
  readonly #free = new Set<number>();
  /** By server, the time until which its clock stands still. */
  readonly #heldUntilMs = new Map<number, number>();

  constructor(run: Cluster) {
    this.run = run;
    this.network = new Reach(run);
    [this.#shortestMs, this.#longestMs] = run.experiment.cluster.options?.electionTimeoutMs ?? DEFAULT_TIMEOUTS_MS;
    this.#deadlineMs = this.#nowMs + MAX_TIMEOUTS * this.#longestMs;
    for (const { kind, data, timeMs } of run.lastEvents({ kinds: ['acted'], limit: RECENT_ACTIONS }).reverse())
      if (kind === 'acted' && data.type === 'jumpClock') this.#noteHold(this.server(data.server), timeMs, -data.ms);
  }

  get isSpent(): boolean {
    return this.#stepsLeft <= 0 || this.#nowMs >= this.#deadlineMs - EPSILON_MS;
  }

  server(id: number): FrameServer {
    return this.run.frame().servers[id - 1] as FrameServer;
  }

  /** Reads links and configurations again. Servers that cannot affect those around `center` are left alone. */
  survey(center: FrameServer): Reach {
    const network = new Reach(this.run);
    const group = network.reachedBy(center);
    this.network = network;
    this.#contenders = this.run
      .frame()
      .servers.filter((one) => mayCampaign(this.run, one) && group.some(({ id }) => network.carries(one.id, id)));
    return network;
  }

  /** Copies of the messages in flight that pass a test. */
  messages(test: (message: FrameMessage) => boolean): FrameMessage[] {
    const { messages, header } = this.run.frame();
    return messages.filter((one, i) => i < header.messages && test(one)).map((one) => ({ ...one }));
  }

  willArrive({ from, to, arrivesMs }: FrameMessage): boolean {
    return arrivesMs >= 0 && isUp(this.server(to)) && !this.run.frame().cut(from, to);
  }

  /** Whether a message to or from a server waits for the user to deliver it. */
  hasHeldMessage({ id }: FrameServer): boolean {
    return this.messages(({ from, to, arrivesMs }) => arrivesMs < 0 && (from === id || to === id)).length > 0;
  }

  drop(test: (message: FrameMessage) => boolean): void {
    for (const { id } of this.messages(test)) this.run.act({ type: 'drop', message: id });
    this.run.frame();
  }

  /** Drops the vote requests of servers whose timers could not be held. */
  dropRivalRequests(candidates: readonly FrameServer[]): void {
    const isRival = (id: number): boolean =>
      this.#contenders.some((one) => one.id === id && isCandidate(one) && !candidates.includes(one));
    this.drop((one) => (one.kind === requestVote || one.kind === preVote) && isRival(one.from) && this.willArrive(one));
  }

  /** Whether a vote is on its way, through the network or to a disk. */
  isVoting(): boolean {
    const isToContender = ({ to }: FrameMessage): boolean => this.#contenders.some(({ id }) => id === to);
    return (
      this.messages((one) => VOTING.includes(one.kind) && isToContender(one) && this.willArrive(one)).length > 0 ||
      this.#contenders.some((one) => isUp(one) && one.pendingWrites > 0)
    );
  }

  /** Whether vote stickiness has run out on a server, and no message in flight will renew it. */
  isFree({ id, term }: FrameServer): boolean {
    const renews = (one: FrameMessage): boolean =>
      one.to === id && (one.kind === appendEntries || one.kind === installSnapshot) && one.term >= term;
    return this.#free.has(id) && this.messages((one) => renews(one) && this.willArrive(one)).length === 0;
  }

  /** A leader whose clock stood still would overestimate its lease, and send its heartbeats late. */
  isClockRunning({ id }: FrameServer): boolean {
    return (this.#heldUntilMs.get(id) ?? 0) <= this.#nowMs + LAST_MOMENT_MS / 2;
  }

  /** A lease relies on no follower campaigning before the shortest timeout. */
  mayTimeOut(server: FrameServer): boolean {
    return !hasLeases(this.run) || (this.#free.has(server.id) && this.isClockRunning(server));
  }

  timeOut(server: FrameServer): void {
    if (isUp(server)) this.run.act({ type: 'timeout', server: server.id });
    this.run.frame();
  }

  /** Times out all of the servers or, if that could break a lease, none. Under leases, their clocks are released first. */
  startTogether(servers: readonly FrameServer[]): boolean {
    if (hasLeases(this.run)) {
      if (!servers.every(({ id }) => this.#free.has(id))) return false;
      for (const server of servers) this.#release(server);
    }
    for (const server of servers) this.timeOut(server);
    return true;
  }

  /** Advances for at most so many of the longest timeouts. `steer` is called before each step, and after the last. */
  runUntil(isDone: () => boolean, timeouts: number, steer?: () => void): boolean {
    const limitMs = Math.min(this.#deadlineMs, this.#nowMs + timeouts * this.#longestMs);
    for (;;) {
      steer?.();
      for (const one of this.#timed()) if (this.#msUntilFree(one) < EPSILON_MS) this.#free.add(one.id);
      if (isDone()) return true;
      if (this.#stepsLeft-- <= 0 || this.#nowMs >= limitMs - EPSILON_MS) return false;
      this.#holdTimers(LAST_MOMENT_MS + EPSILON_MS);
      this.#advance(limitMs);
    }
  }

  /** A server that refused its vote has not reset its timer, and could depose the winner before it hears from it. */
  protectWinner(winner: FrameServer): void {
    const first = this.messages(({ from, kind }) => from === winner.id && kind === appendEntries);
    this.#holdTimers(Math.max(0, ...first.map(({ arrivesMs }) => arrivesMs - this.#nowMs)) || this.#holdMs);
  }

  get #nowMs(): number {
    return this.run.frame().header.timeMs;
  }

  get #holdMs(): number {
    return Math.min(Math.ceil(this.#shortestMs / 3), MAX_CLOCK_JUMP_MS);
  }

  /** The servers whose election timers run. */
  #timed(): FrameServer[] {
    return this.run.frame().servers.filter((one) => isUp(one) && one.role !== ROLE.leader);
  }

  /** A leader's message and a restart both reset the timer, so the time that it has run is a lower bound for both. */
  #msUntilFree(server: FrameServer): number {
    return onClockOf(server, this.#shortestMs) - (server.timerTotalMs - server.timerRemainingMs);
  }

  #mayHold(server: FrameServer): boolean {
    // The shortest timeout ends on the same tick as stickiness, so that timer has to fire.
    const endsWithStickiness = server.timerTotalMs < onClockOf(server, this.#shortestMs) + LAST_MOMENT_MS;
    if (endsWithStickiness && !this.#free.has(server.id)) return false;
    return this.#contenders.includes(server) && !(hasLeases(this.run) && isCandidate(server));
  }

  #holdTimers(withinMs: number): void {
    for (const server of this.#timed().filter((one) => one.timerRemainingMs <= withinMs && this.#mayHold(one))) {
      this.run.act({ type: 'jumpClock', server: server.id, ms: -this.#holdMs });
      this.#noteHold(server, this.#nowMs, this.#holdMs);
    }
  }

  #release(server: FrameServer): void {
    const ms = Math.floor(((this.#heldUntilMs.get(server.id) ?? 0) - this.#nowMs) / onClockOf(server, 1));
    if (ms > 0 && isUp(server))
      this.run.act({ type: 'jumpClock', server: server.id, ms: Math.min(ms, MAX_CLOCK_JUMP_MS) });
    this.#heldUntilMs.delete(server.id);
  }

  #noteHold(server: FrameServer, atMs: number, ms: number): void {
    this.#heldUntilMs.set(server.id, Math.max(atMs, this.#heldUntilMs.get(server.id) ?? 0) + onClockOf(server, ms));
  }

  /** Executes the next step, or stops earlier where a timer must be held or a wait may end. */
  #advance(limitMs: number): void {
    const { run } = this;
    const { timeMs, nextTimeMs, events } = run.frame().header;
    const waits = this.#timed().flatMap((one) => [
      this.#mayHold(one) ? one.timerRemainingMs - LAST_MOMENT_MS : 0,
      this.#free.has(one.id) ? 0 : this.#msUntilFree(one),
      (this.#heldUntilMs.get(one.id) ?? 0) - timeMs,
    ]);
    const wakeMs = Math.min(limitMs, ...waits.filter((ms) => ms >= EPSILON_MS).map((ms) => timeMs + ms));
    if (nextTimeMs >= 0 && nextTimeMs <= wakeMs + EPSILON_MS) run.step();
    else run.advanceTo(Math.round(wakeMs * 1_000) / 1_000);
    const limit = run.frame().header.events - events;
    if (limit === 0 || this.#free.size === 0) return;
    for (const event of run.lastEvents({ since: events, limit, kinds: ['delivered', 'restarted', 'becomeLeader'] })) {
      if (event.kind !== 'delivered') this.#free.delete(event.server ?? 0);
      else if (event.data.kind === 'AppendEntries' || event.data.kind === 'InstallSnapshot') {
        if (event.data.term >= this.server(event.data.to).term) this.#free.delete(event.data.to);
      }
    }
  }
}

/** The simulated time in which a server's clock advances by `ms`. */
const onClockOf = ({ clockRatePermille }: FrameServer, ms: number): number => (ms * 1_000) / clockRatePermille;
