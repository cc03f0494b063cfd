import type { HistoryFile } from '../../analysis/clients/history-file.js';
import { can, type Run } from '../../engine/run.js';
import { withPanelWords } from '../../i18n/index.js';
import type { Commands } from '../commands/commands.js';
import { errorText } from '../failure.js';
import type { RecentRuns } from '../session/recent-runs.js';
import { SessionLoader } from '../session/session-loader.js';
import { openSource, type Source } from '../sources/source.js';
import type { Store } from '../store.js';
import { type RunView, runViewOf, type StackedRun } from '../ui-state.js';
import type { Loading } from './loading.js';

/** Each stacked run has an engine instance of its own, so their number is limited. */
const MAX_STACK = 6;

/** A run that has been loaded to replace the current one, or something that is shown beside it. */
type Loaded = ({ run: Run; source: Source } | { run?: never; source?: never }) & { onShown(): void };

/** The functions of the run loader that the stack calls. */
export interface Loader {
  open(source: Source): Promise<boolean>;
  show(run: Run, source: Source, view?: RunView): void;
}

/**
 * Keeps the runs that the user can go back to. It also replaces the current run by one from the stored session, from a
 * panel or from a file.
 */
export class RunStack {
  /** Set only if the page stores its session. */
  sessions: SessionLoader | undefined;
  /** Only the site's Sandbox has a list of recent runs. It is `null` until the first run is opened. */
  recent: RecentRuns | null = null;
  /** The site sets this before the first run is opened. It resolves to `null` if the download fails. */
  loadingRecent: Promise<RecentRuns | null> | undefined;
  readonly #store: Store;
  readonly #loading: Loading;
  readonly #loader: Loader;
  #isDisposed = false;

  constructor(store: Store, loading: Loading, loader: Loader) {
    this.#store = store;
    this.#loading = loading;
    this.#loader = loader;
  }

