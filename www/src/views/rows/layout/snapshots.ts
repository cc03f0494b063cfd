// The title of a snapshot's box, and the room that it needs.

import { hasKeptEntries, type ServerFacts } from '../facts/facts.js';
import type { Sample } from '../facts/survey.js';
import { most, sum } from '../lists.js';
import { wordsOf } from '../strings.js';
import { CELL_GAP_PX } from './cells.js';
import { FONT, type View } from './view.js';

/** An ordinary snapshot keeps this width for a short title. A whole title has this padding. */
const MIN_SNAPSHOT_PX = 62;
const TITLE_PADDING_PX = CELL_GAP_PX + 8;

/** What a snapshot's box can say, the fullest first. */
export function snapshotTitles({ lastIncludedIndex, isRestoring }: ServerFacts, { t }: View): [string, ...string[]] {
  const word = isRestoring ? t.logs.restoring : wordsOf(t).snapshot;
  return [`${word} 1–${lastIncludedIndex}`, word, `≤ ${lastIncludedIndex}`];
}

/** The box of an ordinary snapshot ends at its last index, which the header has. Any other needs its whole title. */
export function snapshotPx(server: ServerFacts, view: View): number {
  if (!hasKeptEntries(server) && !server.isRestoring) return MIN_SNAPSHOT_PX;
  return Math.ceil(view.measure(snapshotTitles(server, view)[0], FONT.small)) + TITLE_PADDING_PX;
}

/** The most that a snapshot's box needs at a caption, beyond the planned columns that it covers. */
export function extraSnapshotPx(stops: Sample[], columnPx: Map<number, number>, view: View): number {
  const boxes = stops.flatMap(({ servers }) => servers.filter(({ lastDiscardedIndex }) => lastDiscardedIndex > 0));
  const plannedPx = (last: number) => sum([...columnPx].map(([index, px]) => (index <= last ? px : 0)));
  return most([0, ...boxes.map((server) => snapshotPx(server, view) - plannedPx(server.lastDiscardedIndex))]);
}
