import { Cluster } from '../../engine.js';
import type { FigureOptions } from '../../model/figure/figure.js';
import type { Story } from '../../model/figure/story.js';
import { lessonFor, rememberLesson } from '../sources/lessons.js';
import { runAhead } from './story.js';

/** Finds the run's story by running a copy of it ahead, so that the run itself records no step. */
export async function previewStory(cluster: Cluster, figure: FigureOptions): Promise<Story | null> {
  if (!cluster.experiment.script?.length) return null;
  const lesson = lessonFor(cluster);
  const { branch, headStep } = cluster.frame().header;
  if (lesson && headStep === 0 && branch === 0) return lesson.story;
  const actions = cluster.actions(branch).length;
  const copy = await Cluster.load(cluster.pack());
  try {
    if (lesson) rememberLesson(copy, lesson);
    const story = runAhead(copy, figure);
    return story && { ...story, branch, actions };
  } finally {
    copy.dispose();
  }
}
