import type { Cluster } from '../engine.js';
import type { EventView, Marker, Selection } from '../model/index.js';

/** Events that are looked at after one marker, and before the present moment. */
const PIECE = 2_000;
const RECENT = 50_000;

/** Events near markers that are looked at. */
const MOST_NEAR = 10_000;

/** What makes a server what it is. */
const TURNS: readonly EventView['kind'][] = [
  'becomeFollower',
  'becomePreCandidate',
  'becomeCandidate',
  'becomeLeader',
  'crashed',
  'restarted',
];

/** The event that made something what it is now: the last change of a server, the sending of a message. */
export function eventBehind(cluster: Cluster, selection: Selection, markers: readonly Marker[]): number | null {
  switch (selection.kind) {
    case 'server':
      return freezing(cluster, selection.id, markers) ?? lastTurn(cluster, selection.id, markers);
    case 'message':
      return (
        cluster.messages({ payloads: false }).find(({ id }) => id === selection.id)?.sentEvent ??
        // It is no longer in flight: how it ended says more.
        cluster.lastEvents({ since: recently(cluster), message: selection.id })[0]?.id ??
        null
      );
    case 'link':
      // Its panel looks that up, together with what became of the last messages.
      return null;
  }
}

/** What has frozen a server, if it is frozen. */
function freezing(cluster: Cluster, id: number, markers: readonly Marker[]): number | null {
  const { header, servers } = cluster.frame();
  if (servers[id - 1]?.status !== 2) return null;
  const isIt = ({ step, event, data }: Marker) =>
    step <= header.step && event === 'acted' && data.type === 'pause' && data.server === id;
  return markers.findLast(isIt)?.id ?? null;
}

/** A server changes around elections, faults and deeds: in a long run that is where to look. */
function lastTurn(cluster: Cluster, id: number, markers: readonly Marker[]): number | null {
  const { events, step } = cluster.frame().header;
  let end = events;
  let room = MOST_NEAR;
  /** Looks at the events from there on that have not been looked at. */
  const since = (first: number): number | null => {
    const limit = Math.min(PIECE, end - first);
    const [found] = cluster.lastEvents({ since: first, until: first + limit, server: id, kinds: TURNS });
    room -= limit;
    end = first;
    return found?.id ?? null;
  };
  const latest = since(Math.max(0, events - PIECE));
  if (latest !== null) return latest;
  for (let i = markers.length - 1; i >= 0 && end > 0 && room > 0; i--) {
    const marker = markers[i] as Marker;
    if (marker.id >= end || marker.step > step || !mayTurn(marker)) continue;
    const found = since(marker.id);
    if (found !== null) return found;
  }
  const isLast = ({ server, event, step: at }: Marker) => server === id && at <= step && TURNS.includes(event);
  return markers.findLast(isLast)?.id ?? null;
}

/** Whether servers may change because of it. What clients ask for changes none. */
function mayTurn(marker: Marker): boolean {
  return marker.event !== 'acted' || !/^(client|propose|note)/.test(marker.data.type);
}

/** The first event that is searched: of a long run not all are. */
export const recently = (cluster: Cluster, events = RECENT): number =>
  Math.max(0, cluster.frame().header.events - events);
