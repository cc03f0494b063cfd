// Paints the arrow from a client to the server that it has asked.

import { n } from '../../../ui/graphics/marks.js';
import type { Colour } from '../../../ui/graphics/palette.js';
import { SHAPE_MARGIN_PX } from '../layout/horizontal.js';
import { outerDepthOf } from '../layout/routes.js';
import type { StepLayout } from '../layout/step.js';
import type { Canvas } from './canvas.js';

/** The arrow runs this far outside the rails, and keeps this far from the view's edge. */
const CLEARANCE_PX = { rails: 8, edge: 1 };
const CORNER_PX = 8;
/** From the centre of a server's shape to the arrow's tip. Rails end at the height of that centre. */
const TIP_PX = { left: 14, aside: 11 };
const ARROWHEAD_PX = 5;
const ICON_GAP_PX = 4;
const STROKE_PX = 1.2;

/** `laneY` is the height of the client's icon. */
export function paintRequestArrow(
  canvas: Canvas,
  { plan, rows }: StepLayout,
  { server, laneY, colour }: { server: number; laneY: number; colour: Colour },
): void {
  const { shapeX, gutterPx } = plan.horizontal;
  const x = Math.max(CLEARANCE_PX.edge, shapeX - SHAPE_MARGIN_PX - outerDepthOf(gutterPx) - CLEARANCE_PX.rails);
  const rowY = rows.yOf(server);
  // Above the first row and below the last, it crosses no rail.
  const isFirst = plan.content.ids.every((id) => rows.yOf(id) >= rowY);
  const [tipX, tipY] = [shapeX - TIP_PX.left, rowY + (isFirst ? -TIP_PX.aside : TIP_PX.aside)];
  const r = CORNER_PX;
  const iconX = plan.footer.x - ICON_GAP_PX;
  const start = iconX - x > r ? `M${n(iconX)} ${laneY}H${n(x + r)}q${-r} 0 ${-r} ${-r}` : `M${n(x)} ${laneY}`;
  canvas.path(`${start}V${tipY + r}q0 ${-r} ${r} ${-r}H${tipX - ARROWHEAD_PX}`, {
    stroke: colour,
    strokeWidth: STROKE_PX,
  });
  canvas.arrowhead(tipX, tipY, { fill: colour });
}
