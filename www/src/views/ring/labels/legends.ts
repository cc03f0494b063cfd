// The labels that belong to the whole cluster: the name of a partition, and the legends of the badges and the timers.

import { type SVGTemplateResult, svg } from 'lit';
import type { Frame } from '../../../analysis/index.js';
import type { Quorums } from '../../../analysis/ring-facts.js';
import { type TimerKind, timerOf } from '../../shared/cluster/server-shapes.js';
import type { Point } from '../geometry/geometry.js';
import { BADGES } from '../marks/server-mark.js';
import { translate } from '../svg.js';
import type { DrawnLabel, LabelContext } from './drawn-label.js';
import { type Box, IMPORTANCE, type Size, type Spot } from './placement.js';
import { alongWalls, baseline, MIN_FONT } from './spots.js';

const WALL_FONT = 12;
const WALL_HEIGHT = 18;
const KEY_ROW = 16;
/** The width that an item of a legend needs besides its text. */
const KEY_SYMBOL = 26;

export interface KeyLabel extends DrawnLabel {
  /** Its items at a spot, each with the center of its symbol. */
  rows(box: Box): (Point & { symbol: keyof typeof BADGES | TimerKind; text: string })[];
}

/** The name of a partition. `heal` is the size of the button below it, which is the spot's second box. */
export function wallLabel(at: Point, heal: Size | null, context: LabelContext): DrawnLabel {
  const { geometry, t, measure } = context;
  const [width, height] = [measure(t.cluster.wall, WALL_FONT) + 10, WALL_HEIGHT];
  const withButton = ([name]: Spot): Spot =>
    heal ? [name, { ...heal, x: name.x, y: name.y + (height + heal.height) / 2 + 1 }] : [name];
  return {
    key: 'wall',
    content: t.cluster.wall,
    importance: heal ? IMPORTANCE.highlighted : IMPORTANCE.term,
    prefers: context.isClearOfMessages,
    *spots() {
      for (const spot of alongWalls(at, { width, height }, geometry)) yield withButton(spot);
    },
    draw: ([box]) =>
      svg`<g transform=${translate(box)}><rect x=${-width / 2} y=${-height / 2} width=${width} height=${height} rx="9"></rect><text y="4">${t.cluster.wall}</text></g>`,
  };
}

/** The legend of the quorum badges: a column in a corner, or a row at the bottom of a narrow view. It is never left out. */
export function quorumKey({ election, commit }: Quorums, { geometry, t, measure }: LabelContext): KeyLabel {
  const words = t.cluster.quorumKey;
  const items: [keyof typeof BADGES, string][] = [];
  if (election) items.push(['elected', words.elected(election.leader)]);
  if (commit) items.push(['commits', words.commits(commit.index)]);
  if (election && commit) items.push(['star', words.both]);
  const widths = items.map(([, text]) => measure(text, MIN_FONT) + KEY_SYMBOL);
  const startOf = (i: number) => widths.slice(0, i).reduce((sum, width) => sum + width, 0);
  const row = { width: startOf(items.length), height: KEY_ROW };
  const column = { width: Math.max(0, ...widths), height: KEY_ROW * items.length };
  const rows = ({ x, y, width, height }: Box) =>
    items.map(([symbol, text], i) => ({
      symbol,
      text,
      x: x - width / 2 + 8 + (height > KEY_ROW ? 0 : startOf(i)),
      y: y - height / 2 + KEY_ROW * (0.5 + (height > KEY_ROW ? i : 0)),
    }));
  return {
    key: 'quorums',
    content: items.join(),
    importance: IMPORTANCE.role,
    spots: () => [
      corner(geometry.isWide || row.width > geometry.width ? column : row, geometry, false, false),
      ...[true, false].flatMap((isTop) => [false, true].map((isRight) => corner(column, geometry, isRight, isTop))),
    ],
    rows,
    draw: ([box]) => drawKey('quorum-key', rows(box)),
  };
}

/** The legend of the timers, if a corner is free. It names each kind that is drawn, or else calls them all timers. */
export function timerKey(frame: Frame, context: Pick<LabelContext, 'geometry' | 't' | 'measure'>): KeyLabel[] {
  const { geometry, t, measure } = context;
  const drawn = frame.servers.filter(({ id }) => geometry.places.has(id)).map((server) => timerOf(server)?.kind);
  const kinds = (['election', 'heartbeat'] as const).filter((kind) => drawn.includes(kind));
  if (kinds.length === 0) return [];
  const spots = [kinds.map((kind) => t.figure.timers[kind]), [t.figure.timers.any]].flatMap((lines) => {
    const width = Math.max(...lines.map((line) => measure(line, MIN_FONT))) + KEY_SYMBOL;
    const size = { width, height: KEY_ROW * lines.length, lines };
    return [true, false].flatMap((isTop) => [true, false].map((isRight) => corner(size, geometry, isRight, isTop)));
  });
  const rows: KeyLabel['rows'] = ({ x, y, width, height, lines = [] }) =>
    lines.map((text, i) => ({
      symbol: text === t.figure.timers.heartbeat ? 'heartbeat' : 'election',
      text,
      x: x - width / 2 + 8,
      y: y - height / 2 + KEY_ROW * (i + 0.5),
    }));
  const draw = ([box]: Spot) => drawKey('timer-key', rows(box));
  return [{ key: 'timers', content: kinds.join(), importance: IMPORTANCE.extra, spots: () => spots, rows, draw }];
}

const drawKey = (name: string, rows: ReturnType<KeyLabel['rows']>): SVGTemplateResult =>
  svg`<g class=${name} aria-hidden="true">${rows.map(
    ({ symbol, text, ...at }) =>
      svg`<g transform=${translate(at)}>${
        symbol === 'election' || symbol === 'heartbeat'
          ? svg`<path class="arc ${symbol}" d="M0 -5A5 5 0 1 1 -5 0"></path>`
          : svg`<path class="badge ${symbol}" d=${BADGES[symbol]}></path>`
      }<text x="11" y=${baseline(0, MIN_FONT)}>${text}</text></g>`,
  )}</g>`;

const corner = (size: Size, area: Size, isRight: boolean, isTop: boolean): Spot => [
  {
    ...size,
    x: isRight ? area.width - size.width / 2 : size.width / 2,
    y: isTop ? size.height / 2 + 2 : area.height - size.height / 2 - 3,
  },
];
