// The state machines in a poster's ring.

import { reveals } from '../../../model/figure/highlight.js';
import type { Geometry } from '../../../panels/stage/geometry/geometry.js';
import { type Box, IMPORTANCE } from '../../../panels/stage/labels/placement.js';
import { sharedLines, stateSpots, valueTexts } from '../../../panels/stage/states.js';
import { measure } from '../../../ui/graphics/text.js';
import { entryText } from '../../../ui/request-text.js';
import { dataOf, requestsOf } from '../clients.js';
import { LIGHT } from '../colours.js';
import type { Scene } from '../view.js';
import { type RingLabel, textIn } from './ring-part.js';

export interface States {
  /** By server id. */
  texts: Map<number, string[]>;
  labels: RingLabel[];
  /** They stand in for all labels if one finds no room. */
  notes: { text: string; fill: string }[];
}

/** `layOutCaption` gives the boxes of a server's role and details. */
export function statesOf(scene: Scene, geometry: Geometry, captionOf: (id: number) => Box[]): States {
  const { t, highlight } = scene;
  const states = [...dataOf(scene).states].filter(([id, { size }]) => size > 0 && geometry.places.has(id));
  const texts = new Map(states.map(([id, state]) => [id, valueTexts(state, state.size, true)]));
  const fill = reveals(highlight, 'state') ? LIGHT.accent : LIGHT.muted;
  const staleReads = requestsOf(scene).flatMap(({ stale, operation }) => (stale ? operation : []));
  // The margin keeps the values of two neighbours apart.
  const stage = { geometry, t, measure: (text: string, size: number) => measure(text, size) + 12 };
  const labels = states.map(([id, { values }]): RingLabel => {
    const isStale = staleReads.some(({ server, key, value }) => server === id && entryText(key, value) === values[0]);
    return {
      key: `state ${id}`,
      importance: IMPORTANCE.extra,
      spots: () => stateSpots(id, texts.get(id) ?? [], captionOf(id), stage, isStale ? 1 : undefined),
      draw: (box, row) =>
        textIn(box.lines?.[0] ?? '', box, { fill: isStale && row === 0 ? LIGHT.danger : fill, size: geometry.font }),
    };
  });
  const joined = [...texts].map(([id, values]) => [id, values.join(' · ')] as const);
  return { texts, labels, notes: sharedLines(joined, geometry.places.size, t).map((text) => ({ text, fill })) };
}
