import { pause } from '../engine/pause.js';
import { type Cluster, type PanicDetails, RaftError } from '../engine.js';
import { loadStrings, type Strings, withPanelWords } from '../i18n/index.js';
import type { Action, Selection } from '../model/index.js';
import { type Going, Player } from '../player.js';
import type { Hit } from '../model/breakpoints.js';
import type { FigureWish } from '../model/figure-command.js';
import type { Wish } from '../ui/view.js';
import { Announcer } from '../shell/announcer.js';
import type { Breakpoints } from '../state/breakpoints.js';
import { part, wordsOf } from '../state/failure.js';
import { FileDrop } from '../shell/file-drop.js';
import { holdFocus } from '../ui/focus.js';
import { Inputs } from './inputs.js';
import { Journey } from '../state/run-loader.js';
import { type Controls, layOut, type Panel, type Slots } from './layout.js';
import { Panes } from './panes.js';
import { forkedNotice, takeRoute } from './routes.js';
import { Run } from '../state/playable.js';
import { linkOf } from '../shell/keyboard.js';
import { Showing } from './showing.js';
import { newSight, ofNewRun, type Sight } from './sight.js';
import type { Source } from '../state/source.js';
import { styles } from '../shell/styles.js';
import { Tabs } from './tabs.js';
import { TourPane } from '../panels/tour/panel.js';
import { Visits } from '../state/run-stack.js';
import { type Notify, Watcher } from '../state/run-monitor.js';

/** Puts an empty playground into an element, between two parts of which the page can answer; `null` if by then it is not wanted. */
export async function furnish(
  host: HTMLElement,
  id: string,
  options: PlaygroundOptions,
  isWanted: () => boolean,
): Promise<Playground | null> {
  const t = await loadStrings(options.language);
  // The code has only just been read.
  await pause();
  const sheet = styles();
  await pause();
  if (!isWanted()) return null;
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  if (!root.adoptedStyleSheets.includes(sheet)) root.adoptedStyleSheets = [sheet];
  const slots = layOut(root, t, id, options.controls);
  // In another language a browser looks for letters: now, and not together with a picture of the playground that is shown.
  if (slots.whole.ariaHidden) slots.frame.getBoundingClientRect();
  await pause();
  if (isWanted()) return new Playground(slots, id, t, options);
  slots.whole.remove();
  return null;
}

export interface PlaygroundOptions {
  controls: Controls;
  language: string;
  speed: number;
  notify: Notify;
}

/** One cluster on a page: engine, player and views, wired together. */
export class Playground {
  readonly #options: PlaygroundOptions;
  readonly #t: Strings;
  readonly #slots: Slots;
  readonly #tabs: Tabs;
  readonly #panes: Panes;
  readonly #announcer: Announcer;
  readonly #journey: Journey;
  readonly #tour: TourPane;
  readonly #motion = matchMedia('(prefers-reduced-motion: reduce)');
  readonly #sight: Sight;
  readonly #showing: Showing;
  readonly #inputs: Inputs;
  #cluster: Cluster | null = null;
  #player: Player | null = null;
  #watcher: Watcher | null = null;
  #hidden = false;
  /** Where the run stops just now. */
  #hit: Hit | null = null;
  /** The position that was told last. */
  #told = '';

