// What has become of the clients' writes since a move.

import type { Refusal } from '../catalog/types.js';
import { ROLE } from '../engine/frame.js';
import type { Run, RunState } from '../engine/run.js';
import type { Configuration } from '../model/configurations.js';
import type { Action, FrameServer, LogEntryView, OperationView } from '../model/index.js';
import { recentOperations } from '../model/requests.js';
import { Connectivity, isUp } from './connectivity.js';

/** One or more actions of the same type that the user has made at once. */
export interface Move {
  /** The step before the first action. */
  step: number;
  actions: readonly Action[];
  /** The step at which a figure stopped waiting for the cluster to settle. */
  unsettledAt?: number;
  /** Why the engine has refused the actions. */
  refused?: Refusal['type'];
  /** The author's button, of which this move is one stage. `pressedAt` is the step before its first stage. */
  button?: { label: string; pressedAt: number };
}

const NO_EFFECT: readonly Move['refused'][] = ['nothingToChange', 'notAMember', 'alreadyLeader', 'alreadyCompacted'];

/** Whether the cluster already was as the move wants it. */
export const changesNothing = ({ actions, refused }: Move): boolean =>
  refused ? NO_EFFECT.includes(refused) : actions.length === 0;

/** The cluster just before a move. */
export interface Before {
  events: number;
  violations: number;
  configuration: Configuration;
  /** A leader reached a quorum. */
  couldWork: boolean;
  servers: FrameServer[];
  logs: LogEntryView[][];
}

const RECENT_ENTRIES = 64;
const DEFAULT_CLIENT_TIMEOUT_MS = 2_000;

export const clientTimeoutMs = ({ experiment }: RunState): number =>
  experiment.cluster.clients?.timeoutMs ?? DEFAULT_CLIENT_TIMEOUT_MS;

/** The end of each server's log. */
export const recentEntries = (run: RunState): LogEntryView[][] =>
  run.frame().servers.map(({ id, lastIndex }) => run.log(id, Math.max(1, lastIndex - RECENT_ENTRIES)).entries);

export function stateOf(run: RunState): Before {
  const { header, servers } = run.frame();
  const copies = servers.map((server) => ({ ...server }));
  const { configuration, leader } = new Connectivity(run);
  return {
    events: header.events,
    violations: header.violations,
    configuration,
    couldWork: leader !== undefined,
    servers: copies,
    logs: recentEntries(run),
  };
}

const isEntryOf = ({ key, value, kind }: OperationView, { text }: LogEntryView): boolean =>
  kind === 'put' && (text === `${key}=${value}` || (value === '' && text === key));

const isSame = (a: LogEntryView, b: LogEntryView): boolean => a.index === b.index && a.term === b.term;

export class Changes {
  readonly #operations: OperationView[];
  readonly #run: Run;
  readonly #before: Before;
  readonly #logs: LogEntryView[][];

  constructor(run: Run, before: Before) {
    this.#run = run;
    this.#before = before;
    this.#logs = recentEntries(run);
    this.#operations = recentOperations(run);
  }

  /** The servers that store a write of this move. Empty if its entry is no longer at the end of any log. */
  copiesOf(write: OperationView): FrameServer[] {
    const earlier = this.#before.logs.flat();
    const entry = this.#logs
      .flat()
      .findLast((one) => isEntryOf(write, one) && !earlier.some((old) => isSame(old, one)));
    return entry ? this.#run.frame().servers.filter((server) => !this.#lacks(server, entry)) : [];
  }

  /** The writes that a server has dropped since the move, and that the leader lacks too. Without a leader, every server must. */
  dropped(leader: FrameServer | undefined): OperationView[] {
    const { servers } = this.#run.frame();
    const keepers = leader ? [leader] : servers;
    const entries = servers
      .flatMap((server) => this.#before.logs[server.id - 1]?.filter((entry) => this.#lacks(server, entry)) ?? [])
      .filter((entry) => keepers.every((keeper) => this.#lacks(keeper, entry)));
    const deposed = leader ? this.#takenByDeposed(leader) : [];
    // A retry, or an equal write, has an entry of its own.
    const kept = keepers.flatMap(({ id }) => this.#logs[id - 1] ?? []);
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

  /** The writes without an answer that the leader has committed since the move. */
  committedLate(leader: FrameServer): OperationView[] {
    const isDecided = ({ index }: LogEntryView) => this.#before.servers.some((old) => old.commitIndex >= index);
    const entries =
      this.#logs[leader.id - 1]?.filter((one) => one.index <= leader.commitIndex && !isDecided(one)) ?? [];
    return this.#operations.filter(
      (one) => one.outcome === 'unknown' && entries.some((entry) => isEntryOf(one, entry)),
    );
  }

  /** What a deposed leader accepted after its successor's election. This finds the writes that a snapshot has replaced. */
  #takenByDeposed(leader: FrameServer): OperationView[] {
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

  /** An entry that is compacted, or far from the end of the log, counts as present. */
  #lacks({ id, lastIndex }: FrameServer, { index, term }: LogEntryView): boolean {
    const log = this.#logs[id - 1] ?? [];
    const own = log[index - (log[0]?.index ?? 0)];
    return index > lastIndex || (own !== undefined && own.term !== term);
  }
}
