// A cluster of the learner's nodes in simulated time. Every call is checked, and the first problem ends the run.

import { EndOfTest, ProblemError } from '../problem-error.js';
import { problem } from '../problems.js';
import type {
  Action,
  Blame,
  Call,
  Cluster,
  Effect,
  Handler,
  Message,
  NodeTiming,
  Obstacle,
  Packet,
  PacketFilter,
  Problem,
  Program,
  SavedState,
  Stage,
  Target,
  TimedAction,
  Trial,
} from '../types.js';
import { Checker } from './checks.js';
import { NodeHost, type Surroundings } from './host.js';
import { EMPTY, isFromLeader } from './log.js';
import { type Link, Network } from './network.js';
import { copy } from './validate.js';

/** A healthy cluster of five makes about 200 calls in a simulated second. */
const MAX_CALLS_PER_SECOND = 15_000;
/** Messages sent within one latency. */
const MAX_IN_FLIGHT = 1_000;
/** How far a server's own clock is run to make it time out. */
export const MAX_TIMEOUT_MS = 10_000;

/** What happened in one step of the recorded run. */
export interface Step {
  /** With the numbers of the servers that it applied to. */
  action?: Action;
  /** A timer that a script fired. */
  fired?: string;
  call?: Call;
  /** The server that crashed. */
  crashed?: number;
  /** The packets that the test made up or copied. */
  added?: Packet[];
  lost?: { packets: Packet[]; reason: 'cut' | 'crashed' | 'dropped' };
}

export interface Hooks {
  onStep?(step: Step, world: World): void;
  onLog?(step: number, server: number, text: string): void;
  /** Returns whether to pause in the call. */
  beforeCall?(call: number, host: NodeHost, handler: Handler): boolean;
}

export class World implements Cluster, Surroundings {
  readonly stage: Stage;
  readonly servers: number;
  readonly seed: number;
  readonly timing: NodeTiming;
  readonly trial: Trial;
  readonly hosts: NodeHost[];
  readonly network: Network;
  readonly calls: Call[] = [];
  /** The actions that did something, with numbers for their targets. */
  readonly performed: TimedAction[] = [];
  /** The first note of each code, in order. */
  readonly notes = new Map<string, Problem>();
  /** Whether the run has ended at the note that its trial names. A failure can have the same code. */
  endedAtNote = false;
  /** When a random trial ended its faults, once it has. */
  faultsEndedMs: number | undefined;
  now = 0;
  /** The number of the last step. Step 0 is before any server has started. */
  step = 0;

  readonly #program: Program;
  readonly #hooks: Hooks;
  readonly #checker: Checker;
  #packets = 0;
  /** By call: the number of messages that led to it, each sent in answer to the one before. */
  readonly #chains: number[] = [];
  #second = { startMs: 0, calls: 0 };

  constructor(program: Program, trial: Trial, timing: NodeTiming, hooks: Hooks = {}) {
    const { stage, servers, seed } = trial;
    this.stage = stage;
    this.servers = servers;
    this.seed = seed;
    this.timing = timing;
    this.#program = program;
    this.trial = trial;
    this.#hooks = hooks;
    this.hosts = Array.from({ length: servers }, (_, i) => new NodeHost(i + 1, program, this));
    this.network = new Network(servers, seed);
    this.#checker = new Checker(this);
    hooks.onStep?.({}, this);
  }

  /** Constructs the nodes. With `isHeld`, every link is held. */
  start({ saved, isHeld = false }: { saved?: Record<number, SavedState> | undefined; isHeld?: boolean } = {}): void {
    for (const link of this.network.links) link.isHeld = isHeld && link.from !== link.to;
    if (saved) this.#checker.hasInjectedState = true;
    for (const host of this.hosts) if (saved?.[host.id]) host.saved = host.toDisk(saved[host.id]);
    for (const host of this.hosts) this.#construct(host, {});
  }

