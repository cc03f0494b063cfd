import { nothing, render, type SVGTemplateResult, svg as template } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Selection } from '../../analysis/index.js';
import type { ClientFact, Quorums } from '../../analysis/ring-facts.js';
import type { CoreStrings } from '../../i18n/index.js';
import { serverNames } from '../../i18n/named.js';
import { spokenNotes } from '../../scenario/presentation/notes.js';
import { isRepeatedClick } from '../../ui/controls/double-click.js';
import { unlinkedServers } from '../../ui/describe-server.js';
import { markView, THEME } from '../../ui/graphics/mark-view.js';
import { measureIn, measureInPost } from '../../ui/graphics/measure.js';
import { View, type ViewHost } from '../../ui/view.js';
import { hasModifier, isComposing } from '../../util/key-event.js';
import { shortcutKey } from '../../util/shortcut-key.js';
import {
  blend,
  CROWD,
  fullHeight,
  type Geometry,
  type LayoutPlan,
  layOut,
  layOutInPost,
  polygonPath,
  rescaled,
} from './geometry/geometry.js';
import type { LaterServers } from './geometry/later-servers.js';
import type { EditedRing, NetworkEditor } from './input/network-editor.js';
import { annotationMarks } from './labels/annotations.js';
import { type DrawnLabel, drawLabel } from './labels/drawn-label.js';
import type { Box } from './labels/placement.js';
import { drawNote, serverText } from './labels/server-labels.js';
import type { Measure } from './labels/spots.js';
import { CLIENT_COUNT } from './marks/client-count.js';
import { linkMark } from './marks/link-mark.js';
import { drawLoss } from './marks/loss-mark.js';
import { serverMark } from './marks/server-mark.js';
import type { emphasize } from './messages/emphasis.js';
import { Traffic } from './messages/traffic.js';
import { buildScene, planOf, type RingScene, type SceneState } from './scene.js';
import { NOTE } from './states.js';
import { svg } from './svg.js';
import { placeVoterTable } from './voters/place.js';
import type { VoterState } from './voters/slot.js';

/** From this number of messages on, the view has the part `dense`. */
const DENSE = 20;
/** How long servers take to move to new places. */
const MOVE_MS = 320;
const MARKS = '[data-server], [data-message], [data-link]';

export interface RingState extends SceneState {
  /** If true, servers jump to new positions without animation. */
  jumps: boolean;
  /** If true, a drag makes a partition or edits a link. */
  hasGestures: boolean;
  /** Servers that join later in the story. */
  reserved: readonly number[];
  voters: VoterState;
}

export interface RingHooks {
  /** Absent in a view that is not interactive. */
  editor?(ring: EditedRing): NetworkEditor;
  /** The Sandbox's layout, and the islands that it may have. */
  round?: { layOut(plan: LayoutPlan): Geometry; drawIslands(scene: RingScene): SVGTemplateResult };
  /** How the view differs in free play. `applies` says whether the current run is one. */
  freePlay?: {
    applies(): boolean;
    slide(from: Geometry, to: Geometry, elapsedMs: number): Geometry | undefined;
    isRecent(client: ClientFact, timeMs: number): boolean;
    clearLosses: SceneState['clearLosses'];
    emphasisOf: ReturnType<typeof emphasize>;
  };
  laterServers?(geometry: Geometry, measure: Measure): LaterServers | null;
  /** Asks for another `update`. */
  invalidate(): void;
  /** Handles a click or Enter on a server, instead of selecting it. */
  onServer?(id: number): void;
  /** Opens or closes the menu of what has just been selected. `at` is the click's position in the viewport. */
  toggleMenu(selection: Selection, mark: SVGElement, at: DOMRect | null): void;
}

/**
 * The cluster as an SVG drawing.
 *
 * Servers, messages and links share one tab stop. Up and down move within it, and Enter selects and opens the menu. While one
 * side of a partition is being picked, Enter is left to the shell, which makes the partition.
 */
