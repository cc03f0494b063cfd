// Reads a run's milestones from its events. Every sentence of a move, a button or a post about the past comes from here.
//
// An entry is identified by its index, term and text, and belongs to the request whose event caused it. For a move, reading starts
// 2,000 to 4,000 steps before it, so its caption does not mention older requests.

import { ROLE, STATUS } from '../../engine/frame.js';
import type { Run } from '../../engine/run.js';
import { isRuleOn } from '../cluster/majority.js';
import { stateAt } from '../events/step-events.js';
import { entryIn } from '../logs/entry-history.js';
import { readEntries } from './entries.js';
import { readLeadership } from './leadership.js';
import { readRequests } from './requests.js';
import type { Emit, Handlers, Leaders, Milestone, MilestoneType, ReadEvent } from './types.js';

export { hasLeases, isWrite } from './requests.js';
export type { Call, LostElectionCause, Milestone, MilestoneType, Reply, StepDown, WriteEntry } from './types.js';

/** `milestonesAround` begins between one and two times this many steps earlier, so its cost does not grow with the run. */
const LOOK_BACK_STEPS = 2_000;

/** The milestones of a run's current branch after `firstStep`. Requests that were made earlier have none. */
export class Milestones {
  readonly #run: Run;
  readonly #subjects: Handlers[];
  readonly #lists = new Map<MilestoneType, Milestone[]>();
  /** How many events have been read, and the step of the last one. */
  #events: number;
  #step = 0;

  constructor(run: Run, firstStep = 0) {
    const state = stateAt(run, firstStep);
    const { header, servers } = state.frame();
    const emit: Emit = (type, facts) => this.#listOf(type).push({ ...facts, type, step: this.#step } as Milestone);
    const leading = servers.filter(({ role, status }) => role === ROLE.leader && status !== STATUS.crashed);
    const leaders: Leaders = new Map(leading.map(({ id, term }) => [id, { term, step: firstStep }]));
    const committedTerms = servers.map(({ id, commitIndex, lastIndex, lastTerm }) =>
      commitIndex === lastIndex ? lastTerm : (entryIn(state, id, commitIndex)?.term ?? 0),
    );
    const entries = readEntries(run, emit, leaders, Math.max(...committedTerms));
    this.#run = run;
    this.#events = header.events;
    this.#subjects = [
      readLeadership(emit, leaders, Math.max(...servers.map(({ term }) => term))),
      readRequests(run, emit, leaders, isRuleOn(state, 'readIndex'), entries.track),
      entries.handlers,
      readViolations(emit),
    ];
  }

  /** The milestones of one type after a step, up to the run's current step. Each event is read only once. */
  of<T extends MilestoneType>(type: T, afterStep = -1): Milestone<T>[] {
    const { step, events } = this.#run.frame().header;
    if (events > this.#events) this.#readUpTo(events);
    const list = this.#listOf(type);
    const countUpTo = (limit: number): number => list.findLastIndex((one) => one.step <= limit) + 1;
    return list.slice(countUpTo(afterStep), countUpTo(step)) as unknown as Milestone<T>[];
  }

  #listOf(type: MilestoneType): Milestone[] {
    const list = this.#lists.get(type) ?? [];
    this.#lists.set(type, list);
    return list;
  }

  #readUpTo(events: number): void {
    const kinds = this.#subjects.flatMap(Object.keys) as ReadEvent['kind'][];
    for (const event of this.#run.lastEvents({ since: this.#events, limit: events, kinds }).reverse()) {
      const read = { ...event, server: event.server ?? 0 };
      this.#step = event.step;
      for (const subject of this.#subjects) subject[event.kind]?.(read as never);
    }
    this.#events = events;
  }
}

const readViolations = (emit: Emit): Handlers => ({
  violated({ data }) {
    if (data.invariant === null) return;
    const hasLyingDisk = data.facts.some(({ type }) => type === 'disksLie' || type === 'diskForgot');
    const hasNoCopyLeft = data.facts.some(({ type }) => type === 'noCopyLeft');
    emit('violation', { invariant: data.invariant, hasLyingDisk, hasNoCopyLeft });
  },
});

const latest = new WeakMap<Run, { branch: number; headStep: number; firstStep: number; milestones: Milestones }>();

/** The milestones from some time before a step onwards. The last result for each run is reused. */
export function milestonesAround(run: Run, step: number): Milestones {
  const { branch, headStep } = run.frame().header;
  const firstStep = Math.max(0, Math.floor(step / LOOK_BACK_STEPS) - 1) * LOOK_BACK_STEPS;
  const known = latest.get(run);
  const isValid = known?.branch === branch && known.headStep <= headStep && known.firstStep === firstStep;
  const milestones = isValid ? known.milestones : new Milestones(run, firstStep);
  latest.set(run, { branch, headStep, firstStep, milestones });
  return milestones;
}
