// Turns a run, its title and its captions into what a figure can play.

import type { Words } from '../../src/analysis/index.js';
import { encodeLink } from '../../src/engine/formats/link.js';
import { can, type Run } from '../../src/engine/run.js';
import { Cluster, type Scenario, type ScriptStep } from '../../src/engine.js';
import { type Annotations, byPosition, type Caption } from '../../src/publish/captions/annotations.js';
import { displayOf, type StepCaption, withDisplay, withFigureLink } from '../../src/scenario/presentation/display.js';
import type { Position } from '../../src/scenario/presentation/story.js';
import { isDefaultTitle } from '../../src/scenario/presentation/title.js';
import { recordedError } from '../../src/scenario/recorded/reasons.js';
import { RecordedRun } from '../../src/scenario/recorded/recorded-run.js';
import { captionMoments } from '../../src/store/playback/story.js';
import { write } from '../../src/store/script/script-writer.js';
import { openSource, type Source } from '../../src/store/sources/source.js';
import { shownRecording } from './run-link.js';

const MAX_ID = 60;

/**
 * A run as a scenario whose script repeats the user's actions, with the captions between them. Where no script can repeat the run,
 * it is the run's recording, with the captions at its steps.
 */
export interface AnnotatedScenario {
  /** As JSON. A recording has none. */
  script?: string;
  /** As `#v1:…`, which is shorter in an address. */
  link: string;
  /** The user's title. It may be empty. */
  title: string;
  /** The numbers of the captions that are new lines. Each takes a step that the run does not have. */
  addedCaptions: number[];
}

/** The step of the run that corresponds to a step of its annotated scenario, which has these `moments`. */
export const stepInRun = (
  step: number,
  moments: readonly { number: number; step: number }[],
  addedCaptions: readonly number[] = [],
): number => step - moments.filter((one) => one.step <= step && addedCaptions.includes(one.number)).length;

/** Opens a run for the duration of `use`. With `until`, it is at that step, on a branch that ends there. */
export async function withRun<T>(
  source: Source,
  until: number | undefined,
  use: (run: Cluster) => T | Promise<T>,
): Promise<T> {
  const run = await openCluster(source);
  try {
    // A scenario that has not begun has no steps to seek to.
    if (until && run.frame().header.headStep === 0) captionMoments(run);
    const { step, headStep } = run.frame().header;
    if (until !== undefined && until !== step) run.seek(Math.min(until, headStep));
    if (until !== undefined && until < headStep) run.fork();
    return await use(run);
  } finally {
    run.dispose();
  }
}

/** A run that was recorded for a figure also holds the engine's recording. */
export const recordingInside = (run: Run): string | undefined => (run instanceof RecordedRun ? run.saved() : undefined);

async function openCluster(source: Source): Promise<Cluster> {
  const run = await openSource(source);
  if (can(run, 'cluster')) return run;
  const recording = recordingInside(run);
  run.dispose();
  if (recording === undefined) throw recordedError('onlyRaftRecorded', {});
  return withDisplay(await Cluster.load(recording), displayOf(run));
}

export async function annotatedScenario(run: Cluster, annotations: Annotations): Promise<AnnotatedScenario> {
  const scripted = await scriptOf(run, annotations);
  if (!scripted) return annotatedRecording(run, annotations);
  const { scenario, added } = scripted;
  return {
    script: JSON.stringify(scenario),
    link: await linkTo(scenario),
    title: annotations.title.trim(),
    addedCaptions: added.map(({ number }) => number),
  };
}

/** A run as a scenario. */
export interface Scripted {
  scenario: Scenario;
  /** The captions that are new lines: their numbers in the scenario, and their positions in the run. */
  added: (Position & { number: number })[];
}

/** `null`: no script repeats the run. */
export async function scriptOf(run: Cluster, annotations: Annotations): Promise<Scripted | null> {
  const { title, captions, until, isComplete } = annotations;
  const { branch, step: shown, headStep, timeMs: shownMs, nextTimeMs } = run.frame().header;
  // A script cannot end between two steps of the same time.
  const endsWithinInstant = Boolean(until) && shown === headStep && nextTimeMs === shownMs;
  const marks = captions
    .filter(({ text, replaces }) => text.trim() !== '' && !(isComplete && replaces))
    .map(({ timeMs, step = run.stepAt(timeMs), text }) => ({
      branch,
      step: Math.min(step, headStep),
      timeMs,
      caption: { en: text.trim() },
    }));
  // A scenario that has not begun is shown whole.
  const { scenario, endMs, divergenceMs } = await write({ saved: run.pack(), marks }, { cutsScript: Boolean(until) });
  if (divergenceMs !== null || endsWithinInstant) return null;
  // A run without actions lasts as long as it did in the Sandbox.
  if (scenario.script.length === 0 && endMs > 0) scenario.script = [{ atMs: endMs }];
  const markOf = new Map<Words, Position>(marks.map((mark) => [mark.caption, mark]));
  if (isComplete) scenario.script = withReplacedCaptions(scenario.script, captions, new Set(markOf.keys()));
  const added = scenario.script
    .flatMap(({ caption }) => caption ?? [])
    .flatMap((caption, at) => {
      const mark = markOf.get(caption);
      return mark ? { number: at + 1, step: mark.step, timeMs: mark.timeMs } : [];
    });
  return { scenario: withTitle(scenario, title), added };
}

