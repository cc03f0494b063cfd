import type { Point } from './geometry.js';

/** How near to a mark a hand must be to mean it soon: a mark's own target, and the way it may fly meanwhile. */
const REACH = 36;

/** Where the user's pointer or finger is, or was last. */
export class Hand {
  readonly #root: HTMLElement;
  #at: Point | null = null;

  /** `onDown` is called before anybody learns what was pressed. */
  constructor(root: HTMLElement, onDown: () => void) {
    this.#root = root;
    root.addEventListener('pointermove', this.#onMove, { passive: true });
    root.addEventListener(
      'pointerdown',
      (event) => {
        this.#onMove(event);
        onDown();
      },
      { passive: true, capture: true },
    );
    // The click of a finger comes after it has left.
    root.addEventListener('pointerleave', ({ pointerType }) => {
      if (pointerType !== 'touch') this.#at = null;
    });
  }

  isNear(x: number, y: number): boolean {
    const at = this.#at;
    return at !== null && Math.abs(at.x - x) < REACH && Math.abs(at.y - y) < REACH;
  }

  readonly #onMove = ({ clientX, clientY }: PointerEvent): void => {
    const { left, top } = this.#root.getBoundingClientRect();
    this.#at = { x: clientX - left, y: clientY - top };
  };
}
