// The cards that show each client's request and answer in the ring, and the places where a card may stand.

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { isViolation } from '../../../analysis/clients/history-check.js';
import type { ClientFact } from '../../../analysis/ring-facts.js';
import { type Highlight, hasClient } from '../../../scenario/presentation/highlight.js';
import { fitted } from '../../../ui/graphics/letters.js';
import { answerText, MAX_LENGTH, requestText } from '../../../ui/request-text.js';
import { clamp, type Geometry, lineHeight, type Point } from '../geometry/geometry.js';
import { areOnOneSide, between, distance, firstWall } from '../geometry/walls.js';
import { abbreviatedClient } from '../labels/abbreviate.js';
import type { DrawnLabel, LabelContext } from '../labels/drawn-label.js';
import { wrap } from '../labels/labels.js';
import { type Box, distanceTo, IMPORTANCE, type Label, type Size, type Spot, touches } from '../labels/placement.js';
import { baseline, insideView, MIN_FONT } from '../labels/spots.js';
import { translate } from '../svg.js';

/** The positions near a server are for a square of this size, from which a card grows. */
const BOX_SIZE = 26;
/** The space between that square and the edge of the view. */
const MARGIN = 4;
const PADDING = 7;
/** Distances from a server's timer ring to a client's center, in order of preference. */
const DISTANCES = [52, 24, 76, 104];
/** A highlighted client shows keys and values in full up to this length. */
const MAX_HIGHLIGHTED = 48;
/** Any other card shows them up to this length. */
const MAX_IN_CARD = 32;
/** The widths to which a card's request is wrapped. */
const CARD_WIDTHS = [190, 150, 118];
/** The widths that are tried where room is short. The answer then follows on the request's last line. */
const DENSE_WIDTHS = [...CARD_WIDTHS, 90, 78, 64];
const DENSE_PADDING = 4;
/** A card is plainly at its server if all others are this much further away. */
const CLEAR_LEAD = 10;
/** The distance between the places that a card may take if there is no room near its server. */
const GRID = 5;
/** The cache of searched grids is cleared at this size. */
const MAX_GRIDS = 128;
/** Between islands, a card stays this far from the middle of the gap. */
const GAP_MARGIN = 8;

export interface ClientLabel extends DrawnLabel {
  state: 'stale' | 'pending' | NonNullable<ClientFact['operation']['outcome']>;
  font: number;
  isHighlighted: boolean;
  /** Its request and the answer, as a sentence. */
  description: string;
  /** Where its line leads. */
  target: Point | undefined;
  /** Draws the line from the client to its server. It goes in a layer behind the servers. */
  line(spot: Spot): SVGTemplateResult;
  /** Where a card may go if a message covers it: sets of spots with its whole request, best first. */
  alternatives: Label['fallbacks'];
}

/** One card for each client, with its request and the answer. */
export function clientLabels(
  clients: readonly ClientFact[],
  highlight: Highlight,
  context: LabelContext,
): ClientLabel[] {
  const isNamed = ({ operation }: ClientFact) => hasClient(highlight, operation.client);
  const byImportance = (a: ClientFact, b: ClientFact) => Number(isNamed(b)) - Number(isNamed(a));
  return clients
    .toSorted((a, b) => byImportance(a, b) || a.operation.client.localeCompare(b.operation.client))
    .map((client) => clientLabel(client, isNamed(client), context));
}

