import type { Action, BranchView, LogWindow, OperationView, Scenario, ServerDetails } from '../generated/glue.js';
import type { ContrastEventView, ContrastView, Design, LoadConfig, QuorumsView } from '../generated/workshop-glue.js';
import type { ContrastCluster, ContrastState } from './contrast.js';
import { encodeFrame, FRAME_LAYOUT, Frame, MEMBER, MESSAGE_KIND, ROLE, STATUS } from './frame.js';
import { ALL_EVENTS } from './last-events.js';
import type { ActOutcome } from './outcome.js';
import { engineError } from './reasons.js';
import { type ServerRef, serverId } from './references.js';
import type { Ability, RunState, RunWith } from './run.js';
import type { Marker, ServerView } from './views.js';

export type QuorumDesign = Extract<Design, { type: 'quorum' }>;

/** What the user has changed in the scenario. */
export interface BaselineSettings {
  design?: QuorumDesign;
  /** More clients read and write continuously. */
  traffic?: boolean;
}

const none = () => [];

/** One step of a baseline design, in the terms of Raft: its primary is the leader, and it has no log, timers or Raft events. */
class BaselineState implements RunState {
  readonly cluster: ContrastCluster;
  readonly experiment: Scenario;
  readonly #source: Omit<ContrastState, 'events'>;
  readonly #frame = new Frame(FRAME_LAYOUT);
  /** What `#frame` was filled from. */
  #framed: ContrastView | null = null;

  readonly messages = none;
  readonly clients = none;
  readonly events = none;
  readonly lastEvents = none;
  readonly explain = none;
  readonly violations = none;
  readonly expectations = none;
  readonly rules = none;
  readonly lastDecision = () => null;

  constructor(cluster: ContrastCluster, source: Omit<ContrastState, 'events'>) {
    this.cluster = cluster;
    this.experiment = cluster.scenario;
    this.#source = source;
  }

  /** The state in the design's own terms. */
  view(): ContrastView {
    return this.#source.view();
  }

  /** The versions of the servers' copies, and the read and write sets of the latest requests. */
  quorums(): QuorumsView {
    return this.#source.quorums();
  }

  frame(): Frame {
    const view = this.view();
    if (view !== this.#framed) this.#frame.decode(frameOf(view));
    this.#framed = view;
    return this.#frame;
  }

  inspect(server: ServerRef): ServerView {
    const found = this.view().servers[serverId(server) - 1];
    if (!found) throw engineError('noSuchServer', { server: serverId(server), count: this.view().servers.length });
    const { id, status, isPrimary, epoch, state } = found;
    return { ...NO_RAFT_STATE, id, status, state, role: isPrimary ? 'leader' : 'follower', currentTerm: epoch ?? 0 };
  }

  details(): ServerDetails {
    const onDisk = { currentTerm: 0, votedFor: null, lastIncludedIndex: 0, lastIndex: 0 };
    return { serials: [], sessions: [], skipped: [], lease: null, snapshotState: null, onDisk };
  }

  log(server: ServerRef): LogWindow {
    const indexes = { lastIncludedIndex: 0, lastIncludedTerm: 0, firstIndex: 1, lastIndex: 0 };
    return { server: this.inspect(server).id, ...indexes, entries: [], retained: [] };
  }

  history({ since = 0, limit = ALL_EVENTS } = {}): OperationView[] {
    return this.#source.history(since, limit);
  }

  linesCarriedOut(): number {
    return this.view().linesCarriedOut;
  }

  at(step: number): BaselineState {
    const read = <T>(ask: (state: ContrastState) => T) => this.cluster.readAt(step, ask);
    const view = read((state) => state.view());
    return new BaselineState(this.cluster, {
      view: () => view,
      quorums: () => read((state) => state.quorums()),
      history: (since, limit) => read((state) => state.history(since, limit)),
      save: () => read((state) => state.save()),
    });
  }

  stepAt(timeMs: number): number {
    return this.cluster.stepAt(timeMs);
  }

  pack(): string {
    return this.#source.save();
  }
}

/** A `ContrastCluster` as a `Run`. It owns the cluster. */
export class BaselineRun extends BaselineState implements RunWith<'act'> {
  readonly abilities: ReadonlySet<Ability> = new Set(['baseline', 'history', 'act'] as const);
  readonly settings: BaselineSettings;
  readonly commitTimes = none;
  /** The scenario without the settings. */
  readonly #original: Scenario;
  /** The events with a fact among the first `events` of a branch. */
  #known = { branch: 0, events: 0, facts: [] as ContrastEventView[] };

  constructor(cluster: ContrastCluster, settings: BaselineSettings = {}, original = cluster.scenario) {
    super(cluster, cluster);
    this.settings = settings;
    this.#original = original;
  }

  get seed(): number | null {
    return this.experiment.cluster.seed ?? null;
  }

  get design(): Design {
    return this.experiment.cluster.design as Design;
  }

  get isModified(): boolean {
    return this.cluster.isModified;
  }

