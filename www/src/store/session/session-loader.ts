import { untracked } from '@preact/signals-core';
import type { Run } from '../../engine/run.js';
import { withPanelWords } from '../../i18n/index.js';
import { isLoadFailure, loadModule } from '../failure.js';
import type { RequestToken } from '../runs/latest-wins.js';
import type { Source } from '../sources/source.js';
import type { Store } from '../store.js';
import type { StackedRun } from '../ui-state.js';
import type { RecentRuns } from './recent-runs.js';
import {
  buildSession,
  originKey,
  originOf,
  type Session,
  type StoredDraft,
  type StoredRun,
  storedRunOf,
} from './session.js';
import type { SessionStore } from './session-store.js';
import { StorageWarning } from './storage-warning.js';
import { readTab } from './tab.js';

/** The functions of the run stack that the session loader calls. */
interface StackAccess {
  /** What the page asked for. */
  origin(): Source;
  stacked(run: Run): StackedRun;
  /** Whether the user has made something in the run. */
  isModified(run: Run): boolean;
  push(stacked: StackedRun): void;
  show(shown: Pick<StackedRun, 'run' | 'source' | 'view'>): void;
}

/** Restores the stored session into the store, and keeps it up to date. */
export class SessionLoader {
  /** A stored session that could not be restored yet, because a download failed. */
  unrestored: { name: string; source: Source; isRetrying: boolean } | null = null;
  readonly warning = new StorageWarning();
  readonly #store: Store;
  readonly #runs: StackAccess;
  readonly #recent: RecentRuns | null;
  /** Set by the first `open`. Resolves to `null` if nothing can be stored. */
  #openingStorage: Promise<SessionStore | null> | null = null;
  #storage: SessionStore | null = null;
  /** The draft in this tab's stored session. It is stored again unchanged, whichever run the page opens. */
  #draft: StoredDraft | null = null;
  /** Storage has not answered, so the stored session stays as it is and no other is stored. */
  #isUnread = false;
  /** The session cannot be written. */
  #isRefused = false;
  /** Runs on the stack that the user has been told are too long to be stored. */
  readonly #warned = new WeakSet<Run>();

  constructor(store: Store, runs: StackAccess, recent: RecentRuns | null) {
    this.#recent = recent;
    this.#store = store;
    this.#runs = runs;
  }

  get draft(): StoredDraft | null {
    return this.#draft;
  }

  /** Resolves to whether the session stored under `name` is shown. */
  async open(name: string, source: Source, request: RequestToken): Promise<boolean> {
    try {
      const isRestored = await this.#restore(name, source, request);
      // Before the first write replaces the stored session, its draft and its runs must be kept.
      if (!isRestored && readTab() !== null) void this.#take();
      return isRestored;
    } catch (error) {
      this.unrestored = { name, source, isRetrying: false };
      throw error;
    }
  }

