import { THEME } from '../../ui/graphics/mark-view.js';
import { measure } from '../../ui/graphics/text.js';
import type { RowsScene } from './facts/facts.js';
import { sampleOf, surveyOf } from './facts/survey.js';
import { cachedPlan, heightOf } from './layout/plan.js';

/** The height that a story needs, which is the same at all its steps. */
export function rowsHeight(scene: RowsScene, width: number): number {
  const survey = surveyOf(scene);
  const samples = survey.length > 0 ? survey : [sampleOf(scene, true)];
  return heightOf(cachedPlan(scene, samples, { width, palette: THEME, measure }));
}
