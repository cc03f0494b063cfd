import type { Cluster } from '../engine.js';
import { type Strings, withPanelWords } from '../i18n/index.js';
import type { Selection } from '../model/index.js';
import type { Visit } from '../ui/lab/found.js';
import type { Wish } from '../ui/view.js';
import type { AuthorNotes } from './author-state.js';
import { isMissing, part, wordsOf } from './failure.js';
import type { Panel } from '../playground/layout.js';
import { Memory } from './session-keeper.js';
import { selectionIn } from '../model/selection.js';
import { type Session, sessionOf } from './session.js';
import type { Notes } from './panel-state.js';
import type { Sight } from '../playground/sight.js';
import { openSource, type Source } from './source.js';
import type { Stay, Visits } from './run-stack.js';

/** Where runs are shown, one at a time. */
export interface Venue {
  readonly sight: Sight;
  readonly t: Strings;
  /** The run that is shown. */
  cluster(): Cluster | null;
  /** Prepares the first run of a page to be shown with this selection, a little at a time. */
  unfold(cluster: Cluster, selection: Selection | null): Promise<void>;
  /** Shows a run from its present moment, without a selection. `breaks` names an invariant that it is known to break. */
  begin(cluster: Cluster, breaks: string | undefined): void;
  /** Takes the run away. Whoever `keeps` it has to give it up later. */
  close(keeps?: boolean): void;
  play(): void;
  showPanel(panel: Panel): void;
  /** Where the panels are. */
  readonly panels: {
    notes(cluster: Cluster): Record<string, Notes>;
    resume(notes: Record<string, Notes>, cluster: Cluster): void;
  };
  refresh(): void;
  say(text: string, problem?: boolean): void;
  /** What was asked for cannot be shown. */
  fail(error: unknown): void;
}

/** A run that another one is left for. */
interface Arrival {
  cluster: Cluster;
  source: Source;
  begun: () => void;
}

interface Unopened {
  name: string;
  source: Source;
  /** It is being opened again. */
  isComing: boolean;
}

/** Before all turns. */
const EARLIER = -1;

/** How a playground comes to its runs: it opens them, goes on with kept ones, leaves one for another and comes back. */
export class Journey {
  readonly #venue: Venue;
  readonly #visits: Visits;
  readonly #memory: Memory;
  /** Where the run that is shown comes from. */
  #source: Source = {};
  /** What is being opened, or could not be. */
  #asked: Source | null = null;
  /** What the page asked for. */
  #origin: Source = {};
  /** The kept session that could not be opened yet, since a part of the page did not come. */
  #unopened: Unopened | null = null;
  /** What an author has written about another run, as it was kept. */
  #left: AuthorNotes | null = null;
  /** Whether a run is on its way that nobody has heard of yet. */
  #isOpening = false;
  /** Counts what was asked for: the latest wins over what is still under way. */
  #turn = 0;
  #isOver = false;
  /** Runs of which the reader knows that they will not survive a reload. */
  readonly #mourned = new WeakSet<Cluster>();

  constructor(venue: Venue, visits: Visits) {
    this.#venue = venue;
    this.#visits = visits;
    this.#memory = new Memory(() => this.#session());
  }

