import { ContrastCluster } from '../engine/contrast.js';
import type { ContrastWords } from '../i18n/en-contrast.js';
import type { PanelStrings } from '../i18n/index.js';
import { captionOf } from '../model/caption.js';
import { COMMAND_EVENT, type Command } from '../model/commands.js';
import type { Action, Design, LoadConfig, Scenario } from '../model/index.js';
import { ContrastBoard, type Quorums } from '../panels/baseline/board.js';
import css from '../panels/baseline/contrast.css?inline';
import { ContrastStage } from '../panels/baseline/stage.js';
import { HistoryView, type Judgement } from '../panels/history/history.js';
import { ScenarioView } from '../panels/scenario/scenario.js';
import { TransportView } from '../panels/transport/transport.js';
import { Player } from '../player.js';
import { styles } from '../shell/styles.js';
import { errorText, failureOf } from '../state/failure.js';
import { judge } from '../state/judge.js';
import { sheetOf } from '../ui/sheet.js';
import { layOut, type Slots } from './layout.js';
import { recall } from './past.js';
import { ContrastRun } from './run.js';

export interface ContrastOptions {
  t: PanelStrings;
  words: ContrastWords;
  speed: number;
  /** The courses that the experiment can take, its own first. */
  courses: readonly Scenario[];
  /** Which of them is shown. */
  course: number;
  /** The user wants another one. */
  onCourse: (course: number) => void;
}

/** What a user changes of an experiment: the run begins anew with it. */
interface Changes {
  design?: Quorums;
  /** Whether more clients ask, all the time. */
  busy?: boolean;
}

const LOAD: Partial<LoadConfig> = { clients: 5, thinkMs: 40, keys: 2, operations: { get: 2, put: 1 } };

/** What is listed of what happened: the latest of it. */
const MAX_LISTED = 60;
const MAX_STEPS = 1_000_000;

/** Servers of another design on a page: their run, a player and the views, wired together. */
export class Contrast {
  readonly #options: ContrastOptions;
  readonly #slots: Slots;
  readonly #scenario: ScenarioView;
  readonly #stage: ContrastStage;
  readonly #board: ContrastBoard;
  readonly #history: HistoryView;
  readonly #transport: TransportView;
  #shown: { cluster: ContrastCluster; run: ContrastRun; player: Player; design: Design } | null = null;
  #judgement: Judgement = { status: 'none' };
  #judging: AbortController | null = null;
  /** Counts what was asked for: the latest wins over what is still under way. */
  #turn = 0;
  #hidden = false;
  #changes: Changes = {};

