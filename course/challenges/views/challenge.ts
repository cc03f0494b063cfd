// What `<raft-playground challenge>` adds to the store and the shell. No other element loads this.

import { signal } from '@preact/signals-core';
import { html, nothing } from 'lit';
import { fullFigureLook } from '../../../www/src/element/assembly/application.js';
import { MountedApp, type MountOptions } from '../../../www/src/element/assembly/mounted-app.js';
import type { BaselineRun } from '../../../www/src/engine/baseline-run.js';
import { can, type Run } from '../../../www/src/engine/run.js';
import { runFrame, viewClasses } from '../../../www/src/figure/layout/figure-frame.js';
import { languageIn, loadStrings, type Strings } from '../../../www/src/i18n/index.js';
import { PANELS } from '../../../www/src/sandbox/layout/lazy-panels.js';
import { type FigureOptions, viewsIn } from '../../../www/src/scenario/presentation/figure.js';
import type { FrameProps, LoadedCode, PanelLayout } from '../../../www/src/shell/panel-layout.js';
import type { PanelSet } from '../../../www/src/shell/registry.js';
import { COMMAND_EVENT, type Command } from '../../../www/src/store/commands/commands.js';
import { LiveStore } from '../../../www/src/store/live/live-store.js';
import type { Source } from '../../../www/src/store/sources/source.js';
import type { Store } from '../../../www/src/store/store.js';
import { noticeContent } from '../../../www/src/ui/notice.js';
import type { Mount, PanelContext } from '../../../www/src/ui/panel.js';
import { adopt } from '../../../www/src/ui/sheet.js';
import { scrollWithinDocument } from '../../../www/src/util/scroll.js';
import { minimumSize } from '../../../www/src/views/ring/geometry/geometry.js';
import * as ring from '../../../www/src/views/ring/panel.js';
import { actions } from './actions.js';
import { actorOf } from './actor.js';
import { boardOf } from './board.js';
import css from './challenge.css?inline';
import { goalTrack } from './goal-track.js';
import { playBar } from './offered.js';
import { happened, status, timeline } from './panels.js';
import { ChallengeSession } from './session.js';
import { linkedMoves } from './source.js';
import { WORDS } from './strings.js';
import { progress, task, tools } from './task.js';

const shells = new WeakMap<ShadowRoot, ChallengeShell>();

export async function loadCode(language: string): Promise<LoadedCode> {
  const t = { ...(await loadStrings(language)), loadTitle: WORDS[languageIn(language)].loadTitle };
  return { t, LiveStore, look: (store, _, root) => (shells.get(root) as ChallengeShell).look(store, store.named(t)) };
}

export const mountApp = (root: ShadowRoot, loadedCode: LoadedCode, options: MountOptions): MountedApp =>
  new ChallengeShell(root, loadedCode, options).playground;

/** Connects a playground to the session of the challenge that it shows. */
class ChallengeShell {
  readonly playground: MountedApp;
  readonly #root: ShadowRoot;
  /** The sessions, keyed by their initial run. */
  readonly #sessionsByRun = new WeakMap<Run, ChallengeSession>();
  readonly #session = signal<ChallengeSession | null>(null);

