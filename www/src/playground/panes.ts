import { inSlices } from '../engine/slices.js';
import type { Cluster } from '../engine.js';
import type { Strings } from '../i18n/index.js';
import type { Action, BranchView, EventView, Frame, OperationView, Selection } from '../model/index.js';
import type { AuthorWish } from '../model/author-command.js';
import { ClientView } from '../panels/toolbar/client.js';
import { FatalView } from '../shell/fatal.js';
import { FaultsView } from '../panels/toolbar/faults.js';
import type { Picture } from '../ui/figure/caption.js';
import type { FigureWish } from '../model/figure-command.js';
import { InspectorView } from '../panels/inspector/inspector.js';
import { LegendView } from '../panels/stage/legend.js';
import { NO_FACTS } from '../model/stage-facts.js';
import { ScenarioView } from '../panels/scenario/scenario.js';
import { commitWindowMs } from '../model/timeline-marks.js';
import { TransportView } from '../panels/transport/transport.js';
import type { Wish } from '../ui/view.js';
import type { Desk } from '../state/author-state.js';
import { Briefing } from '../state/run-summary.js';
import { captionOf } from '../model/caption.js';
import { type DrawerHooks, type Drawers, drawers, type Labs } from './drawers.js';
import type { PaneHooks } from '../ui/lab/job-panel.js';
import type { Slots } from './layout.js';
import { LogsPane } from '../panels/logs/panel.js';
import { eventBehind } from '../state/causal-lookup.js';
import { type Notes, Shelf } from '../state/panel-state.js';
import type { Sight } from './sight.js';
import { StagePane } from '../panels/stage/panel.js';

/** Latest events that are fetched. */
const EVENT_WINDOW = 400;

/** Which part of a view is drawn in a figure of it. */
const DRAWN = { timeline: '.scrubber', branches: '.branch-figure' };

type Update = (cluster: Cluster, sight: Sight, known: Briefing) => void;

/** All views of one playground. Pulls from the cluster what each of them needs, and no more. */
export class Panes {
  readonly #t: Strings;
  readonly #hooks: PaneHooks;
  readonly #slots: Slots;
  readonly #stage: StagePane;
  readonly #legend: LegendView;
  readonly client: ClientView;
  readonly fatal: FatalView;
  readonly #scenario: ScenarioView;
  readonly #faults: FaultsView;
  readonly #logs: LogsPane;
  readonly #transport: TransportView;
  readonly #inspect: InspectorView;
  readonly #drawers: Drawers;
  /** It is asked for and on its way. */
  #awaitsHelp = false;
  /** What has the focus until the form of a link is there, in which the reader is to go on. */
  #linkAsker: Element | null = null;
  #labs: Labs = {};
  readonly #shelf = new Shelf();
  #desk: Desk | null = null;
  /** What its panel is asked for while it comes. */
  #authorWish: AuthorWish | null = null;
  #briefing: Briefing | null = null;
  /** The view whose turn it is. */
  #next = 0;
  /** What a client was last asked for by hand, and in which run. */
  #asked: { cluster: Cluster; sent: OperationView } | null = null;