function clientLabel(client: ClientFact, highlighted: boolean, context: LabelContext): ClientLabel {
  const { geometry, t } = context;
  const { operation, server, finding } = client;
  const font = geometry.isWide ? Math.min(13, geometry.font) : MIN_FONT;
  const name = highlighted ? operation.client : fitted(operation.client, 12, 110);
  const texts = clientTexts(client, highlighted ? MAX_HIGHLIGHTED : MAX_IN_CARD, context);
  const description = t.cluster.clientLabel(operation.client, server, texts.join(' '));
  const state = isViolation(finding) ? 'stale' : (operation.outcome ?? 'pending');
  const target = client.serverCrashed ? undefined : geometry.places.get(server ?? 0);

  function draw([box]: Spot): SVGTemplateResult {
    const { lines = [] } = box;
    const halo = { width: box.width + 6, height: box.height + 6 };
    const text = (line: string, i: number) =>
      svg`<text class=${i === 0 ? 'kind' : nothing} y=${baseline((i - (lines.length - 1) / 2) * lineHeight(font), font)} font-size=${font}>${line}</text>`;
    return svg`<g class="ring-client ${state}${highlighted ? ' highlighted' : ''}" data-client-mark=${operation.client} role="img" aria-label=${description}>
      ${highlighted ? svg`<g transform=${translate(box)}>${roundedRect(halo, 10, 'halo')}</g>` : nothing}
      <g class="bubble" transform=${translate(box)}>${roundedRect(box, 7)}${lines.map(text)}</g>
    </g>`;
  }

  return {
    ...{ state, font, description, target, draw, isHighlighted: highlighted },
    key: `client ${operation.client} ${server}`,
    importance: highlighted || finding !== undefined ? IMPORTANCE.highlighted : IMPORTANCE.client,
    content: texts.join(),
    prefers: context.isOutsideRing,
    ...cardSpots(
      server,
      operation.kind === 'refusedChange' ? name : cardName(name, t.figure.client),
      texts,
      clientTexts(client, MAX_LENGTH, context),
      font,
      context,
    ),
    line: ([{ x, y }]) =>
      target ? svg`<line class="client-line ${state}" x1=${x} y1=${y} x2=${target.x} y2=${target.y}></line>` : svg``,
  };
}

/** Puts `kind` before a name, unless the name already contains it. */
export const cardName = (name: string, kind: string): string =>
  name.toLowerCase().includes(kind) ? name : `${kind} ${name}`;

type ClientTexts = [request: string, answer: string];

/** A client's request and its answer. Keys and values are whole up to `length`. */
export function clientTexts(
  client: ClientFact,
  length: number,
  { t, abbreviate }: Pick<LabelContext, 't' | 'abbreviate'>,
): ClientTexts {
  const { operation } = client;
  const short = abbreviatedClient(client, abbreviate, length);
  const isLabel = operation.kind !== 'refusedChange' && t.isLabel(operation.key, operation.value);
  return [
    requestText(short.operation, isLabel, Infinity),
    operation.outcome ? answerText(short, t, Infinity) : `→ ${t.figure.waiting}`,
  ];
}

/** Whether a card is at least `lead` nearer to its server than to any other, with no wall in between. */
function standsAt(card: Box, server: Point, lead: number, { places, walls }: Geometry): boolean {
  const least = distanceTo(card, server) + lead;
  for (const other of places.values()) if (other !== server && distanceTo(card, other) < least) return false;
  // Also compares the distances from the card's centre, because a wide card may reach towards its server from beside another one.
  const toCenter = distance(card, server);
  for (const other of places.values()) if (1.2 * distance(card, other) < toCenter) return false;
  return firstWall(walls, card, server) > 1;
}

/**
 * Spots for a client and its request as one card, which stands at its server. It wraps before it takes the `short` texts.
 * A card that could be taken for another server's names its own.
 */
