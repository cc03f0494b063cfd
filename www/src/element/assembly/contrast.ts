// What `<raft-contrast>` adds to the store and the shell. No page with only Raft runs loads this.

import { computed, signal } from '@preact/signals-core';
import type { BaselineRun } from '../../engine/baseline-run.js';
import { loadStrings, withPanelWords } from '../../i18n/index.js';
import css from '../../sandbox/baseline/baseline.css?inline';
import { designLabels } from '../../sandbox/baseline/labels.js';
import { type BaselineStrings, panelOf } from '../../sandbox/baseline/panel.js';
import { eventList, inspector, status } from '../../sandbox/baseline/side.js';
import { toolbar } from '../../sandbox/baseline/toolbar.js';
import { frame } from '../../sandbox/layout/frame.js';
import { PANELS as LAZY_PANELS } from '../../sandbox/layout/lazy-panels.js';
import type { LoadedCode } from '../../shell/panel-layout.js';
import type { PanelName } from '../../shell/registry.js';
import { LiveStore } from '../../store/live/live-store.js';
import { openBaseline } from '../../store/sources/contrast-source.js';
import type { Mount } from '../../ui/panel.js';
import { sheetOf } from '../../ui/sheet.js';
import * as history from '../../views/history/panel.js';
import * as ring from '../../views/ring/panel.js';
import { allPanels, applicationLook, fullFigureLook } from './application.js';
import { MountedApp, type MountOptions } from './mounted-app.js';

const PANELS = {
  ring: (context) => ring.mount(context, (run) => designLabels(run as BaselineRun, context.t.baseline)),
  // Imported directly, because the lazy version would be downloaded only after the run is shown.
  history: (context) => (context.store.surface.staysInStory ? LAZY_PANELS.history : history.mount)(context),
  toolbar: panelOf(toolbar),
  status: panelOf(status),
  inspect: panelOf(inspector),
  events: panelOf(eventList),
} satisfies Record<string, Mount<BaselineStrings, BaselineRun>>;

/** The panels besides the tabs. */
const MAIN: PanelName[] = ['title', 'scenario', 'toolbar', 'ring', 'history', 'transport', 'status'];

export async function loadCode(language: string): Promise<LoadedCode> {
  const shared = await loadStrings(language);
  const [words, baseline] = await Promise.all([withPanelWords(shared), shared.contrast()]);
  const strings: BaselineStrings = { ...words, baseline };
  return {
    t: strings,
    LiveStore,
    look(store, figure, root) {
      const t = store.named(strings);
      if (figure) return fullFigureLook(store, figure, t, PANELS);
      const look = applicationLook(store, t, allPanels(t, PANELS), () => MAIN);
      // On the site, warns that this run is not stored, because the user's other runs are.
      const warns = signal(root.host.hasAttribute('data-site'));
      const isModified = computed(() => (store.run as BaselineRun | null)?.isModified === true);
      return {
        ...look,
        frame: (props) =>
          frame({
            ...props,
            t,
            isBaseline: true,
            warning: {
              problem: warns.value && isModified.value ? 'otherDesign' : undefined,
              dismiss: () => (warns.value = false),
            },
            servers: props.run?.frame().header.servers ?? 0,
          }),
      };
    },
  };
}

export function mountApp(root: ShadowRoot, loadedCode: LoadedCode, options: MountOptions): MountedApp {
  root.adoptedStyleSheets = [sheetOf(css)];
  return new MountedApp(root, loadedCode, { ...options, open: openBaseline });
}
