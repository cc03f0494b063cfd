import { preventFling } from '../../../ui/fling.js';
import { isComposing } from '../../../util/key-event.js';
import type { Geometry, Point } from '../geometry/geometry.js';
import { svg } from '../svg.js';
import { findSeparatedServers, serverAt } from './pointing.js';

export interface GestureHost {
  geometry(): Geometry;
  /** Whether gestures are enabled now. */
  isOffered(): boolean;
  /** Whether the user is picking one side of a partition. Then a touch draws, and a drag from a server does nothing. */
  picking(): boolean;
  /** If true, a touch always draws, so the page cannot be scrolled from the view. */
  takesTouch?: boolean;
  /** Whether a vertical swipe that begins at a server scrolls the page. A drag to another server must then begin sideways. */
  scrollsFromServers(): boolean;
  parted(group: number[]): void;
  joined(from: number, to: number): void;
}

/** A drag of fewer pixels is a click. */
const DRAG_THRESHOLD = 8;

/** Drags in the view: a loop around servers or a line between them makes a partition; a drag between two servers edits their link. */
export class Gestures {
  readonly element = svg('path', { class: 'stroke' });
  readonly #root: HTMLElement;
  readonly #host: GestureHost;
  /** The pointer that is drawing. */
  #pointer: number | null = null;
  #from: number | null = null;
  #points: Point[] = [];

  constructor(root: HTMLElement, drawing: GestureHost) {
    this.#root = root;
    this.#host = drawing;
    root.addEventListener('pointerdown', this.#onDown);
  }

  readonly #onDown = (event: PointerEvent): void => {
    // A second finger starts no drag. If the user pinches, the browser cancels the first finger's drag.
    if (event.button !== 0 || !event.isPrimary || !this.#host.isOffered()) return;
    const target = event.target instanceof Element ? event.target : null;
    const server = target?.closest<SVGElement>('[data-server]');
    const picking = this.#host.picking();
    // On a touch screen a stroke scrolls the page, unless it begins at a server or the user has asked to draw a partition.
    const scrolls = event.pointerType === 'touch' && !server && !picking && !this.#host.takesTouch;
    if (target?.closest('[data-message], button') || scrolls) return;
    if (server && picking) return;
    this.#from = server ? Number(server.dataset.server) : null;
    this.#points = [this.#point(event)];
    this.#pointer = event.pointerId;
    preventFling(event, server && this.#host.scrollsFromServers() ? 'horizontal' : 'any');
    this.#root.addEventListener('pointermove', this.#onMove);
    this.#root.addEventListener('pointerup', this.#onUp);
    this.#root.addEventListener('pointercancel', this.#onUp);
    addEventListener('keydown', this.#onKey, true);
  };

  readonly #onKey = (event: KeyboardEvent): void => {
    if (event.key === 'Escape' && !isComposing(event)) this.#end();
  };

  readonly #onMove = (event: PointerEvent): void => {
    const first = this.#points[0];
    if (!first || event.pointerId !== this.#pointer) return;
    // The button was released outside the page.
    if (event.buttons === 0) {
      this.#end();
      return;
    }
    const here = this.#point(event);
    // The pointer is captured only once it has moved far enough for a drag. Otherwise a click would miss its server.
    const isAway = Math.hypot(here.x - first.x, here.y - first.y) > DRAG_THRESHOLD;
    if (isAway) this.#root.setPointerCapture(event.pointerId);
    if (this.#from === null) this.#points.push(here);
    else {
      if (this.#points.length === 1 && !isAway) return;
      const from = this.#host.geometry().places.get(this.#from) ?? first;
      const to = serverAt(this.#host.geometry(), here);
      this.#points = [from, to === null ? here : (this.#host.geometry().places.get(to) ?? here)];
    }
    this.element.setAttribute('class', this.#from === null ? 'stroke' : 'stroke wire');
    this.element.setAttribute('d', pathOf(this.#points));
  };

  #end(): void {
    this.#pointer = null;
    this.#from = null;
    this.#points = [];
    this.element.removeAttribute('d');
    this.#root.removeEventListener('pointermove', this.#onMove);
    this.#root.removeEventListener('pointerup', this.#onUp);
    this.#root.removeEventListener('pointercancel', this.#onUp);
    removeEventListener('keydown', this.#onKey, true);
  }

  readonly #onUp = (event: PointerEvent): void => {
    if (event.pointerId !== this.#pointer) return;
    const from = this.#from;
    const points = this.#points;
    this.#end();
    if (event.type !== 'pointerup') return;
    const geometry = this.#host.geometry();
    if (from === null) {
      const group = findSeparatedServers(points, geometry.places);
      if (group) this.#host.parted(group);
    } else if (points.length > 1) {
      const to = serverAt(geometry, this.#point(event));
      if (to !== null && to !== from) this.#host.joined(from, to);
    }
  };

  #point(event: PointerEvent): Point {
    const { left, top, width } = this.#root.getBoundingClientRect();
    // The cluster may be scaled down.
    const scale = width / this.#host.geometry().width;
    return { x: (event.clientX - left) / scale, y: (event.clientY - top) / scale };
  }
}

function pathOf(points: readonly Point[]): string {
  return `M${points.map(({ x, y }) => `${x.toFixed(0)} ${y.toFixed(0)}`).join('L')}`;
}
