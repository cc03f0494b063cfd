import { render } from 'lit';
import type { ContrastWords } from '../i18n/en/contrast.js';
import type { PanelStrings } from '../i18n/index.js';
import type { BaselineCommand } from '../model/baseline.js';
import { captionOf } from '../model/caption.js';
import { COMMAND_EVENT } from '../model/commands.js';
import { NO_HIGHLIGHT } from '../model/highlight.js';
import type { Design } from '../model/index.js';
import { staleReads } from '../model/stale-reads.js';
import { endOf } from '../model/story.js';
import css from '../panels/baseline/baseline.css?inline';
import type { BaselineProps } from '../panels/baseline/props.js';
import { MomentCheck } from '../panels/history/check.js';
import { HistoryView } from '../panels/history/history.js';
import { ScenarioView } from '../panels/scenario/scenario.js';
import { TransportView } from '../panels/transport/transport.js';
import { holdFocus } from '../ui/focus.js';
import { sheetOf } from '../ui/sheet.js';
import { lessonFrame, sandboxFrame } from './baseline-frames.js';
import { BaselineStage } from './baseline-stage.js';
import { BASELINE_COMMANDS, type BaselineStore, type OpenRun } from './baseline-store.js';
import { pressOf, transportCommands } from './keyboard.js';
import type { RenderScheduler, TaskHandle } from './scheduler.js';
import { styles } from './styles.js';

export interface BaselineHost {
  root: ShadowRoot;
  /** Prefix that keeps ids unique. */
  id: string;
  t: PanelStrings;
  words: ContrastWords;
}

/** The views of one `<raft-contrast>` in one language and one layout. The client history takes the place of the logs. */
export class BaselineShell {
  readonly isLesson: boolean;
  readonly #host: BaselineHost;
  readonly #store: BaselineStore;
  readonly #scheduler: RenderScheduler;
  readonly #container = document.createElement('div');
  readonly #stage: BaselineStage;
  readonly #history: HistoryView;
  readonly #momentCheck: MomentCheck;
  /** The views that the lesson layout does not have. */
  readonly #sandbox: { scenario: ScenarioView; transport: TransportView } | null;
  readonly #tasks: TaskHandle[];
  /** The run that the history view was last given. */
  #drawn: OpenRun | null = null;

  /** The store must have a run. */
  constructor(host: BaselineHost, store: BaselineStore, scheduler: RenderScheduler) {
    this.#host = host;
    this.#store = store;
    this.#scheduler = scheduler;
    const { root, id, t } = host;
    const first = store.open as OpenRun;
    this.isLesson = first.source.request.isLesson;
    root.adoptedStyleSheets = [styles(), sheetOf(css)];
    this.#container.className = 'shell';
    root.replaceChildren(this.#container);
    this.#drawFrame(first);
    const slot = (name: string) => this.#container.querySelector(`[data-slot="${name}"]`) as HTMLElement;
    const viewHost = (name: string) => ({ root: slot(name), t, id: `${id}-${name}` });
    const stageTask = this.#addTask((open) => this.#drawStage(open), true);
    const textTask = this.#addTask((open) => this.#drawText(open), false);
    this.#tasks = [stageTask, textTask];
    this.#momentCheck = new MomentCheck(textTask.invalidate);
    this.#stage = new BaselineStage(slot('stage'), t, stageTask.invalidate);
    this.#history = new HistoryView(viewHost('history'), {
      recall: (timeMs) => store.open?.run.stateAt(timeMs) ?? null,
    });
    this.#sandbox = this.isLesson
      ? null
      : { scenario: new ScenarioView(viewHost('scenario')), transport: new TransportView(viewHost('transport')) };
    this.#container.addEventListener(COMMAND_EVENT, (event) => this.#dispatch((event as CustomEvent).detail));
    this.#container.addEventListener('keydown', (event) => this.#press(event));
    scheduler.flush();
  }

  dispose(): void {
    for (const task of this.#tasks) task.remove();
    this.#stage.dispose();
    this.#momentCheck.dispose();
    this.#history.dispose();
    this.#container.remove();
  }

  /** Carries out a command and draws its result. The shared views' commands that need Raft are ignored. */
  readonly #dispatch = ({ name, detail }: { name: string; detail: unknown }): void => {
    const store = this.#store;
    const { open } = store;
    if (!open || !Object.hasOwn(BASELINE_COMMANDS, name)) return;
    store.attempt(() => BASELINE_COMMANDS[name as BaselineCommand['name']](store, open, detail as never));
    store.changed();
    this.#scheduler.flush();
  };

  #press(event: KeyboardEvent): void {
    const press = pressOf(event);
    const commands = press && !press.isCommand && transportCommands(press.key, press.isShifted ? 10 : 1);
    if (!commands) return;
    event.preventDefault();
    for (const command of commands) this.#dispatch(command);
  }

  #addTask(draw: (open: OpenRun) => void, perFrame: boolean): TaskHandle {
    return this.#scheduler.add(() => {
      const { open } = this.#store;
      const restoreFocus = holdFocus(this.#host.root);
      if (open) this.#store.attempt(() => draw(open));
      restoreFocus();
    }, perFrame);
  }

  #props({ cluster }: OpenRun): BaselineProps {
    const design = cluster.scenario.cluster.design as Design;
    return { words: this.#host.words, view: cluster.view(), design, dispatch: this.#dispatch };
  }

  #drawFrame(open: OpenRun): void {
    const frame = this.isLesson ? lessonFrame : sandboxFrame;
    const { id, t } = this.#host;
    render(frame({ id, t, root: this.#container, store: this.#store, open }, this.#props(open)), this.#container);
  }

  #drawStage(open: OpenRun): void {
    this.#stage.update(this.#props(open), open.run.operations, this.#store.moment?.highlight ?? NO_HIGHLIGHT);
  }

  #drawText(open: OpenRun): void {
    const { cluster, run, player, source } = open;
    const { story, moment, check } = this.#store;
    const { timeMs, endMs: endTimeMs, step, headStep, linesCarriedOut } = cluster.view();
    const { markers, operations } = run;
    const { playing, speed, hurrying } = player;
    this.#drawFrame(open);
    if (open !== this.#drawn) this.#history.reset();
    this.#drawn = open;
    const checked = { frameKey: run.position, playing, operations: operations.length, save: () => cluster.save() };
    this.#history.update({
      ...{ operations, ticks: new Map(), markers, timeMs, endTimeMs, playing },
      judgement: this.isLesson ? this.#momentCheck.at(cluster, checked) : check.value,
      storySpan: this.isLesson && story ? { fromMs: 0, toMs: endOf(story).timeMs } : null,
      stale: this.isLesson ? staleReads(operations, timeMs) : undefined,
    });
    this.#sandbox?.scenario.update({
      scenario: source.variant.scenario,
      caption: moment?.text ?? captionOf(cluster.scenario, linesCarriedOut),
      // The control for the variants is in the side column.
      lesson: source.variant.text && open.story ? { story: open.story, variants: [], variant: undefined } : null,
      ...{ expectations: [], rulesOff: [], rule: null },
    });
    this.#sandbox?.transport.update({
      ...{ playing, speed, hurrying, timeMs, endTimeMs, step, headStep, markers },
      commitsMs: [],
      branches: [],
      compact: true,
    });
  }
}
