import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { Frame, Selection } from '../../../analysis/index.js';
import {
  isLossy,
  isSlow,
  isSpecial,
  type LinkQualities,
  qualityOf,
  type WayState,
} from '../../../analysis/ring-facts.js';
import type { CoreStrings } from '../../../i18n/index.js';
import { type Highlight, targetsOf } from '../../../scenario/presentation/highlight.js';
import { type Geometry, type Point, serverPosition } from '../geometry/geometry.js';
import { APART, alongLink, besideLink, linkPath, tip } from '../geometry/link-path.js';
import { distance } from '../geometry/walls.js';
import type { DrawnLabel, LabelContext } from '../labels/drawn-label.js';
import { IMPORTANCE } from '../labels/placement.js';
import { baseline, MIN_FONT, sizeOf } from '../labels/spots.js';
import type { RingStyle } from '../style.js';
import { translate } from '../svg.js';
import { cross } from './message-mark.js';

const BARS = 'M-3 -6V6M3 -6V6';
const ZIGZAG = 'M-8 3L-4 -4L0 3L4 -4L8 3';
/** Where a direction has its arrowhead, as a fraction of the link, unless that is under the receiver. */
const TIP_AT = 0.78;
/** The least room between an arrowhead and its receiver, and between it and the sign. */
const TIP_GAP_PX = 4;
const SIGN_GAP_PX = 14;
/** A fault in only one direction has its sign nearer to the receiver. */
const ONE_WAY_SIGN_AT = 0.66;
/** In a view that is narrower or has more servers than this, only a selected or highlighted link shows its latency and loss. */
const TIGHT_WIDTH = 420;
const TIGHT_SERVERS = 7;
/** In a figure, which no reader need tap, up to this many directions show them in any view. */
const FEW_DIRECTIONS = 4;
const FAULTS = ['cut', 'held', 'flapping', 'slow', 'lossy'] as const;

/** One line of a link, as the figure and the poster draw it. */
export interface Way {
  faults: (typeof FAULTS)[number][];
  line: string;
  /** The arrowhead, if the line stands for only one direction, and the sign of its fault. */
  symbols: { name: 'tip' | 'sign'; d: string; at: Point }[];
}

export interface LinksState {
  frame: Frame;
  links: LinkQualities;
  selection: Selection | null;
  highlight: Highlight;
  interactive: boolean;
  style: RingStyle;
}

export function directionState(
  { frame, links }: Pick<LinksState, 'frame' | 'links'>,
  from: number,
  to: number,
): WayState {
  const link = frame.link(from, to);
  const { usual } = links;
  const quality = qualityOf(links, from, to);
  const { latencyMs, lossPermille } = quality;
  return {
    cut: link?.cut === 1,
    held: link?.held === 1,
    flapping: link?.flapping === 1,
    slow: isSlow(quality, usual),
    lossy: isLossy(quality, usual),
    latencyMs: latencyMs.some((ms, i) => ms !== usual.latencyMs[i]) ? latencyMs : null,
    lossPermille: lossPermille === usual.lossPermille ? null : lossPermille,
  };
}

export function describeLink(a: number, b: number, state: LinksState, geometry: Geometry) {
  const { selection } = state;
  const selected = selection?.kind === 'link' && selection.a === a && selection.b === b;
  const highlighted = targetsOf(state.highlight, 'link').some((link) => link.a === a && link.b === b);
  const from = serverPosition(geometry, a);
  const to = serverPosition(geometry, b);
  const there = directionState(state, a, b);
  const back = directionState(state, b, a);
  const isAlike = JSON.stringify(there) === JSON.stringify(back);
  const ways: [WayState, Point, Point][] = [[there, from, to]];
  if (!isAlike) ways.push([back, to, from]);
  const isWalled =
    geometry.walls.length > 0 && !geometry.groups.some((group) => group.includes(a) && group.includes(b));
  const isWhole = isAlike && Object.values(there).every((value) => value === false || value === null);
  return { selected, highlighted, from, to, there, back, isAlike, ways, isWalled, isWhole };
}