export class RingView extends View<CoreStrings> {
  readonly svg = svg('svg', { role: 'group', part: 'stage', class: 'ring' });
  readonly #back = svg('g', { 'aria-hidden': 'true' });
  readonly #later = svg('g');
  readonly #links = svg('g', { class: 'links' });
  readonly #front = svg('g');
  /** This layer is above the messages, which would otherwise hide a server's name as they pass. */
  readonly #names = svg('g', { 'aria-hidden': 'true' });
  readonly #notes = svg('g');
  readonly #voters = svg('g');
  readonly #editor: NetworkEditor | undefined;
  readonly #traffic = new Traffic();
  readonly #hooks: RingHooks;
  readonly #resize: ResizeObserver;
  #state: RingState | undefined;
  #size = { width: 0, height: 0 };
  #hasFooter = false;
  #measureText: Measure | undefined;
  #scene: RingScene | undefined;
  /** The elements that lie over the view, and their boxes as fractions of it. */
  readonly #controls = new Set<Element>();
  #controlBoxes: Box[] = [];
  /** The layout that is drawn, interpolated between `from` and `to`. */
  #geometry = layOut({ ...this.#size, groups: [], hasFooter: false });
  #move = { plan: '', from: this.#geometry, to: this.#geometry, startedAt: 0 };
  /** The inputs from which the links were last drawn. */
  #linkInputs: readonly unknown[] = [];
  #tabStop: Element | null = null;
  /** The message that the pointer last went down on. It may have moved away by the time of the click. */
  #pressed: SVGElement | null = null;

