import { withoutRepeatedCalls } from '../../analysis/events/event-rows.js';
import type { EventView } from '../../analysis/index.js';
import { ALL_EVENTS } from '../../engine/last-events.js';
import type { Run } from '../../engine/run.js';
import { EVENT_KINDS } from '../../engine/views.js';

type Kind = EventView['kind'];

/** The number of events that are listed. The run keeps all of them. */
const MAX_ROWS = 80;

/** What is listed besides protocol events, faults and client calls. */
export interface EventFilter {
  /** Messages, most of which are heartbeats and their replies. */
  messages: boolean;
  /** Timers, disk writes and other bookkeeping. */
  details: boolean;
}

const MESSAGES: readonly Kind[] = ['delivered', 'lost', 'duplicated'];
const DETAILS: readonly Kind[] = [
  'electionTimeoutDrawn',
  'appendAccepted',
  'snapshotReceived',
  'progressChanged',
  'writeStarted',
  'writeDurable',
  'asked',
  'applied',
  'linkBroke',
  'linkRecovered',
];

function kindsOf({ messages, details }: EventFilter): Kind[] {
  const hidden = [...(messages ? [] : MESSAGES), ...(details ? [] : DETAILS), ...(messages && details ? [] : ['sent'])];
  return EVENT_KINDS.filter((kind) => !hidden.includes(kind));
}

/** Newest first. A change of a follower's progress is a detail, unless the leader switches to sending its snapshot. */
function listedSince(run: Run, filter: EventFilter, since: number): EventView[] {
  const events = run.lastEvents({ since, kinds: kindsOf(filter), limit: MAX_ROWS });
  if (filter.details) return events;
  const oldest = events[MAX_ROWS - 1]?.id ?? since;
  const snapshots = run
    .lastEvents({ since: oldest, kinds: ['progressChanged'], limit: ALL_EVENTS })
    .filter(({ kind, data }) => kind === 'progressChanged' && data.state === 'snapshot');
  return [...events, ...snapshots].sort((a, b) => b.id - a.id);
}

/** The latest events that pass a filter, however many heartbeats came after them. */
export class EventFeed {
  #events: EventView[] = [];
  #source: { run: Run; key: string; until: number } | null = null;

  /** Newest first. During playback only the events since the last call are searched. */
  latest(run: Run, filter: EventFilter, playing: boolean): EventView[] {
    const { branch, events: until } = run.frame().header;
    const key = `${branch} ${filter.messages} ${filter.details}`;
    const last = this.#source;
    const since = playing && last?.run === run && last.key === key && last.until <= until ? last.until : 0;
    const added = listedSince(run, filter, since);
    this.#events = [...added, ...(since > 0 ? this.#events : [])].slice(0, MAX_ROWS);
    this.#source = { run, key, until };
    const isPassedCheck = (event: EventView) => event.kind === 'expected' && event.data.held;
    return withoutRepeatedCalls(this.#events).filter((event) => filter.details || !isPassedCheck(event));
  }
}
