// The bands of terms in the application. The timeline, the diagram's overview and the client history all take them from here.

import { stateAt } from '../../analysis/events/step-events.js';
import { type TermStart, termStarts } from '../../analysis/events/terms.js';
import type { EventView, Marker } from '../../analysis/index.js';
import { atHead, type Run } from '../../engine/run.js';

/** The most events that one query returns. */
const MAX_EVENTS = 1_000_000;

/** A server has become a follower in this term. No marker tells that. */
interface Adoption extends TermStart {
  event: 'adopted';
  server: number | null;
}

/** What has been read of a run's current branch. */
interface Reading {
  branch: number;
  headStep: number;
  markers: readonly Marker[];
  /** The first event that has not been searched for adoptions. It is `undefined` until the membership changes. */
  nextEvent: number | undefined;
  adoptions: Adoption[];
  starts: readonly TermStart[];
}

const readings = new WeakMap<Run, Reading>();
const outsidersAfter = new WeakMap<Marker, readonly number[]>();

/**
 * Like `termStarts`, but under vote stickiness a removed server's term begins only once a member adopts it. Each start
 * depends only on the run up to its time. `markers` are those of the current branch. Returns the same array until it changes.
 */
export function memberTermStarts(run: Run, markers: readonly Marker[]): readonly TermStart[] {
  const { branch, headStep } = run.frame().header;
  const last = readings.get(run);
  const known = last?.branch === branch && last.headStep <= headStep ? last : undefined;
  const hasSameMarkers = known?.markers === markers;
  if (hasSameMarkers && (known.headStep === headStep || known.nextEvent === undefined)) return known.starts;

  const since = known?.nextEvent ?? markers.find(({ event }) => event === 'configurationChanged')?.id;
  const { fresh, nextEvent } = since === undefined ? { fresh: [], nextEvent: undefined } : readAdoptions(run, since);
  const adoptions = known?.adoptions ?? [];
  for (const adoption of fresh) adoptions.push(adoption);
  const find = () => (since === undefined ? termStarts(markers) : findStarts(run, [...markers, ...adoptions]));
  const starts = hasSameMarkers && fresh.length === 0 ? known.starts : find();
  readings.set(run, { branch, headStep, markers, nextEvent, adoptions, starts });
  return starts;
}

function readAdoptions(run: Run, since: number): { fresh: Adoption[]; nextEvent: number } {
  const head = atHead(run);
  const toAdoption = ({ id, timeMs, server, kind, data }: EventView): Adoption[] =>
    kind === 'becomeFollower' ? [{ event: 'adopted', id, timeMs, server, term: data.term }] : [];
  const events = head.lastEvents({ since, limit: MAX_EVENTS, kinds: ['becomeFollower'] });
  return { fresh: events.reverse().flatMap(toAdoption), nextEvent: head.frame().header.events };
}

function findStarts(run: Run, events: (Marker | Adoption)[]): TermStart[] {
  const starts: TermStart[] = [];
  let isSticky = run.experiment.cluster.rules?.voteStickiness !== false;
  /** The latest event that may have changed who is a member. */
  let change: Marker | undefined;
  const isMember = (server: number | null): boolean => !change || !outsiders(run, change).includes(server ?? 0);
  const isLater = (term: number): boolean => term > (starts.at(-1)?.term ?? 0);
  for (const one of events.sort((a, b) => a.id - b.id)) {
    const { id, timeMs, server } = one;
    if (one.event === 'adopted') {
      if (isLater(one.term) && isMember(server)) starts.push({ id, timeMs, term: one.term });
    } else if (one.event === 'becomeCandidate' || one.event === 'becomeLeader') {
      // A marker's own `term` is the highest of any server, even of a removed one.
      const { term } = one.data;
      const hasWon = one.event === 'becomeLeader';
      if (isLater(term) && (hasWon || !isSticky || isMember(server))) starts.push({ id, timeMs, term });
      if (hasWon && change) change = one;
    } else if (one.event === 'configurationChanged') change = one;
    else if (one.event === 'acted' && one.data.type === 'setRule' && one.data.rule === 'voteStickiness')
      isSticky = one.data.on;
  }
  return starts;
}

/** The servers outside the configuration. Reading an earlier step is slow, so each is read once. */
function outsiders(run: Run, marker: Marker): readonly number[] {
  const read = () =>
    stateAt(run, marker.step)
      .frame()
      .servers.flatMap(({ id, member }) => (member === 0 ? id : []));
  const ids = outsidersAfter.get(marker) ?? read();
  outsidersAfter.set(marker, ids);
  return ids;
}
