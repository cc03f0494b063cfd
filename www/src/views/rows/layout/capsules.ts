// Places the capsules, which say what the messages in flight carry. It is pure geometry.
//
// A capsule does not travel: on its way it would cover other rows, and seem to come from them. It takes the first of its
// places that covers no text and no other capsule. Without one, the message has only its dot in the gutter.

import type { Cargo, Flight } from '../facts/traffic.js';
import { groupsOf, most, unique } from '../lists.js';
import { wordsOf } from '../strings.js';
import { CELL_GAP_PX } from './cells.js';
import { RIGHT_MARGIN_PX } from './horizontal.js';
import { wallBetween } from './order.js';
import type { StepLayout } from './step.js';
import { FONT } from './view.js';

export interface Capsule extends Span {
  text: string;
  /** The ids of the messages that it stands for. */
  messages: number[];
  y: number;
  /** Where its tip points: down (1) or up (-1) at the receiver's log, or nowhere. */
  tip: number;
  /** A wall or a crash keeps it from its receiver. */
  isBlocked: boolean;
  isHighlighted: boolean;
}

/** The room of a text or of a capsule. */
export interface Obstacle extends Span {
  y: number;
  height: number;
}

interface Span {
  left: number;
  right: number;
}

/** Messages that share a capsule: the chunks of a snapshot, or equal messages that end at one wall. */
interface Shipment {
  flights: [Flight, ...Flight[]];
  cargo: Cargo;
  wallY: number | undefined;
}

type Place = Pick<Capsule, 'text' | 'left' | 'right' | 'y' | 'tip'>;

export const CAPSULE = { heightPx: 14, tipPx: 4 };
/** Both sides of a capsule's text together. */
const PADDING_PX = 8;
/** Between a capsule and a text or a cell beside it. */
const CLEARANCE_PX = 3;

export function placeCapsules(layout: StepLayout, flights: Flight[], texts: Obstacle[]): Capsule[] {
  const { labelX } = layout.plan.horizontal;
  const obstacles = [...texts];
  const isFree = (place: Place) =>
    place.left >= labelX &&
    place.right <= layout.plan.view.width - RIGHT_MARGIN_PX &&
    !obstacles.some((obstacle) => covers(place, obstacle));
  return shipmentsOf(layout, flights).flatMap((shipment) => {
    const place = placesOf(layout, shipment, texts).find(isFree);
    if (!place) return [];
    obstacles.push({ ...place, height: CAPSULE.heightPx });
    const { flights, wallY } = shipment;
    const isBlocked = wallY !== undefined || flights[0].isToCrashed;
    // A tip is left out if it would touch a text.
    const hasTip = !isBlocked && !texts.some((text) => covers(tipOf(place), text));
    return {
      ...place,
      tip: hasTip ? place.tip : 0,
      messages: flights.map(({ id }) => id),
      isBlocked,
      isHighlighted: flights.some(({ look }) => look.isHighlighted),
    };
  });
}

/** The highlighted ones first, and then the oldest, so that a later message does not displace a capsule. */
function shipmentsOf(layout: StepLayout, flights: Flight[]): Shipment[] {
  const ordered = flights.toSorted((a, b) => Number(b.look.isHighlighted) - Number(a.look.isHighlighted));
  const news = ordered.flatMap((flight) => {
    const { cargo } = flight;
    if (!cargo || flight.isOnCutLink || isStored(layout, flight, cargo)) return [];
    return { flight, cargo, wallY: wallBetween(layout.rows, flight) };
  });
  const groups = groupsOf(news, ({ flight, cargo, wallY }) =>
    JSON.stringify([flight.from, cargo, wallY === undefined ? flight.to : { wallY }]),
  );
  return groups.map(([{ flight, cargo, wallY }, ...others]) => ({
    flights: [flight, ...others.map((other) => other.flight)],
    cargo,
    wallY,
  }));
}

/** Whether the receiver already has all that the message carries. */
function isStored({ facts, logs }: StepLayout, { from, to }: Flight, { last }: Cargo): boolean {
  const [sent, stored] = [from, to].map((id) => logs.slots.get(last)?.get(id)?.entry?.term);
  const isCompacted = facts.servers.some(({ id, lastIncludedIndex }) => id === to && last <= lastIncludedIndex);
  return isCompacted || (sent !== undefined && sent === stored);
}

