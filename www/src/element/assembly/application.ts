// The complete store and shell. Every element downloads this module, except a recorded figure.

import '../../i18n/en/index.js';
import { computed } from '@preact/signals-core';
import { isSpare } from '../../analysis/index.js';
import { hasDrawing } from '../../figure/layout/figure-frame.js';
import { figureLook } from '../../figure/layout/figure-look.js';
import { lessonLook, lessonSpeed } from '../../figure/layout/lesson-look.js';
import { styles } from '../../figure/layout/styles.js';
import lesson from '../../figure/lesson.css?inline';
import lessonTabs from '../../figure/lesson-tabs.css?inline';
import untaught from '../../figure/untaught.css?inline';
import { loadStrings, type Strings } from '../../i18n/index.js';
import layout from '../../sandbox/layout/application.css?inline';
import { commandsFor, sandboxCommands } from '../../sandbox/layout/application-keys.js';
import { deferDebuggedCommands } from '../../sandbox/layout/defer-commands.js';
import { FileDrop } from '../../sandbox/layout/file-drop.js';
import { followHeight } from '../../sandbox/layout/follow-height.js';
import { frame } from '../../sandbox/layout/frame.js';
import { PANELS } from '../../sandbox/layout/lazy-panels.js';
import { revealOpenedTabs, revealPanels } from '../../sandbox/layout/reveal.js';
import sandbox from '../../sandbox/layout/sandbox.css?inline';
import * as scenario from '../../sandbox/scenario/panel.js';
import scenarioCss from '../../sandbox/scenario/scenario.css?inline';
import * as title from '../../sandbox/scenario/title.js';
import * as sentence from '../../sandbox/sentence/panel.js';
import sentenceCss from '../../sandbox/sentence/sentence.css?inline';
import * as toolbar from '../../sandbox/toolbar/panel.js';
import sheetsCss from '../../sandbox/toolbar/sheets.css?inline';
import toolbarCss from '../../sandbox/toolbar/toolbar.css?inline';
import * as transport from '../../sandbox/transport/panel.js';
import transportCss from '../../sandbox/transport/transport.css?inline';
import { hasCaptions } from '../../scenario/presentation/caption.js';
import type { FigureOptions } from '../../scenario/presentation/figure.js';
import type { LoadedCode, PanelLayout, Panels } from '../../shell/panel-layout.js';
import { createPanels, type PanelName, type PanelSet } from '../../shell/registry.js';
import type { Shell } from '../../shell/shell.js';
import { playOnSpace } from '../../shell/space-key.js';
import { LiveStore } from '../../store/live/live-store.js';
import { isInSandbox } from '../../store/queries/sandbox.js';
import type { Store } from '../../store/store.js';
import { layoutOf } from '../../store/tabs.js';
import menu from '../../ui/controls/menu.css?inline';
import controls from '../../ui/controls.css?inline';
import switches from '../../ui/switch.css?inline';
import { collapsible } from '../../views/drawings/collapsible.js';
import logControls from '../../views/logs/controls.css?inline';
import * as logs from '../../views/logs/panel.js';
import gestures from '../../views/ring/input/gestures.css?inline';
import legend from '../../views/ring/legend.css?inline';
import * as ring from '../../views/ring/panel.js';

export { mountApp } from './mounted-app.js';

/** The ring in this set has menus and a legend, unlike that of a recorded figure. */
const ALL_PANELS: PanelSet<Strings> = {
  ...PANELS,
  title: title.mount,
  scenario: scenario.mount,
  sentence: sentence.mount,
  toolbar: toolbar.mount,
  ring: ring.mount,
  logs: (context) => (context.store.surface.logs === 'post' ? PANELS.logs(context) : logs.mount(context)),
  drawing: async (context) => (await import('../../views/drawings/panel.js')).mount(context, collapsible(context)),
  controls: (context) => PANELS.controls(context, () => lessonSpeed(context)),
  transport: transport.mount,
};

/** Below this speed, all panels show the same step. Faster, most frames have a new step, and drawing them all would drop frames. */
const SLOW_MOTION = 0.2;

/** The panels of each layout, besides the open tab. */
const LAYOUTS = {
  sandbox: ['title', 'scenario', 'toolbar', 'ring', 'sentence', 'logs', 'transport'],
  lab: ['title', 'scenario', 'transport'],
} satisfies Record<string, PanelName[]>;

