import type { Frame, FrameServer, Selection } from '../../model/index.js';
import { type Loss, NO_FACTS, type RingFacts } from '../../model/stage-facts.js';
import { afterPicture } from '../../ui/after-picture.js';
import { View, type ViewHost } from '../../ui/view.js';
import { CROWD, type RingGeometry, ringGeometry } from './geometry.js';
import { Gestures } from './gestures.js';
import { LinkMark } from './link-mark.js';
import { LossMark } from './loss-mark.js';
import { Mesh } from './mesh.js';
import { QuorumMarks } from './quorum-marks.js';
import { knowsMembers, Ribbon } from './ribbon.js';
import { type Membership, ServerMark } from './server-mark.js';
import { Attributes, keep, svg } from './svg.js';
import { Traffic } from './traffic.js';

/** In narrower or fuller rings only the link that is looked at says its numbers. */
const TIGHT_WIDTH = 420;
const TIGHT_SERVERS = 7;
/** From so many servers on a narrow ring is taller. */
const MANY = 6;
/** So many messages are a great part of all elements. */
const DENSE = 20;
/** Links that change in one picture; 25 servers have 300. */
const NEXT_LINKS = 75;

export interface RingState {
  frame: Frame;
  selection: Selection | null;
  /** Servers picked for one side of a partition, while that is being drawn. */
  picked: ReadonlySet<number> | null;
  /** The user prefers no motion. */
  still: boolean;
  playing: boolean;
  /** There is no room for what mends again: nothing is cut here. */
  compact: boolean;
  /** The quorums of the last election and commit are drawn. */
  quorums: boolean;
  /** Messages that were lost a moment ago. */
  losses: readonly Loss[];
  facts: RingFacts;
}

const NO_QUORUMS = NO_FACTS.quorums;

/**
 * The cluster as a ring, drawn anew every frame from a pool of SVG elements.
 *
 * Servers, messages and links share one tab stop; up and down move within it, and Enter selects. While a side of a
 * partition is being picked, Enter is left to the playground, which cuts.
 */
export class RingView extends View {
  readonly #svg = svg('svg', { role: 'group', part: 'stage', class: 'ring', opacity: 0 });
  readonly #svgAt = new Attributes(this.#svg);
  readonly #links = svg('g', { class: 'links' });
  readonly #servers = svg('g', { class: 'servers' });
  readonly #labels = svg('g');
  readonly #linkWords = svg('g', { 'aria-hidden': 'true' });
  readonly #losses = svg('g', { class: 'losses', 'aria-hidden': 'true' });
  readonly #ribbon = new Ribbon();
  readonly #mesh = new Mesh();
  readonly #quorums = new QuorumMarks();
  readonly #gestures: Gestures;
  readonly #traffic: Traffic;
  readonly #linkMarks: LinkMark[] = [];
  readonly #serverMarks: ServerMark[] = [];
  readonly #lossMarks: LossMark[] = [];
  readonly #resize: ResizeObserver;
  #geometry: RingGeometry = ringGeometry(0, 0, 0);
  #state: RingState | undefined;
  #stop: Element | null = null;
  #lossesShown = 0;
  /** No link and no message waits for a later picture. */
  #isWhole = true;

