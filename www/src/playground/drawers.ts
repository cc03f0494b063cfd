import { type Strings, withPanelWords } from '../i18n/index.js';
import type { PanelHost } from '../ui/view.js';
import type { Desk } from '../state/author-state.js';
import type { ChaosLab } from '../panels/chaos/panel.js';
import type { ExplorerLab } from '../panels/explorer/panel.js';
import type { PaneHooks } from '../ui/lab/job-panel.js';
import type { Slots } from './layout.js';
import { Lazy } from './lazy.js';
import type { Shelf } from '../state/panel-state.js';

/** Long work in the background; it goes on when the views are made anew for another language. */
export interface Labs {
  chaos?: ChaosLab;
  explorer?: ExplorerLab;
}

export interface DrawerHooks extends PaneHooks {
  /** Something else is to be seen. */
  onChange: () => void;
  /** A drawer has been fetched. */
  onArrival: () => void;
  onError: (error: unknown) => void;
}

/** What a drawer finds when it is opened. */
interface Contents {
  /** Kept by whoever keeps the views. */
  labs(): Labs;
  shelf: Shelf;
  desk(): Desk;
}

export type Drawers = ReturnType<typeof drawers>;

/** What is opened by hand. Each part comes with its code, its words and its styles when it is first asked for. */
export function drawers(
  { panels, help, violations, deeds, link }: Slots,
  t: Strings,
  id: string,
  hooks: DrawerHooks,
  has: Contents,
) {
  const { onChange, onArrival, onError } = hooks;
  const { shelf } = has;
  const places = { ...panels, help, violations, deeds, link };
  const drawer = <Code, Part>(
    name: keyof typeof places,
    fetch: () => Promise<Code>,
    make: (code: Code, host: PanelHost) => Part,
  ) =>
    new Lazy(
      async () => {
        const [code, words] = await Promise.all([fetch(), withPanelWords(t)]);
        return make(code, { root: places[name], t: words, id: `${id}-${name}` });
      },
      onArrival,
      onError,
    );
  return {
    help: drawer(
      'help',
      () => import('../panels/help/help.js'),
      ({ HelpView }, host) => new HelpView(host),
    ),
    violations: drawer(
      'violations',
      () => import('../panels/violations/violations.js'),
      ({ ViolationsView }, host) => new ViolationsView(host),
    ),
    deeds: drawer(
      'deeds',
      () => import('../panels/inspector/deeds.js'),
      ({ DeedsView }, host) => new DeedsView(host),
    ),
    link: drawer(
      'link',
      () => import('../panels/inspector/link-form.js'),
      ({ LinkForm }, host) => new LinkForm(host),
    ),
    messages: drawer(
      'messages',
      () => import('../panels/inspector/message-list.js'),
      ({ MessageListView }, host) => new MessageListView(host),
    ),
    events: drawer(
      'events',
      () => import('../panels/events/event-list.js'),
      ({ EventListView }, host) => new EventListView(host),
    ),
    why: drawer(
      'why',
      () => import('../panels/why/panel.js'),
      ({ WhyPane }, host) => new WhyPane(host),
    ),
    diagram: drawer(
      'diagram',
      () => import('../panels/diagram/panel.js'),
      ({ DiagramPane }, host) => shelf.resume('diagram', new DiagramPane(host, onChange)),
    ),
    rules: drawer(
      'rules',
      () => import('../panels/rules/rules.js'),
      ({ RulesView }, host) => new RulesView(host),
    ),
    history: drawer(
      'history',
      () => import('../panels/history/panel.js'),
      ({ HistoryPane }, host) => shelf.resume('history', new HistoryPane(host, onChange)),
    ),
    metrics: drawer(
      'metrics',
      () => import('../panels/metrics/panel.js'),
      ({ MetricsPane }, host) => shelf.resume('metrics', new MetricsPane(host, onChange)),
    ),
    chaos: drawer(
      'chaos',
      () => import('../panels/chaos/panel.js'),
      ({ ChaosLab, ChaosPane }, host) => {
        const labs = has.labs();
        labs.chaos ??= shelf.resume('chaos', new ChaosLab());
        return new ChaosPane(host, labs.chaos, hooks);
      },
    ),
    explorer: drawer(
      'explorer',
      () => import('../panels/explorer/panel.js'),
      ({ ExplorerLab, ExplorerPane }, host) => {
        const labs = has.labs();
        labs.explorer ??= shelf.resume('explorer', new ExplorerLab());
        return new ExplorerPane(host, labs.explorer, hooks);
      },
    ),
    branches: drawer(
      'branches',
      () => import('../panels/branches/panel.js'),
      ({ BranchesPane }, host) => shelf.resume('branches', new BranchesPane(host)),
    ),
    breakpoints: drawer(
      'breakpoints',
      () => import('../panels/breakpoints/panel.js'),
      ({ BreakpointsPane }, host) => new BreakpointsPane(host),
    ),
    author: drawer(
      'author',
      () => Promise.all([import('../panels/author/panel.js'), t.author()]),
      ([{ AuthorPane }, words], host) => new AuthorPane(host, words, has.desk(), hooks),
    ),
    share: drawer(
      'share',
      // The first thing that it shows is a link.
      () => Promise.all([import('../panels/share/panel.js'), import('../state/link-text.js')]),
      ([{ SharePane }], host) => new SharePane(host, hooks),
    ),
  };
}