  /** Tells the user if the stored session could not be read. Opening a run clears notices, so call this afterwards. */
  warnIfUnread(): void {
    if (this.#isUnread && this.#store.run) this.#sayAboutSession('notRestored');
  }

  /** Schedules a write of the session. */
  scheduleSave(): void {
    this.#storage?.scheduleSave();
    this.#recent?.onChange();
    this.#updateWarning();
  }

  /** Deletes the stored session, unless that is waiting to be restored. */
  forget(): void {
    if (!this.unrestored) void this.#storage?.forget();
  }

  /** The stored form of one run, for the list of recent runs. It is `null` if the run is too long. */
  toStored(stacked: StackedRun): StoredRun | null {
    return storedRunOf(stacked, this.#store);
  }

  /** Opens a run of that list. Resolves to `null` if it is damaged, and throws if a download fails. */
  async openStored(stored: StoredRun): Promise<StackedRun | null> {
    return (await loadModule(import('./session-restore.js'))).openStoredRun(stored, this.#store);
  }

  dispose(): void {
    void this.#openingStorage?.then((storage) => storage?.dispose());
    this.#openingStorage = null;
    this.#storage = null;
  }

  /** Downloads the code that stores sessions, and starts storing under this name. */
  #openStorage(name: string): void {
    if (this.#openingStorage) return;
    const onWrite = (isStored: boolean) => {
      this.#isRefused = !isStored;
      this.#updateWarning();
    };
    const opening = import('./session-store.js')
      .then(({ SessionStore }) =>
        SessionStore.open(name, { read: () => this.#sessionToStore(), onWrite }, this.#recent),
      )
      .catch(() => null);
    this.#openingStorage = opening;
    void opening.then((storage) => {
      if (this.#openingStorage !== opening) return;
      this.#storage = storage;
      this.#isRefused = storage === null;
      this.scheduleSave();
    });
  }

  /** On the site, work is kept by the list of recent runs, which reports its own failures. */
  #updateWarning(): void {
    if (this.#recent) return;
    const lacksList = this.#store.liveStore.stack.loadingRecent !== undefined;
    const hasWork = () => untracked(() => this.#store.run !== null && this.#runs.isModified(this.#store.run));
    if (lacksList) this.warning.set('notLoaded', hasWork());
    else this.warning.set('refused', this.#isRefused && hasWork());
  }

  async #take(): Promise<Session | null> {
    try {
      const session = (await (await this.#openingStorage)?.take()) ?? null;
      if (session?.author?.draft || session?.author?.text) this.#draft = session.author;
      if (session) await this.#recent?.onSessionRead(session);
      return session;
    } catch {
      this.#isUnread = true;
      this.warnIfUnread();
      return null;
    }
  }

  /** The stored session, if it should be restored in place of this source. */
  async #readStoredSession(source: Source): Promise<Session | null> {
    // A tab that has stored nothing yet need not wait.
    if (readTab() === null || isFollowedLink(source)) return null;
    const session = await this.#take();
    return this.#recent?.resumes || session?.origin === originKey(source) ? session : null;
  }

  #sessionToStore(): Session | null {
    const store = this.#store;
    const { run } = store;
    // Writing would overwrite the session that is waiting to be restored.
    if (!run || this.unrestored) return null;
    const { session, tooLong } = buildSession(store, this.#runs.origin(), this.#runs.stacked(run));
    this.warning.set('tooLong', tooLong.includes(run));
    const fresh = tooLong.filter((one) => one !== run && !this.#warned.has(one));
    for (const one of fresh) this.#warned.add(one);
    if (this.#draft) session.author = this.#draft;
    if (fresh.length > 0) this.#sayAboutSession('leftTooLongToKeep');
    return session;
  }

  #sayAboutSession(what: 'leftTooLongToKeep' | 'restarted' | 'notRestored'): void {
    void this.#store.report(withPanelWords(this.#store.t).then(({ share }) => share[what]));
  }

  /** Shows the session stored under `name`, if there is one. Throws if a download fails that it needs. */
  async #restore(name: string, source: Source, request: RequestToken): Promise<boolean> {
    const store = this.#store;
    this.#openStorage(name);
    const session = await this.#readStoredSession(source);
    if (!session) return false;
    const runs = await loadModule(import('./session-restore.js'))
      .then(async ({ restore }) => {
        const restored = await restore(session, store);
        restored?.apply(request.isLatest);
        return restored;
      })
      .catch((error: unknown) => {
        if (isLoadFailure(error)) throw error;
        // A damaged session must not keep the page from opening.
        return null;
      });
    this.unrestored = null;
    if (!runs) return false;
    if (!request.isLatest) {
      // Another run was opened meanwhile. Stack the restored runs, so that the user can go back to them.
      for (const stacked of [...runs.stack, { ...runs.shown, replacedBy: 'restart' as const }])
        this.#runs.push(stacked);
      return false;
    }
    store.close();
    for (const run of runs.stack) this.#runs.push(run);
    this.#runs.show(runs.shown);
    if (this.#recent?.resumes) this.#recent.onReturn(originOf(session.origin));
    if (runs.isRestarted) this.#sayAboutSession('restarted');
    else if (session.playing && !store.state.still) store.play();
    else store.liveStore.say((t) => t.resumed);
    return true;
  }

  /** Tries once more to restore a session that a failed download kept from opening. */
  async retry(): Promise<void> {
    const waiting = this.unrestored;
    if (!waiting || waiting.isRetrying) return;
    waiting.isRetrying = true;
    await this.#restore(waiting.name, waiting.source, { isLatest: false }).catch(() => {});
    // If that failed too, storing the current run matters more.
    this.unrestored = null;
    this.scheduleSave();
  }
}

/**
 * Whether the user has just followed a link to a run. That opens the link's run, whereas a reload restores the session
 * that began with it.
 */
function isFollowedLink({ src }: Source): boolean {
  const [entry] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return (src?.startsWith('#') ?? false) && entry?.type === 'navigate';
}
