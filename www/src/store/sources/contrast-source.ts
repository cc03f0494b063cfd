import type { Scenario } from '../../analysis/index.js';
import { BaselineRun } from '../../engine/baseline-run.js';
import { ContrastCluster } from '../../engine/contrast.js';
import type { Story } from '../../scenario/presentation/story.js';
import { pageError } from '../../scenario/reasons.js';
import { lessonStory, scriptedRun, withScriptCut } from '../playback/lesson-story.js';
import { positionOf } from '../playback/pacing.js';
import { buildStory, pacedRun } from '../playback/run-ahead.js';
import { rememberLesson } from './lessons.js';
import { baselineJson, lessonOf } from './scenarios.js';
import type { Source } from './source.js';

/** A script without a lesson is run ahead for at most this many steps. */
const MAX_STEPS = 100_000;

/** Opens a scenario of a baseline design: the one in `text`, or else a built-in one with its lesson. */
export async function openBaseline({ text, scenario: name = '', variant, end }: Source): Promise<BaselineRun> {
  const isBuiltIn = text === undefined;
  const json = text ?? (await baselineJson(name));
  const [scenarios, lesson] = await Promise.all([ContrastCluster.variants(json), isBuiltIn ? lessonOf(name) : null]);
  const { title, variants = [] } = JSON.parse(json) as Scenario;
  const runs = [{ id: undefined, title: lesson?.runs.main?.label ?? title }, ...variants];
  const scenario = scenarios[runs.findIndex(({ id }) => id === variant)];
  if (!scenario) {
    const known = variants.map(({ id }) => id).join(', ');
    throw pageError(known ? 'unknownVariant' : 'noVariants', { scenario: name, name: String(variant), known });
  }
  // Finding the story plays the script, so that is done in a separate run.
  const played = new BaselineRun(await ContrastCluster.fromScenario({ ...scenario, title }));
  try {
    const steps = lesson?.runs[variant ?? 'main'];
    const story = steps ? lessonStory(scriptedRun(played), steps) : playScriptAsStory(played);
    const run = end === undefined ? played.fresh() : played;
    rememberLesson(run, { story, variant, variants: isBuiltIn && variants.length > 0 ? runs : [] });
    if (end === undefined) return run;
    return await withScriptCut(played, end, async (cut) => new BaselineRun(played.cluster.fresh(cut)));
  } finally {
    played.dispose();
  }
}

/** Plays the whole script, and returns it as a story without numbered steps. */
function playScriptAsStory(run: BaselineRun): Story {
  const paced = pacedRun(run);
  const lines = run.experiment.script?.length ?? 0;
  while (run.linesCarriedOut() < lines && paced.step < MAX_STEPS && run.step());
  return buildStory(paced, 0, [], { step: 0, timeMs: 0 }, positionOf(paced));
}