  packet(from: number, to: number, message: Message, origin: Packet['origin']): Packet {
    return { id: ++this.#packets, from, to, message: copy(message, 'message') as Message, sentMs: this.now, origin };
  }

  consoleOf(server: number): ((text: string) => void) | undefined {
    const { onLog } = this.#hooks;
    return onLog && ((text) => onLog(this.step + 1, server, text));
  }

  server(id: number): NodeHost {
    return this.hosts[id - 1] as NodeHost;
  }

  /** The order of `leaderOf`, for a learner's nodes, which have no frame. */
  leader(): NodeHost | undefined {
    let found: NodeHost | undefined;
    for (const host of this.hosts)
      if (host.isUp && host.state.role === 'leader' && host.state.currentTerm > (found?.state.currentTerm ?? -1))
        found = host;
    return found;
  }

  fail(found: Problem, blame?: Blame | null): never {
    throw new ProblemError(found, [], blame ?? {});
  }

  note(found: Problem, blame?: Blame | null): void {
    this.endedAtNote = found.code === this.trial.note;
    if (this.endedAtNote) this.fail(found, blame);
    if (!this.notes.has(found.code)) this.notes.set(found.code, found);
  }

  end(obstacle: Obstacle): never {
    throw new EndOfTest(obstacle);
  }

  onSeparateCluster<T>(steps: (cluster: Cluster) => T, seed = this.seed): T | undefined {
    const { note: _, ...trial } = this.trial;
    const world = new World(this.#program, { ...trial, seed }, this.timing);
    try {
      world.start({ isHeld: true });
      return steps(world);
    } catch (error) {
      if (error instanceof ProblemError || error instanceof EndOfTest) return undefined;
      throw error;
    }
  }

  inFlight({ from, to, type }: PacketFilter = {}): Packet[] {
    const fits = <T>(wanted: T | undefined, value: T) => wanted === undefined || wanted === value;
    return this.network.flights
      .map(({ packet }) => packet)
      .filter((packet) => fits(from, packet.from) && fits(to, packet.to) && fits(type, packet.message.type));
  }

  drop(filter?: PacketFilter): void {
    const packets = this.inFlight(filter);
    for (const packet of packets) this.network.remove(packet);
    if (packets.length > 0) this.#endStep({ lost: { packets, reason: 'dropped' } });
  }

  inject(from: number, to: number, message: Message): Call {
    this.#checker.hasInjectedState = true;
    const packet = this.packet(from, to, message, null);
    this.network.flights.push({ packet, arrivesMs: this.now });
    this.#endStep({ added: [packet] });
    return this.deliver(packet) as Call;
  }

  deliver(given: Packet): Call | undefined {
    const wasInFlight = this.network.remove(given);
    const packet = wasInFlight ? given : this.#copy(given);
    const step: Step = wasInFlight ? {} : { added: [packet] };
    const host = this.server(packet.to);
    if (!host.isUp) return void this.#endStep({ ...step, lost: { packets: [packet], reason: 'crashed' } });
    return this.#call(host, 'onMessage', [packet.from, copy(packet.message, 'message')], step, packet);
  }

  fire(server: number, timer: string, step: Step = { fired: timer }): Call | undefined {
    const host = this.server(server);
    return host.isUp && host.timers.delete(timer) ? this.#call(host, 'onTimer', [timer], step) : undefined;
  }

  wait(ms: number, { until, elections = false }: { until?: () => boolean; elections?: boolean } = {}): boolean {
    return this.runTo(this.now + ms, until, elections);
  }

  /** Runs everything that is due up to a time, or until a condition holds. */
  runTo(endMs: number, until?: () => boolean, elections = true): boolean {
    while (!until?.()) {
      const flight = this.network.next();
      let dueMs = flight?.arrivesMs ?? Infinity;
      let server = 0;
      let timer = '';
      for (const host of this.hosts) {
        if (!host.isUp) continue;
        const [name, timerMs] = this.#nextTimer(host, elections);
        if (timerMs < dueMs) {
          dueMs = timerMs;
          server = host.id;
          timer = name;
        }
      }
      const passedMs = Math.max(0, Math.min(dueMs, endMs) - this.now);
      if (!elections) for (const host of this.hosts) postponeElection(host, passedMs, this.timing);
      this.now = Math.max(this.now, Math.min(dueMs, endMs));
      if (dueMs > endMs) return false;
      if (server > 0 || !flight) {
        const hasTimedOut = this.#expire(this.server(server), timer);
        if (hasTimedOut && !elections && !this.timing.hasElectionTimer) this.end('election');
      } else if (!this.network.linkOf(flight.packet).isCut) this.deliver(flight.packet);
      else {
        this.network.remove(flight.packet);
        this.#endStep({ lost: { packets: [flight.packet], reason: 'cut' } });
      }
    }
    return true;
  }

  /** Advances only this server's clock, and fires its timers, until it starts an election. Returns that call, if there is one. */
  runClock(server: number): Call | undefined {
    const host = this.server(server);
    const endMs = host.now + MAX_TIMEOUT_MS;
    // These calls take no time in the world, which does not make them a storm.
    this.#second = { startMs: this.now, calls: 0 };
    while (host.isUp && host.state.role !== 'leader') {
      const [name] = this.#nextTimer(host, true);
      const deadlineMs = host.timers.get(name)?.deadlineMs ?? Infinity;
      if (deadlineMs > endMs) break;
      host.offsetMs += Math.max(0, deadlineMs - host.now);
      if (this.#expire(host, name)) return this.calls.at(-1);
    }
    return undefined;
  }

  /** The timer that fires next, and when it does in the world's time. */
  #nextTimer(host: NodeHost, elections: boolean): [name: string, dueMs: number] {
    const { hasElectionTimer } = this.timing;
    let next = '';
    let dueMs = Infinity;
    for (const [name, { deadlineMs }] of host.timers)
      if (deadlineMs < dueMs && (elections || !hasElectionTimer || name !== 'election')) {
        next = name;
        dueMs = deadlineMs;
      }
    dueMs -= host.offsetMs;
    const stops = !elections && !hasElectionTimer && host.state.role !== 'leader';
    return [next, stops && dueMs > this.now + host.graceMs ? Infinity : dueMs];
  }

  /** Fires a timer that is due. Returns whether that raised the term. */
  #expire(host: NodeHost, timer: string): boolean {
    host.reach(timer);
    const call = this.fire(host.id, timer, {});
    return call !== undefined && call.after.currentTerm > call.before.currentTerm;
  }

  act(given: Action): Call | undefined {
    const action = this.#resolve(given);
    const perform = action && this.#prepare(action, { action });
    if (!perform) return undefined;
    this.performed.push({ ...action, atMs: this.now });
    return perform();
  }

  /** Replaces `'leader'` by its number. */
  #resolve(action: Action): Action | undefined {
    const id = this.leader()?.id;
    let isResolved = true;
    const resolve = (value: unknown): unknown => {
      if (value === 'leader' && id === undefined) isResolved = false;
      return value === 'leader' ? id : value;
    };
    const entries = Object.entries(action).map(([key, value]) => [
      key,
      key === 'command' ? value : Array.isArray(value) ? value.map(resolve) : resolve(value),
    ]);
    return isResolved ? Object.fromEntries(entries) : undefined;
  }

