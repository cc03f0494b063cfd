// Reads the facts of a story by comparing each step with the one before, which works for an engine and for any recording.

import { hasClientLatency, leaseEndMs, serviceOf } from '../../../analysis/clients/read-service.js';
import { retriesIn } from '../../../analysis/clients/retries.js';
import { isWrite, stalenessOf } from '../../../analysis/clients/stale-reads.js';
import { markersOf } from '../../../analysis/events/marker-feed.js';
import type { EventView, OperationView } from '../../../analysis/index.js';
import { ROLE, STATUS } from '../../../engine/frame.js';
import { can, type Run, type RunState } from '../../../engine/run.js';
import type { Position } from '../../../scenario/presentation/story.js';
import {
  actionsIn,
  beginLeadership,
  type Facts,
  type Instant,
  LEADERSHIP_EVENTS,
  type Leadership,
  newAttempt,
  type Operation,
  type Period,
  type TimedAction,
} from './facts.js';

/** Apart from a lease, a fact changes only in a step with one of these. */
const EVENTS = [
  ...LEADERSHIP_EVENTS,
  'acted',
  'called',
  'asked',
  'resent',
  'redirected',
  'refused',
  'returned',
] as const;
const MAX_EVENTS = 1_000_000;

interface Step {
  state: RunState;
  now: Instant;
  /** Oldest first. */
  events: EventView[];
}

/** Reads a story's facts. Each call reads only the steps that are new. The run must stay on one branch. */
export class StoryReader {
  /** The last step that has been read. */
  step = -1;
  readonly #run: Run;
  readonly #operations: Operation[] = [];
  readonly #views: OperationView[] = [];
  /** The ids of the operations that may still change. */
  readonly #open = new Set<number>();
  readonly #leaders = new Leaders();
  #actions: TimedAction[] = [];
  #nextEvent = 0;

  constructor(run: Run) {
    this.#run = run;
  }