  constructor(host: ViewHost<CoreStrings>, hooks: RingHooks) {
    super(host);
    this.#hooks = hooks;
    this.svg.append(
      this.#back,
      this.#links,
      this.#later,
      this.#front,
      this.#traffic.element,
      this.#names,
      this.#notes,
      this.#voters,
    );
    this.root.append(this.svg);
    this.#editor = hooks.editor?.({
      root: this.root,
      svg: this.svg,
      geometry: () => this.#geometry,
      openLinkMenu: (a, b) => {
        const link = this.#markOf({ kind: 'link', a, b });
        if (link) this.#activate(link, null);
      },
    });
    this.#resize = new ResizeObserver(this.#remeasure);
    this.#resize.observe(this.root);
    document.fonts.addEventListener('loadingdone', this.#remeasure);
    this.svg.addEventListener('pointerdown', ({ target }) => {
      this.#pressed = (target as Element).closest('[data-message]');
    });
    this.svg.addEventListener('click', this.#onClick);
    this.svg.addEventListener('contextmenu', this.#onClick);
    this.svg.addEventListener('keydown', this.#onKey);
  }

  update(state: RingState): void {
    this.#state = state;
    const { frame } = state;
    if (this.#size.width === 0) this.#measure();
    const names = serverNames(frame.header.servers, this.t);
    const geometry = this.#layOut(state, names);
    const count = geometry.places.size;
    const focused = this.#focusedMark();
    this.root.part.toggle('dense', count >= CROWD || frame.header.messages >= DENSE);
    this.svg.classList.toggle('crowd', count >= CROWD);
    this.svg.classList.toggle('has-islands', geometry.islands !== undefined);
    this.root.classList.toggle('has-crowd', count >= CROWD);
    this.#editor?.update(state);
    this.svg.ariaLabel ??= this.t.ringLabelCompact;
    this.#drawLinks(state, geometry, names);
    const scene = this.#compose(state, geometry);
    this.root.classList.toggle('has-key', scene.key.length > 0);
    this.#draw(state, scene);
    this.#traffic.update(scene.flights, scene.placement, state, this.t);
    // Hides the messages from screen readers during playback, because so many come and go that other announcements would be dropped.
    this.#traffic.element.ariaHidden = state.playing && !focused ? 'true' : null;
    // When the focused message arrives, the focus goes to a server.
    const isGone = focused !== null && !focused.isConnected;
    this.#updateTabStop(isGone ? null : focused);
    if (isGone) (this.#tabStop as SVGElement | null)?.focus({ preventScroll: true });
  }

  /** Keeps labels clear of these elements, which lie over the view. */
  avoid(elements: Iterable<Element>): void {
    for (const element of elements) {
      if (!this.#controls.has(element)) this.#resize.observe(element);
      this.#controls.add(element);
    }
  }

  dispose(): void {
    this.#resize.disconnect();
    document.fonts.removeEventListener('loadingdone', this.#remeasure);
  }

  readonly #remeasure = (): void => {
    this.#measure();
    this.#hooks.invalidate();
  };

  #measure(): void {
    const { clientWidth: width, clientHeight: height } = this.root;
    if (width === 0 || height === 0) return;
    this.#size = { width, height };
    this.#measureText = undefined;
    const area = this.root.getBoundingClientRect();
    this.#controlBoxes = [...this.#controls]
      .map((element) => element.getBoundingClientRect())
      .filter((box) => box.width > 1)
      .map((box) => ({
        x: (box.x + box.width / 2 - area.x) / area.width,
        y: (box.y + box.height / 2 - area.y) / area.height,
        width: box.width / area.width,
        height: box.height / area.height,
      }));
  }

  /** The layout of this frame. When a member is added, servers move to their new places. */
  #layOut(state: RingState, names: readonly string[]): Geometry {
    const { reserved, jumps, voters } = state;
    const plan = planOf(state, this.#size, names, reserved, voters.room);
    this.#hasFooter = plan.hasFooter;
    const key = JSON.stringify([plan, state.isFreePlay]);
    const now = performance.now();
    let from = this.#geometry;
    if (key !== this.#move.plan) {
      const to = (this.#hooks.round?.layOut ?? layOutInPost)(plan);
      // Servers also glide if the ring is scaled down for them, as long as the view keeps its size.
      const isSameStage =
        Math.hypot(from.width * from.scale - plan.width, fullHeight(from) * from.scale - plan.height) < 1;
      if (state.style.alwaysGlides && isSameStage) from = rescaled(from, to);
      this.#move = { plan: key, from, to, startedAt: now };
      this.#scene = undefined;
      this.svg.setAttribute('viewBox', `0 0 ${to.width} ${fullHeight(to)}`);
    }
    const move = this.#move;
    const isResized = from.width !== move.to.width || from.height !== move.to.height;
    if (jumps || isResized) move.startedAt = Number.NEGATIVE_INFINITY;
    const fraction = (now - move.startedAt) / MOVE_MS;
    this.#geometry =
      this.#hooks.freePlay?.slide(move.from, move.to, now - move.startedAt) ??
      (fraction < 1 ? blend(move.from, move.to, 1 - (1 - fraction) ** 3) : move.to);
    if (this.#geometry !== move.to) this.#hooks.invalidate();
    return this.#geometry;
  }

  #drawLinks(state: RingState, geometry: Geometry, names: readonly string[]): void {
    const ids = [...geometry.places.keys()].sort((a, b) => a - b);
    let faults = '';
    for (const from of ids) {
      for (const to of ids) {
        const link = state.frame.link(from, to);
        faults += link ? link.cut + 2 * link.held + 4 * link.flapping : 0;
      }
    }
    const unlinked = state.style.linksRemoved ? [] : unlinkedServers(state.frame, state.membership);
    const inputs = [geometry, faults, unlinked.join(), state.links, state.selection, state.highlight, names.join()];
    if (inputs.every((input, i) => input === this.#linkInputs[i])) return;
    this.#linkInputs = inputs;
    const links = ids.flatMap((a, i) => ids.slice(i + 1).map((b) => linkMark(a, b, state, geometry, this.t, unlinked)));
    render(
      repeat(
        links,
        ({ key }) => key,
        ({ line }) => line,
      ),
      this.#links,
    );
  }

  /** Places the labels, and the Heal button among them. */
  #compose(state: RingState, geometry: Geometry): RingScene {
    const { t } = this;
    const [width, height] = [geometry.width, fullHeight(geometry)];
    this.#measureText ??= (state.style.matchesPoster ? measureInPost : measureIn)(this.root);
    const measure = this.#measureText;
    const controls = this.#controlBoxes.map((box) => ({
      x: box.x * width,
      y: box.y * height,
      width: box.width * width,
      height: box.height * height,
    }));
    const later = this.#hooks.laterServers?.(geometry, measure);
    render(later?.content, this.#later);
    controls.push(...this.#drawVoters(state, geometry, measure), ...(later?.boxes ?? []));
    const heal = this.#editor?.healSize(measure) ?? null;
    const scene = buildScene(state, { geometry, t, measure, controls, heal }, this.#scene);
    this.#scene = scene;
    this.#editor?.placeHeal(scene);
    return scene;
  }

  /** Draws the table of voters, and returns the box that it covers. */
  #drawVoters({ voters: { draw } }: RingState, geometry: Geometry, measure: Measure): Box[] {
    const isRound = this.#hooks.round !== undefined;
    const table = draw && placeVoterTable(geometry, this.#hasFooter, (width) => draw(width, measure), isRound);
    this.root.classList.toggle('has-voters', Boolean(table));
    render(table?.drawn.content, this.#voters);
    if (!table) return [];
    this.#voters.setAttribute('transform', `translate(${table.left} ${table.top}) scale(${table.scale})`);
    return [table.box];
  }

  #draw({ frame, quorums, highlight }: RingState, scene: RingScene): void {
    const { context, servers, clients, placement } = scene;
    const { geometry } = context;
    const all = (labels: readonly DrawnLabel[]) => labels.map((label) => drawLabel(label, placement));
    const quorum = (name: keyof Quorums) => {
      const ids = quorums?.[name]?.servers ?? [];
      return template`<path class="quorum ${name} ${ids.length === 2 ? 'pair' : ''}" d=${polygonPath(geometry, ids)}></path>`;
    };
    const lines = clients.map((client) => drawLabel({ ...client, draw: client.line }, placement));
    const walls = geometry.walls.map(([from, to]) => `M${from.x} ${from.y}L${to.x} ${to.y}`).join('');
    const islands = this.#hooks.round?.drawIslands(scene);
    render(template`${islands}${quorum('commit')}${quorum('election')}${lines}`, this.#back);
    render(
      template`<g class="losses" aria-hidden="true">${scene.losses.map((loss) => drawLoss(loss, frame.header.timeMs, placement, geometry))}</g>
        ${geometry.label ? template`<g class="wall" aria-hidden="true"><path d=${geometry.islands ? '' : walls}></path>${all(scene.wall)}</g>` : nothing}
        <g class="servers">${repeat(
          servers,
          ({ server }) => server.id,
          ({ server, notes }) => serverMark(server, notes, context),
        )}</g>
        <g aria-hidden="true">${all(scene.links)}</g>
        ${all(clients)}${drawNote(CLIENT_COUNT, placement)}${all(scene.key)}`,
      this.#front,
    );
    const texts = servers.map((labels) => serverText(labels, scene.inscriptions, placement, context));
    render(template`${texts}${drawNote(NOTE, placement)}${all(scene.names)}`, this.#names);
    const notes = annotationMarks(scene.annotations, THEME).map(markView);
    const spoken = spokenNotes(highlight, this.t.serverName).join('; ');
    render(
      notes.length > 0 ? template`<g class="author-notes" role="img" aria-label=${spoken}>${notes}</g>` : nothing,
      this.#notes,
    );
  }

  /** Exactly one mark can be reached with Tab: the focused one, else the selected one, else the first server. */
  #updateTabStop(focused: Element | null): void {
    const selection = this.#state?.selection;
    const stop = focused ?? (selection && this.#markOf(selection)) ?? this.svg.querySelector('[data-server]');
    if (stop === this.#tabStop) return;
    this.#tabStop?.setAttribute('tabindex', '-1');
    stop?.setAttribute('tabindex', '0');
    this.#tabStop = stop;
  }

  #focusedMark(): Element | null {
    return this.svg.contains(this.focused) ? this.focused : null;
  }

  #markOf(selection: Selection): SVGElement | null {
    const value = selection.kind === 'link' ? `${selection.a} ${selection.b}` : selection.id;
    return this.svg.querySelector(`[data-${selection.kind}="${value}"]`);
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    const { target } = event;
    const key = shortcutKey(event);
    if (isComposing(event) || hasModifier(event) || !(target instanceof SVGElement)) return;
    if (key === 'ArrowDown' || key === 'ArrowUp') {
      const marks = MARKS.split(', ').flatMap((kind) => [
        ...this.svg.querySelectorAll<SVGElement>(`${kind}:not([aria-hidden])`),
      ]);
      marks.at((marks.indexOf(target) + (key === 'ArrowDown' ? 1 : -1)) % marks.length)?.focus();
      this.#updateTabStop(this.#focusedMark());
    } else if (/^[1-9]$/.test(key)) {
      // The shell selects the server. Move the focus too, so that the next key applies to the same server.
      this.#markOf({ kind: 'server', id: Number(key) })?.focus();
      return;
    } else if (
      (key === 'Enter' || key === 'ContextMenu' || (key === 'F10' && event.shiftKey)) &&
      !this.#state?.picked
    ) {
      this.#activate(target, null);
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };

  readonly #onClick = (event: MouseEvent): void => {
    // A click that a screen reader makes has no pointer.
    const hasPointer = event.detail > 0 || event.button === 2;
    const mark =
      hasPointer && this.#pressed?.isConnected ? this.#pressed : (event.target as Element).closest<SVGElement>(MARKS);
    if (!mark || (event.type === 'contextmenu' && !this.#state?.interactive)) return;
    event.preventDefault();
    // Where a tap crashes a server, ignores the second click of a double click, which would restart it.
    if (mark.dataset.server && this.#hooks.onServer && isRepeatedClick(event)) return;
    this.#activate(mark, hasPointer ? new DOMRect(event.clientX, event.clientY) : null);
  };

  #activate(mark: SVGElement, at: DOMRect | null): void {
    const { server, message, link = '' } = mark.dataset;
    const picked = this.#state?.picked;
    if (server && picked) {
      this.#editor?.togglePicked(Number(server));
      return;
    }
    if (server && this.#hooks.onServer) {
      this.#hooks.onServer(Number(server));
      return;
    }
    const [a = 0, b = 0] = link.split(' ').map(Number);
    const selection: Selection = link
      ? { kind: 'link', a, b }
      : { kind: server ? 'server' : 'message', id: Number(server ?? message) };
    this.emit('select', selection);
    if (!picked && this.#state?.interactive) this.#hooks.toggleMenu(selection, mark, at);
  }
}
