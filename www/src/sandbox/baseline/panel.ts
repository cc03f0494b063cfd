import { render, type TemplateResult } from 'lit';
import type { BaselineRun, BaselineSettings } from '../../engine/baseline-run.js';
import type { ContrastWords } from '../../i18n/en/contrast.js';
import type { PanelStrings } from '../../i18n/index.js';
import type { Store } from '../../store/store.js';
import type { Mount } from '../../ui/panel.js';
import { dispatch } from '../../ui/view.js';
import type { BaselineProps } from './side.js';

export type BaselineStrings = PanelStrings & { baseline: ContrastWords };

/** A panel that renders one template of a baseline design. */
export function panelOf(template: (props: BaselineProps) => TemplateResult): Mount<BaselineStrings, BaselineRun> {
  return ({ store, root, t }) => ({
    update(run) {
      const props: BaselineProps = {
        run,
        words: t.baseline,
        isBrief: !store.surface.hasFullViews,
        dispatch: ({ name, detail }) => dispatch(root, name, detail),
        configure: (change) => store.attempt(() => configure(store, change)),
      };
      render(template(props), root);
    },
  });
}

/** Repeats the run with other settings, up to the time that is shown. The lesson's steps do not apply to that run. */
function configure(store: Store, change: BaselineSettings): void {
  const run = store.run as BaselineRun;
  const next = run.fresh({ ...run.settings, ...change });
  next.advanceTo(run.view().timeMs);
  const { playing } = store.state;
  const isOriginal = !next.settings.design && !next.settings.traffic;
  store.replace(next, isOriginal);
  if (playing) store.play();
}
