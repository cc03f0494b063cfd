// The work itself, in slices. Each task has an instance of its own: a panic in one disturbs no other, and its memory goes when
// it ends.

import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';
import { createGlue, type Glue, type HistoryChecker, type SweepRunner } from '../../generated/workshop-glue.js';
import { decodeText } from '../formats/decode.js';
import { instantiate } from '../loading/load.js';
import { engineError } from '../reasons.js';
import type { SweepResult, SweepSummary, TaskName, Tasks } from './protocol.js';

/** Each `yield` ends a time slice, and may report progress. */
type Work<T extends TaskName> = Generator<Tasks[T]['progress'] | undefined, Tasks[T]['result']>;

/** Whether there is time left in this slice. */
export type Clock = () => boolean;

/** States that are left between two looks at the clock: some milliseconds. */
const STATES = 512;
/** Steps of a scenario between two looks at the clock. */
const STEPS = 5_000;
/** Failures that a summary names; each has been reported with the progress. */
const MAX_FAILURES = 1_000;

/** Begins a task. */
export function begin<T extends TaskName>(
  task: T,
  module: WebAssembly.Module,
  args: Tasks[T]['args'],
  hasTime: Clock,
): Work<T> {
  return TASKS[task](instantiate(createGlue, module), args, hasTime);
}

const TASKS: { [T in TaskName]: (glue: Glue, args: Tasks[T]['args'], hasTime: Clock) => Work<T> } = {
  *check(glue, { history, level, budget, initial, model, nilMatchesAny }) {
    return yield* checkLevels(
      glue.HistoryChecker.ofHistory(yield* utf8Of(history, 'history'), level, budget, initial, model, nilMatchesAny),
    );
  },

  *readHistory(glue, { history, initial, model, nilMatchesAny }) {
    return glue.readHistory(yield* utf8Of(history, 'history'), initial, model, nilMatchesAny);
  },

  *checkRun(glue, { recording, level, budget }) {
    return yield* checkLevels(glue.HistoryChecker.ofRecording(yield* textOf(recording, 'recording'), level, budget));
  },

  *checkAnswers(glue, { recording }) {
    return glue.checkAnswers(yield* textOf(recording, 'recording'));
  },

  *export(glue, { recording, format }) {
    return new Blob([glue.exportRecording(yield* textOf(recording, 'recording'), format)], { type: 'text/plain' });
  },

  *replay(glue, { trace }) {
    return glue.replayTrace(yield* textOf(trace, 'trace'));
  },

  *play(glue, { scenario, maxSteps }, hasTime) {
    const player = glue.ScenarioPlayer.create(scenario);
    while (player.steps() < maxSteps && player.advance(Math.min(STEPS, maxSteps - player.steps()))) {
      if (!hasTime()) yield { steps: player.steps() };
    }
    return player.report();
  },

  // biome-ignore lint/correctness/useYield: it takes no time.
  *runs(glue, { scenario }) {
    return glue.scenarioRuns(scenario);
  },

  // biome-ignore lint/correctness/useYield: it takes a single turn.
  *logs(glue, { text, budget }) {
    return glue.analyzeLogs(text, budget);
  },

  *sweep(glue, { seeds: [first, end], styles, without, faultRates, guided, diagnose }, hasTime) {
    const runner = glue.SweepRunner.create(first, end, styles, without, faultRates, guided);
    const total = runner.total();
    const summary: SweepSummary = { done: 0, failed: 0, faults: 0, events: 0, simMs: 0, failures: [] };
    let results: SweepResult[] = [];
    const progress = () => {
      const told = results;
      results = [];
      return { done: summary.done, total, failed: summary.failed, results: told };
    };
    while (summary.done < total) {
      for (const result of diagnose ? nextDiagnosed(runner) : runner.advance(1)) {
        add(summary, result);
        results.push(result);
      }
      if (!hasTime()) yield progress();
    }
    yield progress();
    return summary;
  },

  *explore(glue, { config, maxStates }, hasTime) {
    const explorer = glue.StateExplorer.create(config, maxStates);
    let progress = explorer.advance(0);
    yield progress;
    while (progress.verdict === undefined) {
      progress = explorer.advance(STATES);
      if (!hasTime()) yield progress;
    }
    yield progress;
    return { ...progress, counterexample: explorer.counterexample() };
  },

  *shrink(glue, { style, seed, without, faultRates, guided, diagnose, maxRuns }, hasTime) {
    const shrinker = glue.FailureShrinker.create(style, seed, without, faultRates, guided, diagnose);
    let progress = shrinker.advance(0);
    yield progress;
    while (!progress.isOver && progress.runs < maxRuns) {
      progress = shrinker.advance(1);
      if (!hasTime()) yield progress;
    }
    yield progress;
    return shrinker.best();
  },
};

/** Yields until a file has been read. */
function* textOf(file: string | Blob, name: string): Generator<undefined, string> {
  return typeof file === 'string' ? file : decodeText(yield* bytesOf(file, name));
}

/** The reader of histories takes UTF-8, and knows which lines of a log may hold other bytes. */
function* utf8Of(file: string | Blob, name: string): Generator<undefined, Uint8Array> {
  if (typeof file === 'string') return new TextEncoder().encode(file);
  const bytes = yield* bytesOf(file, name);
  return getBOMEncoding(bytes) ? new TextEncoder().encode(decodeText(bytes)) : bytes;
}

function* bytesOf(file: Blob, name: string): Generator<undefined, Uint8Array> {
  let read: PromiseSettledResult<ArrayBuffer> | undefined;
  void Promise.allSettled([file.arrayBuffer()]).then(([result]) => {
    read = result;
  });
  while (!read) yield;
  if (read.status === 'fulfilled') return new Uint8Array(read.value);
  throw engineError('notLoaded', { name, cause: String(read.reason) }, null);
}

/** A level is one slice: the search for an order cannot be paused. */
function* checkLevels(checker: HistoryChecker): Work<'check'> {
  for (let decided = 1; checker.advance(); decided++) yield { decided };
  return checker.report();
}

function nextDiagnosed(runner: SweepRunner): SweepResult[] {
  const [result, diagnosis] = runner.nextDiagnosed() ?? [];
  return result ? [{ ...result, ...(diagnosis && { diagnosis }) }] : [];
}

function add(summary: SweepSummary, result: SweepResult): void {
  summary.done += 1;
  for (const count of Object.values(result.faults)) summary.faults += count ?? 0;
  summary.events += result.events;
  summary.simMs += result.simMs;
  if (result.outcome === 'ok') return;
  summary.failed += 1;
  if (summary.failures.length < MAX_FAILURES) summary.failures.push(result);
}
