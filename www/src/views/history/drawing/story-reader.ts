// Reads the facts of a story by comparing each step with the one before, which works for an engine and for any recording.

import { findingOf } from '../../../analysis/clients/history-check.js';
import { hasClientLatency, serviceOf } from '../../../analysis/clients/read-service.js';
import { retriesIn } from '../../../analysis/clients/retries.js';
import { isWrite } from '../../../analysis/clients/stale-reads.js';
import type { EventView, OperationView } from '../../../analysis/index.js';
import { can, type Run, type RunState } from '../../../engine/run.js';
import type { Position } from '../../../scenario/presentation/story.js';
import { ClusterReader, MAX_EVENTS } from './cluster-reader.js';
import { type Facts, type Instant, type Leadership, newAttempt, type Operation } from './facts.js';

/** An operation changes only in a step with one of these. */
const EVENTS = ['acted', 'called', 'asked', 'resent', 'redirected', 'refused', 'returned'] as const;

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
  readonly #cluster: ClusterReader;
  #nextEvent = 0;

  constructor(run: Run) {
    this.#run = run;
    this.#cluster = new ClusterReader(run, { withLeases: true });
  }

  /** The facts up to a position. The next call changes the result in place. */
  readUpTo({ step, timeMs }: Position): Facts {
    const end = { step, timeMs };
    this.#cluster.readUpTo(end);
    if (step > this.step) this.#readSteps(end);
    const actions = this.#cluster.actions.filter(({ at }) => at.step <= step);
    return { operations: this.#operations, leaderships: this.#cluster.leaderships, actions, end };
  }

  #readSteps(end: Position): void {
    const run = this.#run;
    const retries = Map.groupBy([...this.#cluster.retries.values()].flat(), ({ at }) => at.step);
    const last = run.frame().header.step === end.step ? run : run.at(end.step);
    const events = last.lastEvents({ kinds: EVENTS, since: this.#nextEvent, limit: MAX_EVENTS });
    this.#nextEvent = last.frame().header.events;
    const violations = last.violations();
    const eventsAt = Map.groupBy(events, ({ step }) => step);
    for (let step = this.step + 1; step <= end.step; step++) {
      const own = eventsAt.get(step)?.toSorted((a, b) => a.id - b.id) ?? [];
      // Reading a state is expensive.
      if (own.length === 0 && step > 0 && can(run, 'events')) continue;
      const state = run.at(step);
      const { timeMs, clients } = state.frame().header;
      const now = { step, timeMs: Math.min(end.timeMs, timeMs) };
      const named = own.flatMap(({ data }) => ('operation' in data ? (data.operation as number) : []));
      const resent = retries.get(step)?.map(({ operation }) => operation) ?? [];
      const changed = new Set([...(can(run, 'events') ? named : this.#open), ...resent]);
      const known = [...changed].filter((id) => id < this.#views.length);
      const added = clients > this.#views.length ? state.history({ since: this.#views.length }) : [];
      const views = [...known.flatMap((since) => state.history({ since, limit: 1 })), ...added];
      const ended = views.filter((view) => this.#update(view, { state, now, events: own }, resent.includes(view.id)));
      for (const view of ended) (this.#operations[view.id] as Operation).finding = findingOf(view, this.#views, state);
    }
    this.#markSecondExecutions(violations);
    this.step = end.step;
  }

  #leadershipOf(server: number | null, { step }: Instant): Leadership | undefined {
    return this.#cluster.leaderships.findLast(
      (one) => one.server === server && one.from.step <= step && step < (one.to?.step ?? Infinity),
    );
  }

  #markSecondExecutions(violations: ReturnType<RunState['violations']>): void {
    for (const { step, timeMs, contradiction } of violations) {
      const [first, second] = contradiction;
      if (first.type !== 'carriedOut' || second.type !== 'carriedOutAgain') continue;
      // A client numbers its writes from 1.
      const writes = this.#operations.filter(({ view }) => view.client === first.client && isWrite(view));
      const write = writes[first.command - 1];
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
    const operation: Operation = this.#operations[view.id] ?? { view, attempts: [], from, to: null };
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
    const server = isOwn ? view.server : (this.#leadershipOf(serverReached(view, step, isResent), now)?.server ?? null);
    if (server !== null && server !== attempt.server) {
      const term = this.#leadershipOf(server, now)?.term ?? null;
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
