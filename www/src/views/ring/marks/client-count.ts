// The note that counts the clients without a card.

import type { LabelContext } from '../labels/drawn-label.js';
import { type Box, IMPORTANCE, overlap, type Placement, placeLabels } from '../labels/placement.js';
import { noteLabel } from '../states.js';

export const CLIENT_COUNT = 'clients not shown';

/** Adds the note in a free spot, or else in place of servers' details, or else in place of one more card. */
export function addClientCount(
  placement: Placement,
  count: number,
  controls: readonly Box[],
  context: LabelContext,
): Placement {
  if (count === 0) return placement;
  const counted = withCount(placement, count, controls, context);
  if (counted) return counted;
  const cards = [...placement].filter(([, choice]) => choice?.label.importance === IMPORTANCE.client);
  for (const [key] of cards.reverse()) {
    const withoutCard = withCount(new Map([...placement, [key, null]]), count + 1, controls, context);
    if (withoutCard) return withoutCard;
  }
  return placement;
}

/** `undefined` if the note finds no room. */
function withCount(
  placement: Placement,
  count: number,
  controls: readonly Box[],
  context: LabelContext,
): Placement | undefined {
  const label = { ...noteLabel([context.t.cluster.clientsNotShown(count)], context), key: CLIENT_COUNT };
  const choices = [...placement.values()].flatMap((choice) => choice ?? []);
  for (const least of [IMPORTANCE.extra, IMPORTANCE.client]) {
    const kept = choices.flatMap(({ label, spot }) => (label.importance >= least ? spot : []));
    const note = placeLabels([label], context.geometry, [...controls, ...kept]).get(CLIENT_COUNT);
    if (!note) continue;
    const covered = choices.filter(({ spot }) => spot.some((box) => overlap(box, note.spot[0])));
    return new Map([...placement, ...covered.map(({ label }) => [label.key, null] as const), [CLIENT_COUNT, note]]);
  }
  return undefined;
}
