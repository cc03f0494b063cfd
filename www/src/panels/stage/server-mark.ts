import type { Strings } from '../../i18n/index.js';
import { type Appearance, appearance, countBits, type FrameServer, termTint } from '../../model/index.js';
import { widthOf } from '../../ui/figure/letters.js';
import { CROWD, type RingGeometry, SMALL, wordsBeyond } from './geometry.js';
import { tick } from './message-mark.js';
import { Attributes, keep, svg, Text } from './svg.js';

/** What is known of a server besides its state. */
export interface ServerNotes {
  selected: boolean;
  picked: boolean;
  /** It belongs to the quorum of the last election, of the last commit. */
  elected: boolean;
  commits: boolean;
  /** What it is in the cluster, unless that goes without saying. */
  member: Membership | null;
  /** Somebody else draws its timer. */
  timerPainted: boolean;
}

export type Membership = 'old' | 'new' | 'both' | 'learner' | 'outsider';

/** Between the term and the vote, and the size of the letters of the latter. */
const GAP = 4;
const VOTE_SIZE = 11.5;

/** One server of the ring: its role as shape, letter and word, its timer as an arc that runs out. */
export class ServerMark {
  readonly element = svg('g', { part: 'node', tabindex: -1, role: 'button' });
  /** The words around it. They are no part of the button, whose name says the same in a sentence. */
  readonly labels = svg('g', { 'aria-hidden': 'true' });
  readonly #timer = svg('circle', { class: 'timer', pathLength: 100 });
  readonly #track = svg('circle', { class: 'timer-track' });
  readonly #halo = svg('circle', { class: 'halo' });
  readonly #shape = svg('path', { class: 'shape' });
  readonly #sign = svg('path', { class: 'sign' });
  readonly #name = svg('text', { class: 'name' });
  readonly #letter = svg('text', { class: 'letter' });
  /** Its role, and below that its term and its vote. */
  readonly #words = svg('g');
  readonly #word = svg('text', { class: 'word' });
  readonly #chip = svg('rect', { class: 'term-chip', rx: 5, height: 17 });
  readonly #term = svg('text', { class: 'term' });
  readonly #vote = svg('text', { class: 'vote' });
  readonly #elected = svg('path', { class: 'badge elected' });
  readonly #commits = svg('path', { class: 'badge commits' });
  readonly #star = svg('path', { class: 'badge star' });
  readonly #shared = svg('circle', { class: 'shared-ring' });
  /** Its timer as it runs: where, how much of a turn is left, and a name for how it looks. */
  readonly timer = { element: this.#timer, face: '', x: 0, y: 0, radius: 0, left: 0 };
  /** Its badges; without a name for how they look there are none. */
  readonly badges = { middle: this.labels, parts: [this.#elected, this.#commits, this.#star], face: '', x: 0, y: 0 };
  readonly #at = new Attributes(this.element);
  readonly #labelsAt = new Attributes(this.labels);
  readonly #timerAt = new Attributes(this.#timer);
  readonly #chipAt = new Attributes(this.#chip);
  readonly #letterText = new Text(this.#letter);
  readonly #wordText = new Text(this.#word);
  #radius = 0;
  #isCrowded = false;
  #shown: Appearance | undefined;
  #told: string | undefined;

  constructor(id: number) {
    this.#name.textContent = `S${id}`;
    this.element.dataset.server = String(id);
    this.element.append(this.#shared, this.#halo, this.#track, this.#timer, this.#shape);
    this.#words.append(this.#word, this.#chip, this.#term, this.#vote);
    this.labels.append(this.#name, this.#letter, this.#words, this.#elected, this.#commits, this.#star);
  }

  place(geometry: RingGeometry, id: number): void {
    const { x, y } = geometry.places[id - 1] ?? { x: 0, y: 0 };
    const r = geometry.radius;
    for (const part of [this.element, this.labels]) {
      part.setAttribute('transform', `translate(${x.toFixed(1)} ${y.toFixed(1)})`);
    }
    for (const circle of [this.#timer, this.#track]) circle.setAttribute('r', String(r + geometry.timer));
    Object.assign(this.timer, { x, y, radius: r + geometry.timer });
    Object.assign(this.badges, { x, y });
    this.#timer.setAttribute('transform', 'rotate(-90)');
    const small = r < SMALL;
    this.#halo.setAttribute('r', String(r + (small ? geometry.timer + 3.5 : 12)));
    this.#shared.setAttribute('r', String(r + (small ? geometry.timer + 1 : 11)));
    this.#isCrowded = geometry.places.length >= CROWD;
    this.#placeBadges(r);
    this.#name.setAttribute('y', (r * (small ? 0.02 : 0.06)).toFixed(1));
    this.#name.setAttribute('font-size', (r * (small ? 0.68 : 0.44)).toFixed(1));
    this.#letter.setAttribute('y', (r * (small ? 0.5 : 0.54)).toFixed(1));
    this.#letter.setAttribute('font-size', (r * (small ? 0.52 : 0.3)).toFixed(1));
    const words = wordsBeyond(geometry, id);
    this.#words.setAttribute('transform', at(words.x, words.y));
    this.#chip.setAttribute('y', String(words.line - 12.5));
    for (const part of [this.#term, this.#vote]) part.setAttribute('y', String(words.line));
    if (r !== this.#radius) this.#shown = this.#told = undefined;
    this.#radius = r;
  }

  #placeBadges(r: number): void {
    const [x, y, s] = [0.84 * (r + 6), -0.66 * (r + 6), r < SMALL ? 5 : 7];
    this.#elected.setAttribute('d', `M${-s} ${-s}h${2 * s}v${2 * s}h${-2 * s}Z${tick(s * 0.55)}`);
    this.#commits.setAttribute('d', `M${-s} 0A${s} ${s} 0 1 1 ${s} 0A${s} ${s} 0 1 1 ${-s} 0Z${tick(s * 0.5)}`);
    this.#star.setAttribute('d', star(s * 1.2));
    this.#elected.setAttribute('transform', at(-x, y));
    this.#commits.setAttribute('transform', at(x, y));
    this.#star.setAttribute('transform', at(x, -y));
  }

  update(server: FrameServer, t: Strings, notes: ServerNotes): void {
    const { selected, picked, elected, commits, member } = notes;
    const look = appearance(server);
    if (look !== this.#shown) {
      this.#shown = look;
      this.#shape.setAttribute('d', shapeOf(look, this.#radius));
      const sign = signOf(look, this.#radius);
      this.#sign.setAttribute('d', sign);
      keep(this.#sign, this.element, sign !== '');
      this.#wordText.set(t.role[look]);
    }
    const size = this.#radius < SMALL ? ' small' : '';
    const outside = member === 'outsider' ? ' outsider' : '';
    const quorum = elected && commits ? ' elected commits shared' : elected ? ' elected' : commits ? ' commits' : '';
    this.#at.set(
      'class',
      `server ${look}${size}${selected ? ' selected' : ''}${picked ? ' picked' : ''}${outside}${quorum}`,
    );
    this.#labelsAt.set('class', `server labels ${look}${size}${outside}${quorum}${member ? ' member' : ''}`);
    this.badges.face = this.#isCrowded ? '' : quorum;
    this.#updateTimer(server, `${look}${outside}`, notes.timerPainted);

    const term = t.termShort(server.term);
    this.#letterText.set(size ? term : t.roleLetter[look]);
    this.#chipAt.set('class', `term-chip ${termTint(server.term)}`);
    this.#tell(term, voteLine(server, t) || (member ? t.cluster.memberShort[member] : ''));
    const said = t.cluster.serverNotes({ elected, commits, member, picked });
    this.#at.set('aria-label', [t.serverLabel(server, look), ...said].join(', '));
    this.#at.set('aria-pressed', String(selected));
  }

  /** The term and the vote side by side, in the middle together. A small server has its term inside. */
  #tell(term: string, vote: string): void {
    const told = `${term} ${vote}`;
    if (told === this.#told) return;
    this.#told = told;
    const width = 12 + term.length * 6.6;
    const left = -(width + (vote === '' ? 0 : GAP + widthOf(vote, VOTE_SIZE))) / 2;
    this.#term.textContent = term;
    this.#term.setAttribute('x', (left + width / 2).toFixed(1));
    this.#chip.setAttribute('width', width.toFixed(1));
    this.#chip.setAttribute('x', left.toFixed(1));
    this.#vote.textContent = vote;
    this.#vote.setAttribute('x', this.#radius < SMALL ? '0' : ((width + GAP) / 2).toFixed(1));
  }

  #updateTimer(server: FrameServer, look: string, isPainted: boolean): void {
    const { timerKind, timerTotalMs, timerRemainingMs, status } = server;
    const isRunning = timerKind !== 0 && status === 0 && timerTotalMs > 0;
    const kind = isRunning ? (timerKind === 1 ? 'election' : 'heartbeat') : 'none';
    this.timer.left = isRunning ? Math.min(1, timerRemainingMs / timerTotalMs) : 0;
    this.timer.face = `${look} ${kind}`;
    this.#timerAt.set('class', `timer ${kind}${isPainted ? ' painted' : ''}`);
    if (!isPainted) this.#timerAt.set('stroke-dasharray', `${(this.timer.left * 100).toFixed(1)} 101`);
  }
}

function voteLine(server: FrameServer, t: Strings): string {
  if (server.status === 1) return '';
  // While the configuration is joint, others vote as well.
  const { role, votesGranted, voters } = server;
  if (role === 1 || role === 2) return t.votes(countBits(votesGranted & voters), countBits(voters));
  return server.votedFor > 0 && server.votedFor !== server.id ? t.votedFor(server.votedFor) : '';
}

export function shapeOf(look: Appearance, r: number): string {
  switch (look) {
    case 'leader':
      return polygon(6, r * 1.06, Math.PI / 6);
    case 'candidate':
      return polygon(4, r * 1.16, 0);
    case 'preCandidate':
      return polygon(8, r * 1.02, Math.PI / 8);
    default:
      return circle(r);
  }
}

function signOf(look: Appearance, r: number): string {
  const s = r * 0.26;
  if (look === 'leader') {
    const y = -r * 0.62;
    return `M${-s} ${y + s * 0.5}L${-s} ${y - s * 0.5}L${-s * 0.45} ${y}L0 ${y - s * 0.8}L${s * 0.45} ${y}L${s} ${y - s * 0.5}L${s} ${y + s * 0.5}Z`;
  }
  if (look === 'crashed') {
    const d = r * 0.68;
    return `M${-d} ${-d}L${d} ${d}M${d} ${-d}L${-d} ${d}`;
  }
  if (look === 'paused') {
    const y = -r * 0.72;
    return `M${-s * 0.6} ${y}V${y + s * 1.1}M${s * 0.6} ${y}V${y + s * 1.1}`;
  }
  return '';
}

function at(x: number, y: number): string {
  return `translate(${x.toFixed(1)} ${y.toFixed(1)})`;
}

export function star(r: number): string {
  const points = Array.from({ length: 10 }, (_, i) => {
    const angle = (i * Math.PI) / 5 - Math.PI / 2;
    const out = i % 2 === 0 ? r : r * 0.45;
    return `${n(out * Math.cos(angle))} ${n(out * Math.sin(angle))}`;
  });
  return `M${points.join('L')}Z`;
}

function circle(r: number): string {
  return `M${-r} 0A${r} ${r} 0 1 1 ${r} 0A${r} ${r} 0 1 1 ${-r} 0Z`;
}

/** A polygon with softly rounded corners. */
function polygon(corners: number, r: number, turn: number): string {
  const point = (i: number) => {
    const angle = turn + (2 * Math.PI * i) / corners - Math.PI / 2;
    return { x: r * Math.cos(angle), y: r * Math.sin(angle) };
  };
  let path = '';
  for (let i = 0; i < corners; i++) {
    const [before, corner, after] = [point(i - 1), point(i), point(i + 1)];
    const soft = 0.16;
    const from = { x: corner.x + (before.x - corner.x) * soft, y: corner.y + (before.y - corner.y) * soft };
    const to = { x: corner.x + (after.x - corner.x) * soft, y: corner.y + (after.y - corner.y) * soft };
    path += `${i === 0 ? 'M' : 'L'}${n(from.x)} ${n(from.y)}Q${n(corner.x)} ${n(corner.y)} ${n(to.x)} ${n(to.y)}`;
  }
  return `${path}Z`;
}

function n(value: number): string {
  return value.toFixed(2);
}
