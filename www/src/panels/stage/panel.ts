import type { Cluster } from '../../engine.js';
import type { Strings } from '../../i18n/index.js';
import { reveals, targetsOf } from '../../model/highlight.js';
import type { Selection } from '../../model/index.js';
import { Menu } from '../../ui/menu.js';
import { childHost, type Panel, type PanelContext } from '../../ui/panel.js';
import { dispatch } from '../../ui/view.js';
import { readData, withCommonQuality } from './facts.js';
import { LegendView } from './legend.js';
import { Losses } from './losses.js';
import { menuOf } from './menus.js';
import { RingView } from './ring.js';

/** The servers, their links, the messages in flight and the clients, with a menu on each server, link and message. */
export function mount(context: PanelContext<Strings>): Panel {
  const { store, t, root, invalidate } = context;
  const ring = new RingView(childHost(context, 'ring-view'), { invalidate, toggleMenu });
  const legend = new LegendView(childHost(context, 'stage-corner'));
  const menu = new Menu(root);
  const losses = new Losses();
  let facts: ReturnType<typeof readFacts> | undefined;
  /** What the open menu is about. */
  let subject: { cluster: Cluster; selection: Selection } | undefined;

  const showsQuorums = () => store.state.quorums || reveals(store.state.highlight, 'quorums');

  /** What is not in the frame. During playback this is read ten times a second. */
  function readFacts(cluster: Cluster) {
    const { summary } = store;
    return {
      cluster,
      ...readData(
        cluster,
        summary.violations,
        targetsOf(store.state.highlight, 'client').map(({ name }) => name),
      ),
      expectsClients: summary.clients.length > 0,
      highlight: store.state.highlight,
      quorums: showsQuorums() ? summary.facts.quorums : null,
      links: withCommonQuality(summary.facts.links, cluster.frame().header.servers),
    };
  }

  function draw(cluster: Cluster, isExport = false): void {
    const { picked, still, playing, compact, interactive, highlight } = store.state;
    // A figure has no inspector, so a selection would mean nothing.
    const selection = compact ? null : store.state.selection;
    const isNew = cluster !== facts?.cluster;
    if (!facts || isNew || !playing || highlight !== facts.highlight) facts = readFacts(cluster);
    const frame = cluster.frame();
    const jumps = still || isNew || isExport;
    ring.update({
      ...facts,
      frame,
      selection,
      picked,
      still,
      jumps,
      compact,
      interactive,
      losses: losses.recent(cluster, frame),
    });
  }

  const contentOf = (cluster: Cluster, selection: Selection) =>
    menuOf(selection, {
      cluster,
      t,
      showMore,
      hasPanels: !store.state.compact,
      dispatch: ({ name, detail }) => dispatch(root, name, detail),
    });

  function showMore(): void {
    dispatch(root, 'showPanel', 'inspect');
    const details = root.closest('.playground')?.querySelector<HTMLDetailsElement>('details.more-deeds');
    if (!details) return;
    details.open = true;
    details.querySelector('summary')?.focus();
  }

  function toggleMenu(selection: Selection, opener: SVGElement, at: DOMRect | null): void {
    const { cluster } = store;
    const wasOpen = menu.opener === opener;
    menu.close();
    const content = cluster && !wasOpen && contentOf(cluster, selection);
    if (!content) return;
    // A message would arrive while the user reads its menu.
    const pauses = selection.kind === 'message' && store.state.playing;
    if (pauses) dispatch(root, 'togglePlay', undefined);
    const box = opener.getBoundingClientRect();
    const middle = new DOMRect(box.x + box.width / 2, box.y + box.height / 2);
    const beside =
      selection.kind === 'link' ? (at ?? middle) : new DOMRect(box.x - 8, box.y, box.width + 22, box.height);
    const stage = root.getBoundingClientRect();
    subject = { cluster, selection };
    menu.open(content, {
      opener,
      beside,
      side: middle.x < stage.x + stage.width / 2 - 1 ? 'left' : 'right',
      within: root.closest('.playground') ?? root,
      byKeyboard: at === null,
      onClose(chosen) {
        if (pauses && chosen?.name !== 'why' && store.cluster === cluster && !store.state.playing) store.play();
      },
    });
  }

  function updateMenu(cluster: Cluster): void {
    if (!menu.opener) return;
    const content = subject?.cluster === cluster && menu.opener.isConnected && contentOf(cluster, subject.selection);
    if (content) menu.update(content);
    // Closing may resume playback, which is not for a drawing to do.
    else queueMicrotask(() => menu.close());
  }

  return {
    frame: (cluster) => draw(cluster),
    update(cluster) {
      if (store.state.playing && facts?.cluster === cluster) facts = readFacts(cluster);
      legend.root.hidden = store.state.compact;
      updateMenu(cluster);
      if (store.state.compact) return;
      const { quorums, links } = store.summary.facts;
      const frame = cluster.frame();
      const { usual } = withCommonQuality(links, frame.header.servers);
      legend.update({
        frame,
        quorums: showsQuorums() ? quorums : null,
        network: usual === links.usual ? null : usual,
      });
    },
    figure() {
      if (store.cluster) draw(store.cluster, true);
      return ring.svg;
    },
    dispose() {
      menu.close();
      ring.dispose();
    },
  };
}
