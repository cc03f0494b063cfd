// Shows the same number of state machine keys for every server, and marks omitted keys. This runs after all labels are placed.

import type { CoreStrings } from '../../i18n/index.js';
import type { MachineState } from './facts.js';
import { type Geometry, lineHeight, serverPosition } from './geometry/geometry.js';
import { distance } from './geometry/walls.js';
import { serverList, wrap } from './labels/labels.js';
import {
  type Box,
  IMPORTANCE,
  type Label,
  overlap,
  type Placement,
  placeLabels,
  type Spot,
} from './labels/placement.js';
import { besideServer, type Measure, MIN_FONT, onStage, outsideRing, sizeOf } from './labels/spots.js';

/** The most keys that a server shows, unless the state is highlighted. */
export const USUAL_KEYS = 3;
/** The label key of the note, which lists the values that do not fit beside every server. */
export const NOTE = 'state note';
const MAX_NOTE_LINES = 3;
const NOTE_WIDTHS = [260, 120];
const NOTE_STEP = 14;

export interface ServerState {
  id: number;
  state: MachineState;
  /** The label keys of its role, and of the details that are not values. */
  caption: readonly string[];
  /** One label for each of its first values. */
  labels: readonly Label[];
  /** True if its first value answered a stale read. That value keeps a line of its own. */
  isStale: boolean;
}

interface Stage {
  geometry: Geometry;
  measure: Measure;
  t: CoreStrings;
}

type Filter = (box: Box) => boolean;
const anywhere: Filter = () => true;

/** The first `count` values. The last one ends with an ellipsis if there are further keys. */
export function valueTexts({ values, whole, size }: MachineState, count: number, isWhole = false): string[] {
  const texts = (isWhole ? whole : values).slice(0, count);
  return texts.length < size ? [...texts.slice(0, -1), `${texts.at(-1) ?? ''} …`.trim()] : texts;
}

/** One line for each set of servers that have the same texts. `count` is the number of all servers. */
export function sharedLines(texts: readonly (readonly [id: number, text: string])[], count: number, t: CoreStrings) {
  return [...new Set(texts.map(([, text]) => text))].filter(Boolean).map((text) => {
    const ids = texts.flatMap(([id, own]) => (own === text ? id : []));
    return t.cluster.stateOf(ids.length === count && count > 1 ? null : serverList(ids, t.serverName), text);
  });
}

/** Spots for a server's values, with one box for each line. `caption` has the boxes of its role and its other details. */
export function* stateSpots(
  id: number,
  texts: readonly string[],
  caption: readonly Box[],
  { geometry, measure }: Stage,
  perLine = texts.length,
): Generator<Spot> {
  const center = serverPosition(geometry, id);
  const [head, last] = [caption[0], caption.at(-1)];
  if (!head || !last) return;
  const step = lineHeight(geometry.font);
  const boxOf = (text: string) => ({ ...sizeOf(measure, text, geometry.font), lines: [text] });
  // A line that is nearer to a neighbour would be mistaken for that server's.
  const isOwn = (box: Box) =>
    [...geometry.places.values()].every((other) => distance(box, other) >= distance(box, center));
  function* arrangements(lines: string[], anchor: Box): Generator<Box[]> {
    const isAbove = anchor.y < center.y;
    const stack = (rows: string[], x: number, top: number, align: number) =>
      rows.map(boxOf).map((box, i) => onStage({ ...box, x: x + (align * box.width) / 2, y: top + i * step }, geometry));
    const top = isAbove ? anchor.y - lines.length * step : anchor.y + step;
    for (const align of [0, 1, -1]) yield stack(lines, anchor.x - (align * anchor.width) / 2, top, align);
    const [first, ...rest] = lines;
    const inLine = boxOf(`· ${first}`);
    const beside = { ...inLine, x: anchor.x + (anchor.width + inLine.width) / 2, y: anchor.y };
    yield [beside, ...stack(rest, anchor.x, isAbove ? top + step : top, 0)];
  }
  const wrappings = Array.from({ length: perLine }, (_, i) => perLine - i).map((length) =>
    texts.flatMap((_, i) => (i % length === 0 ? texts.slice(i, i + length).join(' · ') : [])),
  );
  const candidates = wrappings.flatMap((lines) =>
    [...new Set([last, head])].flatMap((box) => [...arrangements(lines, box)]),
  );
  for (const lines of wrappings) {
    const boxes = lines.map(boxOf);
    const size = { width: Math.max(...boxes.map(({ width }) => width)), height: lines.length * step };
    for (const [{ x, y }] of besideServer(center, size, geometry))
      candidates.push(boxes.map((box, i) => ({ ...box, x, y: y + (i - (lines.length - 1) / 2) * step })));
  }
  for (const [first, ...rest] of candidates) if (first && [first, ...rest].every(isOwn)) yield [first, ...rest];
}