function cardSpots(
  server: number | null,
  heading: string,
  whole: ClientTexts,
  short: ClientTexts,
  font: number,
  { geometry, measure, t, isClearOfMessages }: LabelContext,
): Pick<ClientLabel, 'spots' | 'fallbacks' | 'alternatives'> {
  function cardsOf(heading: string, texts: ClientTexts, dense: boolean) {
    const parts = texts.map((text) => text.split(/(?<=[=⇒]) /));
    const forms = (dense ? DENSE_WIDTHS : CARD_WIDTHS).flatMap((room) => {
      const fits = (line: string) => measure(line, font) <= room;
      if (!texts.join(' ').split(' ').every(fits)) return [];
      return (dense ? [parts.flat()] : parts).flatMap((part) => wrap(part, fits)).join('\n');
    });
    return [...new Set(forms)].map((form) => {
      const lines = [heading, ...form.split('\n')];
      const width = Math.max(...lines.map((line) => measure(line, font))) + 2 * (dense ? DENSE_PADDING : PADDING);
      return { width, height: lines.length * lineHeight(font) + (dense ? 6 : 8), lines };
    });
  }
  const own = geometry.places.get(server ?? 0);
  const at = own ?? { x: 0, y: 0 };
  const isOffGap = (box: Box) => !geometry.islands || !touches(geometry.walls, box, GAP_MARGIN);
  const isAtServer = (box: Box) => (!own || standsAt(box, own, CLEAR_LEAD, geometry)) && isOffGap(box);
  const isNearest = (box: Box) => (!own || standsAt(box, own, 1, geometry)) && isOffGap(box);
  const isOnSide = (box: Box) => !own || areOnOneSide(geometry.walls, box, own);
  const isClearOfWalls = (box: Box) => !touches(geometry.walls, box, 0);
  // The positions are for a smaller box, so the card grows away from its server.
  const growth = (way: number, size: number) => (clamp(way / 30, -1, 1) * (size - BOX_SIZE)) / 2;
  function* near(card: Omit<Box, 'x' | 'y'>): Generator<Spot | null> {
    const { width, height } = card;
    for (const { x, y } of clientPositions(geometry, own ? server : null)) {
      const inside = clamp(y + growth(y - at.y, height), height / 2, geometry.height - height / 2);
      for (const aside of [0, 24]) {
        const box = insideView({ ...card, x: x + growth(x - at.x, width + 2 * aside), y: inside }, geometry);
        yield isAtServer(box) ? [box] : null;
      }
    }
  }
  const isOffGapOnSide = (box: Box) => isOnSide(box) && isOffGap(box);
  const tests = { isAtServer, isNearest, isOnSide, isOffGapOnSide, isAnywhere: () => true };
  function* onGrid(cards: Omit<Box, 'x' | 'y'>[], test: keyof typeof tests): Generator<Spot> {
    for (const { width, height, lines = [] } of cards)
      for (const { x, y } of gridOf(geometry, { width, height }, at, `${server} ${test}`, tests[test]))
        yield [{ x, y, width, height, lines }];
  }
  const withServer = (...forms: ClientTexts[]) =>
    [...new Map(forms.map((texts) => [texts.join(), texts])).values()].flatMap((texts) =>
      cardsOf(server ? t.cluster.cardAt(heading, t.serverName(server)) : heading, texts, true),
    );
  function* denseNearServer(): Generator<Spot> {
    yield* onGrid(withServer(whole), 'isNearest');
    yield* onGrid(cardsOf(heading, whole, true), 'isAtServer');
  }
  const namedOnSide = () => onGrid(withServer(whole), 'isOffGapOnSide');
  return {
    *spots() {
      const cards = cardsOf(heading, whole, false);
      for (const card of cards) yield* near(card);
      yield* onGrid(cards, 'isAtServer');
    },
    fallbacks: [
      { spots: denseNearServer, prefers: isClearOfMessages },
      { spots: namedOnSide },
      { spots: () => onGrid(withServer(short), 'isOffGapOnSide') },
      { spots: () => onGrid(withServer(whole, short), 'isOnSide'), importance: IMPORTANCE.side },
      { spots: () => onGrid(withServer(whole, short), 'isOnSide'), isTight: true, prefers: isClearOfWalls },
      { spots: () => onGrid(withServer(whole, short), 'isAnywhere') },
      { spots: () => onGrid(withServer(['…', short[1]]), 'isAnywhere') },
    ],
    alternatives: [
      { spots: () => onGrid(cardsOf(heading, whole, false), 'isAtServer') },
      { spots: denseNearServer },
      { spots: namedOnSide },
      { spots: () => onGrid(withServer(whole), 'isAnywhere') },
      { spots: () => onGrid(withServer(whole), 'isAnywhere'), isTight: true, prefers: isClearOfWalls },
    ],
  };
}

