import {
  type Bound,
  type BreakWhen,
  EVENT_GROUPS,
  type Hit,
  type ListedBreakpoint,
} from '../analysis/events/breakpoints.js';
import * as shapes from '../engine/argument-checks.js';
import * as is from '../engine/arguments.js';
import { INVARIANTS } from '../engine/catalog/names.js';
import { can, type Run } from '../engine/run.js';
import {
  type Action,
  type Cluster,
  type Condition,
  type EventView,
  MESSAGE_KINDS,
  type MessageKind,
  RaftError,
} from '../engine.js';
import { pageError } from '../scenario/reasons.js';
import type { BreakpointCommand } from './commands/breakpoint-command.js';

/** The maximum number of breakpoints in a playground. */
export const MAX_BREAKPOINTS = 50;
/** More events than any single step produces. */
const MAX_EVENTS = 100_000;
/** So many stops of a run are remembered. */
const MAX_STOPS = 1_000;

/** The callbacks of a breakpoint that was set from the console. */
export interface BreakpointHooks {
  /** A further test that the event must pass. */
  test?: ((event: EventView, cluster: Cluster) => boolean) | undefined;
  /** Called right after the step at which the breakpoint stops the run. */
  onHit(event: EventView | null, cluster: Cluster): void;
}

/**
 * Repeats the step that a cluster has just executed in the debug engine, so that it hits breakpoints in Rust. `action`
 * is given if the step was a new action. Returns whether the user paused or moved the run while the debugger was
 * stopped in that step.
 */
export type RepeatStep = (cluster: Cluster, action?: Action) => boolean;

/** Calls `work`, which steps the cluster directly, and returns its result. */
export type RunMove = <T>(cluster: Cluster, work: () => T) => T;

interface Breakpoint {
  id: number;
  hooks: BreakpointHooks | undefined;
  when: BreakWhen;
  enabled: boolean;
  hits: number;
  /**
   * The previous value of its condition. A breakpoint without an event filter stops when the condition becomes true.
   */
  wasTrue: boolean;
}

/**
 * The breakpoints, which stop a run that is playing or taking several steps at once.
 *
 * A breakpoint has a condition on one event, and optionally one on the state right after it. Breakpoints outlive the
 * cluster, but their hit counts restart with each new run.
 */
export class Breakpoints {
  readonly #all: Breakpoint[] = [];
  /** Removed breakpoints that can be restored, oldest first. */
  readonly #removed: Breakpoint[] = [];
  #lastId = 0;
  /** The id that `aim` selected. While it is set, all other breakpoints are ignored. */
  #aimedId: number | null = null;
  #cluster: Run | null = null;
  #latest: Hit | null = null;
  /** The hit counts and the latest hit of earlier runs, in case the user returns to one. */
  readonly #hitsByRun = new WeakMap<Run, { counts: ReadonlyMap<number, number>; latest: Hit | null }>();
  /** Where each run has stopped. */
  readonly #stops = new WeakMap<Run, Hit[]>();
  #unreportedHit: Hit | null = null;
  #repeat: RepeatStep | null = null;
  #stopRepeatingActions: (() => void) | undefined;
  #runMove: RunMove | undefined;
  /** How often a script has asked the run to pause. */
  pauseRequests = 0;
  /** What `RepeatStep` returned for the last step. If it is true, a call that executes several steps stops early. */
  isInterrupted = false;

  requestPause(): void {
    this.pauseRequests++;
  }

  /** Whether each step also runs in the debug engine. */
  get stopsInRust(): boolean {
    return this.#repeat !== null;
  }

  /** Whether a step may pause the debugger: in Rust, or at a breakpoint that was set from the console. */
  get pausesDebugger(): boolean {
    return this.stopsInRust || this.#all.some(({ enabled, hooks }) => enabled && hooks);
  }

