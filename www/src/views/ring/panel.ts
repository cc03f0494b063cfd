import type { Selection } from '../../analysis/index.js';
import type { DesignLabels } from '../../analysis/ring-facts.js';
import { can, type Run } from '../../engine/run.js';
import type { Strings } from '../../i18n/index.js';
import type { Actor } from '../../ui/actor.js';
import { Menu } from '../../ui/controls/menu.js';
import { childHost, type PanelContext, type RunPanel } from '../../ui/panel.js';
import { dispatch } from '../../ui/view.js';
import { isComposing } from '../../util/key-event.js';
import { withCommonQuality } from '../shared/cluster/facts.js';
import type { LayoutPlan } from './geometry/geometry.js';
import { drawLaterServers } from './geometry/later-servers.js';
import { layOutRoundRing } from './geometry/round-ring.js';
import { seatBySide } from './geometry/seats.js';
import { slide } from './geometry/slide.js';
import { placeOutwards } from './input/menu-place.js';
import { buildMenu } from './input/menus.js';
import { NetworkEditor } from './input/network-editor.js';
import { LegendView } from './legend.js';
import { drawIslands } from './marks/island-mark.js';
import { clearLosses } from './messages/clear-losses.js';
import { emphasize } from './messages/emphasis.js';
import { isRecent } from './recent.js';
import type { RingHooks } from './ring.js';
import { mountRing, showsQuorums } from './ring-panel.js';
import { RING_STYLES } from './style.js';
import { isWaiting } from './waiting.js';

/** About the width of a server's menu, in pixels. */
const MENU_WIDTH = 190;
/** A flat ring has no room for the labels of more servers than this. */
const MAX_FLAT = 5;

export type { Actor };

/** In a wide Sandbox, these lie over the top edge of the view. */
const SCENARIO_CONTROLS = '.scenario-tools :is(summary, select, label, .modified)';