export async function loadCode(language: string): Promise<LoadedCode> {
  const strings = await loadStrings(language);
  return {
    t: strings,
    LiveStore,
    look(store, figure) {
      const t = store.named(strings);
      if (figure) return fullFigureLook(store, figure, t);
      return {
        ...applicationLook(store, t, allPanels(t), () => LAYOUTS[layoutOf(store.state.tab)]),
        onMount(shell, container) {
          mountFrame(shell, container);
          deferDebuggedCommands(store, shell, container);
          new FileDrop(container, t.dropHere, (files) => void store.liveStore.stack.openFile(files));
          // A job that is running announces its result even while its panel is closed.
          for (const name of Object.keys(PANELS) as PanelName[]) if (store.panels.hasJob(name)) void shell.mount(name);
        },
      };
    },
  };
}

function mountFrame(shell: Shell, container: HTMLElement): void {
  playOnSpace(container, () => shell.dispatch({ name: 'togglePlay', detail: undefined }));
  followHeight(container);
  revealOpenedTabs(container);
}

/** All panels. A panel in `own` replaces the shared one of the same name, and is assumed to support every run. */
export const allPanels = <T extends Strings>(t: T, own?: PanelSet<T>): Panels => createPanels(t, ALL_PANELS, own);

export const allStyles = (): CSSStyleSheet =>
  styles({
    controls,
    panels: [
      gestures,
      logControls,
      menu,
      legend,
      scenarioCss,
      transportCss,
      toolbarCss,
      sheetsCss,
      sentenceCss,
      switches,
    ],
    layout: layout + sandbox,
    lessonLayout: lesson + lessonTabs + untaught,
  });

/** A figure that can show every view. */
export function fullFigureLook<T extends Strings>(
  store: Store,
  figure: FigureOptions,
  t: T,
  own?: PanelSet<T>,
): PanelLayout {
  const look = figureLook(store, figure, t, allPanels(t, own), allStyles());
  return figure.hasTabs ? lessonLook(look, store, figure, t) : look;
}

/** The Sandbox and the Lab. `main` names the panels besides the tabs. */
export function applicationLook(store: Store, t: Strings, panels: Panels, main: () => PanelName[]): PanelLayout {
  const { state, liveStore } = store;
  /** These are computed signals, so that the frame is not redrawn at every step. */
  const servers = computed(() => store.run?.frame().servers.filter((server) => !isSpare(server)).length ?? 0);
  const isCaptioned = computed(() => store.run !== null && hasCaptions(store.summary.scenario));
  /** The undo stack also knows of the actions before a reload. */
  const hasActed = computed(() => store.run !== null && !state.undo.isEmpty);
  /** Under Events, the drawing of the selected server would only take room from the list. */
  const hasRoomForDrawing = () => state.tab === 'inspect' || (state.tab === 'events' && state.focus?.kind !== 'server');
  const hasViolations = computed(() => (store.run?.frame().header.violations ?? 0) > 0);
  const isEmbedded = () => store.surface.isSandbox && !store.surface.ownsPage && store.cluster !== null;
  const instant = computed(() => {
    const header = store.run?.frame().header;
    const isWatched = isInSandbox(store) && state.speed < SLOW_MOTION && !store.player?.isFastForwarding;
    return header && isWatched ? `${header.branch} ${header.step}` : undefined;
  });
  return {
    ...panels,
    styles: allStyles(),
    kind: 'application',
    instant: () => instant.value,
    keys: (press, situation) => (store.surface.ownsPage ? sandboxCommands : commandsFor)(press, situation),
    onMount: mountFrame,
    // A new run has its layout only in the next frame.
    revealTab: (container) => requestAnimationFrame(() => isEmbedded() && revealPanels(container)),
    frame: (props) =>
      frame({
        ...props,
        t,
        isBaseline: false,
        servers: servers.value,
        isCaptioned: isCaptioned.value,
        hasCluster: store.cluster !== null,
        isEmbedded: isEmbedded(),
        hasActed: hasActed.value,
        offer: liveStore.stack.recent?.offer,
        warning: liveStore.stack.sessions?.warning,
      }),
    visible: () => [
      ...main(),
      isCaptioned.value && 'sentence',
      hasViolations.value && 'violations',
      hasRoomForDrawing() && (state.focus !== null || hasDrawing(state)) && 'drawing',
      state.tab,
      state.tab === 'events' && state.asksWhy && 'why',
      state.sharing && 'share',
      state.uncopied !== null && 'uncopied',
      state.help && 'help',
      state.tour !== null && 'tour',
    ],
  };
}
