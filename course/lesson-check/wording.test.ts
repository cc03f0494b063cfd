// What holds for the texts of all lessons together.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readCurriculum } from '../../tools/scripts/site/course.mjs';
import { readLesson } from '../../tools/scripts/site/lesson-files.mjs';
import type { Lesson, Prediction } from '../../www/src/scenario/lessons/lesson.js';
import { mainViewOf } from '../../www/src/scenario/lessons/main-view.js';
import { parseHighlight } from '../../www/src/scenario/presentation/highlight.js';

const IDS: string[] = readCurriculum().chapters.flatMap(({ lessons }) => lessons);
const asked = IDS.flatMap((id) => Object.values((readLesson(id) as Lesson).runs))
  .flatMap(({ steps }) => steps)
  .flatMap(({ predict }) => predict ?? []);
// Runs share questions.
const QUESTIONS = [...new Map(asked.map((question) => [question.en, question])).values()];

type Option = Prediction['options'][number];
const extreme = (pick: typeof Math.min, language: 'en' | 'zh') => (options: Option[]) =>
  options.filter((option) => option[language].length === pick(...options.map((other) => other[language].length)));
const beginning = (word: RegExp) => (options: Option[]) => options.filter(({ en }) => word.test(en));
const share = (options: Option[]) => options.filter(({ correct }) => correct).length / options.length;

// A way that fits several options picks one of them at random. Questions that it does not fit are left out.
test.each<[string, (options: Option[]) => Option[]]>([
  ['first', (options) => options.slice(0, 1)],
  ['last', (options) => options.slice(-1)],
  ['shortest English', extreme(Math.min, 'en')],
  ['longest English', extreme(Math.max, 'en')],
  ['shortest Chinese', extreme(Math.min, 'zh')],
  ['longest Chinese', extreme(Math.max, 'zh')],
  ['No', beginning(/^No\b/)],
  ['Yes', beginning(/^Yes\b/)],
])('always choosing the %s option scores at most 10 points above chance', (_, choose) => {
  const fitting = QUESTIONS.map(({ options }) => options).filter((options) => choose(options).length > 0);
  const lead = fitting.reduce((sum, options) => sum + share(choose(options)) - share(options), 0);
  expect(fitting.length).toBeGreaterThan(10);
  expect((100 * lead) / fitting.length).toBeLessThanOrEqual(10);
});

test.each<[RegExp, string]>([
  [/条(?!目)(\p{Script=Han}{2,4}的)?日志/u, '个条目'],
  [/特性/, '性质'],
  [/(日志|任期 \d+ )更新[，。；]|更新的/, '较新, since 更新 reads as "update"'],
  [/快照[^，。；]{0,6}覆盖/, '包含, since 覆盖 means "overwrite"'],
  [/\p{Script=Han} OK\b/u, '成功, as the stage does'],
])('Chinese lessons do not write %s but %s', (avoided) => {
  const files = [
    ...IDS.flatMap((id) => [`course/content/lessons/${id}.yaml`, `scenarios/${id}.json`]),
    'course/content/lessons/course/glossary.yaml',
  ];
  expect(files.filter((file) => avoided.test(readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8')))).toEqual(
    [],
  );
});

test('a step that shows the logs and names a client highlights one, so that its request is shown', () => {
  const steps = IDS.filter((id) => !JSON.parse(readFileSync(`scenarios/${id}.json`, 'utf8')).cluster.design)
    .flatMap((id) => Object.values((readLesson(id) as Lesson).runs))
    .flatMap((run) => run.steps)
    .filter(({ en }) => /\b[Cc]lient ([a-z]|one|two)\b/.test(en))
    .filter(
      ({ main, view, highlight = '' }) => (main ?? view ?? mainViewOf(parseHighlight(highlight), 'logs')) === 'logs',
    );
  expect(steps.length).toBeGreaterThan(20);
  expect(steps.filter(({ highlight }) => !highlight?.includes('client:')).map(({ en }) => en)).toEqual([]);
});