/** The lines of a link: one, or one for each direction if they differ. */
export function waysOf({ ways, isAlike }: ReturnType<typeof describeLink>, { radius }: Geometry): Way[] {
  const aside = isAlike ? 0 : APART;
  return ways.map(([state, from, to]) => {
    const length = distance(from, to);
    const tipAt = Math.min(TIP_AT, 1 - (radius + TIP_GAP_PX) / length);
    const signAt = isAlike ? 0.5 : Math.min(ONE_WAY_SIGN_AT, tipAt - SIGN_GAP_PX / length);
    const sign = state.cut ? cross(5) : state.held ? BARS : state.flapping ? ZIGZAG : '';
    const symbols: Way['symbols'] = [
      { name: 'tip', d: isAlike ? '' : tip(from, to), at: alongLink(from, to, aside, tipAt) },
      { name: 'sign', d: sign, at: alongLink(from, to, aside, signAt) },
    ];
    return {
      faults: FAULTS.filter((name) => state[name]),
      line: linkPath(from, to, aside, state.slow),
      symbols: symbols.filter(({ d }) => d),
    };
  });
}

/** The link between two servers. See `unlinkedServers` for `unlinked`. */
export function linkMark(
  a: number,
  b: number,
  state: LinksState,
  geometry: Geometry,
  t: CoreStrings,
  unlinked: readonly number[],
) {
  const { interactive } = state;
  const link = describeLink(a, b, state, geometry);
  const { selected, highlighted, from, to, there, back, isWalled, isWhole } = link;
  const cut = there.cut && back.cut ? 'cut' : there.cut ? 'cut-there' : back.cut ? 'cut-back' : '';
  const classes = [
    'link',
    isWhole ? 'whole' : 'special',
    cut,
    isWalled && 'walled',
    isWhole && (unlinked.includes(a) || unlinked.includes(b)) && 'unused',
    selected && 'selected',
    highlighted && 'highlighted',
  ];
  const line = svg`<g part="link" role="button" tabindex="-1" data-link="${a} ${b}" class=${classes.filter(Boolean).join(' ')}
      aria-hidden=${state.style.speaksOfServers && isWhole && !highlighted ? 'true' : nothing}
      aria-label=${t.cluster.linkLabel(a, b, there, back)} aria-pressed=${selected} aria-haspopup=${interactive ? 'menu' : nothing}>
    <path class="target" d=${linkPath(from, to, 0, false)}></path>
    ${waysOf(link, geometry).map(drawWay)}
  </g>`;
  return { key: `${a} ${b}`, line };
}

/** The latency and loss of the links that differ from the rest of the network. */
export function linkLabels(state: LinksState, context: LabelContext): DrawnLabel[] {
  const { geometry, t, measure } = context;
  const { links } = state;
  const ids = links.special.size > 0 ? [...geometry.places.keys()] : [];
  const areFew = state.style.matchesPoster && links.special.size <= FEW_DIRECTIONS;
  const isTight = !areFew && (geometry.width < TIGHT_WIDTH || ids.length > TIGHT_SERVERS);
  const differs = (from: number, to: number) => isSpecial(qualityOf(links, from, to), links.usual);
  const labelsOf = (a: number, b: number): DrawnLabel[] => {
    const { selected, highlighted, isAlike, ways, isWalled } = describeLink(a, b, state, geometry);
    const isMeant = selected || highlighted;
    if (isWalled || (isTight && !isMeant)) return [];
    return ways.flatMap(([quality, from, to], i): DrawnLabel | [] => {
      const text = t.cluster.linkQuality(quality);
      if (text === '') return [];
      return {
        key: `link ${a} ${b} ${i}`,
        importance: isMeant ? IMPORTANCE.highlighted : IMPORTANCE.extra,
        content: text,
        prefers: context.isClearOfMessages,
        spots: () => besideLink(from, to, sizeOf(measure, text, MIN_FONT), isAlike),
        draw: ([{ x, y }]) => svg`<text class="link-words" x=${x.toFixed(1)} y=${baseline(y, MIN_FONT)}>${text}</text>`,
      };
    });
  };
  return ids.flatMap((a) => ids.flatMap((b) => (a < b && (differs(a, b) || differs(b, a)) ? labelsOf(a, b) : [])));
}

function drawWay({ faults, line, symbols }: Way): SVGTemplateResult {
  return svg`<g class=${['way', ...faults].join(' ')}>
    <path class="line" d=${line}></path>
    ${symbols.map(({ name, d, at }) => svg`<path class=${name} d=${d} transform=${translate(at)}></path>`)}
  </g>`;
}