  /** Restores the session stored under `keep`, if it began with this source. Resolves to whether the source is still to be opened. */
  async restore(keep: string, source: Source): Promise<boolean> {
    const request = this.#loading.beginOpening();
    if (this.loadingRecent) this.recent = await this.loadingRecent;
    this.sessions ??= new SessionLoader(
      this.#store,
      {
        origin: () => this.#loading.origin,
        stacked: (run) => this.#toStackedRun(run, 'restart'),
        isModified: (run) => this.#isModified(run),
        push: (stacked) => (this.#isDisposed ? stacked.run.dispose() : this.#push(stacked)),
        show: ({ run, source, view }) => this.#loader.show(run, source, view),
      },
      this.recent,
    );
    try {
      if ((await this.sessions.open(keep, source, request)) || !request.isLatest) return false;
    } catch (error) {
      if (!request.isLatest) void this.sessions.retry();
      else {
        this.#loading.markFailed();
        this.#store.loader.fail(error);
      }
      return false;
    }
    return true;
  }

  /** Shows a scenario that a panel produced, in the Sandbox. If it cannot be opened, nothing changes. */
  openScenario({ scenario, breaks, play, atEnd, replacedBy = 'found' }: Commands['openScenario']): Promise<void> {
    const store = this.#store;
    const source = { text: JSON.stringify(scenario), breaks: breaks ?? undefined };
    const onShown = () => {
      store.showTab(store.state.lastTabs.sandbox);
      if (replacedBy !== 'restart') store.set({ sheet: null });
      if (play) store.play();
    };
    return this.#replace(replacedBy, async () => {
      const run = await openSource(source);
      if (atEnd && can(run, 'cluster')) run.runScript();
      return { run, source, onShown };
    });
  }

  /** Shows the run or the client history in a file. If it cannot be opened, nothing changes. */
  async openFile(files: readonly File[]): Promise<void> {
    const store = this.#store;
    const [file] = files;
    if (!file) return;
    if (files.length > 1) return store.liveStore.say((t) => t.oneFile, true);
    store.liveStore.say((t) => t.opening(file.name));
    await this.#replace('file', async () => {
      const [{ openFile }, words] = await Promise.all([import('../sources/files.js'), withPanelWords(store.t)]);
      const opened = await openFile(file, words);
      if ('history' in opened) return { onShown: () => this.#showHistory(opened) };
      const { run, source, remark, isProblem } = opened;
      return { run, source, onShown: () => store.say(remark, isProblem) };
    });
  }

  /** Returns to the run that was left last. If the user has changed the current one, it goes to the bottom of the stack. */
  goBack(): void {
    const store = this.#store;
    const { run, state } = store;
    const previous = state.stack.at(-1);
    if (!previous) return;
    this.recent?.onLeave();
    const kept = run && this.#isModified(run) ? [this.#toStackedRun(run, 'other')] : [];
    this.#loading.cancel();
    store.set({ stack: [...kept, ...state.stack.slice(0, -1)] });
    store.close(kept.length > 0);
    this.#loader.show(previous.run, previous.source, previous.view);
    if (previous.tab) store.showTab(previous.tab);
    this.recent?.onReturn();
    if (state.stack.length === 0) store.liveStore.say((t) => t.runStack.isBack);
  }

  /** The run that is shown, in the form in which it would be stacked. */
  get current(): StackedRun | null {
    const { run } = this.#store;
    return run && this.#toStackedRun(run, 'restart');
  }

  /**
   * Shows a run from the list of recent runs, which may be on the stack too. Resolves to `false` if a later request has
   * superseded this one. If `load` rejects, nothing changes.
   */
  async returnTo(load: () => Promise<StackedRun>): Promise<boolean> {
    const store = this.#store;
    const request = this.#loading.begin();
    const { run, source, view } = await load().catch(async (error: unknown) => {
      if (request.isLatest) await this.#resumeOpening();
      throw error;
    });
    if (run === store.run) return true;
    const others = store.state.stack.filter((stacked) => stacked.run !== run);
    if (!request.isLatest) {
      if (others.length === store.state.stack.length) run.dispose();
      return false;
    }
    store.set({ stack: others, historyFile: null });
    store.close(this.keepIfModified('other'));
    this.#loader.show(run, source, view);
    this.recent?.onReturn();
    return true;
  }

  /** Records what the page asks for, when it has only begun to name the run that is shown. */
  setOrigin(origin: Source): void {
    this.#loading.origin = origin;
    this.sessions?.scheduleSave();
  }

  /** Call this before the current run is replaced. It stacks the run if the user has changed it, and returns whether it did. */
  keepIfModified(replacedBy: StackedRun['replacedBy'] = 'restart'): boolean {
    const { run } = this.#store;
    this.recent?.onLeave();
    if (!run || !this.#isModified(run)) return false;
    this.#push(this.#toStackedRun(run, replacedBy));
    return true;
  }

  dispose(): void {
    this.#isDisposed = true;
    this.recent?.dispose();
    for (const { run } of this.#store.state.stack) run.dispose();
    this.sessions?.dispose();
  }

  async #replace(replacedBy: StackedRun['replacedBy'], load: () => Promise<Loaded>): Promise<void> {
    const store = this.#store;
    const request = this.#loading.begin();
    try {
      const { run, source, onShown } = await load();
      if (!request.isLatest) return run?.dispose();
      if (!run) {
        await this.#resumeOpening();
        return onShown();
      }
      this.recent?.onLeave();
      const current = store.run;
      const keep = replacedBy !== 'restart' || (current !== null && this.#isModified(current));
      if (current && keep) this.#push(this.#toStackedRun(current, replacedBy));
      store.close(keep);
      store.set({ historyFile: null });
      this.#loader.show(run, source);
      onShown();
    } catch (error) {
      if (!request.isLatest) return;
      await this.#resumeOpening();
      store.say(errorText(error, store.t), true);
    }
  }

  /** Opens the page's first run again, if a later request cancelled it and then produced no run of its own. */
  async #resumeOpening(): Promise<void> {
    const source = this.#loading.pendingSource;
    if (!this.#store.run && source) await this.#loader.open(source);
  }

  #showHistory(historyFile: HistoryFile): void {
    const store = this.#store;
    store.player?.pause();
    store.set({ historyFile, sharing: false });
    store.showTab('history');
    store.say('');
  }

  #toStackedRun(run: Run, replacedBy: StackedRun['replacedBy']): StackedRun {
    const { state } = this.#store;
    return { run, source: this.#loading.source, view: runViewOf(state), replacedBy, tab: state.tab };
  }

  #push(stacked: StackedRun): void {
    const stack = [...this.#store.state.stack, stacked];
    // Drop the second oldest run, because the oldest is the one that the user started with.
    if (stack.length > MAX_STACK) for (const { run } of stack.splice(1, 1)) run.dispose();
    this.#store.set({ stack });
  }

  /** Whether the user has acted on a run or captioned it. A run whose engine has panicked is not worth keeping. */
  #isModified(run: Run): boolean {
    if (!can(run, 'cluster')) return false;
    try {
      const branches = run.branches();
      const marks = this.#store.liveStore.storedMarks.get(run) ?? [];
      return branches.length > 1 || branches.some(({ actions }) => actions > 0) || marks.length > 0;
    } catch {
      return false;
    }
  }
}
