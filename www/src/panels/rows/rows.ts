// The view `rows` as marks. The page, posters, pictures and films only paint them.

import { timerOf } from '../../ui/cluster/server-shapes.js';
import { THEME } from '../../ui/graphics/mark-view.js';
import type { Mark } from '../../ui/graphics/marks.js';
import { measure } from '../../ui/graphics/text.js';
import { describeRest, describeRow } from './describe.js';
import type { RowsScene } from './facts.js';
import { drawLegend, TIMER_PAINT } from './legend.js';
import { Pen } from './pen.js';
import { LEGEND, LEGEND_LINE, type RowsSize } from './plan.js';
import { drawRails, type Traffic } from './rails.js';
import { drawStep, planOf, type Step } from './step.js';
import { sampleOf, surveyOf } from './survey.js';

export type { RowsScene };

export interface RowsDrawing {
  width: number;
  height: number;
  marks: Mark[];
  alternative: string;
  /** The middle of each server's shape. */
  servers: { id: number; x: number; y: number }[];
}

/** Draws the run's current step. */
export function drawRows(scene: RowsScene, size: Omit<RowsSize, 'measure'>): RowsDrawing {
  const step = drawStep(scene, { ...size, measure });
  const { plan, back } = step;
  const { rails, legend, height } = drawMotion(step);
  const rows = step.rows.toSorted((a, b) => a.y - b.y);
  const moved = (marks: Mark[], x: number, y: number) =>
    marks.map((one): Mark => ({ ...one, matrix: [1, 0, 0, 1, x, y] }));
  const ofRows = rows.flatMap(({ id, y, marks, shape }) => [
    ...moved(marks, 0, y),
    ...moved([...drawTimer(step, id), ...shape], plan.shapeX, y),
  ]);
  const said = rows.flatMap(({ server }) => (server ? describeRow(step, server) : []));
  return {
    width: plan.width,
    height,
    marks: [...back, ...ofRows, ...rails, ...legend],
    alternative: [...said, describeRest(step)].join(' ').trim(),
    servers: rows.flatMap(({ id, y, server }) => (server ? { id, x: plan.shapeX, y } : [])),
  };
}

/** The height that a story needs, which is the same at all its steps. */
export function rowsHeight(scene: RowsScene, width: number): number {
  const survey = surveyOf(scene);
  return planOf(scene, survey.length > 0 ? survey : [sampleOf(scene, true)], { width, palette: THEME, measure }).height;
}

/** The messages at the run's current time, and the legend that names them. */
export function drawMotion(step: Step): Pick<Traffic, 'packets'> & { rails: Mark[]; legend: Mark[]; height: number } {
  const { plan } = step;
  const [rails, legend] = [new Pen(plan), new Pen(plan)];
  const traffic = drawRails(rails, step);
  const end = plan.bottom + 4 + plan.below.height + LEGEND + (drawLegend(legend, step, traffic) - 1) * LEGEND_LINE;
  return { packets: traffic.packets, rails: rails.marks, legend: legend.marks, height: Math.max(plan.height, end) };
}

/** A server's election timer at the run's current time, around the origin. */
export function drawTimer({ scene, plan, facts }: Step, id: number): Mark[] {
  const pen = new Pen(plan);
  const server = scene.run.frame().servers[id - 1];
  const timer = server && timerOf(server);
  const stroke = facts.servers.find((one) => one.id === id)?.description.colour;
  if (stroke && timer?.kind === 'election') pen.arc(0, 0, 16, timer.left, { ...TIMER_PAINT, stroke });
  return pen.marks;
}