  /** `hooks.onChange` asks for a refresh when something else is to be seen. */
  constructor(slots: Slots, t: Strings, id: string, hooks: DrawerHooks) {
    this.#t = t;
    this.#hooks = hooks;
    const { panels } = slots;
    this.#slots = slots;
    const host = (root: HTMLElement, name: string) => ({ root, t, id: `${id}-${name}` });
    this.#stage = new StagePane(host(slots.ring, 'ring'));
    this.#legend = new LegendView(host(slots.legend, 'legend'));
    this.client = new ClientView(host(slots.client, 'client'));
    this.fatal = new FatalView(host(slots.fatal, 'fatal'));
    this.#scenario = new ScenarioView(host(slots.scenario, 'scenario'));
    this.#faults = new FaultsView(host(slots.faults, 'faults'));
    this.#logs = new LogsPane(host(slots.logs, 'logs'));
    this.#transport = new TransportView(host(slots.transport, 'transport'));
    this.#inspect = new InspectorView(host(panels.inspect, 'inspect'));
    slots.more.addEventListener('toggle', () => {
      hooks.onChange();
      if (slots.more.open) slots.deeds.scrollIntoView({ block: 'nearest' });
    });
    this.#drawers = drawers(slots, t, id, hooks, {
      labs: () => this.#labs,
      desk: () => this.#desk as Desk,
      shelf: this.#shelf,
    });
  }

  /** Makes what the ring of this cluster consists of, before `draw` gives it its place. */
  prepare(cluster: Cluster): void {
    this.#stage.ring.prepare(cluster.frame().header.servers);
  }

  /** The ring, which moves sixty times a second. */
  draw(cluster: Cluster, sight: Sight): void {
    this.#stage.draw(cluster, sight);
    if (sight.panel === 'diagram') this.#drawers.diagram.loaded?.glide(cluster.frame());
  }

  /** What the reader steers the run with. */
  steer(cluster: Cluster, { playing, speed, hurrying, compact, branches: book }: Sight): void {
    const { markers } = this.#briefingOn(cluster);
    const branches = compact ? [] : book.list(cluster).map(this.#titled);
    const { header } = cluster.frame();
    const commitsMs = cluster.commitTimes(commitWindowMs(header.endTimeMs));
    this.#transport.update({ ...header, playing, speed, hurrying, markers, commitsMs, branches, compact });
  }

  /** Everything but the ring, as it is now. */
  refresh(cluster: Cluster, sight: Sight): void {
    for (const update of this.#views) update(cluster, sight, this.#briefingOn(cluster));
    while (this.#logs.grow());
    this.#next = 0;
  }

  /** The same in parts, between which anything may happen to the run. */
  parts(sight: Sight): ((cluster: Cluster) => void)[] {
    return this.#views.map((update, i) => (cluster) => {
      const known = this.#briefingOn(cluster);
      if (i > 0 && !known.isOfBranch) known.update(sight.playing);
      update(cluster, sight, known);
      while (this.#logs.grow());
    });
  }

  /** What a long run has to tell comes in portions. Whether the views have had the last one. */
  knowsAll(cluster: Cluster): boolean {
    return !this.#briefingOn(cluster).isBehind && !this.#stage.isBehind;
  }

  /** Shows what has been fetched since it was asked for. */
  catchUp(cluster: Cluster, sight: Sight): void {
    const known = this.#briefingOn(cluster);
    known.update(sight.playing);
    this.#refreshSheets(known);
    if (sight.compact) return;
    this.#refreshLink(cluster, sight.selection);
    this.#refreshPanel(cluster, sight, known);
  }

  /**
   * Brings the next views up to date, of those that are read rather than watched: a run that plays shows them in turn, so that no
   * frame has to wait for all. Returns whether they have all had their turn.
   */
  follow(cluster: Cluster, sight: Sight, views: number): boolean {
    for (let i = 0; i < views; i++) {
      if (this.#logs.grow()) continue;
      this.#views[this.#next]?.(cluster, sight, this.#briefingOn(cluster));
      this.#next = (this.#next + 1) % this.#views.length;
      if (this.#next === 0) return true;
    }
    return false;
  }

  /** Lets everything that was drawn find its place now, and not together with what follows. */
  settle(): void {
    this.#slots.frame.getBoundingClientRect();
  }

  /** What is known of the run comes first, since the others tell of it. */
  readonly #views: readonly Update[] = [
    (cluster, { playing }, known) => {
      known.update(playing);
      if (!known.isBehind) this.#stage.learn(cluster, known.markers, known.scenario);
    },
    (cluster, { quorums: shown }, known) => {
      const { scenario, rules, rulesOff } = known;
      this.#legend.update({ frame: cluster.frame(), quorums: this.#stage.facts.quorums, shown });
      this.#scenario.update({
        scenario,
        caption: captionOf(scenario, cluster.linesCarriedOut()),
        expectations: cluster.expectations(),
        rulesOff,
        rule: rules.find(({ name }) => name === scenario.rule) ?? null,
      });
      this.#refreshSheets(known);
    },
    (cluster, { selection }) => this.#logs.refresh(cluster, selection),
    (cluster, sight) => this.steer(cluster, sight),
    (cluster, { selection, picked, compact }) => {
      if (compact) return;
      this.#faults.update({ frame: cluster.frame(), selection, picked });
      this.#refreshLink(cluster, selection);
    },
    (cluster, { compact }, { clients }) => {
      if (!compact) this.client.update({ frame: cluster.frame(), known: clients, last: this.#lastAsked(cluster) });
    },
    (cluster, sight, known) => {
      if (!sight.compact) this.#refreshPanel(cluster, sight, known);
    },
  ];

  #briefingOn(cluster: Cluster): Briefing {
    if (this.#briefing?.cluster !== cluster) {
      this.#briefing = new Briefing(cluster);
      // What was found out about another run does not hold for this one.
      this.#stage.facts = NO_FACTS;
    }
    return this.#briefing;
  }

  /** A branch under the name that it has in this language. */
  readonly #titled = (branch: BranchView): BranchView => ({ ...branch, name: this.#t.branchTitle(branch.name) });

  /** The event that made something what it is now. */
  eventBehind(cluster: Cluster, selection: Selection): number | null {
    return eventBehind(cluster, selection, this.#briefingOn(cluster).markers);
  }

  /** Fetches what is about to be opened. */
  expect(drawer: keyof Drawers, { author }: Sight): Promise<void> {
    this.#desk = author;
    return this.#drawers[drawer].fetch();
  }

  /** Does what is asked for, if it concerns one pane alone. */
  fulfil({ name, detail }: Wish, cluster: Cluster | null): boolean {
    switch (name) {
      case 'help':
        this.#showHelp(detail);
        return true;
      case 'write':
        this.client.write();
        return true;
      case 'chaos':
        this.#drawers.chaos.loaded?.fulfil(detail);
        return true;
      case 'explorer':
        this.#drawers.explorer.loaded?.fulfil(detail);
        return true;
      case 'share':
        if (detail.do !== 'open') void this.#drawers.share.loaded?.fulfil(detail);
        return detail.do !== 'open';
      case 'author':
        this.#authorWish = detail;
        this.#fulfilAuthor();
        return true;
      case 'judge':
        if (cluster) this.#drawers.history.loaded?.judge(cluster, detail);
        return true;
      case 'overlay':
        this.#drawers.metrics.loaded?.measurer.overlay(detail);
        return true;
      case 'metricsWindow':
        this.#drawers.metrics.loaded?.measurer.window(detail);
        return true;
      case 'pin': {
        const said = cluster && this.#drawers.metrics.loaded?.pin(this.#t.words(cluster.experiment.title));
        if (said) this.#hooks.remark(said);
        return true;
      }
      default:
        return false;
    }
  }

  #showHelp(open: boolean): void {
    const { help } = this.#drawers;
    (open ? help.get() : help.loaded)?.update({ open });
    this.#awaitsHelp = open && !help.loaded;
  }

  #fulfilAuthor(): void {
    const wish = this.#authorWish;
    if (!wish || !this.#drawers.author.loaded) return;
    this.#authorWish = null;
    void this.#drawers.author.loaded.fulfil(wish);
  }

  /** Lays a branch beside the one that is shown, or none. */
  compare(other: number | null): void {
    this.#drawers.branches.loaded?.compare(other);
  }

  /** What the panels are at, for `resume`. */
  notes(cluster: Cluster): Record<string, Notes> {
    const { chaos, explorer } = this.#labs;
    const { metrics, branches, diagram, history } = this.#drawers;
    const late = {
      metrics: metrics.loaded,
      branches: branches.loaded,
      diagram: diagram.loaded,
      history: history.loaded,
    };
    return this.#shelf.collect({ chaos, explorer, ...late }, cluster);
  }

  /** Lets panels go on from where they were with this run. Asked for before any of them has been shown. */
  resume(notes: Record<string, Notes>, cluster: Cluster): void {
    this.#shelf.fill(notes, cluster);
  }

  /** Goes on with the work of other panes, and from where they were. Asked for before any panel of these has been shown. */
  take(other: Panes, cluster: Cluster | null): void {
    if (cluster) this.resume(other.notes(cluster), cluster);
    this.#labs = other.#labs;
    other.#labs = {};
    // What comes of work that is under way is told, also while another panel is open.
    if (this.#labs.chaos) this.#drawers.chaos.get();
    if (this.#labs.explorer) this.#drawers.explorer.get();
  }

  /** Goes on in the form of the selected link, as soon as it is there. */
  focusLink(): void {
    this.#linkAsker = this.#drawers.link.loaded?.focus() ? null : this.#focused;
  }

  get #focused(): Element {
    const { frame } = this.#slots;
    return (frame.getRootNode() as ShadowRoot).activeElement ?? frame;
  }

  /** What there is of a view to be drawn in a figure: its element, or its own drawing of itself. `undefined`: nothing will come. */
  async figure(of: FigureWish['of']): Promise<Element | Picture | null | undefined> {
    if (of === 'logs') return inSlices(this.#logs.pose());
    if (of === 'diagram') return this.#drawers.diagram.loaded?.figure() ?? null;
    if (of === 'metrics') return this.#drawers.metrics.loaded?.figure() ?? null;
    if (of === 'ring') return this.#stage.ring.pose();
    if (of === 'explorer' || of === 'history') {
      const { loaded } = this.#drawers[of];
      return loaded ? loaded.figure() : null;
    }
    const { transport: timeline, panels } = this.#slots;
    const root = { timeline, branches: panels.branches }[of];
    return root.querySelector(DRAWN[of]);
  }

  /** The figure has been taken. */
  release(of: FigureWish['of']): void {
    if (of === 'logs') void inSlices(this.#logs.relax());
  }

  dispose(): void {
    this.#stage.ring.dispose();
    this.#logs.dispose();
    this.#drawers.chaos.loaded?.dispose();
    this.#drawers.explorer.loaded?.dispose();
    this.#labs.chaos?.dispose();
    this.#labs.explorer?.dispose();
    this.#drawers.diagram.loaded?.dispose();
    this.#drawers.history.loaded?.dispose();
    this.#drawers.metrics.loaded?.dispose();
    this.#drawers.share.loaded?.dispose();
    this.#drawers.author.loaded?.dispose();
  }

  /** The playground has done what somebody asked for. */
  asked(cluster: Cluster, action: Action, operation: number | null): void {
    const sent = 'client' in action && operation !== null && operationOf(cluster, operation);
    if (sent) this.#asked = { cluster, sent };
  }

  /** What became of what a client was asked last. */
  #lastAsked(cluster: Cluster): OperationView | null {
    if (cluster !== this.#asked?.cluster) return null;
    const { id, client, calledMs } = this.#asked.sent;
    const last = operationOf(cluster, id);
    // On another branch its number may be that of another operation.
    return last?.client === client && last.calledMs === calledMs ? last : null;
  }

  #refreshSheets({ violations, scenario }: Briefing): void {
    if (violations.length > 0 || this.#drawers.violations.loaded)
      this.#drawers.violations.get()?.update({ violations, focus: scenario.breaks });
    if (this.#awaitsHelp && this.#drawers.help.loaded) this.#showHelp(true);
  }

  #refreshLink(cluster: Cluster, selection: Selection | null): void {
    const { link } = this.#drawers;
    if (selection?.kind !== 'link') {
      this.#linkAsker = null;
      link.loaded?.update(null);
      return;
    }
    const { a, b } = selection;
    link.get()?.update({ frame: cluster.frame(), links: this.#stage.facts.links, a, b });
    if (!link.loaded || !this.#linkAsker) return;
    // Who has moved on meanwhile stays there.
    if (this.#linkAsker === this.#focused) link.loaded.focus();
    this.#linkAsker = null;
  }

  #refreshPanel(cluster: Cluster, sight: Sight, known: Briefing): void {
    const { rules, rulesOff, scenario, markers, isBehind } = known;
    const { panel, selection, explained, subject, playing } = sight;
    const frame = cluster.frame();
    switch (panel) {
      case 'inspect':
        this.#inspect.update({
          frame,
          selection,
          server: selection?.kind === 'server' ? cluster.inspect(selection.id) : null,
          message:
            selection?.kind === 'message' ? (cluster.messages().find(({ id }) => id === selection.id) ?? null) : null,
        });
        if (this.#slots.more.open) this.#drawers.deeds.get()?.update(selection);
        break;
      case 'messages':
        this.#drawers.messages.get()?.update({ messages: cluster.messages(), selection, playing });
        break;
      case 'events':
        this.#drawers.events.get()?.update({ events: recentEvents(cluster, frame), playing });
        break;
      case 'why':
        this.#drawers.why.get()?.update(cluster, { rules, markers, explained, subject });
        break;
      case 'diagram':
        // A long run is drawn from the middle, and what was before is only known from all markers.
        if (isBehind) this.#drawers.diagram.get();
        else this.#drawers.diagram.get()?.update({ cluster, frame, playing, markers });
        break;
      case 'rules':
        this.#drawers.rules.get()?.update({ rules, focus: scenario.rule });
        break;
      case 'history':
        this.#drawers.history.get()?.update(cluster, markers, playing);
        break;
      case 'metrics':
        this.#drawers.metrics.get()?.update(cluster, sight.branches.list(cluster).map(this.#titled), known, playing);
        break;
      case 'branches':
        this.#drawers.branches.get()?.update(cluster, sight.branches, playing);
        break;
      case 'breakpoints':
        this.#drawers.breakpoints.get()?.update(cluster, sight.breakpoints);
        break;
      case 'chaos':
        this.#drawers.chaos.get()?.update(rules);
        break;
      case 'explorer':
        this.#drawers.explorer.get()?.update(rules);
        break;
      case 'author':
        this.#desk = sight.author;
        this.#drawers.author.get()?.update(cluster, rules, playing, sight.trail.undoneIn(cluster));
        this.#fulfilAuthor();
        break;
      case 'share':
        this.#drawers.share.get()?.update({ cluster, branches: sight.branches, selection, rulesOff, isBehind });
        break;
    }
  }
}

const operationOf = (cluster: Cluster, id: number) => cluster.history({ since: id, limit: 1 })[0];

function recentEvents(cluster: Cluster, frame: Frame): EventView[] {
  return cluster.events({ since: Math.max(0, frame.header.events - EVENT_WINDOW), limit: EVENT_WINDOW });
}
