// Moves a client's card out from under the messages of a caption. This runs after the states are placed, and takes only free room.

import type { LabelContext } from '../labels/drawn-label.js';
import {
  type Box,
  IMPORTANCE,
  type Label,
  overlap,
  type Placement,
  placeLabels,
  touches,
} from '../labels/placement.js';
import type { Flight } from '../messages/flights.js';
import type { ClientLabel } from './client-mark.js';

/** The space between a moved card and a message. */
const GAP = 2;

interface Surroundings {
  clients: readonly ClientLabel[];
  flights: readonly Flight[];
  losses: readonly { at: Box }[];
  context: LabelContext;
}

/** A card stays where it is if no other place is free. Of the other labels, only the optional ones among `messageLabels` may move. */
export function uncoverCards(
  placement: Placement,
  { clients, flights, losses, context: { geometry } }: Surroundings,
  messageLabels: readonly Label[],
  controls: readonly Box[],
): Placement {
  const isCovered = (box: Box) => flights.some((flight) => overlap(box, flight));
  const covered = clients.filter(({ key }) => placement.get(key)?.spot.some(isCovered));
  if (covered.length === 0) return placement;

  const placed = new Map(placement);
  const optional = messageLabels.filter(({ importance }) => importance === IMPORTANCE.extra);
  for (const { key } of optional) placed.delete(key);
  const takenExcept = (own?: string) => [
    ...controls,
    ...[...placed].flatMap(([key, choice]) => (key !== own && choice?.spot) || []),
  ];
  const messages = [...flights, ...losses.map(({ at }) => at)].map(withGap);
  const trails = flights.map((flight) => [flight.tail, flight] as const);
  const prefers = (box: Box) => !touches(trails, box, 0);
  let hasMoved = false;
  for (const card of covered) {
    const label = { ...card, prefers, spots: () => [], fallbacks: card.alternatives ?? [] };
    const choice = placeLabels([label], geometry, [...messages, ...takenExcept(card.key)]).get(card.key);
    if (!choice) continue;
    placed.set(card.key, choice);
    hasMoved = true;
  }
  return hasMoved ? new Map([...placed, ...placeLabels(optional, geometry, takenExcept())]) : placement;
}

const withGap = ({ x, y, width, height }: Box): Box => ({ x, y, width: width + 2 * GAP, height: height + 2 * GAP });
