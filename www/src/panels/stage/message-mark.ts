import type { Strings } from '../../i18n/index.js';
import { type FrameMessage, KIND_NAMES } from '../../model/index.js';
import { type Lane, lane, type RingGeometry } from './geometry.js';
import { Attributes, keep, svg, Text, translation } from './svg.js';

/**
 * One message on its way: votes are diamonds, appends are boxes, other requests are boxes with a sign, replies are hollow
 * rings with a tick or a cross.
 */
export class MessageMark {
  readonly element = svg('g', { part: 'message', tabindex: -1, role: 'button' });
  readonly tail = svg('line', { class: 'tail' });
  readonly middle = svg('g');
  readonly #target = svg('circle', { class: 'target', r: 16 });
  readonly #shape = svg('path', { class: 'shape' });
  readonly #sign = svg('path', { class: 'sign' });
  readonly #label = svg('text', { class: 'label' });
  /** What it is to be known by; all but its tail. */
  readonly parts = [this.#shape, this.#sign, this.#label];
  readonly #at = new Attributes(this.element);
  readonly #middleAt = new Attributes(this.middle);
  readonly #place = translation(this.middle);
  readonly #tailAt = new Attributes(this.tail);
  readonly #targetAt = new Attributes(this.#target);
  readonly #shapeAt = new Attributes(this.#shape);
  readonly #signAt = new Attributes(this.#sign);
  readonly #labelAt = new Attributes(this.#label);
  readonly #labelText = new Text(this.#label);
  /** The drawing in which it was last seen. */
  turn = 0;
  /** Marks with the same face look the same, wherever they are. */
  face = '';
  lane: Lane = { from: 0, to: 0, start: { x: 0, y: 0 }, end: { x: 0, y: 0 } };
  /** How far it has come, and how much of its way it draws behind it, as parts of its lane. */
  progress = 0;
  trail = 0;
  x = 0;
  y = 0;
  #id = 0;
  /** What its look and its way depend on. */
  #kind = { kind: 4, entries: 0, success: 0, from: 0, to: 0, term: 0, sentMs: 0 };
  #geometry: RingGeometry | null = null;
  #state = '';
  #isDressed = false;
  #drawnTrail = -1;
  /** Frames for which it is still drawn here; 0: it is hidden. */
  #stays = 0;

  constructor() {
    this.#label.setAttribute('aria-hidden', 'true');
    this.middle.append(this.tail, this.#target, this.#shape);
    this.#middleAt.set('display', 'none');
    this.element.append(this.middle);
  }

  /** Learns what has become of its message. What does not change is written once. */
  update(message: FrameMessage, timeMs: number, geometry: RingGeometry, t: Strings, state: MessageState): void {
    if (!this.#is(message) || geometry !== this.#geometry) this.#become(message, geometry, t);
    const held = message.arrivesMs < 0;
    const { start, end } = this.lane;
    this.progress = state.still || held ? 0.5 : fraction(message, timeMs);
    this.trail = state.still ? this.progress : Math.min(this.progress, TAIL);
    this.x = start.x + (end.x - start.x) * this.progress;
    this.y = start.y + (end.y - start.y) * this.progress;
    const now = `${held ? ' held' : ''}${state.cut ? ' cut' : ''}${state.selected ? ' selected' : ''}`;
    if (now === this.#state) return;
    this.#state = now;
    this.#isDressed = false;
    this.face = `${message.kind} ${message.entries} ${message.success}${now}`;
    this.#at.set('aria-pressed', String(state.selected));
  }

  get isHidden(): boolean {
    return this.#stays === 0;
  }

  /** Shows it where it is; from frame to frame that is one transform. */
  draw(): void {
    if (this.#stays === 0) this.#middleAt.set('display', 'inline');
    this.#stays = HANDOVER_FRAMES;
    this.#move();
  }

  /** Leaves the drawing to a painter. It can still be reached with the keyboard, and read aloud. */
  leave(): void {
    if (this.#stays === 0) return;
    this.#stays--;
    if (this.#stays === 0) this.#middleAt.set('display', 'none');
    else this.#move();
  }

  /** Has no message any more, and waits in its place for another one. */
  rest(): void {
    this.#id = 0;
    this.#stays = 0;
    this.#middleAt.set('display', 'none');
    this.#at.set('data-message', null);
    this.#at.set('aria-hidden', 'true');
  }

  #move(): void {
    if (!this.#isDressed) this.#dress();
    this.#place.setTranslate(this.x, this.y);
    if (this.trail === this.#drawnTrail) return;
    this.#drawnTrail = this.trail;
    const { start, end } = this.lane;
    this.#tailAt.set('x1', (-(end.x - start.x) * this.trail).toFixed(1));
    this.#tailAt.set('y1', (-(end.y - start.y) * this.trail).toFixed(1));
  }

  /** On another branch another message may have the same number. */
  #is({ id, kind, entries, success, from, to, term, sentMs }: FrameMessage): boolean {
    const known = this.#kind;
    const isSame = id === this.#id && sentMs === known.sentMs && from === known.from && to === known.to;
    return (
      isSame && kind === known.kind && term === known.term && entries === known.entries && success === known.success
    );
  }

  #become(message: FrameMessage, geometry: RingGeometry, t: Strings): void {
    const { id, kind, entries, success, from, to, term, sentMs } = message;
    this.#id = id;
    this.#kind = { kind, entries, success, from, to, term, sentMs };
    this.#geometry = geometry;
    this.lane = lane(geometry, message.from, message.to);
    this.#state = 'new';
    // What was not seen here has nothing to hand over to a painter.
    this.#stays = Math.min(this.#stays, 1);
    this.#drawnTrail = -1;
    this.#at.set('data-message', String(id));
    this.#at.set('aria-hidden', null);
    this.#at.set('aria-label', t.messageLabel(message, KIND_NAMES[kind] ?? 'AppendEntries'));
  }

  /** Gives it the look of its message, for which there is no need as long as it is hidden. */
  #dress(): void {
    this.#isDressed = true;
    const size = this.#geometry?.message ?? 0;
    const { entries } = this.#kind;
    const look = lookOf(this.#kind);
    this.#at.set('class', `message ${look.family} ${look.shape}${this.#state}`);
    this.#shapeAt.set('d', bodyPath(look.shape, size));
    const sign = signPath(look, this.#kind, size);
    const label = look.shape === 'box' && entries > 0 ? `+${entries}` : '';
    keep(this.#sign, this.middle, sign !== '');
    keep(this.#label, this.middle, label !== '');
    this.#signAt.set('d', sign);
    this.#labelText.set(label);
    this.#labelAt.set('font-size', Math.min(11, size * 1.35).toFixed(1));
    this.#targetAt.set('r', String(size < 7 ? 12 : 16));
  }
}

/** What is painted is seen some frames later: until then an element stays where it is. */
export const HANDOVER_FRAMES = 3;
/** The part of its way that a message draws behind it. */
const TAIL = 0.16;

export interface MessageState {
  selected: boolean;
  cut: boolean;
  /** Nothing moves by itself: messages stand in the middle of their lane. */
  still: boolean;
}

type Look = {
  family: 'vote' | 'prevote' | 'append';
  shape: 'diamond' | 'box' | 'heart' | 'ring';
  /** What stands on a box instead of a number of entries. */
  sign?: keyof typeof SIGNS;
};

/** Signs on boxes, for half a box of this size. */
export const SIGNS = {
  /** A stack of lines: the state in place of the log. */
  snapshot: (s: number): string => [-0.4, 0, 0.4].map((y) => `M${-s * 0.7} ${s * y}h${s * 1.4}`).join(''),
  /** Forward: go and campaign. */
  now: (s: number): string => `M${-s * 0.35} ${-s * 0.45}L${s * 0.4} 0L${-s * 0.35} ${s * 0.45}`,
  /** A question: up to where may I read? */
  question: (s: number): string =>
    `M${-s * 0.3} ${-s * 0.25}A${s * 0.3} ${s * 0.3} 0 1 1 0 ${s * 0.05}V${s * 0.2}M0 ${s * 0.5}v${s * 0.05}`,
};

export function lookOf(message: { kind: number; entries: number }): Look {
  switch (message.kind) {
    case 0:
      return { family: 'vote', shape: 'diamond' };
    case 1:
      return { family: 'vote', shape: 'ring' };
    case 2:
      return { family: 'prevote', shape: 'diamond' };
    case 3:
      return { family: 'prevote', shape: 'ring' };
    case 4:
      return { family: 'append', shape: message.entries > 0 ? 'box' : 'heart' };
    case 6:
      return { family: 'append', shape: 'box', sign: 'snapshot' };
    case 8:
      return { family: 'vote', shape: 'box', sign: 'now' };
    case 9:
      return { family: 'append', shape: 'box', sign: 'question' };
    default:
      return { family: 'append', shape: 'ring' };
  }
}

function fraction(message: FrameMessage, timeMs: number): number {
  const whole = message.arrivesMs - message.sentMs;
  return whole > 0 ? Math.min(1, Math.max(0, (timeMs - message.sentMs) / whole)) : 1;
}

export function bodyPath(shape: Look['shape'], s: number): string {
  switch (shape) {
    case 'diamond':
      return `M0 ${-s * 1.15}L${s * 1.15} 0L0 ${s * 1.15}L${-s * 1.15} 0Z`;
    case 'box':
      return `M${-s * 1.25} ${-s * 0.85}h${s * 2.5}v${s * 1.7}h${-s * 2.5}Z`;
    case 'heart':
      return heart(s * 1.08);
    case 'ring':
      return `M${-s * 0.85} 0A${s * 0.85} ${s * 0.85} 0 1 1 ${s * 0.85} 0A${s * 0.85} ${s * 0.85} 0 1 1 ${-s * 0.85} 0Z`;
  }
}

function signPath(look: Look, message: { success: number }, s: number): string {
  if (look.sign) return SIGNS[look.sign](s);
  if (look.shape === 'ring') return message.success === 0 ? cross(s * 0.36) : tick(s * 0.42);
  if (look.shape === 'diamond') return `M${-s * 0.4} ${-s * 0.22}L0 ${s * 0.42}L${s * 0.4} ${-s * 0.22}`;
  return '';
}

function heart(s: number): string {
  const at = (x: number, y: number) => `${(x * s).toFixed(2)} ${(y * s).toFixed(2)}`;
  return `M${at(0, 0.9)}C${at(-1.35, 0)} ${at(-1.1, -0.95)} ${at(-0.52, -0.88)}Q${at(-0.12, -0.84)} ${at(0, -0.42)}Q${at(0.12, -0.84)} ${at(0.52, -0.88)}C${at(1.1, -0.95)} ${at(1.35, 0)} ${at(0, 0.9)}Z`;
}

export function tick(s: number): string {
  return `M${-s} 0L${-s * 0.25} ${s * 0.75}L${s} ${-s * 0.7}`;
}

export function cross(s: number): string {
  return `M${-s} ${-s}L${s} ${s}M${s} ${-s}L${-s} ${s}`;
}