  constructor(root: ShadowRoot, loadedCode: LoadedCode, options: MountOptions) {
    this.#root = root;
    shells.set(root, this);
    this.playground = new MountedApp(root, loadedCode, {
      ...options,
      figure: () => figureOptionsFor(this.#session.peek()),
      open: (source) => this.#open(source),
      begin: () => this.#begin(),
    });
    adopt(root.firstElementChild as HTMLElement, css);
    const untilDisposed = { signal: this.playground.signal };
    addEventListener('hashchange', () => this.#followLink(), untilDisposed);
    root.addEventListener(
      COMMAND_EVENT,
      (event) => this.#onCommand((event as CustomEvent<Command>).detail),
      untilDisposed,
    );
  }

  look(store: Store, t: Strings): PanelLayout {
    const figure = figureOptionsFor(this.#session.peek());
    return {
      ...fullFigureLook(store, figure, t, this.#panels(t)),
      kind: 'challenge',
      frame: (props) => this.#frame(props, figure, t),
    };
  }

  async #open(source: Source): Promise<Run> {
    const session = await ChallengeSession.open(this.playground.store, source);
    this.#sessionsByRun.set(session.run, session);
    return session.run;
  }

  #begin(): void {
    const { store } = this.playground;
    const session = store.run && this.#sessionsByRun.get(store.run);
    if (!session) return;
    this.#session.value = session;
    // Another challenge may have other views.
    this.playground.remount();
    session.begin();
    this.playground.highlights.setText('prose', highlightOf(session));
    this.playground.refresh();
    if (session.state.link && linkedMoves(session.name)) scrollWithinDocument(this.#root.host);
  }

  /** Reloads the challenge if the URL's hash names other moves. Following a link to the same page does not reload the page. */
  #followLink(): void {
    const session = this.#session.peek();
    const { loader } = this.playground.store;
    const moves = session && !this.#root.host.hasAttribute('moves') ? linkedMoves(session.name) : null;
    if (moves !== null && moves !== session?.moves) void loader.again();
  }

  /** Menus offer the moves of the latest state. So a click in the ring jumps there, from an animation or from an earlier step. */
  #onCommand({ name }: Command): void {
    const session = this.#session.peek();
    if (name === 'select' && session && session.playable.length > 0) session.lookAt(session.own.position);
  }

  /** Runs `work`, which changes the session. Then redraws, scrolls to what is new, and announces it to screen readers. */
  #applyChange(work: () => unknown): void {
    const { store } = this.playground;
    const before = this.#findAnnouncements();
    const hadQuestion = this.#root.querySelector('.question') !== null;
    const replayFrom = this.#session.peek()?.state.replayFrom;
    const draw = () => {
      const session = this.#session.peek();
      if (!session || !store.run) return;
      this.playground.refresh();
      for (const last of this.#root.querySelectorAll<HTMLElement>(
        '.so-far > :last-child, .goal [data-state="current"]',
      ))
        scrollIntoColumn(last);
      const news = [...this.#findAnnouncements()].filter(([text]) => !before.has(text));
      const added = news.map(([, element]) => element);
      const first = added.find((element) => element.matches('.hint') || !element.closest('.task'));
      // On a phone, the ring may be out of view after a question, and when the deciding moment is asked for.
      const isAnswered = hadQuestion && !this.#root.querySelector('.question');
      const isReplaying = session.state.replayFrom && session.state.replayFrom !== replayFrom;
      const ring = this.#root.querySelector('[data-view="ring"]');
      for (const element of [
        isAnswered || isReplaying ? this.#root.querySelector('.goal-track') : null,
        // A hint pushes the ring down.
        first?.matches('.hint') ? ring : null,
        first?.closest('.win, .question, [data-verdict="failed"]') ?? first,
        // The result of a win and its title matter more than the score below them.
        ...(first?.closest('.win') ? [ring, first] : []),
      ])
        element?.scrollIntoView({ block: 'nearest' });
      if (news.length > 0) store.host.announce('challenge', news.map(([text]) => text).join(' '));
    };
    store.attempt(() => {
      const result = work();
      if (result instanceof Promise) result.then(draw, (error) => store.fail(error));
      else draw();
    });
  }

