import { html, nothing, render, type TemplateResult } from 'lit';
import type { ContrastWords } from '../i18n/en/contrast.js';
import type { PanelStrings } from '../i18n/index.js';
import type { BaselineCommand } from '../model/baseline.js';
import { captionOf } from '../model/caption.js';
import { COMMAND_EVENT } from '../model/commands.js';
import type { Design } from '../model/index.js';
import css from '../panels/baseline/baseline.css?inline';
import type { BaselineProps } from '../panels/baseline/props.js';
import { eventList, inspector, summary } from '../panels/baseline/side.js';
import { BaselineStage } from '../panels/baseline/stage.js';
import { toolbar } from '../panels/baseline/toolbar.js';
import { HistoryView } from '../panels/history/history.js';
import { ScenarioView } from '../panels/scenario/scenario.js';
import { TransportView } from '../panels/transport/transport.js';
import { errorText } from '../state/failure.js';
import { holdFocus } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { sheetOf } from '../ui/sheet.js';
import { BASELINE_COMMANDS, type BaselineStore, type OpenRun } from './baseline-store.js';
import { tabList } from './frame.js';
import { pressOf, transportCommands } from './keyboard.js';
import type { RenderScheduler, TaskHandle } from './scheduler.js';
import { styles } from './styles.js';

const TABS = ['inspect', 'events'] as const;

export interface BaselineHost {
  root: ShadowRoot;
  /** Prefix that keeps ids unique. */
  id: string;
  t: PanelStrings;
  words: ContrastWords;
}

/** The views of one `<raft-contrast>` in one language: the Sandbox's layout, with the client history in place of the logs. */
export class BaselineShell {
  readonly #host: BaselineHost;
  readonly #store: BaselineStore;
  readonly #scheduler: RenderScheduler;
  readonly #container = document.createElement('div');
  readonly #scenario: ScenarioView;
  readonly #stage: BaselineStage;
  readonly #history: HistoryView;
  readonly #transport: TransportView;
  readonly #tasks: TaskHandle[];
  /** The run that the history view was last given. */
  #drawn: OpenRun | null = null;

  /** The store must have a run. */
  constructor(host: BaselineHost, store: BaselineStore, scheduler: RenderScheduler) {
    this.#host = host;
    this.#store = store;
    this.#scheduler = scheduler;
    const { root, id, t, words } = host;
    root.adoptedStyleSheets = [styles(), sheetOf(css)];
    this.#container.className = 'shell';
    root.replaceChildren(this.#container);
    render(this.#frame(store.open as OpenRun), this.#container);
    const slot = (name: string) => this.#container.querySelector(`[data-slot="${name}"]`) as HTMLElement;
    const viewHost = (name: string) => ({ root: slot(name), t, id: `${id}-${name}` });
    const stageTask = this.#addTask(({ cluster }) => this.#stage.update(cluster.view()), true);
    this.#tasks = [stageTask, this.#addTask((open) => this.#drawText(open), false)];
    this.#scenario = new ScenarioView(viewHost('scenario'));
    this.#stage = new BaselineStage(slot('stage'), words, stageTask.invalidate);
    this.#history = new HistoryView(viewHost('history'), {
      recall: (timeMs) => store.open?.run.stateAt(timeMs) ?? null,
    });
    this.#transport = new TransportView(viewHost('transport'));
    this.#container.addEventListener(COMMAND_EVENT, (event) => this.#dispatch((event as CustomEvent).detail));
    this.#container.addEventListener('keydown', (event) => this.#press(event));
    scheduler.flush();
  }

  dispose(): void {
    for (const task of this.#tasks) task.remove();
    this.#stage.dispose();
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

  #drawText(open: OpenRun): void {
    const { cluster, run, player } = open;
    const { scenario } = cluster;
    const { timeMs, endMs: endTimeMs, step, headStep, linesCarriedOut } = cluster.view();
    const { markers, operations } = run;
    const { playing, speed, hurrying } = player;
    render(this.#frame(open), this.#container);
    const caption = captionOf(scenario, linesCarriedOut);
    this.#scenario.update({ scenario, caption, expectations: [], rulesOff: [], rule: null });
    if (open !== this.#drawn) this.#history.reset();
    this.#drawn = open;
    const judgement = this.#store.check.value;
    this.#history.update({ operations, ticks: new Map(), markers, timeMs, endTimeMs, playing, judgement });
    this.#transport.update({
      ...{ playing, speed, hurrying, timeMs, endTimeMs, step, headStep, markers },
      commitsMs: [],
      branches: [],
      compact: true,
    });
  }

  #frame({ cluster, run, variants, variant, settings }: OpenRun): TemplateResult {
    const { id, t, words } = this.#host;
    const [tab, notice] = [this.#store.tab.value, this.#store.notice.value];
    const dispatch = this.#dispatch;
    const props: BaselineProps = {
      words,
      view: cluster.view(),
      design: cluster.scenario.cluster.design as Design,
      dispatch,
    };
    const titles = variants.map(({ title }, i) => (i === 0 ? words.original : t.words(title)));
    const isProblem = notice !== null && notice !== 'forked';
    const tabPanel = (name: (typeof TABS)[number], content: () => TemplateResult) => html`
      <div class="panel" role="tabpanel" id="${id}-panel-${name}" aria-labelledby="${id}-tab-${name}" tabindex="-1" ?hidden=${name !== tab}>${name === tab ? content() : nothing}</div>`;
    return html`
      <div class="playground full baseline" data-layout="sandbox" part="playground" lang=${t.tag}>
        <div class="main">
          <header class="top">
            <div class="scenario" data-slot="scenario"></div>
            <div class="group corner">
              <span class="modified">${words.notRaft}</span>
              <button type="button" class="icon-button" data-do="reset" title=${t.reset} aria-label=${t.reset} @click=${() => dispatch({ name: 'reset', detail: undefined })}>${icon('reset')}</button>
            </div>
          </header>
          <div class="tools">${toolbar(props, settings.traffic === true)}</div>
          <div class="stage" data-slot="stage"></div>
          <div class="logs"><div class="history" data-slot="history"></div></div>
          <div class="dock">
            <p class="notice ${isProblem ? 'problem' : ''}" role="status">${isProblem ? errorText(notice.error, t) : notice ? words.forked : ''}</p>
            <div class="transport" part="toolbar" data-slot="transport"></div>
          </div>
          <div class="side">
            ${summary(props, titles, variant)}
            <div class="panels">
              ${tabList({ t, id, state: { tab }, dispatch }, TABS)}
              ${tabPanel('inspect', () => inspector(props))}
              ${tabPanel('events', () => eventList(props, run.events))}
            </div>
          </div>
        </div>
      </div>
    `;
  }
}
