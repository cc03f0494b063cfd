// Finds the steps of a lesson in a run, and the built-in lesson that a scenario belongs to.

import type { Condition, Scenario } from '../../analysis/index.js';
import { can, type Run } from '../../engine/run.js';
import { Cluster } from '../../engine.js';
import { type Anchor, type LessonRun, plainText, runKey } from '../../scenario/lessons/lesson.js';
import { displayOf, withDisplay } from '../../scenario/presentation/display.js';
import { parseHighlight } from '../../scenario/presentation/highlight.js';
import { hasReached, type Moment, type Story } from '../../scenario/presentation/story.js';
import { pageError } from '../../scenario/reasons.js';
import { lessonFor, type RunLesson, rememberLesson } from '../sources/lessons.js';
import { lessonOf, scenarioJson, scenarioNames } from '../sources/scenarios.js';
import { moveTo, type PacedRun, positionOf } from './pacing.js';
import { buildStory, captionMoments, pacedRun, resolveMoment } from './run-ahead.js';

/**
 * The limit on the search for a lesson's steps. The longest lesson needs 26,000. It is lower with `npm run dev`, where
 * an edited engine may make the search fail for several of a lesson's steps.
 */
const MAX_STEPS = import.meta.hot ? 40_000 : 100_000;

/** A run in which the steps of a lesson can be found. */
export interface ScriptedRun {
  run: PacedRun;
  linesCarriedOut(): number;
  /** Whether every line has been executed, or skipped after one that failed. */
  isScriptOver?(): boolean;
  /** Steps until a condition holds, and returns whether it does. */
  runUntil(condition: Condition): boolean;
}

/** Only a `Cluster` evaluates conditions, so the steps of a baseline design's lesson are script lines. */
export const scriptedRun = (run: Run): ScriptedRun => ({
  run: pacedRun(run),
  linesCarriedOut: () => run.linesCarriedOut(),
  isScriptOver: () => can(run, 'cluster') && run.scriptPosition() >= (run.experiment.script?.length ?? 0),
  runUntil: (condition) => can(run, 'cluster') && run.runUntil(condition, { maxSteps: MAX_STEPS }).held,
});

/** Plays a new run to the last step of its lesson. `onStep` is called at each step. Throws if a step is never reached. */
export function lessonStory(scripted: ScriptedRun, { steps }: LessonRun, onStep?: (moment: Moment) => void): Story {
  const moments = steps.map(({ at, en, zh, highlight = '', rule, server }, i): Moment => {
    const before = positionOf(scripted.run);
    const isReached = reach(scripted, at);
    // With `npm run dev`, the engine may have been edited. The step then stays where the previous one is.
    if (!isReached && import.meta.hot) moveTo(scripted.run, before);
    else if (!isReached) throw pageError('stepNeverReached', { step: i + 1 });
    const text = { en: plainText(en), zh: plainText(zh) };
    const moment = {
      ...positionOf(scripted.run),
      number: i + 1,
      text,
      highlight: parseHighlight(highlight),
      rule: rule ? { id: rule, ...(server && { server }) } : null,
      ...(import.meta.hot && !isReached && { isMissed: true }),
    };
    onStep?.(moment);
    return moment;
  });
  return buildStory(scripted.run, 0, moments, { step: 0, timeMs: 0 }, positionOf(scripted.run));
}

/** Plays on to an anchor, and returns whether the run gets there. */
export function reach(scripted: ScriptedRun, { line = 0, when, afterMs }: Anchor): boolean {
  const { run, linesCarriedOut, isScriptOver, runUntil } = scripted;
  while (linesCarriedOut() < line) if (run.step >= MAX_STEPS || isScriptOver?.() || !run.stepOnce()) return false;
  if (when && !runUntil(when)) return false;
  return afterMs === undefined || run.advanceTo(run.timeMs + afterMs, MAX_STEPS) < MAX_STEPS;
}

/**
 * Finds the built-in lesson of which `scenario` is one run. The lesson is played in a separate cluster. A stored link may have an
 * earlier scenario version, whose servers can behave differently; it gets the lesson only if every step's claim holds for it.
 */
export async function builtInLesson(scenario: Scenario): Promise<RunLesson | null> {
  if (!scenarioNames().includes(scenario.id)) return null;
  const [lesson, json] = await Promise.all([lessonOf(scenario.id), scenarioJson(scenario.id)]);
  if (!lesson) return null;
  const base = await Cluster.fromScenario(json);
  const found = base.runs().find((run) => behaviourKey(run.scenario) === behaviourKey(scenario));
  const { variants = [], title } = base.experiment;
  base.dispose();
  const run = found && lesson.runs[runKey(found.name)];
  if (!run) return null;
  const cluster = await Cluster.fromScenario(JSON.stringify({ ...found.scenario, version: scenario.version }));
  try {
    const isCurrent = scenario.version === found.scenario.version;
    const story = isCurrent ? lessonStory(scriptedRun(cluster), run) : storyIfTrue(cluster, run);
    if (!story) return null;
    const main = { id: undefined, title: lesson.runs.main?.label ?? title };
    return {
      story,
      variants: variants.length > 0 ? [main, ...variants] : [],
      variant: variants.find(({ id }) => runKey(found.name).split('/')[0] === id)?.id,
    };
  } finally {
    cluster.dispose();
  }
}

/** The story of a lesson's run, unless a step is not reached or its claim does not hold. */
function storyIfTrue(cluster: Cluster, run: LessonRun): Story | undefined {
  const scripted = scriptedRun(cluster);
  const isTrue = run.steps.every(
    ({ at, claim }) => reach(scripted, at) && cluster.runUntil(claim, { maxSteps: 0 }).held,
  );
  cluster.seek(0);
  return isTrue ? lessonStory(scripted, run) : undefined;
}

/** A new run of the same scenario, without the lines of its script that come after a moment. Moves `whole`. */
export async function withScriptCut<R extends Run>(
  whole: Run,
  end: string,
  open: (scenario: Scenario) => Promise<R>,
): Promise<R> {
  const lesson = lessonFor(whole);
  const paced = pacedRun(whole);
  const moments = lesson?.story.moments ?? captionMoments(whole);
  const last = resolveMoment(whole, end, moments);
  moveTo(paced, last);
  const { variants: _variants, breaks: _breaks, script = [], ...scenario } = whole.experiment;
  const cut = { ...scenario, script: script.slice(0, whole.linesCarriedOut()) };
  const run = withDisplay(await open(cut), displayOf(whole));
  const reached = moments.filter((moment) => hasReached(last, moment));
  if (lesson) rememberLesson(run, { ...lesson, story: buildStory(paced, 0, reached, { step: 0, timeMs: 0 }, last) });
  return run;
}

/**
 * A key that is equal for scenarios with the same cluster and the same actions. Rules are on by default, so it lists only those
 * that are off. The expectations of a script's lines do not change its run.
 */
function behaviourKey({ cluster: { rules = {}, ...cluster }, script }: Scenario): string {
  const off = Object.entries(rules).flatMap(([name, on]) => (on ? [] : [name]));
  const lines = script.map(({ expect: _on, expectOff: _off, meanwhile: _meanwhile, ...line }) => line);
  return JSON.stringify([cluster, off.sort(), lines]);
}
