import { type Envelope, linkChangeOf, pauseOf } from '../../analysis/events/event-facts.js';
import { type EventPayload, type Marker, type MessageKind, payloadOf } from '../../analysis/index.js';
import { ROLE, STATUS } from '../../engine/frame.js';
import { Links } from './marks/links.js';

/** The fields of an event that are needed here. */
type EventFacts = EventPayload & { term: number | null };

/** The term, role and status of a server. */
export interface ServerState {
  /** `null`: unknown, because the start of the run is not kept. */
  term: number | null;
  /** 0 follower, 1 pre-candidate, 2 candidate, 3 leader. */
  role: number;
  /** 0 up, 1 crashed, 2 paused. */
  status: number;
}

const ROLES: Record<string, number> = {
  becomeFollower: ROLE.follower,
  becomePreCandidate: ROLE.preCandidate,
  becomeCandidate: ROLE.candidate,
  becomeLeader: ROLE.leader,
};
/** The role that the sender of a message must have. */
const SENDERS: Partial<Record<MessageKind, number>> = { RequestVote: 2, AppendEntries: 3, InstallSnapshot: 3 };

/** The state of servers and links, derived from events. */
export class ClusterState {
  readonly #servers: ServerState[];
  readonly #links: Links;
  /** A short label for the cut links. */
  cuts: string;

  constructor(servers: readonly ServerState[], links: Links) {
    this.#servers = [...servers];
    this.#links = links;
    this.cuts = links.label();
  }

  static atStart(servers: number): ClusterState {
    return new ClusterState(
      Array(servers).fill({ term: 0, role: ROLE.follower, status: STATUS.up }),
      new Links(servers),
    );
  }

  /** The state before an event, from markers alone. They give neither terms nor step-downs. */
  static from(markers: readonly Marker[], firstId: number, servers: number): ClusterState {
    const past = markers.filter(({ id, kind }) => id < firstId && kind !== 'commit');
    const state = new ClusterState(
      Array(servers).fill({ term: null, role: ROLE.follower, status: STATUS.up }),
      new Links(servers),
    );
    // There is no frame of that moment to give to `leaderOf`, so the last winner counts.
    const leader = past.findLast(({ event }) => event === 'becomeLeader');
    for (const marker of past) {
      const isElection = marker.event === 'becomeCandidate' || marker.event === 'becomeLeader';
      if (!isElection || marker === leader) state.follow({ ...payloadOf(marker), term: marker.term }, null);
    }
    for (const [i, server] of state.#servers.entries()) state.#servers[i] = { ...server, term: null };
    return state;
  }

  copy(): ClusterState {
    return new ClusterState(this.#servers, this.#links.copy());
  }

  /** A copy of the cut links. */
  links(): Links {
    return this.#links.copy();
  }

  /** Returns the same object until the state changes. */
  of(server: number): ServerState | undefined {
    return this.#servers[server - 1];
  }

  follow(event: EventFacts, envelope: Envelope | null): void {
    const links = linkChangeOf(event);
    if (links) {
      this.#links.change(links);
      this.cuts = this.#links.label();
    }
    const now = event.server === null ? undefined : this.of(event.server);
    if (!now) return;
    const next = after(event, envelope, now);
    const isSame = next.term === now.term && next.role === now.role && next.status === now.status;
    if (!isSame) this.#servers[(event.server as number) - 1] = next;
  }
}

function after(event: EventFacts, envelope: Envelope | null, now: ServerState): ServerState {
  const role = ROLES[event.kind];
  // A pre-candidate has not incremented its term.
  if (role !== undefined) return { ...now, role, term: role === ROLE.preCandidate ? now.term : event.term };
  if (event.kind === 'crashed') return { ...now, status: STATUS.crashed, role: ROLE.follower };
  if (event.kind === 'wiped') return { ...now, term: 0 };
  if (event.kind === 'restarted') return { ...now, status: STATUS.up, role: ROLE.follower };
  const paused = pauseOf(event);
  if (paused !== null) return { ...now, status: paused ? STATUS.paused : STATUS.up };
  if (event.kind !== 'sent' || !envelope || envelope.kind.startsWith('PreVote')) return now;
  return {
    ...now,
    term: event.term ?? envelope.term,
    role: now.term === null ? (SENDERS[envelope.kind] ?? 0) : now.role,
  };
}
