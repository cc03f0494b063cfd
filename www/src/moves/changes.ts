// Defines a user's move, and finds out what has happened to the clients' writes since that move.

import type { Refusal } from '../catalog/types.js';
import { ROLE } from '../engine/frame.js';
import type { Run, RunState } from '../engine/run.js';
import type { Configuration } from '../model/configurations.js';
import type { Action, FrameServer, LogEntryView, OperationView } from '../model/index.js';
import { recentOperations } from '../model/requests.js';
import { Connectivity, isUp } from './connectivity.js';
import type { Narration, Situation } from './situation.js';

/** One or more actions of the same type that the user has made at once. */
export interface UserMove {
  /** The step before the first action. */
  step: number;
  actions: readonly Action[];
  /** The step at which a figure stopped waiting for the cluster to settle. */
  unsettledAt?: number;
  /** Why the engine refused the actions, if it did. */
  refused?: Refusal['type'];
  /** Set if the move is part of a press of an author's button. `earlier` are the moves of that press before this one. */
  button?: {
    label: string;
    earlier: readonly UserMove[];
    /** It comes with the move, so that only a figure with buttons downloads it. */
    withWholePress(now: Situation, current: Narration): Narration;
  };
  /** What a button waits for. Such a move has no actions. */
  wait?: 'time' | 'leader';
}

const NO_EFFECT: readonly UserMove['refused'][] = [
  'nothingToChange',
  'notAMember',
  'alreadyLeader',
  'alreadyCompacted',
];

/** Whether the move had no effect, because the cluster was already in the requested state. */
export const changesNothing = ({ actions, refused }: UserMove): boolean =>
  refused ? NO_EFFECT.includes(refused) : actions.length === 0;

/** The cluster just before a move. */
export interface StateBeforeMove {
  events: number;
  operations: number;
  violations: number;
  configuration: Configuration;
  /** Whether there was a leader that could reach a quorum. */
  couldWork: boolean;
  servers: FrameServer[];
  logs: LogEntryView[][];
}

const RECENT_ENTRIES = 64;
const DEFAULT_CLIENT_TIMEOUT_MS = 2_000;

export const clientTimeoutMs = ({ experiment }: RunState): number =>
  experiment.cluster.clients?.timeoutMs ?? DEFAULT_CLIENT_TIMEOUT_MS;

/** The last entries of each server's log. */
export const recentEntries = (run: RunState): LogEntryView[][] =>
  run.frame().servers.map(({ id, lastIndex }) => run.log(id, Math.max(1, lastIndex - RECENT_ENTRIES)).entries);

export function captureState(run: RunState): StateBeforeMove {
  const { header, servers } = run.frame();
  const copies = servers.map((server) => ({ ...server }));
  const { configuration, leader } = new Connectivity(run);
  return {
    events: header.events,
    operations: header.clients,
    violations: header.violations,
    configuration,
    couldWork: leader !== undefined,
    servers: copies,
    logs: recentEntries(run),
  };
}

const earlierStates = new WeakMap<UserMove, StateBeforeMove>();

/** The run must be on the move's branch. The result is cached. */
export function stateBefore(run: Run, move: UserMove): StateBeforeMove {
  const state = earlierStates.get(move) ?? captureState(run.at(move.step));
  earlierStates.set(move, state);
  return state;
}

const isEntryOf = ({ key, value, kind }: OperationView, { text }: LogEntryView): boolean =>
  kind === 'put' && (text === `${key}=${value}` || (value === '' && text === key));

const isSameEntry = (a: LogEntryView, b: LogEntryView): boolean => a.index === b.index && a.term === b.term;

export class Changes {
  readonly #operations: OperationView[];
  readonly #run: Run;
  readonly #before: StateBeforeMove;
  readonly #logs: LogEntryView[][];

  constructor(run: Run, before: StateBeforeMove) {
    this.#run = run;
    this.#before = before;
    this.#logs = recentEntries(run);
    this.#operations = recentOperations(run);
  }

