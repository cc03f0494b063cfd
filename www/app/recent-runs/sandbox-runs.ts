import { signal } from '@preact/signals-core';
import type { Run } from '../../src/engine/run.js';
import type { Cluster } from '../../src/engine.js';
import type { Language } from '../../src/i18n/index.js';
import { displayOf } from '../../src/scenario/presentation/display.js';
import { UndoStack } from '../../src/store/runs/undo-stack.js';
import type { Offer, RecentRuns } from '../../src/store/session/recent-runs.js';
import { SaveScheduler } from '../../src/store/session/save-scheduler.js';
import type { StoredRun, StoredSession } from '../../src/store/session/session.js';
import type { Source } from '../../src/store/sources/source.js';
import type { Store } from '../../src/store/store.js';
import type { StackedRun } from '../../src/store/ui-state.js';
import { randomId } from '../../src/util/random-id.js';
import { type Entry, hasDraft, nextKey, readEntry } from './entry.js';
import { importSessionsOnce, recordsOf } from './import-sessions.js';
import { sharedUndo } from './recording.js';
import { RunDatabase, type RunRecord } from './run-database.js';
import { STRINGS } from './strings.js';
import { describeRun, factsOf, type Summary } from './summary.js';

/** Work for an idle page waits at most this long. */
const IDLE_MS = 2_000;

/** What the list needs from the page. */
export interface Page {
  language(): Language;
  /** Whether the address asks for this tab's last run. */
  resumes(): boolean;
  /** The id that the address gives to the run which is being opened. Only one call gets it. */
  takeRunId(): string | undefined;
  /** Makes the address name the run that is shown. */
  nameRun(origin?: Source): void;
}

/** Why a run of the list could not be opened. */
export type OpenFailure = 'unavailable' | 'gone' | 'damaged' | 'notLoaded';

/** A run that is open in this tab. */
interface Tracked {
  entry: Entry;
  /** The user's work in the run, when that was last looked at. */
  work?: string | undefined;
  /** Some of that work has not been handed to the database. */
  isDirty: boolean;
  /** Where the run was when it was opened or last stored. */
  position?: string | undefined;
}

/**
 * Keeps a record of each run in which the user acts, and opens such records.
 *
 * A key stands for one state of the user's work. New work takes a fresh key, and deletes the record that it continues.
 * So no page overwrites the work of another, and none has to read or to hold a lock before it writes.
 */
export class SandboxRuns implements RecentRuns {
  readonly paths = pathsOfPage();
  readonly #store: Store;
  readonly #page: Page;
  readonly #database = new RunDatabase(() => this.#reportFailure(false));
  readonly #scheduler = new SaveScheduler((isLeaving) => this.#save(isLeaving));
  readonly #tracked = new WeakMap<Run, Tracked>();
  readonly #offered = signal<Summary | null>(null);
  #hasStarted = false;
  /** The page's first run is new, is still shown, and has not been acted in. */
  #mayOffer = false;

  constructor(store: Store, page: Page) {
    this.#store = store;
    this.#page = page;
  }

  get resumes(): boolean {
    return this.#page.resumes();
  }

