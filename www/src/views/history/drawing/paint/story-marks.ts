// Paints the plan of a story at one instant, from back to front.

import { box } from '../../../../ui/graphics/marks.js';
import { HEIGHT } from '../plan/layout.js';
import type { Plan } from '../plan/plan.js';
import { verdictAt } from '../verdict.js';
import { paintAxis, paintFaultLine, paintFlag, paintUnlabelled } from './annotations.js';
import type { Canvas } from './canvas.js';
import { paintLeaders } from './leaders.js';
import { paintBar, paintClientRows, paintDot, paintMissed, paintOpenEnd } from './operations.js';
import { knownDots, paintValues } from './values.js';

const PILL = { height: 17, padding: 7, gap: 6 };

export function paintStory(canvas: Canvas, plan: Plan): void {
  const { leaders, clients, values, leadersTop, clientsTop, axisY, ticks, omitted } = plan;
  const bars = clients.flatMap((client) => client.bars).filter(({ operation }) => canvas.has(operation.from));
  const dots = values.flatMap((lane) => knownDots(canvas, lane.dots));
  const flags = plan.flags.filter(({ at }) => canvas.has(at));
  if (omitted) canvas.text(canvas.words.omitted(omitted), 0, HEIGHT.omitted / 2 - 1);
  paintUnlabelled(canvas, flags.filter(({ px }) => px === 0).length, omitted === null ? 0 : HEIGHT.omitted);
  if (leaders.length > 0)
    canvas.line(0, plan.layout.right, clientsTop + 0.5, { stroke: 'line-strong', strokeOpacity: 0.4 });
  paintClientRows(canvas, clients);
  paintLeaders(canvas, leaders);
  for (const bar of bars) paintOpenEnd(canvas, bar, dots.find((dot) => dot.bar === bar)?.x);
  for (const lane of values) paintValues(canvas, lane, bars);
  paintMissed(canvas, bars);
  for (const { at, x, top } of ticks ?? [])
    if (canvas.has(at) && !flags.some((flag) => flag.x === x))
      canvas.upright(x, top, axisY, { stroke: 'line-strong', strokeOpacity: 0.35 });
  for (const flag of flags) {
    const row = leaders.find(({ id }) => id === flag.server);
    // The solid line ends at its server's row, or above the rows if that server has none. Through another server's band, it would seem
    // to be about that server.
    const end = row ? row.y + row.height : flag.server ? leadersTop : clientsTop;
    paintFlag(canvas, flag, leadersTop, end);
    paintFaultLine(canvas, flag, end, axisY);
  }
  for (const bar of bars) paintBar(canvas, bar);
  for (const { x, bar } of dots) paintDot(canvas, x, bar);
  if (ticks) paintAxis(canvas, ticks, axisY);
  paintVerdict(canvas, plan);
}

function paintVerdict(canvas: Canvas, plan: Plan): void {
  const verdict = verdictAt(plan, canvas.now);
  if (!verdict || plan.verdictY === null) return;
  const [{ text, reasons, colour }, y] = [verdict, plan.verdictY];
  const px = canvas.px(text) + 2 * PILL.padding;
  canvas.path(box(0, y - PILL.height / 2, px, PILL.height, PILL.height / 2), { fill: colour, fillOpacity: 0.12 });
  canvas.text(text, px / 2, y, { fill: colour, anchor: 'middle' });
  canvas.text(reasons.find((one) => px + PILL.gap + canvas.px(one) <= plan.layout.width) ?? '', px + PILL.gap, y);
}