  /**
   * Goes where the page asks to go. `true`: no run has begun, since the kept session `keep` began with the same source and goes on,
   * or since there is no way there.
   */
  async open(source: Source, keep: string | null): Promise<boolean> {
    this.#origin = source;
    if (keep !== null) {
      const turn = ++this.#turn;
      this.#isOpening = true;
      try {
        const resumed = await this.#resume(keep, source, turn);
        if (!resumed) void this.#bringDraft();
        if (resumed || turn !== this.#turn) return resumed;
      } catch (error) {
        this.#unopened = { name: keep, source, isComing: false };
        if (turn !== this.#turn) {
          void this.#recover();
          return false;
        }
        this.#isOpening = false;
        this.#venue.fail(error);
        return true;
      }
    }
    const hasBegun = await this.#open(source);
    if (hasBegun) this.#visits.renew();
    return !hasBegun;
  }

  /** Does what is asked for, if it is a way to another run. */
  fulfil({ name, detail }: Wish): boolean {
    switch (name) {
      case 'reset':
        // Some browsers never ask again for what did not come, as long as they show the page.
        if (this.#unopened && !this.#venue.cluster()) location.reload();
        else {
          if (!this.#unopened) this.#memory.forget();
          void this.again();
        }
        return true;
      case 'tryRule':
        void this.again({ rule: detail ? 'on' : 'off' });
        return true;
      case 'visit':
        void this.visit(detail);
        return true;
      case 'share':
        if (detail.do === 'open') void this.openFile(detail.files);
        return detail.do === 'open';
      default:
        return false;
    }
  }

  /** Begins the run again, as it began or with a change; or tries again to open what was kept. */
  again(change: Partial<Source> = {}): Promise<boolean> {
    if (this.#unopened && !this.#venue.cluster()) return this.open(this.#unopened.source, this.#unopened.name);
    return this.#open({ ...(this.#asked ?? this.#source), ...change });
  }

  /** Does not show what is being opened. */
  drop(): void {
    this.#turn++;
  }

  /** Opens what another playground was still opening. */
  goOn(): void {
    if (this.#asked) void this.again();
    else void this.#recover();
  }

  /** Shows a run that was found. The present one is kept; if the other cannot be shown, nothing changes. */
  visit({ scenario, breaks, play, leftFor = 'found' }: Visit): Promise<void> {
    const source = { text: JSON.stringify(scenario), breaks: breaks ?? undefined };
    return this.#leaveFor(leftFor, async () => {
      const cluster = await openSource(source);
      return { cluster, source, begun: () => play && this.#venue.play() };
    });
  }

  /** Shows what a file holds, in the same way. */
  async openFile(files: readonly File[]): Promise<void> {
    const { t } = this.#venue;
    const [file] = files;
    if (!file) return;
    if (files.length > 1) return this.#venue.say(t.oneFile, true);
    this.#venue.say(t.opening(file.name));
    await this.#leaveFor('file', async () => {
      const [{ openFile }, words] = await Promise.all([import('./files.js'), withPanelWords(t)]);
      const { cluster, source, remark, isProblem } = await openFile(file, words);
      return { cluster, source, begun: () => this.#venue.say(remark, isProblem) };
    });
  }

  /** Goes back to the run that was left last; `false` if none was. */
  comeBack(): boolean {
    const { sight, t } = this.#venue;
    const shown = this.#venue.cluster();
    // What was done here since is not lost for it.
    const left = shown && this.#isTouched(shown) ? this.#stay(shown, 'other') : null;
    const stay = this.#visits.back(left);
    if (!stay) return false;
    this.#turn++;
    this.#venue.close(left !== null);
    this.#show(stay);
    this.#venue.showPanel(sight.panel);
    if (!this.#visits.away) this.#venue.say(t.visits.isBack);
    return true;
  }

  /** Goes on with the journey of another playground; its run is for the caller to take over. */
  take(other: Journey): void {
    this.#source = other.#source;
    this.#asked = other.#asked;
    this.#origin = other.#origin;
    this.#left = other.#left;
    this.#unopened = other.#unopened && { ...other.#unopened, isComing: false };
    this.#memory.take(other.#memory);
    this.#visits.take(other.#visits);
  }

  /** Something has changed that may be worth keeping. */
  remember(): void {
    this.#memory.ask();
  }

  dispose(): void {
    this.#isOver = true;
    this.#turn++;
    this.#visits.forget();
    this.#memory.dispose();
  }

  #session(): Session | null {
    const { sight, panels } = this.#venue;
    const cluster = this.#venue.cluster();
    // It would take the place of the one that waits.
    if (!cluster || this.#unopened) return null;
    const { session, tooLong } = sessionOf({
      origin: this.#origin,
      shown: { cluster, source: this.#source, sight },
      stays: this.#visits.stays,
      panels: panels.notes(cluster),
    });
    const news = tooLong.filter((one) => !this.#mourned.has(one));
    for (const one of news) this.#mourned.add(one);
    const { draft, text, isRecording } = session.author ?? {};
    if (this.#left && !draft && text == null && !isRecording) session.author = this.#left;
    if (news.length > 0) void this.#remark(news.includes(cluster) ? 'tooLongToKeep' : 'leftTooLongToKeep');
    return session;
  }

  /** Says something about what is kept. These words come late: hardly anybody ever needs them. */
  async #remark(what: 'tooLongToKeep' | 'leftTooLongToKeep' | 'begunAnew'): Promise<void> {
    const { share } = await withPanelWords(this.#venue.t);
    this.#venue.say(share[what]);
  }

  /** Shows the runs of the session that was kept under this name, if there is one. Throws if a download failed that they need. */
  async #resume(name: string, source: Source, turn: number): Promise<boolean> {
    const { sight, t } = this.#venue;
    const session = await this.#memory.begin(name, source);
    if (!session) return false;
    const opened = async () => {
      const { reopen } = await part(import('./session-restore.js'));
      const runs = await reopen(session, sight);
      if (!runs) return null;
      runs.goOn(turn === this.#turn);
      this.#venue.panels.resume(session.panels ?? {}, runs.shown.cluster);
      if (turn === this.#turn) await this.#venue.unfold(runs.shown.cluster, runs.shown.sight.selection);
      return runs;
    };
    const runs = await opened().catch((error: unknown) => {
      if (isMissing(error)) throw error;
      // Whatever is wrong with what was kept, the page opens.
      return null;
    });
    this.#unopened = null;
    if (!runs) return false;
    if (turn !== this.#turn) {
      // Something else was asked for meanwhile, and is shown: there is a way back from it.
      for (const stay of [...runs.stays, { ...runs.shown, leftFor: 'anew' as const }]) {
        if (this.#isOver) stay.cluster.dispose();
        else this.#visits.leave(stay);
      }
      // The panel that was open is known by now.
      if (!this.#isOver) this.#venue.showPanel(sight.panel);
      return false;
    }
    const { panel } = sight;
    this.#venue.close();
    for (const stay of runs.stays) this.#visits.leave(stay);
    this.#show(runs.shown);
    this.#venue.showPanel(panel);
    if (runs.isAnew) void this.#remark('begunAnew');
    else if (session.playing && !sight.still) this.#venue.play();
    else this.#venue.say(t.resumed);
    return true;
  }

  /** What an author has written stays, whichever run the page shows next. */
  async #bringDraft(): Promise<void> {
    this.#left = await this.#memory.left();
    if (!this.#left) return;
    try {
      const { bringDraft } = await import('./session-restore.js');
      bringDraft(this.#left, this.#venue.sight);
      this.#left = null;
      this.remember();
    } catch {
      // It is kept until it can be read.
    }
  }

  /** Begins another run. The present one stays until that is there, and is kept if anything was done in it. */
  async #open(source: Source): Promise<boolean> {
    this.#asked = source;
    const turn = ++this.#turn;
    const venue = this.#venue;
    this.#isOpening = true;
    venue.say(venue.t.loading);
    let opened: Cluster | null = null;
    try {
      const cluster = await openSource(source);
      opened = cluster;
      const selection = selectionIn(source.text ?? source.src ?? '', cluster.frame().header.servers);
      await venue.unfold(cluster, selection);
      if (turn !== this.#turn) {
        cluster.dispose();
        return false;
      }
      const left = venue.cluster();
      const isKept = left !== null && !venue.sight.compact && this.#isTouched(left);
      if (isKept) this.#leave(left, 'anew');
      venue.close(isKept);
      this.#begin(cluster, source);
      if (selection) {
        Object.assign(venue.sight, { selection });
        venue.refresh();
      }
      return true;
    } catch (error) {
      if (opened !== venue.cluster()) opened?.dispose();
      if (turn === this.#turn) {
        this.#isOpening = false;
        venue.fail(error);
        if (venue.cluster()) this.#asked = null;
      }
      return false;
    }
  }

  async #leaveFor(leftFor: Stay['leftFor'], open: () => Promise<Arrival>): Promise<void> {
    const turn = ++this.#turn;
    const venue = this.#venue;
    try {
      const { cluster, source, begun } = await open();
      if (turn !== this.#turn) return cluster.dispose();
      const left = venue.cluster();
      // One preview follows another, unless something was done there.
      const isPreview = leftFor === 'preview' && this.#visits.stays.at(-1)?.leftFor === 'preview';
      const isKept = !isPreview || (left !== null && this.#isTouched(left));
      if (left && isKept) this.#leave(left, leftFor);
      venue.close(isKept);
      this.#begin(cluster, source);
      this.#visits.show();
      begun();
    } catch (error) {
      if (turn !== this.#turn) return;
      // What the page was opening has given way to this.
      if (!venue.cluster() && this.#isOpening) await this.#open(this.#asked ?? this.#origin);
      venue.say(wordsOf(error, venue.t), true);
    }
  }

  #leave(cluster: Cluster, leftFor: Stay['leftFor']): void {
    this.#visits.leave(this.#stay(cluster, leftFor));
  }

  #stay(cluster: Cluster, leftFor: Stay['leftFor']): Stay {
    return { cluster, source: this.#source, sight: { ...this.#venue.sight }, leftFor };
  }

  #begin(cluster: Cluster, source: Source): void {
    this.#source = source;
    this.#asked = null;
    this.#isOpening = false;
    this.#venue.begin(cluster, source.breaks);
    void this.#recover();
  }

  /** Another run is shown while the kept ones wait: if they can be opened now, there is a way back to them. */
  async #recover(): Promise<void> {
    const left = this.#unopened;
    if (!left || left.isComing) return;
    left.isComing = true;
    await this.#resume(left.name, left.source, EARLIER).catch(() => {});
    // If not, what is done from now on is worth more.
    this.#unopened = null;
    this.remember();
  }

  #show({ cluster, source, sight: { selection, picked, explained, subject, trail } }: Stay): void {
    this.#begin(cluster, source);
    Object.assign(this.#venue.sight, { selection, picked, explained, subject, trail });
  }

  /** Whether anything was done by hand in a run, or said of it. One whose engine has failed has nothing to go back to. */
  #isTouched(cluster: Cluster): boolean {
    try {
      const branches = cluster.branches();
      const marks = this.#venue.sight.author.marksOf(cluster);
      return branches.length > 1 || branches.some(({ actions }) => actions > 0) || marks.length > 0;
    } catch {
      return false;
    }
  }
}
