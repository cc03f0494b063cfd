import { batch, signal } from '@preact/signals-core';
import { ContrastCluster } from '../engine/contrast.js';
import { onSettledChange } from '../engine/settled-change.js';
import type { BaselineCommands, BaselineSettings } from '../model/baseline.js';
import type { Action, LoadConfig, Scenario } from '../model/index.js';
import type { Tab } from '../model/tabs.js';
import { BaselineRun } from '../panels/baseline/run.js';
import type { Judgement } from '../panels/history/history.js';
import { Player, type Scheduler } from '../player.js';
import { judge } from '../state/consistency-check.js';
import { failureOf } from '../state/failure.js';

const TRAFFIC: Partial<LoadConfig> = { clients: 5, thinkMs: 40, keys: 2, operations: { get: 2, put: 1 } };
const MAX_STEPS = 1_000_000;

/** The run that is shown, and what it was opened from. */
export interface OpenRun {
  cluster: ContrastCluster;
  run: BaselineRun;
  player: Player;
  /** The scenario, then its variants. */
  variants: readonly Scenario[];
  variant: number;
  settings: BaselineSettings;
  stopListening(): void;
}

export interface BaselineOptions {
  speed: number;
  /** A scenario or a variant has been opened. */
  onReady(): void;
}

/** The state of one `<raft-contrast>`. Like `Store`, it outlives the views, so the run survives a change of language. */
export class BaselineStore {
  readonly tab = signal<Tab>('inspect');
  readonly notice = signal<'forked' | { error: unknown } | null>(null);
  readonly check = signal<Judgement>({ status: 'none' });
  readonly #scheduler: Scheduler;
  readonly #options: BaselineOptions;
  readonly #revision = signal(0);
  #open: OpenRun | null = null;
  /** The position at the last `changed()`. */
  #position = '';
  #loading = new AbortController();
  #checking = new AbortController();
  #suspended = false;

  constructor(scheduler: Scheduler, options: BaselineOptions) {
    this.#scheduler = scheduler;
    this.#options = options;
  }

  /** Reading this subscribes to every change of the run. */
  get open(): OpenRun | null {
    void this.#revision.value;
    return this.#open;
  }

  /** Opens a variant at its start. With `settings`, it runs to the current time and keeps playing. */
  async load(variants: readonly Scenario[], variant: number, settings?: BaselineSettings): Promise<void> {
    this.cancelLoad();
    const { signal } = this.#loading;
    const scenario = variants[variant] as Scenario;
    const changes = {
      ...(settings?.design && { design: settings.design }),
      ...(settings?.traffic && { load: TRAFFIC }),
    };
    const cluster = await ContrastCluster.fromScenario({ ...scenario, cluster: { ...scenario.cluster, ...changes } });
    if (signal.aborted) return cluster.dispose();
    const before = this.#open;
    if (before && settings) cluster.advanceTo(before.cluster.view().timeMs, MAX_STEPS);
    const wasPlaying = before?.player.playing;
    const run = new BaselineRun(cluster);
    const player = new Player(run, {
      scheduler: this.#scheduler,
      speed: before?.player.speed ?? this.#options.speed,
      onChange: () => this.changed(),
      onError: (error) => this.fail(error),
    });
    player.suspend(this.#suspended);
    // A script may act on `element.cluster`. A view's temporary seeks have been undone by then.
    const stopListening = onSettledChange(cluster, () => run.position !== this.#position && this.changed());
    this.#close();
    this.#open = { cluster, run, player, variants, variant, settings: settings ?? {}, stopListening };
    this.notice.value = null;
    this.changed();
    if (!settings) this.#options.onReady();
    else if (wasPlaying) player.play();
  }

  cancelLoad(): void {
    this.#loading.abort();
    this.#loading = new AbortController();
  }

  changed(): void {
    this.#position = this.#open?.run.position ?? '';
    this.#revision.value = this.#revision.peek() + 1;
  }

  act({ cluster }: OpenRun, action: Action): void {
    const { branch } = cluster.view();
    cluster.act(action);
    batch(() => {
      this.cancelCheck();
      this.notice.value = cluster.view().branch === branch ? null : 'forked';
    });
  }

  /** Checks the client history with the same consistency checkers as a Raft run's. */
  async startCheck({ cluster }: OpenRun): Promise<void> {
    this.cancelCheck();
    const { signal } = this.#checking;
    const show = (check: Judgement) => {
      if (!signal.aborted) this.check.value = check;
    };
    const untilMs = cluster.view().timeMs;
    show({ status: 'judging', decided: 0 });
    try {
      const onProgress = ({ decided }: { decided: number }) => show({ status: 'judging', decided });
      show({ status: 'judged', report: await judge(cluster.save(), { signal, onProgress }), untilMs });
    } catch (error) {
      show({ status: 'failed', failure: failureOf(error) });
    }
  }

  cancelCheck(): void {
    this.#checking.abort();
    this.#checking = new AbortController();
    this.check.value = { status: 'none' };
  }

  /** Holds the player while nobody can see the run. */
  suspend(hidden: boolean): void {
    this.#suspended = hidden;
    this.#open?.player.suspend(hidden);
  }

  /** Runs `work` and shows what it throws, or rejects with, as a notice. */
  attempt(work: () => unknown): void {
    try {
      const result = work();
      if (result instanceof Promise) result.catch((error) => this.fail(error));
    } catch (error) {
      this.fail(error);
    }
  }

  fail(error: unknown): void {
    this.notice.value = { error };
  }

  dispose(): void {
    this.cancelLoad();
    this.#close();
  }

  #close(): void {
    this.cancelCheck();
    this.#open?.stopListening();
    this.#open?.player.dispose();
    this.#open?.cluster.dispose();
    this.#open = null;
  }
}

type Handler<Detail> = (store: BaselineStore, open: OpenRun, detail: Detail) => unknown;

/** What each command does to the store. */
export const BASELINE_COMMANDS: { [K in keyof BaselineCommands]: Handler<BaselineCommands[K]> } = {
  act: (store, open, action) => store.act(open, action),
  togglePlay: (store, { player }) => {
    store.notice.value = null;
    if (player.playing) player.pause();
    else player.play();
  },
  speed: (_, { player }, speed) => {
    player.speed = speed;
  },
  step: (_, { player }, steps) => (steps < 0 ? player.stepBack(-steps) : player.step(steps)),
  end: (_, { player, run }) => player.seek(run.headStep),
  seekStep: (_, { player }, step) => player.seek(step),
  seekTime: (_, { player, cluster }, timeMs) => {
    player.pause();
    cluster.seekTime(Math.min(timeMs, cluster.view().endMs));
  },
  judge: (store, open, on) => (on ? store.startCheck(open) : store.cancelCheck()),
  showPanel: (store, _, tab) => {
    store.tab.value = tab;
  },
  reset: (store, { variants, variant }) => store.load(variants, variant),
  variant: (store, { variants }, variant) => store.load(variants, variant),
  configure: (store, { variants, variant, settings }, change) =>
    store.load(variants, variant, { ...settings, ...change }),
};
