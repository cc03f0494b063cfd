// Whether a recorded run can stand in for the engine in a figure, and where it opens.

import { can } from '../../engine/run.js';
import { type FigureOptions, viewsIn } from '../../scenario/presentation/figure.js';
import { timeIn } from '../../scenario/presentation/story.js';
import type { RecordedRun } from '../../scenario/recorded/recorded-run.js';
import { withRecordedStory } from '../playback/recorded-story.js';

/** Whether the run has what the figure's views need, and lasts as long as the figure. */
export function canServeFigure(run: RecordedRun, { show, start, end, rest = null, loop }: FigureOptions): boolean {
  const { headStep, endTimeMs } = run.frame().header;
  const views = viewsIn(show);
  const hasScript = run.moments.length > 0 || Boolean(run.experiment.script?.length);
  // Without an end, the engine would play on after the last recorded step.
  const ends = !run.figure || hasScript || end !== null || ((loop || rest !== null) && headStep > 0);
  return (
    ends &&
    [start, end, rest].every((moment) => (timeIn(moment ?? '') ?? 0) <= endTimeMs) &&
    (can(run, 'events') || !views.includes('diagram')) &&
    (can(run, 'history') || !views.includes('history'))
  );
}

/**
 * Attaches the captions and the pace (`story`) to a recorded run. If the run was recorded from a shared address, also seeks
 * to the step in that address.
 */
export function prepareForFigure(run: RecordedRun): RecordedRun {
  const { step } = run.figure?.recording ?? {};
  withRecordedStory(run);
  if (Number.isInteger(step)) run.seek(Math.max(0, Math.min(Number(step), run.frame().header.headStep)));
  return run;
}