  /** The servers that store a write made since the move. Empty if no log has it among its recent entries. */
  copiesOf(write: OperationView): FrameServer[] {
    const earlier = this.#before.logs.flat();
    const entry = this.#logs
      .flat()
      .findLast((one) => isEntryOf(write, one) && !earlier.some((old) => isSameEntry(old, one)));
    return entry ? this.#run.frame().servers.filter((server) => !this.#lacks(server, entry)) : [];
  }

  /**
   * The writes that some server has removed from its log since the move, and that the leader does not have either. If
   * there is no leader, a write counts only if no server has it.
   */
  dropped(leader: FrameServer | undefined): OperationView[] {
    const { servers } = this.#run.frame();
    const authorities = leader ? [leader] : servers;
    const entries = servers
      .flatMap((server) => this.#before.logs[server.id - 1]?.filter((entry) => this.#lacks(server, entry)) ?? [])
      .filter((entry) => authorities.every((server) => this.#lacks(server, entry)));
    const deposed = leader ? this.#acceptedByDeposedLeader(leader) : [];
    // A retry or an identical write has its own entry, so the write may still be in the log.
    const kept = authorities.flatMap(({ id }) => this.#logs[id - 1] ?? []);
    return this.#operations.filter(
      (write) =>
        (deposed.includes(write) || entries.some((entry) => isEntryOf(write, entry))) &&
        !kept.some((entry) => isEntryOf(write, entry)),
    );
  }

  /** The latest confirmed write, if this server has it. */
  lastConfirmedOn(server: FrameServer): OperationView | undefined {
    const write = this.#operations.findLast(({ kind, outcome }) => kind === 'put' && outcome === 'ok');
    return write && this.#has(server, write) ? write : undefined;
  }

  /** The confirmed writes that another server stores, and that this one lacks. */
  confirmedWithout(server: FrameServer): OperationView[] {
    const lacked = this.#logs.flat().filter((entry) => this.#lacks(server, entry));
    return this.#operations.filter(
      (write) => write.outcome === 'ok' && lacked.some((entry) => isEntryOf(write, entry)) && !this.#has(server, write),
    );
  }

  #has({ id }: FrameServer, write: OperationView): boolean {
    const isLogged = this.#logs[id - 1]?.some((entry) => isEntryOf(write, entry));
    return isLogged || this.#run.inspect(id).state[write.key] === write.value;
  }

  /** The writes that got no answer, but that the leader has committed since the move. */
  committedLate(leader: FrameServer): OperationView[] {
    const wasCommitted = ({ index }: LogEntryView) => this.#before.servers.some((old) => old.commitIndex >= index);
    const entries =
      this.#logs[leader.id - 1]?.filter((one) => one.index <= leader.commitIndex && !wasCommitted(one)) ?? [];
    return this.#operations.filter(
      (one) => one.outcome === 'unknown' && entries.some((entry) => isEntryOf(one, entry)),
    );
  }

  /**
   * The writes that a deposed leader accepted after its successor was elected, and has lost since. Comparing logs would
   * miss them if a snapshot has replaced the deposed leader's log.
   */
  #acceptedByDeposedLeader(leader: FrameServer): OperationView[] {
    const { servers } = this.#run.frame();
    const deposed = this.#before.servers.filter(
      (old) => isUp(old) && old.role === ROLE.leader && old.term < leader.term,
    );
    const repaired = deposed.filter(({ id }) => servers[id - 1]?.lastTerm === leader.term);
    if (repaired.length === 0) return [];
    const [elected] = this.#run.lastEvents({ kinds: ['becomeLeader'], server: leader.id });
    return this.#operations.filter(
      ({ kind, server, calledMs }) =>
        kind === 'put' && elected && calledMs > elected.timeMs && repaired.some(({ id }) => id === server),
    );
  }

  /**
   * Whether a server's log lacks an entry. An entry that is compacted or not among the recent ones counts as present.
   */
  #lacks({ id, lastIndex }: FrameServer, { index, term }: LogEntryView): boolean {
    const log = this.#logs[id - 1] ?? [];
    const own = log[index - (log[0]?.index ?? 0)];
    return index > lastIndex || (own !== undefined && own.term !== term);
  }
}
