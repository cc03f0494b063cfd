// The second run of a figure with `compare`. It has a store and views of its own, and follows the first run.

import { secondRunLook } from '../../figure/layout/figure-look.js';
import type { FigureOptions } from '../../scenario/presentation/figure.js';
import { isOnSite, secondRunOf } from '../../shell/choose-surface.js';
import { Comparison } from '../../shell/comparison.js';
import type { LoadedCode } from '../../shell/panel-layout.js';
import { PanelViews } from '../../shell/panel-views.js';
import type { RenderScheduler } from '../../shell/scheduler.js';
import type { Shell } from '../../shell/shell.js';
import { Store } from '../../store/store.js';

export interface ComparedRun {
  comparison: Comparison;
  views: PanelViews;
}

/** What the second run shares with the first. */
interface FirstRun {
  store: Store;
  shell: Shell;
  root: ShadowRoot;
  scheduler: RenderScheduler;
  loadedCode: LoadedCode;
  id: string;
  /** The element's current options, if it is still a figure. */
  currentFigure(): FigureOptions | null;
}

export function mountComparedRun(figure: FigureOptions, first: FirstRun): ComparedRun {
  const { store, shell, root, scheduler, loadedCode, id, currentFigure } = first;
  const other: Store = new Store(loadedCode.t, {
    scheduler,
    markup: {
      // The second run has no resting position of its own, because it follows the first run.
      figure: () => ({ ...(currentFigure() ?? figure), rest: null, autoplay: false }),
      surface: () => secondRunOf(store.surface),
      isOnSite,
    },
    notify: (type) =>
      type === 'error' && queueMicrotask(() => other.state.fatal && store.loader.fail(other.state.fatal.error)),
    announce: () => {},
  });
  const second = secondRunLook(loadedCode.look(other, figure, root), figure);
  const compared = {
    comparison: new Comparison(store, other),
    views: new PanelViews(shell.slot('compare'), other, scheduler, `${id}-off`, second),
  };
  store.set({ compared: other });
  return compared;
}
