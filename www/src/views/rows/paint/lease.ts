// Paints a leader's lease as a bar that runs down between the steps.

import type { Mark } from '../../../ui/graphics/marks.js';
import { leaseLayers } from '../../shared/clients/colours.js';
import { hasLeaseOf, leaseText } from '../facts/lease.js';
import { LEASE_PADDING_PX } from '../layout/notes.js';
import type { StepLayout } from '../layout/step.js';
import { Canvas, HALF_PIXEL } from './canvas.js';
import type { PaintedRow } from './step.js';

export const LEASE_HEIGHT_PX = 12;
const RADIUS = 2;
/** The bar shrinks in steps of this size, because a film stores each of its looks. */
const STEP_PX = 2;
/** The red of an outlived lease is pale, so that the text is legible both on it and beside it. */
const OUTLIVED_LAYERS = [{ colour: 'danger', opacity: 0.35 }] as const;

/** The lease of a row at the run's current time, around y = 0. */
export function paintLease({ scene, plan, facts }: StepLayout, { id, server, leaseBar }: PaintedRow): Mark[] {
  if (!leaseBar || !server?.lease) return [];
  const { lease, term } = server;
  const { left, right, y } = leaseBar;
  const { timeMs } = scene.run.frame().header;
  const canvas = new Canvas(plan.view);
  const top = y - HALF_PIXEL - LEASE_HEIGHT_PX / 2;
  const px = right - left;
  const leftPx = Math.min(px, STEP_PX * Math.ceil((lease.shareAt(timeMs) * px) / STEP_PX));
  const isUnsafe = lease.isOutlived && leftPx > 0;
  if (leftPx > 0)
    for (const { colour, opacity } of isUnsafe ? OUTLIVED_LAYERS : leaseLayers(term))
      canvas.box(left, top, leftPx, LEASE_HEIGHT_PX, Math.min(RADIUS, leftPx / 2), {
        fill: colour,
        fillOpacity: opacity,
      });
  const stroke = isUnsafe ? 'danger' : hasLeaseOf(facts.highlight, id) ? 'accent' : 'line-strong';
  canvas.box(left, top, px, LEASE_HEIGHT_PX, RADIUS, { stroke, strokeOpacity: stroke === 'line-strong' ? 0.5 : 1 });
  canvas.text(leaseText(lease, timeMs, scene.t), left + LEASE_PADDING_PX, y - HALF_PIXEL, {
    fill: leftPx > 0 ? 'ink' : 'muted',
  });
  return canvas.marks;
}
