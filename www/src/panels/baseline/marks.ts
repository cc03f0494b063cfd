import { nothing, svg, type TemplateResult } from 'lit';
import type { ContrastMessage, ContrastServer } from '../../model/index.js';
import { type BaselineProps, roleOf } from './props.js';

interface Point {
  x: number;
  y: number;
}

/** Sizes in CSS pixels: a server's radius, a line of its label, and a message's distance from its link. */
export const RADIUS = 26;
export const LINE = 16;
const LANE = 10;
/** How many keys a server's label shows. */
const MAX_KEYS = 3;
/** A server and its label, which is beside S1 and otherwise outside the ring. */
export function serverMark(server: ContrastServer): TemplateResult {
  const role = roleOf(server);
  return svg`
    <circle class="halo" r=${RADIUS + 7}></circle>
    ${role === 'primary' ? svg`<path class="shape" d=${hexagon(RADIUS * 1.15)}></path>` : svg`<circle class="shape" r=${RADIUS}></circle>`}
    <text class="id" y="5" text-anchor="middle">S${server.id}</text>`;
}

/** The role and the values beside a server. The name of its button says the same. */
export function serverLabel({ words, view }: BaselineProps, server: ContrastServer): TemplateResult {
  const role = roleOf(server);
  const epoch = server.epoch === null || role === 'crashed' ? '' : ` · ${words.epoch(server.epoch)}`;
  const entries = Object.entries(server.state).slice(0, MAX_KEYS);
  const isBeside = server.id === 1;
  const isAbove = Math.cos((2 * Math.PI * (server.id - 1)) / view.servers.length) > 0.1;
  const height = entries.length * LINE;
  const [x, y] = isBeside ? [RADIUS + 14, -6 - height / 2] : [0, isAbove ? -RADIUS - 10 - height : RADIUS + LINE + 4];
  const values = entries.map(([key, value], i) => {
    const differs = view.servers.some((other) => other.state[key] !== value);
    return svg`<text class="value ${differs ? 'differs' : ''}" y=${LINE * (i + 1)}>${differs ? svg`<title>${words.differs}</title>⚠ ` : nothing}${key} = ${value}</text>`;
  });
  return svg`
    <g class="label" text-anchor=${isBeside ? 'start' : 'middle'} transform="translate(${x} ${y})">
      <text class="role">${words.role[role]}${epoch}</text>${values}
    </g>`;
}

export function linkMark(a: Point, b: Point, isCut: boolean, isHighlighted: boolean): TemplateResult {
  return svg`
    <line class="wire ${isCut ? 'cut' : ''} ${isHighlighted ? 'highlighted' : ''}" part="link" x1=${a.x} y1=${a.y} x2=${b.x} y2=${b.y}></line>
    ${isCut ? svg`<path class="cross" transform="translate(${(a.x + b.x) / 2} ${(a.y + b.y) / 2})" d="M-7 -7 7 7M-7 7 7 -7"></path>` : nothing}`;
}

/** A message travels from edge to edge, on the right of its link. One that is held back waits halfway. */
export function messageMark(
  { kind, about, sentMs, arrivesMs }: ContrastMessage,
  from: Point,
  to: Point,
  nowMs: number,
  hasLabel: boolean,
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
      ${hasLabel ? svg`<text y=${ux > 0 ? 19 : -11} text-anchor="middle">${kind} ${about}</text>` : svg`<title>${kind} ${about}</title>`}
    </g>`;
}

function hexagon(radius: number): string {
  const corners = Array.from({ length: 6 }, (_, i) => {
    const angle = (Math.PI / 3) * i;
    return `${(radius * Math.cos(angle)).toFixed(1)} ${(radius * Math.sin(angle)).toFixed(1)}`;
  });
  return `M${corners.join('L')}Z`;
}
