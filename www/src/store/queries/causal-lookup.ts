import type { EventView, Marker, Selection } from '../../analysis/index.js';
import { FAULT_EVENTS } from '../../engine/catalog/names.js';
import { STATUS } from '../../engine/frame.js';
import type { Run } from '../../engine/run.js';

/** How many events are searched just before the current step, and after each marker. */
const WINDOW = 2_000;
/** By default, this many of the last events count as recent. */
const RECENT = 50_000;

/** The limit on all events that one search for a server's last change reads. */
const MAX_SEARCHED = 10_000;

/** The events that change the role or status of a server. */
const SERVER_CHANGES: readonly EventView['kind'][] = [
  'becomeFollower',
  'becomePreCandidate',
  'becomeCandidate',
  'becomeLeader',
  ...FAULT_EVENTS,
];

/** The event that explains the selection: the last change of a server, or the sending of a message. */
export function findCausingEvent(run: Run, selection: Selection, markers: readonly Marker[]): number | null {
  switch (selection.kind) {
    case 'server':
      return findPause(run, selection.id, markers) ?? findLastChange(run, selection.id, markers);
    case 'message':
      return (
        run.messages({ payloads: false }).find(({ id }) => id === selection.id)?.sentEvent ??
        // The message is no longer in flight, so its last event is more useful than its sending.
        run.lastEvents({ since: firstRecentEvent(run), message: selection.id })[0]?.id ??
        null
      );
    case 'link':
      // The link's panel finds the cause itself, along with what happened to the last messages.
      return null;
  }
}

/** The action that paused a server, if it is paused. */
function findPause(run: Run, id: number, markers: readonly Marker[]): number | null {
  const { header, servers } = run.frame();
  if (servers[id - 1]?.status !== STATUS.paused) return null;
  const isPause = ({ step, event, data }: Marker) =>
    step <= header.step && event === 'acted' && data.type === 'pause' && data.server === id;
  return markers.findLast(isPause)?.id ?? null;
}

/**
 * Finds the last event that changed a server's role or status. Such events follow elections, faults and actions, so a
 * long run is searched only after the markers of those.
 */
function findLastChange(run: Run, id: number, markers: readonly Marker[]): number | null {
  const { events, step } = run.frame().header;
  let end = events;
  let budget = MAX_SEARCHED;
  /** Searches the events from `first` on that have not been searched yet. */
  const searchFrom = (first: number): number | null => {
    const limit = Math.min(WINDOW, end - first);
    const [found] = run.lastEvents({ since: first, until: first + limit, server: id, kinds: SERVER_CHANGES });
    budget -= limit;
    end = first;
    return found?.id ?? null;
  };
  const latest = searchFrom(Math.max(0, events - WINDOW));
  if (latest !== null) return latest;
  for (let i = markers.length - 1; i >= 0 && end > 0 && budget > 0; i--) {
    const marker = markers[i] as Marker;
    if (marker.id >= end || marker.step > step || !mayChangeServers(marker)) continue;
    const found = searchFrom(marker.id);
    if (found !== null) return found;
  }
  const isChange = ({ server, event, step: at }: Marker) =>
    server === id && at <= step && SERVER_CHANGES.includes(event);
  return markers.findLast(isChange)?.id ?? null;
}

/** Client requests and notes change no role or status. */
function mayChangeServers(marker: Marker): boolean {
  return marker.event !== 'acted' || !/^(client|propose|note)/.test(marker.data.type);
}

/** The id of the first of the most recent events. */
export const firstRecentEvent = (run: Run, events = RECENT): number => Math.max(0, run.frame().header.events - events);