  get offer(): Offer | null {
    const summary = this.#offered.value;
    if (!summary) return null;
    const language = this.#page.language();
    const t = STRINGS[language];
    return {
      text: t.offer(describeRun(summary, language).join(' · ')),
      label: t.resume,
      accept: () => void this.open(summary.key).then((failure) => failure && this.#store.say(t[failure], true)),
      dismiss: () => this.#withdrawOffer(),
    };
  }

  /** The key of the record of the run that is shown. */
  get shownKey(): string | undefined {
    const { run } = this.#store;
    return run ? this.#track(run).entry.key : undefined;
  }

  async list(): Promise<Summary[]> {
    this.onLeave();
    return this.#database.list();
  }

  /** The records that have a draft, by their keys. */
  drafts(): Promise<Map<string, StoredRun>> {
    return this.#database.filter(hasDraft);
  }

  /** Shows the run of a record. Resolves to the reason if that fails. */
  async open(key: string): Promise<OpenFailure | null> {
    try {
      await this.#store.liveStore.stack.returnTo(async () => this.#findOpen(key) ?? this.#load(key));
      return null;
    } catch (error) {
      return error instanceof OpenError ? error.failure : 'notLoaded';
    }
  }

  /** Deletes one record. If its run is open, it is listed again when the user next acts in it. */
  async delete(key: string): Promise<void> {
    if (this.#offered.value?.key === key) this.#withdrawOffer();
    await this.#database.delete(key);
  }

  /** Deletes all records. A run that is open is listed again when the user next acts in it. */
  async clear(): Promise<void> {
    this.#withdrawOffer();
    this.#noticeWork();
    for (const { run } of this.#openRuns()) this.#track(run).isDirty = false;
    this.#store.loader.scheduleSave();
    await this.#database.clear();
  }

  idOf(run: Run): string {
    return this.#track(run).entry.id;
  }

  entryOf(run: Run): Entry {
    // The session may be written before the record, and must already have its key.
    this.#noticeWork();
    const tracked = this.#track(run);
    return { ...tracked.entry, isSaved: this.#isSaved(tracked) };
  }

  recall(run: Run, stored: unknown): void {
    const entry = readEntry(stored);
    this.#tracked.set(run, { entry, isDirty: !entry.isSaved });
  }

  async onSessionRead(session: StoredSession): Promise<void> {
    for (const record of await recordsOf(session)) this.#put(record);
  }

  onRunOpened(run: Run): void {
    const isNew = !this.#tracked.has(run);
    const id = this.#page.takeRunId();
    const tracked = this.#track(run);
    if (id && isNew) {
      tracked.entry = { id };
      this.#restoreUndo(run as Cluster, id).catch(() => {});
    }
    tracked.position ??= positionIn(run);
    tracked.work ??= this.#workIn(run);
    this.#withdrawOffer();
    if (this.#hasStarted) return;
    this.#hasStarted = true;
    // Whoever opens a scenario or a link has come for that one.
    const { scenario, src } = this.#store.loader.source;
    this.#mayOffer = isNew && scenario === undefined && src === undefined;
    this.#offerNewest().catch(() => {});
    whenIdle(() => void this.#tidy().catch(() => {}));
  }

  onLeave(): void {
    this.#store.replay?.finish();
    this.#save(true);
  }

  onReturn(origin?: Source): void {
    this.#page.nameRun(origin);
  }

  onChange(): void {
    this.#scheduler.schedule();
  }

  dispose(): void {
    this.#scheduler.dispose();
    this.#database.dispose();
  }

  #track(run: Run): Tracked {
    const tracked = this.#tracked.get(run) ?? { entry: { id: randomId() }, isDirty: false };
    this.#tracked.set(run, tracked);
    return tracked;
  }

  #openRuns(): StackedRun[] {
    const { current } = this.#store.liveStore.stack;
    return [...this.#store.state.stack, ...(current ? [current] : [])];
  }

  #findOpen(key: string): StackedRun | undefined {
    return this.#openRuns().find(({ run }) => this.#track(run).entry.key === key);
  }

  async #load(listedKey: string): Promise<StackedRun> {
    const summary = await this.#database.find(listedKey).catch(failToRead);
    if (!summary) throw new OpenError('gone');
    const { key } = summary;
    const open = this.#findOpen(key);
    if (open) return open;
    const run = await this.#database.get(key).catch(failToRead);
    if (!run?.recording) throw new OpenError('damaged');
    const recent = { ...readEntry(run.recent), key, replaces: [], isSaved: true };
    const opened = await this.#store.liveStore.stack.sessions?.openStored({ ...run, recent });
    if (!opened) throw new OpenError('damaged');
    this.#put({ key, summary: { ...summary, at: Date.now() }, run });
    return opened;
  }

  /** A link from the Embed page has a run's actions, but only its records have its undo stack. */
  async #restoreUndo(run: Cluster, id: string): Promise<void> {
    const linked = run.pack();
    const candidates = (await this.#database.list()).filter((summary) => (summary.id ?? id) === id);
    const stacks = candidates.map(async ({ key }) => {
      const stored = await this.#database.get(key);
      return stored && readEntry(stored.recent).id === id ? sharedUndo(stored, linked) : [];
    });
    const found = await Promise.all(stacks.map((stack) => stack.catch(() => [])));
    const [longest = []] = found.sort((a, b) => b.length - a.length);
    const { done, undone } = this.#store.state.undo.notes();
    if (run === this.#store.run) this.#store.set({ undo: new UndoStack({ done: [...longest, ...done], undone }) });
  }

  /** Everything that the user can change in a run, apart from its position. `undefined` if it has no working engine. */
  #workIn(run: Run): string | undefined {
    if (!run.abilities.has('cluster')) return undefined;
    const { branches } = this.#store.liveStore;
    try {
      return JSON.stringify([run.branches().map(({ actions }) => actions), branches.notes(run)]);
    } catch {
      return undefined;
    }
  }

  /** Looks for new work in the run that is shown. */
  #noticeWork(): void {
    const { run } = this.#store;
    if (!run) return;
    const tracked = this.#track(run);
    const work = this.#workIn(run);
    if (work !== undefined && work !== tracked.work) this.#markDirty(Object.assign(tracked, { work }));
  }

  #markDirty(tracked: Tracked): void {
    const { key, replaces = [] } = tracked.entry;
    const earlier = this.#isSaved(tracked) ? [] : replaces;
    tracked.entry = { ...tracked.entry, key: nextKey(key), replaces: key ? [...earlier, key] : replaces };
    tracked.isDirty = true;
    this.#withdrawOffer();
  }

  #isSaved({ isDirty, entry }: Tracked): boolean {
    return !isDirty && !this.#database.isUnwritten(entry.key ?? '');
  }

