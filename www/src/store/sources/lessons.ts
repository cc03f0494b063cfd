import type { Words } from '../../analysis/index.js';
import type { Run } from '../../engine/run.js';
import type { Story } from '../../scenario/presentation/story.js';

/** What is known of a run that belongs to a built-in lesson. */
export interface RunLesson {
  story: Story;
  /** The lesson's variants; the main run has no id. Empty if it is the only one. */
  variants: readonly { id: string | undefined; title: Words }[];
  variant: string | undefined;
}

const lessons = new WeakMap<Run, RunLesson>();

export const lessonFor = (run: Run): RunLesson | null => lessons.get(run) ?? null;

export const rememberLesson = (run: Run, lesson: RunLesson): void => void lessons.set(run, lesson);
