import type { Strings } from '../../i18n/index.js';
import type { FrameMessage } from '../../model/index.js';
import type { RingGeometry } from './geometry.js';
import { HANDOVER_FRAMES, MessageMark } from './message-mark.js';
import type { MotionPainter } from './motion-painter.js';
import type { RingState } from './ring.js';
import type { ServerMark } from './server-mark.js';
import { svg } from './svg.js';

/** More messages than this are counted, not drawn. */
const MAX_DRAWN = 400;
/** From so many moving messages on they are painted, until there are clearly fewer. */
const CROWDED = 40;
const CALM = 30;
/** Marks that come into one picture, be they new or taken over from the painter. */
const NEXT_MARKS = 80;

/**
 * All messages in flight, each of them an element that can be pointed at, reached with the keyboard and read aloud.
 *
 * To move hundreds of elements sixty times a second, a browser styles, lays out and draws the whole ring anew. In a crowd they
 * are therefore hidden while they fly, and painted on a canvas instead; all but those that the user may be about to use.
 */
export class Traffic {
  readonly element = svg('g', { class: 'messages' });
  readonly #root: HTMLElement;
  readonly #t: Strings;
  /** By the ids of their messages, the oldest first. */
  readonly #marks = new Map<number, MessageMark>();
  readonly #spare: MessageMark[] = [];
  readonly #flying: MessageMark[] = [];
  #painter: MotionPainter | null = null;
  #fetching: Promise<void> | null = null;
  /** How many frames in a row have been painted. */
  #painted = 0;
  #isCrowded = false;
  #isDisposed = false;
  #turn = 0;

  constructor(root: HTMLElement, t: Strings) {
    this.#root = root;
    this.#t = t;
  }

  /** Decides who draws the next frame. `true`: the timers of servers are painted, too, and can already be seen. */
  begin({ frame, still, playing }: RingState): boolean {
    this.#isCrowded = playing && !still && frame.header.messages > (this.#isCrowded ? CALM : CROWDED);
    // Where it cannot be fetched, elements go on moving.
    if (this.#isCrowded && !this.#painter) this.#fetching ??= this.#fetchPainter().catch(() => {});
    this.#painted = this.#isCrowded && this.#painter ? this.#painted + 1 : 0;
    return this.#painted > HANDOVER_FRAMES;
  }

  /** Returns whether all are there: hundreds that are new, or were painted, take several updates. */
  update(state: RingState, geometry: RingGeometry, servers: readonly ServerMark[], focused: Element | null): boolean {
    const { frame, selection, still } = state;
    const wanted = Math.min(frame.header.messages, MAX_DRAWN);
    const shown = Math.min(wanted, this.element.childElementCount + NEXT_MARKS);
    this.#meet(frame.messages, shown, focused);
    this.#flying.length = 0;
    const wasPainted = this.#painter?.isClear === false;
    let takenOver = 0;
    for (let i = 0; i < shown; i++) {
      const message = frame.messages[i] as FrameMessage;
      const mark = this.#marks.get(message.id) as MessageMark;
      const selected = selection?.kind === 'message' && selection.id === message.id;
      const cut = frame.cut(message.from, message.to);
      mark.update(message, frame.header.timeMs, geometry, this.#t, { selected, cut, still });
      const isHeld = message.arrivesMs < 0;
      const isUsed = selected || mark.element === focused || this.#painter?.hand.isNear(mark.x, mark.y);
      const isLeft = this.#painted > 0 || (wasPainted && mark.isHidden && ++takenOver > NEXT_MARKS);
      if (isLeft && !isHeld && !isUsed && this.#painter?.accepts(mark)) this.#flying.push(mark);
      else mark.draw();
    }
    const isLeftOver = this.#painted === 0 && this.#flying.length > 0;
    this.#paint(servers, geometry);
    return shown === wanted && !isLeftOver;
  }

  /** The marks, the oldest message first. */
  get elements(): SVGElement[] {
    return Array.from(this.#marks.values(), ({ element }) => element);
  }

  markOf(id: number): MessageMark | undefined {
    return this.#marks.get(id);
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#painter?.dispose();
  }

  /**
   * Gives each message a mark, which it keeps while it is in flight, and with it the focus. In a crowd, marks of messages that
   * have arrived wait for others where they are: to take an element out and put it in again costs more than to rename it.
   */
  #meet(messages: readonly FrameMessage[], shown: number, focused: Element | null): void {
    const turn = ++this.#turn;
    const fresh: number[] = [];
    for (let i = 0; i < shown; i++) {
      const { id } = messages[i] as FrameMessage;
      const mark = this.#marks.get(id);
      if (mark) mark.turn = turn;
      else fresh.push(id);
    }
    if (this.#marks.size + fresh.length > shown) {
      for (const [id, mark] of this.#marks) {
        if (mark.turn === turn) continue;
        this.#marks.delete(id);
        // Whoever was at this message does not want to be at another one.
        if (mark.element === focused) mark.element.remove();
        else this.#spare.push(mark);
      }
    }
    for (const id of fresh) {
      const mark = this.#spare.pop() ?? new MessageMark();
      mark.turn = turn;
      this.#marks.set(id, mark);
      if (!mark.element.isConnected) this.element.append(mark.element);
    }
    for (const mark of this.#spare) {
      if (this.#painted > 0) mark.rest();
      else mark.element.remove();
    }
  }

  /** In a crowd, what flies and the timers; after it, only the messages that have not been taken over yet. */
  #paint(servers: readonly ServerMark[], geometry: RingGeometry): void {
    if (this.#painted > 0) this.#painter?.paint(this.#flying, servers, geometry);
    else if (this.#flying.length > 0) this.#painter?.paint(this.#flying, [], geometry);
    else this.#painter?.clear(geometry);
    for (const mark of this.#flying) mark.leave();
  }

  /** A finger gives no notice: what it taps must be there before the next frame. */
  #offer(): void {
    for (const mark of this.#marks.values()) if (this.#painter?.hand.isNear(mark.x, mark.y)) mark.draw();
  }

  async #fetchPainter(): Promise<void> {
    const { MotionPainter } = await import('./motion-painter.js');
    const painter = await MotionPainter.make(this.#root, () => this.#offer());
    if (this.#isDisposed) return painter.dispose();
    this.#painter = painter;
  }
}
