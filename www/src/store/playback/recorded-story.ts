import type { RecordedRun } from '../../scenario/recorded/recorded-run.js';
import { rememberLesson } from '../sources/lessons.js';
import { buildStory, pacedRun } from './run-ahead.js';

/** Makes the recorded captions the run's story, and leaves the run at its first step. */
export function withRecordedStory(run: RecordedRun): RecordedRun {
  const last = run.moments.at(-1);
  if (!last) return run;
  const story = buildStory(pacedRun(run), 0, [...run.moments], { step: 0, timeMs: 0 }, last);
  rememberLesson(run, { story, variants: [], variant: undefined });
  run.seek(0);
  return run;
}
