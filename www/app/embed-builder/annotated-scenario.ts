// Turns a run, its title and its captions into what a figure can play.

import type { Words } from '../../src/analysis/index.js';
import { encodeLink } from '../../src/engine/formats/link.js';
import { can, type Run } from '../../src/engine/run.js';
import { Cluster, type Scenario, type ScriptStep } from '../../src/engine.js';
import { type Annotations, byPosition, type Caption } from '../../src/publish/captions/annotations.js';
import {
  type CaptionSubject,
  formatSubject,
  parseSubject,
  storedSubject,
} from '../../src/scenario/presentation/caption-subject.js';
import {
  type Display,
  displayField,
  displayOf,
  type StepCaption,
  withDisplay,
  withFigureLink,
} from '../../src/scenario/presentation/display.js';
import type { Position } from '../../src/scenario/presentation/story.js';
import { isDefaultTitle } from '../../src/scenario/presentation/title.js';
import { recordedError } from '../../src/scenario/recorded/reasons.js';
import { RecordedRun } from '../../src/scenario/recorded/recorded-run.js';
import { captionMoments } from '../../src/store/playback/run-ahead.js';
import { write } from '../../src/store/script/script-writer.js';
import { openSource, type Source } from '../../src/store/sources/source.js';
import { type Recording, shownRecording } from './run-link.js';
import { displayFor } from './shown-display.js';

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
  const run = await asCluster(await openSource(source));
  try {
    // Runs the script first if the scenario has not begun, because it has no steps to seek to yet.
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

/** A recorded run is replayed by the engine, and disposed of. */
export async function asCluster(run: Run): Promise<Cluster> {
  if (can(run, 'cluster')) return run;
  const recording = recordingInside(run);
  run.dispose();
  if (recording === undefined) throw recordedError('onlyRaftRecorded', {});
  return withDisplay(await Cluster.load(recording), displayOf(run));
}

export async function annotatedScenario(run: Cluster, annotations: Annotations): Promise<AnnotatedScenario> {
  const scripted = await scriptOf(run, annotations);
  const title = annotations.title.trim();
  if (!scripted) {
    const { recording, display } = annotatedRecording(run, annotations);
    const link = await encodeLink(JSON.stringify({ ...recording, step: 0 }));
    return { link: withFigureLink(link, display), title, addedCaptions: [] };
  }
  const { scenario, display, added } = scripted;
  return {
    script: JSON.stringify({ ...scenario, ...displayField(display) }),
    link: withFigureLink(await linkTo(scenario), display),
    title,
    addedCaptions: added.map(({ number }) => number),
  };
}

/** A run as a scenario. */
export interface Scripted {
  scenario: Scenario;
  display: Display;
  /** The captions that are new lines: their numbers in the scenario, and their positions in the run. */
  added: (Position & { number: number })[];
}

/** Turns a run and its annotations into a scenario. Returns `null` if no script repeats the run. */
export async function scriptOf(run: Cluster, annotations: Annotations): Promise<Scripted | null> {
  // Captions at steps are those for which no script was found.
  if (displayOf(run).captions) return null;
  const { title, captions, until, isComplete } = annotations;
  const { branch, step: shown, headStep, timeMs: shownMs, nextTimeMs } = run.frame().header;
  // A script cannot end between two steps of the same time.
  const endsWithinInstant = Boolean(until) && shown === headStep && nextTimeMs === shownMs;
  const marks = captions
    .filter(({ text, replaces }) => text.trim() !== '' && !(isComplete && replaces))
    .map(({ timeMs, step = run.stepAt(timeMs), text, replaces = 0, subject }) => ({
      replaces,
      branch,
      step: Math.min(step, headStep),
      timeMs,
      caption: { en: text.trim() },
      subject,
    }));
  // A scenario that has not begun is shown whole.
  const { scenario, endMs, divergenceMs } = await write({ saved: run.pack(), marks }, { cutsScript: Boolean(until) });
  if (divergenceMs !== null || endsWithinInstant) return null;
  // A run without actions lasts as long as it did in the Sandbox.
  if (scenario.script.length === 0 && endMs > 0) scenario.script = [{ atMs: endMs }];
  const markOf = new Map<Words | undefined, (typeof marks)[number]>(marks.map((mark) => [mark.caption, mark]));
  const lines = scenario.script;
  let ownCount = 0;
  const originOfLine = lines.map(({ caption }) => (caption ? (markOf.get(caption)?.replaces ?? ++ownCount) : 0));
  if (isComplete) scenario.script = withReplacedCaptions(lines, captions, new Set(marks.map((one) => one.caption)));
  const added = scenario.script
    .flatMap(({ caption }) => caption ?? [])
    .flatMap((caption, at) => {
      const mark = markOf.get(caption);
      return mark ? { number: at + 1, step: mark.step, timeMs: mark.timeMs } : [];
    });
  scenario.script = scenario.script.map((line) => {
    const subject = parseSubject(markOf.get(line.caption)?.subject ?? line.subject);
    return subject === undefined ? line : { ...line, subject: formatSubject(subject && inScenario(subject, added)) };
  });
  const origins = originOfLine.filter((_, at) => scenario.script[at]?.caption);
  const display = displayFor(run, scenario, origins);
  // A caption that is added within an invented history makes that a line longer.
  for (const [at, { caption }] of lines.entries())
    if (display.historyLines && at < display.historyLines && markOf.has(caption)) display.historyLines++;
  return { scenario: withTitle(scenario, title), display, added };
}

/** Each added caption takes a step, so a subject after it has a later step in the scenario than in the run. */
const inScenario = (subject: CaptionSubject, added: readonly Position[]): CaptionSubject => ({
  ...subject,
  step: subject.step + added.filter(({ step }) => step < subject.step).length,
});

/** The run's recording, which opens at its end. All captions stand at its steps, also those of the script. Moves the run. */
export function annotatedRecording(
  run: Cluster,
  { title, captions, until, isComplete }: Annotations,
): { recording: Recording; display: Display } {
  // A post without an end also plays the rest of its script.
  if (!until) captionMoments(run);
  const recorded = shownRecording(run, until);
  const { scenario } = recorded;
  const { headStep, endTimeMs } = run.frame().header;
  const scripted = captionMoments(run).filter(({ step }) => step <= headStep);
  const timeAt = (step: number): number => (step > headStep ? endTimeMs : run.at(step).frame().header.timeMs);
  const typed = captions
    .filter(({ text }) => text.trim() !== '')
    .map(({ timeMs, step: named = run.stepAt(timeMs), text, replaces: number = 0, subject }) => {
      const step = Math.min(named, headStep);
      const words = edited(scripted[number - 1]?.text ?? { en: '' }, text);
      return {
        step,
        timeMs: Math.min(Math.max(timeMs, timeAt(step)), timeAt(step + 1)),
        text: words,
        number,
        ...(subject && { subject }),
      };
    });
  const all = [...(isComplete ? [] : scripted), ...typed].sort(byPosition);
  const bare = withTitle({ ...scenario, script: withReplacedCaptions(scenario.script ?? [], [], new Set()) }, title);
  const recording = { ...recorded, scenario: bare, step: recorded.branches[0].headStep };
  const origins = all.map(({ number }) => number);
  const atSteps = all.map((one): StepCaption => {
    const { step, timeMs, text, number } = one;
    const subject = ('subject' in one && one.subject) || storedSubject(run, number);
    return { step, timeMs, text, ...(subject && { subject }) };
  });
  return { recording, display: { ...displayFor(run, recording, origins), captions: atSteps } };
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
  const numbers = keptNumbers(captions);
  const renumbered = kept.map((one) => (one.replaces ? { ...one, replaces: numbers.indexOf(one.replaces) + 1 } : one));
  return { scenario: { ...titled, script: lines }, captions: isComplete ? renumbered : captions };
}

/** The numbers of the run's captions that the post still has, in order. */
export const keptNumbers = (captions: readonly Caption[]): number[] =>
  captions.flatMap(({ text, replaces }) => (replaces && text.trim() ? replaces : [])).sort((a, b) => a - b);

/** Sets the title of a scenario. If its id was derived from the earlier title, it is derived again from the new one. */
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
    const { caption, subject: _subject, ...rest } = line;
    if (!caption || added.has(caption)) return line;
    number++;
    const text = captions.find(({ replaces }) => replaces === number)?.text;
    return text?.trim() ? { ...line, caption: edited(caption, text) } : { afterMs: 0, ...rest };
  });
}

/** Returns `words` with its translation if the text is unchanged, and otherwise only the new text. */
const edited = (words: Words, text: string): Words =>
  [words.en, words.zh].includes(text) ? words : { en: text.trim() };
