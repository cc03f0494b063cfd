import { hasMajorityRule } from '../../analysis/cluster/majority.js';
import { envelopeOf } from '../../analysis/events/event-facts.js';
import {
  type ClientView,
  type EventView,
  type ExpectationView,
  KIND_NAMES,
  type LogWindow,
  type MessageView,
  type OperationView,
  type RuleName,
  type RuleView,
  type Scenario,
  type ServerDetails,
  type ServerView,
  type ViolationView,
} from '../../analysis/index.js';
import type { EventQuery } from '../../engine/cluster.js';
import { encodeFrame, FRAME_LAYOUT, Frame, type FrameServer, ROLE, STATUS, TIMER } from '../../engine/frame.js';
import { engineError } from '../../engine/reasons.js';
import { toMessageView, toServerView, toViolationView } from '../../engine/record-views.js';
import { type EventRef, eventId, type ServerRef, serverId } from '../../engine/references.js';
import type { RunState } from '../../engine/run.js';
import type { State } from './format.js';
import { recordedError } from './reasons.js';
import { countBefore, type Steps } from './steps.js';

type Server = State['servers'][number];

const PROGRESS = { probe: 1, replicate: 2, snapshot: 3 };

/** Half of the resolution of simulated time. */
const ROUNDING_MS = 0.0005;

/** Rounds to the resolution of simulated time. */
export const toMicroseconds = (ms: number): number => Math.round(ms * 1_000) / 1_000;

/** One position of a recorded run. The methods are those of `Cluster`, where they are documented. */
export class RecordedState implements RunState {
  protected readonly steps: Steps;
  protected readonly endTimeMs: number;
  protected position: Readonly<{ step: number; timeMs: number }>;
  readonly #frame = new Frame(FRAME_LAYOUT);
  /** The position that the frame shows. */
  #framed: object | null = null;

  constructor(steps: Steps, endTimeMs: number, step = 0, timeMs = steps.get(step).timeMs) {
    this.steps = steps;
    this.endTimeMs = endTimeMs;
    this.position = { step, timeMs };
  }

  get experiment(): Readonly<Scenario> {
    return this.steps.scenario;
  }

  at(step: number): RunState {
    const { timeMs } = this.recorded(step);
    const isLast = step === this.steps.all.length - 1;
    return new RecordedState(this.steps, this.endTimeMs, step, isLast ? this.endTimeMs : timeMs);
  }

  stepAt(timeMs: number): number {
    return Math.max(0, countBefore(this.steps.all, (step) => step.timeMs <= timeMs + ROUNDING_MS) - 1);
  }