  /** The elements that are announced to screen readers when they appear, keyed by their text. */
  #findAnnouncements(): Map<string, Element> {
    const elements = this.#root.querySelectorAll(
      '.goal [data-state="met"], .verdict-title, .win .prose, .question h3, .callout',
    );
    return new Map([...elements].map((element) => [element.textContent?.replace(/\s+/g, ' ').trim() ?? '', element]));
  }

  #panels(t: Strings): PanelSet<Strings> {
    const session = () => this.#session.value as ChallengeSession;
    const actor = actorOf(() => boardOf(session(), t, (work) => this.#applyChange(work)));
    /** Gives a panel the attempt's `Cluster`, because it needs more than the `Run` interface offers. */
    const onCluster =
      (mount: Mount<Strings>): Mount<Strings, Run> =>
      async (context) => {
        const panel = await mount(context);
        const update = () => {
          const { run } = session().attempt;
          if (can(run, 'cluster')) panel.update(run);
        };
        return { update, dispose: () => panel.dispose?.() };
      };
    return {
      status: (context) => status(context, session),
      controls: timeline,
      caption: (context) => happened(context, session),
      metrics: onCluster(PANELS.metrics),
      algorithm: onCluster(PANELS.algorithm),
      ring: (context) =>
        can(context.store.run, 'baseline') ? baselineRing(context, actor) : ring.mount(context, undefined, actor),
    };
  }

  #frame(props: FrameProps, figure: FigureOptions, t: Strings) {
    const { state, lacks } = props;
    const hasRun = props.run !== null;
    const session = hasRun ? this.#session.value : null;
    const board = session && boardOf(session, t, (work) => this.#applyChange(work));
    return html`
      <div class="playground figure lesson challenge ${state.fatal ? 'broken' : hasRun ? '' : 'waiting'}" data-layout="challenge" data-lacks=${lacks} part="playground" lang=${t.tag}>
        <div class="main">
          <div class="task" tabindex="0">${board ? task(board) : nothing}</div>
          <div class="challenge-ring" .style=${ringSizeStyle(session?.run.frame().header.servers ?? 0)}>
            ${board ? goalTrack(board) : nothing}
            <div class="runs ${viewClasses(figure)}"><div class="run">${runFrame(props, figure)}</div></div>
            <div class="dock">
              <p class="notice ${state.notice.problem ? 'problem' : ''}" role="status">${hasRun ? noticeContent(state, t) : ''}</p>
              <div part="toolbar" data-slot="controls"></div>
            </div>
          </div>
          <div class="play-bar">${board ? playBar(board) : nothing}</div>
          <div class="challenge-side">
            <div class="actions">${board ? actions(board) : nothing}</div>
            <details class="event-log">
              <summary>${WORDS[languageIn(t.tag)].events}</summary>
              <div class="happened" tabindex="0" data-slot="caption"></div>
            </details>
          </div>
          <div class="so-far" tabindex="0">${board ? progress(board) : nothing}</div>
          <div class="challenge-tools buttons">${board ? tools(board) : nothing}</div>
        </div>
        <div class="fatal" data-slot="fatal" ?hidden=${!state.fatal}></div>
        <slot class="poster" ?hidden=${hasRun}></slot>
        <div class="visually-hidden" aria-live="polite" data-slot="live"></div>
      </div>
    `;
  }
}

/** The CSS variables with which challenge.css keeps the cluster readable. In a wide element, the ring is at least 520 px wide. */
function ringSizeStyle(servers: number): string {
  const narrow = minimumSize(servers).height;
  const wide = minimumSize(servers, 520).height;
  return `--servers: ${servers}; --ring-height: ${narrow}px; --wide-ring-height: ${wide}px`;
}

function figureOptionsFor(session: ChallengeSession | null): FigureOptions {
  const { show = can(session?.run ?? null, 'baseline') ? 'ring history' : 'ring logs', secret } =
    session?.challenge ?? {};
  // The Algorithm panel marks the rules that are off, which would give away a challenge's secret.
  const views = viewsIn(`ring caption ${show}`).filter((view) => view !== 'rows' && !(secret && view === 'algorithm'));
  return {
    show: views.join(' '),
    controls: true,
    compare: false,
    loop: false,
    isLesson: false,
    start: null,
    end: null,
  };
}

async function baselineRing(context: PanelContext<Strings>, actor: ring.Actor) {
  const [{ designLabels }, words] = await Promise.all([
    import('../../../www/src/sandbox/baseline/labels.js'),
    context.t.contrast(),
  ]);
  return ring.mount(context, (run) => designLabels(run as BaselineRun, words), actor);
}

/** Scrolls an element into view within its column, without scrolling the page. */
function scrollIntoColumn(element: HTMLElement): void {
  const column = element.offsetParent;
  if (column) column.scrollTop = element.offsetTop + element.offsetHeight + 6 - column.clientHeight;
}

function highlightOf({ challenge: { highlight = '' }, run }: ChallengeSession): string {
  // A server's label often has room for its vote or its state machine, but not for both.
  const showsVotes = can(run, 'raft') && !highlight.split(/\s+/).includes('state');
  return `${showsVotes ? 'votes' : ''} ${highlight}`;
}