  constructor(slots: Slots, id: string, t: Strings, options: PlaygroundOptions) {
    this.#options = options;
    this.#t = t;
    this.#slots = slots;
    this.#tabs = new Tabs(this.#slots.frame, id);
    this.#panes = new Panes(this.#slots, this.#t, id, {
      onChange: () => this.#attempt(() => this.#showing.refresh()),
      onArrival: () => this.#attempt(() => this.#showing.arrive()),
      onError: (error) => this.#say(wordsOf(error, this.#t), true),
      say: (kind, text) => this.#announcer.say(kind, text),
      remark: (text, problem) => this.#say(text, problem),
      remember: () => this.#journey.remember(),
    });
    this.#announcer = new Announcer(this.#slots.live);
    this.#tour = new TourPane(
      { root: this.#slots.tour, t: this.#t, id: `${id}-tour` },
      () => this.#motion.matches,
      (error) => this.#fail(error),
    );
    this.#sight = newSight({ speed: options.speed, compact: options.controls !== 'full', still: this.#motion.matches });
    this.#showing = new Showing(this.#panes, this.#sight, {
      cluster: () => this.#cluster,
      player: () => this.#player,
      onAnswer: () => this.#journey.remember(),
      onShown: (cluster) => this.#report(cluster),
      holdFocus: () => holdFocus(this.#root),
      attempt: (work) => this.#attempt(work),
    });
    this.#journey = new Journey(
      {
        sight: this.#sight,
        t: this.#t,
        cluster: () => this.#cluster,
        unfold: (cluster, selection) => this.#unfold(cluster, selection),
        begin: (cluster, breaks) => this.#begin(cluster, breaks),
        close: (keeps) => this.#close(keeps),
        play: () => this.play(),
        showPanel: (panel) => this.#showPanel(panel),
        panels: this.#panes,
        refresh: () => this.refresh(),
        say: (text, problem) => this.#say(text, problem),
        fail: (error) => this.#fail(error, true),
      },
      new Visits(this.#slots.visit, this.#t),
    );
    this.#inputs = this.#listen();
  }

  get #root(): ShadowRoot {
    return this.#slots.frame.getRootNode() as ShadowRoot;
  }

  get cluster(): Cluster | null {
    return this.#cluster;
  }

  get player(): Player | null {
    return this.#player;
  }

  /** Where a playing run is to stop, for scripts as for the panel. Call `refresh()` after changing them. */
  get breakpoints(): Breakpoints {
    return this.#sight.breakpoints;
  }

  get reducedMotion(): boolean {
    return this.#motion.matches;
  }

  /**
   * Replaces the cluster. A later call wins over one that is still under way.
   *
   * `keep` names the session that is kept from now on; if this tab has one that began with this source, it goes on. The answer is
   * `true` if no run has begun: for that reason, or since the source was refused.
   */
  open(source: Source, keep: string | null = null): Promise<boolean> {
    if (source.src?.startsWith('#')) this.#tour.leave();
    return this.#journey.open(source, keep);
  }

  /** Draws what another playground shows, out of sight, before it takes its place. */
  async rehearse(other: Playground): Promise<void> {
    const cluster = other.#cluster;
    if (!cluster) return;
    // What goes wrong here goes wrong again when it is to be seen, and is told then.
    await this.#drawUnseen(cluster, other.#sight.selection, () => cluster !== other.#cluster).catch(() => {});
  }

  /** Takes the place of another playground and goes on with its run, as when the language changes. */
  takeOver(other: Playground): void {
    other.#slots.whole.remove();
    this.#slots.whole.classList.remove('backstage');
    this.#slots.whole.ariaHidden = null;
    const cluster = other.#cluster;
    const { selection, picked, quorums, explained, subject, panel, branches, breakpoints, trail, author, speed } =
      other.#sight;
    const playing = other.#player?.playing ?? false;
    const watcher = other.#watcher;
    this.#hidden = other.#hidden;
    this.#journey.take(other.#journey);
    this.#panes.take(other.#panes, cluster);
    this.#tour.take(other.#tour);
    Object.assign(this.#sight, { speed, branches, breakpoints, author });
    other.#close(true);
    other.dispose();
    if (!cluster) return void this.#journey.again();
    this.#begin(cluster, undefined, watcher);
    Object.assign(this.#sight, { selection, picked, quorums, explained, subject, trail });
    this.#showPanel(panel);
    if (playing) this.play();
    this.#journey.goOn();
  }

  /** Does not show what is being opened. */
  drop(): void {
    this.#journey.drop();
  }

  /** A key that was pressed while nothing had the focus. Those that scroll do. */
  press(event: KeyboardEvent): void {
    if (!/^(Home|End|Arrow(Up|Down))$/.test(event.key)) this.#inputs.press(event);
  }

  /** Begins the tour for who is here for the first time. */
  offerTour(): void {
    if (this.#options.controls === 'full') this.#tour.offer();
  }

  /** Shows the state again after the page has acted on the cluster itself. */
  refresh(): void {
    this.#attempt(() => {
      if (!this.#cluster) return;
      this.#watcher?.look(this.#cluster.frame());
      this.#showing.refresh();
    });
  }

  /** Holds still while nobody can see it. */
  suspend(hidden: boolean): void {
    this.#hidden = hidden;
    this.#player?.suspend(hidden);
  }

  dispose(): void {
    this.#journey.dispose();
    this.#close();
    this.#panes.dispose();
    this.#announcer.dispose();
    this.#tour.dispose();
    this.#motion.removeEventListener('change', this.#onMotion);
    this.#slots.whole.remove();
  }

  /** What a page shows for the first time is drawn out of sight. */
  async #unfold(cluster: Cluster, selection: Selection | null): Promise<void> {
    if (this.#slots.frame.classList.contains('waiting')) await this.#drawUnseen(cluster, selection);
  }

  /** Draws what will be there at once, and fetches the form of a selected link, which would move the rest if it came later. */
  async #drawUnseen(cluster: Cluster, selection: Selection | null, isGone?: () => boolean): Promise<void> {
    const form = selection?.kind === 'link' && !this.#sight.compact ? this.#panes.expect('link', this.#sight) : null;
    await this.#showing.unfold(cluster, isGone);
    await form;
  }

  /** `before` has watched this very run until now. */
  #begin(cluster: Cluster, breaks?: string, before: Watcher | null = null): void {
    this.#cluster = cluster;
    this.#sight.breakpoints.meet(cluster);
    this.#told = '';
    this.#player = new Player(new Run(cluster, this.#sight.breakpoints), {
      scheduler: {
        now: () => performance.now(),
        request: (callback) => requestAnimationFrame(callback),
        cancel: (handle) => cancelAnimationFrame(handle),
      },
      speed: this.#sight.speed,
      onChange: (change) => (change === 'state' ? this.#onPlayerState() : this.#onSteps()),
      onError: (error) => this.#fail(error),
      shouldStop: (how) => this.#shouldStop(how),
    });
    this.#player.suspend(this.#hidden);
    this.#watcher = new Watcher(cluster, this.#t, this.#announcer, this.#options.notify, breaks);
    if (before) this.#watcher.take(before);
    Object.assign(this.#sight, ofNewRun());
    this.#slots.fatal.hidden = true;
    this.#slots.frame.classList.remove('broken', 'waiting');
    this.#say('');
    this.#showing.begin();
    this.refresh();
    if (before) return;
    this.#options.notify('ready', {
      servers: cluster.frame().header.servers,
      seed: cluster.seed,
      scenario: cluster.experiment.id,
    });
  }

  #close(keeps = false): void {
    this.#player?.dispose();
    if (!keeps) this.#cluster?.dispose();
    this.#player = null;
    this.#watcher = null;
    this.#cluster = null;
  }

  // ---------------------------------------------------------------- following the cluster

  #onSteps(): void {
    this.#attempt(() => {
      if (this.#cluster) this.#watcher?.look(this.#cluster.frame());
      this.#showing.step();
    });
  }

  #onPlayerState(): void {
    const { player } = this;
    if (!player) return;
    if (player.playing !== this.#sight.playing) this.#announcer.say('state', this.#t.saysState(player.playing));
    this.#sight.playing = player.playing;
    this.#sight.speed = player.speed;
    this.#attempt(() => this.#showing.answer());
    // Last of all: whoever is told may let the run go on.
    const hit = this.#hit;
    this.#hit = null;
    if (hit) this.#options.notify('breakpoint', hit);
  }

  /** Tells whoever keeps the run or listens where it is. */
  #report(cluster: Cluster): void {
    this.#sight.trail.follow(cluster);
    this.#journey.remember();
    const { branch, step, headStep, timeMs } = cluster.frame().header;
    const position = `${branch} ${step} ${headStep} ${timeMs}`;
    // Who follows the run may ask for a refresh.
    if (position === this.#told) return;
    this.#told = position;
    this.#options.notify('step', { step, headStep, timeMs });
  }

  #shouldStop(how: Going): boolean {
    const hit = this.#sight.breakpoints.take();
    const ofRun = () => (how === 'go' ? null : (this.#watcher?.reasonToStop(how) ?? null));
    const reason = hit ? this.#t.stoppedAt(hit) : ofRun();
    this.#hit = hit;
    if (reason) this.#say(reason);
    return reason !== null;
  }

  // ---------------------------------------------------------------- what the reader asks for

  #listen(): Inputs {
    const { frame } = this.#slots;
    if (this.#options.controls === 'full')
      new FileDrop(frame, this.#t.dropHere, (files) => void this.#journey.openFile(files));
    this.#motion.addEventListener('change', this.#onMotion);
    return new Inputs(frame, this.#tabs, {
      situation: () => this.#cluster && { frame: this.#cluster.frame(), ...this.#sight },
      fulfil: (wish) => this.#fulfil(wish),
      showPanel: (panel) => this.#showPanel(panel),
      expect: (drawer) => this.#cluster && void this.#panes.expect(drawer, this.#sight),
      fail: (error) => this.#fail(error),
    });
  }

  readonly #onMotion = (): void => {
    this.#sight.still = this.#motion.matches;
    this.refresh();
  };

  /** Does what a view or a key has asked for. */
  #fulfil(wish: Wish): void {
    const { player } = this;
    const cluster = this.#cluster;
    // Keys ask for it wherever the reader is.
    if (wish.name === 'author' && this.#sight.panel !== 'author') {
      this.#showPanel('author');
      // Also in a crowded run it has to know now which run that is.
      this.#showing.arrive();
    }
    if (this.#journey.fulfil(wish) || this.#panes.fulfil(wish, cluster)) return;
    const { name, detail } = wish;
    switch (name) {
      case 'tour':
        this.#tour.go(detail);
        return;
      case 'back':
        if (this.#journey.comeBack()) this.#tabs.focus(this.#sight.panel, { preventScroll: true });
        return;
    }
    if (!cluster || !player) return;
    switch (name) {
      case 'act':
        this.#act(cluster, detail);
        return;
      case 'select':
        this.#select(detail);
        return;
      case 'explain':
        this.#explain(cluster, detail, null);
        return;
      case 'why':
        this.#explain(cluster, detail && this.#panes.eventBehind(cluster, detail), detail);
        return;
      case 'pick':
        this.#sight.picked = detail && new Set(detail);
        this.refresh();
        return;
      case 'editLink':
        this.#select(linkOf(detail));
        this.#panes.focusLink();
        return;
      case 'quorums':
        this.#sight.quorums = detail;
        this.refresh();
        return;
      case 'copyLink':
        void this.#tell(this.#copyLink(cluster));
        return;
      case 'figure':
        void this.#tell(this.#saveFigure(cluster, detail));
        return;
      default:
        takeRoute(wish, {
          cluster,
          player,
          sight: this.#sight,
          t: this.#t,
          compare: (other) => {
            this.#panes.compare(other);
            this.#showing.expectMuch();
          },
          say: (text) => this.#say(text),
          begin: () => this.#begun(),
          play: () => {
            this.#bringUpRing();
            this.play();
          },
          refresh: () => this.refresh(),
          later: (work) => void pause().then(() => cluster === this.#cluster && this.#attempt(work)),
        });
    }
  }

  /** Who lets it run wants to see it: on a telephone the ring may still be below the words of its experiment. */
  #bringUpRing(): void {
    const { ring, transport } = this.#slots;
    const { top, height } = ring.getBoundingClientRect();
    if (top + (3 / 4) * height < Math.min(innerHeight, transport.getBoundingClientRect().top)) return;
    ring.scrollIntoView({ block: 'end', behavior: this.#sight.still ? 'instant' : 'smooth' });
  }

  play(): void {
    this.#begun();
    this.#sight.breakpoints.aim(null);
    this.#player?.play();
  }

  /** The reader lets it go on. */
  #begun(): void {
    this.#say('');
    this.#watcher?.allowMore();
  }

  #act(cluster: Cluster, action: Action): void {
    // Who acts on the way wants to see what comes of it, and not to be taken back.
    if (this.#player?.rushing) this.#player.pause();
    const { selection } = this.#sight;
    const isGone = selection?.kind === 'message' && !cluster.messages().some(({ id }) => id === selection.id);
    const outcome = this.#sight.trail.act(cluster, () => cluster.act(action));
    this.#say('');
    if (outcome.forked) {
      this.#say(forkedNotice(cluster, this.#sight.branches, this.#t));
      // On this branch its number may come to be that of another message.
      if (isGone) this.#sight.selection = ofNewRun().selection;
    }
    // Who is asked may refuse, which is an event like any other.
    const refusal = cluster.events({ since: outcome.firstEvent, limit: 8 }).find(({ kind }) => kind === 'refused');
    if (refusal) void this.#tell(withPanelWords(this.#t).then((t) => t.happened(refusal)));
    this.#panes.asked(cluster, action, outcome.operation ?? null);
    this.refresh();
  }

  #select(selection: Selection): void {
    this.#sight.selection = selection;
    // What a key does next is done to it.
    if (selection.kind === 'server') this.#announcer.say('select', `S${selection.id}`);
    if (!this.#sight.compact && this.#sight.panel !== 'messages') this.#showPanel('inspect');
    else this.refresh();
  }

  #explain(cluster: Cluster, event: number | null, subject: Selection | null): void {
    const explained = event === null ? null : [cluster.frame().header.branch, event];
    // Who asks about the same once more asks about it as it is now.
    Object.assign(this.#sight, { explained, subject: subject && { ...subject } });
    this.#showPanel('why');
    // Who asks wants to hear the answer.
    this.#slots.panels.why.closest<HTMLElement>('[role="tabpanel"]')?.focus({ preventScroll: true });
    this.#slots.frame.querySelector('.tabs')?.scrollIntoView({ block: 'nearest' });
  }

  async #copyLink(cluster: Cluster): Promise<string> {
    const [{ addressOf, copyAddress }, t] = await Promise.all([
      part(import('../state/addresses.js')),
      withPanelWords(this.#t),
    ]);
    return copyAddress(await addressOf(cluster, this.#sight), t);
  }

  async #saveFigure(cluster: Cluster, wish: FigureWish): Promise<string> {
    const [{ saveFigure }, t] = await Promise.all([import('../shell/figure-export.js'), withPanelWords(this.#t)]);
    const sight = this.#sight;
    const studio = {
      root: this.#root,
      get panel() {
        return sight.panel;
      },
      show: (panel: Panel) => this.#showPanel(panel),
      look: (of: FigureWish['of']) => this.#panes.figure(of),
      release: (of: FigureWish['of']) => this.#panes.release(of),
      holdStill: <T>(work: () => Promise<T>) => this.#showing.holdStill(work),
    };
    return saveFigure(studio, wish, cluster, t);
  }

  #showPanel(panel: Panel): void {
    this.#sight.panel = panel;
    this.#tabs.choose(panel);
    this.refresh();
  }

  // ---------------------------------------------------------------- when something fails

  #attempt(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.#fail(error);
    }
  }

  /**
   * A refused action is a remark, and so is a failed start while there is another run; only a panic or a page without a run gets an
   * explanation in the place of the cluster. Without all controls there is no room for remarks.
   */
  #fail(error: unknown, starting = false): void {
    const raft = error instanceof RaftError ? error : null;
    this.#options.notify('error', {
      code: raft?.code ?? 'internal',
      message: error instanceof Error ? error.message : String(error),
    });
    if (starting ? this.#cluster && !this.#sight.compact : raft && raft.code !== 'panic') {
      this.#say(wordsOf(error, this.#t), true);
      return;
    }
    const details = raft?.code === 'panic' ? (raft.details as PanicDetails) : null;
    this.#close();
    this.#slots.frame.classList.add('broken');
    this.#slots.fatal.hidden = false;
    this.#panes.fatal.update({
      kind: raft && !details ? 'load' : 'panic',
      message: wordsOf(error, this.#t),
      report: details ? JSON.stringify(details, null, 1) : '',
    });
  }

  /** Says what comes of a work, or why nothing does. */
  async #tell(work: Promise<string>): Promise<void> {
    try {
      const text = await work;
      if (text) this.#say(text);
    } catch (error) {
      this.#say(wordsOf(error, this.#t), true);
    }
  }

  #say(text: string, problem = false): void {
    this.#slots.notice.textContent = text;
    this.#slots.notice.classList.toggle('problem', problem);
  }
}
