// The lessons that have a text, each with its place in the course.

import { existsSync, readFileSync } from 'node:fs';
import type { Scenario } from '../../../../www/src/analysis/index.js';
import type { Bilingual, Lesson } from '../../../../www/src/scenario/lessons/lesson.js';
import { at } from '../../build/paths.mjs';
import { type Heading, type Puzzle, readPuzzles, readTask } from '../challenge-files.mjs';
import { readCurriculum, readHeading } from '../course.mjs';
import { readLesson } from '../lesson-files.mjs';
import { type CourseChapter, readCourse, readPath, type Stop, untaughtAt } from '../path.mjs';

export interface PlacedLesson {
  scenario: Scenario;
  lesson: Lesson;
  topic: Bilingual;
  /** For a core lesson: its chapter of the course. */
  chapter: CourseChapter | null;
  /** For any other lesson: the core lesson that it belongs to. */
  parent: Scenario | null;
  deeper: Scenario[];
  next: Stop | null;
  task: Heading | null;
  puzzles: Puzzle[];
  /** The marks that a step of the main run hides. Without a step, those that the whole lesson hides. */
  untaughtAt(step?: number): string;
}

export function placedLessons(): PlacedLesson[] {
  const curriculum = readCurriculum();
  const { core, chapters, deeper } = curriculum;
  const hasText = (id: string) => existsSync(at('course/content/lessons', `${id}.yaml`));
  const ids = chapters.flatMap(({ lessons }) => lessons).filter(hasText);
  const scenarios = new Map<string | undefined, Scenario>(
    ids.map((id) => [id, JSON.parse(readFileSync(at('scenarios', `${id}.json`), 'utf8'))]),
  );
  const puzzles = readPuzzles();
  const path = readPath();
  const course = readCourse();
  const all = ids.map((id): Stop => ({ kind: 'lesson', id, title: readHeading(id).title }));
  return chapters.flatMap((topic) =>
    topic.lessons.filter(hasText).map((id) => {
      const isCore = core.includes(id);
      const stops = isCore ? path : all;
      return {
        scenario: scenarios.get(id) as Scenario,
        lesson: readLesson(id),
        topic,
        chapter: course.find((one) => one.stops.some((stop) => stop.id === id)) ?? null,
        parent: scenarios.get(core.find((parent) => deeper[parent]?.includes(id))) ?? null,
        deeper: (deeper[id] ?? []).flatMap((other) => scenarios.get(other) ?? []),
        next: stops[stops.findIndex((stop) => stop.id === id) + 1] ?? null,
        task: readTask(id),
        puzzles: puzzles.filter(({ lessons }) => lessons?.includes(id)),
        untaughtAt: (step?: number) => untaughtAt(curriculum, id, step),
      };
    }),
  );
}