  /** Returns what performs the action, unless it would do nothing. */
  #prepare(action: Action, step: Step): (() => Call | undefined) | false {
    if (!('server' in action)) return this.#prepareNetwork(action, step);
    const host = this.server(action.server as number);
    if (host.isUp === (action.type === 'restart')) return false;
    switch (action.type) {
      case 'timeout':
        if (this.timing.hasElectionTimer)
          return host.timers.has('election') && (() => this.fire(host.id, 'election', step));
        return (
          host.state.role !== 'leader' &&
          (() => {
            this.#endStep(step);
            return this.runClock(host.id);
          })
        );
      case 'propose':
        this.#checker.proposed.add(action.command);
        return this.stage >= 2 && (() => this.#call(host, 'onPropose', [action.command], step));
      case 'compact': {
        const index = host.lastApplied - (action.keep ?? 0);
        const isNew = this.stage >= 4 && index > host.state.snapshot.index && index in host.machine;
        return isNew && (() => this.#call(host, 'onCompact', [index, host.machine[index]], step));
      }
      case 'crash':
        return () => {
          if (action.afterEffects === undefined || this.stage < 3) this.#crash(host, step);
          else host.crashesAfter = action.afterEffects;
          return this.#endStep(step);
        };
      case 'restart':
        return () => {
          host.isUp = true;
          return this.stage < 3 ? this.#endStep(step) : this.#construct(host, step);
        };
    }
  }

  #prepareNetwork(action: Exclude<Action, { server: Target }>, step: Step): (() => undefined) | false {
    const { network, now } = this;
    const each = <T>(items: T[], change: (item: T) => void) =>
      items.length > 0 &&
      (() => {
        for (const item of items) change(item);
        return this.#endStep(step);
      });
    const links = (fits: (link: Link) => boolean) =>
      network.links.filter((link) => link.from !== link.to && fits(link));
    const moving = network.flights.filter(({ arrivesMs }) => arrivesMs < Infinity);
    switch (action.type) {
      case 'partition': {
        const crosses = ({ from, to }: Link) => action.servers.includes(from) !== action.servers.includes(to);
        return each(
          links((link) => link.isCut !== crosses(link)),
          (link) => {
            link.isCut = !link.isCut;
          },
        );
      }
      case 'heal':
        return each(
          links((link) => link.isCut || link.isHeld),
          (link) => {
            link.isCut = false;
            network.hold(link, false, now);
          },
        );
      case 'duplicate':
        step.added = [];
        return each(moving, ({ packet, arrivesMs }) => {
          const copy = this.#copy(packet);
          network.flights.push({ packet: copy, arrivesMs: arrivesMs + action.afterMs });
          step.added?.push(copy);
        });
      case 'delay':
        return each(moving, (flight) => {
          flight.arrivesMs += action.afterMs;
        });
      case 'drop':
        step.lost = { packets: this.inFlight(), reason: 'dropped' };
        return each(step.lost.packets, (packet) => network.remove(packet));
      default: {
        const { type, from, to } = action;
        const changes = (link: Link) => (type === 'cut' ? !link.isCut : link.isHeld !== (type === 'hold'));
        const chosen = links(
          (link) => (from ?? link.from) === link.from && (to ?? link.to) === link.to && changes(link),
        );
        return each(chosen, (link) => {
          if (type === 'cut') link.isCut = true;
          else network.hold(link, type === 'hold', now);
        });
      }
    }
  }

