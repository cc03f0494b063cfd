import { html, nothing, render, svg, type TemplateResult } from 'lit';
import type { ContrastWords } from '../../i18n/en/contrast.js';
import type { ContrastMessage, ContrastServer, ContrastView } from '../../model/index.js';
import { linksOf, roleOf, valuesOf } from './props.js';

interface Point {
  x: number;
  y: number;
}

/** Sizes in CSS pixels: a server's radius, a line of its label, and a message's distance from its link. */
const RADIUS = 26;
const LINE = 16;
const LANE = 10;
/** How many keys a server's label shows. */
const MAX_KEYS = 3;
/** On a stage at least this wide, labels are beside the servers instead of below them. */
const WIDE = 600;

/** The servers of a baseline design with their values, the links, and the messages in flight. */
export class BaselineStage {
  readonly #root: HTMLElement;
  readonly #words: ContrastWords;
  readonly #observer: ResizeObserver;
  #size: { width: number; height: number };

  /** `invalidate` asks for another `update`. */
  constructor(root: HTMLElement, words: ContrastWords, invalidate: () => void) {
    this.#root = root;
    this.#words = words;
    const measure = () => ({ width: root.clientWidth, height: root.clientHeight });
    this.#size = measure();
    this.#observer = new ResizeObserver(() => {
      this.#size = measure();
      invalidate();
    });
    this.#observer.observe(root);
  }

  update(view: ContrastView): void {
    const { servers, messages, timeMs } = view;
    const places = this.#places(servers.length);
    const at = (id: number) => places[id - 1] as Point;
    render(
      html`
        <svg class="baseline-stage" part="stage" role="img" aria-label=${servers.map((server) => this.#describe(server)).join('; ')}>
          ${linksOf(view).map(({ a, b, isCut }) => link(at(a), at(b), isCut))}
          ${servers.map((server) => this.#server(server, servers, at(server.id)))}
          ${messages.map((one) => message(one, at(one.from), at(one.to), timeMs))}
        </svg>`,
      this.#root,
    );
  }

  dispose(): void {
    this.#observer.disconnect();
  }

  /** The corners of a regular polygon with S1 on top, stretched to fill the stage. */
  #places(count: number): Point[] {
    const { width, height } = this.#size;
    const isWide = width >= WIDE;
    const angles = Array.from({ length: count }, (_, i) => (2 * Math.PI * i) / count);
    const depth = Math.max(1, ...angles.map((angle) => 1 - Math.cos(angle)));
    const top = RADIUS + 16;
    const bottom = height - RADIUS - (isWide ? 12 : 3 * LINE);
    const rx = Math.min(width / 2 - (isWide ? 150 : 45), height);
    return angles.map((angle) => ({
      x: width / 2 + rx * Math.sin(angle),
      y: top + ((bottom - top) * (1 - Math.cos(angle))) / depth,
    }));
  }

  #describe(server: ContrastServer): string {
    const words = this.#words;
    return words.server(server.id, words.role[roleOf(server)], valuesOf(server).join(', ') || words.noData);
  }

  #server(server: ContrastServer, all: readonly ContrastServer[], { x, y }: Point): TemplateResult {
    const words = this.#words;
    const { width } = this.#size;
    const role = roleOf(server);
    const epoch = server.epoch === null || role === 'crashed' ? '' : ` · ${words.epoch(server.epoch)}`;
    const entries = Object.entries(server.state).slice(0, MAX_KEYS);
    const side = width < WIDE && server.id > 1 ? 0 : x < width / 2 - 1 ? -1 : 1;
    const labelY = side === 0 ? RADIUS + LINE : 4 - (entries.length * LINE) / 2 - (server.id === 1 ? 10 : 0);
    const values = entries.map(([key, value], i) => {
      const differs = all.some((other) => other.state[key] !== value);
      return svg`<text class="value ${differs ? 'differs' : ''}" y=${LINE * (i + 1)}>${differs ? svg`<title>${words.differs}</title>⚠ ` : nothing}${key} = ${value}</text>`;
    });
    return svg`
      <g class="replica-mark ${role}" part="node" transform="translate(${x} ${y})">
        ${role === 'primary' ? svg`<path class="shape" d=${hexagon(RADIUS * 1.15)}></path>` : svg`<circle class="shape" r=${RADIUS}></circle>`}
        <text class="id" y="5" text-anchor="middle">S${server.id}</text>
        <g class="label" text-anchor=${['end', 'middle', 'start'][side + 1]} transform="translate(${side * (RADIUS + 12)} ${labelY})">
          <text class="role">${words.role[role]}${epoch}</text>${values}
        </g>
      </g>`;
  }
}

function link(a: Point, b: Point, isCut: boolean): TemplateResult {
  return svg`
    <line class="wire ${isCut ? 'cut' : ''}" part="link" x1=${a.x} y1=${a.y} x2=${b.x} y2=${b.y}></line>
    ${isCut ? svg`<path class="cross" transform="translate(${(a.x + b.x) / 2} ${(a.y + b.y) / 2})" d="M-7 -7 7 7M-7 7 7 -7"></path>` : nothing}`;
}

/** A message travels from edge to edge, on the right of its link. One that is held back waits halfway. */
function message(
  { kind, about, sentMs, arrivesMs }: ContrastMessage,
  from: Point,
  to: Point,
  nowMs: number,
): TemplateResult {
  const progress = arrivesMs === null ? 0.5 : (nowMs - sentMs) / Math.max(arrivesMs - sentMs, Number.EPSILON);
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const [ux, uy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const margin = RADIUS + 12;
  const along = margin + (length - 2 * margin) * Math.min(1, Math.max(0, progress));
  const [x, y] = [from.x + ux * along - uy * LANE, from.y + uy * along + ux * LANE];
  const isReply = kind === 'Stored' || kind === 'Fetched';
  return svg`
    <g class="packet ${isReply ? 'reply' : ''}" part="message" transform="translate(${x.toFixed(1)} ${y.toFixed(1)})">
      <rect class="shape" x="-9" y="-6" width="18" height="12" rx="3"></rect>
      <text y=${ux > 0 ? 19 : -11} text-anchor="middle">${kind} ${about}</text>
    </g>`;
}

function hexagon(radius: number): string {
  const corners = Array.from({ length: 6 }, (_, i) => {
    const angle = (Math.PI / 3) * i;
    return `${(radius * Math.cos(angle)).toFixed(1)} ${(radius * Math.sin(angle)).toFixed(1)}`;
  });
  return `M${corners.join('L')}Z`;
}
