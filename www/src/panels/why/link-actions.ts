import type { Cluster } from '../../engine.js';
import type { Action, EventView, Frame, Marker, Selection } from '../../model/index.js';
import { recently } from '../../state/causal-lookup.js';

type Link = Extract<Selection, { kind: 'link' }>;
type Deed = Marker & { event: 'acted' };

/** Messages that are told of. */
const MAX_MESSAGES = 4;
/** Over a link between followers hardly anything goes: older events than these are not searched for it. */
const SEARCHED = 4_000;
/** So many events of a link are about more messages than that. */
const MAX_EVENTS = 64;
/** Events that are searched at a time for changes of links. */
const STRETCH = 1_000;

/** What decides whether a link is cut, and what whether it keeps its messages. */
const CUTTING: ReadonlySet<Action['type']> = new Set(['cut', 'mend', 'partition', 'flap', 'heal']);
const HOLDING: ReadonlySet<Action['type']> = new Set(['holdLink', 'releaseLink', 'heal']);
/** What is mended with all links. */
const FAULTS: ReadonlySet<Action['type']> = new Set(['cut', 'partition', 'flap', 'holdLink']);

/** The event that made a link what it is now; `null` if nothing was ever done to it. */
export function deedBehind(cluster: Cluster, link: Link, markers: readonly Marker[]): number | null {
  const deed = decisive(cluster.frame(), link, markers);
  if (deed?.data.type !== 'flap') return deed?.id ?? null;
  // What is done once goes on by itself.
  const since = Math.max(deed.id, recently(cluster));
  for (let until = cluster.frame().header.events; until > since; until -= STRETCH) {
    const flaps = cluster.lastEvents({
      since: Math.max(since, until - STRETCH),
      until,
      kinds: ['linkBroke', 'linkRecovered'],
      limit: STRETCH,
    });
    const found = flaps.find(({ server, data }) => 'to' in data && joins(link, server, Number(data.to)));
    if (found) return found.id;
  }
  return deed.id;
}

/** The last thing known of each of the last messages over a link, the newest first. */
export function lastMessages(cluster: Cluster, { a, b }: Link): EventView[] {
  const found = new Map<number | null, EventView>();
  for (const event of cluster.lastEvents({ since: recently(cluster, SEARCHED), a, b, limit: MAX_EVENTS }))
    if (!found.has(event.message)) found.set(event.message, event);
  return [...found.values()].slice(0, MAX_MESSAGES);
}

function joins({ a, b }: Link, from: number | null, to: number): boolean {
  return (from === a && to === b) || (from === b && to === a);
}

/** Of a link that carries nothing what has stopped it, even if something else was done to it since; else the last deed. */
function decisive(frame: Frame, { a, b }: Link, markers: readonly Marker[]): Deed | undefined {
  const done = markers.filter((mark): mark is Deed => mark.event === 'acted' && mark.step <= frame.header.step);
  const last = [frame.link(a, b), frame.link(b, a)].flatMap((now, way) => {
    const kinds = now?.cut ? CUTTING : now?.held ? HOLDING : null;
    const deeds = way === 0 ? deedsOn(a, b, done) : deedsOn(b, a, done);
    const deed = deeds.findLast(({ data }) => !kinds || kinds.has(data.type));
    return deed ? [{ deed, stops: kinds !== null }] : [];
  });
  const stopping = last.filter(({ stops }) => stops);
  const deeds = (stopping.length > 0 ? stopping : last).map(({ deed }) => deed);
  return deeds.sort((one, other) => one.id - other.id).at(-1);
}

/** What was done to one direction, the first deed first. */
function deedsOn(from: number, to: number, done: readonly Deed[]): Deed[] {
  let hasFault = false;
  return done.filter(({ data }) => {
    // Mending all links does nothing to one without a fault.
    const concerns = data.type === 'heal' ? hasFault : reaches(data, from, to);
    if (concerns) hasFault = data.type !== 'heal' && (hasFault || FAULTS.has(data.type));
    return concerns;
  });
}

function reaches(action: Action, from: number, to: number): boolean {
  switch (action.type) {
    case 'partition': {
      const side = action.groups.find((group) => group.includes(from));
      return !side?.includes(to);
    }
    case 'cut':
    case 'mend':
    case 'holdLink':
    case 'releaseLink':
    case 'flap':
    case 'setLatency':
    case 'setLoss':
    case 'setDuplication': {
      const { a, b, oneWay = false } = action;
      if (a === undefined || b === undefined) return true;
      return (a === from && b === to) || (!oneWay && a === to && b === from);
    }
    default:
      return false;
  }
}
