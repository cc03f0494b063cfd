import { rememberCheck } from '../../analysis/clients/history-check.js';
import type { BranchView, Marker } from '../../analysis/index.js';
import * as is from '../../engine/arguments.js';
import { encodeLink } from '../../engine/formats/link.js';
import type { Ability, Run } from '../../engine/run.js';
import { readDisplay, withDisplay } from '../presentation/display.js';
import { parseHighlight } from '../presentation/highlight.js';
import type { Moment } from '../presentation/story.js';
import type { FigureData } from './figure-file.js';
import { checking, FORMAT, MAX_ITEMS, MAX_LENGTH, MAX_STEPS, momentShape, tooLarge, VERSION } from './format.js';
import { recordedError } from './reasons.js';
import { RecordedState, toMicroseconds } from './recorded-state.js';
import { Steps } from './steps.js';
import { readCheck, type StoredCheck, storedCheck } from './stored-check.js';

const checkFile = is.object(
  {
    format: is.oneOf(FORMAT),
    version: is.count(),
    scenario: is.plain,
    allEvents: is.boolean,
    endMs: is.amount,
    moments: is.list(is.plain, 10_000),
    display: is.plain,
    figure: is.object({ source: is.longText(64), recording: is.plain, withoutRule: is.plain }, 'source', 'recording'),
    check: storedCheck,
    steps: is.list(is.plain, MAX_ITEMS + 1),
  },
  'format',
  'version',
  'scenario',
  'steps',
);

/** A run that is read from a file and needs no engine. The methods are those of `Cluster`, where they are documented. */
export class RecordedRun extends RecordedState implements Run {
  readonly abilities: ReadonlySet<Ability>;
  /** The numbered captions that were recorded with the run. */
  readonly moments: readonly Moment[];
  /** Present only if the run was recorded for a figure. */
  readonly figure: FigureData | undefined;
  readonly #listeners = new Set<() => void>();

  private constructor(steps: Steps, endTimeMs: number, moments: Moment[], figure?: FigureData, check?: StoredCheck) {
    super(steps, endTimeMs);
    this.figure = figure;
    this.moments = moments;
    const abilities = new Set<Ability>(['raft']);
    if (steps.hasAllEvents) abilities.add('events');
    if (check || steps.stateAt(this.#headStep).operations.length > 0) abilities.add('history');
    this.abilities = abilities;
    if (check) rememberCheck(this, 0, readCheck(check, this.at(this.#headStep)));
  }

  /**
   * Validates the whole text, so that no later call fails because of it.
   *
   * @throws {RaftError} `invalidRecordedRun`, `tooLarge`, `unsupportedVersion` or `unknownHighlight`.
   */
  static parse(text: string): RecordedRun {
    return checking(() => {
      const file = checkFile(parseFile(text), 'run');
      const steps = new Steps(file.scenario, file.allEvents ?? false);
      for (const step of file.steps ?? []) steps.add(step);
      const last = steps.all.at(-1) ?? is.refuse('steps[0]', { type: 'given' }, undefined);
      const { endMs = last.timeMs, moments = [] } = file;
      if (endMs < last.timeMs) is.refuse('endMs', { type: 'atLeast', min: last.timeMs }, endMs);
      const run = new RecordedRun(
        steps,
        endMs,
        readMoments(moments, steps, endMs),
        file.figure as FigureData,
        file.check,
      );
      return withDisplay(run, readDisplay(file.display));
    });
  }

  get seed(): number | null {
    return this.experiment.cluster.seed ?? null;
  }

  /** The run as the engine would save it at this step, if it was recorded for a figure. */
  saved(step?: number): string | undefined {
    const { recording } = this.figure ?? {};
    return (
      recording && JSON.stringify({ version: 1, scenario: this.experiment, ...recording, step: step ?? recording.step })
    );
  }

  /** The link to the current step. The run must have been recorded for a figure. */
  link(): Promise<string> {
    return encodeLink(this.saved(this.position.step) ?? '');
  }

  markers({ since = 0, commits = true, limit = Infinity } = {}): Marker[] {
    return this.steps.markers.filter(({ id, kind }) => id >= since && (commits || kind !== 'commit')).slice(0, limit);
  }

  commitTimes(windowMs: number): number[] {
    const times = this.steps.markers.filter(({ kind }) => kind === 'commit').map(({ timeMs }) => timeMs);
    const windowOf = (timeMs = -Infinity) => Math.floor(timeMs / Math.max(windowMs, 0.001));
    return times.filter((timeMs, i) => windowOf(timeMs) !== windowOf(times[i - 1]));
  }

  branches(): BranchView[] {
    const headStep = this.#headStep;
    const endTimeMs = this.endTimeMs;
    return [{ id: 0, parent: null, forkStep: 0, headStep, endTimeMs, actions: 0, current: true, name: 'main' }];
  }

  step(): boolean {
    const { step } = this.position;
    if (step < this.#headStep) this.seek(step + 1);
    return step < this.#headStep;
  }

  advanceTo(timeMs: number, { maxSteps = Infinity } = {}): number {
    const from = this.position;
    const steps = Math.min(maxSteps, Math.max(0, this.stepAt(timeMs) - from.step));
    // A call that has used all its steps stays at the time of the last one.
    this.#show(from.step + steps, steps < maxSteps ? Math.max(from.timeMs, toMicroseconds(timeMs)) : from.timeMs);
    return steps;
  }

  seek(step: number): void {
    this.#show(step, 0);
  }

  seekTime(timeMs: number): void {
    this.#show(this.stepAt(timeMs), toMicroseconds(timeMs));
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  dispose(): void {
    this.#listeners.clear();
  }

  get #headStep(): number {
    return this.steps.all.length - 1;
  }

  /** Shows a step, at `timeMs` if that is later. */
  #show(step: number, timeMs: number): void {
    this.position = { step, timeMs: Math.max(this.recorded(step).timeMs, Math.min(timeMs, this.endTimeMs)) };
    for (const listener of this.#listeners) listener();
  }
}

/** Parses the JSON, and checks its size and version. The version is checked before the fields, because another version may have others. */
function parseFile(text: string): unknown {
  if (text.length > MAX_LENGTH) throw tooLarge();
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw recordedError('recordedRunNotJson', {});
  }
  const { format, version, steps } = is.plain(json, 'run');
  if (format === FORMAT && typeof version === 'number' && version !== VERSION) {
    throw recordedError('recordedRunVersion', { version, known: VERSION });
  }
  if (Array.isArray(steps) && steps.length > MAX_STEPS + 1) throw tooLarge();
  return json;
}

/** Reads the moments. Each must lie between its step and the next, and none may come before the previous one. */
function readMoments(all: readonly unknown[], steps: Steps, endMs: number): Moment[] {
  let last = { step: 0, timeMs: 0 };
  return all.map((json, i) => {
    const path = `moments[${i}]`;
    const { step, timeMs, text, highlight } = momentShape.apply(undefined, json, path, []);
    is.integer(last.step, steps.all.length - 1)(step, `${path}.step`);
    const min = Math.max(last.timeMs, steps.get(step).timeMs);
    const max = steps.all[step + 1]?.timeMs ?? endMs;
    if (timeMs < min || timeMs > max) is.refuse(`${path}.timeMs`, { type: 'number', min, max }, timeMs);
    last = { step, timeMs };
    return { ...last, number: i + 1, text, highlight: parseHighlight(highlight) };
  });
}
