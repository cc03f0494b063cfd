import type { Strings } from '../../i18n/index.js';
import { reveals, targetsOf } from '../../model/highlight.js';
import type { Selection } from '../../model/index.js';
import { can, type Run } from '../../model/run.js';
import type { DesignLabels } from '../../model/stage-facts.js';
import { Menu } from '../../ui/menu.js';
import { childHost, type PanelContext, type RunPanel } from '../../ui/panel.js';
import { dispatch } from '../../ui/view.js';
import { readData, withCommonQuality } from './facts.js';
import { LegendView } from './legend.js';
import { Losses } from './losses.js';
import { menuOf } from './menus.js';
import { RingView } from './ring.js';

/** The servers, their links, the messages in flight and the clients, with a menu on each server, link and message. */
export function mount(context: PanelContext<Strings>, labelsOf?: (run: Run) => DesignLabels): RunPanel {
  const { store, t, root, invalidate } = context;
  const ring = new RingView(childHost(context, 'ring-view'), { invalidate, toggleMenu });
  const legend = new LegendView(childHost(context, 'stage-corner'));
  const menu = new Menu(root);
  const losses = new Losses();
  let facts: ReturnType<typeof readFacts> | undefined;
  /** What the open menu is about. */
  let subject: { run: Run; selection: Selection } | undefined;

  const showsQuorums = () => store.state.quorums || reveals(store.state.highlight, 'quorums');

  /** What is not in the frame. During playback this is read ten times a second. */
  function readFacts(run: Run) {
    const { summary } = store;
    return {
      run,
      ...readData(
        run,
        summary.violations,
        targetsOf(store.state.highlight, 'client').map(({ name }) => name),
      ),
      expectsClients: summary.clients.length > 0,
      highlight: store.state.highlight,
      quorums: showsQuorums() ? summary.facts.quorums : null,
      links: withCommonQuality(summary.facts.links, run.frame().header.servers),
    };
  }

  function draw(run: Run, isExport = false): void {
    const { picked, still, playing, compact, highlight } = store.state;
    const acts = can(run, 'act');
    // A figure has no inspector, so a selection would mean nothing.
    const selection = compact ? null : store.state.selection;
    const isNew = run !== facts?.run;
    if (!facts || isNew || !playing || highlight !== facts.highlight) facts = readFacts(run);
    const frame = run.frame();
    const jumps = still || isNew || isExport;
    ring.update({
      ...facts,
      frame,
      selection,
      picked,
      still,
      jumps,
      compact,
      interactive: store.state.interactive && acts,
      hasGestures: !compact && acts,
      design: labelsOf?.(run) ?? null,
      losses: losses.recent(run, frame),
    });
  }

  const contentOf = (run: Run, selection: Selection) =>
    menuOf(selection, {
      run,
      t,
      showMore,
      hasPanels: !store.state.compact && can(run, 'cluster'),
      design: labelsOf?.(run) ?? null,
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
    const { run } = store;
    const wasOpen = menu.opener === opener;
    menu.close();
    const content = run && !wasOpen && contentOf(run, selection);
    if (!content) return;
    // A message would arrive while the user reads its menu.
    const pauses = selection.kind === 'message' && store.state.playing;
    if (pauses) dispatch(root, 'togglePlay', undefined);
    const box = opener.getBoundingClientRect();
    const middle = new DOMRect(box.x + box.width / 2, box.y + box.height / 2);
    const beside =
      selection.kind === 'link' ? (at ?? middle) : new DOMRect(box.x - 8, box.y, box.width + 22, box.height);
    const stage = root.getBoundingClientRect();
    subject = { run, selection };
    menu.open(content, {
      opener,
      beside,
      side: middle.x < stage.x + stage.width / 2 - 1 ? 'left' : 'right',
      within: root.closest('.playground') ?? root,
      byKeyboard: at === null,
      onClose(chosen) {
        if (pauses && chosen?.name !== 'why' && store.run === run && !store.state.playing) store.play();
      },
    });
  }

  function updateMenu(run: Run): void {
    if (!menu.opener) return;
    const content = subject?.run === run && menu.opener.isConnected && contentOf(run, subject.selection);
    if (content) menu.update(content);
    // Closing may resume playback, which is not for a drawing to do.
    else queueMicrotask(() => menu.close());
  }

  return {
    frame: (run) => draw(run),
    update(run) {
      if (store.state.playing && facts?.run === run) facts = readFacts(run);
      legend.root.hidden = store.state.compact || !can(run, 'raft');
      updateMenu(run);
      if (legend.root.hidden) return;
      const { quorums, links } = store.summary.facts;
      const frame = run.frame();
      const { usual } = withCommonQuality(links, frame.header.servers);
      legend.update({
        frame,
        quorums: showsQuorums() ? quorums : null,
        network: usual === links.usual ? null : usual,
      });
    },
    figure() {
      if (store.run) draw(store.run, true);
      return ring.svg;
    },
    dispose() {
      menu.close();
      ring.dispose();
    },
  };
}
