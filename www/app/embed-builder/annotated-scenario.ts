// Turns a run, its title and its captions into a scenario that a figure can play.

import { can } from '../../src/engine/run.js';
import type { Cluster, ScriptStep } from '../../src/engine.js';
import type { Words } from '../../src/model/index.js';
import { recordedError } from '../../src/model/recorded/reasons.js';
import { titled } from '../../src/panels/lab/author/draft.js';
import { linkTo } from '../../src/panels/lab/author/dry-run.js';
import { write } from '../../src/panels/lab/author/script-writer.js';
import type { Annotations, Caption } from '../../src/publish/captions/annotations.js';
import { openSource, type Source } from '../../src/state/sources/source.js';

/** A run as a scenario whose script repeats the user's actions, with the captions between them. */
export interface AnnotatedScenario {
  /** As JSON. */
  script: string;
  /** As `#v1:…`, which is shorter in an address. */
  link: string;
  /** From this time on, its events differ from the run's. */
  divergenceMs: number | null;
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
  const run = await openSource(source);
  try {
    if (!can(run, 'cluster')) throw recordedError('onlyRaftRecorded', {});
    const { step, headStep } = run.frame().header;
    if (until !== undefined && until !== step) run.seek(Math.min(until, headStep));
    if (until !== undefined && until < headStep) run.fork();
    return await use(run);
  } finally {
    run.dispose();
  }
}

export async function annotatedScenario(
  run: Cluster,
  { title, captions, until, isComplete }: Annotations,
): Promise<AnnotatedScenario> {
  const { branch, headStep } = run.frame().header;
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
  // A run without actions lasts as long as it did in the Sandbox.
  if (scenario.script.length === 0 && endMs > 0) scenario.script = [{ atMs: endMs }];
  const added = new Set<Words>(marks.map(({ caption }) => caption));
  if (isComplete) scenario.script = withReplacedCaptions(scenario.script, captions, added);
  const addedCaptions = scenario.script
    .flatMap(({ caption }) => caption ?? [])
    .flatMap((caption, at) => (added.has(caption) ? at + 1 : []));
  const named = title.trim() === '' ? scenario : titled(scenario, edited(scenario.title, title));
  return { script: JSON.stringify(named), link: await linkTo(named), divergenceMs, title: title.trim(), addedCaptions };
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
