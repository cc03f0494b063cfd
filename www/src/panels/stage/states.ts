// Gives each server's state one label, in the fullest form that has room beside all of them. This runs after all other labels are placed.

import type { CoreStrings } from '../../i18n/index.js';
import { cutTo } from '../../ui/graphics/measure.js';
import { entryText } from '../../ui/request-text.js';
import type { MachineState, StateValue } from './facts.js';
import { type Geometry, lineHeight, serverPosition } from './geometry/geometry.js';
import { distance } from './geometry/walls.js';
import { serverList, wrap } from './labels/labels.js';
import {
  type Box,
  IMPORTANCE,
  type Label,
  type Placement,
  placeLabels,
  type Spot,
  touches,
} from './labels/placement.js';
import { besideServer, type Measure, MIN_FONT, onStage, outsideRing, sizeOf } from './labels/spots.js';

/** The most keys that a server shows, unless the state is highlighted. */
export const USUAL_KEYS = 3;
/** The label key of the note, which has the states that do not fit beside their servers. */
export const NOTE = 'state note';
/** The widths to which a value is cut, if even one key has no room otherwise. */
export const VALUE_WIDTHS = [170, 145, 125, 105, 84] as const;
/** Even a highlighted key or value is cut beyond this many characters. */
const MAX_WHOLE = 48;
const MAX_NOTE_LINES = 3;
const NOTE_WIDTHS = [260, 120];
const NOTE_STEP = 14;

export interface ServerState {
  id: number;
  state: MachineState;
  /** The label keys of its role and its other details. */
  caption: readonly string[];
  label: Label;
  /** True if its first value answered a stale read. That value keeps a line of its own. */
  isStale: boolean;
}

interface Stage {
  geometry: Geometry;
  measure: Measure;
  t: CoreStrings;
}

/** The last text ends with an ellipsis if the state has further keys. */
const marked = (texts: string[], hasMore: boolean): string[] =>
  hasMore ? [...texts.slice(0, -1), `${texts.at(-1)?.replace(/…$/, '') ?? ''} …`.trim()] : texts;

/** The first `count` values, for a server's accessible name. */
export function spokenValues({ values, size }: MachineState, count: number, isWhole = false): string[] {
  const shown = values.slice(0, count);
  const texts = shown.map(({ key, value, isLabel }) => entryText(key, value, isLabel, isWhole ? MAX_WHOLE : undefined));
  return marked(texts, shown.length < size);
}

/** The first `count` values as they are drawn, each at most `px` wide. */
export function valueTexts(state: MachineState, count: number, px: number, { geometry, measure, t }: Stage): string[] {
  const cut = (text: string, room: number) => cutTo(endCut(text), room, geometry.font, measure);
  const shown = state.values.slice(0, count);
  const labels = shown.filter(({ isLabel }) => isLabel);
  const textOf = (one: StateValue) => {
    const { key, value, isLabel } = one;
    // All labels share one text, the oldest first.
    if (isLabel) return one === labels[0] ? cut(t.cluster.applied(labels.map((label) => label.key).reverse()), px) : '';
    const rest = ` = ${endCut(value) || '""'}`;
    // A long key leaves most of the room to its value.
    const start = cut(key, Math.max(0.4 * px, px - measure(rest, geometry.font)));
    return start + cutTo(rest, px - measure(start, geometry.font), geometry.font, measure);
  };
  return marked(shown.map(textOf).filter(Boolean), shown.length < state.size);
}

const endCut = (text: string): string =>
  [...text].length > MAX_WHOLE ? `${[...text].slice(0, MAX_WHOLE - 1).join('')}…` : text;

/** One line for each set of servers that have the same values. */
export function sharedLines(
  states: readonly Pick<ServerState, 'id' | 'state'>[],
  count: number,
  stage: Stage,
  px = Infinity,
): string[] {
  const { t, geometry } = stage;
  const texts = states.map(({ state }) => valueTexts(state, count, px, stage).join(' · '));
  return [...new Set(texts)].map((text) => {
    const ids = states.flatMap(({ id }, i) => (texts[i] === text ? id : []));
    const isAll = ids.length === geometry.places.size && ids.length > 1;
    return t.cluster.stateOf(isAll ? null : serverList(ids, t.serverName), text);
  });
}

