// Computes the position and the labels of each message in a frame.

import { nothing, svg } from 'lit';
import { type Frame, type FrameMessage, KIND_NAMES } from '../../../analysis/index.js';
import type { DesignLabels } from '../../../analysis/ring-facts.js';
import { STATUS } from '../../../engine/frame.js';
import { type Highlight, hasMessage, notedIn, reveals } from '../../../scenario/presentation/highlight.js';
import type { MessageFilter } from '../../shared/cluster/at-rest.js';
import type { RingData } from '../../shared/cluster/facts.js';
import { type Geometry, lane, type Point, WIDE } from '../geometry/geometry.js';
import { between, distance, firstWall } from '../geometry/walls.js';
import type { DrawnLabel, LabelContext } from '../labels/drawn-label.js';
import { type Box, distanceTo, IMPORTANCE, type Label } from '../labels/placement.js';
import { around, baseline, type Measure, MIN_FONT, sizeOf } from '../labels/spots.js';
import { countText } from '../marks/message-mark.js';
import type { Emphasis, EmphasisOf } from './emphasis.js';

/** Messages beyond this number are only listed in the inspector. */
const MAX_DRAWN = 400;
/** Highlighted messages show their names, unless there are more than this. Then one of each kind is named. */
const MAX_NAMED = 2;
/** The gaps between a highlighted message and its name, where the usual ones have no room. */
const FAR_GAPS = [0, 10, 20, 30, 40, 50, 60, 75, 90, 105];
/** The messages of a baseline design have no legend, so in a wide view they show their names while there are at most this many. */
const MAX_NAMED_BASELINE = 4;
/** More messages than this are not spread over their links. */
const MAX_SPREAD = 60;
/** The length of a message's trail, as a fraction of its path. */
const TRAIL_LENGTH = 0.16;
/** While paused at a caption or for a move, messages stay out of this fraction of their path at each end. */
const REST_MARGIN = 0.3;
/** Messages that the user can choose from are kept this far apart, where there is room. */
const TAP_DISTANCE = 40;
/** Messages that the user can choose from show their sender and receiver, unless there are more than this. */
const MAX_ROUTED = 8;
/** The fractions of its path to which such a message may be moved. */
const STOPS = Array.from({ length: 21 }, (_, i) => i / 20);
/** At a caption, a message moves to one of these if it would cover another. */
const INNER_STOPS = STOPS.slice(2, -2);
/** The distance at which two messages are clear of each other, in half heights of a message. */
const CLEARANCE = 3;

/** A message and the box of its shape. */
export interface Flight extends Box {
  message: FrameMessage;
  emphasis?: Emphasis | undefined;
  /** The end of its trail. */
  tail: Point;
  /** It flies in the upper lane of its link. */
  isAbove: boolean;
  highlighted: boolean;
  /** The name of a baseline design's message; `null` for Raft. */
  name: string | null;
  /** It is an InstallSnapshot without data. */
  isEmptyChunk: boolean;
  /** True if its name is written beside it. */
  named: boolean;
  /** True if its sender and receiver are written beside it. */
  routed: boolean;
}

export interface FlightsState extends Pick<RingData, 'emptyChunks'> {
  frame: Frame;
  highlight: Highlight;
  /** A snapshot that can arrive is then named without a highlight. */
  isFreePlay?: boolean;
  emphasisOf?: EmphasisOf | undefined;
  /** A picture has nothing to point at, and lists below its ring what has no room in it. */
  isPicture?: boolean;
  /** The user prefers reduced motion. */
  still: boolean;
  /** Selects the messages to draw while a figure is paused at a caption. They are kept clear of the servers' labels. */
  atRest?: MessageFilter | null;
  /** In a paused challenge: whether a move can be made with a message. */
  isOffered?: ((message: FrameMessage) => boolean) | undefined;
  /** `null` for Raft. */
  design: DesignLabels | null;
}