  /** A new run of the same scenario, without the user's actions. */
  fresh(settings = this.settings): BaselineRun {
    const { design, traffic } = settings;
    const cluster = { ...this.#original.cluster, ...(design && { design }), ...(traffic && { load: TRAFFIC }) };
    return new BaselineRun(this.cluster.fresh({ ...this.#original, cluster }), settings, this.#original);
  }

  /** What the servers did and which anomalies occurred, on the whole current branch. */
  facts(): readonly ContrastEventView[] {
    const { branch, step, headStep } = this.view();
    if (branch !== this.#known.branch) this.#known = { branch, events: 0, facts: [] };
    const known = this.#known;
    const read = (state: ContrastState) => state.events(known.events, ALL_EVENTS);
    for (const event of step === headStep ? read(this.cluster) : this.cluster.readAt(headStep, read)) {
      if (event.fact) known.facts.push(event);
      known.events++;
    }
    return known.facts;
  }

  markers({ since = 0, limit = ALL_EVENTS } = {}): Marker[] {
    const marked = this.facts().filter(({ id, name }) => id >= since && Object.hasOwn(MARKED, name));
    return marked.slice(0, limit).map(markerOf);
  }

  /** Lists only the current branch, because the user cannot switch between branches. */
  branches(): BranchView[] {
    const { branch: id, headStep, endMs: endTimeMs } = this.view();
    const name = id === 0 ? 'main' : `branch ${id}`;
    return [{ id, name, headStep, endTimeMs, parent: null, forkStep: 0, actions: 0, current: true }];
  }

  act(action: Action): ActOutcome {
    const before = this.view();
    this.cluster.act(action);
    const { branch, operations } = this.view();
    const outcome = { branch, forked: branch !== before.branch, firstEvent: before.events };
    return operations > before.operations ? { ...outcome, operation: before.operations } : outcome;
  }

  step(): boolean {
    return this.cluster.step();
  }

  advanceTo(timeMs: number, { maxSteps = 1_000_000 } = {}): number {
    return this.cluster.advanceTo(timeMs, maxSteps);
  }

  seek(step: number): void {
    this.cluster.seek(step);
  }

  seekTime(timeMs: number): void {
    this.cluster.seekTime(timeMs);
  }

  onChange(listener: () => void): () => void {
    return this.cluster.onChange(listener);
  }

  dispose(): void {
    this.cluster.dispose();
  }
}

function frameOf(view: ContrastView): Float64Array {
  const { timeMs, step, headStep, branch, events, endMs: endTimeMs, operations: clients } = view;
  const cut = new Set(view.cut.map(String));
  return encodeFrame({
    header: { timeMs, step, headStep, branch, events, endTimeMs, clients, nextTimeMs: view.nextMs ?? -1 },
    servers: view.servers.map(({ id, status, isPrimary, epoch, state }) => ({
      id,
      status: STATUS[status],
      role: isPrimary ? ROLE.leader : ROLE.follower,
      term: epoch ?? 0,
      member: MEMBER.voter,
      lastApplied: Object.keys(state).length,
    })),
    messages: view.messages.map(({ id, kind, from, to, sentMs, arrivesMs }) => ({
      id,
      from,
      to,
      sentMs,
      arrivesMs: arrivesMs ?? -1,
      kind: DRAWN_AS[kind],
      entries: kind === 'Store' ? 1 : 0,
      success: -1,
    })),
    link: (from, to) => ({ cut: Number(cut.has(`${from},${to}`)) }),
  });
}

/** The marker of an event. These designs have no Raft event for an anomaly, so only its `kind` and `text` describe it. */
function markerOf({ id, step, timeMs, server, name, sentence }: ContrastEventView): Marker {
  const place = { id, step, timeMs, server, kind: MARKED[name as keyof typeof MARKED], term: 0, text: sentence };
  return name === 'restarted'
    ? { ...place, event: 'restarted', data: {} }
    : { ...place, event: 'crashed', data: { writes: 0 } };
}

/** The load of the setting `traffic`. */
const TRAFFIC: Partial<LoadConfig> = { clients: 5, thinkMs: 40, keys: 2, operations: { get: 2, put: 1 } };
const MARKED = { crashed: 'fault', restarted: 'fault', staleRead: 'violation', conflict: 'violation' } as const;

/** Each message has the shape of the Raft message that does a similar job. */
const DRAWN_AS = {
  Store: MESSAGE_KIND.appendEntries,
  Stored: MESSAGE_KIND.appendEntriesReply,
  Fetch: MESSAGE_KIND.readIndex,
  Fetched: MESSAGE_KIND.readIndexReply,
  Mirror: MESSAGE_KIND.installSnapshot,
};

const NO_RAFT_STATE = {
  votedFor: null,
  leader: null,
  commitIndex: 0,
  lastApplied: 0,
  unapplied: 0,
  applyLatencyMs: 0,
  restoreLatencyMs: 0,
  progress: [],
  stateTruncated: false,
  modified: false,
  waitingReads: 0,
  lease: null,
  snapshot: null,
  firstRetainedIndex: 1,
  keepsEntries: false,
  snapshotBegun: null,
  commitBlock: null,
  readBlock: null,
  transferBlock: null,
  commitBlocked: null,
  readBlocked: null,
  transferBlocked: null,
  durable: { currentTerm: 0, votedFor: null, lastIndex: 0 },
  disk: { minLatencyMs: 0, maxLatencyMs: 0, waiting: 0, lies: false },
  configuration: { voters: [], votersOutgoing: [], learners: [], learnersNext: [], joint: false },
};
