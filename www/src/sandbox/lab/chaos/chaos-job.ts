import type { Failure, RuleName, ShrinkProgress, ShrunkFailure, SweepResult } from '../../../analysis/index.js';
import type { ChaosCommand, ChaosForm, Trial } from '../../../store/commands/chaos-command.js';
import type { TakeCommand } from '../../../store/commands/found-run.js';
import { failureOf } from '../../../store/failure.js';
import type { Notes, Resumable } from '../../../store/panel-state.js';
import { openWorkshop } from '../../../ui/open-workshop.js';
import { Pace } from '../../../util/pace.js';
import type { SweepConfig, SweepProgress } from '../../../workshop.js';
import type { Refusal } from '../shared/fields.js';
import { wholeNumber } from '../shared/format.js';
import type { JobHooks } from '../shared/job-panel.js';
import { FormError, refusalOf } from '../shared/refusal.js';
import { type ChaosState, keyOf, type Sweep, worstFirst } from './chaos.js';
import { type Result, resultOf } from './diagnosis.js';
import { captioned } from './explanation.js';
import { MAX_FAILURES, readChaosNotes, storedChaosNotes } from './stored-state.js';

/** Events that are announced to screen readers. */
export type ChaosNews =
  | { kind: 'started' | 'progress' | 'ended'; sweep: Sweep }
  | { kind: 'failure'; trial: SweepResult }
  | { kind: 'cancelled' }
  | { kind: 'shrunk'; failure: ShrunkFailure };

/** Runs sweeps and shrinks in the worker and keeps their results. It outlives its view. */
export class ChaosJob implements Resumable {
  hooks: JobHooks<ChaosNews> | null = null;
  #form: Omit<ChaosForm, 'without'> = { style: 'swarm', first: '0', count: '200', faultRates: {}, guided: false };
  /** Rules that the user has switched off here; `null`: as in the run. */
  #without: readonly RuleName[] | null = null;
  #refusal: Refusal | null = null;
  #problem: Failure | null = null;
  #sweep: Sweep | null = null;
  #sweeping: AbortController | null = null;
  #chosen: SweepResult | null = null;
  #shrinkingNow: AbortController | null = null;
  #shrinkProgress: ShrinkProgress | 'starting' | null = null;
  #shrunk = new Map<string, ShrunkFailure>();

