import { ContrastCluster } from '../engine/contrast.js';
import { RaftError } from '../engine/error.js';
import type { Scenario, Words } from '../model/index.js';
import type { LessonRun } from '../model/lesson.js';
import { parseMoment, type Story } from '../model/story.js';
import { scriptedBaseline } from '../panels/baseline/run.js';
import { lessonStory } from '../state/lesson-story.js';
import { moveTo, positionOf } from '../state/pacing.js';
import { baselineJson, lessonOf } from '../state/scenarios.js';
import { storyOf } from '../state/story.js';

/** A script without a lesson is run ahead for at most this many steps. */
const MAX_STEPS = 100_000;

/** What the element asks for. */
export interface BaselineSource {
  scenario: string;
  /** The JSON of a scenario, which replaces the built-in one. */
  text: string | undefined;
  variant: string | null;
  start: string | null;
  end: string | null;
  /** In the lesson layout the story is recorded ahead, and playback ends with it. */
  isLesson: boolean;
}

/** One run of a scenario. The main run has no id. */
export interface BaselineVariant {
  id: string | undefined;
  label: Words | undefined;
  scenario: Scenario;
  text: LessonRun | undefined;
}

/** The runs of a scenario, and the one that `source` names. */
export async function findRuns(
  source: BaselineSource,
): Promise<{ variants: BaselineVariant[]; variant: BaselineVariant }> {
  const isBuiltIn = source.text === undefined;
  const json = source.text ?? (await baselineJson(source.scenario));
  const [runs, lesson] = await Promise.all([
    ContrastCluster.variants(json),
    isBuiltIn ? lessonOf(source.scenario) : null,
  ]);
  const { title, variants: named = [] } = JSON.parse(json) as Scenario;
  const variants = runs.slice(0, isBuiltIn ? undefined : 1).map((run, i): BaselineVariant => {
    const { id, title: label } = named[i - 1] ?? {};
    const text = lesson?.runs[id ?? 'main'];
    return { id, label: label ?? text?.label, scenario: { ...run, title }, text };
  });
  const variant = isBuiltIn ? variants.find(({ id }) => (id ?? null) === source.variant) : variants[0];
  if (variant) {
    const wanted = source.end === null ? variant : await withScriptCut(variant, source.end);
    return { variants: variants.with(variants.indexOf(variant), wanted), variant: wanted };
  }
  const known = named.map(({ id }) => id).join(', ') || 'none';
  const message = `${source.scenario} has no variant ${JSON.stringify(source.variant)}; it has: ${known}`;
  throw new RaftError('unknownScenario', message);
}

/** The same run without the lines of its script, and the steps of its lesson, that come after a moment. */
async function withScriptCut(variant: BaselineVariant, end: string): Promise<BaselineVariant> {
  const { scenario, text } = variant;
  const cluster = await ContrastCluster.fromScenario(scenario);
  try {
    const { run, linesCarriedOut } = scriptedBaseline(cluster);
    const moment = parseMoment(end, baselineStory(cluster, text).moments);
    if (typeof moment === 'number') run.advanceTo(Math.min(moment, 1e9), MAX_STEPS);
    else moveTo(run, moment);
    const lines = linesCarriedOut();
    return {
      ...variant,
      scenario: { ...scenario, script: scenario.script?.slice(0, lines) ?? [] },
      text: text && { ...text, steps: text.steps.filter(({ at }) => (at.line ?? 0) <= lines) },
    };
  } finally {
    cluster.dispose();
  }
}

/** The steps of a lesson, or else the whole script without steps. It is played in a cluster of its own. */
export function baselineStory(original: ContrastCluster, text: LessonRun | undefined): Story {
  const cluster = original.fresh();
  try {
    const scripted = scriptedBaseline(cluster);
    if (text) return lessonStory(scripted, text);
    const { run, linesCarriedOut } = scripted;
    const lines = cluster.scenario.script?.length ?? 0;
    while (linesCarriedOut() < lines && run.step < MAX_STEPS && run.stepOnce());
    return storyOf(run, 0, [], { step: 0, timeMs: 0 }, positionOf(run));
  } finally {
    cluster.dispose();
  }
}