export function layOutFlights(state: FlightsState, geometry: Geometry, measure: Measure): Flight[] {
  const { frame, highlight, design, atRest, isOffered, emptyChunks } = state;
  // At a caption, messages stand where a poster has them, and a poster knows nothing of the reader's preferences.
  const isAtCaption = Boolean(atRest);
  const still = state.still && !isAtCaption;
  const messages = frame.messages
    .slice(0, Math.min(frame.header.messages, MAX_DRAWN))
    .filter(({ from, to }) => geometry.places.has(from) && geometry.places.has(to))
    .filter(atRest ?? Boolean);
  const canArrive = (from: number, to: number) => frame.servers[to - 1]?.status === STATUS.up && !frame.cut(from, to);
  const highlightedMessages = messages.filter(
    ({ kind, from, to }) =>
      hasMessage(highlight, KIND_NAMES[kind], from, to) ||
      (KIND_NAMES[kind] === 'InstallSnapshot' &&
        ((state.isFreePlay && canArrive(from, to)) || reveals(highlight, 'snapshot'))),
  );
  const offered = isOffered && messages.length <= MAX_SPREAD ? messages.filter(isOffered) : [];
  const { timeMs } = frame.header;
  const canSpread = messages.length <= MAX_SPREAD;
  const margin = atRest || offered.length > 0 ? REST_MARGIN : 0;
  const ownProgress = (message: FrameMessage) =>
    still && offered.length === 0
      ? staticProgress(canSpread ? messages : [message], message)
      : margin + (1 - 2 * margin) * flightProgress(message, timeMs);
  const apart =
    offered.length > 0
      ? spreadApart(messages, ownProgress, geometry, TAP_DISTANCE, STOPS)
      : atRest && canSpread && !still
        ? spreadApart(messages, ownProgress, geometry, CLEARANCE * geometry.message, INNER_STOPS)
        : null;
  // At a caption, one message of each kind says what it is.
  const isPlain = highlight.every(({ kind }) => kind === 'hidden');
  const isNoted = notedIn(highlight).some(({ kind }) => kind === 'messages');
  const namesKinds = state.isPicture ? highlightedMessages.length === 0 && !isNoted : isAtCaption && isPlain;
  return messages.map((message) => {
    const { source, start, end } = lane(geometry, message.from, message.to);
    const highlighted = highlightedMessages.includes(message);
    const emphasis = canSpread ? state.emphasisOf?.(message, geometry, measure) : undefined;
    const count = emphasis?.text ?? countText(message);
    const width = Math.max(2.9 * geometry.message, count ? measure(count, MIN_FONT, true) + (emphasis ? 10 : 5) : 0);
    const [first, last] = emphasis?.stretch?.(width) ?? [0, 1];
    const progress = first + (last - first) * (apart?.get(message) ?? ownProgress(message));
    const trailStart = still || offered.length > 0 ? 0 : Math.max(0, progress - TRAIL_LENGTH);
    const isEmptyChunk = emptyChunks.has(message.id);
    const isFirstOfKind = (all: FrameMessage[]) =>
      all.find(({ id, kind }) => kind === message.kind && emptyChunks.has(id) === isEmptyChunk) === message;
    return {
      ...between(start, end, progress),
      width,
      height: 2 * geometry.message,
      message,
      emphasis,
      // Only its trail shows the direction of a message that is not moving.
      tail: isAtCaption || state.isPicture ? source : between(start, end, trailStart),
      isAbove: (end.x - start.x || end.y - start.y) < 0,
      highlighted,
      name: design?.message(message.id) ?? null,
      isEmptyChunk,
      named: design
        ? messages.length <= MAX_NAMED_BASELINE && (geometry.isWide || geometry.width * geometry.scale >= WIDE)
        : highlighted
          ? highlightedMessages.length <= MAX_NAMED || isFirstOfKind(highlightedMessages)
          : namesKinds && isFirstOfKind(messages),
      routed: offered.length <= MAX_ROUTED && offered.includes(message),
    };
  });
}

/** How far along its path a message is, from 0 to 1. A held message waits halfway. */
function flightProgress({ sentMs, arrivesMs }: FrameMessage, timeMs: number): number {
  if (arrivesMs < 0) return 0.5;
  return arrivesMs > sentMs ? Math.min(1, Math.max(0, (timeMs - sentMs) / (arrivesMs - sentMs))) : 1;
}

/**
 * Moves messages along their paths until they are `gap` apart, each as little as possible. Returns each one's fraction
 * of its path.
 */
function spreadApart(
  messages: readonly FrameMessage[],
  ownProgress: (message: FrameMessage) => number,
  geometry: Geometry,
  gap: number,
  stops: number[],
): Map<FrameMessage, number> {
  const places = new Map<FrameMessage, number>();
  const taken: Point[] = [];
  for (const message of messages) {
    const { start, end } = lane(geometry, message.from, message.to);
    const wanted = ownProgress(message);
    const room = (part: number) => Math.min(gap, ...taken.map((other) => distance(between(start, end, part), other)));
    const nearestFirst = stops.toSorted((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted));
    const place = nearestFirst.reduce((best, part) => (room(part) > room(best) ? part : best), wanted);
    places.set(message, place);
    taken.push(between(start, end, place));
  }
  return places;
}

