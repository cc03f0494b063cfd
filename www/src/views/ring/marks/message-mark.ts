import { type FrameMessage, KIND_NAMES } from '../../../analysis/index.js';
import type { CoreStrings } from '../../../i18n/index.js';
import type { Flight } from '../messages/flights.js';
import { svg } from '../svg.js';

export interface MessageState {
  selected: boolean;
  /** True if there is room to show the number of entries. */
  showsCount: boolean;
  cut: boolean;
  /** True if so many messages are in flight that their trails are not drawn. */
  dense: boolean;
  hasMenu: boolean;
}

/**
 * One message in flight. Vote requests are diamonds, heartbeats are hearts, other requests are boxes, and replies are circles
 * with a tick or a cross. From one frame to the next only its transform, its tail and the visibility of its number change.
 */
export class MessageMark {
  readonly element = svg('g', { part: 'message', tabindex: -1, role: 'button' });
  #tail: SVGLineElement | null = null;
  #count: SVGTextElement | null = null;
  /** A key of everything that its appearance depends on. The id is not enough, because another branch may reuse it. */
  #key = '';

  update(flight: Flight, t: CoreStrings, state: MessageState): void {
    const { id, kind, from, to, term, entries, success, arrivesMs } = flight.message;
    const classes = `${arrivesMs < 0 ? ' held' : ''}${state.cut ? ' cut' : ''}${state.selected ? ' selected' : ''}${flight.highlighted ? ' highlighted' : ''}${flight.emphasis ? ` ${flight.emphasis.classes}` : ''}`;
    const key = `${id} ${kind} ${from} ${to} ${term} ${entries} ${success} ${flight.width} ${flight.height} ${state.dense} ${flight.named} ${flight.isEmptyChunk} ${flight.name} ${flight.emphasis?.text}${classes}`;
    if (key !== this.#key) this.#build(flight, classes, t, state);
    this.#key = key;
    const [x, y] = [flight.x.toFixed(1), flight.y.toFixed(1)];
    // Hundreds of elements are restyled faster through the CSSOM than through an attribute.
    if (state.dense) this.element.style.transform = `translate(${x}px, ${y}px)`;
    else this.element.setAttribute('transform', `translate(${x} ${y})`);
    this.#count?.classList.toggle('left-out', !state.showsCount && !flight.emphasis);
    this.#tail?.setAttribute('x1', (flight.tail.x - flight.x).toFixed(1));
    this.#tail?.setAttribute('y1', (flight.tail.y - flight.y).toFixed(1));
  }

  #build(flight: Flight, classes: string, t: CoreStrings, state: MessageState): void {
    const { element } = this;
    const { message, name } = flight;
    const look = lookOf(message);
    const size = flight.height / 2;
    const count = flight.emphasis?.text ?? countText(message);
    const sign = signPath(look, message, size);
    element.removeAttribute(state.dense ? 'transform' : 'style');
    element.dataset.message = String(message.id);
    element.setAttribute('class', `message ${look.family} ${look.shape}${classes}`);
    element.setAttribute('aria-pressed', String(state.selected));
    if (state.hasMenu) element.setAttribute('aria-haspopup', 'menu');
    this.#tail = state.dense ? null : svg('line', { class: 'tail' });
    element.replaceChildren(svg('path', { class: 'shape', d: bodyPath(look.shape, size, flight.width) }));
    if (!state.dense || state.selected || flight.highlighted)
      element.prepend(
        flight.emphasis?.text
          ? svg('path', { class: 'target', d: bodyPath('box', size + 5, flight.width + 10) })
          : svg('circle', { class: 'target', r: size + 7 }),
      );
    if (this.#tail) element.prepend(this.#tail);
    if (sign) element.append(svg('path', { class: 'sign', d: sign }));
    this.#count = count ? svg('text', { class: 'label', 'aria-hidden': 'true' }) : null;
    if (this.#count) element.append(Object.assign(this.#count, { textContent: count }));
    const kind = flight.isEmptyChunk ? t.figure.emptyChunk : (KIND_NAMES[message.kind] ?? 'AppendEntries');
    // Users of voice control say the text that they see, so the accessible name starts with it.
    const visible = flight.named ? `${kind}, ${t.figure.term(message.term)}${count && ` ${count}`}: ` : '';
    const label = name
      ? `${name}, ${t.serverName(message.from)} → ${t.serverName(message.to)}`
      : visible + t.messageLabel(message, kind);
    element.setAttribute('aria-label', flight.emphasis?.text ? `${label}: ${count}` : label);
  }
}

/** What is written on a message: the number of its entries, if it carries any. */
export function countText(message: FrameMessage): string {
  const { shape, sign } = lookOf(message);
  return shape === 'box' && !sign ? `+${message.entries}` : '';
}

type Look = {
  family: 'vote' | 'prevote' | 'append';
  shape: 'diamond' | 'box' | 'heart' | 'reply';
  /** Drawn on a box in place of the number of entries. */
  sign?: keyof typeof SIGNS;
};

/** Signs on boxes; `s` is half the size of a message. */
export const SIGNS = {
  /** InstallSnapshot. */
  snapshot: (s: number): string => [-0.4, 0, 0.4].map((y) => `M${-s * 0.7} ${s * y}h${s * 1.4}`).join(''),
  /** TimeoutNow. */
  now: (s: number): string => `M${-s * 0.35} ${-s * 0.45}L${s * 0.4} 0L${-s * 0.35} ${s * 0.45}`,
  /** ReadIndex. */
  question: (s: number): string =>
    `M${-s * 0.3} ${-s * 0.25}A${s * 0.3} ${s * 0.3} 0 1 1 0 ${s * 0.05}V${s * 0.2}M0 ${s * 0.5}v${s * 0.05}`,
};

export function lookOf(message: { kind: number; entries: number }): Look {
  switch (message.kind) {
    case 0:
      return { family: 'vote', shape: 'diamond' };
    case 1:
      return { family: 'vote', shape: 'reply' };
    case 2:
      return { family: 'prevote', shape: 'diamond' };
    case 3:
      return { family: 'prevote', shape: 'reply' };
    case 4:
      return { family: 'append', shape: message.entries > 0 ? 'box' : 'heart' };
    case 6:
      return { family: 'append', shape: 'box', sign: 'snapshot' };
    case 8:
      return { family: 'vote', shape: 'box', sign: 'now' };
    case 9:
      return { family: 'append', shape: 'box', sign: 'question' };
    default:
      return { family: 'append', shape: 'reply' };
  }
}

/** The path of a message's shape. `s` is half the size of a message. `width` applies only to a box. */
export function bodyPath(shape: Look['shape'], s: number, width = s * 2.9): string {
  switch (shape) {
    case 'diamond':
      return `M0 ${-s * 1.15}L${s * 1.15} 0L0 ${s * 1.15}L${-s * 1.15} 0Z`;
    case 'box':
      return `M${3 - width / 2} ${-s}h${width - 6}q3 0 3 3v${s * 2 - 6}q0 3 -3 3h${6 - width}q-3 0 -3 -3v${6 - s * 2}q0 -3 3 -3Z`;
    case 'heart':
      return heart(s * 1.08);
    case 'reply':
      return `M${-s * 0.85} 0A${s * 0.85} ${s * 0.85} 0 1 1 ${s * 0.85} 0A${s * 0.85} ${s * 0.85} 0 1 1 ${-s * 0.85} 0Z`;
  }
}

export function signPath(look: Look, message: { success: number }, s: number): string {
  if (look.sign) return SIGNS[look.sign](s);
  if (look.shape === 'reply') return message.success === 0 ? cross(s * 0.36) : tick(s * 0.42);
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