/** The captions of the script move to their steps too. Moves the run. */
async function annotatedRecording(
  run: Cluster,
  { title, captions, until, isComplete }: Annotations,
): Promise<AnnotatedScenario> {
  const { scenario, ...recording } = shownRecording(run, until);
  const { headStep, endTimeMs } = run.frame().header;
  const scripted = captionMoments(run).filter(({ step }) => step <= headStep);
  const timeAt = (step: number): number => (step > headStep ? endTimeMs : run.at(step).frame().header.timeMs);
  const typed = captions
    .filter(({ text }) => text.trim() !== '')
    .map(({ timeMs, step: named = run.stepAt(timeMs), text, replaces = 0 }): StepCaption => {
      const step = Math.min(named, headStep);
      const words = edited(scripted[replaces - 1]?.text ?? { en: '' }, text);
      return { step, timeMs: Math.min(Math.max(timeMs, timeAt(step)), timeAt(step + 1)), text: words };
    });
  const own = isComplete ? [] : scripted.map(({ step, timeMs, text }) => ({ step, timeMs, text }));
  const bare = withTitle({ ...scenario, script: withReplacedCaptions(scenario.script ?? [], [], new Set()) }, title);
  const link = await encodeLink(JSON.stringify({ ...recording, scenario: bare, step: 0 }));
  return {
    link: withFigureLink(link, { captions: [...own, ...typed].sort(byPosition) }),
    title: title.trim(),
    addedCaptions: [],
  };
}

/**
 * The scenario of a post's run with the user's edits, so that it keeps no title or caption that they have replaced or removed.
 * The captions get their numbers in that scenario. `null`: the user has edited none of its words.
 */
export function withEditedWords(
  scenario: Scenario,
  { title, captions, isComplete }: Annotations,
): { scenario: Scenario; captions: Caption[] } | null {
  const { script = [] } = scenario;
  const lines = isComplete ? withReplacedCaptions(script, captions, new Set()) : script;
  const titled = isDefaultTitle(scenario.title) ? scenario : withTitle(scenario, title);
  if (titled.title === scenario.title && lines.every(({ caption }, at) => caption === script[at]?.caption)) return null;
  const kept = captions.filter(({ text }) => text.trim() !== '');
  const numbers = kept.flatMap(({ replaces }) => replaces ?? []).sort((a, b) => a - b);
  const renumbered = kept.map((one) => (one.replaces ? { ...one, replaces: numbers.indexOf(one.replaces) + 1 } : one));
  return { scenario: { ...titled, script: lines }, captions: isComplete ? renumbered : captions };
}

/** An id that was made of the earlier title follows the new one. */
export function withTitle(scenario: Scenario, text: string): Scenario {
  if (text.trim() === '') return scenario;
  const title = edited(scenario.title, text);
  return { ...scenario, id: scenario.id === idOf(scenario.title) ? idOf(title) : scenario.id, title };
}

const idOf = ({ en }: Words): string =>
  (en.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).join('-').slice(0, MAX_ID) || 'scenario';

/** A link to the start of a scenario. */
async function linkTo(scenario: Scenario): Promise<string> {
  const cluster = await Cluster.fromScenario(scenario);
  try {
    return await cluster.link();
  } finally {
    cluster.dispose();
  }
}

/** Replaces or removes each caption that is not among `added`. Its line stays, because later lines count their delay from it. */
function withReplacedCaptions(script: ScriptStep[], captions: Caption[], added: Set<Words>): ScriptStep[] {
  let number = 0;
  return script.map((line) => {
    const { caption, ...rest } = line;
    if (!caption || added.has(caption)) return line;
    number++;
    const text = captions.find(({ replaces }) => replaces === number)?.text;
    return text?.trim() ? { ...rest, caption: edited(caption, text) } : { afterMs: 0, ...rest };
  });
}

/** An unchanged text keeps its translation. */
const edited = (words: Words, text: string): Words =>
  [words.en, words.zh].includes(text) ? words : { en: text.trim() };