/** Spots for a server's values, with one box for each line. They read from the top, whichever side of the server they are on. */
export function* stateSpots(
  { id, caption, isStale }: Pick<ServerState, 'id' | 'caption' | 'isStale'>,
  texts: readonly string[],
  placed: Placement,
  { geometry, measure }: Stage,
): Generator<Spot | null> {
  const center = serverPosition(geometry, id);
  const boxes = caption.flatMap((key) => placed.get(key)?.spot ?? []);
  const [head, last] = [boxes[0], boxes.at(-1)];
  if (!head || !last) return;
  const step = lineHeight(geometry.font);
  const boxOf = (text: string) => ({ ...sizeOf(measure, text, geometry.font), lines: [text] });
  const stack = (lines: readonly string[], x: number, top: number, align = 0) =>
    lines.map(boxOf).map((box, i) => onStage({ ...box, x: x + (align * box.width) / 2, y: top + i * step }, geometry));
  const joined = isStale || texts.length === 1 ? [] : [[texts.join(' · ')]];
  const candidates: Box[][] = [];
  for (const lines of [...joined, texts])
    for (const anchor of new Set([last, head])) {
      const top = anchor.y < center.y ? anchor.y - lines.length * step : anchor.y + step;
      const inLine = boxOf(`· ${lines[0]}`);
      const beside =
        lines.length === 1 ? [[{ ...inLine, x: anchor.x + (anchor.width + inLine.width) / 2, y: anchor.y }]] : [];
      const stacked = [0, 1, -1].map((align) => stack(lines, anchor.x - (align * anchor.width) / 2, top, align));
      candidates.push(...(geometry.lines === 1 ? [...beside, ...stacked] : [...stacked, ...beside]));
    }
  for (const lines of [...joined, texts]) {
    const size = { width: Math.max(...lines.map((line) => boxOf(line).width)), height: lines.length * step };
    for (const [{ x, y }] of besideServer(center, size, geometry))
      candidates.push(stack(lines, x, y - ((lines.length - 1) / 2) * step));
  }
  // A line that reaches nearer to a neighbour would be mistaken for that server's.
  const others = [...geometry.places.values()].filter((other) => other !== center);
  const isOwn = ({ x, y, width }: Box) =>
    [-1, 1].every((side) => {
      const end = { x: x + (side * width) / 2, y };
      return others.every((other) => distance(end, other) > distance(end, center) + 4);
    });
  for (const [first, ...rest] of candidates) yield first && [first, ...rest].every(isOwn) ? [first, ...rest] : null;
}

export interface StateOptions {
  isHighlighted: boolean;
  /** A picture has either the whole states, or none. */
  isPicture: boolean;
}

/**
 * Every server gets the same form, because a value beside only some would say that the others have none. No label lies across a
 * link, and no other label moves. `placement` has the shortest form of each state, where that found room.
 */
export function fitStates(
  placement: Placement,
  servers: readonly ServerState[],
  { isHighlighted, isPicture }: StateOptions,
  controls: readonly Box[],
  stage: Stage,
): Placement {
  const { geometry } = stage;
  if (servers.length === 0) return placement;
  const without = (left: readonly ServerState[]): Placement =>
    new Map([...placement, ...left.map(({ label }) => [label.key, null] as const)]);
  const links = geometry.groups.flatMap((side) =>
    side.flatMap((a) =>
      side.filter((b) => a < b).map((b) => [serverPosition(geometry, a), serverPosition(geometry, b)] as const),
    ),
  );
  const isClear = (box: Box) => !touches(links, box, 0.5);

  /** Puts a label in a free spot. `null` if there is none. */
  function add(placed: Placement, label: Label, spots: Iterable<Spot | null>, allows: (box: Box) => boolean) {
    const taken = [...controls, ...[...placed.values()].flatMap((choice) => choice?.spot ?? [])];
    function* allowed() {
      for (const spot of spots) yield spot?.every(allows) ? spot : null;
    }
    const own = { ...label, importance: IMPORTANCE.extra, spots: allowed };
    const spot = placeLabels([own], geometry, taken).get(label.key)?.spot;
    // Keep the index from the first pass, because playback uses it to find the same spot in the next frame.
    const index = placement.get(label.key)?.index ?? -1;
    return spot ? new Map(placed).set(label.key, { label, spot, index }) : null;
  }

  const beside = (count: number, px: number, allows: (box: Box) => boolean = isClear) =>
    servers.reduce<Placement | null>((placed, server) => {
      const texts = valueTexts(server.state, count, px, stage);
      return placed && add(placed, server.label, stateSpots(server, texts, placed, stage), allows);
    }, without(servers));

  const stale = servers.filter(({ isStale }) => isStale);
  const others = servers.filter(({ isStale }) => !isStale);
  function inNote(count: number, allows: (box: Box) => boolean) {
    const lines = sharedLines(servers, count, stage, VALUE_WIDTHS[0]);
    const label = { key: NOTE, importance: IMPORTANCE.extra, prefers: outsideRing(geometry), spots: () => [] };
    return lines.length > MAX_NOTE_LINES ? null : add(without(others), label, noteSpots(lines, stage), allows);
  }

  const longest = Math.max(...servers.map(({ state }) => state.values.length));
  const limit = isHighlighted || isPicture ? longest : Math.min(USUAL_KEYS, longest);
  /** Fewer keys come before a value that is cut. */
  function shortened(allows?: (box: Box) => boolean): Placement | null {
    const counts = Array.from({ length: limit }, (_, i) => [limit - i, Infinity] as const);
    for (const [count, px] of [...counts, ...VALUE_WIDTHS.map((width) => [1, width] as const)]) {
      const placed = beside(count, px, allows);
      if (placed) return placed;
    }
    return null;
  }

  const anywhere = () => true;
  if (isPicture) return beside(limit, Infinity) ?? without(others);
  if (isHighlighted)
    return (
      beside(limit, Infinity) ??
      inNote(limit, anywhere) ??
      shortened() ??
      shortened(anywhere) ??
      inNote(1, anywhere) ??
      placement
    );
  const isPost = geometry.inPost === true;
  return (
    shortened() ??
    inNote(1, isClear) ??
    (isPost ? without(others) : (shortened(anywhere) ?? (stale.length > 0 ? placement : without(servers))))
  );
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
