// The panel of the space-time diagram, and the functions that mount it in each layout.

import { isSpare } from '../../analysis/index.js';
import * as is from '../../engine/arguments.js';
import { atHead, type Run, type RunState } from '../../engine/run.js';
import { type CoreStrings, languageIn } from '../../i18n/index.js';
import type { Story } from '../../scenario/presentation/story.js';
import type { Notes, Resumable } from '../../store/panel-state.js';
import { amount, objectWith } from '../../store/session/stored-shapes.js';
import type { Picture } from '../../ui/graphics/caption.js';
import type { PanelContext, RunMount, RunPanel } from '../../ui/panel.js';
import { EventFeed, KEPT_EVENTS } from './feed.js';
import { type DiagramStrings, SpaceTimeView, type ViewState } from './space-time.js';
import { historyAfter } from './story-viewport.js';

const viewState = objectWith<ViewState>({
  chosen: is.integer(-1),
  fromMs: amount,
  // Negative if the viewport starts before the run.
  offsetU: (value, path) => amount(typeof value === 'number' ? Math.abs(value) : value, path),
  span: amount,
  follows: is.boolean,
  folding: is.boolean,
  open: is.list(is.integer(-1), 10_000),
});

export const mount: RunMount = (context) => context.store.panels.attach('diagram', new DiagramPanel(context));

/** Beside the cluster view: only the lanes, which follow the run. */
export const mountInSandbox: RunMount = (context) => new DiagramPanel(context, false);

/** Mounts the diagram in a recorded figure. It loads the diagram's strings first, because such a figure has none of the application's. */
export async function mountInFigure(context: PanelContext<CoreStrings>): Promise<RunPanel> {
  const { t } = context;
  const { diagram } = await (languageIn(t.tag) === 'zh'
    ? import('../../i18n/zh/features/diagram.js')
    : import('../../i18n/en/features/diagram.js'));
  return new DiagramPanel({ ...context, t: { ...t, diagram } });
}

/** Feeds the events of the current branch to the space-time diagram. */
class DiagramPanel implements RunPanel, Resumable {
  readonly #store: PanelContext['store'];
  readonly #view: SpaceTimeView;
  readonly #feed = new EventFeed();
  #run: Run | null = null;
  /** The branch and head step that have been read. */
  #readTo = '';

  /** Without `hasTools`, the view has only the lanes. */
  constructor(context: PanelContext<DiagramStrings>, hasTools = context.store.surface.hasFullViews) {
    this.#store = context.store;
    this.#view = new SpaceTimeView(context, context.invalidate, !hasTools);
  }

  update(run: Run): void {
    if (run !== this.#run) {
      this.#view.reset();
      this.#readTo = '';
    }
    this.#run = run;
    this.#read(run);
    const { history } = this.#feed;
    const { header, servers } = run.frame();
    history.spares = new Set(servers.filter(isSpare).map(({ id }) => id));
    const { step, timeMs } = header;
    const story = this.#story;
    const memberTerms = this.#store.loader.liveStore?.termStarts();
    this.#view.update({ history, story, memberTerms, step, timeMs, messages: run.messages({ payloads: false }) });
  }

  frame(run: Run): void {
    const { step, timeMs } = run.frame().header;
    this.#view.frame(step, timeMs);
  }

  /** The story that the diagram spans, if any. */
  get #story(): Story | null {
    return this.#store.surface.diagramShowsStory ? this.#store.story : null;
  }

  /** Reads the events up to the playhead. While paused, or in a figure's story, it also reads the later ones, unless the branch is too long to keep. */
  #read(run: Run): void {
    const { markers } = this.#store.summary;
    const { branch: id, headStep } = run.frame().header;
    const branch = run.branches().find(({ current }) => current);
    const given = this.#store.story?.given;
    const begin = given && run.frame().header.step >= given.step ? () => historyAfter(run, given) : undefined;
    const follow = (state: RunState) => {
      const { events: count, servers } = state.frame().header;
      this.#feed.follow(run, { count, servers, branch, markers, begin }, state);
    };
    const end = this.#store.state.playing && !this.#story ? '' : `${id} ${headStep}`;
    const head = end !== '' && end !== this.#readTo ? atHead(run) : null;
    if (head && head.frame().header.events <= KEPT_EVENTS) follow(head);
    this.#readTo = end;
    follow(run);
  }

  figure(): Picture | null {
    return this.#view.figure();
  }

  notes(run: Run): Notes {
    return run === this.#run ? { ofRun: this.#view.viewState } : {};
  }

  resume({ ofRun }: Notes, run: Run): void {
    if (!ofRun) return;
    this.#view.goTo(viewState(ofRun, 'notes'));
    this.#run = run;
  }

  dispose(): void {
    this.#view.dispose();
  }
}
