// Decides how long the mark of a lost message stays.

import { LOSS_SHOWN_MS } from '../../../analysis/ring-facts.js';
import type { Frame } from '../../../engine/frame.js';
import { holdsEveryLink } from '../../../engine/links.js';
import type { Position } from '../../../scenario/presentation/story.js';

/** These steps are enough to deliver a broadcast and its replies. */
const STEPS_PER_SERVER = 2;

/**
 * Whether a loss is still marked. The mark ends after some simulated time, or after some steps, since time may stand still under manual
 * delivery.
 */
export function isLossRecent(loss: Position, frame: Frame): boolean {
  const { step, timeMs, servers } = frame.header;
  if (timeMs - loss.timeMs >= LOSS_SHOWN_MS) return false;
  return step - loss.step < STEPS_PER_SERVER * servers || (timeMs > loss.timeMs && !holdsEveryLink(frame));
}