  constructor(root: ShadowRoot, id: string, options: ContrastOptions) {
    this.#options = options;
    const { t, words } = options;
    root.adoptedStyleSheets = [styles(), sheetOf(css)];
    this.#slots = layOut(root, { ...options, chosen: options.course }, options.onCourse);
    const host = (name: 'scenario' | 'history' | 'transport') => ({ root: this.#slots[name], t, id: `${id}-${name}` });
    this.#scenario = new ScenarioView(host('scenario'));
    this.#history = new HistoryView(host('history'), {
      recall: (timeMs) => this.#shown && recall(this.#shown.cluster, timeMs),
    });
    this.#transport = new TransportView(host('transport'));
    this.#stage = new ContrastStage(this.#slots.ring, words);
    this.#board = new ContrastBoard(this.#slots.board, words, {
      onAct: (action) => this.#attempt(() => this.#act(action)),
      onQuorums: (design) => void this.#vary({ design }),
      onBusy: (busy) => void this.#vary({ busy }),
      onMoment: (step) => this.#shown?.player.seek(step),
    });
    this.#slots.frame.addEventListener(COMMAND_EVENT, (event) =>
      this.#attempt(() => this.#handle((event as CustomEvent<Command>).detail)),
    );
  }

  get cluster(): ContrastCluster | null {
    return this.#shown?.cluster ?? null;
  }

  get playing(): boolean {
    return this.#shown?.player.playing ?? false;
  }

  /** Begins the run, with what the user has changed of it. */
  async open(changes: Changes = {}): Promise<void> {
    const turn = ++this.#turn;
    const scenario = this.#options.courses[this.#options.course] as Scenario;
    const { design = scenario.cluster.design, busy } = changes;
    const load = busy ? { load: LOAD } : {};
    const cluster = await ContrastCluster.fromScenario({
      ...scenario,
      cluster: { ...scenario.cluster, ...(design && { design }), ...load },
    });
    if (turn !== this.#turn) return cluster.dispose();
    this.#close();
    this.#changes = changes;
    this.#begin(cluster);
  }

  /** Goes on with the run of another one, as when the language changes. */
  take(other: Contrast): void {
    if (!other.#shown) return;
    const { cluster, player } = other.#shown;
    const { speed, playing } = player;
    player.dispose();
    other.#shown = null;
    this.#changes = other.#changes;
    this.#hidden = other.#hidden;
    this.#begin(cluster);
    if (!this.#shown) return;
    this.#shown.player.speed = speed;
    if (playing) this.#shown.player.play();
  }

  #begin(cluster: ContrastCluster): void {
    const run = new ContrastRun(cluster);
    const player = new Player(run, {
      scheduler: {
        now: () => performance.now(),
        request: (callback) => requestAnimationFrame(callback),
        cancel: (handle) => cancelAnimationFrame(handle),
      },
      speed: this.#options.speed,
      onChange: () => this.#attempt(() => this.#refresh()),
      onError: (error) => this.#say(error),
    });
    player.suspend(this.#hidden);
    this.#shown = { cluster, run, player, design: cluster.scenario.cluster.design as Design };
    this.#history.reset();
    this.#refresh();
  }

  play(): void {
    this.#shown?.player.play();
  }

  refresh(): void {
    this.#attempt(() => this.#refresh());
  }

  suspend(hidden: boolean): void {
    this.#hidden = hidden;
    this.#shown?.player.suspend(hidden);
  }

  dispose(): void {
    this.#turn++;
    this.#close();
    this.#history.dispose();
  }

  #close(): void {
    this.#judging?.abort();
    this.#judgement = { status: 'none' };
    this.#shown?.player.dispose();
    this.#shown?.cluster.dispose();
    this.#shown = null;
  }

  /** The same script with something else, up to the moment that is shown. */
  async #vary(change: Changes): Promise<void> {
    const before = this.#shown;
    if (!before) return;
    const { timeMs } = before.cluster.view();
    const { playing, speed } = before.player;
    try {
      await this.open({ ...this.#changes, ...change });
      const after = this.#shown;
      if (!after || after === before) return;
      after.cluster.advanceTo(timeMs, MAX_STEPS);
      after.player.speed = speed;
      if (playing) after.player.play();
      else this.#refresh();
    } catch (error) {
      this.#say(error);
    }
  }

  #refresh(): void {
    if (!this.#shown) return;
    const { cluster, run, player, design } = this.#shown;
    const { scenario } = cluster;
    const view = cluster.view();
    const { timeMs, endMs: endTimeMs, step, headStep, linesCarriedOut } = view;
    const { markers, operations } = run;
    const { playing, speed, hurrying } = player;
    const caption = captionOf(scenario, linesCarriedOut);
    this.#scenario.update({ scenario, caption, expectations: [], rulesOff: [], rule: null });
    this.#stage.update(view);
    const past = run.events.slice(0, view.events).filter(({ fact }) => fact !== null);
    this.#board.update({ view, design, busy: this.#changes.busy === true, events: past.slice(-MAX_LISTED).reverse() });
    const judgement = this.#judgement;
    this.#history.update({ operations, ticks: new Map(), markers, timeMs, endTimeMs, playing, judgement });
    this.#transport.update({
      ...{ playing, speed, hurrying, timeMs, endTimeMs, step, headStep, markers },
      commitsMs: [],
      branches: [],
      compact: true,
    });
  }

  #handle({ name, detail }: Command): void {
    if (!this.#shown) return;
    const { cluster, player } = this.#shown;
    switch (name) {
      case 'togglePlay':
        this.#slots.notice.textContent = '';
        if (player.playing) player.pause();
        else player.play();
        return;
      case 'step':
        if (detail < 0) player.stepBack(-detail);
        else player.step(detail);
        return;
      case 'seekStep':
        player.seek(detail);
        return;
      case 'seekTime':
        player.pause();
        cluster.seekTime(detail);
        this.#refresh();
        return;
      case 'end':
        player.seek(cluster.view().headStep);
        return;
      case 'speed':
        player.speed = detail;
        return;
      case 'judge':
        if (detail) void this.#judge(cluster);
        else this.#judging?.abort();
    }
  }

  #act(action: Action): void {
    if (!this.#shown) return;
    const { cluster } = this.#shown;
    const { branch } = cluster.view();
    cluster.act(action);
    this.#judging?.abort();
    this.#judging = null;
    this.#judgement = { status: 'none' };
    this.#slots.notice.classList.remove('problem');
    this.#slots.notice.textContent = cluster.view().branch === branch ? '' : this.#options.words.forked;
    this.#refresh();
  }

  /** The judges of Raft's histories look at these, too. */
  async #judge(cluster: ContrastCluster): Promise<void> {
    this.#judging?.abort();
    const abort = new AbortController();
    this.#judging = abort;
    const show = (judgement: Judgement) => {
      if (this.#judging !== abort) return;
      this.#judgement = judgement;
      this.#refresh();
    };
    const untilMs = cluster.view().timeMs;
    show({ status: 'judging', decided: 0 });
    try {
      const onProgress = ({ decided }: { decided: number }) => show({ status: 'judging', decided });
      const report = await judge(cluster.save(), { signal: abort.signal, onProgress });
      show({ status: 'judged', report, untilMs });
    } catch (error) {
      show(abort.signal.aborted ? { status: 'none' } : { status: 'failed', failure: failureOf(error) });
    }
  }

  #attempt(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.#say(error);
    }
  }

  #say(error: unknown): void {
    this.#slots.notice.classList.add('problem');
    this.#slots.notice.textContent = errorText(error, this.#options.t);
  }
}
