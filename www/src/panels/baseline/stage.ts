import { html, nothing, render, svg, type TemplateResult } from 'lit';
import type { ContrastWords } from '../../i18n/en-contrast.js';
import type { ContrastMessage, ContrastServer, ContrastView } from '../../model/index.js';
import { between, lane, type RingGeometry, ringGeometry } from './geometry.js';

/** The drawing's own units; it is scaled as a whole. */
const WIDTH = 480;
const HEIGHT = 350;
/** Copies written under a server; of more keys the first ones. */
const MAX_COPIES = 3;
const LINE = 17;

/** Servers of another design in a ring, each with its copies, and what they tell each other. */
export class ContrastStage {
  readonly #root: HTMLElement;
  readonly #t: ContrastWords;
  #geometry: RingGeometry | null = null;

  constructor(root: HTMLElement, t: ContrastWords) {
    this.#root = root;
    this.#t = t;
  }

  update(view: ContrastView): void {
    const { servers, messages, cut } = view;
    if (this.#geometry?.places.length !== servers.length)
      this.#geometry = ringGeometry(servers.length, WIDTH, HEIGHT - MAX_COPIES * LINE);
    const geometry = this.#geometry;
    const isCut = new Set(cut.map(([from, to]) => `${Math.min(from, to)} ${Math.max(from, to)}`));
    const pairs = servers.flatMap(({ id: a }) =>
      servers.filter(({ id }) => id > a).map(({ id: b }) => [a, b] as const),
    );
    render(
      html`
        <svg class="contrast-ring" viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" aria-label=${servers.map((server) => this.#inWords(server)).join('; ')}>
          ${pairs.map(([a, b]) => link(geometry, a, b, isCut.has(`${a} ${b}`)))}
          ${servers.map((server) => this.#server(server, servers, geometry))}
          ${messages.map((message) => letter(message, view.timeMs, geometry))}
        </svg>`,
      this.#root,
    );
  }

  #inWords(server: ContrastServer): string {
    const copies = Object.entries(server.state).map(([key, value]) => `${key} = ${value}`);
    return this.#t.server(server.id, this.#t.role[roleOf(server)], copies.join(', ') || this.#t.nothing);
  }

  #server(server: ContrastServer, all: readonly ContrastServer[], { places, radius: r }: RingGeometry): TemplateResult {
    const { x, y } = places[server.id - 1] ?? { x: 0, y: 0 };
    const role = roleOf(server);
    const epoch = server.epoch === null || role === 'crashed' ? '' : ` · ${this.#t.epoch(server.epoch)}`;
    return svg`
      <g class="server ${role}" transform="translate(${x} ${y})">
        ${role === 'primary' ? svg`<path class="shape" d=${hexagon(r * 1.08)}></path>` : svg`<circle class="shape" r=${r}></circle>`}
        <text class="name" y=${r * 0.18}>S${server.id}</text>
        <text class="role" y=${r + 18}>${this.#t.role[role]}${epoch}</text>
        ${Object.entries(server.state)
          .slice(0, MAX_COPIES)
          .map(([key, value], i) => {
            const differs = all.some((other) => other.state[key] !== value);
            return svg`<text class="copy ${differs ? 'differs' : ''}" y=${r + 18 + LINE * (i + 1)}>${differs ? svg`<title>${this.#t.differs}</title>` : nothing}${differs ? '⚠ ' : ''}${key} = ${value}</text>`;
          })}
      </g>`;
  }
}

export type ContrastRole = keyof ContrastWords['role'];

export function roleOf({ status, isPrimary, epoch }: ContrastServer): ContrastRole {
  if (status !== 'up') return status;
  if (isPrimary) return 'primary';
  return epoch === null ? 'replica' : 'backup';
}

function link({ places }: RingGeometry, a: number, b: number, cut: boolean): TemplateResult {
  const [from, to] = [places[a - 1] ?? { x: 0, y: 0 }, places[b - 1] ?? { x: 0, y: 0 }];
  const middle = between(from, to, 0.5);
  return svg`
    <line class="line ${cut ? 'cut' : ''}" x1=${from.x} y1=${from.y} x2=${to.x} y2=${to.y}></line>
    ${cut ? svg`<path class="cross" transform="translate(${middle.x} ${middle.y})" d="M-7 -7 7 7M-7 7 7 -7"></path>` : nothing}`;
}

/** A message where it is: what it is, and what it is about. */
function letter({ kind, about, from, to, sentMs, arrivesMs }: ContrastMessage, now: number, geometry: RingGeometry) {
  const { start, end } = lane(geometry, from, to);
  const way = arrivesMs === null ? 0.5 : (now - sentMs) / Math.max(arrivesMs - sentMs, Number.EPSILON);
  const { x, y } = between(start, end, Math.min(1, Math.max(0, way)));
  const isAnswer = kind === 'Stored' || kind === 'Fetched';
  return svg`
    <g class="letter ${isAnswer ? 'answer' : ''}" transform="translate(${x.toFixed(1)} ${y.toFixed(1)})">
      <path class="shape" d="M-8 -6H8V6H-8Z${isAnswer ? 'M-3.5 0 -1 2.5 3.5 -2.5' : ''}"></path>
      <text y="-10">${kind} ${about}</text>
    </g>`;
}

function hexagon(r: number): string {
  const corners = Array.from({ length: 6 }, (_, i) => {
    const angle = (Math.PI / 3) * i - Math.PI / 2;
    return `${(r * Math.cos(angle)).toFixed(1)} ${(r * Math.sin(angle)).toFixed(1)}`;
  });
  return `M${corners.join('L')}Z`;
}