  frame(): Frame {
    if (this.#framed !== this.position) this.#frame.decode(this.#encode());
    this.#framed = this.position;
    return this.#frame;
  }

  log(server: ServerRef, first = 1, count = Infinity): LogWindow {
    const { log } = this.#server(server);
    const { lastIncludedIndex, lastIncludedTerm, entries } = log;
    const firstIndex = Math.max(first, lastIncludedIndex + 1);
    const start = firstIndex - lastIncludedIndex - 1;
    return {
      server: serverId(server),
      lastIncludedIndex,
      lastIncludedTerm,
      firstIndex,
      lastIndex: lastIncludedIndex + entries.length,
      entries: entries.slice(start, start + count).map((entry, i) => ({ index: firstIndex + i, ...entry })),
      retained: retainedEntries(log, first, count),
    };
  }

  inspect(server: ServerRef): ServerView {
    const { log, timer, deadlineMs, timeoutMs, durableIndex, clockRatePermille, votesGranted, member, ...rest } =
      this.#server(server);
    const { cut, held, flapping, details, state, durable, disk, configuration, progress, ...view } = rest;
    const record = {
      id: serverId(server),
      ...view,
      firstRetainedIndex: firstRetainedIndex(log),
      state: Object.fromEntries([...state].sort(([a], [b]) => (a < b ? -1 : 1))),
      // Copied, because the next step changes them in place.
      durable: { ...durable },
      disk: { ...disk },
      configuration: { ...configuration },
      progress: progress.map((one) => ({ ...one })),
    };
    return toServerView(record, () => hasMajorityRule(this));
  }

  details(server: ServerRef): ServerDetails {
    const { details, lease, currentTerm, votedFor, log } = this.#server(server);
    const { lastIncludedIndex, entries } = log;
    const lastIndex = lastIncludedIndex + entries.length;
    const serials = [...details.serials].map(([index, serial]) => ({ index: Number(index), ...serial }));
    return {
      ...details,
      serials: serials.sort((a, b) => a.index - b.index),
      sessions: details.sessions.map((row) => ({ ...row })),
      lease: lease !== null && details.lease.promiseMs > 0 ? { ...details.lease } : null,
      onDisk: details.onDisk ?? { currentTerm, votedFor, lastIncludedIndex, lastIndex },
    };
  }

  clients(): ClientView[] {
    return this.#state.clients.map((client) => ({ ...client }));
  }

  /** Always has the payloads, which cost nothing here. */
  messages(): MessageView[] {
    return this.#messages().map(({ id, sentMs, arrivesMs, sentEvent, rpc, ...data }) => {
      const { kind, from, to, term } = data;
      const held = arrivesMs === null;
      return toMessageView({ id, kind, from, to, term, sentMs, arrivesMs, held, data, sentEvent, rpc: rpc as never });
    });
  }

  events({ since = 0, limit = Infinity } = {}): EventView[] {
    const first = this.#eventsBefore(since);
    return this.steps.events.slice(first, Math.min(first + limit, this.#eventsBefore(Infinity)));
  }

  lastEvents({ since = 0, until = Infinity, limit = 1, server, message, a, b, kinds }: EventQuery = {}): EventView[] {
    const found: EventView[] = [];
    const first = this.#eventsBefore(since);
    for (let i = this.#eventsBefore(until) - 1; i >= first && found.length < limit; i--) {
      const event = this.steps.events[i] as EventView;
      if ((server && event.server !== server) || (message && event.message !== message)) continue;
      const ends = a ? envelopeOf(event) : null;
      if (a && !(ends && ((ends.from === a && ends.to === b) || (ends.from === b && ends.to === a)))) continue;
      if (!kinds?.length || kinds.includes(event.kind)) found.push(event);
    }
    return found;
  }

  /** Empty if the event was not recorded. */
  explain(event: EventRef): EventView[] {
    const chain: EventView[] = [];
    const { events } = this.steps;
    for (let id: number | null = eventId(event); id !== null;) {
      const wanted: number = id;
      const found = events[countBefore(events, (one) => one.id < wanted)];
      if (found?.id !== wanted) break;
      chain.push(found);
      id = found.cause;
    }
    return chain.reverse();
  }

  lastDecision(): EventView | null {
    const { decisions, hasAllEvents } = this.steps;
    // The views look for the commit's quorum in the events before it, and would find a wrong one if some were missing.
    if (!hasAllEvents) return null;
    return decisions[countBefore(decisions, ({ step }) => step <= this.position.step) - 1] ?? null;
  }

  history({ since = 0, limit = Infinity } = {}): OperationView[] {
    return this.#state.operations.slice(since, since + limit).map((operation, i) => ({ id: since + i, ...operation }));
  }

  violations(): ViolationView[] {
    return this.#state.violations.map((found) => {
      const view = toViolationView(found);
      return { ...view, text: view.text || found.text };
    });
  }

  expectations(): ExpectationView[] {
    return [];
  }

  linesCarriedOut(): number {
    return this.#state.linesCarriedOut;
  }

  rules(): RuleView[] {
    return [...this.#state.rules].map(([name, rule]) => ({
      name: name as RuleName,
      ...rule,
      section: '',
      protects: '',
    }));
  }

  protected recorded(step: number): { timeMs: number } {
    const found = this.steps.all[step];
    if (found) return found;
    throw recordedError('noSuchRecordedStep', { max: this.steps.all.length - 1, step }, { path: 'step' });
  }

  get #state(): State {
    return this.steps.stateAt(this.position.step);
  }

  #server(server: ServerRef): Server {
    const id = serverId(server);
    const { servers } = this.#state;
    const found = servers[id - 1];
    if (found) return found;
    throw engineError('noSuchServer', { server: id, count: servers.length });
  }

  #messages() {
    return [...this.#state.messages]
      .map(([id, message]) => ({ id: Number(id), ...message }))
      .sort((a, b) => a.id - b.id);
  }

  /** The number of recorded events before an id, up to the current step. */
  #eventsBefore(id: number): number {
    const end = Math.min(id, this.steps.get(this.position.step).events);
    return countBefore(this.steps.events, (event) => event.id < end);
  }

  #encode(): Float64Array {
    const { step, timeMs } = this.position;
    const { servers, operations, violations, rules, joint } = this.#state;
    const { events, losses, logVersion } = this.steps.get(step);
    const { endTimeMs } = this;
    return encodeFrame({
      header: {
        step,
        timeMs,
        headStep: this.steps.all.length - 1,
        endTimeMs,
        // Time passes after the last step too, so the player has the end to go to.
        nextTimeMs: this.steps.all[step + 1]?.timeMs ?? (timeMs < endTimeMs ? endTimeMs : -1),
        events,
        losses,
        logVersion,
        violations: violations.length,
        rulesOff: [...rules.values()].filter(({ on }) => !on).length,
        clients: operations.length,
        joint: Number(joint),
      },
      servers: servers.map((server, i) => frameServer(server, i + 1, timeMs)),
      messages: this.#messages().map(({ kind, arrivesMs, success, index, rpc, ...same }) => ({
        ...same,
        kind: KIND_NAMES.indexOf(kind),
        arrivesMs: arrivesMs ?? -1,
        success: Number(success ?? -1),
        prevIndex: index,
        commit: ('leaderCommit' in rpc && Number(rpc.leaderCommit)) || 0,
      })),
      progress(leader, peer) {
        const found = servers[leader - 1]?.progress.find(({ server }) => server === peer);
        if (!found) return undefined;
        const { nextIndex, matchIndex, inflight, state, snapshot } = found;
        const snapshotSent = snapshot?.sent ?? 0;
        const snapshotTotal = snapshot?.total ?? 0;
        return { nextIndex, matchIndex, inflight, state: PROGRESS[state], snapshotSent, snapshotTotal };
      },
      link(from, to) {
        const has = (fault: 'cut' | 'held' | 'flapping') => Number(servers[from - 1]?.[fault].includes(to));
        return { cut: has('cut'), held: has('held'), flapping: has('flapping') };
      },
    });
  }
}