  /**
   * Calls `repeat` after each step and each action, also in later runs, but never for a seek. Moves go through
   * `runMove`. `null` ends both.
   */
  repeatSteps(repeat: RepeatStep | null, runMove?: RunMove): void {
    const run = this.#cluster;
    this.#repeat = repeat;
    this.#runMove = runMove;
    this.#stopRepeatingActions?.();
    this.#stopRepeatingActions =
      repeat && can(run, 'cluster') ? run.onAction((action) => this.#repeatStep(run, action)) : undefined;
  }

  /** Adds an enabled breakpoint and returns its id. `hits` is its initial hit count. */
  add(when: BreakWhen, hits = 0, hooks?: BreakpointHooks): number {
    const checked = validateWhen(when, hooks);
    this.#checkLimit();
    const id = ++this.#lastId;
    this.#all.push({ id, hooks, when: checked, enabled: true, hits: is.count()(hits, 'hits'), wasTrue: false });
    return id;
  }

  remove(id: number): void {
    this.#removed.push(...this.#all.splice(this.#all.indexOf(this.#find(id)), 1));
    this.#removed.splice(0, this.#removed.length - MAX_BREAKPOINTS);
  }

  /** The id of the breakpoint that was removed last, or `null` if there is none to restore. */
  get lastRemoved(): number | null {
    return this.#removed.at(-1)?.id ?? null;
  }

  /** Undoes the latest removal: the breakpoint returns to its position, unchanged. */
  restore(): void {
    const last = this.#removed.at(-1);
    if (!last) return;
    this.#checkLimit();
    this.#removed.pop();
    this.#all.push(last);
    this.#all.sort((a, b) => a.id - b.id);
  }

  enable(id: number, on: boolean): void {
    this.#find(id).enabled = is.boolean(on, 'on');
  }

  /** Switches to this cluster's hit counts, which continue where they stopped, or start at 0. */
  onRunOpened(cluster: Run): void {
    this.isInterrupted = false;
    if (cluster === this.#cluster) return;
    const all = [...this.#all, ...this.#removed];
    const counts = new Map(all.map(({ id, hits }) => [id, hits]));
    if (this.#cluster) this.#hitsByRun.set(this.#cluster, { counts, latest: this.#latest });
    this.#cluster = cluster;
    this.repeatSteps(this.#repeat, this.#runMove);
    const before = this.#hitsByRun.get(cluster);
    for (const breakpoint of all) breakpoint.hits = before?.counts.get(breakpoint.id) ?? 0;
    this.#latest = before?.latest ?? null;
  }

  /** Counts hits from 0 again. */
  clearHits(): void {
    for (const breakpoint of [...this.#all, ...this.#removed]) breakpoint.hits = 0;
    this.#latest = null;
  }

  /** Executes a command of the panel. */
  handle(command: BreakpointCommand): void {
    switch (command.do) {
      case 'add':
        this.add(command.when);
        return;
      case 'remove':
        this.remove(command.id);
        return;
      case 'restore':
        this.restore();
        return;
      case 'enable':
        this.enable(command.id, command.on);
        return;
      case 'clearHits':
        this.clearHits();
        return;
    }
  }

  /**
   * Lists all breakpoints in the order in which they were added. `here` marks those at which the cluster is stopped.
   */
  list(cluster: Run): ListedBreakpoint[] {
    const { branch, step } = cluster.frame().header;
    const latest = cluster === this.#cluster ? this.#latest : null;
    const here = latest?.branch === branch && latest.step === step ? latest.ids : [];
    return this.#all.map(({ id, when, enabled, hits, hooks }) => ({
      id,
      when,
      enabled,
      hits,
      here: here.includes(id),
      ...(hooks && { scripted: true }),
    }));
  }

  /** The latest hit on this cluster. */
  latest(cluster: Cluster): Hit | null {
    return cluster === this.#cluster ? this.#latest : null;
  }

  /** The last earlier step of this branch at which a breakpoint that is still enabled stopped the run, or else 0. */
  previousHitStep(cluster: Cluster): number {
    const { branch, step } = cluster.frame().header;
    return (this.#stops.get(cluster) ?? [])
      .filter((hit) => hit.branch === branch && hit.step < step)
      .filter(({ ids }) => this.#all.some(({ id, enabled }) => enabled && ids.includes(id)))
      .reduce((last, hit) => Math.max(last, hit.step), 0);
  }

  /** Returns the hit since the last call, if any. */
  take(): Hit | null {
    const hit = this.#unreportedHit;
    this.#unreportedHit = null;
    return hit;
  }

  /**
   * Makes only this breakpoint active until the next hit or the next call; `null` selects all enabled ones. Returns
   * `false` if there is no such breakpoint.
   */
  aim(id: number | null): boolean {
    this.#aimedId = id;
    return this.#armed().length > 0;
  }

  /** Like `Cluster.step`, but counts hits. */
  step(cluster: Cluster): boolean {
    return this.act(cluster, () => {
      if (!cluster.step()) return false;
      this.#repeatStep(cluster);
      return true;
    });
  }

  /** Counts the hits of the step that `work` executes. */
  act<T>(cluster: Cluster, work: () => T): T {
    this.#aimedId = null;
    const armed = this.#arm(cluster);
    const since = cluster.frame().header.events;
    const result = work();
    if (armed.length > 0) this.#countHits(cluster, armed, cluster.events({ since, limit: MAX_EVENTS }));
    return result;
  }

  /**
   * Calls `work`, which steps the cluster directly. Its steps count no hits, but they stop at breakpoints in Rust. If the
   * user pauses the run there, it stays at that step.
   */
  move<T>(cluster: Cluster, work: () => T): T {
    return this.#runMove ? this.#runMove(cluster, work) : work();
  }

  /** Like `Cluster.advanceTo`, but stops right after the step at which a breakpoint is hit, or after which `isDone` is true. */
  advance(cluster: Cluster, timeMs: number, maxSteps: number, isDone?: () => boolean): number {
    const armed = this.#arm(cluster);
    if (armed.length === 0 && !isDone && !this.#repeat) return cluster.advanceTo(timeMs, { maxSteps });
    let since = cluster.frame().header.events;
    for (let steps = 0; steps < maxSteps; steps++) {
      // Go one step at a time. Steps past a hit would stay recorded, so an action at the hit would fork the run.
      if (cluster.advanceTo(timeMs, { maxSteps: 1 }) === 0) return steps;
      this.#repeatStep(cluster);
      const events = armed.length > 0 ? cluster.events({ since, limit: MAX_EVENTS }) : [];
      since += events.length;
      if (this.#countHits(cluster, armed, events) || this.isInterrupted || isDone?.()) return steps + 1;
    }
    return maxSteps;
  }

  #repeatStep(cluster: Cluster, action?: Action): void {
    this.isInterrupted = this.#repeat?.(cluster, action) ?? false;
  }

  /** Counts the hits among the events of one step, and returns whether the run must stop. */
  #countHits(cluster: Cluster, armed: readonly Breakpoint[], events: readonly EventView[]): boolean {
    const stops: { breakpoint: Breakpoint; event: EventView | null }[] = [];
    for (const breakpoint of armed) {
      const event = findHit(cluster, breakpoint, events);
      if (event === undefined) continue;
      breakpoint.hits++;
      if (breakpoint.hits <= (breakpoint.when.skip ?? 0)) continue;
      stops.push({ breakpoint, event });
    }
    if (stops.length === 0) return false;
    const ids = stops.map(({ breakpoint }) => breakpoint.id);
    const first = stops.find(({ event }) => event)?.event ?? null;
    const { branch, step, timeMs } = cluster.frame().header;
    this.#latest = { ids, event: first, branch, step, timeMs };
    this.#unreportedHit = this.#latest;
    this.#stops.set(cluster, [...(this.#stops.get(cluster) ?? []), this.#latest].slice(-MAX_STOPS));
    this.#aimedId = null;
    for (const { breakpoint, event } of stops) breakpoint.hooks?.onHit(event, cluster);
    return true;
  }

  /** Returns the active breakpoints, after recording whether each state-only condition holds now. */
  #arm(cluster: Cluster): Breakpoint[] {
    this.onRunOpened(cluster);
    const armed = this.#armed();
    for (const breakpoint of armed)
      breakpoint.wasTrue = isStateOnly(breakpoint) && conditionHolds(cluster, breakpoint.when);
    return armed;
  }

  #armed(): Breakpoint[] {
    return this.#all.filter(({ id, enabled }) => (this.#aimedId === null ? enabled : id === this.#aimedId));
  }

  #checkLimit(): void {
    if (this.#all.length >= MAX_BREAKPOINTS) throw pageError('tooManyBreakpoints', { max: MAX_BREAKPOINTS });
  }

  #find(id: number): Breakpoint {
    const found = this.#all.find((breakpoint) => breakpoint.id === id);
    if (!found) throw pageError('noSuchBreakpoint', { id });
    return found;
  }
}

/** The event that hits a breakpoint; `null` if its state alone does; `undefined` if it is not hit. */
function findHit(cluster: Cluster, breakpoint: Breakpoint, events: readonly EventView[]): EventView | null | undefined {
  const { when } = breakpoint;
  if (isStateOnly(breakpoint)) {
    const was = breakpoint.wasTrue;
    breakpoint.wasTrue = conditionHolds(cluster, when);
    return breakpoint.wasTrue && !was ? (events[0] ?? null) : undefined;
  }
  const event = events.find(
    (event) => matchesEvent(cluster, when, event) && (breakpoint.hooks?.test?.(event, cluster) ?? true),
  );
  return event && conditionHolds(cluster, when) ? event : undefined;
}

function isStateOnly({ when: { while: _, skip: __, ...ofEvent }, hooks }: Breakpoint): boolean {
  return Object.keys(ofEvent).length === 0 && !hooks?.test;
}

/** Whether the breakpoint's condition on the state holds. */
function conditionHolds(cluster: Cluster, { while: condition }: BreakWhen): boolean {
  if (condition === undefined) return true;
  try {
    return cluster.runUntil(condition, { maxSteps: 0 }).held;
  } catch (error) {
    // The breakpoint may have been set in a larger cluster.
    if (error instanceof RaftError && error.code === 'unknownServer') return false;
    throw error;
  }
}

function matchesEvent(cluster: Cluster, when: BreakWhen, event: EventView): boolean {
  const { kind, server, message, term, index, invariant } = when;
  return (
    (kind === undefined || event.kind === kind) &&
    (server === undefined || event.server === server) &&
    (message === undefined || messageKindOf(event) === message) &&
    (index === undefined || isWithin(event.index, index)) &&
    (term === undefined || isWithin(event.term ?? currentTermOf(cluster, event.server), term)) &&
    (invariant === undefined || invariantOf(cluster, event) === invariant)
  );
}

function messageKindOf({ kind, data }: EventView): MessageKind | null {
  return kind === 'sent' || kind === 'delivered' || kind === 'duplicated' || kind === 'lost' ? data.kind : null;
}

/** A server's current term. It is used for events that have no term of their own. */
function currentTermOf(cluster: Cluster, server: number | null): number | null {
  return cluster.frame().servers.find(({ id }) => id === server)?.term ?? null;
}

function invariantOf(cluster: Cluster, { id, kind }: EventView): string | undefined {
  if (kind !== 'violated') return undefined;
  return cluster.violations().find(({ event }) => event === id)?.invariant;
}

function isWithin(value: number | null, bound: Bound): boolean {
  if (value === null) return false;
  return typeof bound === 'number' ? value === bound : value >= bound.atLeast;
}

const atLeast = is.object({ atLeast: shapes.id }, 'atLeast');
const bound: is.Check<Bound> = (value, path) =>
  typeof value === 'object' ? (atLeast(value, path) as Bound) : shapes.id(value, path);
const shape = is.object({
  kind: is.oneOf(...Object.values(EVENT_GROUPS).flat()),
  server: shapes.server,
  term: bound,
  index: bound,
  message: is.oneOf(...MESSAGE_KINDS) as is.Check<MessageKind>,
  invariant: is.oneOf(...INVARIANTS.map(([id]) => id)),
  while: (value) => shapes.condition(value) as Condition,
  skip: is.integer(0, 1_000_000),
});

function validateWhen(value: BreakWhen, hooks?: BreakpointHooks): BreakWhen {
  const when = shape(value, 'when') as BreakWhen;
  const { skip: _, ...rest } = when;
  if (Object.keys(rest).length === 0 && !hooks?.test) throw pageError('emptyBreakpoint', {});
  return when;
}
