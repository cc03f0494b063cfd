import { signal } from '@preact/signals-core';
import type { Run } from '../../src/engine/run.js';
import type { Cluster } from '../../src/engine.js';
import type { Language } from '../../src/i18n/index.js';
import type { Offer, RecentRuns } from '../../src/state/session/recent-runs.js';
import { SaveScheduler } from '../../src/state/session/save-scheduler.js';
import type { StoredSession } from '../../src/state/session/session.js';
import { claimTabId, isTabOpen } from '../../src/state/session/tab-claim.js';
import type { Source } from '../../src/state/source.js';
import type { Store } from '../../src/state/store.js';
import type { StackedRun } from '../../src/state/ui-state.js';
import { randomId } from '../../src/util/random-id.js';
import { draftOf, type Entry, readEntry } from './entry.js';
import { importSessionsOnce, recordsOf } from './import-sessions.js';
import { RunDatabase } from './run-database.js';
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
  /** The record lacks some of that work. */
  isDirty: boolean;
}

/**
 * Keeps a record of each run in which the user acts, and opens such records.
 *
 * A tab writes only to keys that it has made itself. So opening a record gives the run a new key, and deletes the old
 * record only if no other open tab writes to it.
 */
export class SandboxRuns implements RecentRuns {
  readonly paths = pathsOfPage();
  readonly #store: Store;
  readonly #page: Page;
  readonly #database = new RunDatabase();
  readonly #scheduler = new SaveScheduler((isLeaving) => this.#save(isLeaving));
  readonly #tracked = new WeakMap<Run, Tracked>();
  readonly #offered = signal<Summary | null>(null);
  /** It stays this one where `sessionStorage` is blocked. */
  #tab = randomId();
  readonly #claimingTab = claimTabId().then(
    ({ own }) => {
      this.#tab = own;
    },
    () => {},
  );
  #hasStarted = false;
  /** The page's first run is new, is still shown, and has not been acted in. */
  #mayOffer = false;
  /** The author's draft when it was last looked at. */
  #draft: { draft: unknown; text: unknown } = { draft: null, text: null };
  #hasWarned = false;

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
    const entry = run ? this.#track(run).entry : undefined;
    return entry?.key ?? entry?.replaces;
  }

  async list(): Promise<Summary[]> {
    this.onLeave();
    return this.#database.list();
  }

  /** Shows the run of a record, with its draft. Resolves to the reason if that fails. */
  async open(key: string): Promise<OpenFailure | null> {
    const store = this.#store;
    const { stack } = store.workbench;
    try {
      if (!(await stack.returnTo(async () => this.#findOpen(key) ?? this.#load(key))) || !store.run) return null;
      const { draft } = this.#track(store.run).entry;
      if (draft) await stack.sessions?.replaceDraft(draft);
      return null;
    } catch (error) {
      return error instanceof OpenError ? error.failure : 'notLoaded';
    }
  }

  /** Deletes all records. A run that is open is listed again when the user next acts in it. */
  async clear(): Promise<void> {
    this.#withdrawOffer();
    this.#noticeWork();
    for (const { run } of this.#openRuns()) {
      const tracked = this.#track(run);
      tracked.entry = { ...tracked.entry, key: undefined, replaces: undefined };
      tracked.isDirty = false;
    }
    this.#store.loader.scheduleSave();
    await this.#database.clear();
  }

  idOf(run: Run): string {
    return this.#track(run).entry.id;
  }

  entryOf(run: Run): Entry {
    // The session may be written before the record, and must already have its key.
    this.#noticeWork();
    return this.#track(run).entry;
  }

  recall(run: Run, stored: unknown): void {
    const entry = readEntry(stored);
    this.#tracked.set(run, { entry, isDirty: entry.key !== undefined });
  }

  async onSessionRead(session: StoredSession): Promise<void> {
    await this.#claimingTab;
    // A duplicated tab has copies of the original's runs.
    if (!session.key.startsWith(`${this.#tab} `) && Array.isArray(session.runs))
      for (const run of session.runs.filter((one) => one?.recent))
        run.recent = { ...readEntry(run.recent), key: undefined, replaces: undefined };
    for (const record of await recordsOf(session)) this.#database.put(record).catch(() => this.#warn());
  }

  onRunOpened(run: Run): void {
    const isNew = !this.#tracked.has(run);
    const id = this.#page.takeRunId();
    const tracked = this.#track(run);
    if (id && isNew) tracked.entry = { id };
    tracked.work ??= this.#workIn(run);
    this.#withdrawOffer();
    if (this.#hasStarted) return;
    this.#hasStarted = true;
    this.onDraftRestored();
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

  onDraftRestored(): void {
    const { draft, text } = this.#store.workbench.author;
    this.#draft = { draft, text };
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
    const { current } = this.#store.workbench.stack;
    return [...this.#store.state.stack, ...(current ? [current] : [])];
  }

  #findOpen(key: string): StackedRun | undefined {
    return this.#openRuns().find(({ run }) => {
      const { entry } = this.#track(run);
      return (entry.key ?? entry.replaces) === key;
    });
  }

  async #load(key: string): Promise<StackedRun> {
    const record = await this.#database.get(key).catch((error: unknown) => {
      // The browser has lost the file of a large record.
      throw new OpenError(
        error instanceof DOMException && error.name === 'NotReadableError' ? 'damaged' : 'unavailable',
      );
    });
    if (!record) throw new OpenError('gone');
    const { summary, run } = record;
    const isCopy = summary.tab !== this.#tab && (await isTabOpen(summary.tab));
    const entry = {
      ...readEntry(run?.recent),
      key: isCopy ? undefined : randomId(),
      replaces: isCopy ? undefined : key,
    };
    const opened =
      run?.recording && (await this.#store.workbench.stack.sessions?.openStored({ ...run, recent: entry }));
    if (!opened) throw new OpenError('damaged');
    return opened;
  }

  /** Everything that the user can change in a run, apart from its position. `undefined` if it has no working engine. */
  #workIn(run: Run): string | undefined {
    if (!run.abilities.has('cluster')) return undefined;
    const { branches, author } = this.#store.workbench;
    try {
      return JSON.stringify([run.branches().map(({ actions }) => actions), branches.notes(run), author.marksOf(run)]);
    } catch {
      return undefined;
    }
  }

  /** Looks for new work in the run that is shown, and in the draft. */
  #noticeWork(): void {
    const { run, state, workbench } = this.#store;
    if (!run) return;
    const tracked = this.#track(run);
    const work = this.#workIn(run);
    if (work !== undefined && work !== tracked.work) this.#markDirty(Object.assign(tracked, { work }));
    const { draft, text } = workbench.author;
    if (draft === this.#draft.draft && text === this.#draft.text) return;
    this.#draft = { draft, text };
    // A preview only shows the draft, which belongs to the run that it was made in.
    const below = state.stack.at(-1);
    const owner = this.#track(below?.replacedBy === 'preview' ? below.run : run);
    owner.entry = { ...owner.entry, draft: draftOf(this.#draft) };
    this.#markDirty(owner);
  }

  #markDirty(tracked: Tracked): void {
    tracked.entry = { ...tracked.entry, key: tracked.entry.key ?? randomId() };
    tracked.isDirty = true;
    this.#withdrawOffer();
  }

  /** Playback alone changes no record until the user leaves the run. */
  #save(isLeaving: boolean): void {
    this.#noticeWork();
    for (const stacked of this.#openRuns()) {
      const tracked = this.#track(stacked.run);
      const isShown = stacked.run === this.#store.run;
      if (tracked.isDirty || (isLeaving && isShown)) this.#write(stacked, tracked, isShown);
    }
  }

  #write(stacked: StackedRun, tracked: Tracked, isShown: boolean): void {
    const { key, replaces, draft } = tracked.entry;
    if (!key || this.#workIn(stacked.run) === undefined) return;
    tracked.isDirty = false;
    // The session tells the user about a run that is too long to store.
    const run = this.#store.workbench.stack.sessions?.toStored(stacked);
    if (!run) return;
    const at = Date.now() - (isShown ? 0 : 1);
    const summary = { ...factsOf(stacked.run as Cluster), hasDraft: draft !== undefined, key, tab: this.#tab, at };
    this.#database.put({ summary, run, replaces }).catch(() => this.#warn());
  }

  #warn(): void {
    if (this.#hasWarned) return;
    this.#hasWarned = true;
    this.#store.say(STRINGS[this.#page.language()].notKept, true);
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
    await this.#database.dropOld();
  }
}

class OpenError extends Error {
  readonly failure: OpenFailure;

  constructor(failure: OpenFailure) {
    super(failure);
    this.failure = failure;
  }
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