  /** The facts up to a position. The next call changes the result in place. */
  readUpTo({ step, timeMs }: Position): Facts {
    const end = { step, timeMs };
    if (step > this.step) this.#readSteps(end);
    this.#leaders.expire(end);
    return { operations: this.#operations, leaderships: this.#leaders.all, actions: this.#actions, end };
  }

  #readSteps(end: Position): void {
    const run = this.#run;
    this.#actions = actionsIn(markersOf(run), run.experiment.cluster).filter(({ at }) => at.step <= end.step);
    const retries = Map.groupBy(
      this.#actions.flatMap(({ at, action }) => (action.type === 'clientRetry' ? { at, client: action.client } : [])),
      ({ at }) => at.step,
    );
    const last = run.frame().header.step === end.step ? run : run.at(end.step);
    const events = last.lastEvents({ kinds: EVENTS, since: this.#nextEvent, limit: MAX_EVENTS });
    this.#nextEvent = last.frame().header.events;
    const violations = last.violations();
    const eventsAt = Map.groupBy(events, ({ step }) => step);
    // Reading a state is expensive, so steps without a relevant event are skipped, unless the run has leases or no events.
    const readsEachStep = !can(run, 'events') || run.experiment.cluster.options?.leaseDriftPermille !== undefined;
    for (let step = this.step + 1; step <= end.step; step++) {
      const own = eventsAt.get(step)?.toSorted((a, b) => a.id - b.id) ?? [];
      if (own.length === 0 && step > 0 && !readsEachStep) continue;
      const state = run.at(step);
      const { timeMs, clients } = state.frame().header;
      const now = { step, timeMs: Math.min(end.timeMs, timeMs) };
      if (can(run, 'raft')) this.#leaders.read(state, now);
      const named = own.flatMap(({ data }) => ('operation' in data ? (data.operation as number) : []));
      // The action `clientRetry` sends its client's last write again, and has no event `resent`.
      const resent = [
        ...own.flatMap((event) => (event.kind === 'resent' ? event.data.operation : [])),
        ...(retries.get(step) ?? []).flatMap(({ client }) => this.#writesOf(client).at(-1)?.view.id ?? []),
      ];
      const changed = new Set([...(can(run, 'events') ? named : this.#open), ...resent]);
      const known = [...changed].filter((id) => id < this.#views.length);
      const added = clients > this.#views.length ? state.history({ since: this.#views.length }) : [];
      const views = [...known.flatMap((since) => state.history({ since, limit: 1 })), ...added];
      const ended = views.filter((view) => this.#update(view, { state, now, events: own }, resent.includes(view.id)));
      for (const view of ended) (this.#operations[view.id] as Operation).stale = stalenessOf(view, this.#views, state);
    }
    this.#markSecondExecutions(violations);
    this.step = end.step;
  }

  #writesOf(client: string): Operation[] {
    return this.#operations.filter(({ view }) => view.client === client && isWrite(view));
  }

  #markSecondExecutions(violations: ReturnType<RunState['violations']>): void {
    for (const { step, timeMs, contradiction } of violations) {
      const [first, second] = contradiction;
      if (first.type !== 'carriedOut' || second.type !== 'carriedOutAgain') continue;
      // A client numbers its writes from 1.
      const write = this.#writesOf(first.client)[first.command - 1];
      if (write) write.ranTwice ??= { step, timeMs };
    }
  }

  /**
   * Updates an operation's attempts, and returns whether one has ended. A retry overwrites the outcome and the server of its operation,
   * so attempts show only as changes.
   */
  #update(view: OperationView, step: Step, isResent: boolean): boolean {
    const { state, now } = step;
    const from = { ...now, timeMs: view.calledMs };
    const operation: Operation = this.#operations[view.id] ?? { view, attempts: [], from, to: null, stale: null };
    let attempt = operation.attempts.at(-1);
    if (!attempt || isResent) {
      if (attempt) attempt.to ??= now;
      attempt = newAttempt(attempt ? now : operation.from);
      operation.attempts.push(attempt);
    }
    if (attempt.to) return false;
    // During a retry, an operation keeps the server of the attempt before until another one accepts it. So only the events tell
    // that a retry has reached the same leader again.
    const isOwn = operation.attempts.length === 1 || view.server !== operation.view.server || view.outcome === 'ok';
    const server = isOwn ? view.server : (this.#leaders.of(serverReached(view, step, isResent))?.server ?? null);
    if (server !== null && server !== attempt.server) {
      const term = this.#leaders.of(server)?.term ?? null;
      const service = can(this.#run, 'raft') ? serviceOf({ ...view, server }, state) : null;
      Object.assign(attempt, { server, arrived: now, term, service });
    }
    if (view.returnedMs !== null) {
      attempt.to = { step: now.step, timeMs: view.returnedMs, isLate: attempt.from.step === now.step };
      attempt.outcome = view.outcome;
      this.#open.delete(view.id);
    } else this.#open.add(view.id);
    this.#views[view.id] = view;
    this.#operations[view.id] = Object.assign(operation, { view, to: attempt.to });
    return attempt.to !== null;
  }
}

/** The server that the retry of an operation reaches in this step, if any. */
function serverReached(view: OperationView, { state, events }: Step, isResent: boolean): number | null {
  const arrival = events.findLast(({ kind, data }) => kind === 'asked' && data.operation === view.id);
  if (arrival || !isResent || hasClientLatency(state)) return arrival?.server ?? null;
  return retriesIn(events, [view], state).get(view.id)?.server ?? null;
}

/** Follows who leads, and who holds a lease. */
class Leaders {
  readonly all: Leadership[] = [];
  /** When each valid lease ends unless it is renewed. That is between two steps. */
  readonly #deadlines = new Map<Leadership, Instant>();

  of(server: number | null): Leadership | undefined {
    return this.all.findLast((one) => one.server === server && !one.to);
  }

  read(state: RunState, now: Instant): void {
    this.expire(now);
    for (const { id, role, status, term } of state.frame().servers) {
      const leads = role === ROLE.leader && status !== STATUS.crashed;
      const before = this.of(id);
      if (before && !(leads && before.term === term)) {
        this.#endLease(before, now, false);
        before.to = now;
      }
      if (!leads) continue;
      const leadership = this.of(id) ?? beginLeadership(this.all, id, term, now);
      const timeMs = leaseEndMs(state, id);
      if (timeMs === null) this.#endLease(leadership, now, true);
      else {
        if (!this.#deadlines.has(leadership)) leadership.leases.push({ from: now, to: null });
        this.#deadlines.set(leadership, { step: now.step, timeMs });
      }
    }
  }

  expire({ timeMs }: Instant): void {
    for (const [leadership, deadline] of this.#deadlines)
      if (deadline.timeMs < timeMs) this.#endLease(leadership, deadline, true);
  }

  #endLease(leadership: Leadership, to: Instant, hasExpired: boolean): void {
    if (this.#deadlines.delete(leadership)) Object.assign(leadership.leases.at(-1) as Period, { to, hasExpired });
  }
}
