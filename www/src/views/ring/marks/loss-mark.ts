import { nothing, type SVGTemplateResult, svg } from 'lit';
import { LOSS_SHOWN_MS, type Loss } from '../../../analysis/ring-facts.js';
import { type Geometry, lane } from '../geometry/geometry.js';
import { between } from '../geometry/walls.js';
import { type DrawnLabel, drawLabel, type LabelContext } from '../labels/drawn-label.js';
import { type Box, IMPORTANCE, type Placement } from '../labels/placement.js';
import { around, baseline, MIN_FONT, sizeOf } from '../labels/spots.js';
import { translate } from '../svg.js';
import { bodyPath, cross, lookOf } from './message-mark.js';

export interface LossMark {
  loss: Loss;
  at: Box;
  /** The label that says why it was lost. It is empty for a cut link or a crashed server, because those are marked already. */
  why: DrawnLabel[];
}

export function lossBox({ from, to, progress }: Loss, geometry: Geometry): Box {
  const { start, end } = lane(geometry, from, to);
  return { ...between(start, end, progress), width: 2.9 * geometry.message, height: 2 * geometry.message };
}

export function lossMarks(losses: readonly Loss[], context: LabelContext): LossMark[] {
  const { geometry, t, measure } = context;
  return losses
    .filter(({ from, to }) => geometry.places.has(from) && geometry.places.has(to))
    .map((loss) => {
      const at = lossBox(loss, geometry);
      const text = t.cluster.lost[loss.why];
      const label: DrawnLabel = {
        key: `loss ${loss.message}`,
        importance: IMPORTANCE.extra,
        content: text,
        staysOut: true,
        prefers: context.isClearOfMessages,
        spots: () => around(at, [geometry.message + 2], sizeOf(measure, text, MIN_FONT, true), -1, geometry),
        draw: ([{ x, y }]) =>
          svg`<text class="why" x=${(x - at.x).toFixed(1)} y=${baseline(y - at.y, MIN_FONT)}>${text}</text>`,
      };
      return { loss, at, why: loss.why === 'cut' || loss.why === 'crashed' ? [] : [label] };
    });
}

/** A lost message fades with simulated time. It does so in steps, because a film stores each of its looks. */
export function lossOpacity(loss: Loss, timeMs: number): number {
  const age = Math.min(1, Math.max(0, (timeMs - loss.timeMs) / LOSS_SHOWN_MS));
  return Number((1 - 0.65 * age).toFixed(1));
}

/** A lost message: its outline, crossed out. */
export function drawLoss(
  { loss, at, why: [why] }: LossMark,
  timeMs: number,
  placement: Placement,
  { message: size }: Geometry,
): SVGTemplateResult {
  const look = lookOf(loss);
  return svg`<g class="loss ${look.family} ${loss.why}" transform=${translate(at)} opacity=${lossOpacity(loss, timeMs)}>
    <path class="shape" d=${bodyPath(look.shape, size)}></path>
    <path class="cross" d=${cross(size * 0.6)}></path>
    ${why ? drawLabel(why, placement) : nothing}
  </g>`;
}
