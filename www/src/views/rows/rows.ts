// The view `rows` as marks, which the page, posters, pictures and films all draw. They are made in four stages:
//
// 1. facts/ reads what the story and the current step contain.
// 2. layout/density.ts chooses the font and the spacing.
// 3. The rest of layout/ gives each part its rectangle, once for the story (`Plan`) and then for the step (`StepLayout`).
// 4. paint/ turns the rectangles into marks.
//
// A step outside the story is planned again, within the same height.

import { THEME } from '../../ui/graphics/mark-view.js';
import { type Mark, zoomed } from '../../ui/graphics/marks.js';
import { measure } from '../../ui/graphics/text.js';
import { describeRest, describeRow } from './describe.js';
import type { RowsScene } from './facts/facts.js';
import { sampleOf, surveyOf } from './facts/survey.js';
import { cachedPlan, heightOf } from './layout/plan.js';
import { layOutStep } from './layout/step.js';
import { inPixels, type RowsSize } from './layout/view.js';
import { paintLease } from './paint/lease.js';
import { paintMotion, paintTimer } from './paint/motion.js';
import { type PaintedStep, paintStep } from './paint/step.js';

export type { RowsScene };

export interface RowsDrawing {
  width: number;
  height: number;
  marks: Mark[];
  alternative: string;
  /** The centre of each server's shape. */
  servers: { id: number; x: number; y: number }[];
}

/** Paints the parts that do not change while the run plays within its current step. */
export const paintRowsStep = (scene: RowsScene, size: Omit<RowsSize, 'measure'>): PaintedStep =>
  paintStep(layOutStep(scene, { ...size, measure }));

/** Draws the run's current step, at its current time. */
export function drawRows(
  scene: RowsScene,
  size: Omit<RowsSize, 'measure'>,
  step = paintRowsStep(scene, size),
): RowsDrawing {
  const { layout } = step;
  const { traffic, legend, height } = paintMotion(step);
  const { shapeX } = layout.plan.horizontal;
  const { zoom = 1 } = layout.plan.view;
  const rows = step.rows.toSorted((a, b) => a.y - b.y);
  const rowMarks = rows.flatMap((row) => [
    ...translated([...row.marks, ...paintLease(layout, row)], 0, row.y),
    ...translated([...paintTimer(layout, row.id), ...row.shape], shapeX, row.y),
  ]);
  const descriptions = rows.flatMap(({ server }) => (server ? describeRow(layout, server) : []));
  return {
    width: size.width,
    height: inPixels(height, layout.plan.view),
    marks: zoomed([...step.background, ...rowMarks, ...traffic, ...legend], zoom),
    alternative: [...descriptions, describeRest(layout)].join(' ').trim(),
    servers: rows.flatMap(({ id, y, server }) => (server ? { id, x: shapeX * zoom, y: y * zoom } : [])),
  };
}

/** The height that a story needs, which is the same at all its steps. */
export function rowsHeight(scene: RowsScene, width: number): number {
  const survey = surveyOf(scene);
  const samples = survey.length > 0 ? survey : [sampleOf(scene, true)];
  return heightOf(cachedPlan(scene, samples, { width, palette: THEME, measure }));
}

const translated = (marks: Mark[], x: number, y: number): Mark[] =>
  marks.map((mark) => ({ ...mark, matrix: [1, 0, 0, 1, x, y] }));