  /** A new position alone is stored only when the user leaves the run. That is also when a failed write is repeated. */
  #save(isLeaving: boolean): void {
    this.#noticeWork();
    for (const stacked of this.#openRuns()) {
      const tracked = this.#track(stacked.run);
      const { id, key, replaces, draft } = tracked.entry;
      if (!key || !(tracked.isDirty || isLeaving) || this.#workIn(stacked.run) === undefined) continue;
      const isSaved = this.#isSaved(tracked);
      const position = positionIn(stacked.run);
      if (isSaved && position === (tracked.position ?? position)) continue;
      Object.assign(tracked, { isDirty: false, position });
      // The session tells the user about a run that is too long to store.
      const run = this.#store.liveStore.stack.sessions?.toStored(stacked);
      const at = Date.now() - (stacked.run === this.#store.run ? 0 : 1);
      const summary = { ...factsOf(stacked.run as Cluster), hasDraft: draft !== undefined, id, at };
      if (run) this.#put(isSaved ? { key, run } : { key, run, summary, replaces });
    }
  }

  #put(record: RunRecord): void {
    this.#database.put(record).catch(() => this.#reportFailure(true));
  }

  #reportFailure(isFailing: boolean): void {
    this.#store.liveStore.stack.sessions?.warning.set('refused', isFailing);
  }

  async #offerNewest(): Promise<void> {
    const [newest] = this.#mayOffer ? await this.#database.list() : [];
    if (newest && this.#mayOffer) this.#offered.value = newest;
  }

  #withdrawOffer(): void {
    this.#mayOffer = false;
    this.#offered.value = null;
  }

  /** What can wait until the page is idle. */
  async #tidy(): Promise<void> {
    await importSessionsOnce(this.#database, this.paths);
    await this.#offerNewest();
    await this.#database.dropUnlisted();
  }
}

class OpenError extends Error {
  readonly failure: OpenFailure;

  constructor(failure: OpenFailure) {
    super(failure);
    this.failure = failure;
  }
}

/** `NotReadableError` means that the browser has lost the file of a large record. */
function failToRead(error: unknown): never {
  throw new OpenError(error instanceof DOMException && error.name === 'NotReadableError' ? 'damaged' : 'unavailable');
}

function positionIn(run: Run): string {
  const { branch, step, timeMs } = run.frame().header;
  return JSON.stringify([branch, step, timeMs, displayOf(run)]);
}

/** A host serves the page both as its folder and as `index.html`. */
function pathsOfPage(): string[] {
  const folder = location.pathname.replace(/index\.html$/, '');
  return folder.endsWith('/') ? [folder, `${folder}index.html`] : [folder];
}

/** Safari lacks `requestIdleCallback`, and a page that plays may never be idle. */
function whenIdle(work: () => void): void {
  if ('requestIdleCallback' in globalThis) requestIdleCallback(work, { timeout: IDLE_MS });
  else setTimeout(work, IDLE_MS);
}
