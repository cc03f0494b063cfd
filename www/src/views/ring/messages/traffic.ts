import type { Frame, Selection } from '../../../analysis/index.js';
import type { CoreStrings } from '../../../i18n/index.js';
import type { Placement } from '../labels/placement.js';
import { MessageMark } from '../marks/message-mark.js';
import { svg } from '../svg.js';
import { countKey, type Flight } from './flights.js';

/** Trails are hidden above `DENSE` messages, and shown again at `SPARSE` or fewer. */
const DENSE = 60;
const SPARSE = 40;

export interface TrafficState {
  frame: Frame;
  selection: Selection | null;
  interactive: boolean;
}

/** The messages in flight. Each keeps its element until it arrives, so that it does not lose the focus. */
export class Traffic {
  readonly element = svg('g', { class: 'messages' });
  readonly #marks = new Map<number, MessageMark>();
  #dense = false;

  update(flights: readonly Flight[], placement: Placement, state: TrafficState, t: CoreStrings): void {
    const { frame, selection, interactive } = state;
    this.#dense = flights.length > (this.#dense ? SPARSE : DENSE);
    const arrived = new Set(this.#marks.keys());
    for (const flight of flights) {
      const { id, from, to } = flight.message;
      const mark = this.#marks.get(id) ?? new MessageMark();
      if (!arrived.delete(id)) {
        this.#marks.set(id, mark);
        this.element.append(mark.element);
      }
      mark.update(flight, t, {
        selected: selection?.kind === 'message' && selection.id === id,
        showsCount: Boolean(placement.get(countKey(flight))),
        cut: frame.cut(from, to),
        dense: this.#dense,
        hasMenu: interactive,
      });
    }
    for (const id of arrived) {
      this.#marks.get(id)?.element.remove();
      this.#marks.delete(id);
    }
  }
}