  /** The view's state. `off` lists the rules that are off in the current run. */
  state(rules: readonly RuleName[], off: readonly RuleName[]): ChaosState {
    return {
      form: { ...this.#form, without: this.#without ?? off },
      rules,
      refusal: this.#refusal,
      problem: this.#problem,
      busy: this.#sweeping !== null,
      sweep: this.#sweep,
      chosen: this.#chosen,
      shrinking: this.#shrinkProgress,
      shrunk: this.#shrunk,
    };
  }

  handle(command: Exclude<ChaosCommand, TakeCommand>, off: readonly RuleName[]): void {
    switch (command.do) {
      case 'form': {
        const { without, ...form } = command.form;
        Object.assign(this.#form, form);
        if (without) this.#without = without;
        this.#changed();
        return;
      }
      case 'start':
        void this.#start(this.#without ?? off);
        return;
      case 'cancel':
        this.#sweeping?.abort();
        return;
      case 'choose':
        this.#choose(command.trial);
        this.#changed();
        return;
      case 'shrink':
        void this.#shrink(command.trial);
        return;
      case 'cancelShrink':
        this.#stopShrinking();
        this.#changed();
    }
  }

  notes(): Notes {
    const form = this.#form;
    const without = this.#without;
    const sweep = this.#sweep;
    const chosen = this.#chosen;
    return { always: storedChaosNotes({ form, without, sweep, chosen, shrunk: [...this.#shrunk] }) };
  }

  /** A sweep that was running when the page closed is restored as cancelled. */
  resume({ always }: Notes): void {
    const { form, without, sweep, chosen, shrunk } = readChaosNotes(always);
    this.#form = form;
    this.#without = without;
    this.#sweep = sweep;
    if (sweep?.status === 'running') this.#sweep = { ...sweep, status: 'cancelled' };
    if (chosen) this.#choose(chosen);
    this.#shrunk = new Map(shrunk);
  }

  dispose(): void {
    this.hooks = null;
    this.#sweeping?.abort();
    this.#stopShrinking();
  }

  // ---------------------------------------------------------------- sweeping

  async #start(without: readonly RuleName[]): Promise<void> {
    if (this.#sweeping) return;
    this.#refusal = null;
    this.#problem = null;
    const abort = new AbortController();
    this.#sweeping = abort;
    try {
      const config = configOf(this.#form, without);
      this.#changed();
      await this.#run(config, without, abort.signal);
      this.#end('ended');
    } catch (error) {
      if (abort.signal.aborted) this.#end('cancelled');
      else this.#fail(error);
    } finally {
      this.#sweeping = null;
      this.#changed();
    }
  }

  async #run(config: SweepConfig, without: readonly RuleName[], signal: AbortSignal): Promise<void> {
    const workshop = await openWorkshop(signal);
    const pace = new Pace();
    const began = performance.now();
    const failures: SweepResult[] = [];
    const faults: Record<string, number> = {};
    const counts: Partial<Record<Result, number>> = {};
    const { faultRates = {}, guided = false } = config;
    const onProgress = ({ done, total, failed, results }: SweepProgress) => {
      const status = 'running';
      const sweep: Sweep = {
        status,
        done,
        total,
        failed,
        results: counts,
        perSecond: null,
        failures,
        faults,
        without,
        faultRates,
        guided,
      };
      if (this.#sweep?.failures !== failures) this.#begin(sweep);
      for (const result of results) {
        for (const [kind, count] of Object.entries(result.faults)) faults[kind] = (faults[kind] ?? 0) + (count ?? 0);
        if (result.outcome === 'ok') continue;
        const kind = result.diagnosis && resultOf(result.diagnosis);
        if (kind) counts[kind] = (counts[kind] ?? 0) + 1;
        if (failures.length === 0) this.hooks?.onNews({ kind: 'failure', trial: result });
        if (failures.length < MAX_FAILURES) failures.push(result);
      }
      const now = performance.now();
      // A sweep that is too short to measure is timed from its request.
      const perSecond = pace.read(done, now) ?? (done === total ? (done / Math.max(1, now - began)) * 1_000 : null);
      this.#sweep = { ...sweep, perSecond };
      this.hooks?.onNews({ kind: 'progress', sweep: this.#sweep });
      this.#changed();
    };
    await workshop.sweep(config, { onProgress, signal });
  }

  /** The first progress report proves the form valid, so the previous results are discarded only here. */
  #begin(sweep: Sweep): void {
    this.#stopShrinking();
    this.#sweep = sweep;
    this.#chosen = null;
    this.#shrunk = new Map();
    this.hooks?.onNews({ kind: 'started', sweep });
  }

  #end(status: 'ended' | 'cancelled'): void {
    if (this.#sweep?.status === 'running') this.#sweep = { ...this.#sweep, status };
    this.#chosen ??= worstFirst(this.#sweep?.failures ?? [])[0] ?? null;
    if (status === 'cancelled') this.hooks?.onNews({ kind: 'cancelled' });
    else if (this.#sweep) this.hooks?.onNews({ kind: 'ended', sweep: this.#sweep });
  }

  #fail(error: unknown): void {
    if (this.#sweep?.status === 'running') this.#sweep = { ...this.#sweep, status: 'cancelled' };
    this.#refusal = error instanceof FormError ? error.refusal : refusalOf(error, fieldAt);
    if (!this.#refusal) this.#problem = failureOf(error);
  }

  // ---------------------------------------------------------------- one failure

  #choose(trial: Trial): void {
    const found = this.#sweep?.failures.find((one) => keyOf(one) === keyOf(trial));
    if (!found) return;
    if (this.#chosen !== found) this.#stopShrinking();
    this.#chosen = found;
  }

  async #shrink(trial: Trial): Promise<void> {
    this.#choose(trial);
    this.#stopShrinking();
    const abort = new AbortController();
    this.#shrinkingNow = abort;
    this.#shrinkProgress = 'starting';
    this.#problem = null;
    this.#changed();
    const { without = [], faultRates = {}, guided = false } = this.#sweep ?? {};
    const { style, seed } = trial;
    const diagnosis = this.#chosen?.diagnosis;
    try {
      const workshop = await openWorkshop(abort.signal);
      const onProgress = (progress: ShrinkProgress) => {
        this.#shrinkProgress = progress;
        this.#changed();
      };
      const failed = { style, seed, without: [...without], faultRates, guided, ...(diagnosis && { diagnosis }) };
      const shrunk = await workshop.shrink(failed, { onProgress, signal: abort.signal });
      const failure = { ...shrunk, scenario: await captioned(shrunk) };
      abort.signal.throwIfAborted();
      this.#shrunk.set(keyOf(trial), failure);
      this.hooks?.onNews({ kind: 'shrunk', failure });
    } catch (error) {
      if (!abort.signal.aborted) this.#problem = failureOf(error);
    }
    if (this.#shrinkingNow === abort) {
      this.#shrinkingNow = null;
      this.#shrinkProgress = null;
    }
    this.#changed();
  }

  #stopShrinking(): void {
    this.#shrinkingNow?.abort();
    this.#shrinkingNow = null;
    this.#shrinkProgress = null;
  }

  #changed(): void {
    this.hooks?.onChange();
  }
}

/** Converts the form to the worker's request. Throws a `FormError` if a field is invalid. */
export function configOf(
  { style, first, count, faultRates, guided }: Omit<ChaosForm, 'without'>,
  without: readonly RuleName[],
): SweepConfig {
  const from = wholeNumber(first);
  if (from === null) throw new FormError('first', 'wholeNumber');
  const seeds = wholeNumber(count);
  if (seeds === null) throw new FormError('count', 'wholeNumber');
  if (seeds === 0) throw new FormError('count', 'oneAtLeast');
  return { seeds: [from, from + seeds], style, without: [...without], faultRates, guided, diagnose: true };
}

function fieldAt(path: string): string | null {
  if (path === 'seeds[0]') return 'first';
  if (path.startsWith('seeds')) return 'count';
  if (path.startsWith('style')) return 'style';
  if (path.startsWith('faultRates')) return 'faultRates';
  return path.startsWith('without') ? 'rules' : null;
}
