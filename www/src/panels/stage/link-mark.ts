import type { Strings } from '../../i18n/index.js';
import type { Frame } from '../../model/index.js';
import { isLossy, isSlow, type LinkQualities, type LinkQuality, qualityOf } from '../../model/stage-facts.js';
import type { Point, RingGeometry } from './geometry.js';
import { APART, alongLink, linkPath, tip, wordsBeside } from './link-path.js';
import { cross } from './message-mark.js';
import { Attributes, keep, svg, Text } from './svg.js';

/** How one direction is: what is wrong with it, and in which numbers. */
export interface WayState {
  cut: boolean;
  held: boolean;
  flapping: boolean;
  slow: boolean;
  lossy: boolean;
  /** In numbers, what differs from the network. */
  latencyMs: LinkQuality['latencyMs'] | null;
  lossPermille: number | null;
}

export function wayState(frame: Frame, links: LinkQualities, from: number, to: number): WayState {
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

/** One direction of a link, or both where they are alike. */
class Way {
  readonly #link: Element;
  /** Of all links, above all lines. */
  readonly #allWords: Element;
  readonly #parts = svg('g');
  readonly #words = svg('text');
  readonly #line = svg('path', { class: 'line' });
  readonly #tip = svg('path', { class: 'tip' });
  readonly #sign = svg('path', { class: 'sign' });
  readonly #lineAt = new Attributes(this.#line);
  readonly #tipAt = new Attributes(this.#tip);
  readonly #signAt = new Attributes(this.#sign);
  readonly #at = new Attributes(this.#parts);
  readonly #wordsAt = new Attributes(this.#words);
  readonly #text = new Text(this.#words);

  constructor(link: Element, allWords: Element) {
    this.#link = link;
    this.#allWords = allWords;
    this.#parts.append(this.#line);
  }

  hide(): void {
    keep(this.#parts, this.#link, false);
    keep(this.#words, this.#allWords, false);
  }

  show(state: WayState, from: Point, to: Point, alone: boolean, selected: boolean, t: Strings): void {
    const aside = alone ? 0 : APART;
    const sign = state.cut ? cross(5) : state.held ? BARS : state.flapping ? ZIGZAG : '';
    // A sign stands nearer to the server that cannot be reached.
    const middle = alongLink(from, to, aside, alone ? 0.5 : 0.66);
    this.#at.set('class', ['way', ...namesOf(state)].join(' '));
    this.#lineAt.set('d', linkPath(from, to, aside, state.slow));
    this.#signAt.set('d', sign);
    this.#signAt.set('transform', `translate(${middle.x.toFixed(1)} ${middle.y.toFixed(1)})`);
    const end = alongLink(from, to, aside, 0.78);
    this.#tipAt.set('d', tip(from, to));
    this.#tipAt.set('transform', `translate(${end.x.toFixed(1)} ${end.y.toFixed(1)})`);
    keep(this.#parts, this.#link, true);
    keep(this.#tip, this.#parts, !alone);
    keep(this.#sign, this.#parts, sign !== '');
    const told = t.cluster.linkQuality(state);
    this.#text.set(told);
    keep(this.#words, this.#allWords, told !== '');
    const words = alone ? wordsBeside(from, to, APART + 3, 0.5) : wordsBeside(from, to, 2 * APART + 3, 0.4);
    this.#wordsAt.set('class', `link-words ${words.anchor}${selected ? ' selected' : ''}`);
    this.#wordsAt.set('x', words.x.toFixed(1));
    this.#wordsAt.set('y', words.y.toFixed(1));
  }
}

const BARS = 'M-3 -6V6M3 -6V6';
const ZIGZAG = 'M-8 3L-4 -4L0 3L4 -4L8 3';
const USUAL: WayState = {
  cut: false,
  held: false,
  flapping: false,
  slow: false,
  lossy: false,
  latencyMs: null,
  lossPermille: null,
};

function namesOf(state: WayState): string[] {
  return (['cut', 'held', 'flapping', 'slow', 'lossy'] as const).filter((name) => state[name]);
}

/** The link between two servers: a line, or one for each direction where they differ. A plain one is left to `Mesh`. */
export class LinkMark {
  readonly element = svg('g', { part: 'link', tabindex: -1, role: 'button' });
  readonly #target = svg('path', { class: 'target' });
  readonly #words: Element;
  /** Most links never need them. */
  #there: Way | undefined;
  #back: Way | undefined;
  readonly #at = new Attributes(this.element);
  readonly a: number;
  readonly b: number;
  #from: Point = { x: 0, y: 0 };
  #to: Point = { x: 0, y: 0 };
  /** Its line, as long as nothing is to be said of it; otherwise empty. */
  plainPath = '';
  #shown = '';
  #faults = 0;
  #links: LinkQualities | null = null;

  /** What is unusual about it goes among the words of all links, in numbers. */
  constructor(a: number, b: number, words: Element) {
    this.a = a;
    this.b = b;
    this.element.dataset.link = `${a} ${b}`;
    this.element.append(this.#target);
    this.#words = words;
  }

  place(geometry: RingGeometry): void {
    this.#from = geometry.places[this.a - 1] ?? { x: 0, y: 0 };
    this.#to = geometry.places[this.b - 1] ?? this.#from;
    this.#target.setAttribute('d', linkPath(this.#from, this.#to, 0, false));
    this.#shown = '';
    this.#links = null;
  }

  /** Returns whether it has changed. */
  update(frame: Frame, links: LinkQualities, selected: boolean, t: Strings): boolean {
    const { a, b } = this;
    const [one, other] = [frame.link(a, b), frame.link(b, a)];
    const faults = Number(selected) + 2 * bits(one) + 16 * bits(other);
    // Three hundred links are asked at every frame.
    if (faults === this.#faults && links === this.#links) return false;
    this.#faults = faults;
    this.#links = links;
    const [there, back] = [qualityOf(links, a, b), qualityOf(links, b, a)];
    const key = `${faults} ${there.latencyMs} ${there.lossPermille} ${back.latencyMs} ${back.lossPermille}`;
    if (key === this.#shown) return false;
    this.#shown = key;
    const states = [wayState(frame, links, a, b), wayState(frame, links, b, a)] as const;
    const alike = JSON.stringify(states[0]) === JSON.stringify(states[1]);
    const whole = alike && JSON.stringify(states[0]) === JSON.stringify(USUAL);
    this.plainPath = whole && !selected ? linkPath(this.#from, this.#to, 0, false) : '';
    if (this.plainPath) this.#there?.hide();
    else {
      this.#there ??= new Way(this.element, this.#words);
      this.#there.show(states[0], this.#from, this.#to, alike, selected, t);
    }
    if (alike) this.#back?.hide();
    else {
      this.#back ??= new Way(this.element, this.#words);
      this.#back.show(states[1], this.#to, this.#from, false, selected, t);
    }
    const cut = states[0].cut && states[1].cut ? 'cut' : states[0].cut ? 'cut-there' : states[1].cut ? 'cut-back' : '';
    this.#at.set('class', `link ${whole ? 'whole' : 'special'} ${cut}${selected ? ' selected' : ''}`);
    this.#at.set('aria-label', t.cluster.linkLabel(a, b, ...states));
    this.#at.set('aria-pressed', String(selected));
    return true;
  }
}

function bits(link: { cut: number; held: number; flapping: number } | undefined): number {
  return link ? link.cut + 2 * link.held + 4 * link.flapping : 0;
}