  constructor(host: ViewHost) {
    super(host);
    this.#traffic = new Traffic(this.root, this.t);
    this.#gestures = new Gestures(this.root, {
      geometry: () => this.#geometry,
      isOffered: () => this.#state?.compact === false,
      picking: () => this.#state?.picked != null,
      parted: (group) => this.#part(group),
      joined: (from, to) => this.emit('editLink', { a: from, b: to }),
    });
    this.#svg.append(this.#ribbon.element, this.#quorums.element, this.#mesh.element, this.#links, this.#servers);
    this.#svg.append(this.#labels, this.#linkWords, this.#losses, this.#traffic.element, this.#gestures.element);
    this.root.append(this.#svg);
    this.#resize = new ResizeObserver(() => this.#layOut() && this.#state && this.update(this.#state));
    this.#resize.observe(this.root);
    this.root.addEventListener('click', this.#onClick);
    this.root.addEventListener('keydown', this.#onKey);
  }

  /** Makes what stands for so many servers and their links, which the next update would do otherwise. It is not seen before that. */
  prepare(servers: number): void {
    if (this.#serverMarks.length !== servers) this.#populate(servers);
  }

  update(state: RingState): void {
    this.#state = state;
    const { frame, selection, picked } = state;
    this.prepare(frame.header.servers);
    if (this.#geometry.width === 0) this.#layOut();
    const quorums = state.quorums ? state.facts.quorums : NO_QUORUMS;
    const hasLinks = this.#updateLinks(state);
    this.#ribbon.update(frame);
    this.#quorums.update(quorums, this.#geometry);
    const known = knowsMembers(frame);
    const timerPainted = this.#traffic.begin(state);
    for (const [i, mark] of this.#serverMarks.entries()) {
      const server = frame.servers[i] as FrameServer;
      mark.update(server, this.t, {
        selected: selection?.kind === 'server' && selection.id === server.id,
        picked: picked?.has(server.id) ?? false,
        elected: quorums.election?.servers.includes(server.id) ?? false,
        commits: quorums.commit?.servers.includes(server.id) ?? false,
        member: known ? membership(server.member, frame.header.joint === 1) : null,
        timerPainted,
      });
    }
    this.root.part.toggle('dense', frame.header.servers >= CROWD || frame.header.messages >= DENSE);
    this.#svg.classList.toggle('picking', picked !== null);
    this.#svg.classList.toggle('drawable', !state.compact);
    this.#svgAt.set('opacity', null);
    this.#svgAt.set('aria-label', state.compact ? this.t.ringLabelCompact : this.t.ringLabel);
    const focused = this.#focused();
    this.#isWhole = this.#traffic.update(state, this.#geometry, this.#serverMarks, focused) && hasLinks;
    if (!this.#isWhole) afterPicture(() => this.#state === state && this.update(state));
    this.#updateLosses(state);
    // Whoever was at a message that has arrived goes on at a server.
    const isGone = focused !== null && !focused.isConnected;
    this.#updateTabStop(isGone ? null : focused);
    if (isGone) (this.#stop as SVGElement | null)?.focus({ preventScroll: true });
  }

  /** The drawing with everything in it, nothing of it painted; to be looked at before the next update. */
  pose(): Element {
    do if (this.#state) this.update({ ...this.#state, playing: false });
    while (!this.#isWhole);
    return this.#svg;
  }

  dispose(): void {
    this.#resize.disconnect();
    this.#traffic.dispose();
  }

  /** Returns whether all are up to date. */
  #updateLinks({ frame, facts, selection }: RingState): boolean {
    let left = NEXT_LINKS;
    for (const link of this.#linkMarks) {
      const selected = selection?.kind === 'link' && selection.a === link.a && selection.b === link.b;
      keep(link.element, this.#links, true);
      if (link.update(frame, facts.links, selected, this.t) && --left === 0) break;
    }
    if (left < NEXT_LINKS) this.#mesh.update(this.#linkMarks);
    return left > 0;
  }

  #updateLosses({ frame, losses }: RingState): void {
    for (const [i, loss] of losses.entries()) {
      let mark = this.#lossMarks[i];
      if (!mark) {
        mark = new LossMark();
        this.#lossMarks.push(mark);
      }
      if (i >= this.#lossesShown) this.#losses.append(mark.element);
      mark.update(loss, frame.header.timeMs, this.#geometry, this.t);
    }
    for (let i = losses.length; i < this.#lossesShown; i++) this.#lossMarks[i]?.element.remove();
    this.#lossesShown = losses.length;
  }

  #populate(servers: number): void {
    for (const layer of [this.#links, this.#linkWords, this.#servers]) layer.replaceChildren();
    this.#linkMarks.length = 0;
    this.#serverMarks.length = 0;
    this.#mesh.update([]);
    for (let a = 1; a <= servers; a++) {
      for (let b = a + 1; b <= servers; b++) this.#linkMarks.push(new LinkMark(a, b, this.#linkWords));
      this.#serverMarks.push(new ServerMark(a));
    }
    this.#servers.append(...this.#serverMarks.map(({ element }) => element));
    this.#labels.replaceChildren(...this.#serverMarks.map(({ labels }) => labels));
    this.#ribbon.populate(servers);
    this.#svg.classList.toggle('crowd', servers >= CROWD);
    this.#svg.classList.toggle('many', servers >= MANY);
    this.#geometry.width = 0;
  }

  /** Puts everything that stands still where there is room for it. Returns whether there is any. */
  #layOut(): boolean {
    const { width, height } = this.root.getBoundingClientRect();
    if (width === 0 || height === 0) return false;
    this.#svg.setAttribute('viewBox', `0 0 ${width} ${height}`);
    this.#svg.classList.toggle('tight', width < TIGHT_WIDTH || this.#serverMarks.length > TIGHT_SERVERS);
    this.#geometry = ringGeometry(this.#serverMarks.length, width, height);
    for (const link of this.#linkMarks) link.place(this.#geometry);
    for (const [i, mark] of this.#serverMarks.entries()) mark.place(this.#geometry, i + 1);
    this.#ribbon.place(this.#geometry);
    return true;
  }

  /** Exactly one mark can be reached with Tab: the focused one, else the selected one, else the first server. */
  #updateTabStop(focused: Element | null): void {
    const { selection } = this.#state ?? {};
    const stop = focused ?? (selection && this.#markOf(selection)?.element) ?? this.#serverMarks[0]?.element ?? null;
    if (stop === this.#stop) return;
    this.#stop?.setAttribute('tabindex', '-1');
    stop?.setAttribute('tabindex', '0');
    this.#stop = stop;
  }

  /** The mark that the keyboard is at. */
  #focused(): Element | null {
    return this.#svg.contains(this.focused) ? this.focused : null;
  }

  #markOf(selection: Selection): { element: Element } | undefined {
    switch (selection.kind) {
      case 'server':
        return this.#serverMarks[selection.id - 1];
      case 'message':
        return this.#traffic.markOf(selection.id);
      case 'link':
        return this.#linkMarks.find(({ a, b }) => a === selection.a && b === selection.b);
    }
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const marks = [...this.#servers.children, ...this.#traffic.elements, ...this.#links.children] as SVGElement[];
    const at = marks.indexOf(event.target as SVGElement);
    if (at < 0) return;
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      const next = (at + (event.key === 'ArrowDown' ? 1 : -1) + marks.length) % marks.length;
      marks[next]?.focus();
      this.#updateTabStop(this.#focused());
    } else if (/^[1-9]$/.test(event.key)) {
      // The playground selects it; the focus goes along, so that the next key is about the same server.
      this.#serverMarks[Number(event.key) - 1]?.element.focus();
      return;
    } else if (event.key === 'Enter' && !this.#state?.picked) {
      this.#pick(event.target as Element);
    } else {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  };

  readonly #onClick = (event: MouseEvent): void => {
    if (event.target instanceof Element) this.#pick(event.target);
  };

  #pick(target: Element): void {
    const mark = target.closest<SVGElement>('[data-server], [data-message], [data-link]');
    if (!mark) return;
    const { server, message, link } = mark.dataset;
    const picked = this.#state?.picked;
    if (server && picked) {
      const group = new Set(picked);
      if (!group.delete(Number(server))) group.add(Number(server));
      // The next one may be picked before this one is drawn.
      if (this.#state) this.#state.picked = group;
      this.emit(
        'pick',
        [...group].sort((a, b) => a - b),
      );
    } else if (server) this.emit('select', { kind: 'server', id: Number(server) });
    else if (message) this.emit('select', { kind: 'message', id: Number(message) });
    else if (link) {
      const [a = 0, b = 0] = link.split(' ').map(Number);
      this.emit('select', { kind: 'link', a, b });
    }
  }

  #part(group: number[]): void {
    const others = this.#serverMarks.map((_, i) => i + 1).filter((id) => !group.includes(id));
    this.emit('act', { type: 'partition', groups: [group, others] });
    this.emit('pick', null);
  }
}

/** What a server is in the cluster, where that does not go without saying. */
function membership(member: number, joint: boolean): Membership | null {
  if (member === 0) return 'outsider';
  if ((member & 3) === 0) return 'learner';
  if (!joint) return null;
  return member === 1 ? 'new' : member === 2 ? 'old' : 'both';
}