/** The ring with its legend, and with a menu on each server, link and message. */
export function mount(context: PanelContext<Strings>, labelsOf?: (run: Run) => DesignLabels, actor?: Actor): RunPanel {
  const { store, t, root } = context;
  const { hasRoundRing, hasActionBar, hasGestures, hasInspector, hasLegend } = store.surface;
  const { hasCornerTools } = RING_STYLES[store.surface.ring];
  const freePlay = {
    applies: () => hasRoundRing && can(store.run, 'cluster'),
    slide,
    isRecent,
    clearLosses,
    emphasisOf: emphasize(t),
  };
  // A run that takes no actions, such as that of a Go test, shows a partition as walls and not as islands.
  const layOut = (plan: LayoutPlan) => {
    const flattens = plan.groups.flat().length <= MAX_FLAT && can(store.run, 'raft');
    const seats = freePlay.applies() ? seatBySide(plan.groups) : undefined;
    return layOutRoundRing({ ...plan, flattens, seats, staysCentered: freePlay.applies() }, can(store.run, 'act'));
  };
  const roundHooks = hasRoundRing && { round: { layOut, drawIslands }, freePlay };
  const laterServers: RingHooks['laterServers'] = (geometry, measure) => {
    const { lessonPage } = store.state;
    return lessonPage ? drawLaterServers(geometry, measure, t, lessonPage === 'opening') : null;
  };
  const editor: RingHooks['editor'] = (ring) =>
    new NetworkEditor(ring, {
      t,
      partitions: actor?.partitions,
      hasLinkEditor: hasInspector,
      namesGestures: hasGestures,
      ownsPage: () => store.surface.ownsPage,
      // The action bar of a baseline design has no Heal.
      offersHeal: hasGestures && (!hasActionBar || labelsOf !== undefined),
    });
  const hooks = { toggleMenu, laterServers, editor, ...roundHooks };
  const ring = mountRing(context, labelsOf, hooks, actor);
  const legend = new LegendView(childHost(context, 'ring-corner'));
  const menu = new Menu(root);
  /** The selection that the open menu belongs to. */
  let subject: { run: Run; selection: Selection } | undefined;

  const engineMenu = (run: Run, selection: Selection) =>
    buildMenu(selection, {
      run,
      t,
      showMore,
      typedWrite: store.state.typedWrite,
      hasPanels: hasInspector && can(run, 'cluster'),
      hasInspector,
      hasStaging: hasActionBar && can(run, 'cluster'),
      design: labelsOf?.(run) ?? null,
      dispatch: ({ name, detail }) => dispatch(root, name, detail),
    });
  const contentOf = actor?.menuOf ?? engineMenu;

  /** Closes the legend on Escape. It listens on the window, because the legend stays open when the focus leaves it. */
  function closeLegend(event: KeyboardEvent): void {
    if (isComposing(event) || event.key !== 'Escape' || event.defaultPrevented) return;
    const isDialog = (node: EventTarget) => node instanceof Element && node.matches('dialog, [role="dialog"]');
    if (!event.composedPath().some(isDialog)) legend.close();
  }
  if (hasActionBar) addEventListener('keydown', closeLegend);

  function showMore(): void {
    dispatch(root, 'showPanel', 'inspect');
    const details = root.closest('.playground')?.querySelector<HTMLDetailsElement>('details.more-actions');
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
    // Pause playback, or the message would arrive while the user reads its menu.
    const pauses = selection.kind === 'message' && store.state.playing;
    if (pauses) dispatch(root, 'togglePlay', undefined);
    const box = opener.getBoundingClientRect();
    const middle = new DOMRect(box.x + box.width / 2, box.y + box.height / 2);
    const beside =
      selection.kind === 'link' ? (at ?? middle) : new DOMRect(box.x - 8, box.y, box.width + 22, box.height);
    const area = root.getBoundingClientRect();
    const coversTabs = hasInspector && area.right - beside.right < MENU_WIDTH;
    subject = { run, selection };
    menu.open(content, {
      opener,
      beside,
      side: middle.x < area.x + area.width / 2 - 1 || coversTabs ? 'left' : 'right',
      ...(content.secondPage && placeOutwards(root, beside)),
      within: root.closest('.playground') ?? root,
      byKeyboard: at === null,
      onClose(chosen) {
        const staysPaused = chosen?.name === 'why' || chosen?.name === 'inspect';
        if (pauses && !staysPaused && store.run === run && !store.state.playing) store.play();
      },
    });
  }

  function updateMenu(run: Run): void {
    if (!menu.opener) return;
    const content = subject?.run === run && menu.opener.isConnected && contentOf(run, subject.selection);
    if (content) menu.update(content);
    // Close it later: closing may resume playback, which must not happen during a draw.
    else queueMicrotask(() => menu.close());
  }

  return {
    ...ring,
    frame(run) {
      ring.frame?.(run);
      if (hasCornerTools) legend.drawCount(run.frame());
    },
    update(run) {
      ring.update(run);
      legend.root.hidden = !hasLegend || !can(run, 'raft');
      updateMenu(run);
      if (hasActionBar) ring.avoid(root.closest('.playground')?.querySelectorAll(SCENARIO_CONTROLS) ?? []);
      if (legend.root.hidden) return;
      const { quorums, links } = store.summary.facts;
      const frame = run.frame();
      const { usual } = withCommonQuality(links, frame.header.servers);
      legend.update({
        frame,
        playing: store.state.playing,
        hasTools: hasCornerTools,
        isFreePlay: freePlay.applies(),
        offersWhy: !freePlay.applies() || isWaiting(run, store.goal?.voters),
        quorums: showsQuorums(store) ? quorums : null,
        network: usual === links.usual ? null : usual,
      });
      ring.avoid(legend.root.querySelectorAll('summary, button, .decided'));
    },
    dispose() {
      removeEventListener('keydown', closeLegend);
      menu.close();
      ring.dispose?.();
    },
  };
}