/** A rectangle whose outline stays inside the size. */
const roundedRect = ({ width, height }: Pick<Box, 'width' | 'height'>, radius: number, name = ''): SVGTemplateResult =>
  svg`<rect class=${name} x=${1 - width / 2} y=${1 - height / 2} width=${width - 2} height=${height - 2} rx=${radius}></rect>`;

const positionCache = new WeakMap<Geometry, Map<number | null, readonly Point[]>>();

function clientPositions(geometry: Geometry, server: number | null): readonly Point[] {
  const known = positionCache.get(geometry) ?? new Map<number | null, readonly Point[]>();
  const points =
    known.get(server) ?? (server === null ? positionsAlongEdges(geometry) : positionsNearServer(geometry, server));
  positionCache.set(geometry, known.set(server, points));
  return points;
}

/**
 * Positions for a client, best first. Each is nearer to this server than to any other, so that the client's line
 * crosses no other server. Positions to the side of the ring are preferred.
 */
function positionsNearServer(geometry: Geometry, server: number): Point[] {
  const { places, radius, timer, width, height, beside = 0 } = geometry;
  const target = places.get(server) as Point;
  const side = target.x > (width - beside) / 2 + 1 ? 1 : -1;
  const edge = BOX_SIZE / 2 + MARGIN;
  return DISTANCES.flatMap((gap, rank) =>
    Array.from({ length: 16 }, (_, i) => {
      const far = radius + timer + gap;
      const cos = Math.cos((i * Math.PI) / 8);
      const sin = Math.sin((i * Math.PI) / 8);
      const x = Math.max(edge + 2, Math.min(target.x + side * far * cos, width - edge - 2));
      const y = Math.max(edge, Math.min(target.y + (target.y > height / 2 ? 1 : -1) * far * sin, height - edge));
      return { x, y, cost: rank + 1.5 * (1 - Math.abs(cos)) + (cos < -0.01 ? 0.7 : 0) + i / 100 };
    }),
  )
    .filter((point) =>
      [...places.values()].every(
        (other) => other === target || distance(point, other) > 1.15 * distance(point, target),
      ),
    )
    .sort((a, b) => a.cost - b.cost);
}

/** Positions along the left and right edges, for a client that has reached no server. */
const positionsAlongEdges = ({ width, height }: Geometry): Point[] =>
  [0, 0.2, 0.4, 0.6, 0.8, 1].flatMap((part) =>
    [0, width].map((x) => between({ x, y: BOX_SIZE / 2 + MARGIN }, { x, y: height - BOX_SIZE / 2 - MARGIN }, part)),
  );

const gridCache = new WeakMap<Geometry, Map<string, readonly Point[]>>();

/**
 * The places of the grid where a card covers no server and passes a test, the nearest to `at` first. The search is the slowest
 * part of a frame, so its result is kept under `name`, which must identify `at` and the test.
 */
function gridOf(geometry: Geometry, size: Size, at: Point, name: string, allows: (box: Box) => boolean) {
  const { width, height } = size;
  const known = gridCache.get(geometry) ?? new Map<string, readonly Point[]>();
  const key = `${name} ${width} ${height}`;
  const cached = known.get(key);
  if (cached) return cached;
  const centers = [...geometry.places.values()];
  const points: (Point & { away: number })[] = [];
  // One box object is reused, because there are thousands of places.
  const box = { x: 0, y: 0, width, height };
  const isCovered = (center: Point) => distanceTo(box, center) < geometry.radius;
  for (box.y = height / 2; box.y <= geometry.height - height / 2; box.y += GRID)
    for (let left = 0; left < geometry.width - width + GRID; left += GRID) {
      box.x = Math.min(left, geometry.width - width) + width / 2;
      if (!centers.some(isCovered) && allows(box))
        points.push({ x: box.x, y: box.y, away: (box.x - at.x) ** 2 + (box.y - at.y) ** 2 });
    }
  points.sort((a, b) => a.away - b.away);
  if (known.size >= MAX_GRIDS) known.clear();
  gridCache.set(geometry, known.set(key, points));
  return points;
}
