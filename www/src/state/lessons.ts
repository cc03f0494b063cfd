import type { Cluster } from '../engine.js';
import type { Words } from '../model/index.js';
import type { Story } from '../model/story.js';

/** What is known of a run that belongs to a built-in lesson. */
export interface RunLesson {
  story: Story;
  /** The lesson's variants; the main run has no id. Empty if it is the only one. */
  variants: readonly { id: string | undefined; title: Words }[];
  variant: string | undefined;
}

const lessons = new WeakMap<Cluster, RunLesson>();

export const lessonFor = (cluster: Cluster): RunLesson | null => lessons.get(cluster) ?? null;

export const rememberLesson = (cluster: Cluster, lesson: RunLesson): void => void lessons.set(cluster, lesson);