/** With reduced motion, messages stand still and are spread evenly over their link, starting with those from the lower id. */
function staticProgress(messages: readonly FrameMessage[], message: FrameMessage): number {
  const { from, to } = message;
  const onLink = messages
    .filter((other) => (other.from === from && other.to === to) || (other.from === to && other.to === from))
    .sort((a, b) => a.from - b.from);
  const place = (onLink.indexOf(message) + 1) / (onLink.length + 1);
  return from < to ? place : 1 - place;
}

export const countKey = ({ message }: Flight): string => `count ${message.id}`;

/** Labels for the number of entries in each message. Where messages overlap, the one that is drawn last keeps its number. */
export const countLabels = (flights: readonly Flight[], mayCoverSender = false): Label[] =>
  flights
    .filter(({ message }) => countText(message))
    .reverse()
    .map((flight) => ({
      key: countKey(flight),
      importance: IMPORTANCE.extra,
      isTight: true,
      ...(mayCoverSender && { server: flight.message.from }),
      spots: () => [[{ x: flight.x, y: flight.y, width: flight.width - 4, height: MIN_FONT - 1 }]],
    }));

export interface NameLabel extends DrawnLabel {
  /** The path from the message to a label that is far from it, or else nothing. */
  leaderLine(box: Box): string;
}

/**
 * The label with a message's name, its route, or both. While paused, it may be further away and joined to the message
 * by a line. During playback it displaces no other label.
 */
export function nameLabel(flight: Flight, playing: boolean, context: LabelContext, all: Flight[]): NameLabel {
  const { geometry, measure, t, style } = context;
  const { message, highlighted, named, routed } = flight;
  const route = routed && `${t.serverName(message.from)}→${t.serverName(message.to)}`;
  const kind = flight.isEmptyChunk ? t.figure.emptyChunk : KIND_NAMES[message.kind];
  const isAlike = (other: Flight) => other.message.kind === message.kind && other.isEmptyChunk === flight.isEmptyChunk;
  const name = [route, named && (flight.name ?? kind)].filter(Boolean).join(' ');
  const plain = !highlighted && flight.name === null ? ' plain' : '';
  const term = named && !plain && flight.name === null ? `, ${t.figure.term(message.term)}` : '';
  const size = sizeOf(measure, name + term, MIN_FONT, true);
  const near = geometry.message + 8;
  const distances = (playing || plain ? [0] : [0, 14, 30, 50, 75]).map((gap) => near + gap);
  const leaderLine = (box: Box) => {
    if (plain || distanceTo(box, flight) <= near + 6) return '';
    const x = Math.max(box.x - box.width / 2 + 2, Math.min(flight.x, box.x + box.width / 2 - 2));
    const end = { x, y: Math.max(box.y - box.height / 2, Math.min(flight.y, box.y + box.height / 2)) };
    const start = between(flight, end, near / distanceTo(box, flight));
    return `M${start.x} ${start.y}L${end.x} ${end.y}`;
  };
  // A label beyond a wall would look as if its message had crossed, and a route is taken for that of the nearest message.
  const misleads = (box: Box, one: Flight) =>
    firstWall(geometry.walls, one, box) < 1 ||
    (routed && all.some((other) => distanceTo(box, other) < distanceTo(box, one)));
  // Without room, a highlighted name covers a timer. Then it loses its term, and may displace a card.
  const far = FAR_GAPS.map((gap) => near + gap);
  const tight = (form: Omit<Box, 'x' | 'y'>) => ({
    spots: () => around(flight, far, form, 1, geometry),
    isTight: true,
  });
  const withoutTerm = { ...sizeOf(measure, name, MIN_FONT, true), lines: [name] };
  const fallbacks = [tight(size), { ...tight(withoutTerm), importance: IMPORTANCE.name }];
  return {
    ...(highlighted && !playing && !style.matchesPoster && { fallbacks }),
    key: `name ${message.id}`,
    importance: highlighted && !playing ? IMPORTANCE.highlighted : IMPORTANCE.extra,
    content: name + term,
    kind: plain.trim(),
    leaderLine,
    staysOut: true,
    prefers: context.isClearOfMessages,
    *spots() {
      // The name of a kind may stand beside any message of that kind, but a route only beside its own.
      for (const one of plain && !routed ? all.filter(isAlike) : [flight])
        for (const spot of around(one, distances, size, one.isAbove ? -1 : 1, geometry))
          yield plain && misleads(spot[0], one) ? null : spot;
    },
    draw: ([box]) =>
      svg`${leaderLine(box) ? svg`<path class="leader-line" d=${leaderLine(box)}></path>` : nothing}<text class="name-tag${plain}" x=${box.x.toFixed(1)} y=${baseline(box.y, MIN_FONT)}>${name}<tspan class="entry-term">${box.lines ? '' : term}</tspan></text>`,
  };
}