const firstRetainedIndex = ({ lastIncludedIndex, retained }: Server['log']): number =>
  Math.max(1, lastIncludedIndex + 1 - retained.size);

function retainedEntries(log: Server['log'], first: number, count: number): LogWindow['retained'] {
  const start = Math.max(first, firstRetainedIndex(log));
  const length = Math.min(count, log.lastIncludedIndex + 1 - start);
  return Array.from({ length }, (_, i) => start + i).flatMap((index) => {
    const entry = log.retained.get(String(index));
    return entry ? { index, ...entry } : [];
  });
}

/**
 * A server's `lastApplied`. A run whose state machine was not observed omits it, so it is raised to the snapshot's index. Otherwise the
 * server would seem to be restoring.
 */
const lastApplied = ({ status, lastApplied, unapplied, log }: Server): number =>
  status === 'crashed' || unapplied > 0 ? lastApplied : Math.max(lastApplied, log.lastIncludedIndex);

function frameServer(server: Server, id: number, timeMs: number): FrameServer {
  const { lastIncludedIndex, lastIncludedTerm, entries } = server.log;
  const bits = (ids: readonly number[]) => ids.reduce((set, one) => set | (1 << (one - 1)), 0);
  return {
    id,
    status: STATUS[server.status],
    role: ROLE[server.role],
    term: server.currentTerm,
    votedFor: server.votedFor ?? 0,
    leader: server.leader ?? 0,
    commitIndex: server.commitIndex,
    lastApplied: lastApplied(server),
    lastIndex: lastIncludedIndex + entries.length,
    lastTerm: entries.at(-1)?.term ?? lastIncludedTerm,
    lastIncludedIndex,
    durableIndex: server.durableIndex,
    timerKind: TIMER[server.timer ?? 'none'],
    timerRemainingMs: server.timer ? toMicroseconds(Math.max(0, server.deadlineMs - timeMs)) : 0,
    timerTotalMs: server.timer ? server.timeoutMs : 0,
    clockRatePermille: server.clockRatePermille,
    pendingWrites: server.disk.waiting,
    votesGranted: bits(server.votesGranted),
    voters: bits(server.configuration.voters),
    member: server.member,
    takingSnapshot: Number(server.snapshotBegun !== null),
    transferTarget: server.transferBlock?.target ?? 0,
    diskLatencyMs: server.disk.maxLatencyMs,
    diskLies: Number(server.disk.lies),
    firstRetainedIndex: firstRetainedIndex(server.log),
    keepsEntries: Number(server.keepsEntries),
  };
}