  #copy({ from, to, message, origin }: Packet): Packet {
    return this.packet(from, to, message, origin);
  }

  #crash(host: NodeHost, step: Step): void {
    host.isUp = false;
    host.crashesAfter = null;
    step.crashed = host.id;
    if (this.stage < 3) return;
    host.timers.clear();
    host.state = { ...EMPTY, ...host.saved };
    host.lastApplied = 0;
    host.machine = [''];
  }

  #construct(host: NodeHost, step: Step): Call {
    host.state = { ...EMPTY, ...host.saved };
    return this.#call(host, 'constructor', [], step);
  }

  #call(host: NodeHost, handler: Handler, args: unknown[], step: Step, packet: Packet | null = null): Call {
    const number = this.calls.length;
    const pause = this.#hooks.beforeCall?.(number, host, handler);
    const { effects, after, error } = host.call(number, handler, args, pause);
    const isCutShort = !error && cutShort(effects, host.crashesAfter);
    const before = host.state;
    const election = host.timers.get('election');
    const sent: Packet[] = [];
    for (const effect of effects) {
      if (effect.type === 'setTimer') host.timers.set(effect.name, { deadlineMs: host.now + effect.ms, ms: effect.ms });
      else if (effect.type === 'clearTimer') host.timers.delete(effect.name);
      else if (effect.type === 'send' && !error) {
        sent.push(effect.packet);
        this.network.send(effect.packet, this.now);
      }
    }
    const timer = handler === 'onTimer' ? (args[0] as string) : null;
    const call: Call = {
      number,
      server: host.id,
      atMs: this.now,
      handler,
      packet,
      timer,
      before,
      after,
      effects: error ? [] : effects,
      sent,
    };
    this.calls.push(call);
    host.state = after;
    step.call = call;
    if (isFromLeader(call) && host.heard.term !== after.currentTerm)
      host.heard = { term: after.currentTerm, sinceMs: this.now };
    host.graceMs = graceAfter(call, host.graceMs, this.timing.graceMs);
    try {
      if (error) throw error;
      this.#checker.check(call, isCutShort, election);
      this.#checkStorm(call);
      if (isCutShort) this.#crash(host, step);
    } finally {
      this.#endStep(step);
    }
    return call;
  }

  #checkStorm({ number, server, packet, timer, effects, sent: [first] }: Call): void {
    if (this.now >= this.#second.startMs + 1_000) this.#second = { startMs: this.now, calls: 0 };
    const { flights } = this.network;
    const isFlooded =
      flights.length > MAX_IN_FLIGHT &&
      flights.filter(({ packet }) => packet.sentMs >= this.now - 10).length > MAX_IN_FLIGHT;
    const count = ++this.#second.calls;
    const chain = packet?.origin ? (this.#chains[packet.origin.call] ?? 0) + 1 : 0;
    this.#chains[number] = chain;
    // Repairing a log takes at most two round trips for each entry. A longer exchange will not end.
    const isEndless =
      count > MAX_CALLS_PER_SECOND / 10 && this.hosts.every(({ state }) => chain > 100 + 4 * state.lastIndex);
    if (count <= MAX_CALLS_PER_SECOND && !isFlooded && !isEndless) return;
    if (first && (packet || isFlooded)) {
      const values = { server, sent: first.message.type, cause: packet?.message.type ?? timer ?? 'onPropose', count };
      // A request must be answered, so its sender keeps the exchange going.
      const isAnswer = first.message.type === `${values.cause}Reply`;
      this.fail(
        problem('messageStorm', { ...values, inFlight: flights.length }),
        (isAnswer && packet?.origin) || first.origin,
      );
    }
    const effect = effects.findLastIndex((each) => each.type === 'setTimer' && each.name === timer);
    if (timer !== null) this.fail(problem('timerStorm', { server, timer, count }), { call: number, effect });
  }

  #endStep(step: Step): undefined {
    this.step++;
    this.#hooks.onStep?.(step, this);
  }
}

