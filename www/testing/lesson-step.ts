import { onTestFinished } from 'vitest';
import type { Cluster } from '../src/engine.js';
import { moveTo } from '../src/store/playback/pacing.js';
import { pacedRun } from '../src/store/playback/run-ahead.js';
import { lessonFor } from '../src/store/sources/lessons.js';
import type { Source } from '../src/store/sources/source.js';
import { openCluster } from './open-cluster.js';

/** A built-in scenario at a step of its lesson. It is disposed of when the test ends. */
export async function atLessonStep(source: Source, step: number): Promise<Cluster> {
  const cluster = await openCluster(source);
  onTestFinished(() => cluster.dispose());
  const moment = lessonFor(cluster)?.story.moments[step - 1];
  if (!moment) throw new Error(`there is no step ${step}`);
  moveTo(pacedRun(cluster), moment);
  return cluster;
}