/** The places of a capsule, the best first. */
function placesOf(layout: StepLayout, shipment: Shipment, texts: Obstacle[]): Place[] {
  const { plan, rows, columns } = layout;
  const { cargo, wallY } = shipment;
  const [flight] = shipment.flights;
  const own = columns.filter(({ first, last }) => last >= cargo.first && first <= cargo.last);
  if (!own[0]) return [];
  const span = { left: own[0].x, right: most(own.map(({ x, px }) => x + px - CELL_GAP_PX)) };
  const [title, withNames, withInitials] = textsOf(layout, shipment);
  const tip = Math.sign(rows.yOf(flight.to) - rows.yOf(flight.from));
  const named = fitted(layout, span, [withNames, withInitials]);

  if (wallY !== undefined) {
    // The wall's labels may leave less room than the columns have.
    const shortest = (text: string) => fitted(layout, { left: span.left, right: span.left }, [text]);
    const onWall = [named, shortest(named.text), shortest(title)];
    const places = onWall.flatMap((one) => withShifts({ ...one, y: wallY, tip }, texts));
    // Under another column, a bare index would pass for that column's heading. One with its receivers does not.
    return [...places.filter((one) => isAt(one, span)), ...places.filter(({ text }) => text !== title)];
  }
  const { logY, cellPx } = plan.vertical;
  const rowY = rows.yOf(flight.to);
  const logEnd = logEndOf(layout, flight.to);
  const afterLog = { left: Math.max(span.left, logEnd), right: span.right };
  // It stands at the edge of the place that a cell would take, so that it is not taken for one.
  const inRow = {
    ...fitted(layout, afterLog, [withNames, title]),
    y: rowY + logY - (tip * (cellPx - CAPSULE.heightPx)) / 2,
    tip,
  };
  // Between two rows, a capsule must name its receiver. Stacked rows have their labels there.
  const betweenRows = plan.fit.isStacked ? [] : [{ ...named, y: rowY - (tip * rows.pitch) / 2, tip }];
  if (logEnd <= span.left) return [inRow, ...betweenRows];
  // Entries that stood beside their columns would seem to be appended there. A snapshot replaces the whole log.
  const isEmpty = layout.facts.servers.some(({ id, lastIndex }) => id === flight.to && lastIndex === 0);
  return cargo.kind === 'snapshot' || isEmpty ? [...betweenRows, inRow] : betweenRows;
}

/** What a capsule carries, and then the same with its receivers' names and with their initials. */
function textsOf({ plan: { view, labels } }: StepLayout, { flights, cargo }: Shipment): [string, string, string] {
  const words = wordsOf(view.t);
  const { kind, first, last } = cargo;
  const title = kind === 'snapshot' ? `${words.snapshot} 1–${last}` : `#${unique([first, last]).join('–')}`;
  const ids = unique(flights.map(({ to }) => to));
  const addressed = (nameOf: (id: number) => string | undefined) => words.sentTo(title, ids.map(nameOf).join(' '));
  return [title, addressed((id) => view.t.serverName(id)), addressed((id) => labels.initials[id - 1])];
}

/** The first text that fits a span. If none does, the span grows to the right for the last. */
function fitted({ plan: { view } }: StepLayout, { left, right }: Span, texts: string[]): Span & { text: string } {
  const pxOf = (text: string) => view.measure(text, FONT.small) + PADDING_PX;
  const text = texts.find((one) => pxOf(one) <= right - left) ?? texts.at(-1) ?? '';
  return { text, left, right: Math.max(right, left + pxOf(text)) };
}

/** Where a server's row has no more cells, nor the words "empty log". */
function logEndOf({ plan: { view, horizontal }, facts, logs, columns }: StepLayout, id: number): number {
  const lastIndex = facts.servers.find((server) => server.id === id)?.lastIndex ?? 0;
  const taken = columns.filter(({ first, last }) => first <= lastIndex || logs.slots.get(last)?.get(id)?.struck);
  if (taken.length > 0) return most(taken.map(({ x, px }) => x + px));
  return horizontal.logX + view.measure(wordsOf(view.t).empty, FONT.small) + 2 * CLEARANCE_PX;
}

/** The place itself, and then moved right and left of each text that it covers, the nearest first. */
function withShifts(place: Place, texts: Obstacle[]): Place[] {
  return texts
    .filter((text) => covers(place, text))
    .flatMap(({ left, right }) => [right + CLEARANCE_PX - place.left, left - CLEARANCE_PX - place.right])
    .concat(0)
    .sort((a, b) => Math.abs(a) - Math.abs(b))
    .map((px) => ({ ...place, left: place.left + px, right: place.right + px }));
}

/** Whether a capsule is seen to belong to these columns: it has its centre in them, or covers them all. */
function isAt({ left, right }: Span, columns: Span): boolean {
  const centre = (left + right) / 2;
  return (columns.left <= centre && centre <= columns.right) || (left <= columns.left && columns.right <= right);
}

/** A box that reaches as far as the tip of a place does. */
function tipOf({ left, right, y, tip }: Place): Span & { y: number } {
  const centre = (left + right) / 2;
  return { left: centre - CAPSULE.tipPx, right: centre + CAPSULE.tipPx, y: y + tip * CAPSULE.tipPx };
}

const covers = (place: Span & { y: number }, { left, right, y, height }: Obstacle): boolean =>
  place.left < right && left < place.right && Math.abs(place.y - y) < (CAPSULE.heightPx + height) / 2;
