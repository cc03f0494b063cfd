// Custom tracks in the Performance panel: one lane per server and one per client.

import { ROLE_NAMES } from '../analysis/index.js';
import { STATUS } from '../engine/frame.js';
import { onSettledChange } from '../engine/settled-change.js';
import { type Cluster, type EventView, RaftError, type Role } from '../engine.js';
import { shownValue } from '../util/shown-value.js';

const TRACK_GROUP = 'Raft';
/** A span appears when it ends, so a longer one is drawn in pieces: otherwise a stable leader would be in no recording. */
const MAX_SPAN_MS = 1_000;
/** The most events that `Cluster.events` returns. */
const MAX_EVENTS = 1_000_000;

const STATES = {
  follower: { label: 'Follower', color: 'secondary-light' },
  preCandidate: { label: 'Pre-vote', color: 'tertiary-light' },
  candidate: { label: 'Election', color: 'warning' },
  leader: { label: 'Leader', color: 'primary' },
  crashed: { label: 'Crashed', color: 'error' },
} as const;

const STATE_AFTER: Partial<Record<EventView['kind'], Role | 'crashed'>> = {
  becomeFollower: 'follower',
  becomePreCandidate: 'preCandidate',
  becomeCandidate: 'candidate',
  becomeLeader: 'leader',
  crashed: 'crashed',
  restarted: 'follower',
};

interface Span {
  track: string;
  name: string;
  color: string;
  /** Wall time, as of `performance.now()`. */
  start: number;
  properties: [string, string | number][];
}

/** Draws what a cluster does until `stop()`. The axis is wall time: new steps are spread over the time since the previous ones. */
export class Tracks {
  readonly #cluster: Cluster;
  /** The spans that have not ended, by server or operation. */
  readonly #open = new Map<string, Span>();
  readonly #stopListening: () => void;
  #last = { wall: 0, timeMs: 0, step: 0, events: 0, branch: 0 };

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#restart(performance.now());
    this.#stopListening = onSettledChange(cluster, () => this.#catchUp());
  }

  stop(): void {
    this.#stopListening();
    this.#catchUp();
    this.#closeAll(performance.now());
  }

  #catchUp(): void {
    try {
      this.#follow();
    } catch (error) {
      // The cluster has been disposed of, or has failed: there is nothing more to draw.
      if (!(error instanceof RaftError)) throw error;
    }
  }

  /** Begins again from the current state, as after a seek. */
  #restart(now: number): void {
    this.#closeAll(now);
    const { header, servers } = this.#cluster.frame();
    for (const { id, role, status, term } of servers) {
      this.#enter(id, status === STATUS.crashed ? 'crashed' : (ROLE_NAMES[role] ?? 'follower'), term, now, header);
    }
    this.#last = { ...header, wall: now };
  }

  #follow(): void {
    const now = performance.now();
    const last = this.#last;
    const { header } = this.#cluster.frame();
    if (header.step < last.step || !this.#continues(header.branch)) return void this.#restart(now);
    const elapsed = header.timeMs - last.timeMs;
    for (const event of this.#cluster.events({ since: last.events, limit: MAX_EVENTS })) {
      const share = elapsed > 0 ? Math.max(0, event.timeMs - last.timeMs) / elapsed : 1;
      this.#draw(event, last.wall + share * (now - last.wall));
    }
    for (const span of this.#open.values()) {
      if (now - span.start < MAX_SPAN_MS) continue;
      measure(span, now);
      span.start = now;
    }
    this.#last = { ...header, wall: now };
  }

  /** Whether a branch has all the steps that were drawn. An action before the end of a run starts such a branch. */
  #continues(branch: number): boolean {
    if (branch === this.#last.branch) return true;
    const { parent = null, forkStep = 0 } = this.#cluster.branches().find(({ id }) => id === branch) ?? {};
    return parent !== null && forkStep >= this.#last.step && this.#continues(parent);
  }

  #draw(event: EventView, at: number): void {
    const { server } = event;
    const state = STATE_AFTER[event.kind];
    if (state && server !== null) {
      this.#enter(server, state, event.term ?? this.#cluster.frame().servers[server - 1]?.term ?? 0, at, event);
    }
    if (event.kind === 'becomeLeader') mark(`S${server} elected`, at, 'primary');
    if (event.kind === 'violated') mark('Violation', at, 'error');
    if (event.kind === 'called' && event.data.client !== null) {
      const { operation, client, ask, key, value } = event.data;
      const name = `${ask} ${key}${ask === 'get' || value === null ? '' : ` ${shownValue(value)}`}`;
      const span = { track: `Client ${client}`, name, color: 'tertiary', start: at, properties: position(event) };
      this.#open.set(`operation ${operation}`, span);
    }
    if (event.kind === 'returned') {
      const key = `operation ${event.data.operation}`;
      const span = this.#open.get(key);
      span?.properties.push(['Result', event.text]);
      if (span && event.data.outcome !== 'ok') span.color = 'error';
      this.#close(key, at);
    }
  }

  #enter(server: number, state: keyof typeof STATES, term: number, at: number, since: Position): void {
    const track = `S${server}`;
    const { label, color } = STATES[state];
    const name = state === 'crashed' ? label : `${label}, term ${term}`;
    if (this.#open.get(track)?.name === name) return;
    this.#close(track, at);
    this.#open.set(track, { track, name, color, start: at, properties: position(since) });
  }

  #close(key: string, at: number): void {
    const span = this.#open.get(key);
    if (span) measure(span, at);
    this.#open.delete(key);
  }

  #closeAll(at: number): void {
    for (const key of this.#open.keys()) this.#close(key, at);
  }
}

type Position = { step: number; timeMs: number };

const position = ({ step, timeMs }: Position): Span['properties'] => [
  ['Since step', step],
  ['Simulated time', `${timeMs} ms`],
];

// A recording gets each entry at once. The page's own buffer would only grow, so the entry is removed from it.

function measure({ track, name, color, start, properties }: Span, end: number): void {
  const devtools = { dataType: 'track-entry', trackGroup: TRACK_GROUP, track, color, properties };
  performance.measure(name, { start, end, detail: { devtools } });
  performance.clearMeasures(name);
}

function mark(name: string, startTime: number, color: string): void {
  performance.mark(name, { startTime, detail: { devtools: { dataType: 'marker', color } } });
  performance.clearMarks(name);
}
