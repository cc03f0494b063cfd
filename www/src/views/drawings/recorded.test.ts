// A figure of a built-in scenario plays a recording that has few events. Its drawings must be those of the engine.

import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { readLesson } from '../../../../tools/scripts/site/lesson-files.mjs';
import { atLessonStep } from '../../../testing/lesson-step.js';
import { testSample } from '../../../testing/sample.js';
import { recordFigure } from '../../publish/record-figure.js';
import type { Lesson } from '../../scenario/lessons/lesson.js';
import { parseHighlight, targetsOf } from '../../scenario/presentation/highlight.js';
import { RecordedRun } from '../../scenario/recorded/recorded-run.js';
import { scenarioNames } from '../../store/sources/scenarios.js';
import { DRAWINGS } from './registry.js';

const drawingsIn = (highlight = '') => targetsOf(parseHighlight(highlight), 'drawing');
const isRaft = (id: string) =>
  !JSON.parse(readFileSync(new URL(`../../../../scenarios/${id}.json`, import.meta.url), 'utf8')).cluster.design;

/** Each run that draws something, with the highlight of each step. */
const RUNS = scenarioNames()
  .filter(isRaft)
  .flatMap((id) =>
    Object.entries((readLesson(id) as Lesson).runs).map(
      ([key, { steps }]) => [id, key, steps.map(({ highlight }) => highlight)] as const,
    ),
  )
  .filter(([, , highlights]) => highlights.some((highlight) => drawingsIn(highlight).length > 0));

testSample([
  ['figure-8', 'main', ['copies', 'vote:S5', 'copies:#2', 'vote', 'vote:S5>S2']] as const,
  ['joint-consensus', 'main', ['', '', 'copies', 'copies:#4']] as const,
  ...RUNS,
])('%s %s has the same drawings when it is recorded', async (scenario, key, highlights) => {
  const [name, off] = key.split('/');
  const source = { scenario, variant: name === 'main' ? undefined : name, rule: off ? ('off' as const) : undefined };
  const recorded = RecordedRun.parse(await recordFigure(source, { allEvents: false }));
  for (const [i, highlight] of highlights.entries()) {
    for (const target of drawingsIn(highlight)) {
      const { drawing } = await DRAWINGS[target.name]();
      const live = await atLessonStep(source, i + 1);
      const { step, timeMs } = live.frame().header;
      recorded.seek(step);
      if (timeMs > recorded.frame().header.timeMs) recorded.advanceTo(timeMs, { maxSteps: 1 });
      const facts = drawing.facts(live, target);
      expect(facts).not.toBeNull();
      expect(drawing.facts(recorded, target), `step ${i + 1}`).toEqual(facts);
    }
  }
});