/** Lets time pass at a server without bringing its next election nearer than is safe. */
function postponeElection(host: NodeHost, passedMs: number, { hasElectionTimer }: NodeTiming): void {
  const timer = host.timers.get('election');
  if (hasElectionTimer) {
    if (timer) host.timers.set('election', { ms: timer.ms, deadlineMs: timer.deadlineMs + passedMs });
  } else if (host.state.role !== 'leader') {
    const ranMs = Math.min(passedMs, host.graceMs);
    host.graceMs -= ranMs;
    host.offsetMs -= passedMs - ranMs;
  }
}

/** How long a server's clock may run after a call without a timeout, for work that the node has left to a timer. */
function graceAfter(call: Call, leftMs: number, fullMs: number): number {
  const { packet, before, after, sent } = call;
  if (after.role === 'leader') return 0;
  if (isFromLeader(call) || (!packet && after.currentTerm > before.currentTerm) || call.handler === 'constructor')
    return fullMs;
  // A vote that it has yet to count, or a request that it has yet to answer or disregards for now (dissertation §4.2.3).
  const { type, term = 0 } = packet?.message ?? {};
  const isVote = type === 'RequestVote' || (type === 'RequestVoteReply' && after.role === 'candidate');
  return isVote && (sent.length === 0 || term > after.currentTerm) ? Math.max(leftMs, fullMs / 4) : leftMs;
}

/** Removes the effects that a crash prevents, and returns whether there were any. Timers do not count. */
function cutShort(effects: Effect[], allowed: number | null): boolean {
  if (allowed === null) return false;
  const first = effects.filter(({ type }) => type !== 'setTimer' && type !== 'clearTimer')[allowed];
  if (first) effects.length = effects.indexOf(first);
  return first !== undefined;
}