/**
 * Gives every server the same number of keys, and no fewer than any of them has in `placement`. If there is no room for that, the
 * values that not all of them can show move to one note. Without room for the note, each server keeps its own. No other label moves.
 */
export function equalizeStates(
  placement: Placement,
  servers: readonly ServerState[],
  { isHighlighted, isStory }: { isHighlighted: boolean; isStory: boolean },
  controls: readonly Box[],
  stage: Stage,
): Placement {
  const { geometry, t } = stage;
  const boxesIn = (placed: Placement, keys: Iterable<string>) =>
    [...keys].flatMap((key) => placed.get(key)?.spot ?? []);
  const countShown = ({ labels }: ServerState) => labels.findLastIndex(({ key }) => placement.get(key)) + 1;
  const isComplete = ({ labels, state }: ServerState, isWhole: boolean) =>
    labels.length === state.size &&
    labels.every(({ key }) => placement.get(key)) &&
    (!isWhole || state.whole.join() === state.values.join());
  if (servers.every((server) => isComplete(server, isHighlighted))) return placement;

  /** Puts a label in a free spot. `null` if there is none. */
  function placeLabel(placed: Placement, label: Label, spots: Label['spots']): Placement | null {
    const spot = placeLabels([{ ...label, importance: IMPORTANCE.extra, spots }], geometry, [
      ...controls,
      ...boxesIn(placed, placed.keys()),
    ]).get(label.key)?.spot;
    // Keep the index from the first pass, because playback uses it to find the same spot in the next frame.
    const index = placement.get(label.key)?.index ?? -1;
    return spot ? new Map(placed).set(label.key, { label, spot, index }) : null;
  }

  const without = (placed: Placement, labels: readonly Label[]): Placement =>
    new Map([...placed, ...labels.map(({ key }) => [key, null] as const)]);

  /** Places the first `count` values of a server, all in its first label. */
  function placeValues(
    placed: Placement,
    server: ServerState,
    count: number,
    allows = anywhere,
    isWhole = false,
  ): Placement | null {
    const { id, state, labels, caption, isStale } = server;
    const texts = valueTexts(state, count, isWhole);
    return placeLabel(without(placed, labels), labels[0] as Label, function* () {
      for (const spot of stateSpots(id, texts, boxesIn(placed, caption), stage, isStale ? 1 : texts.length))
        if (spot.every(allows)) yield spot;
    });
  }

  const placeAllValues = (count: number, allows: Filter, isWhole = false) =>
    servers.reduce<Placement | null>((placed, server) => {
      const isKept = isComplete(server, isWhole) && server.state.size <= count;
      return placed && !isKept ? placeValues(placed, server, count, allows, isWhole) : placed;
    }, placement);

  const isOutside = outsideRing(geometry);
  const most = Math.max(...servers.map(countShown));
  const longest = Math.max(...servers.map(({ state }) => state.values.length));
  const limit = isHighlighted ? longest : Math.min(USUAL_KEYS, longest);

  function tryBesideServers(allows: Filter): Placement | null {
    for (let count = limit; count >= Math.max(1, most); count--) {
      const placed = (isHighlighted && placeAllValues(count, allows, true)) || placeAllValues(count, allows);
      if (placed) return placed;
    }
    return null;
  }

  /** `count` values stay beside each server, and the note has the others up to `last`. */
  function tryNoteWith(count: number, last: number, allows: Filter): Placement | null {
    // Without a value beside the servers, the note ends with the ellipsis.
    const textOf = ({ state }: ServerState) => (count ? state.values.slice(count, last) : valueTexts(state, last));
    const texts = servers.map((server) => [server.id, textOf(server).join(' · ')] as const);
    const lines = sharedLines(texts, geometry.places.size, t);
    // With no value beside the servers, the note must be one line, so servers whose states differ keep a value beside them.
    if (lines.length > (count ? MAX_NOTE_LINES : 1)) return null;
    const placed = count
      ? placeAllValues(count, allows)
      : without(
          placement,
          servers.flatMap(({ labels }) => labels),
        );
    const spots = () => noteSpots(lines, stage);
    return placed && placeLabel(placed, { key: NOTE, importance: IMPORTANCE.extra, prefers: isOutside, spots }, spots);
  }

  function tryNote(allows: Filter): Placement | null {
    const least = servers.some(({ isStale }) => isStale) ? 1 : 0;
    for (let count = most - 1; count >= least; count--) {
      const placed = tryNoteWith(count, limit, allows) ?? (most < limit ? tryNoteWith(count, most, allows) : null);
      if (placed) return placed;
    }
    return null;
  }

  // Text inside the ring collides with links and messages, so a story prefers the note. Elsewhere a workload would make it flicker.
  const equal =
    tryBesideServers(isOutside) ??
    (isStory && !isHighlighted ? tryNote(isOutside) : null) ??
    tryBesideServers(anywhere) ??
    tryNote(anywhere);
  if (equal) return equal;

  /** The values stay where they are, and the ellipsis gets a box of its own. */
  function placeEllipsis(placed: Placement, { id, labels, caption }: ServerState): Placement | null {
    const keys = labels.map(({ key }) => key);
    const label = labels.findLast(({ key }) => placed.get(key)) ?? (labels[0] as Label);
    const own = placed.get(label.key)?.spot;
    return placeLabel(without(placed, [label]), label, function* () {
      for (const spot of stateSpots(id, ['…'], boxesIn(placed, [...caption, ...keys]), stage))
        if (own && !overlap(own[0], spot[0])) yield [...own, ...spot];
    });
  }
  return servers.reduce((placed, server) => {
    if (isComplete(server, false)) return placed;
    for (let count = Math.max(1, most); count >= countShown(server); count--) {
      const next = placeValues(placed, server, count);
      if (next) return next;
    }
    return placeEllipsis(placed, server) ?? placed;
  }, placement);
}

/** Spots for the note, anywhere on the stage: from the bottom up and from the middle outwards. Narrower wrapping is tried last. */
function* noteSpots(texts: readonly string[], { geometry, measure }: Stage): Generator<Spot> {
  for (const room of NOTE_WIDTHS) {
    const lines = texts.flatMap((text) => wrap(text.split(/(?<=[·:]) /), (line) => measure(line, MIN_FONT) <= room));
    const width = Math.max(...lines.map((line) => measure(line, MIN_FONT))) + 12;
    const height = lines.length * lineHeight(MIN_FONT) + 6;
    for (let y = geometry.height - height / 2; y >= height / 2; y -= NOTE_STEP / 2)
      for (let dx = 0; 2 * dx + width <= geometry.width; dx += NOTE_STEP)
        for (const side of [-1, 1]) yield [{ x: geometry.width / 2 + side * dx, y, width, height, lines }];
  }
}
