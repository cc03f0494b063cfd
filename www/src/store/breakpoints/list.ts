import type { BreakWhen, Hit, ListedBreakpoint } from '../../analysis/events/breakpoints.js';
import * as is from '../../engine/arguments.js';
import type { Run } from '../../engine/run.js';
import type { Cluster, EventView } from '../../engine.js';
import { pageError } from '../../scenario/reasons.js';
import type { BreakpointCommand } from '../commands/breakpoint-command.js';

import { type Breakpoint, type BreakpointHooks, findHit, recordCondition } from './match.js';
import { validateWhen } from './validate.js';

/** The maximum number of breakpoints in a playground. */
export const MAX_BREAKPOINTS = 50;
/** So many stops of a run are remembered. */
const MAX_STOPS = 1_000;

/**
 * The list of breakpoints, and their hits.
 *
 * A breakpoint has a condition on one event, and optionally one on the state right after it. Breakpoints outlive the
 * cluster, but their hit counts restart with each new run.
 */
export class BreakpointList {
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
    if (cluster === this.#cluster) return;
    const all = [...this.#all, ...this.#removed];
    const counts = new Map(all.map(({ id, hits }) => [id, hits]));
    if (this.#cluster) this.#hitsByRun.set(this.#cluster, { counts, latest: this.#latest });
    this.#cluster = cluster;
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

  /** The run whose hits are counted. */
  protected get run(): Run | null {
    return this.#cluster;
  }

  /** Whether a breakpoint that was set from the console is enabled. */
  protected get hasScripted(): boolean {
    return this.#all.some(({ enabled, hooks }) => enabled && hooks);
  }

  /** Counts the hits among the events of one step, and returns whether the run must stop. */
  protected countHits(cluster: Cluster, armed: readonly Breakpoint[], events: readonly EventView[]): boolean {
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
  protected arm(cluster: Cluster): Breakpoint[] {
    this.onRunOpened(cluster);
    const armed = this.#armed();
    for (const breakpoint of armed) recordCondition(cluster, breakpoint);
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
