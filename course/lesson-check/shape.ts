import { ALGORITHM_RULES } from '../../www/src/analysis/algorithm/rules.js';
import * as is from '../../www/src/engine/arguments.js';
import { EXTRA_VIEWS, FACTS, type Lesson } from '../../www/src/scenario/lessons/lesson.js';
import { MAIN_VIEWS } from '../../www/src/scenario/lessons/main-view.js';

const text = is.longText(2_000);
const words = { en: text, zh: text };
const bilingual = is.object(words, 'en', 'zh');
const view = is.oneOf(...EXTRA_VIEWS);
const main = is.oneOf(...MAIN_VIEWS);
const rule = is.oneOf(...ALGORITHM_RULES.map(({ id }) => id));
/** The engine checks a condition when it evaluates it. */
const condition: is.Check<unknown> = (value) => value;

const prediction = is.object(
  { ...words, options: is.list(is.object({ ...words, correct: is.boolean }, 'en', 'zh'), 4), reason: bilingual, main },
  ...(['en', 'zh', 'options', 'reason'] as const),
);
const anchor = is.object({ line: is.count(1), when: condition, afterMs: is.milliseconds });
const server = is.count(1);
const step = is.object(
  { ...words, at: anchor, claim: condition, highlight: text, rule, server, view, main, predict: prediction },
  ...(['en', 'zh', 'at', 'claim'] as const),
);
const fact = is.object(
  { of: is.oneOf(...FACTS), server, client: text, number: is.count(1), key: text, command: text },
  'of',
);
const compare = is.object(
  { steps: is.list(is.count(1), 2), facts: is.list(fact, 2), view: is.oneOf('logs', ...EXTRA_VIEWS), highlight: text },
  ...(['steps', 'facts'] as const),
);
const run = is.object(
  { label: bilingual, versus: text, sequel: text, compare, view, steps: is.list(step), takeaway: bilingual },
  'steps',
  'takeaway',
);
const amount = is.milliseconds;
const slider = is.object(
  { ...words, min: amount, max: amount, step: amount, unit: text, asDrift: is.boolean, set: is.list(text) },
  ...(['en', 'zh', 'min', 'max', 'step', 'set'] as const),
);
const source = is.object({ title: text, url: text }, 'title', 'url');
const incident = is.object(
  { sources: is.list(source), omitted: bilingual, remedy: bilingual },
  ...(['sources', 'omitted', 'remedy'] as const),
);
const lesson = is.object(
  {
    keywords: is.list(text),
    runs: is.record(text, run),
    explore: is.object({ run: text, sliders: is.list(slider), readouts: is.list(text) }, 'sliders', 'readouts'),
    incident,
  },
  ...(['keywords', 'runs'] as const),
);

/** Throws an error that names the path of a missing or unknown field. */
export const checkedLesson = (value: unknown): Lesson => lesson(value, 'lesson') as Lesson;
