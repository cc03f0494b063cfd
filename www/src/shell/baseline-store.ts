import { batch, signal } from '@preact/signals-core';
import { ContrastCluster } from '../engine/contrast.js';
import { onSettledChange } from '../engine/settled-change.js';
import type { BaselineCommands, BaselineSettings } from '../model/baseline.js';
import type { Action, LoadConfig } from '../model/index.js';
import {
  endOf,
  hasReached,
  type Moment,
  momentAt,
  parseMoment,
  type Story,
  startOf,
  unknownMoment,
} from '../model/story.js';
import type { Tab } from '../model/tabs.js';
import { BaselineRun } from '../panels/baseline/run.js';
import type { Judgement } from '../panels/history/state.js';
import { Player, type Scheduler } from '../player.js';
import { judge } from '../state/consistency-check.js';
import { failureOf } from '../state/failure.js';
import { moveTo } from '../state/pacing.js';
import { readingMs, StoryPlayer } from '../state/story-player.js';
import { type BaselineSource, type BaselineVariant, baselineStory } from './baseline-source.js';

const TRAFFIC: Partial<LoadConfig> = { clients: 5, thinkMs: 40, keys: 2, operations: { get: 2, put: 1 } };
const MAX_STEPS = 1_000_000;
/** The default speed. Faster playback rests for less at a caption. */
const READING_SPEED = 0.04;

/** What a run is opened from. */
export interface RunSource {
  variant: BaselineVariant;
  /** The scenario, then its variants. */
  variants: readonly BaselineVariant[];
  request: BaselineSource;
}

/** The run that is shown. */
export interface OpenRun {
  source: RunSource;
  settings: BaselineSettings;
  cluster: ContrastCluster;
  run: BaselineRun;
  /** `null`: the user has changed the settings, so the lesson is about another run. */
  story: Story | null;
  storyPlayer: StoryPlayer;
  player: Player;
  stopListening(): void;
}

export interface BaselineOptions {
  speed: number;
  /** A scenario or a variant has been opened. */
  onReady(): void;
  /** The user has chosen a variant, or the main run. */
  onVariant(id: string | undefined): void;
  /** A moment's text in the current language. */
  textOf(moment: Moment): string;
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

  /** The run's story, unless it has been left: by an action, or past the end of a lesson. */
  get story(): Story | null {
    const { open } = this;
    if (!open?.story || open.cluster.isModified) return null;
    return open.source.request.isLesson && open.run.step > open.story.headStep ? null : open.story;
  }

  /** The last step of the story that has been reached. */
  get moment(): Moment | undefined {
    const { open, story } = this;
    return open && story ? momentAt(story, open.run) : undefined;
  }

  /** Opens a run at its start. With `settings`, it runs to the current time and keeps playing. */
  async load(source: RunSource, settings?: BaselineSettings): Promise<void> {
    this.cancelLoad();
    const { signal } = this.#loading;
    const { scenario, text } = source.variant;
    const changes = {
      ...(settings?.design && { design: settings.design }),
      ...(settings?.traffic && { load: TRAFFIC }),
    };
    const cluster = await ContrastCluster.fromScenario({ ...scenario, cluster: { ...scenario.cluster, ...changes } });
    if (signal.aborted) return cluster.dispose();
    const before = this.#open;
    if (before && settings) cluster.advanceTo(before.cluster.view().timeMs, MAX_STEPS);
    const wasPlaying = before?.player.playing;
    const story = Object.keys(changes).length === 0 ? baselineStory(cluster, text) : null;
    const { player } = this.#show({ source, settings: settings ?? {}, cluster, story });
    if (!settings) this.#options.onReady();
    else if (wasPlaying) player.play();
  }

  play(): void {
    const open = this.#open;
    if (!open) return;
    this.notice.value = null;
    if (!open.player.playing) open.storyPlayer.cue();
    open.player.play();
  }

  /** Pauses and shows a numbered step or a time. A story that has been left is opened again first. */
  goTo(text: string): void {
    if (!this.#open) return;
    const moment = parseMoment(text, this.#open.story?.moments ?? []);
    const { story, cluster } = this.#open;
    const open = story && cluster.isModified ? this.#show({ ...this.#open, cluster: cluster.fresh() }) : this.#open;
    open.player.pause();
    this.notice.value = null;
    if (typeof moment !== 'number') moveTo(open.run, moment);
    else {
      open.cluster.seekTime(Math.min(moment, open.cluster.view().endMs));
      if (moment > open.run.timeMs && open.run.advanceTo(Math.min(moment, 1e9), MAX_STEPS) === MAX_STEPS)
        throw unknownMoment(text, `${Math.floor(open.run.timeMs)}ms`);
    }
  }

  /** Plays on to a numbered step and stops there. `false`: it is not ahead. */
  playTo(number: number): boolean {
    const stop = this.#pacedStory()?.stops.find((one) => one.number === number);
    const storyPlayer = this.#open?.storyPlayer;
    if (!stop || !storyPlayer || stop.at <= storyPlayer.timeMs) return false;
    this.play();
    storyPlayer.goal = stop.at;
    return true;
  }

  chooseVariant(id: string | undefined): void {
    this.#options.onVariant(id);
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

  #show({ source, settings, cluster, story }: Pick<OpenRun, 'source' | 'settings' | 'cluster' | 'story'>): OpenRun {
    const run = new BaselineRun(cluster);
    if (story && source.request.isLesson) for (const position of [endOf(story), startOf(story)]) moveTo(run, position);
    const storyPlayer = new StoryPlayer(run, run, {
      story: () => this.#pacedStory(),
      loops: () => false,
      restAt: (moment) => readingMs(moment ? this.#options.textOf(moment) : '') * Math.min(player.speed, READING_SPEED),
    });
    const player: Player = new Player(storyPlayer, {
      scheduler: this.#scheduler,
      speed: this.#open?.player.speed ?? this.#options.speed,
      onChange: () => this.changed(),
      onError: (error) => this.fail(error),
    });
    player.suspend(this.#suspended);
    // A script may act on `element.cluster`. A view's temporary seeks have been undone by then.
    const stopListening = onSettledChange(cluster, () => run.position !== this.#position && this.changed());
    const open = { source, settings, cluster, run, story, storyPlayer, player, stopListening };
    batch(() => {
      this.#close();
      this.#open = open;
      this.notice.value = null;
      this.changed();
    });
    return open;
  }

  /** The story that sets the pace of playback. Outside the lesson layout the run continues after it. */
  #pacedStory(): Story | null {
    const { open, story } = this;
    return open && story && !open.source.request.isLesson && hasReached(open.run, endOf(story)) ? null : story;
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
  togglePlay: (store, { player }) => (player.playing ? player.pause() : store.play()),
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
  seekStory: (_, { player, storyPlayer }, at) => {
    player.pause();
    storyPlayer.show(at);
  },
  moment: (store, _, moment) => store.goTo(moment),
  judge: (store, open, on) => (on ? store.startCheck(open) : store.cancelCheck()),
  showPanel: (store, _, tab) => {
    store.tab.value = tab;
  },
  reset: (store, { source }) => store.load(source),
  variant: (store, { source }, index) => store.chooseVariant(source.variants[index]?.id),
  configure: (store, { source, settings }, change) => store.load(source, { ...settings, ...change }),
};
