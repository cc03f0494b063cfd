import type { ExplorerConfig, ExplorerProgress, Failure, RuleName } from '../../../analysis/index.js';
import { COUNTS, type ExplorerCommand, type ExplorerForm, SIZES } from '../../../store/commands/explorer-command.js';
import type { TakeCommand } from '../../../store/commands/found-run.js';
import { failureOf } from '../../../store/failure.js';
import type { Notes, Resumable } from '../../../store/panel-state.js';
import { openWorkshop } from '../../../ui/open-workshop.js';
import { Pace } from '../../../util/pace.js';
import type { Refusal } from '../shared/fields.js';
import { wholeNumber } from '../shared/format.js';
import type { JobHooks } from '../shared/job-panel.js';
import { FormError, refusalOf } from '../shared/refusal.js';
import { DEFAULT_FORM, TIMING_RULES } from './examples.js';
import type { ExplorerState, Search } from './explorer.js';
import { type ExplorerNotes, explorerNotes } from './stored-state.js';

/** Events that are announced to screen readers. */
export type ExplorerNews = { kind: 'started' | 'cancelled' } | { kind: 'progress' | 'ended'; search: Search };

/** A search has no clock, so timeouts cannot be random. */
const NEVER_ON: RuleName = 'randomisedTimeout';

/** Runs searches in the worker and keeps the result. It outlives its view. */
export class ExplorerJob implements Resumable {
  hooks: JobHooks<ExplorerNews> | null = null;
  #form = DEFAULT_FORM;
  /** Rules that the user has switched off here; `null`: as in the run. */
  #without: readonly RuleName[] | null = null;
  #refusal: Refusal | null = null;
  #problem: Failure | null = null;
  #search: Search | null = null;
  #searching: AbortController | null = null;

  /** The view's state. `off` lists the rules that are off in the current run. */
  state(rules: readonly RuleName[], off: readonly RuleName[]): ExplorerState {
    return {
      form: { ...this.#form, without: this.#off(off) },
      rules: rules.filter((rule) => rule !== NEVER_ON),
      refusal: this.#refusal,
      problem: this.#problem,
      busy: this.#searching !== null,
      search: this.#search,
    };
  }

  handle(command: Exclude<ExplorerCommand, TakeCommand>, off: readonly RuleName[]): void {
    switch (command.do) {
      case 'form': {
        const { without, ...form } = command.form;
        this.#form = { ...this.#form, ...form };
        if (without) this.#without = without;
        this.#changed();
        return;
      }
      case 'start':
        void this.#start(this.#off(off));
        return;
      case 'cancel':
        this.#searching?.abort();
    }
  }

  notes(): Notes {
    const form = this.#form;
    const without = this.#without;
    const search = this.#search;
    return { always: { form, without, search } satisfies ExplorerNotes };
  }

  /** A search that was running when the page closed is restored as cancelled. */
  resume({ always }: Notes): void {
    const { form, without, search } = explorerNotes(always, 'notes');
    this.#form = form;
    this.#without = without;
    this.#search = search;
    if (search?.status === 'running') this.#search = { ...search, status: 'cancelled' };
  }

  dispose(): void {
    this.hooks = null;
    this.#searching?.abort();
  }

  #off(off: readonly RuleName[]): readonly RuleName[] {
    return this.#without ?? [...new Set([...off.filter((rule) => rule !== NEVER_ON), ...TIMING_RULES])];
  }

  async #start(without: readonly RuleName[]): Promise<void> {
    if (this.#searching) return;
    this.#refusal = null;
    this.#problem = null;
    const abort = new AbortController();
    this.#searching = abort;
    try {
      const config = configOf({ ...this.#form, without });
      this.#changed();
      await this.#run(config, without, abort.signal);
    } catch (error) {
      if (abort.signal.aborted) this.#cancelled();
      else this.#fail(error);
    } finally {
      this.#searching = null;
      this.#changed();
    }
  }

  async #run(config: ExplorerConfig, without: readonly RuleName[], signal: AbortSignal): Promise<void> {
    const workshop = await openWorkshop(signal);
    const pace = new Pace();
    const about = { servers: config.servers, without };
    const began = performance.now();
    let search: Search | null = null;
    const onProgress = (progress: ExplorerProgress) => {
      const isFirst = search === null;
      const perSecond = pace.read(progress.states, performance.now());
      search = { ...about, progress, perSecond, status: 'running', result: null };
      this.#search = search;
      this.hooks?.onNews(isFirst ? { kind: 'started' } : { kind: 'progress', search });
      this.#changed();
    };
    const { states: maxStates } = config.bounds ?? {};
    const limit = maxStates === undefined ? {} : { maxStates };
    const result = await workshop.explore(config, { ...limit, onProgress, signal });
    // A search that is too short to measure is timed from its request.
    const perSecond =
      pace.read(result.states, performance.now()) ?? (result.states / Math.max(1, performance.now() - began)) * 1_000;
    this.#search = { ...about, progress: result, perSecond, status: 'ended', result };
    this.hooks?.onNews({ kind: 'ended', search: this.#search });
  }

  #cancelled(): void {
    if (this.#search?.status === 'running') this.#search = { ...this.#search, status: 'cancelled' };
    this.hooks?.onNews({ kind: 'cancelled' });
  }

  #fail(error: unknown): void {
    if (this.#search?.status === 'running') this.#search = { ...this.#search, status: 'cancelled' };
    this.#refusal = error instanceof FormError ? error.refusal : refusalOf(error, fieldAt);
    if (!this.#refusal) this.#problem = failureOf(error);
  }

  #changed(): void {
    this.hooks?.onChange();
  }
}

/** Converts the form to the worker's request. Throws a `FormError` if a field is invalid. */
export function configOf(form: ExplorerForm): ExplorerConfig {
  const number = (field: string, text: string): number => {
    const value = wholeNumber(text);
    if (value === null) throw new FormError(field, 'wholeNumber');
    return value;
  };
  const servers = number('servers', form.servers);
  const spares = number('spares', form.spares);
  const bounds: NonNullable<ExplorerConfig['bounds']> = {};
  for (const name of COUNTS) bounds[name] = number(name, form.bounds[name]);
  for (const name of SIZES) {
    // Without a state limit, a search could use all memory.
    if (name === 'states' || form.bounds[name].trim() !== '') bounds[name] = number(name, form.bounds[name]);
  }
  return {
    servers,
    spares,
    rules: rulesOf(form.without),
    bounds,
    slowDisks: form.slowDisks,
    symmetry: form.symmetry,
    dropStale: form.dropStale,
    invariants: form.promise === '' ? [] : [form.promise],
    start: form.begin === 'led' ? [{ type: 'timeout', server: 1 }, { settle: true }] : [],
  };
}

/** The rules that differ from a search's defaults. */
function rulesOf(without: readonly RuleName[]): NonNullable<ExplorerConfig['rules']> {
  const off = without.filter((rule) => !TIMING_RULES.includes(rule)).map((rule) => [rule, false]);
  const on = TIMING_RULES.filter((rule) => !without.includes(rule)).map((rule) => [rule, true]);
  return Object.fromEntries([...off, ...on]);
}

const FIELDS = new Set<string>([...COUNTS, ...SIZES, 'servers', 'spares']);

function fieldAt(path: string): string | null {
  if (path.startsWith('rules')) return 'rules';
  if (path.startsWith('invariants')) return 'promise';
  const name = path.replace(/^bounds\./, '').replace('maxStates', 'states');
  return FIELDS.has(name) ? name : null;
}
