// Which line of raft-core decided an event.

import { decisionOf } from '../analysis/algorithm/explain.js';
import { hasLine, type SourceLine, sourceOf } from '../analysis/algorithm/source.js';
import { type Cluster, type EventView, RaftError } from '../engine.js';
import { causeChain, type EventRef, UNTIL_IT_HAPPENS } from './history.js';

const IN_SIMULATOR = 'this event belongs to the simulator, not to raft-core';
const WITHOUT_RULE = 'raft-core sent this message, but no single line decided it';
const EDITED = 'an edit of raft-core has changed the line of this rule';

export const eventOf = (cluster: Cluster, ref: EventRef): EventView => causeChain(cluster, ref).at(-1) as EventView;

/** `null` for an event of the simulator. */
export function placeOf(cluster: Cluster, ref: EventRef): SourceLine | null {
  const place = decisionOf(cluster, eventOf(cluster, ref))?.place;
  return hasLine(place) ? sourceOf(place) : null;
}

export const describeLine = ({ file, line }: SourceLine): string => `${file}:${line}`;

/** The console links a line only by its full address, which is relative to the source map. Any other text stays as it is. */
export const linkTo = (source: string, map: URL | null): string =>
  map && ![IN_SIMULATOR, WITHOUT_RULE, EDITED].includes(source) ? new URL(source, map).href : source;

/** `file:line`, or a sentence that says why there is none. */
export function describePlace(cluster: Cluster, ref: EventRef): string {
  const place = placeOf(cluster, ref);
  if (place) return describeLine(place);
  const event = eventOf(cluster, ref);
  if (decisionOf(cluster, event)?.place) return EDITED;
  return event.kind === 'sent' ? WITHOUT_RULE : IN_SIMULATOR;
}

/** `raft.source`. */
export function source(cluster: Cluster, ref: EventRef): SourceLine | null {
  try {
    const place = placeOf(cluster, ref);
    if (!place) console.info('%s', `${describePlace(cluster, ref)}; raft.why(event) lists its causes`);
    return place;
  } catch (error) {
    if (!(error instanceof RaftError) || error.code !== 'unknownMoment') throw error;
    throw new RaftError(error.code, `${error.message}: ${UNTIL_IT_HAPPENS}`);
  }
}
